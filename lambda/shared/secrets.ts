/** Hides secrets in logs and reasons: signed URLs of any form, and values that are known to be secret. */

/**
 * Only signed URLs and signed headers hold this. `=` may be URL-encoded, even several times, or JSON-escaped.
 */
const SIGNED = /(\bSignature|X-Amz-(Security-Token|Credential)|AWSAccessKeyId)(=|%(25)*3D|\\u003d)/i;

/** Words, without the quotes and brackets around them. A signed URL is never longer than one word. */
const WORDS = /[^\s"'`<>]+/g;

/** Where a URL begins in a word. It may be URL-encoded. */
const URL_BEGINS = /https?[:%]/i;

/**
 * The text with `[signed URL]` for each signed URL, because anybody who has the URL can answer the request.
 */
export function withoutSignedUrls(text: string): string {
  return text.replace(WORDS, (word) => {
    if (!SIGNED.test(word)) return word;
    const before = word.slice(0, Math.max(0, word.search(URL_BEGINS)));
    // In JSON within JSON, the word ends in the backslash of the next quote.
    const [escape = ''] = /\\*$/.exec(word) ?? [];
    return `${SIGNED.test(before) ? '' : before}[signed URL]${escape}`;
  });
}

/** Shorter secrets stay, because texts without them would be unreadable. */
const LEAST_LENGTH = 4;

/** Longer texts are cut. An answer holds a sixteenth of this, and a pattern may fail with megabytes. */
const MOST_LENGTH = 65_536;

export class Secrets {
  readonly #values = new Set<string>();
  readonly #names = new Set<string>();

  /** Texts may show a URL without its scheme, or URL-encoded. */
  addUrl(url: string): void {
    const bare = url.replace(/^\w+:\/\//, '');
    this.addValues([bare, encodeURIComponent(bare)]);
  }

  addValues(values: readonly unknown[]): void {
    for (const value of values.map(String)) if (value.length >= LEAST_LENGTH) this.#values.add(value);
  }

  /**
   * Adds names of secret outputs. The log hides members of these names, even before the method returns them.
   */
  addNames(names: readonly string[]): void {
    for (const name of names) this.#names.add(name);
  }

  isSecretName(name: string): boolean {
    return this.#names.has(name);
  }

  hide(text: string): string {
    let shown = text;
    // The longest first, because a shorter one may be its beginning.
    const values = [...this.#values].sort((one, other) => other.length - one.length);
    for (const value of values) shown = shown.replaceAll(value, '***');
    return withoutSignedUrls(shown.slice(0, MOST_LENGTH));
  }
}
