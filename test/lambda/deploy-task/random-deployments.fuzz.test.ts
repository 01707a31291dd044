/**
 * Random deployments under every variant of CloudFormation, which local/ simulates. The other services are the fakes in
 * test/support/fakes/jobs.
 */
import * as fc from 'fast-check';
import { aTask, ENDLESS, FAILING, KINDS, useWorld, type Kind } from './support';
import { TaskStack } from './task-stack';
import { VARIANTS, type Variants } from '../../../local/cloudformation/protocol/variants';
import { RUNS, SEED } from '../../support/fuzz';
import { Exceptions, Tally } from '../../support/tally';

/** In how many of 1,000 lifecycles each exception may apply. */
const CEILINGS = {
  // If a rollback sends an Update with the new physical ID, lambda/aws-call/kept-output.ts cannot always tell it from a
  // deployment that does not run the job. The output is then that of a run that was rolled back, until another run is
  // kept.
  'later-output': 30,
};

/** The number of deployments in a lifecycle. The everyday run plays short ones, because each takes a while. */
const LENGTH = process.env.FUZZ_RUNS === undefined ? { minLength: 3, maxLength: 3 } : { minLength: 8, maxLength: 10 };

const tally = new Tally('lifecycles of a DeployTask', CEILINGS);
const world = useWorld();

interface Step {
  readonly version: string;
  /** A change that does not count. */
  readonly timeoutSeconds: number;
  /** The job fails or never ends, or a sibling fails during or after it. */
  readonly fault: 'none' | 'job' | 'timeout' | 'meanwhile' | 'afterwards';
  /** Without rollback: whether `cdk rollback` follows a failure. */
  readonly isRolledBack: boolean;
}

/** With so few versions, a deployment often repeats the current one, an earlier one or one that has failed. */
const aStep = fc.record<Step>({
  version: fc.constantFrom('v1', 'v2', 'v3'),
  timeoutSeconds: fc.constantFrom(20, 21),
  fault: fc.constantFrom('none', 'none', 'none', 'job', 'timeout', 'meanwhile', 'afterwards'),
  isRolledBack: fc.boolean(),
});

/** The run that the stack stands for, and the output that it has returned. */
interface KeptRun {
  readonly version: string;
  readonly serial: string;
}

async function play(variants: Partial<Variants>, rollback: boolean, kind: Kind, steps: readonly Step[]): Promise<void> {
  world.reset();
  const stack = new TaskStack(world, variants);
  const { jobs } = world.services;
  const outputTypes = kind.returning && { serial: 'string' };
  const isCancelling = rollback && variants.requestsInFlight === 'cancel';
  // `stable` is what a rollback returns to. Without rollback, `kept` may be ahead of it.
  let kept: KeptRun | undefined;
  let stable: KeptRun | undefined;
  const exceptions = new Exceptions<keyof typeof CEILINGS>();
  const mayKeepLaterOutput = variants.rollbackPhysicalId === 'new';
  const succeeded: string[] = [];

  for (const { version, timeoutSeconds, fault, isRolledBack } of steps) {
    const isChange = version !== kept?.version;
    const [before, serial] = [jobs.length, `run-${jobs.length}`];
    const isEndless = fault === 'timeout' || (fault === 'meanwhile' && isCancelling);
    world.play(isEndless ? ENDLESS : fault === 'job' ? FAILING : (kind.returning?.({ serial }) ?? {}));
    const isSibling = fault === 'meanwhile' || fault === 'afterwards';
    const siblingFails = isSibling ? (isChange ? fault : 'afterwards') : undefined;

    const task = aTask(kind.job(version), { timeoutSeconds, outputTypes });
    let result = await stack.deploy({ task, siblingFails, rollback });
    const { leftRunning } = stack;

    const hasFailed = isSibling || (isChange && fault !== 'none');
    expect([result.failed, result.reason]).toEqual([hasFailed, hasFailed ? expect.any(String) : undefined]);
    if (isChange && !isEndless && fault !== 'job') {
      kept = { version, serial };
      succeeded.push(serial);
    }
    if (!hasFailed) stable = kept;
    if (hasFailed && !rollback && isRolledBack) result = await stack.rollBack();
    const isStable = !hasFailed || rollback || isRolledBack;
    if (isStable) kept = stable;

    const started = jobs.slice(before).map(({ start }) => /\bv\d\b/.exec(start.request)?.[0]);
    expect({ started, leftRunning }).toEqual({ started: isChange ? [version] : [], leftRunning: 0 });
    if (isStable) expect(result.status).toMatch(/_COMPLETE$/);
    const serials = mayKeepLaterOutput ? succeeded.slice(succeeded.indexOf(kept?.serial ?? '')) : [kept?.serial];
    if (isStable && kept && outputTypes) {
      expect(serials).toContain(result.outputs.serial);
      exceptions.applyIf('later-output', result.outputs.serial !== kept.serial);
    }
  }

  const before = jobs.length;
  expect([(await stack.destroy()).status, jobs.length]).toEqual(['DELETE_COMPLETE', before]);
  tally.add(exceptions);
}

const WITHOUT_ROLLBACK = (['none', 'old', 'new'] as const).flatMap((rollbackPhysicalId) =>
  (['reverted', 'kept'] as const).flatMap((failedUpdateWithoutRollback) =>
    (['create-first', 'delete-first'] as const).map((retriedCreate) => ({
      rollbackPhysicalId,
      failedUpdateWithoutRollback,
      retriedCreate,
    })),
  ),
);

const CASES = [
  ...VARIANTS.map((variants) => ({ variants, rollback: true })),
  ...WITHOUT_ROLLBACK.map((variants) => ({ variants, rollback: false })),
].map((one, index) => ({ ...one, seed: SEED + index }));

test.each(CASES)(
  'each change runs once, no rollback runs a job, outputs are those of the kept run, and nothing keeps running: %j',
  async ({ variants, rollback, seed }) => {
    const steps = fc.array(aStep, LENGTH);
    const property = fc.asyncProperty(fc.constantFrom(...KINDS), steps, async (kind, drawn) =>
      play(variants, rollback, kind, drawn),
    );

    await fc.assert(property, { seed, numRuns: Math.ceil(RUNS / 1_000), endOnFailure: true, unbiased: true });
  },
);

test('in those deployments, no exception passes its ceiling', () => tally.check());
