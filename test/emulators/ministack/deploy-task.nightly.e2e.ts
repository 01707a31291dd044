/**
 * Takes the four kinds of `DeployTask` through the lifecycle of one stack, with the bundle that ships. Each test
 * continues with the stack of the one before.
 *
 * - local/ serves CloudFormation and runs the library's functions, because the emulator cannot deliver pending
 *   responses.
 * - The emulator runs the jobs' function and state machines.
 * - Without Docker, the emulator's builds succeed at once. So test/support/fakes/jobs serves their failure and timeout.
 * - Without Docker, the emulator's tasks never end. So test/support/fakes/jobs serves ECS and its logs, except for the
 *   timeout.
 * - support/job-permissions.ts checks each call against the stack's policies.
 */
import { ECS } from '@aws-sdk/client-ecs';
import { SFN } from '@aws-sdk/client-sfn';
import { JobLab, type Service } from './support/job-lab';
import type { Call } from './support/job-permissions';
import { succeeded, type StackResult } from '../../../local';

let lab: JobLab;
beforeAll(async () => {
  lab = await JobLab.start();
});
afterAll(async () => lab.stop());

/** The number of calls before the current test. */
let earlier = 0;
beforeEach(() => {
  earlier = lab.calls.length;
  fake(['ecs', 'logs']);
  lab.fakes.chooseCourse = () => ({});
});
afterEach(() => expect(lab.denied.splice(0)).toEqual([]));

function fake(services: readonly Service[]): void {
  lab.faked = services;
}

const listCalls = (actions: RegExp): Call[] => lab.calls.slice(earlier).filter(({ action }) => actions.test(action));

/** Each job that this test has started, with its mode. */
function listStarts(): string[] {
  const describeStart = ({ action, parameters }: Call): string => {
    const kind = parameters.input?.includes('functionArn') ? 'Invoke' : action;
    return `${kind} ${/"(succeed|fail|hang|destroy)\\?"/.exec(JSON.stringify(parameters))?.[1]}`;
  };
  return listCalls(/^(?:RunTask|Start)/)
    .map(describeStart)
    .sort();
}

const eachKind = (mode: string): string[] =>
  ['Invoke', 'RunTask', 'StartBuild', 'StartExecution'].map((kind) => `${kind} ${mode}`);
const outputsOf = (version: string) => ({ FunctionVersion: version, StateMachineVersion: version });

/** The failure reason of each task, by its construct ID. */
function readReasons({ events }: StackResult): Record<string, string | undefined> {
  const failed = events.filter(({ type, status }) => type === 'Custom::DeployTask' && status === 'UPDATE_FAILED');
  return Object.fromEntries(failed.map(({ logicalId, reason }) => [logicalId.replace(/[0-9A-F]{8}$/, ''), reason]));
}

test('the creation runs each job once', async () => {
  const { outputs } = succeeded(await lab.deploy({ version: 'v1' }));

  expect([listStarts(), outputs]).toEqual([eachKind('succeed'), outputsOf('v1')]);
});

test('an unchanged deployment runs nothing', async () => {
  const { events } = succeeded(await lab.deploy({ version: 'v1' }));

  expect([events, listCalls(/^/)]).toEqual([[], []]);
});

test('new code, a new definition, a new image and a new buildspec each run once', async () => {
  const { outputs } = succeeded(await lab.deploy({ version: 'v2' }));

  expect([listStarts(), outputs]).toEqual([eachKind('succeed'), outputsOf('v2')]);
});

