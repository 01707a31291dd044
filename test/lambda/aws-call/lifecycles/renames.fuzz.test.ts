/**
 * Random lifecycles of a stack with several `AwsCall`s that have a correct `identity`. Its edits rename, swap, insert
 * and remove constructs. After each step, exactly the declared things must exist. `CALL_LIFECYCLES` sets their number.
 */
import './quick-runtime';
import * as fc from 'fast-check';
import { correct, setting, shapes, sometimes } from './arbitraries';
import { ListStack, type Readings } from './list-stack';
import { Account, useFakeClients } from './services';
import { listDeclared, type Shape } from './shapes';
import { captureResponses } from './stack';
import { SEED } from '../../../support/fuzz';
import { Exceptions, Tally } from '../../../support/tally';

const LIFECYCLES = Number(process.env.CALL_LIFECYCLES ?? 60);

/** The exceptions, and in how many of 1,000 lifecycles each may apply. docs/internals/aws-call.md describes them. */
const CEILINGS = {
  // The function cannot ask CloudFormation who holds the thing, so it sends `onDelete`.
  'lost-without-access': 157,
  // `onDelete` refers to the physical ID, and the stack's list shows the leaving ID of the resource that now holds it.
  'lost-with-leaving-id': 5.5,
  // The same deployment edits a value that `onDelete` repeats, so the two requests differ.
  'lost-with-edited-delete': 7.5,
  // The creation ignores "already exists", and the rollback's execution environment does not know whether it has.
  'orphan-may-be-adopted': 13,
  // A rename also changes an attribute in `onDelete`, so the Delete takes the other thing for its own, and fails.
  'orphan-in-doubt': 38,
};
type Exception = keyof typeof CEILINGS;

/** A construct, with the name and the setting of its thing. */
interface Entry {
  readonly constructId: string;
  readonly name: string;
  readonly setting: string;
  readonly region?: string;
}

interface Step {
  readonly edit: keyof typeof EDITS;
  /** Chooses the construct. */
  readonly position: number;
  /** The chosen construct's thing also gets this setting. */
  readonly setting?: string;
  readonly siblingFails: boolean;
}

interface Lifecycle extends Readings {
  readonly shape: Shape;
  readonly steps: readonly Step[];
  readonly access: Account['access'];
  readonly isStale: Account['isStale'];
}

const NAMES = ['blue', 'green', 'red', 'blue2'];

/** Gives the things to the constructs in their order, as a loop with numbered construct IDs does. */
const renumber = (things: readonly Omit<Entry, 'constructId'>[]): Entry[] =>
  things.map((thing, index) => ({ ...thing, constructId: `Tenant${index}` }));

const EDITS = {
  rename: (entries, at, step) =>
    entries.map((one, index) => (index === at ? { ...one, constructId: `Step${step}` } : one)),
  // Only secrets have a region, so for other things, this is a plain rename.
  'rename and move': (entries, at, step) =>
    entries.map((one, index) =>
      index === at ? { ...one, constructId: `Step${step}`, region: one.region && `eu-west-${step + 1}` } : one,
    ),
  swap: (entries) => entries.map(({ constructId }, index) => ({ ...(entries.at(index - 1) as Entry), constructId })),
  remove: (entries, at) => entries.filter((_, index) => index !== at),
  'remove and renumber': (entries, at) => renumber(entries.filter((_, index) => index !== at)),
  'insert at the front': (entries) => {
    const name = NAMES.find((one) => entries.every((entry) => entry.name !== one));
    return name === undefined ? [...entries] : renumber([{ name, setting: 'small' }, ...entries]);
  },
} satisfies Record<string, (entries: readonly Entry[], at: number, step: number) => Entry[]>;

useFakeClients();
captureResponses();

const lifecycles: fc.Arbitrary<Lifecycle> = fc.record({
  shape: fc.tuple(shapes, sometimes(50)).map(([shape, adopts]) => correct({ ...shape, adopts, isDeclared: true })),
  steps: fc.array(
    fc.record({
      edit: fc.constantFrom(...(Object.keys(EDITS) as Step['edit'][])),
      position: fc.nat(3),
      setting: fc.oneof({ arbitrary: fc.constant(undefined), weight: 3 }, setting),
      siblingFails: sometimes(30),
    }),
    { minLength: 2, maxLength: 4 },
  ),
  access: fc.constantFrom<Lifecycle['access'][]>(...Array(8).fill('granted'), 'denied', 'unreachable'),
  isCold: fc.boolean(),
  listedId: fc.constantFrom<Readings['listedId'][]>('remaining', 'remaining', 'leaving'),
  deletesBackwards: fc.boolean(),
  hasAttributes: fc.boolean(),
  isStale: fc.boolean(),
});

