/**
 * When a job runs. local/ simulates CloudFormation, and the other services are the fakes in test/support/fakes/jobs.
 */
import {
  aBuild,
  aContainer,
  aLateResource,
  anExecution,
  aResource,
  aTask,
  DENIED,
  ENDLESS,
  FAILING,
  KINDS,
  useWorld,
} from './support';
import { TaskStack } from './task-stack';
import { succeeded } from '../../../local';
import { VARIANTS } from '../../../local/cloudformation/protocol/variants';
import { UNCHANGED } from '../../../src/wire/aws-call';
import { DEPLOY_TASK_TYPE, type SentTask } from '../../../src/wire/deploy-task';

const world = useWorld();

/** The version of each job that has started. */
const listRuns = (): unknown[] => world.services.jobs.map(({ start }) => /\b(v\d|bye)\b/.exec(start.request)?.[1]);
const at = (version: string, overrides: Partial<SentTask> = {}): SentTask => aTask(aBuild(version), overrides);

async function deployEach(...tasks: SentTask[]): Promise<TaskStack> {
  const stack = new TaskStack(world);
  for (const task of tasks) succeeded(await stack.deploy({ task }));
  return stack;
}

describe('by default', () => {
  test.each<[string, Partial<SentTask>]>([
    ['code', { version: 'hash-2' }],
    ['rerunOn', { rerunOn: ['2'] }],
    ['input', { job: { ...aBuild('v1'), sourceVersion: 'main' } }],
  ])('a job runs again when its %s changes', async (_, change) => {
    await deployEach(at('v1'), at('v1', change));

    expect(listRuns()).toEqual(['v1', 'v1']);
  });

  test('a job does not run for another timeout, network or runOnRollback, nor on deletion', async () => {
    const task = aTask(aContainer());
    const moved = { ...task, job: aContainer({ cluster: 'other' }) };

    const stack = await deployEach(
      task,
      { ...task, timeoutSeconds: 9 },
      moved,
      { ...moved, runOnRollback: true },
      task,
    );
    succeeded(await stack.destroy());

    expect(listRuns()).toEqual(['v1']);
  });

  test('an earlier version runs again when it is deployed again', async () => {
    await deployEach(at('v1'), at('v2'), at('v1'));

    expect(listRuns()).toEqual(['v1', 'v2', 'v1']);
  });

  test('a job runs again for a new output, which stays while the job does not run', async () => {
    world.play({ build: { exportedEnvironmentVariables: [{ name: 'rows', value: '7' }] } });
    const outputTypes = { rows: 'number' };
    const stack = await deployEach(at('v1'), at('v1', { outputTypes }));

    const { outputs } = await stack.deploy({ task: at('v1', { outputTypes, timeoutSeconds: 9 }) });

    expect([listRuns(), outputs]).toEqual([['v1', 'v1'], { rows: '7' }]);
  });
});

test.each([
  ['none', 'v1'],
  ['old', 'v1'],
  // A limit: the resource that keeps the output gets the same Update as in a deployment that does not run the job.
  ['new', 'v3'],
] as const)(
  'a rollback (%s) restores an output, but after an Update that ran nothing it is %s',
  async (rollbackPhysicalId, second) => {
    const stack = new TaskStack(world, { rollbackPhysicalId });
    const deploy = async (value: string, siblingFails?: 'afterwards', timeoutSeconds = 60) => {
      world.play({ build: { exportedEnvironmentVariables: [{ name: 'version', value }] } });
      const task = at(value, { outputTypes: { version: 'string' }, timeoutSeconds });
      return (await stack.deploy({ task, siblingFails })).outputs.version;
    };
    await deploy('v1');
    await deploy('v2', 'afterwards');
    expect(await deploy('v1')).toBe('v1');

    await deploy('v1', undefined, 61);
    await deploy('v3', 'afterwards', 61);

    expect(await deploy('v1', undefined, 61)).toBe(second);
  },
);

test('with once, a job runs again only for rerunOn', async () => {
  const once = { runs: 'once' } as const;

  await deployEach(at('v1'), at('v2', once), at('v3', once), at('v4', { ...once, rerunOn: ['again'] }));

  expect(listRuns()).toEqual(['v1', 'v4']);
});

