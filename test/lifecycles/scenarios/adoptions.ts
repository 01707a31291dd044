/**
 * The rows of table.ts for `adopt({ id })`, and for `movedFrom` with a handler that is not named. The rules are in
 * lambda/runtime/methods/adopt.ts, things/adoption.ts and update/adopted.ts.
 */
import { alsoCold, BOB, withShape } from './named';
import type { Deployment, Ending, Scenario, Shape, Step } from './scenario';
import { NOTHING_CREATED } from '../../../src/wire';

const ASSIGNED: Partial<Shape> = { id: 'assigned', replaceOn: ['pool'], marks: 'stored', readsMark: true };
const CAREFUL: Partial<Shape> = { marks: 'tested before a change' };
const WITH_UPDATE: Partial<Shape> = { form: 'create and update' };
const WITHOUT_UPDATE: Partial<Shape> = { ...WITH_UPDATE, alwaysReplaces: true };
const WITHOUT_MARKS: Partial<Shape> = { marks: undefined, readsMark: undefined };

const HAND_MADE: Step = { handMade: 'u-1' };
const ADOPTS: Deployment = { declares: '#id=u-1', retain: true };

const OLD: Deployment = { stack: 'Old', retain: true };
const MOVED: Deployment = { declares: '#from=Old/User,#retained,#id=u-1~~51ab33cd', retain: true };
const OLD_DELETED: Step = { deleted: 'Old' };

const REJECTED: Ending = { statuses: ['rolled back'], users: [BOB] };
const KEPT = /"u-1" was kept because of movedFrom or adopt\. Unless another resource has it, it is orphaned\./;
const NOT_REPLACED =
  /"u-1" cannot be replaced while it is being adopted or moved\. Nothing was changed\. Remove the call of adopt or movedFrom, and deploy that before this change\./;

/** Copies the rows for each way in which a handler may use marks. */
function forEachHandler(rows: readonly Scenario[]): Scenario[] {
  const shapes: Record<string, Partial<Shape>> = {
    'no marks': WITHOUT_MARKS,
    'changes test the mark': CAREFUL,
    'read tests a short mark': { marks: 'tested with owns', hasShortMark: true },
    polled: { ...CAREFUL, polls: true },
  };
  return Object.entries(shapes).flatMap(([label, shape]) =>
    withShape(shape, rows).map((row) => ({ ...row, name: `${row.name} (${label})` })),
  );
}

const LIFECYCLES: readonly Scenario[] = [
  {
    name: 'an adoption takes the thing with that ID, and updates it',
    steps: [HAND_MADE, ADOPTS, { ...ADOPTS, size: '2' }],
    statuses: ['ok', 'ok'],
    users: ['#1 a/bob 2'],
    ref: 'u-1',
    outputs: { size: '2' },
    reports: null,
  },
  {
    name: 'an adoption and the removal of its call can each be rolled back, and the resource then deletes the thing',
    steps: [HAND_MADE, { ...ADOPTS, siblingFails: true }, ADOPTS, { siblingFails: true }, {}, 'stack deleted'],
    statuses: ['rolled back', 'ok', 'rolled back', 'ok', 'ok'],
    users: [],
  },
  {
    name: 'a move and the removal of its call can each be rolled back, and the resource then deletes the thing',
    steps: [OLD, { ...MOVED, siblingFails: true }, MOVED, { siblingFails: true }, {}, OLD_DELETED, 'stack deleted'],
    statuses: ['ok', 'rolled back', 'ok', 'rolled back', 'ok', 'ok', 'ok'],
    users: [],
    ref: 'u-1',
  },
  {
    name: 'both resources of a move update the thing',
    steps: [OLD, { ...MOVED, size: '2' }, { ...OLD, size: '3' }, { ...MOVED, size: '4' }, { size: '5' }],
    statuses: ['ok', 'ok', 'ok', 'ok', 'ok'],
    users: ['#1 a/bob 5'],
    reports: null,
  },
  {
    name: 'after a move is rolled back, the predecessor still updates and deletes its thing',
    steps: [OLD, { ...MOVED, siblingFails: true }, { stack: 'Old', size: '2' }, OLD_DELETED],
    statuses: ['ok', 'rolled back', 'ok', 'ok'],
    users: [],
  },
  {
    name: 'a thing moves while its predecessor still adopts it',
    steps: [HAND_MADE, { ...OLD, ...ADOPTS }, MOVED, { size: '2' }, OLD_DELETED],
    statuses: ['ok', 'ok', 'ok', 'ok'],
    users: ['#1 a/bob 2'],
  },
];

