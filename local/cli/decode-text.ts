/** Decodes a file that the user has written. */
import { getBOMEncoding, TextDecoder } from '@exodus/bytes/encoding-lite.js';

/**
 * Honors a byte order mark, because Windows PowerShell writes UTF-16 for `>`.
 *
 * @throws for another encoding, whose characters would reach the handler as U+FFFD
 */
export function decodeText(bytes: Uint8Array): string {
  const encoding = getBOMEncoding(bytes) ?? 'utf-8';
  try {
    return new TextDecoder(encoding, { fatal: true }).decode(bytes).replace(/\r\n?/g, '\n');
  } catch (cause) {
    const fix = 'Save it as UTF-8. In PowerShell, add -Encoding utf8 to Set-Content.';
    throw new Error(`It is not valid ${encoding.toUpperCase()}. ${fix}`, { cause });
  }
}
