/** The rows of table.ts in which a named handler's mark is wrong, or its things have none. */
import {
  ADDED_BACK,
  alsoCold,
  ANN,
  BOB,
  BOB_STAYS,
  EVERYDAY,
  FAILURES,
  IN_POOLS,
  NAMED,
  POLLED_EVERYDAY,
  QUIET,
  withShape,
} from './named';
import type { Deployment, Scenario, Shape } from './scenario';

const OVERWRITTEN: readonly Scenario[] = [
  ...[false, true].map(
    (polls): Scenario => ({
      name: `a Create whose tag overwrites the mark fails${polls ? ' after its poll' : ''}, until the thing is deleted`,
      shape: { polls },
      steps: [{ size: 'tagged' }, {}, 'deleted by hand', {}, 'stack deleted'],
      statuses: ['rolled back', 'rolled back', 'ok', 'ok'],
      users: [],
      reports: /mark on "bob"\. It shows "payments"/,
    }),
  ),
  {
    name: 'a rename whose tag overwrites the mark fails, and keeps the old thing',
    steps: [{}, { name: 'ann', size: 'tagged' }],
    ...BOB_STAYS,
    users: [BOB, '#2 a/ann tagged'],
    reports: /"ann" was not deleted/,
  },
  {
    name: 'an update whose tag overwrites the mark fails, and the resource keeps control of its thing',
    steps: [{}, { size: 'tagged' }, { size: '2' }, 'stack deleted'],
    statuses: ['ok', 'rolled back', 'ok', 'ok'],
    users: [],
    reports:
      /apply has changed the mark of "bob" to "payments", so the old properties were applied again.* skip the resource/,
  },
  {
    name: 'a polled update whose tag overwrites the mark only warns',
    shape: { polls: true },
    steps: [{}, { size: 'tagged' }],
    statuses: ['ok', 'ok'],
    users: ['#1 a/bob tagged'],
    reports: /mark on "bob"\. It shows "payments"/,
  },
  {
    name: 'a thing that is created again with an overwritten mark only warns',
    steps: [{}, 'deleted by hand', { size: 'tagged' }],
    statuses: ['ok', 'ok'],
    users: ['#2 a/bob tagged'],
    reports: /mark on "bob"\. It shows "payments"/,
  },
  {
    name: 'a Create that overwrites the mark of a retained thing fails, until that has the mark in the reason',
    steps: [...ADDED_BACK, { size: 'tagged' }, { markedAsAdvised: 'bob' }, { size: '2' }],
    statuses: ['ok', 'ok', 'rolled back', 'ok'],
    users: ['#1 a/bob 2'],
    reports: /"bob" existed before this request, and was not deleted/,
  },
  ...FAILURES.map(
    ({ how, size, polls, left }): Scenario => ({
      name: `${how}: the reason names the thing that a replacement has adopted`,
      shape: { polls },
      retain: true,
      steps: [{}, { name: 'ann' }, { size }],
      statuses: ['ok', 'ok', 'rolled back'],
      users: [`#1 a/bob ${left}`, ANN],
      reports: /"bob" (?:was not deleted|may be orphaned)/,
    }),
  ),
];

/** A user's team is part of its name. */
const byDefault = (teamName: string): Partial<Shape> => ({
  replaceOn: ['teamName', 'name'],
  fields: { teamName: { default: teamName } },
});
const NEW_DEFAULT: Deployment = { shape: byDefault('blue') };