test('with once, a new output gets a value by the advice of its warning', async () => {
  world.play({ build: { exportedEnvironmentVariables: [{ name: 'rows', value: '7' }] } });
  const stack = await deployEach(at('v1', { runs: 'once' }));
  const task = at('v1', { runs: 'once', outputTypes: { rows: 'number' } });
  const { logs } = await aResource().create({ keptOutput: 'rows', value: UNCHANGED, source: DEPLOY_TASK_TYPE });

  expect((await stack.deploy({ task })).status).toBe('UPDATE_ROLLBACK_COMPLETE');
  expect(JSON.stringify(logs)).toContain('put a new value into rerunOn, which runs the job again');
  const { outputs } = succeeded(await stack.deploy({ task: { ...task, rerunOn: ['rows'] } }));

  expect([listRuns(), outputs]).toEqual([['v1', 'v1'], { rows: '7' }]);
});

describe.each(KINDS)('$name is stopped', ({ job }) => {
  test('when its Create is cancelled', async () => {
    world.play(ENDLESS);
    const stack = new TaskStack(world);

    const { status } = await stack.deploy({ task: aTask(job()), siblingFails: 'meanwhile' });

    expect([status, stack.leftRunning, world.states]).toEqual(['ROLLBACK_COMPLETE', 0, ['stopped']]);
  });

  test('when its Update is cancelled, but the same job of another stack is not', async () => {
    const stack = await deployEach(aTask(job('v1')));
    world.play(ENDLESS);
    world.intercept = ({ action }) => (/^Stop/.test(action) ? DENIED : undefined);
    await aResource({ rollback: false }).create(aTask(job('v2'), { timeoutSeconds: 1 }));
    world.intercept = () => undefined;

    const { status } = await stack.deploy({ task: aTask(job('v2')), siblingFails: 'meanwhile' });

    expect([status, stack.leftRunning]).toEqual(['UPDATE_ROLLBACK_COMPLETE', 1]);
    expect(world.states).toEqual(['ended', 'running', 'stopped']);
  });
});

describe('a job does not start if its deployment is cancelled while it waits', () => {
  test('for a permission', async () => {
    world.readStackStatus = () => 'ROLLBACK_IN_PROGRESS';
    world.intercept = () => (world.aws.calls.length === 1 ? DENIED : undefined);

    expect(await aResource().create(at('v1'))).toMatchObject({ status: 'FAILED' });
    expect(listRuns()).toEqual([]);
  });

  test("for a state machine's new definition", async () => {
    const resource = aResource();
    await resource.create(aTask(anExecution('v1')));
    const statuses = ['UPDATE_IN_PROGRESS'];
    world.readStackStatus = () => statuses.shift() ?? 'UPDATE_ROLLBACK_COMPLETE';

    expect(await resource.update(aTask(anExecution('v2')))).toMatchObject({ status: 'FAILED' });
    expect(listRuns()).toEqual(['v1']);
  });
});

