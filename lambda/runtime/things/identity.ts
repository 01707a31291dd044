/** Tells one thing from another, by the values of the properties in `replaceOn`. */
import type { ReadProperties } from '../../../src/contract/validate';
import { defaultIdOf, fingerprintIn, FINGERPRINT_LENGTH } from '../../../src/wire/default-id';
import { canonicalJson, sha256 } from '../../../src/wire/hash';
import { authorsProperties } from '../../../src/wire/property-types';
import type { CustomResourceRequest } from '../../shared/protocol/request';
import { isPlain } from '../../shared/values';
import type { Properties } from '../types';

/** Names of the properties whose change replaces the thing. */
export type ReplaceOn = readonly string[] | 'all';

/** Whether an Update can replace the thing. */
export function canReplace(replaceOn: ReplaceOn): boolean {
  return replaceOn === 'all' || replaceOn.length > 0;
}

/** What is known of a thing by its properties. */
export interface Identity {
  /** The thing's default id. */
  readonly defaultId: string;
  /** 8 hexadecimal digits of the default id. */
  readonly fingerprint: string;
  /**
   * Set if `replaceOn` names one text property: its value. An id that equals it says what the thing was made
   * of.
   */
  readonly name?: string;
  /**
   * The texts among the values of `replaceOn`. If the contract refuses the properties, all texts among them,
   * because an older contract may have had other names.
   */
  readonly texts: readonly string[];
  /** Whether the contract refuses the properties. */
  readonly isRefused: boolean;
  /**
   * A digest of all properties as CloudFormation sent them: 8 hexadecimal digits. A rollback sends the same
   * ones again.
   */
  readonly sentDigest: string;
}

/** Properties as CloudFormation sent them, and as the contract reads them. */
interface Sent {
  readonly sent: unknown;
  readonly properties: ReadProperties;
}

export function identityOf(
  { StackId, LogicalResourceId }: CustomResourceRequest,
  { sent, properties }: Sent,
  replaceOn: ReplaceOn,
): Identity {
  const names = namesIn(replaceOn, properties);
  const values = withTexts(Object.fromEntries(names.map((name) => [name, saidBy(properties, name)])));
  const defaultId = defaultIdOf({ stackId: StackId, logicalId: LogicalResourceId }, values);
  const isRefused = properties.issues.length > 0;
  const texts = (from: object): readonly string[] => Object.values(from).filter((value) => typeof value === 'string');
  return {
    defaultId,
    fingerprint: fingerprintIn(defaultId),
    name: replaceOn !== 'all' && names.length === 1 ? texts(values)[0] : undefined,
    texts: texts(isRefused ? properties.given : values),
    isRefused,
    sentDigest: sha256(canonicalJson(authorsProperties(sent))).slice(0, FINGERPRINT_LENGTH),
  };
}

function namesIn(replaceOn: ReplaceOn, { given, lasting }: ReadProperties): readonly string[] {
  return replaceOn === 'all' ? Object.keys({ ...given, ...lasting }) : replaceOn;
}

/** Names of the properties that an Update changes. */
export function changedNames(now: ReadProperties, before: ReadProperties): string[] {
  return Object.keys({ ...now.given, ...before.given }).filter((name) => hasChanged(name, now, before));
}

/** A property in `replaceOn` that an Update changes. */
export interface Difference {
  readonly name: string;
  /** The new and the old value. Either may be a default. */
  readonly now: unknown;
  readonly before: unknown;
  /** Whether the stack sets the new value. The thing may have been created with another default. */
  readonly isGiven: boolean;
  /** The same for the old value. */
  readonly wasGiven: boolean;
  /** Whether the value has only moved between this property and one that the other side does not have. */
  readonly isRenamed: boolean;
}

export function differencesOf(
  now: ReadProperties,
  before: ReadProperties,
  replaceOn: ReplaceOn,
): readonly Difference[] {
  const names = new Set([...namesIn(replaceOn, now), ...namesIn(replaceOn, before)]);
  return [...names]
    .filter((name) => hasChanged(name, now, before))
    .map((name) => ({
      name,
      now: saidBy(now, name),
      before: saidBy(before, name),
      isGiven: Object.hasOwn(now.given, name),
      wasGiven: Object.hasOwn(before.given, name),
      isRenamed: isRenamed(name, now.given, before.given, names) || isRenamed(name, before.given, now.given, names),
    }));
}

