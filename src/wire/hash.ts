/** Equal texts for equal values. */

/** Hexadecimal. Loads Node's module here, because a function that only starts up needs no cryptography. */
export function sha256(text: string): string {
  return process.getBuiltinModule('crypto').createHash('sha256').update(text).digest('hex');
}

/** JSON in which the keys of every object are sorted. */
export function canonicalJson(value: unknown): string {
  if (Array.isArray(value)) return `[${value.map(canonicalJson).join(',')}]`;
  if (typeof value !== 'object' || value === null) return JSON.stringify(value) ?? 'null';
  const members = Object.entries(value).filter(([, member]) => member !== undefined);
  const sorted = members.sort(([one], [other]) => (one < other ? -1 : 1));
  return `{${sorted.map(([name, member]) => `${JSON.stringify(name)}:${canonicalJson(member)}`).join(',')}}`;
}
