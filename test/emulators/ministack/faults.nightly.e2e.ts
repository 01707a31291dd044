/** Runs handlers that cannot respond, with the shipped bundles and the emulator's Lambda, destinations and S3. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import * as path from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { InvokeCommand, type InvocationType } from '@aws-sdk/client-lambda';
import { app, bootstrapOnce, cdk } from './support/cdk';
import { describeStack, eventually, events, lambda, outputs, reasons } from './support/emulator';
import { logLines } from './support/logs';
import { readResponse, createStore, signResponseUrl } from './support/responses';

const STACK = 'Faults';
const STACK_ID = `arn:aws:cloudformation:us-east-1:000000000000:stack/${STACK}/00000000-0000-0000-0000-000000000000`;

let workspace: string;
let names: Readonly<Record<string, string>>;

beforeAll(async () => {
  workspace = mkdtempSync(path.join(tmpdir(), 'e2e-'));
  await createStore();
  await bootstrapOnce();
  await cdk(['deploy', '--require-approval', 'never', ...app('faults', path.join(workspace, 'cdk.out'))]);
  names = await outputs(STACK);
});

afterAll(() => rmSync(workspace, { recursive: true, force: true }));

interface Options {
  readonly requestType?: 'Create' | 'Delete';
  readonly mode?: string;
}

async function aRequest(key: string, { requestType = 'Create', mode }: Options) {
  return {
    RequestType: requestType,
    RequestId: `request-${key}`,
    StackId: STACK_ID,
    ResponseURL: await signResponseUrl(key),
    ResourceType: 'Custom::Drill',
    LogicalResourceId: 'Resource',
    ...(requestType === 'Create' ? {} : { PhysicalResourceId: 'created-earlier' }),
    ResourceProperties: { ServiceToken: 'arn:aws:lambda:us-east-1:000000000000:function:drill', mode },
  };
}

async function invoke(functionName: string | undefined, type: InvocationType, payload: unknown) {
  return lambda.send(
    new InvokeCommand({ FunctionName: functionName ?? '', InvocationType: type, Payload: JSON.stringify(payload) }),
  );
}

/** Sends a request asynchronously, as CloudFormation does, and waits for the response in the store. */
async function sendRequest(functionName: string | undefined, key: string, options: Options) {
  const { StatusCode } = await invoke(functionName, 'Event', await aRequest(key, options));
  expect(StatusCode).toBe(202);
  return eventually(async () => readResponse(key));
}

/** An invocation record as Lambda sends it to a destination. The emulator's own records are incomplete. */
function aRecord(requestPayload: unknown, condition: 'Success' | 'RetriesExhausted', responsePayload: unknown) {
  return {
    version: '1.0',
    timestamp: '2026-11-30T00:00:00.000Z',
    requestContext: {
      requestId: 'invocation-1',
      functionArn: `arn:aws:lambda:us-east-1:000000000000:function:${names.DrillName}:$LATEST`,
      condition,
      approximateInvokeCount: 1,
    },
    requestPayload,
    responseContext: {
      statusCode: 200,
      executedVersion: '$LATEST',
      ...(condition === 'Success' ? {} : { functionError: 'Unhandled' }),
    },
    responsePayload,
  };
}

test('the store accepts a PUT only with a valid signature', async () => {
  const url = new URL(await signResponseUrl('forged'));
  expect(url.searchParams.get('X-Amz-SignedHeaders')).toBe('host');
  url.searchParams.set('X-Amz-Signature', '0'.repeat(64));

  const response = await fetch(url, { method: 'PUT', body: '{}' });

  expect(response.status).toBe(403);
  expect(await response.text()).toContain('SignatureDoesNotMatch');
  expect(await readResponse('forged')).toBeUndefined();
});

test('when a handler throws, the function itself responds', async () => {
  const response = await sendRequest(names.DrillName, 'throw', { mode: 'throw' });

  expect(response).toEqual({
    Status: 'FAILED',
    Reason: expect.stringMatching(/^the sibling could not be created.*log group/is),
    PhysicalResourceId: 'cdk-custom-resource-kit::nothing-made',
    RequestId: 'request-throw',
    StackId: STACK_ID,
    LogicalResourceId: 'Resource',
    NoEcho: false,
  });
});

test('when the process exits, the responder responds', async () => {
  const response = await sendRequest(names.DrillName, 'exit', { mode: 'exit' });

  expect(response).toEqual({
    Status: 'FAILED',
    // The emulator reports neither the exit status nor Runtime.ExitError.
    Reason: expect.stringMatching(/Worker process died.*Runtime\.HandlerError.*log group/is),
    PhysicalResourceId: 'cdk-custom-resource-kit::unknown',
    RequestId: 'request-exit',
    StackId: STACK_ID,
    LogicalResourceId: 'Resource',
    NoEcho: false,
  });
});

