/** Finds the file that `ProviderHandler.fromEntry` names. */
import * as fs from 'fs';
import * as path from 'path';
import { fileURLToPath } from 'url';
import { IConstruct } from 'constructs';
import { misuse } from '../checks';

/** TypeScript comes first, because a compiled file beside its source may be stale. */
const EXTENSIONS = ['.ts', '.mts', '.cts', '.tsx', '.js', '.mjs', '.cjs', '.jsx'];

const OTHER_LANGUAGE = /\.(?:py|rb|go|java|cs)$/;

/** The fix for a handler in another language. */
export const USE_A_RELAY = 'make a lambda.Function of it and give that to a RelayProvider';

/** The real path of the entry's file, so that hashes do not depend on symbolic links. */
export function resolveEntry(scope: IConstruct, entry: string): string {
  // An ES module has no `__dirname`. It gives a URL, as text or as an object.
  const text = String(entry);
  const base = path.resolve(text.startsWith('file:') ? fileURLToPath(text) : text);
  const candidates = [base, ...EXTENSIONS.map((extension) => base + extension)];
  const found = candidates.find((candidate) => fs.existsSync(candidate) && fs.statSync(candidate).isFile());
  if (OTHER_LANGUAGE.test(found ?? base)) {
    throw misuse(scope, `handler entry must be JavaScript or TypeScript, got ${base}; ${USE_A_RELAY}`);
  }
  if (found !== undefined) return fs.realpathSync(found);
  throw misuse(
    scope,
    `handler entry must be a file, got ${base}, and none with ${EXTENSIONS.join(', ')} either; correct the ` + 'path',
  );
}
