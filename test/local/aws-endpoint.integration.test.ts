/** The local endpoint for Lambda and Step Functions, called with the AWS SDK's clients. */
import { createServer } from 'node:http';
import { CloudFormation } from '@aws-sdk/client-cloudformation';
import { InvokeCommand, LambdaClient, waitUntilFunctionActiveV2 } from '@aws-sdk/client-lambda';
import { SFN, SFNClient, StartExecutionCommand } from '@aws-sdk/client-sfn';
import { aFunction, aHost } from './lambda/fixture';
import { aSibling, aTemplate, ScriptedCloud } from './support/scripted-cloud';
import { AwsEndpoint } from '../../local/aws-endpoint';
import { respondToQuery } from '../../local/cloudformation/stack/queries';
import { formatAddress, listenOnLoopback } from '../../local/shared/loopback';
import { StepFunctions } from '../../local/step-functions/step-functions';

const { host, seen } = aHost();
const echo = aFunction(
  'exports.handler = async (event, { invokedFunctionArn }) => { if (event.fail) throw new Error("no"); return { event, invokedFunctionArn }; };',
);
const stateMachineArn = 'arn:aws:states:eu-west-1:111122223333:stateMachine:waiter';
const waiterArn = 'arn:aws:states:eu-west-1:111122223333:stateMachine:endless';

const SETTINGS = { region: 'eu-west-1', credentials: { accessKeyId: 'test', secretAccessKey: 'test' } };
let endpoint: AwsEndpoint;
let lambda: LambdaClient;
let sfn: SFN;
let cloudFormation: CloudFormation;
const cloud = new ScriptedCloud(undefined, { failures: ({ logicalId }) => (logicalId === 'Bad' ? 'no' : undefined) });

beforeAll(async () => {
  host.putFunction(echo);
  const stepFunctions = new StepFunctions({
    invoke: async (arn, payload) => host.invoke(arn, payload),
    sleep: async () => new Promise(() => undefined),
  });
  stepFunctions.put(
    waiterArn,
    JSON.stringify({ StartAt: 'W', States: { W: { Type: 'Wait', Seconds: 9, End: true } } }),
  );
  stepFunctions.put(
    stateMachineArn,
    JSON.stringify({ StartAt: 'Ask', States: { Ask: { Type: 'Task', Resource: echo.functionArn, End: true } } }),
  );
  endpoint = await AwsEndpoint.start({
    lambda: host,
    stepFunctions,
    queryStacks: (query) => respondToQuery(query, cloud.stacks),
  });
  lambda = new LambdaClient({ ...SETTINGS, endpoint: endpoint.environment.AWS_ENDPOINT_URL_LAMBDA });
  sfn = new SFN({ ...SETTINGS, endpoint: endpoint.environment.AWS_ENDPOINT_URL_SFN });
  cloudFormation = new CloudFormation({ ...SETTINGS, endpoint: endpoint.environment.AWS_ENDPOINT_URL_SFN });
});
afterAll(() => {
  for (const client of [lambda, sfn, cloudFormation]) client.destroy();
  endpoint.close();
});

test.each([
  ['its name', echo.functionName, undefined, echo.functionArn],
  ['its ARN', echo.functionArn, undefined, echo.functionArn],
  ['the end of its ARN', echo.functionArn.split(':').slice(4).join(':'), undefined, echo.functionArn],
  ['an alias in the ARN', `${echo.functionArn}:live`, undefined, `${echo.functionArn}:live`],
  ['a separate qualifier', echo.functionName, 'live', `${echo.functionArn}:live`],
])('a function is invoked by %s', async (_, FunctionName, Qualifier, invokedFunctionArn) => {
  const { StatusCode, FunctionError, Payload } = await lambda.send(
    new InvokeCommand({ FunctionName, Qualifier, Payload: '{"a":1}' }),
  );

  expect([StatusCode, FunctionError]).toEqual([200, undefined]);
  expect(JSON.parse(Payload?.transformToString() ?? '')).toEqual({ event: { a: 1 }, invokedFunctionArn });
});

test("a function error is reported in Lambda's format", async () => {
  const { FunctionError, Payload } = await lambda.send(
    new InvokeCommand({ FunctionName: echo.functionName, Payload: '{"fail":true}' }),
  );

  expect(FunctionError).toBe('Unhandled');
  expect(JSON.parse(Payload?.transformToString() ?? '')).toMatchObject({ errorType: 'Error', errorMessage: 'no' });
});

test.each(['Producer', 'arn:aws:cloudformation:us-east-1:123456789012:stack/Producer/0f1e2d3c'])(
  'a function may ask for the outputs of a stack: %s',
  async (StackName) => {
    await cloud.deploy({ ...aTemplate(), Outputs: { Name: { Value: '<a&b>' } } }, {}, 'Producer');

    const { Stacks } = await cloudFormation.describeStacks({ StackName });

    expect(Stacks).toMatchObject([
      { StackName: 'Producer', StackStatus: 'CREATE_COMPLETE', Outputs: [{ OutputKey: 'Name', OutputValue: '<a&b>' }] },
    ]);
  },
);

test('a paused stack reports its events since the last stable state, also after it is saved', async () => {
  const stack = { StackName: 'Demo' };
  const next = aTemplate({}, { Bad: aSibling() });
  await cloud.deploy(aTemplate({}, { Removed: aSibling() }));
  cloud.rollsBack = false;
  await cloud.deploy(next);
  cloud.reload();

  const { StackEvents = [] } = await cloudFormation.describeStackEvents(stack);
  const { StackResourceSummaries = [] } = await cloudFormation.listStackResources(stack);

  expect(StackEvents.map((event) => `${event.LogicalResourceId} ${event.ResourceStatus}`)).toEqual([
    'Demo UPDATE_FAILED',
    'Bad CREATE_FAILED',
    'Bad CREATE_IN_PROGRESS',
    'Demo UPDATE_IN_PROGRESS',
    'Demo CREATE_COMPLETE',
  ]);
  expect(StackResourceSummaries.map((resource) => resource.LogicalResourceId)).toEqual(['Thing', 'Removed']);
});

