/**
 * The ID of a named handler's thing. The format is frozen, like everything in this folder.
 *
 * python/custom_resource_kit/_wire.py has the same format.
 */

/**
 * Joins the `replaceOn` values by slashes. In all values but the last, `%` and `/` are percent-encoded, so that two
 * lists of the same length never share an ID.
 *
 * @returns undefined unless the values are strings, numbers or booleans, and yield an ID that is not empty
 */
export function formatNamedId(values: readonly unknown[]): string | undefined {
  if (!values.every(isScalar)) return undefined;

  const parts = values.map(String);
  const leading = parts.slice(0, -1).map((part) => part.replace(/[%/]/g, encodeURIComponent));
  const id = [...leading, ...parts.slice(-1)].join('/');
  return id === '' ? undefined : id;
}

/** Splits an ID into at most `count` values, as strings. */
export function parseNamedId(id: string, count: number): string[] {
  const parts = id.split('/');
  const leading = parts.splice(0, count - 1).map((part) => part.replace(/%2[5F]/g, decodeURIComponent));
  return parts.length > 0 ? [...leading, parts.join('/')] : leading;
}

function isScalar(value: unknown): boolean {
  return typeof value === 'string' || typeof value === 'number' || typeof value === 'boolean';
}