const TAKING: readonly Scenario[] = [
  {
    name: "an adoption takes a person's comment for no mark",
    shape: CAREFUL,
    steps: [{ handMade: 'u-1', comment: 'payments' }, ADOPTS],
    statuses: ['ok'],
    users: [BOB],
  },
  {
    name: 'an adoption takes an ID with commas',
    steps: [{ handMade: 'cn=bob,ou=a' }, { declares: '#id=cn=bob,ou=a,#rerun=1' }],
    statuses: ['ok'],
    users: [BOB],
    ref: 'cn=bob,ou=a',
    reports: null,
  },
  {
    name: 'an adoption of an empty ID fails, and without the call the resource gets a new thing',
    steps: [{ declares: '#id=' }, {}],
    statuses: ['rolled back', 'ok'],
    users: [BOB],
    reports: /The ID to adopt is empty\. Nothing was changed\. Pass an ID, or remove the call to get a new thing\./,
  },
  {
    name: 'an adoption fails until read finds the ID',
    steps: [HAND_MADE, { declares: '#id=u-9' }, ADOPTS],
    statuses: ['rolled back', 'ok'],
    users: [BOB],
    reports: /read did not find "u-9"\. Nothing was changed\. Check the ID, which may differ in each environment\./,
  },
  {
    name: 'an adoption fails without read',
    shape: { hasRead: false },
    steps: [HAND_MADE, ADOPTS],
    ...REJECTED,
  },
  {
    name: "an adoption fails for another resource's thing, which movedFrom takes",
    steps: [OLD, ADOPTS, MOVED],
    statuses: ['ok', 'rolled back', 'ok'],
    users: [BOB],
    reports: /"u-1" has the mark of another resource, \S+\/Old\/\S+\/User\. Nothing was changed\..* call movedFrom\./,
  },
  {
    name: 'an adoption takes the thing of a deleted resource once its mark is removed',
    shape: { hasShortMark: true },
    steps: [OLD, OLD_DELETED, ADOPTS, 'marks removed', ADOPTS],
    statuses: ['ok', 'ok', 'rolled back', 'ok'],
    users: [BOB],
    reports: /If that resource is gone, remove the mark\./,
  },
  {
    name: "a move fails for a mark that is not its predecessor's",
    steps: [{ ...OLD, logicalId: 'Other' }, MOVED],
    statuses: ['ok', 'rolled back'],
    users: [BOB],
    reports: /has the mark of another resource/,
  },
  {
    name: 'an adoption fails for another value of any property, which a later deployment can change',
    steps: [HAND_MADE, { ...ADOPTS, name: 'ann', size: '2' }, ADOPTS, { ...ADOPTS, size: '3' }],
    statuses: ['rolled back', 'ok', 'ok'],
    users: ['#1 a/bob 3'],
    reports:
      /"u-1" has another name and size than the stack declares\. Nothing was changed\..* declare the thing's values/,
  },
  {
    name: 'an adoption compares a default, too',
    shape: { fields: { teamName: { default: 'ops' } } },
    steps: [{ ...OLD, more: { teamName: 'sales' } }, 'marks removed', ADOPTS],
    statuses: ['ok', 'rolled back'],
    users: ['#1 a/bob 1 sales'],
    reports: /has another team_?name/i,
  },
  {
    name: 'a move fails for another replaceOn value',
    steps: [OLD, { ...MOVED, pool: 'b', size: '2' }],
    statuses: ['ok', 'rolled back'],
    users: [BOB],
    reports: /"u-1" has another pool than/,
  },
  {
    name: 'a move lists every property as changed',
    shape: { sendsOnlyChanges: true },
    steps: [OLD, { ...MOVED, size: '2' }],
    statuses: ['ok', 'ok'],
    users: ['#1 a/bob 2'],
  },
  {
    name: 'an adoption fails if the handler returns another ID, and succeeds by that ID',
    shape: { id: 'arn', lookup: 'properties', updateReturns: 'id' },
    steps: [HAND_MADE, ADOPTS, { declares: '#id=arn:users:a/bob' }],
    statuses: ['rolled back', 'ok'],
    users: [BOB],
    reports:
      /The handler returned the ID "arn:users:a\/bob" for "u-1"\. If that is the same thing, adopt it by that ID/,
  },
  {
    name: 'an Update after a failed Create adopts the thing',
    shape: CAREFUL,
    steps: [HAND_MADE, { foreignId: NOTHING_CREATED, declares: '#id=u-9' }, ADOPTS],
    statuses: ['ok', 'ok'],
    users: [BOB],
    ref: 'u-1',
  },
  {
    name: 'without the call, an Update after a failed adoption creates a thing',
    shape: { adopts: 'any user with its mark' },
    steps: [HAND_MADE, { ...ADOPTS, siblingFails: true }, { foreignId: NOTHING_CREATED, declares: '#id=u-1' }, {}],
    statuses: ['rolled back', 'ok', 'ok'],
    users: [BOB, '#2 a/bob 1'],
  },
];

