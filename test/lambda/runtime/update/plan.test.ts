/** The planner's tables, without a handler. Unless a row differs, the Update renames the thing from "a" to "b". */
import type { Difference, Identity } from '../../../../lambda/runtime/things/identity';
import { parsePhysicalId } from '../../../../lambda/runtime/things/thing';
import type { Facts, Observation, Step } from '../../../../lambda/runtime/update/facts';
import { planUpdate } from '../../../../lambda/runtime/update/plan';
import { defaultId, digest, fingerprint } from '../default-id';

const [A, B, C] = [{ name: 'a' }, { name: 'b' }, { name: 'c' }];

const anIdentity = (values: typeof A): Identity => ({
  defaultId: defaultId(values),
  fingerprint: fingerprint(values),
  name: values.name,
  strings: [values.name],
  isInvalid: false,
  sentDigest: digest(values),
});

const RENAME: Difference = { name: 'name', now: 'b', before: 'a', isGiven: true, wasGiven: true, isRenamed: false };
const ADDITION: Difference = { ...RENAME, before: undefined, wasGiven: false };
const INVALID_OLD = { before: { ...anIdentity(A), isInvalid: true } };
const INVALID_NEW = { validationError: 'The name is too short.' };
const NO_READ = { handler: { hasRead: false, recreateIfMissing: false } };

const FOUND: Observation = { exists: true };
const foundWith = (properties: typeof A): Observation => ({ exists: true, properties });

/** A physical ID that shows the values that its thing was created with. */
const withValues = (id: string, values: typeof A): string => `${id}~~${fingerprint(values)}`;
/** The physical ID of a thing that has replaced another one, when the resource had the new properties. */
const afterReplacing = (replaced: string, values = A): string =>
  `${withValues('db-2', values)}~~${digest(B)}~~${replaced}`;

interface Given extends Partial<Omit<Facts, 'observed'>> {
  /** The request's physical ID. By default, another library has chosen it, so that it shows no values. */
  readonly id?: string;
  /** What `read` finds. It finds nothing for the other lookups. */
  readonly reads?: Facts['observed'];
}

/** Plans until the step is not a `read`. */
function plan({ id = 'srv-1', reads = {}, ...overrides }: Given, observed: Facts['observed'] = {}): Step {
  const { step } = planUpdate({
    current: parsePhysicalId(id),
    wanted: anIdentity(B),
    before: anIdentity(A),
    differences: [RENAME],
    properties: B,
    handler: { hasRead: true, recreateIfMissing: false },
    hasUpdateFailed: false,
    observed,
    ...overrides,
  });
  if (step.action !== 'read') return step;
  expect(observed).not.toHaveProperty(step.lookup);
  return plan({ id, reads, ...overrides }, { ...observed, [step.lookup]: reads[step.lookup] ?? { exists: false } });
}

type Row = [rule: string, given: Given, action: Step['action']];

const expectAction = (_rule: string, given: Given, action: Step['action']): void =>
  expect(plan(given).action).toBe(action);

describe('invalid properties', () => {
  test.each<Row>([
    ['fail an Update in place', { ...INVALID_NEW, differences: [] }, 'fail'],
    ['do not block a rollback', { ...INVALID_NEW, differences: [], reverses: 'updated' }, 'update'],
    ['never create a thing', { ...INVALID_NEW, id: 'a', reverses: 'replaced' }, 'fail'],
  ])('%s', expectAction);
});

describe('the physical ID decides', () => {
  const old = { current: foundWith(A) };

  test.each<Row>([
    ['a placeholder creates the thing, even if no value changes', { current: undefined, differences: [] }, 'create'],
    ['any ID stays if no value changes', { differences: [], reads: old }, 'update'],
    ['a thing with the new values is updated', { id: withValues('db-1', B), reads: old }, 'update'],
    ['a thing with the old values is replaced', { id: withValues('db-1', A), reverses: 'updated' }, 'create'],
    ['invalid old properties prove nothing', { id: withValues('db-1', A), ...INVALID_OLD }, 'fail'],
    ['a thing that is named by an old value is replaced', { id: 'A' }, 'create'],
    ['a thing that is named by a new value is updated', { id: 'B' }, 'update'],
    [
      'a name among both the old and the new values proves nothing',
      { id: 'B', before: { ...anIdentity(A), strings: ['a', 'b'] } },
      'fail',
    ],
  ])('%s', expectAction);
});

describe('if the physical ID shows no values', () => {
  const old = { current: foundWith(A) };
  const moved = { ...RENAME, isRenamed: true };

  test.each<Row>([
    ['the Update fails without other evidence', {}, 'fail'],
    ['the rollback of an Update that did nothing updates', { reverses: 'untouched', reads: old }, 'update'],
    ['the rollback of an interrupted create updates', { reverses: 'creating', reads: old }, 'update'],
    ['the rollback of a failed update updates', { reverses: 'updating', reads: old }, 'update'],
    ['the reversal of an Update in place updates', { reverses: 'updated' }, 'update'],
    ['that reversal replaces a thing that read shows to be old', { reverses: 'updated', reads: old }, 'create'],
    ['the reversal of a replacement proves nothing', { reverses: 'replaced' }, 'fail'],
    ['values that have all moved to other properties update', { differences: [moved, moved] }, 'update'],
    ['one moved value does not hide a changed one', { differences: [moved, RENAME] }, 'fail'],
  ])('%s', expectAction);
});

