/** The rows of table.ts for `movedFrom`, `adopt` and `rerunOn`. lambda/runtime/define/named/marks.ts has the rules. */
import { ADOPTS, alsoCold, ANN, BOB, BOB_STAYS, FAILURES, IN_POOLS, NAMED, QUIET, withShape } from './named';
import type { Deployment, Scenario, Shape, Step } from './scenario';

const OLD: Deployment = { stack: 'Old' };
const MOVED: Deployment = { declares: '#from=Old/User' };
const OLD_DELETED: Step = { deleted: 'Old' };
const HAND_MADE: Step = { taken: 'bob', isUnmarked: true };

const KEPT = /"bob" was kept because of movedFrom or adopt\. Unless another resource has it, it is orphaned\./;
const NOTHING_TO_MOVE = /movedFrom expects "\w+" to exist, but it does not\. Nothing was changed\./;
const TAKEN = /"bob" already exists, and has another owner's mark/;

/** Copies the rows for another kind of handler. */
function vary(label: string, shape: Partial<Shape>, rows: readonly Scenario[]): Scenario[] {
  return withShape(shape, rows).map((row) => ({ ...row, name: `${row.name} (${label})` }));
}

function forEachMark(rows: readonly Scenario[]): Scenario[] {
  return [
    ...alsoCold(rows),
    ...vary('short mark', { hasShortMark: true }, rows),
    ...vary('poll stores the mark', { polls: true, marksWhen: 'in the last poll' }, rows),
  ];
}

