/** JSON of any value, even of one that `JSON.stringify` refuses. */

type TextOf = (value: unknown, name: string) => unknown;

/**
 * @param textOf what to write for a member
 * @throws if a member cannot be read
 */
export function anyJson(value: unknown, textOf: TextOf = (same) => same): string {
  /** The objects around the member that is being written. */
  const around: unknown[] = [];
  function write(this: unknown, name: string, converted: unknown): unknown {
    while (around.length > 0 && around.at(-1) !== this) around.pop();
    const original: unknown = Reflect.get(Object(this), name);
    // `toJSON` of some libraries' errors returns an object with the HTTP request and its credentials.
    const member = original instanceof Error ? original : converted;
    if (typeof member === 'bigint') return String(member);
    const written = textOf(member, name);
    if (typeof written !== 'object' || written === null) return written;
    if (around.includes(written)) return '[circular]';
    around.push(written);
    return written;
  }
  return String(JSON.stringify(value, write));
}
