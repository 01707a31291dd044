/** Masks signed URLs in the output, because anyone who has one can respond to its request. */
import { maskSignedUrls } from '../../../lambda/shared/secrets';
import { escapeXml } from '../../store/s3-error';

export { maskSignedUrls as mask };

/** Serializes a value as one line of JSON, with the signed URLs in its strings masked. */
export function toMaskedJson(value: unknown): string | undefined {
  return JSON.stringify(value, (_, member: unknown) => (typeof member === 'string' ? maskSignedUrls(member) : member));
}

/** Masks signed URLs, and escapes the string for HTML content and attributes. */
export function escape(value: string): string {
  return escapeXml(maskSignedUrls(value)).replaceAll('"', '&quot;').replaceAll("'", '&#39;');
}
