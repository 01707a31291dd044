/**
 * Tests work that takes longer than one invocation. The responder starts the stack's state machine with the AWS SDK,
 * and the emulator's Step Functions runs it.
 */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import * as path from 'node:path';
import { DescribeStackResourcesCommand } from '@aws-sdk/client-cloudformation';
import { InvokeCommand } from '@aws-sdk/client-lambda';
import { SFN } from '@aws-sdk/client-sfn';
import { app, bootstrapOnce, cdk } from './support/cdk';
import { cloudFormation, eventually, lambda, outputs } from './support/emulator';
import { readResponse, createStore, signResponseUrl } from './support/responses';

const STACK_ID = 'arn:aws:cloudformation:us-east-1:000000000000:stack/Polling/00000000-0000-0000-0000-000000000000';
const stepFunctions = new SFN();

let workspace: string;
let names: Readonly<Record<string, string>>;

beforeAll(async () => {
  workspace = mkdtempSync(path.join(tmpdir(), 'e2e-'));
  await createStore();
  await bootstrapOnce();
  await cdk(['deploy', '--require-approval', 'never', ...app('polling', path.join(workspace, 'cdk.out'))]);
  names = await outputs('Polling');
});

afterAll(() => rmSync(workspace, { recursive: true, force: true }));

async function invoke(functionArn: string | undefined, payload: unknown): Promise<unknown> {
  const { Payload } = await lambda.send(
    new InvokeCommand({ FunctionName: functionArn ?? '', Payload: JSON.stringify(payload) }),
  );
  return JSON.parse(Buffer.from(Payload ?? []).toString());
}

async function aRequest(key: string, mode?: string) {
  return {
    RequestType: 'Create',
    RequestId: `request-${key}`,
    StackId: STACK_ID,
    ResponseURL: await signResponseUrl(key),
    ResourceType: 'Custom::Slow',
    LogicalResourceId: 'Resource',
    ResourceProperties: {
      ServiceToken: names.SlowArn,
      ServiceTimeout: mode === 'never' ? '10' : '2700',
      thing: path.join(workspace, key),
      mode,
    },
  };
}

/**
 * Sends a Create, then passes the invocation record to the responder, because the emulator has no success destinations.
 */
async function create(key: string, mode?: string): Promise<void> {
  const requestPayload = await aRequest(key, mode);
  const responsePayload = await invoke(names.SlowArn, requestPayload);
  expect(responsePayload).toMatchObject({ answer: { Status: 'PENDING' } });
  const requestContext = {
    requestId: `invocation-${key}`,
    functionArn: `${names.SlowArn}:$LATEST`,
    condition: 'Success',
    approximateInvokeCount: 1,
  };
  const record = { version: '1.0', requestContext, requestPayload, responsePayload };
  await invoke(names.ResponderArn, record);
  // Lambda may deliver a record twice. That must not start a second execution.
  await invoke(names.ResponderArn, record);
}

/** Waits for the polling execution to end. There must be exactly one, named after the resource and the request type. */
async function waitForExecution(key: string) {
  const { StackResources = [] } = await cloudFormation.send(
    new DescribeStackResourcesCommand({ StackName: 'Polling' }),
  );
  const machine = StackResources.find(({ ResourceType }) => ResourceType === 'AWS::StepFunctions::StateMachine');
  return eventually(async () => {
    const { executions = [] } = await stepFunctions.listExecutions({
      stateMachineArn: machine?.PhysicalResourceId,
    });
    const described = await Promise.all(
      executions.map(async ({ executionArn }) => stepFunctions.describeExecution({ executionArn })),
    );
    const [execution, ...others] = described.filter(({ input }) => input?.includes(`/${key}?`));
    expect(others).toEqual([]);
    expect(execution?.name).toMatch(/^Resource-Create-[0-9a-f]{32}$/);
    return execution?.status === 'RUNNING' ? undefined : execution;
  });
}

test('a pending Create is polled until it is done, in one execution that is named after it', async () => {
  await create('polled-done');

  expect(await eventually(async () => readResponse('polled-done'))).toMatchObject({
    Status: 'SUCCESS',
    PhysicalResourceId: 'slow-1',
    Data: { polls: '2' },
  });
  expect(await waitForExecution('polled-done')).toMatchObject({ status: 'SUCCEEDED' });
});

test('an error from poll fails the request and ends the execution', async () => {
  await create('polled-throw', 'throw');

  const sent = await eventually(async () => readResponse('polled-throw'));
  expect(sent).toMatchObject({
    Status: 'FAILED',
    PhysicalResourceId: 'slow-1',
    Reason: expect.stringContaining('misconfigured'),
  });
  expect(await waitForExecution('polled-throw')).toMatchObject({ status: 'FAILED', cause: sent.Reason });
});

test('a request that is still pending at the deadline fails, and the reason shows what is pending', async () => {
  await create('polled-never', 'never');

  const Reason = expect.stringMatching(/{"polls":\d+,"mode":"never"}.*totalTimeout/s);
  expect(await eventually(async () => readResponse('polled-never'))).toMatchObject({
    Status: 'FAILED',
    PhysicalResourceId: 'slow-1',
    Reason,
  });
});

test('a Delete during polling gets its response immediately, and polling ends because the thing is gone', async () => {
  await create('polled-deleted');
  const removal = {
    ...(await aRequest('polled-deleted')),
    RequestType: 'Delete',
    RequestId: 'request-delete',
    PhysicalResourceId: 'slow-1',
    ResponseURL: await signResponseUrl('deleted'),
  };

  expect(await invoke(names.SlowArn, removal)).toEqual({ answered: true });

  expect(await readResponse('deleted')).toMatchObject({ Status: 'SUCCESS', PhysicalResourceId: 'slow-1' });
  expect(await waitForExecution('polled-deleted')).toMatchObject({
    status: 'FAILED',
    cause: expect.stringContaining('slow-1 is gone'),
  });
});

test('a poll whose process exits is retried, and the third exit fails the request', async () => {
  await create('polled-exit', 'exit');

  expect(await eventually(async () => readResponse('polled-exit'))).toMatchObject({
    Status: 'FAILED',
    PhysicalResourceId: 'slow-1',
    Reason: expect.stringContaining('died'),
  });
});
