/** Masks secrets in logs and failure reasons: signed URLs in any encoding, and values that are known to be secret. */

/** Matches only signed URLs and signed headers. The `=` may be JSON-escaped, or URL-encoded one or more times. */
const SIGNED = /(\bSignature|X-Amz-(Security-Token|Credential)|AWSAccessKeyId)(=|%(25)*3D|\\u003d)/i;

/** Matches words without the quotes and angle brackets around them. A signed URL is always a single word. */
const WORDS = /[^\s"'`<>]+/g;

/** Matches the start of a URL within a word. The URL may be URL-encoded. */
const URL_START = /https?[:%]/i;

/** Replaces each signed URL with `[signed URL]`, because anyone who has the URL can respond to the request. */
export function maskSignedUrls(message: string): string {
  return message.replace(WORDS, (word) => {
    if (!SIGNED.test(word)) return word;
    const before = word.slice(0, Math.max(0, word.search(URL_START)));
    // In JSON that is nested in a JSON string, the word ends with the backslash that escapes the next quote.
    const [escape = ''] = /\\*$/.exec(word) ?? [];
    return `${SIGNED.test(before) ? '' : before}[signed URL]${escape}`;
  });
}

/** Shorter secrets are not masked, because masking them would leave messages unreadable. */
const MIN_SECRET_LENGTH = 4;

/** Longer strings are truncated, because a regular expression may overflow the stack on megabytes of input. */
const MAX_MESSAGE_LENGTH = 65_536;

export class Secrets {
  readonly #values = new Set<string>();
  readonly #names = new Set<string>();

  /** A message may contain the URL without its scheme, or URL-encoded. */
  addUrl(url: string): void {
    const bare = url.replace(/^\w+:\/\//, '');
    this.addValues([bare, encodeURIComponent(bare)]);
  }

  addValues(values: readonly unknown[]): void {
    for (const value of values.map(String)) if (value.length >= MIN_SECRET_LENGTH) this.#values.add(value);
  }

  /** Adds the names of secret outputs. The log masks fields with these names, even before the method returns them. */
  addNames(names: readonly string[]): void {
    for (const name of names) this.#names.add(name);
  }

  isSecretName(name: string): boolean {
    return this.#names.has(name);
  }

  mask(message: string): string {
    let shown = message;
    // Mask the longest value first, because a shorter one may be its prefix.
    const values = [...this.#values].sort((one, other) => other.length - one.length);
    for (const value of values) shown = shown.replaceAll(value, '***');
    return maskSignedUrls(shown.slice(0, MAX_MESSAGE_LENGTH));
  }
}