const WITH_MARKS: readonly Scenario[] = [
  {
    name: 'a moved resource takes the thing of its predecessor, and both update it',
    steps: [OLD, MOVED, { ...OLD, size: '2' }, { ...MOVED, size: '3' }, { ...OLD, size: '4' }],
    statuses: ['ok', 'ok', 'ok', 'ok', 'ok'],
    users: ['#1 a/bob 4'],
    ref: 'bob',
    reports: null,
  },
  {
    name: 'neither resource of a move deletes the thing, even after both have updated it',
    steps: [OLD, MOVED, { ...MOVED, size: '2' }, { ...OLD, size: '3' }, OLD_DELETED, 'stack deleted'],
    statuses: ['ok', 'ok', 'ok', 'ok', 'ok', 'ok'],
    users: ['#1 a/bob 3'],
    reports: KEPT,
  },
  {
    name: 'the removal of movedFrom stores the new mark, so that the resource deletes its thing',
    steps: [OLD, MOVED, OLD_DELETED, {}, 'stack deleted'],
    statuses: ['ok', 'ok', 'ok', 'ok', 'ok'],
    users: [],
  },
  {
    name: 'the predecessor spares the thing if movedFrom is removed first',
    steps: [OLD, MOVED, {}, OLD_DELETED, { size: '2' }],
    statuses: ['ok', 'ok', 'ok', 'ok', 'ok'],
    users: ['#1 a/bob 2'],
    reports: /"bob" was not deleted, because it has another owner's mark/,
  },
  {
    name: 'a move within a stack keeps the thing, also if it is rolled back first',
    steps: [
      { logicalId: 'Before' },
      { declares: '#from=Demo/Before', size: '2', siblingFails: true },
      { declares: '#from=Demo/Before', size: '3' },
      { size: '4' },
    ],
    statuses: ['ok', 'rolled back', 'ok', 'ok'],
    users: ['#1 a/bob 4'],
  },
  {
    name: 'after a move is rolled back, the predecessor still updates the thing, and its Delete names the orphan',
    steps: [OLD, { ...MOVED, siblingFails: true }, { ...OLD, size: '2' }, OLD_DELETED],
    statuses: ['ok', 'rolled back', 'ok', 'ok'],
    users: ['#1 a/bob 2'],
    reports: KEPT,
  },
  {
    name: 'after a move is rolled back, adopt lets the predecessor delete the thing again',
    steps: [OLD, { ...MOVED, siblingFails: true }, { ...OLD, ...ADOPTS }, OLD, OLD_DELETED],
    statuses: ['ok', 'rolled back', 'ok', 'ok', 'ok'],
    users: [],
  },
  {
    name: 'the removal of movedFrom can be rolled back, and tried again',
    steps: [OLD, MOVED, { siblingFails: true }, OLD_DELETED, { ...MOVED, size: '2' }, { size: '3' }],
    statuses: ['ok', 'ok', 'rolled back', 'ok', 'ok', 'ok'],
    users: ['#1 a/bob 3'],
  },
  {
    name: 'the rollback of the removal of movedFrom shares the mark again, so that the move can be given up',
    steps: [OLD, MOVED, { siblingFails: true }, 'stack deleted', { ...OLD, size: '2' }],
    statuses: ['ok', 'ok', 'rolled back', 'ok', 'ok'],
    users: ['#1 a/bob 2'],
    reports: KEPT,
  },
  {
    name: 'a move under another name fails, because the predecessor would delete the real thing',
    steps: [OLD, { ...MOVED, name: 'ann' }],
    ...BOB_STAYS,
    reports: NOTHING_TO_MOVE,
  },
  {
    name: 'an Update that adds movedFrom takes the thing that the predecessor has created again',
    steps: [{}, 'deleted by hand', OLD, { ...MOVED, size: '2' }, OLD_DELETED],
    statuses: ['ok', 'ok', 'ok', 'ok'],
    users: ['#2 a/bob 2'],
  },
  {
    name: 'a predecessor that is created again keeps the mark shared',
    steps: [OLD, MOVED, OLD_DELETED, OLD, OLD_DELETED],
    statuses: ['ok', 'ok', 'ok', 'ok', 'ok'],
    users: [BOB],
  },
  {
    name: 'a rename that removes movedFrom does not take a shared thing',
    steps: [OLD, { ...MOVED, siblingFails: true }, { name: 'ann' }, { ...MOVED, name: 'ann' }, { size: '2' }],
    statuses: ['ok', 'rolled back', 'ok', 'ok', 'rolled back'],
    users: [BOB, ANN],
    reports: TAKEN,
  },
  {
    name: 'a thing moves back',
    steps: [OLD, MOVED, OLD_DELETED, {}, { ...OLD, declares: '#from=Demo/User' }, 'stack deleted', OLD],
    statuses: ['ok', 'ok', 'ok', 'ok', 'ok', 'ok', 'ok'],
    users: [BOB],
  },
  ...(
    [
      ['another logical ID', { ...OLD, logicalId: 'Other' }],
      ['another account', { stack: 'Old in another account' }],
      ['a stranger', { taken: 'bob' }],
    ] as const
  ).map(
    ([whose, step]): Scenario => ({
      name: `a forgotten movedFrom does not take the thing of ${whose}`,
      steps: [step, { ...MOVED, size: '2' }],
      statuses: 'taken' in step ? ['rolled back'] : ['ok', 'rolled back'],
      users: ['taken' in step ? '#1 a/bob theirs' : BOB],
      reports: TAKEN,
    }),
  ),
  {
    name: 'a forgotten movedFrom does not take a thing without a mark',
    steps: [HAND_MADE, MOVED],
    statuses: ['rolled back'],
    users: ['#1 a/bob theirs'],
  },
  {
    name: "movedFrom does not take the predecessor's thing under another spelling",
    foldsNames: true,
    steps: [OLD, { ...MOVED, name: 'Bob', size: '2' }],
    ...BOB_STAYS,
  },
  {
    name: 'a resource without movedFrom does not take a shared thing',
    steps: [OLD, { ...MOVED, siblingFails: true }, { size: '2' }],
    statuses: ['ok', 'rolled back', 'rolled back'],
    users: [BOB],
    reports: TAKEN,
  },
];