const CHANGED_DEFAULT: readonly Scenario[] = [
  {
    name: 'after a changed default, an update keeps the deployed thing, and the Delete finds it',
    steps: [{}, { ...NEW_DEFAULT, size: '2' }, { size: '3' }, 'stack deleted'],
    statuses: ['ok', 'ok', 'ok', 'ok'],
    users: [],
    reports: /The default of team(?:Name|_name) has changed, but the thing stays "ours\/bob"/,
  },
  {
    name: "after a changed default, another owner's thing under the new name hides nothing",
    shape: byDefault('blue'),
    steps: [{}, { taken: 'bob' }, { shape: byDefault('ours'), size: '2' }, 'stack deleted'],
    statuses: ['ok', 'ok', 'ok'],
    users: ['#2 a/bob theirs'],
  },
  {
    name: 'after a changed default, a failed rename keeps the deployed thing',
    steps: [{}, NEW_DEFAULT, { name: 'ann', size: 'bad' }],
    statuses: ['ok', 'ok', 'rolled back'],
    users: [BOB],
    ref: 'ours/bob',
  },
  {
    name: 'after a changed default, a rename deletes the deployed thing',
    steps: [{}, NEW_DEFAULT, { name: 'ann' }],
    statuses: ['ok', 'ok', 'ok'],
    users: ['#2 a/ann 1 blue'],
  },
  {
    name: 'stating a changed default fails, and replaces the thing once the old default is restored',
    steps: [{}, NEW_DEFAULT, { more: { teamName: 'blue' } }, { more: { teamName: 'blue' }, shape: byDefault('ours') }],
    statuses: ['ok', 'ok', 'rolled back', 'ok'],
    users: ['#2 a/bob 1 blue'],
    reports: /name "blue\/bob", but this resource's thing is "ours\/bob", because a default has changed/,
  },
];

/** It depends on the execution environment. */
const STUCK_ROLLBACK: Scenario = {
  name: 'a rollback whose tag overwrites the mark can be skipped, and the resource keeps control of its thing',
  steps: [
    {},
    'deleted by hand',
    { size: 'tagged' },
    { size: '2' },
    { markedAsAdvised: 'bob' },
    { size: '2', siblingFails: true },
    'rollback continued without the resource',
    'stack deleted',
  ],
  statuses: ['ok', 'ok', 'rolled back', 'stuck', 'rolled back', 'ok'],
  users: [],
};

const IN_ANY_ENVIRONMENT = alsoCold(
  withShape(NAMED, [
    ...OVERWRITTEN,
    ...withShape(byDefault('ours'), CHANGED_DEFAULT),
    ...withShape({ ...byDefault('ours'), polls: true }, CHANGED_DEFAULT.slice(0, 2)).map((row) => ({
      ...row,
      name: `${row.name} (polled)`,
    })),
  ]),
);

export const CONFIRMED_MARKS = [...IN_ANY_ENVIRONMENT, ...withShape(NAMED, [STUCK_ROLLBACK])];

const TAKEN = /"bob" already exists\. Nothing was changed/;

