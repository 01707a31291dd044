/** What a stack's events show when a job fails. All services are the fakes in test/support/fakes/jobs. */
import type { Build } from '@aws-sdk/client-codebuild';
import type { Task } from '@aws-sdk/client-ecs';
import {
  aBuild,
  aContainer,
  anExecution,
  anInvocation,
  aResource,
  aTask,
  DENIED,
  FAILING,
  LOG,
  useWorld,
} from './support';
import type { SentJob } from '../../../src/wire/deploy-task';
import type { Course } from '../../support/fakes/jobs';
import { LOST_HOST, OUT_OF_MEMORY } from '../../support/fakes/jobs/faults';

const world = useWorld();

/** Returns the reason, without what CloudFormation and the runtime add to it. */
async function fail(job: SentJob, course: Course): Promise<string> {
  world.play(course);
  const { status, reason = '' } = await aResource().create(aTask(job));
  expect(status).toBe('FAILED');
  return reason.replace(/^.*Message returned: /, '');
}

const readCause = (reason: string): string => reason.replace(/[.]? See https:.*/s, '');
const readLink = (reason: string): string | undefined => /See (https:\S+)/.exec(reason)?.[1];
const failExecution = (error: string | undefined, cause: unknown): Course => ({
  execution: { status: 'FAILED', error, cause: typeof cause === 'string' ? cause : JSON.stringify(cause) },
});

describe('a task', () => {
  const app = (exitCode?: number, reason?: string) => ({ name: 'app', exitCode, reason });
  const PULL = 'CannotPullContainerError: pull image manifest has been retried 5 time(s)';

  test.each<[string, Task, string]>([
    ['an exit code', { containers: [app(3)] }, 'Container "app" exited with 3'],
    [
      'too little memory',
      { containers: [app(137, 'OutOfMemoryError: Container killed due to memory usage')] },
      'Container "app" exited with 137 (OutOfMemoryError: Container killed due to memory usage)',
    ],
    [
      'too little memory, although the container exits with 0',
      { ...OUT_OF_MEMORY.task },
      'Container "app" exited with 0 (OutOfMemoryError: Container killed due to memory usage). One of its processes ' +
        'was killed, so the job may be incomplete. Give the container more memory',
    ],
    ['a lost host', { ...LOST_HOST.task }, 'The task was stopped: Host EC2 (instance i-1) terminated'],
    [
      'a host that is lost before the task is reported as running',
      { ...LOST_HOST.task, startedAt: undefined, containers: [{ ...app(undefined, 'Agent lost'), runtimeId: '1' }] },
      'The task was stopped: Host EC2 (instance i-1) terminated. Container "app" has no exit code (Agent lost)',
    ],
    [
      'a container that was created, but could not start',
      {
        stopCode: 'TaskFailedToStart',
        stoppedReason: 'Task failed to start',
        containers: [{ ...app(undefined, 'CannotStartContainerError'), runtimeId: '1' }],
      },
      'The task did not start: Task failed to start. Container "app" did not start (CannotStartContainerError)',
    ],
    [
      'an image that cannot be pulled',
      { stopCode: 'TaskFailedToStart', stoppedReason: PULL, containers: [app()] },
      `The task did not start: ${PULL}`,
    ],
    [
      'a Spot interruption, although the container exits with 0',
      { stopCode: 'SpotInterruption', stoppedReason: 'Your Spot Task was interrupted.' },
      'The task was stopped: Your Spot Task was interrupted. Container "app" exited with 0',
    ],
    [
      'a stop by a user, although the container exits with 0',
      { stopCode: 'UserInitiated', stoppedReason: 'Task stopped by user' },
      'The task was stopped: Task stopped by user. Container "app" exited with 0',
    ],
    [
      'a sidecar that has crashed',
      { containers: [app(143), { name: 'proxy', exitCode: 2 }, { name: 'logs', exitCode: 137 }] },
      'Container "proxy" exited with 2. Container "app" exited with 143',
    ],
    [
      'a sidecar that has failed before the container started',
      {
        stopCode: 'TaskFailedToStart',
        stoppedReason: 'Task failed to start',
        containers: [app(), { name: 'init', exitCode: 1 }],
      },
      'The task did not start: Task failed to start. Container "init" exited with 1',
    ],
  ])('reports %s', async (_, task, cause) => {
    expect(readCause(await fail(aContainer(), { task }))).toBe(cause);
  });

  test('succeeds whatever its sidecars exit with', async () => {
    world.play({ task: { containers: [{ name: 'proxy', exitCode: 1 }, app(0)] } });

    expect(await aResource().create(aTask(aContainer()))).toMatchObject({ status: 'SUCCESS' });
  });

  test('reports why it cannot be placed, once for all instances', async () => {
    const failures = [{ reason: 'RESOURCE:MEMORY' }, { reason: 'RESOURCE:MEMORY' }, { reason: 'AGENT', detail: 'off' }];

    expect(await fail(aContainer(), { failures })).toContain(
      'ECS could not place the task: RESOURCE:MEMORY, AGENT (off)',
    );
  });

  test('shows its log only on request', async () => {
    const course = { ...FAILING, log: ['connecting', 'migrating', 'column "sku" already exists'] };

    expect(await fail(aContainer({ log: LOG }), course)).not.toContain('sku');
    expect(world.aws.actions).not.toContain('GetLogEvents');
    const reason = await fail(aContainer({ log: { ...LOG, lines: 2, region: 'us-west-2' } }), course);

    expect(readCause(reason)).toMatch(/^Container "app" exited with 1: migrating\s+column "sku" already exists$/);
    expect(world.aws.calls.find(({ action }) => action === 'GetLogEvents')).toMatchObject({
      region: 'us-west-2',
      parameters: { logGroupName: '/shop/app', logStreamName: expect.stringMatching(/^web\/app\/\w{32}$/) },
    });
  });

  test('reports its exit code if its log is empty or cannot be read', async () => {
    const job = aContainer({ log: { ...LOG, lines: 2 } });

    expect(readCause(await fail(job, { ...FAILING, log: [] }))).toBe('Container "app" exited with 1');
    world.intercept = ({ action }) => (action === 'GetLogEvents' ? DENIED : undefined);
    expect(await fail(job, FAILING)).toMatch(/exited with 1: its log cannot be read .*No identity-based policy/);
  });

  test('keeps the exit code, the last line and the link if its log lines are long', async () => {
    const log = ['ü'.repeat(5_000), `${'x'.repeat(5_000)} the end`];

    const reason = await fail(aContainer({ log: { ...LOG, lines: 2 } }), { ...FAILING, log });

    expect(reason).toMatch(/exited with 1: ü.* the end. See https:\S+\$252F\w{32}\s/s);
  });
});

