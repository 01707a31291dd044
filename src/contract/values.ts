/** Inspects values of unknown type. Both the constructs and the functions use these helpers. */

/** Whether a value is an object literal or parsed JSON, and not an instance of a class. */
export function isPlain(value: unknown): value is Record<string, unknown> {
  if (typeof value !== 'object' || value === null || Array.isArray(value)) return false;
  const prototype: unknown = Object.getPrototypeOf(value);
  // Objects from another realm, such as a test runner's, have a different `Object.prototype`.
  return prototype === null || Object.getPrototypeOf(prototype) === null;
}

/**
 * Lets the caller read the members of any value, each as `unknown`. Null and undefined have none. Any other value stays
 * as it is, also a list, a function or a string, so do not use `in` on the result.
 */
export function toMembers(value: unknown): Readonly<Record<string, unknown>> {
  return hasMembers(value) ? value : {};
}

function hasMembers(value: unknown): value is Readonly<Record<string, unknown>> {
  return value !== undefined && value !== null;
}

/** Copies a list or an object, and converts each of its members. */
export function mapMembers(value: object, convert: (member: unknown, key: string) => unknown): object {
  if (Array.isArray(value)) return value.map((element, index) => convert(element, String(index)));
  return Object.fromEntries(Object.entries(value).map(([key, member]) => [key, convert(member, key)]));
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

/** How deeply a property may be nested. aws-cdk-lib cannot resolve a deeper value. */
export const MAX_DEPTH = 200;