const UNMARKED: readonly Scenario[] = [
  ...EVERYDAY,
  ...POLLED_EVERYDAY,
  {
    name: 'a Create does not change a thing that has its name',
    steps: [{ taken: 'bob', isUnmarked: true }, {}],
    statuses: ['rolled back'],
    users: ['#1 a/bob theirs'],
    reports: TAKEN,
  },
  {
    name: 'a rename does not change a thing that has its name',
    steps: [{}, { taken: 'ann', isUnmarked: true }, { name: 'ann' }],
    ...BOB_STAYS,
    users: [BOB, '#2 a/ann theirs'],
  },
  {
    name: 'a renamed construct fails, and its old logical ID still works',
    steps: [{}, { logicalId: 'Renamed' }, { size: '2' }],
    statuses: ['ok', 'rolled back', 'ok'],
    users: ['#1 a/bob 2'],
    reports: /keepLogicalIds/,
  },
  {
    name: 'a retained thing is not adopted',
    retain: true,
    steps: [{}, { name: 'ann' }, { size: '2' }],
    statuses: ['ok', 'ok', 'rolled back'],
    users: [BOB, ANN],
    reports: TAKEN,
  },
  {
    name: 'the stack can return to an earlier name',
    steps: [{}, { name: 'ann' }, {}, 'stack deleted'],
    statuses: ['ok', 'ok', 'ok', 'ok'],
    users: [],
    reports: null,
  },
  ...FAILURES.flatMap(({ how, size, polls, left }): Scenario[] => {
    const first = how === 'apply throws' ? 'new' : left;
    return [
      {
        name: `${how}: a Create deletes nothing, and names the thing`,
        shape: { polls },
        steps: [{ size }],
        statuses: ['rolled back'],
        users: [`#1 a/bob ${first}`],
        reports: /"bob" (?:was not deleted|may be orphaned)/,
      },
      {
        name: `${how}: a rename deletes nothing, and names the thing`,
        shape: { polls },
        steps: [{}, { name: 'ann', size }],
        ...BOB_STAYS,
        users: [BOB, `#2 a/ann ${first}`],
        reports: /"ann" (?:was not deleted|may be orphaned)/,
      },
      { name: `${how}: an update is rolled back`, shape: { polls }, steps: [{}, { size }], ...BOB_STAYS },
    ];
  }),
  {
    name: 'the thing of a failed Create blocks its name until it is deleted',
    steps: [{ size: 'bad' }, {}, 'deleted by hand', {}],
    statuses: ['rolled back', 'rolled back', 'ok'],
    users: ['#2 a/bob 1'],
    reports: /Delete the thing only if a failed deployment has created it, and nothing uses it/,
  },
  {
    name: 'a thing that was deleted by hand is created again',
    steps: [{}, 'deleted by hand', { size: '2' }],
    statuses: ['ok', 'ok'],
    users: ['#2 a/bob 2'],
    reports: /"bob" was gone, and has been created again/,
  },
  {
    name: 'a new spelling fails if find folds names as the service does',
    foldsNames: true,
    steps: [{}, { name: 'Bob', size: '2' }],
    ...BOB_STAYS,
    reports:
      /The service may take the old and the new name for one, .* If so, restore name, or add .*adopt\(\)\. Otherwise/,
  },
  ...[false, true].map(
    (polls): Scenario => ({
      name: `a new spelling fails if only the service folds names${polls ? ' (polled)' : ''}`,
      shape: { findsExactly: true, polls },
      foldsNames: true,
      steps: [{}, { name: 'Bob', size: '2' }],
      ...BOB_STAYS,
      reports: /find does not return "Bob" after apply/,
    }),
  ),
  {
    name: 'a new spelling replaces the thing if the service folds no names',
    steps: [{}, { name: 'Bob' }],
    ...QUIET,
    users: ['#2 a/Bob 1'],
  },
  {
    name: 'the same name in another pool is another thing',
    shape: IN_POOLS,
    steps: [{}, { pool: 'b' }],
    ...QUIET,
    users: ['#2 b/bob 1'],
  },
  ...(['default', 'name', 'arn'] as const).map(
    (id): Scenario => ({
      name: `a switch from a hand-written handler keeps its thing (${id} ID)`,
      shape: { form: 'apply', lookup: 'properties', id },
      steps: [{}, { shape: NAMED, size: '2' }, { name: 'ann' }],
      statuses: ['ok', 'ok', 'ok'],
      users: [ANN],
      reports: null,
    }),
  ),
  {
    name: 'a move from an ID that is the name keeps its thing',
    steps: [{ foreignId: 'bob' }, { size: '2' }, 'stack deleted'],
    statuses: ['ok', 'ok', 'ok'],
    users: [],
  },
  {
    name: 'a move from another ID fails, and changes nothing',
    steps: [{ foreignId: 'Demo_User_K3J9QX2A' }, { size: '2' }],
    ...BOB_STAYS,
    reports: /The properties name "bob", but this resource's thing is "Demo_User_K3J9QX2A"/,
  },
  {
    name: "after a changed default, a Delete spares another owner's thing, and names its own",
    shape: byDefault('blue'),
    steps: [{}, { taken: 'bob', isUnmarked: true }, { shape: byDefault('ours') }, 'stack deleted'],
    statuses: ['ok', 'ok', 'ok'],
    users: ['#1 a/bob 1 blue', '#2 a/bob theirs'],
    reports: /"ours\/bob" was not deleted, because this resource's thing is "blue\/bob"/,
  },
  {
    name: 'after a changed default, an update fails until the old default is restored',
    shape: byDefault('ours'),
    steps: [{}, { ...NEW_DEFAULT, size: '2' }, { shape: byDefault('ours'), size: '2' }],
    statuses: ['ok', 'rolled back', 'ok'],
    users: ['#1 a/bob 2'],
    reports: /Restore the defaults/,
  },
];

export const WITHOUT_MARKS = alsoCold(withShape({ ...NAMED, hasMark: false }, UNMARKED)).map((row) => ({
  ...row,
  name: `without a mark, ${row.name}`,
}));