/**
 * Whether a thing has the new or the old values, according to the `properties` that `read` returned.
 *
 * @returns undefined if they do not show it
 */
export function compareObserved(
  observed: Properties | undefined,
  differences: readonly Difference[],
): 'new' | 'old' | undefined {
  const verdicts = differences.map(({ name, now, before, isGiven, wasGiven }) => {
    if (observed === undefined || !Object.hasOwn(observed, name)) return undefined;
    if (matchesObserved(observed[name], now, before)) return 'new';
    const hasOldValue = matchesObserved(observed[name], before, now);
    // The stack no longer sets the value that the thing has. That may ask for the default, or roll back a
    // deployment that only wrote down the thing's value.
    if (!isGiven) return hasOldValue ? undefined : 'new';
    return hasOldValue || !wasGiven ? 'old' : undefined;
  });
  if (verdicts.includes('old')) return 'old';
  return verdicts.includes(undefined) ? undefined : 'new';
}

/** It is no change to write a default explicitly, or to send a number that was a text before. */
function hasChanged(name: string, now: ReadProperties, before: ReadProperties): boolean {
  if (isSame(saidBy(now, name), saidBy(before, name))) return false;
  // Properties that the contract refuses have no defaults, so compare them as given.
  const isRefused = now.issues.length > 0 || before.issues.length > 0;
  return !isRefused || !isSame(now.given[name], before.given[name]);
}

/**
 * Whether only `one` has the property, and its value occurs in a property that only `other` has. There it may
 * be nested, or part of a JSON string, as in the `Create` property of aws-cdk-lib's `AwsCustomResource`.
 * A move between two `replaceOn` properties, such as from `user` to `group`, is a real change.
 */
function isRenamed(name: string, one: Properties, other: Properties, keys: ReadonlySet<string>): boolean {
  if (!Object.hasOwn(one, name) || Object.hasOwn(other, name)) return false;
  const value = canonicalJson(withTexts(one)[name]);
  const escaped = JSON.stringify(value).slice(1, -1);
  return Object.entries(withTexts(other))
    .filter(([otherName]) => !Object.hasOwn(one, otherName) && !keys.has(otherName))
    .some(([, holder]) => [value, escaped].some((form) => canonicalJson(holder).includes(form)));
}

function isSame(one: unknown, other: unknown): boolean {
  return textOf(one) === textOf(other);
}

/**
 * Whether `read` returned this value. Some services write names in small letters, so case counts only if
 * nothing else changes.
 */
function matchesObserved(observed: unknown, value: unknown, other: unknown): boolean {
  const [small, ofValue, ofOther] = [observed, value, other].map((one) => textOf(one).toLowerCase());
  return ofValue === ofOther ? isSame(observed, value) : small === ofValue;
}

/** The value is in an object, because JSON then tells null from undefined. */
function textOf(value: unknown): string {
  return canonicalJson(withTexts({ value }));
}

/**
 * Makes text of numbers, because another version of the contract may read the same value with another type.
 */
function withTexts(values: Properties): Properties {
  return JSON.parse(
    JSON.stringify(values, (_name, value: unknown) =>
      typeof value === 'number' || typeof value === 'boolean' ? String(value) : value,
    ),
  );
}

/**
 * The valid value of a property, which may be a default. If JSON cannot hold it, the value that the stack
 * gives.
 */
function saidBy({ given, lasting }: ReadProperties, name: string): unknown {
  return Object.hasOwn(lasting, name) && isJson(lasting[name]) ? lasting[name] : given[name];
}

function isJson(value: unknown): boolean {
  if (value === null || typeof value !== 'object') {
    return !['bigint', 'function', 'symbol'].includes(typeof value);
  }
  return (Array.isArray(value) || isPlain(value)) && Object.values(value).every(isJson);
}