describe('the values that read returns', () => {
  const [hasOld, hasNew, hasOther] = [foundWith(A), foundWith(B), foundWith(C)];

  test.each<Row>([
    ['replace the thing if they are the old ones', { reads: { current: hasOld } }, 'create'],
    ['replace a thing that only the old properties find', { reads: { currentAsOld: hasOld } }, 'create'],
    [
      'update the thing if both reads return the new ones',
      { reads: { current: hasNew, currentAsOld: hasNew } },
      'update',
    ],
    ['update a thing that only the new properties find, by its ID', { reads: { current: hasNew } }, 'update'],
    ['prove nothing if read ignores the ID', { reads: { current: hasNew, unusedId: hasNew } }, 'fail'],
    ['prove nothing if each name finds a thing', { reads: { current: hasNew, currentAsOld: hasOld } }, 'fail'],
    ['prove nothing if they are neither old nor new', { reads: { current: hasOther } }, 'fail'],
    ['prove nothing if only the second read has the new ones', { reads: { currentAsOld: hasNew } }, 'fail'],
    [
      'are not read with invalid old properties',
      { ...INVALID_OLD, reads: { current: hasNew, currentAsOld: hasOld } },
      'update',
    ],
    ['must still be the new ones after invalid properties', { ...INVALID_OLD, reads: { current: hasOther } }, 'fail'],
    [
      'are not read with old properties that name no thing',
      { differences: [ADDITION], reads: { current: hasNew, currentAsOld: hasOther } },
      'update',
    ],
    [
      'are read with old properties that have any of the values',
      { differences: [ADDITION, RENAME], reads: { current: hasNew, currentAsOld: hasOld } },
      'fail',
    ],
  ])('%s', expectAction);
});

describe('a replacement', () => {
  const first = withValues('db-1', B);

  test.each<[string, Given, string]>([
    ['an earlier thing that read finds', { id: afterReplacing(first), reads: { previous: foundWith(B) } }, first],
    ['the thing with the new default ID', { id: defaultId(A), reads: { defaultId: FOUND } }, defaultId(B)],
    ['the thing of a failed Create', { current: undefined, reads: { defaultId: FOUND } }, defaultId(B)],
  ])('reuses %s, under its physical ID', (_thing, given, physicalId) => {
    expect(plan(given)).toMatchObject({ action: 'reuse', thing: { physicalId } });
  });

  test.each<[string, Given]>([
    ['read ignores the ID', { id: afterReplacing(first), reads: { previous: foundWith(B), unusedId: FOUND } }],
    ['there is no read', { id: afterReplacing(first), ...NO_READ, reads: { previous: foundWith(B) } }],
    ['another owner may have taken the earlier name', { id: afterReplacing('b'), reads: { previous: foundWith(B) } }],
    ['the handler does not use default IDs', { id: withValues('db-1', A), reads: { defaultId: FOUND } }],
  ])('reuses nothing, and counts no earlier thing as gone, if %s', (_case, given) => {
    expect(plan(given)).toEqual({ action: 'create', goneId: undefined });
  });

  test('counts an earlier thing as gone if read does not find it', () => {
    expect(plan({ id: afterReplacing(first) })).toEqual({ action: 'create', goneId: 'db-1' });
  });
});

describe('an Update that may roll back a successful replacement', () => {
  const first = withValues('db-1', B);
  const exists = { previous: foundWith(B), current: foundWith(A) };
  const invalidOld = { id: defaultId(A), ...INVALID_OLD };

  test.each<Row>([
    ['fails if the contract has changed since', { id: afterReplacing(first, C), reads: exists }, 'fail'],
    ['fails if the old properties are invalid', { id: afterReplacing(first), ...INVALID_OLD, reads: exists }, 'fail'],
    ["fails if the original's physical ID was shortened", { id: afterReplacing(`~~${first}`), reads: exists }, 'fail'],
    ['creates if the original is gone', { id: afterReplacing(first, C), reads: { current: foundWith(A) } }, 'create'],
    ['updates a thing that has the new values', { id: afterReplacing(first, B), reads: exists }, 'update'],
    [
      'is an ordinary Update if any other property differs',
      { id: afterReplacing(first, C), wanted: { ...anIdentity(B), sentDigest: digest(C) }, reads: exists },
      'reuse',
    ],
    [
      'fails if the new default ID exists, and the old properties are invalid',
      { ...invalidOld, reads: { current: foundWith(A), defaultId: FOUND } },
      'fail',
    ],
    ['creates if that default ID is free', { ...invalidOld, reads: { current: foundWith(A) } }, 'create'],
    [
      'creates if the handler does not use default IDs',
      { ...INVALID_OLD, reads: { current: foundWith(A), defaultId: FOUND } },
      'create',
    ],
  ])('%s', expectAction);
});

describe('after update has thrown', () => {
  const recreates = { handler: { hasRead: true, recreateIfMissing: true } };
  const sameId: Step = { action: 'recreate', allowsNewId: false };
  const missing: Step = { action: 'fail', reason: expect.any(String) };

  test.each<[string, Given, Step]>([
    ['a thing that exists is not created again', { ...recreates, reads: { current: FOUND } }, { action: 'fail' }],
    ['a thing is not created again without read', { ...NO_READ, id: 'b' }, { action: 'fail' }],
    ['the rollback of an Update that did nothing succeeds', { id: 'b', reverses: 'untouched' }, { action: 'skip' }],
    ['the rollback of an interrupted create succeeds', { id: 'b', reverses: 'creating' }, { action: 'skip' }],
    ['the rollback of a failed update creates a missing thing', { id: 'b', reverses: 'updating' }, sameId],
    ['recreateIfMissing allows a new ID', recreates, { action: 'recreate', allowsNewId: true }],
    ['a thing that a property names must keep its ID', { id: withValues('b', B) }, sameId],
    ['a thing with the default ID must keep it', { id: defaultId(B) }, sameId],
    ['a thing with any other ID is not created again', {}, missing],
  ])('%s', (_rule, given, step) => {
    expect(plan({ ...given, hasUpdateFailed: true })).toEqual(step);
  });
});
