/** Tells one thing from another, by the values of the properties in `replaceOn`. */
import { defaultIdOf, fingerprintIn, FINGERPRINT_LENGTH } from './default-id';
import type { ReadProperties } from '../../../src/contract/validate';
import { authorsProperties } from '../../../src/property-types';
import type { CustomResourceRequest } from '../protocol/request';
import { canonicalJson, sha256 } from '../text/hash';
import { isPlain, isRecord, membersOf } from '../text/values';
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
  /**
   * Whether a contract with the same `replaceOn` may have made this default id of these properties. It may
   * have had other defaults, so the values that `read` returned fill the gaps. If a gap stays, it may have.
   */
  mayHaveMade(id: string, told: Properties): boolean;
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
  const idOf = (all: Properties): string => {
    const keys = Object.entries(all).filter(([name]) => replaceOn === 'all' || replaceOn.includes(name));
    const place = { stackId: StackId, logicalId: LogicalResourceId };
    return defaultIdOf(place, withTexts(Object.fromEntries(keys)));
  };
  const defaultId = idOf(values);
  const isRefused = properties.issues.length > 0;
  const texts = (from: object): readonly string[] =>
    Object.values(from).filter((value) => typeof value === 'string');
  return {
    defaultId,
    fingerprint: fingerprintIn(defaultId),
    name: replaceOn !== 'all' && names.length === 1 ? texts(values)[0] : undefined,
    texts: texts(isRefused ? properties.given : values),
    isRefused,
    sentDigest: sha256(canonicalJson(authorsProperties(sent))).slice(0, FINGERPRINT_LENGTH),
    mayHaveMade: (id, told) => {
      const known = { ...told, ...properties.given };
      const hasGap = replaceOn === 'all' ? isRefused : names.some((name) => !(name in known));
      return hasGap || id === idOf(told) || id === idOf(known);
    },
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
  readonly now: unknown;
  /**
   * Undefined if the stack did not give it, because another version of the contract may have another default.
   */
  readonly before: unknown;
  /** Whether the stack gives the new value. Otherwise it is a default. */
  readonly isGiven: boolean;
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
      before: Object.hasOwn(before.given, name) ? saidBy(before, name) : undefined,
      isGiven: Object.hasOwn(now.given, name),
    }));
}

/**
 * Whether the thing has the new properties, by those that `read` returned; undefined if these fit both or
 * neither.
 */
export function hasNewProperties(found: unknown, differences: readonly Difference[]): boolean | undefined {
  const { properties: told } = membersOf(found);
  if (!isRecord(told)) return undefined;
  // Only properties that the stack gives count. Another version of the contract may have had another default.
  const others = differences.filter(
    ({ name, now, before, isGiven }) => isGiven && !isMeant(told[name], now, before),
  );
  if (others.length === 0) return true;
  return others.some(({ name, now, before }) => before === undefined || isMeant(told[name], before, now))
    ? false
    : undefined;
}

/** It is no change to write a default explicitly, or to send a number that was a text before. */
function hasChanged(name: string, now: ReadProperties, before: ReadProperties): boolean {
  if (isSame(saidBy(now, name), saidBy(before, name))) return false;
  // Properties that the contract refuses have no defaults, so compare them as given.
  const isRefused = now.issues.length > 0 || before.issues.length > 0;
  if (!isRefused) return true;
  return !isSame(now.given[name], before.given[name]) && !isRenamed(name, now.given, before.given);
}

/** Whether a property has only got another name. */
function isRenamed(name: string, now: Properties, before: Properties): boolean {
  const [those, others] = Object.hasOwn(now, name) ? [now, before] : [before, now];
  const goneNames = Object.keys(others).filter((other) => !Object.hasOwn(those, other));
  return goneNames.some((other) => isSame(others[other], those[name]));
}

function isSame(one: unknown, other: unknown): boolean {
  return textOf(one) === textOf(other);
}

/**
 * Whether `read` returned this value. Some services write names in small letters, so case counts only if
 * nothing else changes.
 */
function isMeant(told: unknown, value: unknown, other: unknown): boolean {
  const [small, ofValue, ofOther] = [told, value, other].map((one) => textOf(one).toLowerCase());
  return ofValue === ofOther ? isSame(told, value) : small === ofValue;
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