describe('a request that has waited in the queue of Lambda', () => {
  const LATE_MS = 31_000;

  describe.each(KINDS)('for $name', ({ job }) => {
    test.each([
      ['CREATE_IN_PROGRESS', 1],
      ['CREATE_FAILED', 1],
      ['ROLLBACK_IN_PROGRESS', 0],
      ['UPDATE_ROLLBACK_COMPLETE', 0],
    ])('in %s starts %d jobs', async (status, count) => {
      world.readStackStatus = () => status;

      const result = await aLateResource(LATE_MS).create(aTask(job()));

      expect([result.status, listRuns().length]).toEqual([count === 0 ? 'FAILED' : 'SUCCESS', count]);
    });
  });

  test('starts no job for an Update that has been rolled back', async () => {
    const resource = aLateResource(LATE_MS);
    succeeded(await resource.create(at('v1')));
    world.readStackStatus = () => 'UPDATE_ROLLBACK_COMPLETE';

    expect((await resource.update(at('v2'))).reason).toContain('Its deployment was cancelled');
    expect(listRuns()).toEqual(['v1']);
  });

  test('starts its job after one stale status', async () => {
    const stale = ['UPDATE_COMPLETE'];
    world.readStackStatus = () => stale.pop() ?? 'UPDATE_IN_PROGRESS';

    succeeded(await aLateResource(LATE_MS).create(at('v1')));

    expect([stale, listRuns()]).toEqual([[], ['v1']]);
  });

  test('starts its job if the status cannot be read', async () => {
    world.intercept = ({ action }) => (action === 'DescribeStacks' ? DENIED : undefined);

    succeeded(await aLateResource(LATE_MS).create(at('v1')));

    expect(listRuns()).toEqual(['v1']);
  });

  test('runs onDestroy, and the job of a rollback with runOnRollback', async () => {
    const [task, onDestroy] = [aLateResource(LATE_MS), aLateResource(LATE_MS)];
    succeeded(await task.create(at('v2', { runOnRollback: true })));
    succeeded(await onDestroy.create(at('bye', { runs: 'destroy' })));

    world.readStackStatus = () => 'UPDATE_ROLLBACK_IN_PROGRESS';
    succeeded(await task.update(at('v1', { runOnRollback: true })));
    world.readStackStatus = () => 'DELETE_IN_PROGRESS';
    succeeded(await onDestroy.delete());

    expect(listRuns()).toEqual(['v2', 'v1', 'bye']);
  });

  test('does not read the status after a mere cold start', async () => {
    succeeded(await aLateResource(20_000).create(at('v1')));

    expect(world.aws.actions).not.toContain('DescribeStacks');
  });
});

test.each(VARIANTS)('with runOnRollback, each kind of rollback runs the old version once: %j', async (variants) => {
  const stack = new TaskStack(world, variants);
  const deploy = async (version: string, siblingFails?: 'meanwhile' | 'afterwards') =>
    (await stack.deploy({ task: at(version, { runOnRollback: true }), siblingFails })).status;
  const courses = new Map([
    ['v2', FAILING],
    ['v4', variants.requestsInFlight === 'cancel' ? ENDLESS : {}],
  ]);
  world.services.chooseCourse = ({ request }) => courses.get(/\bv\d\b/.exec(request)?.[0] ?? '') ?? {};
  await deploy('v1');

  const statuses = [await deploy('v2'), await deploy('v3', 'afterwards'), await deploy('v4', 'meanwhile')];

  expect(new Set(statuses)).toEqual(new Set(['UPDATE_ROLLBACK_COMPLETE']));
  expect([listRuns(), stack.leftRunning]).toEqual([['v1', 'v2', 'v1', 'v3', 'v1', 'v4', 'v1'], 0]);
});

test('with runOnRollback, the rollback of a change from a secret to another value runs the job', async () => {
  const task = (version: string) => at('v1', { runOnRollback: true, version });
  const stack = await deployEach(task('hash <secret>1</secret>'));

  await stack.deploy({ task: task('hash arn'), siblingFails: 'afterwards' });

  expect(listRuns()).toEqual(['v1', 'v1', 'v1']);
});

describe.each([false, true])('onDestroy, with a stale status: %s', (isStale) => {
  const onDestroy = at('bye', { runs: 'destroy' });
  const task = at('v1');
  const aStack = (): TaskStack => Object.assign(new TaskStack(world), { isStale });

  test('runs when the stack is deleted, in its last version, and not before', async () => {
    const stack = aStack();
    succeeded(await stack.deploy({ onDestroy: at('v1', { runs: 'destroy' }) }));
    succeeded(await stack.deploy({ onDestroy }));

    succeeded(await stack.destroy());

    expect([listRuns(), world.states]).toEqual([['bye'], ['ended']]);
  });

  test('does not run on a rename, a removal, or the rollback of its addition', async () => {
    const stack = aStack();
    succeeded(await stack.deploy({ onDestroy }));

    succeeded(await stack.deploy({ onDestroy, id: 'Renamed' }));
    succeeded(await stack.deploy({}));
    await stack.deploy({ onDestroy, siblingFails: 'afterwards' });
    succeeded(await stack.destroy());

    expect(listRuns()).toEqual([]);
  });

  test('runs in the rollback of a creation whose job has succeeded', async () => {
    await aStack().deploy({ task, onDestroy, siblingFails: 'afterwards' });

    expect(listRuns()).toEqual(['v1', 'bye']);
  });

  test.each([true, false])('does not run after the first job has failed, with rollback: %s', async (rollback) => {
    world.play(FAILING);
    const stack = aStack();

    await stack.deploy({ task, onDestroy, rollback });
    succeeded(await stack.destroy());

    expect(listRuns()).toEqual(['v1']);
  });

  test.each([FAILING, ENDLESS])('fails the deletion, and runs again in the next one: %#', async (course) => {
    const stack = aStack();
    await stack.deploy({ onDestroy: { ...onDestroy, timeoutSeconds: 30 } });
    world.play(course);

    expect([(await stack.destroy()).status, stack.leftRunning]).toEqual(['DELETE_FAILED', 0]);
    world.play({});
    succeeded(await stack.destroy());

    expect(listRuns()).toEqual(['bye', 'bye']);
  });
});