test('an event is queued', async () => {
  const { StatusCode } = await lambda.send(
    new InvokeCommand({ FunctionName: echo.functionName, InvocationType: 'Event', Payload: '{}' }),
  );
  await host.idle();

  expect(StatusCode).toBe(202);
  expect(seen.at(-1)).toMatchObject({ invocationType: 'Event', outcome: 'success' });
});

test('an execution is started', async () => {
  const { executionArn } = await sfn.send(
    new StartExecutionCommand({ stateMachineArn, name: 'first', input: '{"b":2}' }),
  );
  await host.idle();

  expect(executionArn).toBe('arn:aws:states:eu-west-1:111122223333:execution:waiter:first');
  expect(seen.at(-1)?.payload).toMatchObject({ event: { b: 2 } });
});

test("an execution is described with its output, or with its function's error", async () => {
  const run = async (input: string) => {
    const { executionArn } = await sfn.startExecution({ stateMachineArn, input });
    await host.idle();
    return sfn.describeExecution({ executionArn });
  };

  const startedAt = Date.now();
  const [succeeded, failed] = [await run('{"c":3}'), await run('{"fail":true}')];

  expect(succeeded).toMatchObject({ status: 'SUCCEEDED', input: '{"c":3}', stateMachineArn });
  expect(JSON.parse(succeeded.output ?? '')).toMatchObject({ event: { c: 3 } });
  expect(Number(succeeded.stopDate)).toBeGreaterThanOrEqual(startedAt);
  expect(Number(succeeded.stopDate)).toBeLessThanOrEqual(Date.now());
  expect(failed).toMatchObject({
    status: 'FAILED',
    error: 'Error',
    cause: expect.stringContaining('"errorMessage":"no"'),
  });
  await expect(sfn.describeExecution({ executionArn: `${failed.executionArn}2` })).rejects.toMatchObject({
    name: 'ExecutionDoesNotExist',
  });
});

test('a running execution can be started again, listed and stopped', async () => {
  const start = async (name: string) => sfn.startExecution({ stateMachineArn: waiterArn, name });
  const list = async (nextToken?: string) =>
    sfn.listExecutions({ stateMachineArn: waiterArn, statusFilter: 'RUNNING', maxResults: 1, nextToken });
  const { executionArn } = await start('a');
  for (const name of ['a', 'b', 'c']) await start(name);

  await sfn.stopExecution({ executionArn, cause: 'enough' });

  const first = await list();
  const second = await list(first.nextToken);
  expect([first.executions, second.executions, second.nextToken]).toMatchObject([
    [{ name: 'c' }],
    [{ name: 'b' }],
    undefined,
  ]);
  expect(await sfn.describeExecution({ executionArn })).toMatchObject({ status: 'ABORTED', cause: 'enough' });
  await expect(start('a')).rejects.toMatchObject({ name: 'ExecutionAlreadyExists' });
});

test('a request for an unknown resource is rejected immediately, even for a waiter', async () => {
  const reason = /does not exist locally, and no emulator is configured\. Pass --endpoint URL/;

  await expect(lambda.send(new InvokeCommand({ FunctionName: 'other' }))).rejects.toThrow(reason);
  await expect(
    waitUntilFunctionActiveV2({ client: lambda, maxWaitTime: 60 }, { FunctionName: 'other' }),
  ).rejects.toThrow(reason);
  await expect(sfn.send(new StartExecutionCommand({ stateMachineArn: `${stateMachineArn}2` }))).rejects.toThrow(reason);
  await expect(cloudFormation.describeStacks({ StackName: 'Other' })).rejects.toThrow(reason);
});

test('a missing state machine for polls is reported as missing, and is not looked for in the emulator', async () => {
  const empty = new StepFunctions({ invoke: async () => ({ payload: null, logs: [] }), sleep: async () => undefined });
  const emulator = createServer((_request, response) => response.end('<?xml version="1.0"?>'));
  await listenOnLoopback(emulator);
  const emulated = await AwsEndpoint.start({
    lambda: host,
    stepFunctions: empty,
    emulator: `http://${formatAddress(emulator)}`,
  });
  const client = new SFN({ ...SETTINGS, endpoint: emulated.environment.AWS_ENDPOINT_URL_SFN });
  try {
    await expect(
      client.startExecution({ stateMachineArn: stateMachineArn.replace('waiter', 'custom-resource-kit-1') }),
    ).rejects.toMatchObject({ name: 'StateMachineDoesNotExist' });
  } finally {
    client.destroy();
    emulated.close();
    emulator.close();
  }
});

test('a request for an unknown resource is forwarded to the emulator, if there is one', async () => {
  const empty = new StepFunctions({
    invoke: async () => ({ payload: null, logs: [] }),
    sleep: async () => undefined,
  });
  const emulated = await AwsEndpoint.start({
    lambda: host,
    stepFunctions: empty,
    emulator: endpoint.environment.AWS_ENDPOINT_URL_SFN,
  });
  const client = new SFNClient({ ...SETTINGS, endpoint: emulated.environment.AWS_ENDPOINT_URL_SFN });
  try {
    expect((await client.send(new StartExecutionCommand({ stateMachineArn, name: 'second' }))).executionArn).toMatch(
      /:waiter:second$/,
    );
  } finally {
    client.destroy();
    emulated.close();
  }
});