test.each<[Build, string]>([
  [
    {
      buildStatus: 'FAILED',
      phases: [
        { phaseType: 'INSTALL', phaseStatus: 'SUCCEEDED', contexts: [{ statusCode: '', message: '' }] },
        {
          phaseType: 'BUILD',
          phaseStatus: 'FAILED',
          contexts: [{ statusCode: 'COMMAND_EXECUTION_ERROR', message: 'exit status 2' }],
        },
        { phaseType: 'POST_BUILD', phaseStatus: 'FAILED', contexts: [{ message: 'no dist folder' }] },
        { phaseType: 'COMPLETED' },
      ],
    },
    'The build failed in phase BUILD: exit status 2',
  ],
  [
    {
      buildStatus: 'FAULT',
      phases: [{ phaseType: 'PROVISIONING', phaseStatus: 'FAULT', contexts: [{ statusCode: 'ACCESS_DENIED' }] }],
    },
    'The build failed in phase PROVISIONING: ACCESS_DENIED',
  ],
  [
    { buildStatus: 'TIMED_OUT', phases: [{ phaseType: 'BUILD', phaseStatus: 'TIMED_OUT' }] },
    'The build timed out in phase BUILD',
  ],
  [{ buildStatus: 'STOPPED' }, 'The build was stopped'],
])('a build reports the first phase that failed: %#', async (build, cause) => {
  expect(readCause(await fail(aBuild(), { build }))).toBe(cause);
});

