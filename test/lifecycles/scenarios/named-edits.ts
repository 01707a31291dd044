/** The rows of table.ts in which a named handler takes over a thing or is edited, and what happens without one. */
import { ADOPTS, alsoCold, ANN, BOB, BOB_STAYS, IN_POOLS, NAMED, QUIET, withShape } from './named';
import type { Deployment, Ending, Scenario, Shape, Step } from './scenario';

/** What follows a move, a switch or an edit of `replaceOn`, after which the physical ID may not be the name. */
type Sequel = Ending & Pick<Scenario, 'name' | 'steps'>;

const SEQUELS: readonly Sequel[] = [
  { name: 'updated', steps: [{ size: '2' }], statuses: ['ok'], users: ['#1 a/bob 2'], reports: null },
  { name: 'deleted', steps: ['stack deleted'], statuses: ['ok'], users: [], reports: null },
  { name: 'renamed', steps: [{ name: 'ann' }], statuses: ['ok'], users: [ANN], reports: null },
  { name: 'kept by a failed rename', steps: [{ name: 'ann', size: 'bad' }], statuses: ['rolled back'], users: [BOB] },
  {
    name: 'kept by a rename that is rolled back',
    steps: [{ name: 'ann', siblingFails: true }],
    statuses: ['rolled back'],
    users: [BOB],
  },
  {
    name: 'kept by a rename to a name that is taken',
    steps: [{ taken: 'ann' }, { name: 'ann' }],
    statuses: ['rolled back'],
    users: [BOB, '#2 a/ann theirs'],
  },
];

const SPELLING_FAILS: Sequel = {
  name: 'kept by a new spelling, which fails',
  steps: [{ name: 'Bob' }],
  statuses: ['rolled back'],
  users: [BOB],
  reports: /Restore name/,
};

/** If the ID does not show the old values, the mark does: the new ones lead to the current thing. */
const SPELLING_UPDATES: Sequel = {
  name: 'updated in place by a new spelling',
  steps: [{ name: 'Bob', size: '2' }],
  statuses: ['ok'],
  users: ['#1 a/bob 2'],
};

/** Continues a row that ends with `BOB` with each of the sequels. */
function listSequels(start: Omit<Scenario, 'users'>, respelled = SPELLING_FAILS): Scenario[] {
  return [...SEQUELS, respelled].map((sequel) => ({
    ...start,
    ...sequel,
    name: `${start.name}, the thing is ${sequel.name}`,
    foldsNames: true,
    steps: [...start.steps, ...sequel.steps],
    statuses: [...start.statuses, ...sequel.statuses],
    reports: start.reports ?? sequel.reports,
  }));
}

const EDITS_OF_REPLACE_ON = [
  { edit: 'gains a property', before: {}, after: IN_POOLS, ref: 'bob', respelled: SPELLING_UPDATES },
  {
    edit: 'loses a property',
    before: IN_POOLS,
    after: { replaceOn: ['name'] },
    ref: 'a/bob',
    respelled: SPELLING_UPDATES,
  },
  {
    edit: 'changes its order',
    before: IN_POOLS,
    after: { replaceOn: ['name', 'pool'] },
    ref: 'a/bob',
    respelled: SPELLING_FAILS,
  },
].flatMap(({ edit, before, after, ref, respelled }): Scenario[] => {
  const edited: Deployment = { shape: after, size: '2' };
  return [
    {
      name: `replaceOn ${edit}, and the thing keeps its ID`,
      shape: before,
      steps: [{}, edited],
      ...QUIET,
      users: ['#1 a/bob 2'],
      ref,
    },
    {
      name: `replaceOn ${edit}, and that is rolled back`,
      shape: before,
      steps: [{}, { ...edited, siblingFails: true }],
      ...BOB_STAYS,
      ref,
    },
    ...listSequels(
      { name: `after replaceOn ${edit}`, shape: before, steps: [{}, { shape: after }], statuses: ['ok', 'ok'] },
      respelled,
    ),
  ];
});

