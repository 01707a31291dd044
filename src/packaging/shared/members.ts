/** Reads values of an unknown type. */

type Members = Readonly<Record<string, unknown>>;

/** Returns the value if it can have members, as an array, a function and an error can, and otherwise an empty object. */
export function toMembers(value: unknown): Members {
  return hasMembers(value) ? value : {};
}

function hasMembers(value: unknown): value is Members {
  return typeof value === 'function' || (typeof value === 'object' && value !== null);
}