test('when the event loop is blocked, Lambda stops the function and the responder responds', async () => {
  const response = await sendRequest(names.DrillName, 'block', { mode: 'block' });

  expect(response).toMatchObject({
    Status: 'FAILED',
    Reason: expect.stringMatching(/\b4\.00\b.*\btimeout\b/s),
    PhysicalResourceId: 'cdk-custom-resource-kit::unknown',
    RequestId: 'request-block',
  });
});

test('when the code fails to load, the responder responds', async () => {
  const response = await sendRequest(names.UnloadableName, 'unloadable', { requestType: 'Delete' });

  expect(response).toEqual({
    Status: 'FAILED',
    // The emulator reports no stack trace, which would show that the handler never ran.
    Reason: expect.stringMatching(
      /Worker init failed: environment variable NOWHERE is not set.*RuntimeError.*log group/is,
    ),
    PhysicalResourceId: 'created-earlier',
    RequestId: 'request-unloadable',
    StackId: STACK_ID,
    LogicalResourceId: 'Resource',
  });
});

test('when a handler hangs, the function responds before Lambda stops it', async () => {
  const response = await sendRequest(names.DrillName, 'hang', { mode: 'hang' });
  expect(response).toMatchObject({
    Status: 'FAILED',
    // Only the function knows its log stream. The responder does not.
    Reason: expect.stringMatching(/\btimeout\b.*log stream/is),
  });
});

test('an existing response is not overwritten until CloudFormation has had time to read it', async () => {
  const existing = { Status: 'SUCCESS', PhysicalResourceId: 'created' };
  await fetch(await signResponseUrl('existing'), { method: 'PUT', body: JSON.stringify(existing) });
  const record = aRecord(await aRequest('existing', { mode: 'exit' }), 'RetriesExhausted', {
    errorType: 'Runtime.ExitError',
    errorMessage: 'RequestId: invocation-1 Error: Runtime exited with error: exit status 3',
  });

  const responding = invoke(names.ResponderName, 'RequestResponse', record);
  await delay(25_000);
  expect(await readResponse('existing')).toEqual(existing);

  expect((await responding).FunctionError).toBeUndefined();
  expect(await readResponse('existing')).toMatchObject({
    Status: 'FAILED',
    Reason: expect.stringContaining('exit status 3'),
  });
});

test('a function that must not send its response returns it, and the responder delivers it', async () => {
  const request = await aRequest('returned', { mode: 'throw' });
  const { FunctionError, Payload } = await invoke(names.ReturningName, 'RequestResponse', request);
  expect(FunctionError).toBeUndefined();
  expect(await readResponse('returned')).toBeUndefined();
  const returned = JSON.parse(Buffer.from(Payload ?? []).toString());

  await invoke(names.ResponderName, 'RequestResponse', aRecord(request, 'Success', returned));

  expect(await readResponse('returned')).toEqual(returned.answer);
  expect(returned.answer).toMatchObject({
    Status: 'FAILED',
    RequestId: 'request-returned',
    Reason: expect.stringContaining('the sibling could not be created'),
  });
});

test('no log contains a response URL', async () => {
  const lines = (
    await Promise.all(
      [names.DrillLogs, names.UnloadableLogs, names.ReturningLogs, names.ResponderLogs].map(async (group) =>
        logLines(group ?? ''),
      ),
    )
  ).flat();

  expect(lines.filter((line) => line.includes('"Status":"FAILED"'))).not.toEqual([]);
  expect(
    lines.filter((line) => /X-Amz-Signature|X-Amz-Credential|cloudformation-custom-resource-response/.test(line)),
  ).toEqual([]);
});

test("the emulator's CloudFormation invokes without destinations, so there a process that exits leaves the resource waiting", async () => {
  await cdk(
    [
      'deploy',
      '--require-approval',
      'never',
      ...app('faults', path.join(workspace, 'cdk.out')),
      '--context',
      'mode=exit',
    ],
    { exitStatus: 1 },
  );

  expect((await describeStack(STACK)).StackStatus).toBe('UPDATE_ROLLBACK_COMPLETE');
  expect(reasons(await events(STACK), 'Resource')).toEqual([
    "Custom resource 'Resource' timed out after 5s waiting for ResponseURL callback",
  ]);
});
