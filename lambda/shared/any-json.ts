/** Serializes any value as JSON, including values that `JSON.stringify` rejects. */

/** @param original the member before its `toJSON` has converted it */
type Replacer = (value: unknown, name: string, original: unknown) => unknown;

/**
 * @param replacer returns the value to write for a member
 * @throws if a member cannot be read
 */
export function stringifyAny(value: unknown, replacer: Replacer = (same) => same): string {
  /** The objects that enclose the member being written. */
  const ancestors: unknown[] = [];

  function write(this: object, name: string, converted: unknown): unknown {
    while (ancestors.length > 0 && ancestors.at(-1) !== this) ancestors.pop();

    const original: unknown = Reflect.get(this, name);
    // For the errors of some libraries, `toJSON` returns the HTTP request, including its credentials.
    const member = original instanceof Error ? original : converted;
    if (typeof member === 'bigint') return String(member);

    const written = replacer(member, name, original);
    if (typeof written !== 'object' || written === null) return written;
    if (ancestors.includes(written)) return '[circular]';
    ancestors.push(written);
    return written;
  }

  return String(JSON.stringify(value, write));
}
