/** The rows of table.ts for named handlers. lambda/runtime/define/named/normalize-named.ts has the rules that they follow. */
import type { Deployment, Ending, Scenario, Shape, Step } from './scenario';

export const NAMED = { form: 'named' } as const;
export const IN_POOLS: Partial<Shape> = { replaceOn: ['pool', 'name'] };

export const BOB = '#1 a/bob 1';
export const ANN = '#2 a/ann 1';
export const BOB_STAYS: Ending = { statuses: ['ok', 'rolled back'], users: [BOB] };
export const QUIET = { statuses: ['ok', 'ok'], reports: null } as const;

/** What `Things.of(resource).adopt()` declares. */
export const ADOPTS: Deployment = { declares: '#adopt', retain: true };

export const RESPELLINGS = ['Bob', 'bob.'];

/** The ways in which a request fails after `apply` has created or changed the thing, and the size that it then has. */
export const FAILURES = [
  { how: 'apply throws', size: 'bad', polls: false, left: '1' },
  { how: 'the outputs are too large', size: 'huge', polls: false, left: 'huge' },
  { how: 'poll throws', size: 'failing', polls: true, left: 'failing' },
  { how: 'polling times out', size: 'endless', polls: true, left: 'endless' },
];

const STRANGERS = [
  { whose: 'an unmarked thing', has: 'has no ownership mark', isUnmarked: true as const },
  { whose: "another owner's thing", has: "has another owner's mark", isUnmarked: undefined },
];

export const EVERYDAY: readonly Scenario[] = [
  {
    name: 'an update changes the thing',
    steps: [{}, { size: '2' }],
    ...QUIET,
    users: ['#1 a/bob 2'],
    ref: 'bob',
    outputs: { size: '2' },
  },
  { name: 'a rename replaces the thing', steps: [{}, { name: 'ann' }], ...QUIET, users: [ANN], ref: 'ann' },
  { name: 'a removal deletes the thing', steps: [{}, 'resource removed'], ...QUIET, users: [] },
  { name: 'a sibling fails after a Create', steps: [{ siblingFails: true }], statuses: ['rolled back'], users: [] },
  { name: 'a sibling fails after an update', steps: [{}, { size: '2', siblingFails: true }], ...BOB_STAYS },
  {
    name: 'a sibling fails after a rename',
    steps: [{}, { name: 'ann', siblingFails: true }],
    ...BOB_STAYS,
    ref: 'bob',
  },
];

const MISSING: readonly Scenario[] = [
  ...FAILURES.flatMap(({ how, size, polls }): Scenario[] => [
    {
      name: `${how}: a Create deletes its new thing`,
      shape: { polls },
      steps: [{ size }],
      statuses: ['rolled back'],
      users: [],
    },
    {
      name: `${how}: a rename deletes its new thing`,
      shape: { polls },
      steps: [{}, { name: 'ann', size }],
      ...BOB_STAYS,
      ref: 'bob',
    },
  ]),
  {
    name: 'a Create fails before the mark, and the reason names the thing that stays',
    shape: { marksWhen: 'last' },
    steps: [{ size: 'bad' }],
    statuses: ['rolled back'],
    users: ['#1 a/bob new'],
    reports: /"bob" now exists without a mark/,
  },
  {
    name: 'a rename fails before the mark, and the reason names the thing that stays',
    shape: { marksWhen: 'last' },
    steps: [{}, { name: 'ann', size: 'bad' }],
    ...BOB_STAYS,
    users: [BOB, '#2 a/ann new'],
    reports: /"ann" now exists without a mark/,
  },
  {
    name: 'the unmarked thing of a failed Create blocks its name until it is deleted',
    shape: { marksWhen: 'last' },
    steps: [{ size: 'bad' }, {}, 'deleted by hand', {}],
    statuses: ['rolled back', 'rolled back', 'ok'],
    users: ['#2 a/bob 1'],
    reports: /delete it before you deploy again/,
  },
  {
    name: 'apply reports that something exists, so the thing stays, and the next deployment adopts it',
    steps: [{}, { name: 'ann', size: 'duplicate' }, { name: 'ann' }],
    statuses: ['ok', 'rolled back', 'ok'],
    users: [ANN],
    reports: /"ann" was not deleted, because this request may not have created it/,
  },
  ...[false, true].map(
    (polls): Scenario => ({
      name: `an apply that stores no mark gets a warning${polls ? ' after the last poll' : ''}`,
      shape: { marksWhen: 'never', polls },
      steps: [{}],
      statuses: ['ok'],
      users: [BOB],
      reports: /find does not show this resource's mark on "bob"/,
    }),
  ),
  {
    name: 'a thing that was deleted by hand is created again',
    steps: [{}, 'deleted by hand', { size: '2' }],
    statuses: ['ok', 'ok'],
    users: ['#2 a/bob 2'],
    reports: /"bob" was gone, and has been created again/,
  },
  {
    name: 'a thing that is created again fails half-way, and the rollback completes it',
    steps: [{}, 'deleted by hand', { size: 'bad' }],
    ...BOB_STAYS,
    users: ['#2 a/bob 1'],
  },
  {
    name: 'a thing that was deleted by hand can be renamed and removed',
    steps: [{}, 'deleted by hand', { name: 'ann' }, 'deleted by hand', 'resource removed'],
    statuses: ['ok', 'ok', 'ok'],
    users: [],
  },
];

