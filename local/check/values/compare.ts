/**
 * Compares a thing with others that were created directly from the same example.
 *
 * A correct handler must never be reported, so these values do not count:
 *
 * | value                                                   | example                          |
 * |---------------------------------------------------------|----------------------------------|
 * | differs between the direct creations                    | a generated ID or password       |
 * | is such a value in a member of a list                   | the ID of a firewall's rule      |
 * | is a time near the present                              | `updatedAt`                      |
 * | differs only in the thing's own ID                      | a URL with the ID                |
 * | differs only in the words "create" and "update"         | a status message                 |
 * | is empty in one form or another                         | `null`, `""`, `[]` or absent     |
 * | is a list in another order                              | tags                             |
 * | is an output that only the Update returns               | no template can rely on it       |
 */
import { canonicalJson } from '../../../src/wire/hash';
import { isRecord, toRecord } from '../../shared/json';

/** What is known about a thing at one moment. */
export interface Snapshot {
  /** The handler's ID for the thing. */
  readonly id: string;
  /** What `observe` or `read` returned, as JSON. */
  readonly state?: unknown;
  /** The last response. It is undefined if no request has returned outputs since the thing may have changed. */
  readonly response?: { readonly outputs: Readonly<Record<string, unknown>>; readonly noEcho: boolean };
}

export interface Difference {
  /** Starts with `thing`, `outputs` or `noEcho`. */
  readonly path: readonly string[];
  readonly expected: unknown;
  readonly actual: unknown;
  /** Whether the values are lists, which hold only the members that the other one lacks. */
  readonly isPartial?: boolean;
}

interface Tolerance {
  readonly isEquivalent: (one: unknown, other: unknown) => boolean;
  /** The names of fields that are not compared. */
  readonly ignore: readonly string[];
  /** The result of `listFixedValues`. */
  readonly fixed: ReadonlySet<string>;
}

const DAY_MS = 86_400_000;
const VARIES = '<varies>';

/**
 * @param hasStableId whether the ID stays when the properties change, so that it does not show them
 * @param ignore the names of outputs and fields that are not compared
 * @param fixed the values that are known not to be generated, so that a list may show them
 */
export function listDifferences(
  expected: readonly Snapshot[],
  actual: Snapshot,
  hasStableId: boolean,
  ignore: readonly string[] = [],
  fixed: ReadonlySet<string> = new Set(),
): Difference[] {
  const [first] = expected;
  if (first === undefined) return [];

  const isEquivalent = (one: unknown, other: unknown): boolean =>
    normalize(one) === normalize(other) || (hasStableId && normalize(one, first.id) === normalize(other, actual.id));
  const tolerance = { isEquivalent, ignore, fixed };

  const states = expected.map(({ state }) => state);
  const differences = compare(['thing'], states, actual.state, tolerance);
  const isCompared = ({ path }: Difference): boolean => !isIgnored(path, ignore);
  if (actual.response === undefined || first.response === undefined) return differences.filter(isCompared);

  for (const name of Object.keys(first.response.outputs)) {
    const [path, value] = [['outputs', name], actual.response.outputs[name]];
    const samples = expected.map(({ response }) => response?.outputs[name]);
    // `Fn::GetAtt` fails for a missing output, whatever its value would have been.
    if (value !== undefined) differences.push(...compare(path, samples, value, tolerance));
    else if (!samples.includes(undefined)) differences.push({ path, expected: samples[0], actual: undefined });
  }

  if (first.response.noEcho && !actual.response.noEcho) {
    differences.push({ path: ['noEcho'], expected: true, actual: false });
  }
  return differences.filter(isCompared);
}

function compare(
  path: readonly string[],
  samples: readonly unknown[],
  actual: unknown,
  tolerance: Tolerance,
): Difference[] {
  const [expected] = samples;
  const isStable = (project: (sample: unknown) => unknown): boolean =>
    new Set(samples.map((sample) => normalize(project(sample)))).size === 1;

  if (samples.every(isRecord) && isRecord(actual)) {
    const hasStableKeys = isStable((sample) => Object.keys(toRecord(sample)));
    // Keys that vary are generated, so only those of all samples are compared.
    const keys = hasStableKeys
      ? Object.keys({ ...samples[0], ...actual })
      : Object.keys(actual).filter((key) => samples.every((sample) => key in sample));
    return keys.flatMap((key) => {
      const members = samples.map((sample) => sample[key]);
      return compare([...path, key], members, actual[key], tolerance);
    });
  }

  if (samples.every(Array.isArray) && Array.isArray(actual ?? [])) {
    return compareLists(path, samples, Array.isArray(actual) ? actual : [], tolerance);
  }

  const isSame = !isStable((sample) => sample) || tolerance.isEquivalent(expected, actual) || isRecentTime(actual);
  return isSame ? [] : [{ path, expected, actual }];
}