describe('an execution', () => {
  const THROWN = { errorType: 'TypeError', errorMessage: 'no such table', trace: ['at seed (/var/task/index.js:3:9)'] };
  const Input = '{"customer":"Ada"}';

  test("reports a function's error without its stack trace", async () => {
    const reason = await fail(anInvocation(), failExecution('TypeError', THROWN));

    expect(readCause(reason)).toBe('The function failed: TypeError: no such table');
  });

  test.each<[string, Course, string]>([
    ['a Fail state', failExecution('Import.Empty', 'No rows'), 'failed: Import.Empty: No rows'],
    ['a Fail state without details', failExecution(undefined, undefined), 'failed'],
    ['its own timeout', { execution: { status: 'TIMED_OUT' } }, 'timed out'],
    ['a stop', { execution: { status: 'ABORTED', cause: 'By hand' } }, 'was stopped: By hand'],
    [
      'a nested execution',
      failExecution('States.TaskFailed', { Input, Error: 'TypeError', Cause: JSON.stringify(THROWN) }),
      'failed: States.TaskFailed: no such table',
    ],
    [
      'a task that it has run',
      failExecution('States.TaskFailed', { Overrides: { Input }, StoppedReason: 'Essential container in task exited' }),
      'failed: States.TaskFailed: Essential container in task exited',
    ],
    ['an unknown response', failExecution('States.TaskFailed', { Build: { Input } }), 'failed: States.TaskFailed'],
    [
      'a missing field',
      failExecution('States.Runtime', `The JSONPath '$.id' could not be found in the input '${Input}'`),
      "failed: States.Runtime: The JSONPath '$.id' could not be found in the input …",
    ],
    [
      'a missing field of a list',
      failExecution('States.Runtime', `The JSONPath '$.id' could not be found in the input '[4711, "Ada"]'`),
      "failed: States.Runtime: The JSONPath '$.id' could not be found in the input …",
    ],
    [
      'a missing field of a string',
      failExecution('States.Runtime', `The JSONPath '$.id' could not be found in the input '"Ada"'`),
      "failed: States.Runtime: The JSONPath '$.id' could not be found in the input …",
    ],
    [
      'a message that contains a stack trace',
      failExecution('Error', {
        errorMessage: 'Error: no such table\n    at seed (/var/task/index.js:3:9)\n    at run',
      }),
      'failed: Error: Error: no such table',
    ],
  ])('reports %s, but no data', async (_, course, cause) => {
    expect(readCause(await fail(anExecution(), course))).toBe(`The execution ${cause}`);
  });

  test('of an imported Express workflow fails with the fix', async () => {
    const executionArn = 'arn:aws:states:eu-west-1:123456789012:express:Import:name:id';
    world.intercept = ({ action }) => (action === 'StartExecution' ? { executionArn } : undefined);

    const reason = await fail(anExecution(), {});

    expect(reason).toContain('Use a Standard workflow');
    expect(reason).not.toContain('could not be started');
  });
});

test.each([
  'cannot reach postgres://admin:hunter2@db:5432/shop',
  'cannot reach redis://:p@ss-hunter2@cache',
  'Server=db;User Id=sa;Password=hunter2;',
  "host=db password='two hunter2'",
  'Error while executing command: PGPASSWORD=hunter2 psql',
  'Error while executing command: DB_PASSWORD="hunter2" ./migrate',
  'Error while executing command: liquibase --password hunter2 update',
  'invalid options: {"host":"db","password":"hunter2"}',
  "invalid options: { host: 'db', password: 'hunter2' }",
])('a reason masks the password in: %s', async (message) => {
  const phases = [{ phaseType: 'BUILD', phaseStatus: 'FAILED', contexts: [{ message }] }] satisfies Build['phases'];

  const reasons = [
    await fail(aContainer({ log: { ...LOG, lines: 1 } }), { ...FAILING, log: [message] }),
    await fail(aBuild(), { build: { buildStatus: 'FAILED', phases } }),
    await fail(anInvocation(), failExecution('Error', { errorMessage: message })),
  ];

  for (const reason of reasons) expect(reason).toContain('****');
  expect(reasons.join()).not.toContain('hunter2');
});