/** The resource has retained its thing, and now would not. So only the library keeps a failure from deleting it. */
export const ADDED_BACK: readonly Step[] = [{ retain: true }, 'resource removed'];

const OURS: readonly Scenario[] = [
  ...FAILURES.flatMap(({ how, size, polls, left }): Scenario[] => [
    { name: `${how}: an update is rolled back`, shape: { polls }, steps: [{}, { size }], ...BOB_STAYS },
    {
      name: `${how}: a Create keeps the thing that it has adopted`,
      shape: { polls },
      steps: [...ADDED_BACK, { size }],
      statuses: ['ok', 'ok', 'rolled back'],
      users: [`#1 a/bob ${left}`],
    },
    {
      name: `${how}: a return to a retained name keeps both things`,
      shape: { polls },
      retain: true,
      steps: [{}, { name: 'ann' }, { size }],
      statuses: ['ok', 'ok', 'rolled back'],
      users: [`#1 a/bob ${left}`, ANN],
      ref: 'ann',
    },
  ]),
  {
    name: 'going back and forth between retained names adopts their things',
    retain: true,
    steps: [{}, { name: 'ann' }, { size: '2' }, { name: 'ann', size: '3' }],
    statuses: ['ok', 'ok', 'ok', 'ok'],
    users: ['#1 a/bob 2', '#2 a/ann 3'],
    ref: 'ann',
    reports: null,
  },
  {
    name: 'a new stack with the same name adopts a retained thing, and can delete it',
    steps: [{ retain: true }, 'stack deleted', { size: '2' }, { name: 'ann' }],
    statuses: ['ok', 'ok', 'ok', 'ok'],
    users: [ANN],
    reports: null,
  },
];

const FOLDED = RESPELLINGS.flatMap((name): Scenario[] => [
  {
    name: `a rename to ${name} fails if the service folds names, and the thing stays`,
    foldsNames: true,
    steps: [{}, { name, size: '2' }],
    ...BOB_STAYS,
    ref: 'bob',
    reports: /has this resource's mark for another name\. Nothing was changed\..* Restore name, or choose/,
  },
  {
    name: `after a failed rename to ${name}, the old name and a free one both work`,
    foldsNames: true,
    steps: [{}, { name }, { size: '2' }, { name: 'ann' }],
    statuses: ['ok', 'rolled back', 'ok', 'ok'],
    users: [ANN],
  },
  {
    name: `a rename to ${name} replaces the thing if the service folds no names`,
    steps: [{}, { name }],
    ...QUIET,
    users: [`#2 a/${name} 1`],
  },
  {
    name: `the Delete for a thing that was deleted by hand spares its replacement ${name}`,
    foldsNames: true,
    steps: [{}, 'deleted by hand', { name }],
    statuses: ['ok', 'ok'],
    users: [`#2 a/${name} 1`],
    reports: /"bob" was not deleted, because it has this resource's mark for another name/,
  },
  {
    name: `a Create adopts a retained thing as ${name} only with adopt`,
    foldsNames: true,
    steps: [...ADDED_BACK, { name }, { ...ADOPTS, name, size: '2' }],
    statuses: ['ok', 'ok', 'rolled back', 'ok'],
    users: ['#1 a/bob 2'],
    ref: name,
  },
]);

