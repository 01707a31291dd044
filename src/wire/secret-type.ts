/**
 * The type that `PropertyTypes` has for a value with a secret. The format is frozen, like everything in this folder.
 *
 * | the value                        | its type                              |
 * |----------------------------------|---------------------------------------|
 * | `${password}`                    | `"secret"`                            |
 * | `Bearer ${token}`                | `"secret 7 #0:"`                      |
 * | `-p ${password} -h ${host}`      | `"secret 3 #4:%20-h%20 ?0:"`          |
 *
 * An error may quote the secret without the text around it, so the type shows where it is. The first number is the
 * length of the text before the first token, in code points. Each token then has `#` if it is secret and `?` if not, the
 * length of the text that follows it, and the start of that text. python/custom_resource_kit/_wire.py reads it, too.
 */

/** A token in a string, and the literal text that follows it. */
export interface StringPart {
  readonly isSecret: boolean;
  readonly suffix: string;
}

const SECRET_TYPE = /^secret(?: (\d+)((?: [#?]\d+:\S*)+))?$/;
const ANCHOR_LENGTH = 12;

/** @param parts no suffix but the last is empty */
export function encodeSecretType(prefix: string, parts: readonly StringPart[]): string {
  if (prefix === '' && parts.every(({ suffix }) => suffix === '')) return '"secret"';

  const encoded = parts.map(({ isSecret, suffix }) => {
    const characters = [...suffix];
    const anchor = encodeURIComponent(characters.slice(0, ANCHOR_LENGTH).join(''));
    return `${isSecret ? '#' : '?'}${characters.length}:${anchor}`;
  });
  return `"secret ${[...prefix].length} ${encoded.join(' ')}"`;
}

/** Lists a value and its secret tokens. Undefined unless the type is that of a secret. */
export function listSecretValues(sent: unknown, type: unknown): unknown[] | undefined {
  const match = typeof type === 'string' ? SECRET_TYPE.exec(type) : null;
  if (match === null) return undefined;

  const [, prefixLength, encoded = ''] = match;
  if (typeof sent !== 'string') return [sent];

  const secrets = [sent];
  const parts = [...encoded.matchAll(/([#?])(\d+):(\S*)/g)];
  let rest = [...sent].slice(Number(prefixLength));
  for (const [index, [, kind, length, anchor = '']] of parts.entries()) {
    const isLast = index === parts.length - 1;
    const [untilAnchor = ''] = rest.join('').split(decodeURIComponent(anchor), 1);
    const token = isLast ? rest.slice(0, -Number(length) || undefined) : [...untilAnchor];

    if (kind === '#') secrets.push(token.join(''));
    rest = rest.slice(token.length + Number(length));
  }
  return secrets;
}