const NEW_PART: readonly Scenario[] = [
  {
    name: 'replaceOn gains a property whose value changes',
    steps: [{}, { shape: IN_POOLS, pool: 'b' }],
    ...QUIET,
    users: ['#2 b/bob 1'],
    ref: 'b/bob',
  },
  {
    name: 'replaceOn gains a property whose value changes, and that is rolled back',
    steps: [{}, { shape: IN_POOLS, pool: 'b', siblingFails: true }],
    ...BOB_STAYS,
  },
];

/** The IDs of other libraries: a generated one, and the name. */
const MOVES = ['Demo_User_K3J9QX2A', 'bob'].flatMap((foreignId): Scenario[] => {
  const moved: readonly Step[] = [{ foreignId }, {}, { markedAsAdvised: 'bob' }, {}];
  const statuses = ['ok', 'rolled back', 'ok'] as const;
  const reports = /"bob" has no ownership mark/;
  return [
    {
      name: `a move from the ID ${foreignId} fails until the thing has the mark that the reason shows`,
      steps: moved,
      statuses,
      users: [BOB],
      ref: foreignId,
      reports,
    },
    ...listSequels(
      { name: `after a move from the ID ${foreignId}`, steps: moved, statuses, reports },
      foreignId === 'bob' ? SPELLING_FAILS : SPELLING_UPDATES,
    ),
  ];
});

/** It compares marks exactly, as a bundle does that knows no mark with an ID. */
const HAND_WRITTEN: Partial<Shape> = { form: 'apply', lookup: 'properties', marks: 'tested', adopts: true };
const SWITCH: Deployment = { shape: NAMED };

const SWITCHES = (['default', 'name'] as const).flatMap((id) =>
  [undefined, true as const].flatMap((hasShortMark): Scenario[] => {
    const shape = { ...HAND_WRITTEN, id, hasShortMark };
    const name = `a switch from a hand-written handler (${id} ID, ${hasShortMark ? 'short' : 'long'} mark)`;
    const retained: readonly Step[] = [{}, { name: 'ann' }, { ...SWITCH, name: 'ann' }];
    return [
      {
        name: `${name} keeps the thing`,
        shape,
        steps: [{}, { ...SWITCH, size: '2' }],
        ...QUIET,
        users: ['#1 a/bob 2'],
      },
      {
        name: `${name} is rolled back`,
        shape,
        steps: [{}, { ...SWITCH, size: '2', siblingFails: true }],
        ...BOB_STAYS,
      },
      {
        name: `${name} also renames the thing`,
        shape,
        steps: [{}, { ...SWITCH, name: 'ann' }],
        ...QUIET,
        users: [ANN],
        ref: 'ann',
      },
      ...listSequels({ name: `after ${name}`, shape, steps: [{}, SWITCH], statuses: ['ok', 'ok'] }),
      {
        name: `${name} is undone, and the old handler still knows the mark`,
        shape,
        steps: [{}, { ...SWITCH, size: '2' }, { shape, size: '3' }, 'stack deleted'],
        statuses: ['ok', 'ok', 'ok', 'ok'],
        users: [],
      },
      {
        name: `${name} is undone after a rename, and owns knows the new mark`,
        shape,
        steps: [
          {},
          { ...SWITCH, name: 'ann' },
          { shape: { ...shape, marks: 'tested with owns' }, name: 'ann', size: '2' },
        ],
        statuses: ['ok', 'ok', 'ok'],
        users: ['#2 a/ann 2'],
      },
      {
        name: `after ${name}, a return to a retained name needs adopt`,
        shape,
        retain: true,
        steps: [...retained, { size: '2' }, { ...ADOPTS, size: '2' }],
        statuses: ['ok', 'ok', 'ok', 'rolled back', 'ok'],
        users: ['#1 a/bob 2', ANN],
        ref: 'bob',
        reports: /"bob" may be this resource's current thing/,
      },
    ];
  }),
);

/** It adopts whatever has its mark, and returns the name as the ID. */
export const NAMED_EDITS: readonly Scenario[] = [
  ...alsoCold(withShape(NAMED, [...EDITS_OF_REPLACE_ON, ...NEW_PART, ...MOVES])),
  ...alsoCold(SWITCHES),
];
