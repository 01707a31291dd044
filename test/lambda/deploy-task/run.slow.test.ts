/** How one job is started, watched and stopped. All services are the fakes in test/support/fakes/jobs. */
import {
  aBuild,
  aContainer,
  anExecution,
  anInvocation,
  aResource,
  aTask,
  BUILD,
  DENIED,
  ENDLESS,
  EXECUTION,
  FAILING,
  INVOCATION,
  KINDS,
  useWorld,
} from './support';
import { succeeded } from '../../../local';
import { STOP_RESERVE_SECONDS, type SentJob } from '../../../src/wire/deploy-task';

const world = useWorld();

const countCalls = (action: string): number => world.aws.actions.filter((one) => one === action).length;
const DESCRIBE = /^(?:DescribeTasks|BatchGetBuilds|DescribeExecution)$/;

/** Responds in place of the service to the first calls that match. */
function interceptFirst(count: number, actions: RegExp, response: object): void {
  let left = count;
  world.intercept = ({ action }) => (actions.test(action) && (left -= 1) >= 0 ? response : undefined);
}

describe('the request to the service', () => {
  async function start(job: SentJob): Promise<Record<string, unknown>> {
    succeeded(await aResource().create(aTask(job)));
    return JSON.parse(world.services.jobs[0]?.start.request ?? '');
  }

  test.each([
    [7, '7'],
    [0, '0'],
    [false, 'false'],
    ['7', '7'],
    ['up', 'up'],
    [{ step: 7 }, { step: 7 }],
  ])('of a function has the payload %j as %j, which Step Functions accepts', async (input, payload) => {
    const request = await start({ ...anInvocation(), input });

    expect(JSON.parse(String(request.input)).payload).toEqual(payload);
  });

  test('of a task has its command, environment, network and capacity', async () => {
    const network = { subnets: ['subnet-1'], securityGroups: ['sg-1'], assignPublicIp: 'DISABLED' } as const;
    const capacityProviderStrategy = [{ capacityProvider: 'FARGATE_SPOT', weight: 2 }];
    const job = aContainer({ network, capacityProviderStrategy, platformVersion: '1.4.0' });

    expect(await start({ ...job, environment: { PORT: '80' } })).toEqual({
      cluster: job.settings.cluster,
      taskDefinition: job.taskDefinition,
      platformVersion: '1.4.0',
      capacityProviderStrategy,
      networkConfiguration: { awsvpcConfiguration: network },
      overrides: {
        containerOverrides: [{ name: 'app', command: ['migrate', 'v1'], environment: [{ name: 'PORT', value: '80' }] }],
      },
      propagateTags: 'TASK_DEFINITION',
      startedBy: expect.stringMatching(/^[\w-]{1,36}$/),
      clientToken: expect.stringMatching(/^\w{1,64}$/),
    });
  });

  test('of a build has its source version and environment', async () => {
    expect(await start({ ...aBuild(), sourceVersion: 'main' })).toMatchObject({
      projectName: 'site',
      sourceVersion: 'main',
      environmentVariablesOverride: expect.arrayContaining([{ name: 'VERSION', value: 'v1', type: 'PLAINTEXT' }]),
    });
  });

  test.each([[{ count: 3, dry: false, id: '7', tags: [] }], [[1, 2]], ['all'], [0]])(
    'of an execution has the types of its input: %j',
    async (input) => {
      expect(await start({ ...anExecution(), input })).toMatchObject({ input: JSON.stringify(input) });
    },
  );

  test('of a function names it beside its payload', async () => {
    const job = { ...anInvocation(), input: undefined };

    expect(await start(job)).toMatchObject({ input: JSON.stringify({ functionArn: job.functionArn, payload: {} }) });
  });
});