/** Compares the members in any order, without the values that vary between the samples. */
function compareLists(
  path: readonly string[],
  samples: readonly (readonly unknown[])[],
  actual: readonly unknown[],
  { isEquivalent, ignore, fixed }: Tolerance,
): Difference[] {
  const fields = samples.map((sample) => {
    const values = new Map<string, readonly string[]>();
    mapScalars(sample, [], (value, at) => values.set(at.join(), [...(values.get(at.join()) ?? []), normalize(value)]));
    return values;
  });

  // Of tags that all have a `Value`, only the one with the generated value is hidden.
  const hide = (value: unknown, at: readonly string[]): unknown => {
    if (isIgnored([...path, ...at], ignore)) return undefined;
    const seen = fields.map((values) => values.get(at.join()) ?? []);
    const varies = new Set(seen.map((values) => normalize(values))).size > 1;
    const isGenerated = varies && !seen.every((values) => values.includes(normalize(value)));
    if (isRecentTime(value) && at.length > 0) return undefined;
    return isGenerated ? VARIES : value;
  };

  const hideAll = (list: readonly unknown[]): unknown[] => list.map((member) => mapScalars(member, [], hide));
  const [expected = [], ...others] = samples.map(hideAll);
  // A list that grows with every run, such as a history, cannot be compared.
  if (others.some((other) => normalize(other) !== normalize(expected))) return [];

  // A wrong value is missing from the samples just as a generated one is, but the report must show it.
  const show = (value: unknown, at: readonly string[]): unknown =>
    hide(value, at) === VARIES && fixed.has(normalize(value)) ? value : hide(value, at);
  const members = actual.map((member) => ({
    hidden: mapScalars(member, [], hide),
    shown: mapScalars(member, [], show),
  }));

  // The generated members are matched first, so that the wrong ones remain.
  const isRevealed = ({ hidden, shown }: (typeof members)[number]): boolean => normalize(hidden) !== normalize(shown);
  const extra = members.sort((one, other) => Number(isRevealed(one)) - Number(isRevealed(other)));
  const lacking = expected.filter((member) => {
    const index = extra.findIndex(({ hidden }) => isEquivalent(member, hidden));
    return index < 0 || extra.splice(index, 1).length === 0;
  });

  if (lacking.length + extra.length === 0) return [];
  return [{ path, expected: lacking, actual: extra.map(({ shown }) => shown), isPartial: true }];
}

/**
 * Lists the values that all direct creations of one example have, which are therefore not generated.
 *
 * @param baselines the direct creations of each example
 */
export function listFixedValues(baselines: readonly (readonly Snapshot[])[]): ReadonlySet<string> {
  const fixed = baselines.flatMap((snapshots) => {
    const [first = [], ...others] = snapshots.map(({ state, response }) => {
      const values = new Set<string>();
      mapScalars([state, response?.outputs], [], (value) => values.add(normalize(value)));
      return values;
    });
    return [...first].filter((value) => others.every((values) => values.has(value)));
  });
  return new Set(fixed);
}

/** Copies a value with other scalars. Their paths have no indexes, because the order of a list does not count. */
function mapScalars(
  value: unknown,
  path: readonly string[],
  map: (scalar: unknown, path: readonly string[]) => unknown,
): unknown {
  if (Array.isArray(value)) return value.map((member) => mapScalars(member, path, map));
  if (!isRecord(value)) return map(value, path);
  return Object.fromEntries(
    Object.entries(value).map(([key, member]) => [key, mapScalars(member, [...path, key], map)]),
  );
}

export function isIgnored(path: readonly string[], names: readonly string[]): boolean {
  return names.some((name) => `.${path.join('.')}.`.includes(`.${name}.`));
}

/** Converts a value to a string that is equal for equivalent values. */
export function normalize(value: unknown, id?: string): string {
  if (Array.isArray(value)) {
    return value.length === 0 ? '' : canonicalJson(value.map((member) => normalize(member, id)).sort());
  }

  if (isRecord(value)) {
    const members = Object.entries(value)
      .map(([key, member]) => [key, isRecentTime(member) ? '' : normalize(member, id)])
      .filter(([, member]) => member !== '');
    return members.length === 0 ? '' : canonicalJson(Object.fromEntries(members));
  }

  const scalar = String(value ?? '');
  const words = scalar.replace(/\b(creat|updat)(ed?|ing|ion)(?![a-z])/gi, 'changed');
  if (id === undefined) return words;
  return words.replace(new RegExp(`(?<![a-z0-9])${id.replace(/[^\w]/g, '\\$&')}(?![a-z0-9])`, 'gi'), '<id>');
}

/** Whether a value is a date or a number of seconds or milliseconds since 1970, within a day of the present. */
export function isRecentTime(value: unknown): boolean {
  if (typeof value !== 'string' && typeof value !== 'number') return false;
  const times = [Number(value), Number(value) * 1000, Date.parse(String(value))];
  return times.some((time) => Math.abs(time - Date.now()) < DAY_MS);
}

/** Whether a scalar has yet another unexpected value after further Updates, as a version number does. */
export function keepsChanging({ path, actual }: Difference, later: readonly Difference[]): boolean {
  const again = later.filter((difference) => difference.path.join() === path.join());
  return typeof actual !== 'object' && again.some((difference) => normalize(difference.actual) !== normalize(actual));
}

/** Copies a value as JSON, because `observe` may return an object that the service goes on changing. */
export function copyAsJson(value: unknown): unknown {
  const json = JSON.stringify(value, (_key, member: unknown) => {
    if (isMap(member)) return Object.fromEntries(member);
    if (isSet(member)) return [...member];
    return typeof member === 'bigint' ? String(member) : member;
  });
  return JSON.parse(json ?? 'null');
}

/** `instanceof` would miss a map from another realm, which test runners create. */
function isMap(value: unknown): value is ReadonlyMap<PropertyKey, unknown> {
  return Object.prototype.toString.call(value) === '[object Map]';
}

function isSet(value: unknown): value is ReadonlySet<unknown> {
  return Object.prototype.toString.call(value) === '[object Set]';
}