const FAILED_MOVES: readonly Scenario[] = [
  ...FAILURES.flatMap(({ how, size, polls, left }): Scenario[] => [
    {
      name: `${how}: a move keeps the thing, and the predecessor still updates it`,
      shape: { polls },
      steps: [OLD, { ...MOVED, size }, { ...OLD, size: '2' }],
      statuses: ['ok', 'rolled back', 'ok'],
      users: ['#1 a/bob 2'],
    },
    {
      name: `${how}: an adoption keeps the thing, even without RETAIN`,
      shape: { polls },
      steps: [HAND_MADE, { declares: '#adopt', size }],
      statuses: ['rolled back'],
      users: [`#1 a/bob ${left === '1' ? 'theirs' : left}`],
    },
  ]),
  ...[false, true].flatMap((polls): Scenario[] => {
    const [shape, when] = [{ marksWhen: 'only a new user', polls } as const, polls ? ' after its poll' : ''];
    const reports = /find does not show the new mark on "bob", which was not deleted\. Store the mark in every apply/;
    return [
      {
        name: `a move fails${when} if apply does not store the mark`,
        shape,
        steps: [{ logicalId: 'Before' }, { declares: '#from=Demo/Before' }],
        ...BOB_STAYS,
        reports,
      },
      {
        name: `an adoption fails${when} if apply does not store the mark`,
        shape,
        steps: [HAND_MADE, ADOPTS],
        statuses: ['rolled back'],
        users: [BOB],
        reports,
      },
    ];
  }),
  {
    name: "the predecessor's poll keeps the mark shared, even if find fails once",
    shape: { polls: true, marksWhen: 'in the last poll' },
    steps: [OLD, MOVED, { ...OLD, size: 'flaky' }, OLD_DELETED],
    statuses: ['ok', 'ok', 'ok', 'ok'],
    users: ['#1 a/bob flaky'],
  },
  {
    name: 'each request of a move is delivered twice',
    twice: true,
    steps: [OLD, MOVED, OLD_DELETED, { size: '2' }],
    statuses: ['ok', 'ok', 'ok', 'ok'],
    users: ['#1 a/bob 2'],
  },
];

const ADOPTIONS: readonly Scenario[] = [
  {
    name: 'a Create adopts a thing, and the resource owns it once adopt is removed',
    steps: [HAND_MADE, ADOPTS, { ...ADOPTS, size: '2' }, {}, 'stack deleted'],
    statuses: ['ok', 'ok', 'ok', 'ok'],
    users: [],
    reports: null,
  },
  {
    name: 'the Update that adds adopt restores a lost mark',
    steps: [{}, 'marks removed', ADOPTS, {}, 'stack deleted'],
    statuses: ['ok', 'ok', 'ok', 'ok'],
    users: [],
    reports: null,
  },
  {
    name: 'the Update that adds adopt takes the thing of a new name',
    steps: [{}, { taken: 'ann' }, { ...ADOPTS, name: 'ann' }],
    ...QUIET,
    users: [BOB, ANN],
    ref: 'ann',
  },
  {
    name: "adopt takes the resource's own thing under another spelling",
    foldsNames: true,
    steps: [{}, { ...ADOPTS, name: 'Bob', siblingFails: true }, { ...ADOPTS, name: 'Bob' }, { name: 'Bob', size: '2' }],
    statuses: ['ok', 'rolled back', 'ok', 'ok'],
    users: ['#1 a/bob 2'],
    ref: 'Bob',
  },
  {
    name: "a Create with adopt never takes another resource's thing",
    steps: [OLD, { ...ADOPTS, size: '2' }],
    ...BOB_STAYS,
    reports: TAKEN,
  },
  {
    name: "an Update that adds adopt never takes another resource's thing",
    steps: [OLD, { name: 'ann' }, { ...ADOPTS, size: '2' }],
    statuses: ['ok', 'ok', 'rolled back'],
    users: [BOB, ANN],
    reports: TAKEN,
  },
  {
    name: 'a forgotten adopt does not take the thing of a later name',
    steps: [HAND_MADE, ADOPTS, { taken: 'ann', isUnmarked: true }, { ...ADOPTS, name: 'ann' }],
    statuses: ['ok', 'rolled back'],
    users: [BOB, '#2 a/ann theirs'],
    reports: /"ann" already exists, and has no ownership mark/,
  },
  {
    name: 'a Create without adopt does not take the thing of an adoption that was rolled back',
    steps: [HAND_MADE, { ...ADOPTS, siblingFails: true }, { size: '2', siblingFails: true }],
    statuses: ['rolled back', 'rolled back'],
    users: [BOB],
    reports: /"bob" already exists, and has no ownership mark/,
  },
  {
    name: 'the removal of adopt can be rolled back, and tried again',
    steps: [HAND_MADE, ADOPTS, { siblingFails: true }, { size: '2' }],
    statuses: ['ok', 'rolled back', 'ok'],
    users: ['#1 a/bob 2'],
  },
  {
    name: 'a resource with adopt skips a Delete that ignores its removal policy',
    steps: [HAND_MADE, { declares: '#adopt' }, 'stack deleted'],
    statuses: ['ok', 'ok'],
    users: [BOB],
    reports: KEPT,
  },
  {
    name: 'an adopted thing can move before adopt is removed',
    steps: [HAND_MADE, { ...OLD, ...ADOPTS }, MOVED, OLD_DELETED, {}, 'stack deleted'],
    statuses: ['ok', 'ok', 'ok', 'ok', 'ok'],
    users: [],
  },
];

