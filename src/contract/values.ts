/** Inspects values of unknown type. Both the constructs and the functions use these helpers. */

/** Whether a value is an object literal or parsed JSON, and not an instance of a class. */
export function isPlain(value: unknown): value is Record<string, unknown> {
  if (typeof value !== 'object' || value === null || Array.isArray(value)) return false;
  const prototype: unknown = Object.getPrototypeOf(value);
  // Objects from another realm, such as a test runner's, have a different `Object.prototype`.
  return prototype === null || Object.getPrototypeOf(prototype) === null;
}

/** Describes the type of a value for an error message. It never includes the value, which may be secret. */
export function describeType(value: unknown): string {
  if (value === undefined || value === null) return String(value);
  if (value === '') return 'an empty string';
  if (typeof value === 'number' && !Number.isFinite(value)) return String(value);
  if (typeof value !== 'object') return typeof value;
  if (value instanceof Promise) return 'a promise that was not awaited';
  if (Array.isArray(value)) return 'a list';
  return isPlain(value) ? 'object' : value.constructor.name;
}
