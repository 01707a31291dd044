/**
 * Random lifecycles of an `AwsCall` with a correct `identity`. There is no peer: after each step, exactly the declared
 * things must exist. `CALL_LIFECYCLES` sets their number.
 */
import './quick-runtime';
import * as fc from 'fast-check';
import { correct, names, setting, shapes, sometimes } from './arbitraries';
import { editShape } from './lifecycle';
import { useFakeClients, type Account } from './services';
import { BAD_SETTING, buildCalls, findFamily, listDeclared, type Shape } from './shapes';
import { Side, type Surroundings } from './side';
import { captureResponses } from './stack';
import type { Construct } from './templates';
import { SEED } from '../../../support/fuzz';
import { Exceptions, Tally } from '../../../support/tally';

const LIFECYCLES = Number(process.env.CALL_LIFECYCLES ?? 60);

/** The exceptions, and in how many of 1,000 lifecycles each may apply. docs/internals/aws-call.md describes them. */
const CEILINGS = {
  // The service has created the thing, but responded with a 5xx. Nothing shows that the thing is this resource's.
  'orphan-after-lost-response': 68,
  // The creation ignores "already exists", and the rollback's execution environment does not know whether it has.
  'orphan-may-be-adopted': 7,
  // The function knows that it has adopted the thing, but cannot ask whether a Delete is a rollback.
  'orphan-adopted-without-access': 1.5,
  // It knows neither, so it deletes the thing.
  'adopted-deleted-without-access': 2,
  // `onUpdate` gets a 5xx in the Update and in its rollback.
  'stuck-in-outage': 44,
  // The first replacement of a thing that is older than its declaration needs CloudFormation. Without that, it fails.
  'rejected-without-access': 66,
  // The rollback of that failure has reached a new execution environment.
  'stuck-without-access': 83,
  // The old and the new list of tags overlap, so the update fails before any call.
  'rejected-overlap': 18,
};
type Exception = keyof typeof CEILINGS;

interface Step {
  readonly edit: Partial<Shape>;
  readonly siblingFails: boolean;
  readonly fault?: Account['fault'];
  /** Another owner has a thing with the new name. */
  readonly isTaken: boolean;
}

interface Lifecycle extends Surroundings {
  readonly first: Shape;
  /** The deployments before the one that adds `identity`. */
  readonly past: readonly Construct[];
  readonly steps: readonly Step[];
}

useFakeClients();
captureResponses();

const lifecycles: fc.Arbitrary<Lifecycle> = fc.record({
  first: fc.tuple(shapes, sometimes(20)).map(([shape, adopts]) => correct({ ...shape, adopts })),
  past: fc.constantFrom<Construct[][]>([], [], ['AwsCall'], ['AwsCustomResource', 'migrated AwsCall']),
  steps: fc.array(
    fc.record({
      edit: fc.oneof(
        { arbitrary: fc.record({ names }), weight: 4 },
        { arbitrary: fc.record({ setting }), weight: 3 },
        fc.record({ names, setting }),
        fc.record({ names, setting: fc.constant(BAD_SETTING) }, { requiredKeys: ['setting'] }),
        fc.record({ region: fc.constantFrom(undefined, 'eu-west-1', 'sa-east-1') }),
        fc.record({ option: fc.boolean(), version: fc.integer({ min: 2, max: 3 }) }),
      ),
      siblingFails: sometimes(25),
      fault: fc.oneof(
        { arbitrary: fc.constant(undefined), weight: 5 },
        fc.constantFrom<Account['fault'][]>('error', 'lost response', 'outage'),
      ),
      isTaken: sometimes(20),
    }),
    { minLength: 2, maxLength: 6 },
  ),
  access: fc.constantFrom<Lifecycle['access'][]>('granted', 'granted', 'denied', 'unreachable'),
  isCold: fc.boolean(),
  isStale: fc.boolean(),
});

