/** Finds out how `replaceOn` values differ, at any depth. python/custom_resource_kit/_changes.py does the same. */
import { isJson, isSame, type Difference } from './identity';
import { canonicalJson } from '../../../src/wire/hash';
import { isPlain } from '../../shared/values';
import type { Properties } from '../types/requests';

type Path = readonly string[];

const ISO_TIME = /^\d{4}-\d\d-\d\dT/;

/** A property, or a member of one, that an Update changes. */
export interface Change {
  /**
   * `omitted` is a property without a declared default, and `respelled` a string that differs only in spelling. Whatever
   * else is known on both sides `differs`, and so does an object that loses a member.
   */
  readonly kind: 'added' | 'omitted' | 'respelled' | 'differs';
  /** Begins with the property's name. */
  readonly path: Path;
  readonly now: unknown;
  readonly before: unknown;
  /** Whether an added value takes the place of a default that is no JSON. A date may depend on the time, though. */
  readonly hadDefault: boolean;
}

/** Values that the contract parses to the same, such as two spellings of a date, are no change. */
export function listChanges({ name, now, before, parsedNow, parsedBefore }: Difference): readonly Change[] {
  const compare = (path: Path): readonly Change[] => {
    const [one, other, parsed, oldParsed] = [now, before, parsedNow, parsedBefore].map((root) => pick(root, path));
    if (isSame(one, other) || parsesToSame(parsed, oldParsed) || isSameUrlOrTime(one, other)) return [];

    const members = listMembers(one, other);
    if (members !== undefined) return members.flatMap((member) => compare([...path, member]));

    const kind = classify(one, other, path.length === 0 && isAbsent(parsed));
    return [{ kind, path: [name, ...path], now: one, before: other, hadDefault: !isAbsent(oldParsed) }];
  };

  return compare([]);
}

/** A fallback such as `zone ?? 'east'` also applies to null. */
function isAbsent(value: unknown): boolean {
  return value === undefined || value === null;
}

function classify(now: unknown, before: unknown, mayBeFallback: boolean): Change['kind'] {
  if (isAbsent(before)) return now === undefined ? 'omitted' : 'added';
  if (isAbsent(now) && mayBeFallback) return 'omitted';
  return isRespelled(now, before) ? 'respelled' : 'differs';
}

/** Undefined if the values cannot be compared member by member. */
function listMembers(one: unknown, other: unknown): readonly string[] | undefined {
  if (Array.isArray(one) && Array.isArray(other)) return one.length === other.length ? Object.keys(one) : undefined;
  return isPlain(one) && isPlain(other) ? Object.keys(Object.assign({}, one, other)) : undefined;
}

/** Whether the properties that `read` returned show anything about an added value. They may omit a whole object. */
export function showsValue(observed: Properties | undefined, { path }: Change): boolean {
  return pick(observed, path.slice(0, -1)) !== undefined;
}

/**
 * Whether the thing lacks it, by those properties, or else by its declared default.
 *
 * @param validated the new properties. `read` may return a value as the stack passes it, or as the contract converts it
 */
export function lacksValue(observed: Properties | undefined, change: Change, validated: Properties): boolean {
  if (!showsValue(observed, change)) return change.hadDefault;

  const { path, now } = change;
  return ![now, pick(validated, path) ?? now].some((wanted) => hasValue(pick(observed, path), wanted));
}

/** Whether a value from `read` may be the wanted one. Any value is, if none is wanted. */
export function hasValue(actual: unknown, wanted: unknown): boolean {
  return mayBeSame(simplify(actual), simplify(wanted));
}

/** A service may add members, reorder a list, and respell a string. */
function mayBeSame(actual: unknown, wanted: unknown): boolean {
  if (isAbsent(wanted)) return true;
  if (Array.isArray(actual) && Array.isArray(wanted)) {
    return actual.length === wanted.length && wanted.every((one) => actual.some((other) => mayBeSame(other, one)));
  }
  if (isPlain(wanted)) return Object.keys(wanted).every((key) => mayBeSame(pick(actual, [key]), pick(wanted, [key])));
  return isSame(actual, wanted) || isRespelled(actual, wanted);
}

function isRespelled(one: unknown, other: unknown): boolean {
  return typeof one === 'string' && typeof other === 'string' && foldSpelling(one) === foldSpelling(other);
}

/** Removes letter case, outer spaces, and the dot or slash that may end a DNS name or a URL. */
export function foldSpelling(value: string): string {
  return value.trim().toLowerCase().replace(/[./]$/, '');
}

/** Another class may hide its contents in private fields, so two of its instances never count as the same. */
function parsesToSame(one: unknown, other: unknown): boolean {
  const values = [one, other].map(simplify);
  return one !== undefined && values.every(isJson) && isSame(values[0], values[1]);
}

/** A schema such as `z.url()` or `z.iso.datetime()` returns the string as it is. */
function isSameUrlOrTime(one: unknown, other: unknown): boolean {
  if (typeof one !== 'string' || typeof other !== 'string') return false;

  const both = [one, other];
  const areUrls = both.every((value) => value.includes('://') && URL.canParse(value));
  if (areUrls) return new URL(one).href === new URL(other).href;
  return both.every((value) => ISO_TIME.test(value)) && Date.parse(one) === Date.parse(other);
}

/** Converts dates, URLs and sets to JSON. */
function simplify(value: unknown): unknown {
  if (value instanceof Date || value instanceof URL) return value.toJSON();
  if (value instanceof Set) return [...value].map(simplify).sort(compareJson);
  if (Array.isArray(value)) return value.map(simplify);
  if (!isPlain(value)) return value;
  return Object.fromEntries(Object.keys(value).map((key) => [key, simplify(pick(value, [key]))]));
}

/** Only JSON is compared afterwards, so the place of any other value does not matter. */
function compareJson(one: unknown, other: unknown): number {
  return isJson(one) && isJson(other) && canonicalJson(one) < canonicalJson(other) ? -1 : 1;
}

function pick(root: unknown, path: Path): unknown {
  let value = root;
  for (const key of path) {
    if (typeof value !== 'object' || value === null) return undefined;
    // A key of a map may be `constructor`.
    value = isPlain(value) && !Object.hasOwn(value, key) ? undefined : Reflect.get(value, key);
  }
  return value;
}