const WITHOUT_AN_UPDATE_METHOD: readonly Scenario[] = [
  {
    name: 'without update, an adoption takes the outputs of read, and the resource later deletes the thing',
    shape: WITHOUT_MARKS,
    steps: [HAND_MADE, ADOPTS, {}, 'resource removed'],
    statuses: ['ok', 'ok', 'ok'],
    users: [],
    outputs: { size: '1' },
    reports: null,
  },
  {
    name: 'without update, a move compares every property',
    shape: WITHOUT_MARKS,
    steps: [OLD, { ...MOVED, size: '2' }],
    statuses: ['ok', 'rolled back'],
    users: [BOB],
    reports: /has another size/,
  },
  {
    name: 'without update, a move fails if read returns a mark, until the handler has an update',
    shape: CAREFUL,
    steps: [OLD, MOVED, { ...MOVED, shape: { alwaysReplaces: undefined } }, {}, OLD_DELETED, 'stack deleted'],
    statuses: ['ok', 'rolled back', 'ok', 'ok', 'ok', 'ok'],
    users: [],
    reports: /The handler uses marks, but has no update \w+ to store one on "u-1"\. Nothing was changed\. Add that/,
  },
  { name: 'without update, an adoption fails even for an empty mark', steps: [HAND_MADE, ADOPTS], ...REJECTED },
  {
    name: 'without update, an adoption fails if read calls owns',
    shape: { marks: 'tested with owns', readsMark: undefined },
    steps: [HAND_MADE, ADOPTS],
    ...REJECTED,
  },
  {
    name: 'without update, the mark from read is no part of a result',
    steps: [{}, { declares: '#rerun=1' }],
    statuses: ['ok', 'ok'],
    users: [BOB],
    outputs: { size: '1' },
    reports: null,
  },
];