async function play(lifecycle: Lifecycle, exceptions: Exceptions<Exception>): Promise<void> {
  const { shape, steps, access, isCold, listedId, hasAttributes } = lifecycle;
  const account = (Account.current = new Account(access, lifecycle.isStale));
  const stack = new ListStack(lifecycle);
  const story = [JSON.stringify(lifecycle)];
  const expectThat = (isMet: boolean, rule: string): void => {
    if (!isMet) throw new Error([rule, ...story].join('\n'));
  };
  const deploy = async (entries: readonly Entry[], siblingFails?: boolean) => {
    account.calls.length = account.deleted.length = 0;
    const wanted = entries.map(({ name, ...entry }) => ({ ...shape, ...entry, names: [name] }));
    const { status, reason = '' } = await stack.deploy(wanted, siblingFails);
    story.push(
      `${JSON.stringify(entries)} ${status} ${account.calls} ${JSON.stringify([...account.things])} ${reason}`,
    );
    return { status, reason };
  };
  const repeatsValue = /record|label/.test(shape.family);

  const region = shape.family === 'secret' ? 'sa-east-1' : undefined;
  let entries = renumber(NAMES.slice(0, 2).map((name) => ({ name, setting: shape.setting, region })));
  expectThat((await deploy(entries)).status === 'deployed', 'The first deployment has failed.');
  for (const [index, step] of steps.entries()) {
    const at = step.position % entries.length;
    const target = entries[at];
    const resized = entries.map((one, position) =>
      position === at ? { ...one, setting: step.setting ?? one.setting } : one,
    );
    const edited = EDITS[step.edit](resized, at, index);

    const { status, reason } = await deploy(edited, step.siblingFails);

    expectThat(status !== 'stuck', 'The stack is stuck.');
    // A creation that is no upsert, and ignores no error, finds the name taken. That changes nothing.
    const isTaken = /Exists|Duplicate/.test(reason);
    // Neither does a new setting that no `onUpdate` would send.
    const isUnsent = reason.includes('there is no onUpdate') && target?.setting !== resized[at]?.setting;
    expectThat(reason === '' || isTaken || isUnsent, 'A correct edit has failed.');
    const declared = stack.shapes.flatMap(listDeclared);
    const lost = declared.filter((name) => account.deleted.includes(name) || !account.things.has(name));
    if (lost.length > 0) {
      const isEdited = repeatsValue && target?.setting !== resized[at]?.setting;
      const isOnlyEdited = isEdited && String(lost) === String(listDeclared({ ...shape, names: [target?.name ?? ''] }));
      const isAccepted =
        exceptions.applyIf('lost-without-access', access !== 'granted') ||
        exceptions.applyIf('lost-with-leaving-id', listedId === 'leaving' && shape.deletesBy === 'id') ||
        exceptions.applyIf('lost-with-edited-delete', isOnlyEdited);
      return expectThat(isAccepted, 'A declared thing is lost.');
    }
    if (status === 'deployed') entries = edited;
    for (const name of [...account.things.keys()].filter((one) => !declared.includes(one))) {
      const mayBeAdopted = shape.adopts && isCold && status === 'rolled back';
      const isMoved = step.edit === 'rename and move' && name.endsWith(`/${target?.name}`);
      const isAccepted =
        exceptions.applyIf('orphan-in-doubt', hasAttributes && access === 'granted' && isMoved) ||
        exceptions.applyIf('orphan-may-be-adopted', mayBeAdopted);
      expectThat(isAccepted, `"${name}" is orphaned.`);
      account.things.delete(name);
    }
  }

  expectThat((await stack.destroy()).status === 'deployed', 'The stack cannot be deleted.');
  expectThat(account.things.size === 0, 'A thing remains.');
}

test(
  `in ${LIFECYCLES} lifecycles that rename, swap and remove constructs, exactly the declared things exist`,
  async () => {
    const tally = new Tally('lifecycles of renamed AwsCalls', CEILINGS);

    await fc.assert(
      fc.asyncProperty(lifecycles, async (lifecycle) => {
        const exceptions = new Exceptions<Exception>();
        await play(lifecycle, exceptions);
        tally.add(exceptions);
      }),
      { numRuns: LIFECYCLES, seed: SEED, unbiased: true, endOnFailure: true },
    );

    tally.check();
  },
  Math.max(240_000, LIFECYCLES * 500),
);