describe('onDestroy, with a status that stays stale', () => {
  const onDestroy = at('bye', { runs: 'destroy' });

  test.each(['CREATE_COMPLETE', 'UPDATE_FAILED'])('%s fails the deletion, and a second try runs it', async (stale) => {
    const stack = new TaskStack(world);
    succeeded(await stack.deploy({ onDestroy }));
    const { readStackStatus } = world;

    world.readStackStatus = () => stale;
    expect([(await stack.destroy()).status, listRuns()]).toEqual(['DELETE_FAILED', []]);

    world.readStackStatus = readStackStatus;
    expect([(await stack.destroy()).status, listRuns()]).toEqual(['DELETE_COMPLETE', ['bye']]);
  });

  test('fails the rollback of a creation, and runs when the stack is deleted', async () => {
    const stack = new TaskStack(world);
    const { readStackStatus } = world;

    world.readStackStatus = () => 'CREATE_IN_PROGRESS';
    expect((await stack.deploy({ onDestroy, siblingFails: 'afterwards' })).status).toBe('ROLLBACK_FAILED');

    world.readStackStatus = readStackStatus;
    expect([(await stack.destroy()).status, listRuns()]).toEqual(['DELETE_COMPLETE', ['bye']]);
  });

  test('is skipped if the second try retains its resource', async () => {
    const stack = new TaskStack(world);
    succeeded(await stack.deploy({ onDestroy }));
    world.readStackStatus = () => 'CREATE_COMPLETE';
    await stack.destroy();

    expect([(await stack.destroy(['TaskOnDestroy'])).status, listRuns()]).toEqual(['DELETE_COMPLETE', []]);
  });

  test('does not fail the cleanup of a rename', async () => {
    const stack = new TaskStack(world);
    succeeded(await stack.deploy({ onDestroy }));
    world.readStackStatus = () => 'UPDATE_IN_PROGRESS';

    const { events } = await stack.deploy({ onDestroy, id: 'Renamed' });

    expect([events.filter(({ status }) => status.endsWith('_FAILED')), listRuns()]).toEqual([[], []]);
  });
});

test('in ordinary deployments, each request reads the status at most once', async () => {
  const stack = new TaskStack(world);
  const onDestroy = at('bye', { runs: 'destroy' });
  const listStatuses = jest.spyOn(world, 'readStackStatus');

  await stack.deploy({ task: at('v1'), onDestroy });
  await stack.deploy({ task: at('v2'), onDestroy });
  await stack.deploy({ task: at('v2'), onDestroy, id: 'Renamed', siblingFails: 'afterwards' });
  await stack.deploy({ task: at('v2'), onDestroy, id: 'Renamed' });
  await stack.destroy();

  expect(listStatuses.mock.results.map(({ value }) => value)).toEqual([
    'UPDATE_IN_PROGRESS',
    'UPDATE_ROLLBACK_COMPLETE_CLEANUP_IN_PROGRESS',
    'UPDATE_COMPLETE_CLEANUP_IN_PROGRESS',
    'DELETE_IN_PROGRESS',
  ]);
});