const KEEPING: readonly Scenario[] = [
  {
    name: 'an adoption skips a Delete that ignores its removal policy',
    steps: [HAND_MADE, { declares: ADOPTS.declares, siblingFails: true }],
    ...REJECTED,
    reports: KEPT,
  },
  {
    name: 'a move skips a Delete that ignores its removal policy',
    steps: [OLD, { declares: MOVED.declares }, 'stack deleted'],
    statuses: ['ok', 'ok', 'ok'],
    users: [BOB],
    reports: KEPT,
  },
  ...(['bad', 'huge', 'failing'] as const).map(
    (size): Scenario => ({
      name: `a move that fails for the size ${size} deletes nothing`,
      shape: { polls: size === 'failing' },
      steps: [OLD, { declares: MOVED.declares, size }, { ...OLD, size: '2' }],
      statuses: ['ok', 'rolled back', 'ok'],
      users: ['#1 a/bob 2'],
    }),
  ),
  {
    name: 'after an adoption is rolled back, a plain create does not take the thing, whose rollback would delete it',
    shape: { adopts: 'any user with its mark' },
    steps: [HAND_MADE, { ...ADOPTS, siblingFails: true }, { siblingFails: true }],
    statuses: ['rolled back', 'rolled back'],
    users: [BOB],
  },
  {
    name: 'nor does it after an adoption has been updated and removed',
    shape: { adopts: 'any user with its mark' },
    steps: [HAND_MADE, ADOPTS, { ...ADOPTS, size: '2' }, 'resource removed', { siblingFails: true }],
    statuses: ['ok', 'ok', 'ok', 'rolled back'],
    users: ['#1 a/bob 2'],
  },
  {
    name: 'a forgotten adopt does not accept a thing without a mark',
    shape: CAREFUL,
    steps: [HAND_MADE, ADOPTS, 'marks removed', { ...ADOPTS, size: '2' }],
    statuses: ['ok', 'stuck'],
    users: [BOB],
    reports: /The user has another owner/,
  },
  {
    name: 'adding adopt with its own ID restores the mark of a resource',
    shape: CAREFUL,
    steps: [{}, 'marks removed', ADOPTS, {}, 'stack deleted'],
    statuses: ['ok', 'ok', 'ok', 'ok'],
    users: [],
  },
  ...alsoCold([
    {
      name: 'a resource that has a thing takes another ID only after it is removed and added again',
      steps: [{}, { handMade: 'u-7' }, { declares: '#id=u-7' }, 'resource removed', { declares: '#id=u-7' }],
      statuses: ['ok', 'rolled back', 'ok', 'ok'],
      users: ['#2 a/bob 1'],
      ref: 'u-7',
      reports: /The resource already has "u-1", so it cannot take "u-7"\. Nothing was changed\./,
    },
    {
      name: 'the retry of an Update that changes only the ID is not taken for its rollback',
      steps: [{}, { declares: '#id=u-7' }, { declares: '#id=u-7' }],
      statuses: ['ok', 'rolled back', 'rolled back'],
      users: [BOB],
    },
    {
      name: 'a changed ID fails, also in a retry',
      shape: CAREFUL,
      steps: [HAND_MADE, ADOPTS, { declares: '#id=u-7', size: '2' }, { declares: '#id=u-7', size: '2' }],
      statuses: ['ok', 'rolled back', 'rolled back'],
      users: [BOB],
      ref: 'u-1',
    },
    {
      name: 'a replacement fails while a resource has adopt, and as the call is added or removed, but not afterwards',
      shape: CAREFUL,
      steps: [{}, { ...ADOPTS, pool: 'b' }, ADOPTS, { ...ADOPTS, pool: 'b' }, { pool: 'b' }, {}, { pool: 'b' }],
      statuses: ['ok', 'rolled back', 'ok', 'rolled back', 'rolled back', 'ok', 'ok'],
      users: ['#2 b/bob 1'],
      reports: NOT_REPLACED,
    },
    {
      name: 'a replacement fails as movedFrom is removed',
      steps: [OLD, MOVED, { pool: 'b' }],
      statuses: ['ok', 'ok', 'rolled back'],
      users: [BOB],
      reports: NOT_REPLACED,
    },
  ]),
  {
    name: 'a rollback returns to an ID that an older handler has ignored',
    steps: [{ foreignId: 'u-5', declares: '#id=u-1' }, ADOPTS, { size: 'bad' }],
    statuses: ['ok', 'ok', 'rolled back'],
    users: [BOB],
  },
  {
    name: 'a new ID from update fails while a resource has adopt, but not afterwards',
    shape: { ...WITH_UPDATE, id: 'name', lookup: 'properties', updateReturns: 'id' },
    steps: [{ handMade: 'bob' }, { declares: '#id=bob' }, { name: 'ann' }, {}, { name: 'ann' }],
    statuses: ['ok', 'rolled back', 'ok', 'ok'],
    users: ['#2 a/ann 1'],
    reports: /The handler returned the new ID "ann", which may be orphaned\. Remove the call of adopt or movedFrom/,
  },
  {
    name: 'an adopted thing that is gone is created again only once the resource is removed and added again',
    shape: { ...WITH_UPDATE, recreateIfMissing: true },
    steps: [HAND_MADE, ADOPTS, 'deleted by hand', { ...ADOPTS, size: '2' }, { size: '3' }, 'resource removed', {}],
    statuses: ['ok', 'rolled back', 'rolled back', 'ok', 'ok'],
    users: ['#2 a/bob 1'],
    reports: /"u-1" seems to be gone.* remove the resource from the stack, deploy, and add it again/,
  },
];

