/** Masks secrets in logs and failure reasons: signed URLs in any encoding, and values that are known to be secret. */
import { FormIndex, replaceOccurrences } from './form-index';
import { SIGNED_URL } from './phrases';
import { listSecretStrings } from './protocol/secret-outputs';
import { listMaskedForms, listSecretParts } from './secret-forms';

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
    return `${SIGNED.test(before) ? '' : before}${SIGNED_URL}${escape}`;
  });
}

/** Longer strings are truncated, because a regular expression may overflow the stack on megabytes of input. */
const MAX_MESSAGE_LENGTH = 65_536;

/** Outlives an invocation. */
export class RegisteredSecrets {
  readonly forms = new FormIndex();
  /** The strings that make an output secret. */
  readonly strings = new Set<string>();

  /** @param onAdd receives each secret, too */
  constructor(private readonly onAdd?: (secret: unknown) => void) {}

  add(secret: unknown): void {
    this.forms.add(listMaskedForms(listSecretParts(secret)));
    for (const string of listSecretStrings(secret)) this.strings.add(string);
    this.onAdd?.(secret);
  }
}

export class Secrets {
  readonly #values = new FormIndex();
  readonly #names = new Set<string>();
  readonly #registered: RegisteredSecrets;

  /** @param registered the secrets that the handler has registered, in this invocation or an earlier one */
  constructor(registered = new RegisteredSecrets()) {
    this.#registered = registered;
  }

  /** Masks a secret in this invocation and in later ones. */
  register(secret: unknown): void {
    this.#registered.add(secret);
  }

  /** A message may contain the URL without its scheme, or URL-encoded. */
  addUrl(url: string): void {
    const bare = url.replace(/^\w+:\/\//, '');
    this.addValues([bare]);
  }

  addValues(values: readonly unknown[]): void {
    this.#values.add(listMaskedForms(values.map(String)));
  }

  /** Adds the names of secret outputs. The log masks fields with these names, even before the method returns them. */
  addNames(names: readonly string[]): void {
    for (const name of names) this.#names.add(name);
  }

  /** Lists the registered strings that make an output secret. */
  listStrings(): readonly string[] {
    return [...this.#registered.strings];
  }

  isSecretName(name: string): boolean {
    return this.#names.has(name);
  }

  mask(message: string): string {
    const shown = replaceOccurrences(message, [...this.#values.find(message), ...this.#registered.forms.find(message)]);
    return maskSignedUrls(shown.slice(0, MAX_MESSAGE_LENGTH));
  }
}
