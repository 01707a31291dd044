/**
 * Compares props by value, except for constructs, which are compared by identity.
 *
 * Objects must also have the same prototype, so values from two copies of a library, such as two `ProviderHandler`s,
 * always differ.
 */
import { Duration } from 'aws-cdk-lib';
import { Construct } from 'constructs';

/** Lists the members in which `a` and `b` differ. */
export function listDifferences(a: object, b: object, ignored: readonly string[]): string[] {
  const names = new Set([...Object.keys(a), ...Object.keys(b)]);
  return [...names].filter((name) => !ignored.includes(name) && !isSame(Reflect.get(a, name), Reflect.get(b, name)));
}

function isSame(a: unknown, b: unknown): boolean {
  if (Object.is(a, b)) return true;
  if (typeof a !== 'object' || typeof b !== 'object' || a === null || b === null) return false;
  if (Construct.isConstruct(a) || Construct.isConstruct(b)) return false;
  if (a instanceof Duration && b instanceof Duration && !a.isUnresolved() && !b.isUnresolved()) {
    return a.toMilliseconds() === b.toMilliseconds();
  }
  if (Object.getPrototypeOf(a) !== Object.getPrototypeOf(b)) return false;
  return listDifferences(a, b, []).length === 0;
}