/** `adopt({ handMade: true })`, for a named handler without marks. */
const ADOPTS_HAND_MADE: Deployment = { declares: '#adopt,#retained', retain: true };

const OLD_DEFAULT_ID = 'User-0123456789abcdef';
const MOVED_BY_DEFAULT_ID: Deployment = { ...MOVED, declares: `#from=Old/User,#retained,#id=${OLD_DEFAULT_ID}` };

/** A later resource in the predecessor's place must not find the moved thing. */
const LEAVING_NO_TRACE: readonly Scenario[] = [
  {
    name: "a thing that is named after its predecessor's default ID does not move, and the resource can get a new one",
    shape: { id: 'assigned', ...WITHOUT_MARKS },
    steps: [{ handMade: OLD_DEFAULT_ID }, MOVED_BY_DEFAULT_ID, {}],
    statuses: ['rolled back', 'ok'],
    users: [BOB, '#2 a/bob 1'],
    reports:
      /"User-0123456789abcdef" is named after its old resource, so a later resource with that logical ID would take it, and delete it\. Nothing was changed\. Keep the old resource, or remove movedFrom to get a new thing\./,
  },
  {
    name: 'a thing with a default ID moves if read goes by the properties',
    shape: { lookup: 'properties', ...WITHOUT_MARKS },
    steps: [{ handMade: OLD_DEFAULT_ID }, MOVED_BY_DEFAULT_ID],
    statuses: ['ok'],
    users: [BOB],
  },
  {
    name: "a thing moves if the service's ID only has the form of a default ID",
    steps: [
      { handMade: 'key-0123456789abcdef' },
      { ...MOVED, declares: '#from=Old/User,#retained,#id=key-0123456789abcdef' },
    ],
    statuses: ['ok'],
    users: [BOB],
  },
  ...alsoCold([
    {
      name: "the removal of movedFrom fails while update leaves the predecessor's mark",
      shape: { marks: undefined },
      steps: [OLD, MOVED, {}, { shape: { marks: 'stored' } }, OLD_DELETED, 'stack deleted'],
      statuses: ['ok', 'ok', 'rolled back', 'ok', 'ok', 'ok'],
      users: [],
      reports:
        /read still shows the mark that "u-1" had during its move or adoption\. Let update store owner, and if the service is slow to show that, wait for it\./,
    },
  ]),
];

const NAMED_WITHOUT_MARKS: readonly Scenario[] = [
  {
    name: 'a Create takes a thing without a mark only with handMade, and the resource then deletes it',
    steps: [HAND_MADE, { declares: '#adopt' }, ADOPTS_HAND_MADE, {}, 'stack deleted'],
    statuses: ['rolled back', 'ok', 'ok', 'ok'],
    users: [],
    reports: /Only if no resource has ever managed it, call adopt\((\{ handMade: true \}|hand_made=True)\)\./,
  },
  {
    name: 'handMade skips a Delete that ignores its removal policy',
    steps: [HAND_MADE, { declares: ADOPTS_HAND_MADE.declares, siblingFails: true }],
    ...REJECTED,
    reports: /"bob" was kept because of movedFrom or adopt/,
  },
  {
    name: 'a forgotten handMade does not take the thing of a later name',
    steps: [HAND_MADE, ADOPTS_HAND_MADE, { taken: 'ann', isUnmarked: true }, { ...ADOPTS_HAND_MADE, name: 'ann' }],
    statuses: ['ok', 'rolled back'],
    users: [BOB, '#2 a/ann theirs'],
  },
];

export const ADOPTIONS: readonly Scenario[] = [
  ...withShape(ASSIGNED, [
    ...forEachHandler(alsoCold(LIFECYCLES)),
    ...TAKING,
    ...withShape(WITHOUT_UPDATE, WITHOUT_AN_UPDATE_METHOD),
    ...KEEPING,
    ...LEAVING_NO_TRACE,
  ]),
  ...withShape({ form: 'named', hasMark: false }, alsoCold(NAMED_WITHOUT_MARKS)),
];
