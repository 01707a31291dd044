/** Hides signed URLs in the output, because anybody who has one can answer its request. */
import { withoutSignedUrls } from '../../../lambda/shared/secrets';
import { escapeXml } from '../../store/refusal';

export { withoutSignedUrls as mask };

/** The value as one line of JSON, without the signed URLs in its texts. */
export function maskedJson(value: unknown): string | undefined {
  return JSON.stringify(value, (_, member: unknown) =>
    typeof member === 'string' ? withoutSignedUrls(member) : member,
  );
}

/** Text as it may stand in contents and attributes of HTML; its secrets are masked. */
export function escape(text: string): string {
  return escapeXml(withoutSignedUrls(text)).replaceAll('"', '&quot;').replaceAll("'", '&#39;');
}
