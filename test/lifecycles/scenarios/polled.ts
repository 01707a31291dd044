/** The rows of table.ts for work that is polled, and for what a replacement leaves if it fails after `create`. */
import type { Scenario, Shape } from './scenario';

const BOB = '#1 a/bob 1';

/** The ways in which polled work fails, by the size that causes each. */
const FAILURES = [
  { size: 'failing', how: 'throws', reports: /The work has failed/ },
  { size: 'endless', how: 'times out', reports: /timed out after 4\.5 min, pending "\w+"\. Increase/ },
];

const POLLED: readonly Scenario[] = [
  { name: 'a polled Create succeeds', steps: [{}], statuses: ['ok'], users: [BOB], reports: null },
  { name: 'a polled Update succeeds', steps: [{}, { size: '2' }], statuses: ['ok', 'ok'], users: ['#1 a/bob 2'] },
  { name: 'a polled rename succeeds', steps: [{}, { name: 'ann' }], statuses: ['ok', 'ok'], users: ['#2 a/ann 1'] },
  { name: 'a polled Delete succeeds', steps: [{}, 'stack deleted'], statuses: ['ok', 'ok'], users: [] },
  ...FAILURES.flatMap(({ size, how, reports }): Scenario[] => [
    { name: `a polled Create ${how}`, steps: [{ size }], statuses: ['rolled back'], users: [], reports },
    { name: `a polled Update ${how}`, steps: [{}, { size }], statuses: ['ok', 'rolled back'], users: [BOB], reports },
    {
      name: `a polled rename ${how}`,
      steps: [{}, { name: 'ann', size }],
      statuses: ['ok', 'rolled back'],
      users: [BOB],
      ref: 'bob',
      reports,
      guide: 'after a `checkpoint`, the new thing is deleted',
      relayed: {
        guide: 'the new thing is orphaned, and the reason names it',
        statuses: ['ok', 'rolled back'],
        users: [BOB, `#2 a/ann ${size}`],
        reports: /"ann" may be orphaned/,
      },
    },
    {
      name: `a polled Delete ${how}`,
      steps: [{ size: `${size} deletion` }, 'stack deleted'],
      statuses: ['ok', 'stuck'],
      users: [`#1 a/bob ${size} deletion`],
      reports,
    },
  ]),
];

/** The ways in which a replacement fails after `create` has returned. */
const LATE_FAILURES = [
  { size: 'huge', how: 'the outputs are too large', polls: false },
  { size: 'failing', how: 'poll throws', polls: true },
  { size: 'endless', how: 'polling times out', polls: true },
];

const NAMES_ANN = /"[^"]+" was not deleted.* pass it to checkpoint/;

const AFTER_CREATE = LATE_FAILURES.flatMap(({ size, how, polls }): Scenario[] => {
  const rename = (shape: Partial<Shape>): Pick<Scenario, 'shape' | 'steps' | 'statuses'> => ({
    shape: { hasCheckpoint: false, polls, ...shape },
    steps: [{}, { name: 'ann', size }],
    statuses: ['ok', 'rolled back'],
  });
  const spared = { users: [BOB, `#2 a/ann ${size}`], reports: NAMES_ANN };
  // The second return is to a thing that no physical ID lists any more.
  const returns = [
    { names: ['ann'], name: 'bob', users: [`#1 a/bob ${size}`, '#2 a/ann 1'] },
    { names: ['ann', 'bob'], name: 'ann', users: [BOB, `#2 a/ann ${size}`] },
  ];
  return [
    {
      name: `${how}: a checkpoint deletes the new thing`,
      ...rename({ id: 'assigned', hasCheckpoint: true }),
      users: [BOB],
    },
    {
      name: `${how}: a new thing is deleted if read missed its default ID`,
      ...rename({ id: 'default' }),
      users: [BOB],
    },
    ...(['name', 'default'] as const).flatMap((id): Scenario[] => [
      {
        name: `${how}: a read that calls owns leaves the proof to a checkpoint (${id} ID)`,
        ...rename({ id, hasRead: 'with owns', hasCheckpoint: true }),
        users: [BOB],
      },
      ...returns.map(
        ({ names, name, users }): Scenario => ({
          name: `${how}: the adopted ${name} stays, although read hides it for lack of a mark (${id} ID)`,
          shape: { id, hasRead: 'with owns', polls, adopts: true },
          retain: true,
          steps: [{}, ...names.map((one) => ({ name: one })), 'marks removed', { name, size }],
          statuses: ['ok', ...names.map(() => 'ok' as const), 'rolled back'],
          users,
        }),
      ),
    ]),
    { name: `${how}: without read, a new thing stays`, ...rename({ id: 'default', hasRead: false }), ...spared },
    { name: `${how}: a new thing with an assigned ID stays`, ...rename({ id: 'assigned' }), ...spared },
    ...(['name', 'arn', 'default'] as const).flatMap((id) =>
      [true, false].flatMap((hasRead) =>
        returns.map(
          ({ names, name, users }): Scenario => ({
            name: `${how}: a return to the retained ${name} keeps it (${id} ID, ${hasRead ? 'with' : 'no'} read)`,
            shape: { id, hasRead, polls, adopts: true },
            retain: true,
            steps: [{}, ...names.map((one) => ({ name: one })), { name, size }],
            statuses: ['ok', ...names.map(() => 'ok' as const), 'rolled back'],
            users,
          }),
        ),
      ),
    ),
  ];
});

