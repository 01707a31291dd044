/** Masks secrets in logs and failure reasons: signed URLs in any encoding, and values that are known to be secret. */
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

/** A handler may generate a secret in every request, and masking takes longer with each. */
const MAX_REGISTERED_FORMS = 8_000;

/** Outlives an invocation, because a handler may fetch a secret once, and keep it in a variable of its module. */
export class RegisteredSecrets {
  readonly #forms = new Set<string>();
  /** The strings that make an output secret. */
  #strings: readonly string[] = [];

  /** @param onAdd receives each secret, too */
  constructor(private readonly onAdd?: (secret: unknown) => void) {}

  add(secret: unknown): void {
    this.addForms(listMaskedForms(listSecretParts(secret)));
    this.#strings = [...new Set([...this.#strings, ...listSecretStrings(secret)])].slice(-MAX_REGISTERED_FORMS);
    this.onAdd?.(secret);
  }

  addForms(forms: readonly string[]): void {
    for (const form of forms) {
      // This moves a known form to the end, so the least recently registered one is dropped first.
      this.#forms.delete(form);
      this.#forms.add(form);
    }
    for (const form of this.list().slice(0, -MAX_REGISTERED_FORMS)) this.#forms.delete(form);
  }

  listStrings(): readonly string[] {
    return this.#strings;
  }

  list(): readonly string[] {
    return [...this.#forms];
  }
}

export class Secrets {
  readonly #values = new Set<string>();
  readonly #names = new Set<string>();
  readonly #registered: RegisteredSecrets;

  /** @param registered the secrets that the handler has registered, in this invocation or an earlier one */
  constructor(registered = new RegisteredSecrets()) {
    this.#registered = registered;
  }

  /** Masks a secret in this invocation and in later ones. */
  register(secret: unknown): void {
    this.#registered.add(secret);
    // Another invocation may displace it from the list.
    this.addValues(listSecretParts(secret));
  }

  /** A message may contain the URL without its scheme, or URL-encoded. */
  addUrl(url: string): void {
    const bare = url.replace(/^\w+:\/\//, '');
    this.addValues([bare]);
  }

  addValues(values: readonly unknown[]): void {
    for (const form of listMaskedForms(values.map(String))) this.#values.add(form);
  }

  /** Adds the names of secret outputs. The log masks fields with these names, even before the method returns them. */
  addNames(names: readonly string[]): void {
    for (const name of names) this.#names.add(name);
  }

  /** Lists the registered strings that make an output secret. */
  listStrings(): readonly string[] {
    return this.#registered.listStrings();
  }

  isSecretName(name: string): boolean {
    return this.#names.has(name);
  }

  mask(message: string): string {
    let shown = message;
    // Mask the longest value first, because a shorter one may be its prefix.
    const values = [...this.#values, ...this.#registered.list()].sort((one, other) => other.length - one.length);
    for (const value of values) shown = shown.replaceAll(value, '***');
    return maskSignedUrls(shown.slice(0, MAX_MESSAGE_LENGTH));
  }
}