test('a failing job fails the deployment with its cause, and the rollback runs nothing', async () => {
  fake(['ecs', 'logs', 'codebuild']);
  lab.fakes.chooseCourse = () => ({
    task: { containers: [{ name: 'app', exitCode: 1 }] },
    log: ['migrating', 'column "sku" already exists'],
    build: { buildStatus: 'FAILED', phases: [{ phaseType: 'BUILD', phaseStatus: 'FAILED' }] },
  });

  const result = await lab.deploy({ version: 'v2', mode: 'fail' });

  expect(readReasons(result)).toEqual({
    Function: expect.stringMatching(/The function failed: [\w.]+: no such table. See https:\S+Seed /),
    StateMachine: expect.stringContaining('The execution failed: Import.Empty: No rows. See https:'),
    Container: expect.stringContaining('Container "app" exited with 1: column "sku" already exists. See https:'),
    Build: expect.stringContaining('The build failed in phase BUILD. See https:'),
  });
  expect(result).toMatchObject({ status: 'UPDATE_ROLLBACK_COMPLETE', outputs: outputsOf('v2') });
  expect(listStarts()).toEqual(eachKind('fail'));
});

test('after a sibling has failed, the rollback runs nothing and restores the outputs', async () => {
  const result = await lab.deploy({ version: 'v3', hasSibling: true });

  expect(result).toMatchObject({ status: 'UPDATE_ROLLBACK_COMPLETE', reason: 'no capacity', outputs: outputsOf('v2') });
  expect(listStarts()).toEqual(eachKind('succeed'));
});

test('a timeout stops each job', async () => {
  fake(['codebuild']);
  lab.fakes.chooseCourse = () => ({ polls: Infinity });

  const result = await lab.deploy({ version: 'v4', mode: 'hang' });

  const stopped = expect.stringContaining('did not finish in 2.0 s, and was stopped');
  const abandoned = expect.stringContaining('did not finish in 2.0 s, and may run until its own timeout');
  expect(readReasons(result)).toEqual({
    Function: abandoned,
    StateMachine: stopped,
    Container: stopped,
    Build: stopped,
  });
  expect([result.status, listStarts()]).toEqual(['UPDATE_ROLLBACK_COMPLETE', eachKind('hang')]);
  expect(listCalls(/^Stop/)).toHaveLength(4);
  // The emulator changes the status of a stopped execution if its function fails later, so the history counts.
  for (const { parameters } of listCalls(/^StopExecution/)) {
    const { events } = await new SFN().getExecutionHistory({ executionArn: parameters.executionArn });
    expect(events).toContainEqual(expect.objectContaining({ type: 'ExecutionAborted' }));
  }
  const { cluster, task } = listCalls(/^StopTask/)[0]?.parameters ?? {};
  expect(await new ECS().describeTasks({ cluster, tasks: [task] })).toMatchObject({
    tasks: [{ lastStatus: 'STOPPED' }],
  });
  expect(lab.fakes.jobs.at(-1)).toMatchObject({ start: { action: 'StartBuild' }, state: 'stopped' });
});

test('the policies deny the jobs of others', () => {
  const stateMachineArn = 'arn:aws:states:us-east-1:000000000000:stateMachine:Other';
  const cluster = 'arn:aws:ecs:us-east-1:000000000000:cluster/other';
  const calls = [
    { action: 'StartExecution', parameters: { stateMachineArn } },
    {
      action: 'StopExecution',
      parameters: { executionArn: 'arn:aws:states:us-east-1:000000000000:execution:Import:1' },
    },
    { action: 'StopTask', parameters: { cluster, task: 'arn:aws:ecs:us-east-1:000000000000:task/other/1' } },
    { action: 'StartBuild', parameters: { projectName: 'other' } },
  ];

  expect(calls.flatMap((call) => lab.permissions.listDenied(call))).toHaveLength(calls.length);
});

test('the deletion runs only onDestroy', async () => {
  succeeded(await lab.cloudFormation.destroy());

  expect(listStarts()).toEqual(eachKind('destroy'));
});

test('these steps have made every kind of call, so each was checked against the policies', () => {
  const actions = new Set(lab.calls.map(({ action }) => action));
  actions.delete('DescribeStacks');

  expect([...actions].sort()).toEqual([
    ...[
      'BatchGetBuilds',
      'DescribeExecution',
      'DescribeTasks',
      'GetLogEvents',
      'ListBuildsForProject',
      'ListExecutions',
    ],
    ...['ListTasks', 'RunTask', 'StartBuild', 'StartExecution', 'StopBuild', 'StopExecution', 'StopTask'],
  ]);
});
