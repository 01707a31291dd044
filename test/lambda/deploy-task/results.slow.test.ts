/** A job counts only if the right code has run to its end. All services are the fakes in test/support/fakes/jobs. */
import type { Build } from '@aws-sdk/client-codebuild';
import type { Container } from '@aws-sdk/client-ecs';
import { aBuild, aContainer, anExecution, anInvocation, aResource, aTask, DENIED, ENDLESS, useWorld } from './support';
import { READS_FUNCTION, type Course } from '../../support/fakes/jobs';

const world = useWorld();

describe('while Lambda updates a function', () => {
  const functions = ['arn:aws:lambda:eu-west-1:123456789012:function:Step'];
  const respondWith = (...statuses: object[]): void => {
    world.intercept = ({ action }) => {
      if (!READS_FUNCTION.test(action)) return undefined;
      expect(world.states).toEqual([]);
      return statuses.length > 1 ? statuses.shift() : statuses[0];
    };
  };
  const UPDATING = { LastUpdateStatus: 'InProgress' };

  test.each([aTask(anInvocation()), aTask(anExecution(), { functions })])('the job waits: %#', async (task) => {
    respondWith(UPDATING, UPDATING, { LastUpdateStatus: 'Successful' });

    const { status } = await aResource().create(task);

    const reads = world.aws.actions.filter((action) => READS_FUNCTION.test(action));
    expect([status, reads.length, world.states]).toEqual(['SUCCESS', 3, ['ended']]);
  });

  test.each([
    [UPDATING, 'The update of Seed is still in progress, so Lambda would run the previous code'],
    [{ LastUpdateStatus: 'Failed', LastUpdateStatusReason: 'No such image' }, 'previous code: No such image'],
  ])('the job fails without running if the update stays %j', async (status, cause) => {
    respondWith(status);

    const { reason } = await aResource().create(aTask(anInvocation(), { timeoutSeconds: 30 }));

    expect([reason, world.states]).toEqual([expect.stringContaining(cause), []]);
  });

  test.each([
    ['STANDARD', 'SUCCESS', ['ended']],
    ['EXPRESS', 'FAILED', []],
  ])('if that cannot be determined in mode %s, the result is %s', async (Mode, status, states) => {
    const stack = { StackStatus: 'CREATE_IN_PROGRESS', DeploymentConfig: { Mode } };
    world.intercept = ({ action }) => {
      if (action === 'DescribeStacks') return { Stacks: { member: stack } };
      return READS_FUNCTION.test(action) ? DENIED : undefined;
    };

    expect([(await aResource().create(aTask(anInvocation()))).status, world.states]).toEqual([status, states]);
  });
});

test.each<[Container, string]>([
  [{ name: 'proxy', exitCode: 1 }, 'FAILED'],
  [{ name: 'proxy', exitCode: 137, reason: 'OutOfMemoryError: Container killed due to memory usage' }, 'FAILED'],
  [{ name: 'proxy', exitCode: 137 }, 'SUCCESS'],
  [{ name: 'proxy', exitCode: 143 }, 'SUCCESS'],
  [{ name: 'proxy', exitCode: 0 }, 'SUCCESS'],
  [{ name: 'not-essential', exitCode: 1 }, 'SUCCESS'],
])('a job that exits with 0 beside the sidecar %j: %s', async (sidecar, status) => {
  world.play({ task: { containers: [{ name: 'app', exitCode: 0 }, sidecar] } });

  const response = await aResource().create(aTask(aContainer(), { essentialSidecars: ['proxy'] }));

  expect(response.status).toBe(status);
  if (status === 'FAILED') expect(response.reason).toMatch(/Container "proxy" exited .* It is essential/);
});

describe('if CodeBuild retries a build', () => {
  const arn = 'arn:aws:codebuild:eu-west-1:123456789012:build/site:retry';
  const playRetry = (retry: Course, first: Build = {}): Build => {
    const build: Build = {
      buildStatus: 'FAILED',
      autoRetryConfig: { autoRetryLimit: 1, nextAutoRetry: arn },
      ...first,
    };
    world.services.start({ action: 'StartBuild', id: 'site:retry', request: '{}' }, retry);
    world.play({ build });
    return build;
  };

  test.each([
    ['SUCCEEDED', 'SUCCESS'],
    ['FAILED', 'FAILED'],
  ] as const)('the last attempt counts: %s', async (buildStatus, status) => {
    const autoRetryConfig = { autoRetryLimit: 1, autoRetryNumber: 1 };
    playRetry({ build: { buildStatus, autoRetryConfig, endTime: new Date() } });

    const response = await aResource().create(aTask(aBuild()));

    expect([response.status, world.states]).toEqual([status, ['ended', 'ended']]);
  });

  test('a failure does not count until its retry has had time to appear', async () => {
    const first = playRetry({}, { endTime: new Date(), autoRetryConfig: { autoRetryLimit: 1 } });
    world.intercept = () => {
      if (world.aws.calls.length > 4) first.autoRetryConfig = { autoRetryLimit: 1, nextAutoRetry: arn };
      return undefined;
    };

    expect(await aResource().create(aTask(aBuild()))).toMatchObject({ status: 'SUCCESS' });
  });

  test('a timeout stops the attempt that is running', async () => {
    playRetry(ENDLESS);

    await aResource({ rollback: false }).create(aTask(aBuild(), { timeoutSeconds: 30 }));

    expect(world.states).toEqual(['stopped', 'ended']);
  });
});

test.each([
  ['DELETE_IN_PROGRESS', ['ended']],
  ['ROLLBACK_IN_PROGRESS', ['ended']],
  ['DELETE_FAILED', ['ended']],
  ['ROLLBACK_FAILED', ['ended']],
  ['DELETE_COMPLETE', ['ended']],
  ['UPDATE_IN_PROGRESS', []],
  ['UPDATE_COMPLETE_CLEANUP_IN_PROGRESS', []],
  ['UPDATE_ROLLBACK_COMPLETE_CLEANUP_IN_PROGRESS', []],
])('onDestroy in a nested stack that is deleted follows the root stack: %s', async (StackStatus, states) => {
  const nested = { StackStatus: 'DELETE_IN_PROGRESS', RootId: 'root' };
  world.intercept = ({ action, parameters }) =>
    action === 'DescribeStacks'
      ? { Stacks: { member: parameters.StackName === 'root' ? { StackStatus } : nested } }
      : undefined;
  const resource = aResource();
  await resource.create(aTask(aBuild(), { runs: 'destroy' }));

  expect([(await resource.delete()).status, world.states]).toEqual(['SUCCESS', states]);
});

test('onDestroy in a nested stack that is deleted by itself fails, and names the option that skips it', async () => {
  const [root, nested] = [{ StackStatus: 'UPDATE_COMPLETE' }, { StackStatus: 'DELETE_IN_PROGRESS', RootId: 'root' }];
  world.intercept = ({ action, parameters }) =>
    action === 'DescribeStacks' ? { Stacks: { member: parameters.StackName === 'root' ? root : nested } } : undefined;
  const resource = aResource();
  await resource.create(aTask(aBuild(), { runs: 'destroy' }));

  const { reason } = await resource.delete();

  expect(reason).toMatch(/onDestroy has not run.* Delete the stack again.* --retain-resources Resource\./);
  expect(world.states).toEqual([]);
});
