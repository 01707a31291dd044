/** Hashing and serialization that produce equal strings for equal values. */

/** Returns the digest in hexadecimal. The module is loaded lazily, to keep it out of a function's cold start. */
export function sha256(input: string): string {
  return process.getBuiltinModule('crypto').createHash('sha256').update(input).digest('hex');
}

/** Serializes a value as JSON, with the keys of every object sorted. */
export function canonicalJson(value: unknown): string {
  if (Array.isArray(value)) return `[${value.map(canonicalJson).join(',')}]`;
  if (typeof value !== 'object' || value === null) return JSON.stringify(value) ?? 'null';
  const members = Object.entries(value).filter(([, member]) => member !== undefined);
  const sorted = members.sort(([one], [other]) => (one < other ? -1 : 1));
  return `{${sorted.map(([name, member]) => `${JSON.stringify(name)}:${canonicalJson(member)}`).join(',')}}`;
}