const ONLY_IN_TYPESCRIPT: readonly Scenario[] = [
  {
    name: 'a return to a retained name fails, and the handler has wrongly passed the adopted thing to `checkpoint`',
    shape: { adopts: true, hasCheckpoint: 'also for an adopted user' },
    retain: true,
    steps: [{}, { name: 'ann' }, { size: 'bad' }],
    statuses: ['ok', 'ok', 'rolled back'],
    users: [BOB, '#2 a/ann 1'],
    guide: 'the thing stays, if the physical ID lists it or `read` finds it',
    python: { guide: 'the thing is deleted', statuses: ['ok', 'ok', 'rolled back'], users: ['#2 a/ann 1'] },
  },
];

/** `read` finds nothing under the new name, but it may hide an older thing. */
const WITHOUT_CHECKPOINT: Scenario = {
  name: 'a rename that fails after `create` has returned the new name as the ID keeps that thing, and names it',
  shape: { hasCheckpoint: false },
  steps: [{}, { name: 'ann', size: 'huge' }],
  statuses: ['ok', 'rolled back'],
  users: [BOB, '#2 a/ann huge'],
  reports: /"ann" (was not deleted|may be orphaned)/,
  relayed: 'same',
};

const WITH_PASSWORD = { polls: true, outputs: { password: 'string' } } as const;

/** The function sends these responses itself, so after a kill the next poll sends a second one. */
const SECRETS: readonly Scenario[] = [
  ...[false, true].map(
    (polls): Scenario => ({
      name: `${polls ? 'a polled' : 'an'} output named password is masked`,
      shape: { ...WITH_PASSWORD, polls },
      steps: [{}, { size: '2' }],
      statuses: ['ok', 'ok'],
      users: ['#1 a/bob 2'],
      outputs: { password: '2' },
      noEcho: true,
      reports: null,
      relayed: 'same',
    }),
  ),
  { name: 'another output is not masked', steps: [{}], statuses: ['ok'], users: [BOB], noEcho: false, relayed: 'same' },
  ...[
    { what: 'a Create', steps: [{ size: 'killed' }], users: ['#1 a/bob killed'] },
    { what: 'an Update', steps: [{}, { size: 'killed' }], users: ['#1 a/bob killed'] },
    { what: 'a rename', steps: [{}, { name: 'ann', size: 'killed' }], users: ['#2 a/ann killed'] },
  ].flatMap(({ what, steps, users }) =>
    [{}, { form: 'named' as const }].map(
      (form): Scenario => ({
        name: `${what} is killed after its last poll has sent a secret, and the failure of the next deletes nothing`,
        shape: { ...WITH_PASSWORD, ...form },
        steps,
        statuses: steps.map(() => 'ok'),
        users,
        outputs: { password: 'killed' },
      }),
    ),
  ),
];

export const POLLS_AND_LATE_FAILURES: readonly Scenario[] = [
  ...POLLED.map((row): Scenario => ({ relayed: 'same', ...row, shape: { polls: true } })),
  ...SECRETS,
  ...AFTER_CREATE,
  ...ONLY_IN_TYPESCRIPT,
  WITHOUT_CHECKPOINT,
];