async function play(lifecycle: Lifecycle, exceptions: Exceptions<Exception>): Promise<void> {
  const { first, past, steps, isCold, access } = lifecycle;
  const side = new Side(lifecycle);
  const { account, stack } = side;
  const story = [JSON.stringify(lifecycle)];
  const expectThat = (isMet: boolean, rule: string): void => {
    if (!isMet) throw new Error([rule, ...story].join('\n'));
  };
  const deploy = async (shape: Shape, construct: Construct, siblingFails = false) => {
    account.calls.length = 0;
    const outcome = await side.observe(async () => stack.deploy(shape, construct, siblingFails));
    story.push(`${outcome.status} ${account.calls} ${JSON.stringify([...account.things])} ${outcome.reason ?? ''}`);
    return outcome;
  };

  for (const construct of past) await deploy(first, construct);
  const construct = past.at(-1) ?? 'AwsCall';
  expectThat((await deploy({ ...first, isDeclared: true }, construct)).status === 'deployed', 'Declaring has failed.');
  expectThat(past.length === 0 || account.calls.length === 0, 'Declaring has sent a call.');

  const lacksAccess = access !== 'granted';
  let isAdopted = false;
  for (const [index, { edit, siblingFails, fault, ...step }] of steps.entries()) {
    const before = stack.shape ?? first;
    const edited = correct(editShape(before, { ...edit, hour: index + 1 }));
    const region = first.family === 'secret' ? edited.region : undefined;
    const [oldNames, newNames] = [before, { ...edited, region }].map(listDeclared);
    const isReplacement = String(oldNames) !== String(newNames);
    // No call would send the setting, so the stack would keep it for later.
    const isUnsent = isReplacement ? step.isTaken && first.adopts : first.calls === 'onCreate';
    if (edited.setting === BAD_SETTING && isUnsent) continue;
    // Only a service that reports a taken name can protect another owner's thing.
    const taken = step.isTaken && isReplacement && !findFamily(first).isUpsert ? newNames?.[0] : undefined;
    if (taken !== undefined) account.things.set(taken, { setting: 'theirs', data: -1 });
    account.fault = fault;

    const outcome = await deploy({ ...edited, region }, construct, siblingFails);

    const wasFaulty = fault !== undefined && account.calls.length > 0;
    account.fault = undefined;
    const cannotAsk = /cannot ask CloudFormation/.test(outcome.reason ?? '') && lacksAccess && past.length > 0;
    if (outcome.status === 'stuck') {
      const isAccepted =
        exceptions.applyIf('stuck-in-outage', fault === 'outage' && !isReplacement) ||
        exceptions.applyIf('stuck-without-access', cannotAsk && isCold);
      return expectThat(isAccepted && outcome.lost.length === 0, 'The stack is stuck.');
    }
    const [oldBody, body] = [before, edited].map((one) => JSON.stringify(buildCalls(one).onCreate?.parameters));
    const lacksUpdate = first.calls === 'onCreate' && !isReplacement && body !== oldBody;
    const isRejected = lacksUpdate && construct === 'AwsCall' && !lacksAccess;
    expectThat(
      isRejected === /Add an onUpdate/.test(outcome.reason ?? ''),
      'Only an unsent edit must ask for onUpdate.',
    );
    const mustFail =
      isRejected || siblingFails || wasFaulty || edited.setting === BAD_SETTING || (taken && !first.adopts);
    if (!mustFail && outcome.status !== 'deployed') {
      const overlaps = isReplacement && newNames?.some((name) => oldNames?.includes(name));
      const isAccepted =
        exceptions.applyIf('rejected-without-access', cannotAsk) || exceptions.applyIf('rejected-overlap', overlaps);
      expectThat(isAccepted && account.calls.length === 0, 'A correct edit has failed.');
    }
    expectThat(outcome.lost.length === 0, 'A declared thing is lost.');
    if (isReplacement && outcome.reason !== undefined) {
      expectThat(account.calls.length <= 1, 'The rollback of a failed replacement has sent a call.');
    }

    const { shape = first } = stack;
    const declared = listDeclared(shape);
    const isReplaced = isReplacement && outcome.status === 'deployed';
    if (taken !== undefined && !isReplaced) {
      const isKept = account.things.get(taken)?.data === -1;
      const isAccepted =
        isKept || exceptions.applyIf('adopted-deleted-without-access', first.adopts && isCold && lacksAccess);
      expectThat(isAccepted, "Another owner's thing is lost.");
      account.things.delete(taken);
    }
    for (const name of [...account.things.keys()].filter((one) => !declared.includes(one))) {
      const isAccepted = isReplaced
        ? exceptions.applyIf('orphan-adopted-without-access', isAdopted && lacksAccess)
        : exceptions.applyIf('orphan-after-lost-response', fault === 'lost response') ||
          exceptions.applyIf('orphan-may-be-adopted', first.adopts && isCold);
      expectThat(isAccepted, `"${name}" is orphaned.`);
      account.things.delete(name);
    }
    if (isReplaced) isAdopted = taken !== undefined;
    expectThat(account.things.size === declared.length, 'A declared thing is missing.');
    // Without `onUpdate`, nothing sends a new setting. An adopted thing keeps its own.
    const hasSetting = [...account.things.values()].every((thing) => thing.setting === shape.setting);
    expectThat(hasSetting || shape.calls === 'onCreate' || isAdopted, 'A thing lacks its declared setting.');
  }

  expectThat((await side.destroy()).status === 'deployed', 'The stack cannot be deleted.');
  const isEmpty = account.things.size === 0;
  expectThat(
    isEmpty || exceptions.applyIf('orphan-adopted-without-access', isAdopted && lacksAccess),
    'A thing remains.',
  );
}

test(
  `in ${LIFECYCLES} lifecycles, exactly the declared things exist after each step`,
  async () => {
    const tally = new Tally('lifecycles of a declared AwsCall', CEILINGS);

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