test('a message about a password stays readable', async () => {
  const errorMessage = 'password authentication failed for user "app" (using password: YES)';

  expect(await fail(anInvocation(), failExecution('Error', { errorMessage }))).toContain(errorMessage);
});

test('invalid properties are named, but their values are not shown', async () => {
  const { reason } = await aResource().create({ ...aTask(aBuild()), runs: 'hunter2' });

  expect(reason).toContain('The properties are invalid: runs must be');
  expect(reason).not.toContain('hunter2');
});

describe('the link', () => {
  const CONSOLE = 'https://eu-west-1.console.aws.amazon.com';
  const LOGS = `${CONSOLE}/cloudwatch/home?region=eu-west-1#logsV2:log-groups/log-group`;
  const NEVER_STARTED: Course = { task: { stopCode: 'TaskFailedToStart', containers: [{ name: 'app' }] } };

  test.each<[string, SentJob, Course, string]>([
    ["a container's log", aContainer({ log: LOG }), FAILING, `${LOGS}/$252Fshop$252Fapp/log-events/web$252Fapp$252FID`],
    [
      'the log of a container whose host was lost',
      aContainer({ log: LOG }),
      LOST_HOST,
      `${LOGS}/$252Fshop$252Fapp/log-events/web$252Fapp$252FID`,
    ],
    ['a task without a log', aContainer(), FAILING, `${CONSOLE}/ecs/v2/clusters/shop/tasks/ID?region=eu-west-1`],
    [
      'a task that never started',
      aContainer({ log: LOG }),
      NEVER_STARTED,
      `${CONSOLE}/ecs/v2/clusters/shop/tasks/ID?region=eu-west-1`,
    ],
    ["a build's log", aBuild(), FAILING, `${LOGS}/$252Faws$252Fcodebuild$252Fsite/log-events/ID`],
    [
      'a build without a log',
      aBuild(),
      { build: { buildStatus: 'FAULT', logs: {} } },
      `${CONSOLE}/codesuite/codebuild/projects/site/build/site%3AID?region=eu-west-1`,
    ],
    [
      'an execution',
      anExecution(),
      FAILING,
      `${CONSOLE}/states/home?region=eu-west-1#/v2/executions/details/arn:aws:states:eu-west-1:123456789012:execution:Import:ID`,
    ],
    ["a function's log", { ...anInvocation(), settings: { logGroup: '/seed' } }, FAILING, `${LOGS}/$252Fseed`],
    [
      'an imported function',
      anInvocation(),
      FAILING,
      `${CONSOLE}/lambda/home?region=eu-west-1#/functions/Seed?tab=monitoring`,
    ],
  ])('leads to %s', async (_, job, course, link) => {
    const reason = await fail(job, course);

    const id = world.services.jobs[0]?.start.id.split(/[:/]/).at(-1) ?? '';
    expect(readLink(reason)).toBe(link.replace('ID', id));
  });

  test.each([
    ['cn-north-1', 'console.amazonaws.cn'],
    ['us-gov-west-1', 'console.amazonaws-us-gov.com'],
    ['eusc-de-east-1', 'console.amazonaws-eusc.eu'],
  ])('in %s leads to %s', async (region, host) => {
    process.env.AWS_REGION = region;
    const execution = {
      ...anExecution(),
      stateMachineArn: `arn:aws:states:${region}:123456789012:stateMachine:Import`,
    };

    for (const job of [aContainer(), aBuild(), execution]) {
      const link = new URL(readLink(await fail(job, FAILING)) ?? '');
      expect([link.host, link.searchParams.get('region')]).toEqual([host, region]);
    }
  });
});

test("a function's error is reported with its cause, whose password is masked", async () => {
  const cause = {
    errorType: 'NpgsqlException',
    errorMessage: 'No route to Host=db;Password=hunter2',
    stackTrace: ['at X'],
  };
  const error = { errorType: 'DbUpdateException', errorMessage: 'See the inner exception.', cause };

  expect(readCause(await fail(anInvocation(), failExecution(error.errorType, error)))).toMatch(
    /: DbUpdateException: See the inner exception; caused by: No route to Host=db;Password=[*]{4} [(]NpgsqlException[)]$/,
  );
});