const RERUNS: readonly Scenario[] = [
  {
    name: 'a new value of rerunOn calls apply in place, and is no output',
    steps: [{ declares: '#rerun=1' }, 'deleted by hand', { declares: '#rerun=2,b' }],
    statuses: ['ok', 'ok'],
    users: ['#2 a/bob 1'],
    reports: /^"bob" was gone, and has been created again\.$/,
  },
  {
    name: 'a value of rerunOn declares nothing',
    steps: [HAND_MADE, { declares: '#rerun=a,#adopt' }],
    statuses: ['rolled back'],
    users: ['#1 a/bob theirs'],
  },
  {
    name: 'a declaration before rerunOn counts',
    steps: [HAND_MADE, { ...ADOPTS, declares: '#adopt,#rerun=a' }],
    statuses: ['ok'],
    users: [BOB],
    reports: null,
  },
];

/** It is played with hand-written handlers. */
const HAND_WRITTEN_RERUN: Scenario = {
  name: 'adding, changing and removing rerunOn replaces nothing, and warns of no missing output',
  shape: { id: 'assigned' },
  steps: [{}, { declares: '#rerun=1' }, { declares: '#rerun=2,b' }, {}],
  statuses: ['ok', 'ok', 'ok', 'ok'],
  users: [BOB],
  reports: null,
};

const OWNERS: readonly Scenario[] = [
  {
    name: 'the reason names the stack and the resource of a long mark, and advises another name first',
    steps: [OLD, {}],
    ...BOB_STAYS,
    reports:
      /"bob" already exists, and has another owner's mark, that of User in the stack Old\. Nothing was changed\. Choose another name\. If you have renamed the construct, call Things\.of\(construct\)\.keepLogicalIds with its old path\. Only to move that resource here, call movedFrom\./,
  },
  {
    name: 'the reason names the account of a long mark if that differs',
    steps: [{ stack: 'Old in another account' }, {}],
    ...BOB_STAYS,
    reports: /that of User in the stack Old of the account 999999999999 in us-east-1\. Nothing/,
  },
  {
    name: 'the reason for the short mark of another resource advises no adopt',
    shape: { hasShortMark: true },
    steps: [OLD, {}],
    ...BOB_STAYS,
    reports: /^(?!.*adopt).*another owner's mark\. Nothing was changed\..* call movedFrom/,
  },
];

const RETAINED_OLD: Deployment = { ...OLD, retain: true };
const MOVED_UNMARKED: Deployment = { declares: '#from=Old/User,#retained', retain: true };

/** @param moved the deployment that takes the thing of `old` */
const listMissingThings = (old: Deployment, moved: Deployment): Scenario[] => [
  {
    name: 'a new environment fails with movedFrom, and deploys without it',
    steps: [moved, {}, moved],
    statuses: ['rolled back', 'ok', 'ok'],
    users: [BOB],
    reports:
      /movedFrom expects "bob" to exist, but it does not\. Nothing was changed\. To move a thing, keep its old name\. A new resource, a new name, a new environment and a fresh local deployment need a deployment without movedFrom first\. If only some things exist, as in the retry of a nested stack, call it only on their resources\./,
  },
  {
    name: 'a replacement fails until movedFrom has been removed in an earlier deployment',
    steps: [old, moved, { ...moved, name: 'ann' }, OLD_DELETED, { name: 'ann' }, {}, { name: 'ann' }],
    statuses: ['ok', 'ok', 'rolled back', 'ok', 'rolled back', 'ok', 'ok'],
    users: [ANN],
    reports: NOTHING_TO_MOVE,
  },
  {
    name: 'an Update in place with movedFrom creates a missing thing again',
    steps: [old, moved, 'deleted by hand', { ...moved, size: '2' }],
    statuses: ['ok', 'ok', 'ok'],
    users: ['#2 a/bob 2'],
  },
  {
    name: 'movedFrom can be removed after the thing was deleted',
    steps: [old, moved, OLD_DELETED, 'deleted by hand', {}],
    statuses: ['ok', 'ok', 'ok', 'ok'],
    users: ['#2 a/bob 1'],
  },
];