describe.each(KINDS)('$name', ({ job, start }) => {
  test('is waited for until it ends', async () => {
    world.play({ polls: 5 });

    succeeded(await aResource().create(aTask(job())));

    expect(world.states).toEqual(['ended']);
  });

  test('starts once if every request is delivered twice', async () => {
    const resource = aResource({ deliverTwice: true });

    succeeded(await resource.create(aTask(job('v1'))));
    succeeded(await resource.update(aTask(job('v2'))));

    expect([countCalls(start), world.states]).toEqual([4, ['ended', 'ended']]);
  });

  test('starts once if the response to its start is lost', async () => {
    world.intercept = (call) => {
      if (call.action !== start || countCalls(start) > 1) return undefined;
      world.services.respond(call);
      return { raw: '{}', status: 500 };
    };

    succeeded(await aResource().create(aTask(job())));

    expect([countCalls(start), world.states]).toEqual([2, ['ended']]);
  });

  test('starts again when a failed deployment is retried', async () => {
    const resource = aResource({ rollback: false });
    world.play(FAILING);
    await resource.create(aTask(job()));
    world.play({});

    succeeded(await resource.create(aTask(job())));

    expect(world.states).toEqual(['ended', 'ended']);
  });

  test.each([new RegExp(start), DESCRIBE, /DescribeStacks/])('waits for the permission for %s', async (actions) => {
    const resource = aResource();
    succeeded(await resource.create(aTask(job('v1'))));
    interceptFirst(4, actions, DENIED);

    succeeded(await resource.update(aTask(job('v2'))));

    expect(world.states).toEqual(['ended', 'ended']);
  });

  test('reports a permission that never arrives', async () => {
    interceptFirst(Infinity, new RegExp(start), DENIED);

    const { reason, rollback } = await aResource().create(aTask(job()));

    expect(reason).toMatch(/could not be started.*No identity-based policy/);
    expect(rollback?.status).toBe('SUCCESS');
  });

  test('may be unknown to its service just after the start', async () => {
    world.play({ missing: 5 });

    expect(await aResource().create(aTask(job()))).toMatchObject({ status: 'SUCCESS' });
  });

  test('fails if its service never reports it', async () => {
    world.play({ missing: Infinity });

    expect((await aResource().create(aTask(job()))).reason).toContain('cannot be found any more');
  });

  test.each([1, 60])('is stopped after a timeout of %d seconds, before the response', async (timeoutSeconds) => {
    world.play(ENDLESS);
    const resource = aResource({ rollback: false, serviceTimeout: timeoutSeconds + STOP_RESERVE_SECONDS });

    const { reason } = await resource.create(aTask(job(), { timeoutSeconds }));

    expect(reason).toMatch(/did not finish in .* Increase the DeployTask's timeout. See https:/);
    expect(world.states).toEqual(['stopped']);
  });
});

test('the last poll of the hour stops the job, and does not suggest a longer timeout', async () => {
  world.play(ENDLESS);

  const { reason } = await aResource({ rollback: false }).create(aTask(aContainer()));

  expect(reason).toContain('The task did not finish in 59.0 min, and was stopped. CloudFormation waits for one hour');
  expect(world.states).toEqual(['stopped']);
});

test('a timeout does not claim to have stopped a function, or a job whose stop was denied', async () => {
  world.play(ENDLESS);
  const timeOut = async (job: SentJob) => aResource().create(aTask(job, { timeoutSeconds: 1 }));

  expect((await timeOut(anInvocation())).reason).toContain('may run until its own timeout');
  interceptFirst(Infinity, /StopTask/, DENIED);
  expect(await timeOut(aContainer())).toMatchObject({
    reason: expect.stringContaining('could not be stopped'),
    rollback: { status: 'SUCCESS' },
  });
});

test('a job that has succeeded by its first poll after the timeout counts', async () => {
  world.play({ polls: 0 });

  expect(await aResource().create(aTask(aBuild(), { timeoutSeconds: 1 }))).toMatchObject({ status: 'SUCCESS' });
});

describe('in a cluster without instances', () => {
  const EMPTY = { error: 'InvalidParameterException', message: 'No Container Instances were found in your cluster.' };

  test('a task starts once one has registered', async () => {
    interceptFirst(3, /RunTask/, EMPTY);

    expect(await aResource().create(aTask(aContainer()))).toMatchObject({ status: 'SUCCESS' });
  });

  test('the task fails with the fix if none does', async () => {
    interceptFirst(Infinity, /RunTask/, EMPTY);

    const { reason } = await aResource().create(aTask(aContainer(), { timeoutSeconds: 60 }));

    expect(reason).toMatch(/Add capacity to the cluster.*No Container Instances/);
  });
});

test('a task starts once ECS can assume its new role', async () => {
  interceptFirst(3, /RunTask/, { error: 'ClientException', message: "ECS was unable to assume the role 'app'" });

  expect(await aResource().create(aTask(aContainer()))).toMatchObject({ status: 'SUCCESS' });
});

test.each([
  { error: 'AccessDeniedException', message: 'with an explicit deny in a service control policy' },
  { error: 'InvalidParameterException', message: 'Override for container named web is not a container' },
])('a start is not retried after: $message', async (response) => {
  interceptFirst(Infinity, /RunTask/, response);

  const { reason } = await aResource().create(aTask(aContainer()));

  expect([countCalls('RunTask'), reason]).toEqual([1, expect.stringContaining(response.message)]);
});

describe('if the status of a job cannot be read', () => {
  // The AWS SDK pauses between its attempts for a random share of its backoff.
  beforeEach(() => void jest.spyOn(Math, 'random').mockReturnValue(0));
  afterEach(() => jest.restoreAllMocks());

  test.each([{ raw: '{}', status: 503 }, { error: 'ThrottlingException' }])(
    'for a while, the next poll tries again: %j',
    async (response) => {
      interceptFirst(8, DESCRIBE, response);

      expect(await aResource().create(aTask(aContainer()))).toMatchObject({ status: 'SUCCESS' });
    },
  );

  test('until its timeout, it is stopped', async () => {
    world.play(ENDLESS);
    interceptFirst(Infinity, DESCRIBE, { raw: '{}', status: 503 });

    const { reason } = await aResource({ rollback: false }).create(aTask(aContainer(), { timeoutSeconds: 8 }));

    expect([reason, world.states]).toEqual([
      expect.stringMatching(/status cannot be read, and it was stopped/),
      ['stopping'],
    ]);
  });

  test('because access is denied, it is stopped, also without a rollback', async () => {
    world.play(ENDLESS);
    interceptFirst(Infinity, DESCRIBE, DENIED);

    const { reason } = await aResource({ rollback: false }).create(aTask(aContainer()));

    expect([reason, world.states]).toEqual([expect.stringContaining(DENIED.message), ['stopping']]);
  });
});

test("a changed job does not start without the stack's status, which its rollback does not need", async () => {
  const resource = aResource();
  await resource.create(aTask(aBuild('v1')));
  interceptFirst(Infinity, /DescribeStacks/, { error: 'ValidationError' });

  const { reason, rollback } = await resource.update(aTask(aBuild('v2')));

  expect(reason).toContain("the stack's status cannot be read");
  expect([rollback?.status, world.states]).toEqual(['SUCCESS', ['ended']]);
});

describe('outputs', () => {
  test.each([BUILD, EXECUTION, INVOCATION])('of $name have their declared types', async ({ job, returning }) => {
    world.play(returning?.({ name: 'shop', rows: -1.5, fresh: false, undeclared: 'x' }) ?? {});
    const outputTypes = { name: 'string', rows: 'number', fresh: 'boolean' };

    const { outputs } = succeeded(await aResource().create(aTask(job(), { outputTypes })));

    expect(outputs).toEqual({ name: 'shop', rows: '-1.5', fresh: 'false' });
  });

  test('can be nested fields, lists and empty values', async () => {
    world.play(INVOCATION.returning?.({ schema: { version: 0 }, tables: ['a', 'b'], none: [], note: '' }) ?? {});
    const outputTypes = { 'schema.version': 'number', tables: 'string list', none: 'string list', note: 'string' };

    const { outputs } = succeeded(await aResource().create(aTask(anInvocation(), { outputTypes })));

    expect(outputs).toEqual({ 'schema.version': '0', tables: ['a', 'b'], none: [], note: '' });
  });

  test.each([
    ['string', undefined, 'its result has no "value"'],
    ['string', null, 'its result has no "value"'],
    ['string', ['hunter2'], '"value" in its result is not a string'],
    ['number', 'hunter2', '"value" in its result is not a number'],
    ['number', '', '"value" in its result is not a number'],
    ['boolean', 'hunter2', '"value" in its result is not a boolean'],
    ['string list', 'hunter2', '"value" in its result is not a string list'],
    ['string list', [{ name: 'hunter2' }], '"value" in its result is not a string list'],
  ])('a %s fails the job if it is %j, and the value is not shown', async (type, value, problem) => {
    world.play(EXECUTION.returning?.({ value }) ?? {});

    const { reason } = await aResource().create(aTask(anExecution(), { outputTypes: { value: type } }));

    expect(reason).toContain(`The execution succeeded, but ${problem}.`);
    expect(reason).not.toContain('hunter2');
  });
});
