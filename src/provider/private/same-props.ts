/**
 * Compares props by value, except for constructs, which are compared by identity.
 *
 * Objects must also have the same prototype, so values from two copies of a library, such as two `ProviderHandler`s,
 * always differ.
 */
import { Duration } from 'aws-cdk-lib';
import { Construct } from 'constructs';
import { compareLocations, IF_INSTALLED_TWICE } from './copies';
import { misuse, spellName } from '../../private/checks';
import type { ResourceProviderProps } from '../resource-provider-props';

/** Throws unless a later call of `getOrCreate` asks for the provider that the first one has created. */
export function checkSameProps(
  scope: Construct,
  provider: Construct,
  { first, given }: Record<'first' | 'given', ResourceProviderProps>,
): void {
  const different = listDifferences(first, given, ['initialPolicy']).map(spellName);
  if (different.length === 0) return;

  const [existing, requested] = [first, given].map(({ handler }) => handler?._location);
  const fix =
    existing === requested ? 'Pass' : `${compareLocations(existing, requested)} ${IF_INSTALLED_TWICE} Otherwise pass`;
  throw misuse(
    scope,
    `The shared provider ${provider.node.path} was created with a different ${different.join(' and ')}. ${fix} the ` +
      `same props in every call, or use a different ${spellName('uniqueId')} to create a separate provider.`,
  );
}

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