const THEIRS: readonly Scenario[] = [
  ...STRANGERS.flatMap(({ whose, has, isUnmarked }): Scenario[] => [
    {
      name: `a Create does not change ${whose}`,
      steps: [{ taken: 'bob', isUnmarked }, {}],
      statuses: ['rolled back'],
      users: ['#1 a/bob theirs'],
      reports: RegExp(`"bob" already exists, and ${has}\\. Nothing was changed`),
    },
    {
      name: `a Create takes ${whose} with the adopt that the reason advises`,
      steps: [{ taken: 'bob', isUnmarked }, {}, { ...ADOPTS, size: '2' }],
      statuses: ['rolled back', 'ok'],
      users: ['#1 a/bob 2'],
      ref: 'bob',
      reports: /Choose another name\. If nothing else manages the thing, add Things\.of\(resource\)\.adopt\(\)/,
    },
    {
      name: `${whose} stays if the Create that adopts it is rolled back`,
      steps: [
        { taken: 'bob', isUnmarked },
        { ...ADOPTS, siblingFails: true },
      ],
      statuses: ['rolled back'],
      users: [BOB],
    },
    {
      name: `${whose} stays if the rename that adopts it is rolled back`,
      steps: [
        {},
        { taken: 'ann', isUnmarked },
        { ...ADOPTS, name: 'ann', siblingFails: true },
        { ...ADOPTS, name: 'ann', size: '2' },
      ],
      statuses: ['ok', 'rolled back', 'ok'],
      users: [BOB, '#2 a/ann 2'],
      ref: 'ann',
    },
    {
      name: `a rename does not change ${whose} of another spelling`,
      foldsNames: true,
      steps: [{}, { taken: 'ANN.', isUnmarked }, { name: 'ann' }],
      ...BOB_STAYS,
      users: [BOB, '#2 a/ANN. theirs'],
      reports: RegExp(`"ann" already exists, and ${has}`),
    },
    {
      name: `a Delete skips ${whose} that has taken the name`,
      steps: [{}, 'deleted by hand', { taken: 'bob', isUnmarked }, 'stack deleted'],
      statuses: ['ok', 'ok'],
      users: ['#2 a/bob theirs'],
      reports: RegExp(`"bob" was not deleted, because it ${has}`),
    },
  ]),
  {
    name: 'a renamed construct does not take the thing of its old logical ID',
    steps: [{}, { logicalId: 'Renamed', size: '2' }, { size: '3' }],
    statuses: ['ok', 'rolled back', 'ok'],
    users: ['#1 a/bob 3'],
    reports: /has another owner's mark, that of User in the stack Demo\. .*keepLogicalIds/,
  },
];

/** Another thing is in the place of the resource's own. These rows depend on the execution environment. */
const DISPLACED: readonly Scenario[] = [
  ...STRANGERS.flatMap(({ whose, has, isUnmarked }): Scenario[] => {
    const steps: readonly Step[] = [{}, 'deleted by hand', { taken: 'bob', isUnmarked }, { size: '2' }];
    const ending = { users: ['#2 a/bob theirs', '#3 a/ann 1'], reports: RegExp(`"bob" ${has}\\. Nothing was changed`) };
    return [
      {
        name: `an update does not change ${whose} that has taken the name, and a rename leaves it`,
        steps: [...steps, { name: 'ann' }],
        statuses: ['ok', 'rolled back', 'ok'],
        ...ending,
      },
      {
        name: `in a new execution environment, the rollback for ${whose} that has taken the name must be skipped`,
        cold: 'environment',
        steps: [...steps, 'rollback continued without the resource', { name: 'ann' }],
        statuses: ['ok', 'stuck', 'rolled back', 'ok'],
        ...ending,
      },
    ];
  }),
  {
    name: 'an update fails for a retained thing of another spelling, until that gets the mark that the reason shows',
    foldsNames: true,
    retain: true,
    steps: [
      {},
      'deleted by hand',
      { name: 'Bob', siblingFails: true },
      { size: '2' },
      { markedAsAdvised: 'Bob' },
      { size: '3' },
    ],
    statuses: ['ok', 'rolled back', 'rolled back', 'ok'],
    users: ['#2 a/Bob 3'],
    reports: /"bob" has this resource's mark for another name/,
  },
];