const WITHOUT_MARKS: readonly Scenario[] = [
  ...listMissingThings(RETAINED_OLD, MOVED_UNMARKED),
  {
    name: 'a resource takes the thing of a retained predecessor, also after a rollback, and then owns it',
    steps: [RETAINED_OLD, { ...MOVED_UNMARKED, siblingFails: true }, MOVED_UNMARKED, OLD_DELETED, {}, { name: 'ann' }],
    statuses: ['ok', 'rolled back', 'ok', 'ok', 'ok', 'ok'],
    users: [ANN],
  },
  {
    name: 'movedFrom takes nothing unless the predecessor is retained',
    steps: [OLD, { ...MOVED, size: '2' }],
    ...BOB_STAYS,
    reports: /call movedFrom, and keep the old resource with RemovalPolicy\.RETAIN/,
  },
  {
    name: 'a moved resource skips a Delete that ignores its removal policy',
    steps: [RETAINED_OLD, { declares: MOVED_UNMARKED.declares, siblingFails: true }],
    ...BOB_STAYS,
    reports: KEPT,
  },
  {
    name: 'a forgotten movedFrom does not take the thing of a later name',
    steps: [RETAINED_OLD, MOVED_UNMARKED, { taken: 'ann' }, { ...MOVED_UNMARKED, name: 'ann' }],
    statuses: ['ok', 'ok', 'rolled back'],
    users: [BOB, '#2 a/ann theirs'],
  },
  {
    name: 'a Create with adopt takes nothing, because it may stem from a renamed construct',
    steps: [{}, { ...ADOPTS, logicalId: 'Renamed', size: '2' }],
    ...BOB_STAYS,
    reports: /Only if no resource has ever managed it/,
  },
  {
    name: 'a new host name fails until adopt is added, also after a rollback',
    steps: [
      {},
      { pool: 'alias' },
      { ...ADOPTS, pool: 'alias', siblingFails: true },
      { ...ADOPTS, pool: 'alias' },
      { pool: 'alias', size: '2' },
    ],
    shape: IN_POOLS,
    statuses: ['ok', 'rolled back', 'rolled back', 'ok', 'ok'],
    users: ['#1 a/bob 2'],
    ref: 'alias/bob',
    reports: /two host names of one server\. If so, restore pool, or add Things\.of\(resource\)\.adopt\(\)/,
  },
  {
    name: 'a forgotten adopt does not take the thing of a later name',
    steps: [{}, ADOPTS, { taken: 'ann' }, { ...ADOPTS, name: 'ann' }],
    statuses: ['ok', 'ok', 'rolled back'],
    users: [BOB, '#2 a/ann theirs'],
  },
  {
    name: 'a new host name fails if the missing old thing appears with the new one, and adopt keeps it',
    shape: IN_POOLS,
    steps: [{}, 'deleted by hand', { pool: 'alias' }, { ...ADOPTS, pool: 'alias', size: '2' }],
    statuses: ['ok', 'rolled back', 'ok'],
    users: ['#2 alias/bob 2'],
    reports: /"a\/bob" was missing, and may now be "alias\/bob", which was not deleted/,
  },
  {
    name: 'a missing thing is replaced by one on another server',
    shape: IN_POOLS,
    steps: [{}, 'deleted by hand', { pool: 'b' }],
    ...QUIET,
    users: ['#2 b/bob 1'],
  },
  {
    name: 'a replacement ignores an error of the old server',
    shape: IN_POOLS,
    retain: true,
    steps: [{}, { lostPool: 'a' }, { pool: 'b' }],
    ...QUIET,
    users: [BOB, '#2 b/bob 1'],
  },
];

export const NAMED_MOVES: readonly Scenario[] = [
  ...withShape(NAMED, [
    ...forEachMark([...WITH_MARKS, ...listMissingThings(OLD, { ...MOVED, retain: true }), ...ADOPTIONS]),
    ...FAILED_MOVES,
    ...RERUNS,
    ...OWNERS,
    ...vary('no mark', { hasMark: false }, [...WITHOUT_MARKS, ...vary('polled', { polls: true }, WITHOUT_MARKS)]),
  ]),
  HAND_WRITTEN_RERUN,
];