const LOST_MARK: readonly Step[] = [{}, 'marks removed', { size: '2' }];

const LOST_MARKS = [undefined, true as const].flatMap((hasShortMark): Scenario[] => {
  const mark = hasShortMark ? 'short mark' : 'mark';
  return [
    {
      name: `a lost ${mark} fails an update, until it is restored as the reason shows`,
      shape: { hasShortMark },
      steps: [...LOST_MARK, { markedAsAdvised: 'bob' }, { size: '2' }, 'stack deleted'],
      statuses: ['ok', 'rolled back', 'ok', 'ok'],
      users: [],
    },
    {
      name: `in a new execution environment, a lost ${mark} sticks the rollback, until it is restored`,
      shape: { hasShortMark },
      cold: 'environment',
      steps: [...LOST_MARK, { markedAsAdvised: 'bob' }, 'rollback continued', { size: '3' }],
      statuses: ['ok', 'stuck', 'rolled back', 'ok'],
      users: ['#1 a/bob 3'],
    },
    {
      name: `the rollback for a lost ${mark} can be skipped, and the thing stays without its resource`,
      shape: { hasShortMark },
      cold: 'environment',
      steps: [...LOST_MARK, 'rollback continued without the resource', 'stack deleted'],
      statuses: ['ok', 'stuck', 'rolled back', 'ok'],
      users: [BOB],
      reports: /continue it and skip the resource[^]*"bob" was not deleted/,
    },
  ];
});

const SEVERAL_PARTS: readonly Scenario[] = [
  {
    name: 'the same name in another pool is another thing',
    steps: [{}, { pool: 'b' }],
    ...QUIET,
    users: ['#2 b/bob 1'],
    ref: 'b/bob',
  },
  {
    name: 'a failed move to another pool deletes the new thing',
    steps: [{}, { pool: 'b', size: 'bad' }],
    ...BOB_STAYS,
    ref: 'a/bob',
  },
  {
    name: 'a slash that moves from one part of the name to the other replaces the thing',
    steps: [{ name: 'b/bob' }, { pool: 'a/b' }],
    ...QUIET,
    users: ['#2 a/b/bob 1'],
    ref: 'a%2Fb/bob',
  },
  {
    name: 'a new spelling of one part fails, and the reason names only that part',
    foldsNames: true,
    steps: [{}, { name: 'Bob' }],
    ...BOB_STAYS,
    reports: /"a\/Bob" already exists.* Restore name, or/,
  },
];

const DELIVERED_TWICE: readonly Scenario[] = [
  {
    name: 'each request is delivered twice',
    twice: true,
    steps: [{}, { size: '2' }, { name: 'ann' }, { name: 'eve', size: 'bad' }],
    statuses: ['ok', 'ok', 'ok', 'rolled back'],
    users: [ANN],
  },
  {
    name: 'each polled request is delivered twice',
    shape: { polls: true },
    twice: true,
    steps: [{}, { size: '2' }, { name: 'ann' }, 'stack deleted'],
    statuses: ['ok', 'ok', 'ok', 'ok'],
    users: [],
  },
];

export function withShape(shape: Partial<Shape>, rows: readonly Scenario[]): Scenario[] {
  return rows.map((row) => ({ ...row, shape: { ...shape, ...row.shape } }));
}

/** Adds a copy of each row in which no execution environment remembers an earlier request. */
export function alsoCold(rows: readonly Scenario[]): Scenario[] {
  return rows.flatMap((row) => [row, { ...row, name: `${row.name} (new environments)`, cold: 'environment' }]);
}

export const POLLED_EVERYDAY = withShape({ polls: true }, EVERYDAY).map((row) => ({
  ...row,
  name: `${row.name} (polled)`,
}));
const SHORT_FOLDED = withShape({ hasShortMark: true }, FOLDED).map((row) => ({
  ...row,
  name: `${row.name} (short mark)`,
}));

export const NAMED_THINGS: readonly Scenario[] = withShape(NAMED, [
  ...alsoCold([...EVERYDAY, ...POLLED_EVERYDAY, ...MISSING, ...OURS, ...FOLDED, ...SHORT_FOLDED, ...THEIRS]),
  ...alsoCold([...withShape(IN_POOLS, SEVERAL_PARTS), ...DELIVERED_TWICE]),
  ...DISPLACED,
  ...LOST_MARKS,
]);
