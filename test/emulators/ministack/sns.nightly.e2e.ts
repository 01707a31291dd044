/**
 * Tests requests over SNS. `LocalCloudFormation` sends them, because the emulator's CloudFormation does not accept a
 * topic. The emulator provides the topic, the subscribed function, and the presigned S3 URL that receives the response.
 */
import { randomUUID } from 'node:crypto';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import * as path from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { PublishCommand, SNSClient } from '@aws-sdk/client-sns';
import { App, CfnOutput, Duration, Stack } from 'aws-cdk-lib';
import { app, bootstrapOnce, cdk } from './support/cdk';
import { eventually, outputs } from './support/emulator';
import { logLines } from './support/logs';
import { readResponse, readResponseBody, createStore, signResponseUrl } from './support/responses';
import { CustomResourceRequest, LocalCloudFormation, RemoteProviders, StackResult } from '../../../local';
import { OutputType, ResourceProvider, TypedCustomResource } from '../../../src';
import { stripIdSuffix } from '../../../src/wire';

/** The interval between checks for a response. */
const POLL_MS = 50;

const sns = new SNSClient();
const open: LocalCloudFormation[] = [];
/** Every request that was published. */
const requests: CustomResourceRequest[] = [];
let workspace: string;
let names: Readonly<Record<string, string>>;

beforeAll(async () => {
  workspace = mkdtempSync(path.join(tmpdir(), 'e2e-'));
  await createStore();
  await bootstrapOnce();
  await cdk(['deploy', '--require-approval', 'never', ...app('sns', path.join(workspace, 'cdk.out'))]);
  names = await outputs('Sns');
});

afterEach(async () => {
  await Promise.all(open.splice(0).map((cloudFormation) => cloudFormation.close()));
});

afterAll(() => rmSync(workspace, { recursive: true, force: true }));

/**
 * CloudFormation's side of the protocol: it publishes a request, and waits for the response at the URL that it signed.
 */
const overSns: RemoteProviders = {
  send: async (serviceToken, request) => {
    requests.push(request);
    await publish(serviceToken, request);
  },
  openResponse: async () => {
    const key = randomUUID();
    return {
      url: await signResponseUrl(key),
      next: async (ended) => {
        for (;;) {
          const body = await readResponseBody(key);
          if (body !== undefined) return { body };
          if (ended.aborted) return new Promise(() => {});
          await delay(POLL_MS);
        }
      },
    };
  },
};

async function publish(topicArn: string, request: object): Promise<void> {
  await sns.send(
    new PublishCommand({
      TopicArn: topicArn,
      Subject: 'AWS CloudFormation custom resource request',
      Message: JSON.stringify(request),
    }),
  );
}

interface Thing {
  readonly name: string;
  readonly size?: number;
  readonly mode?: string;
}

interface ProviderOptions {
  /** @default - the provider's topic */
  readonly serviceToken?: string;
  readonly serviceTimeout?: Duration;
}

/** Synthesizes an app that knows only the ARN of the provider's topic, as an app in another account would. */
function synthesize(
  things: readonly Thing[],
  { serviceToken = names.Topic ?? '', serviceTimeout = Duration.seconds(60) }: ProviderOptions = {},
) {
  const consumer = new App();
  const stack = new Stack(consumer, 'Consumer', { env: { account: '111122223333', region: 'us-east-1' } });
  const provider = ResourceProvider.fromResourceProviderAttributes(stack, 'Provider', { serviceToken, serviceTimeout });
  const types = { size: OutputType.STRING, by: OutputType.STRING };
  for (const [index, thing] of things.entries()) {
    const resource = new TypedCustomResource(stack, `Thing${index}`, {
      provider,
      resourceType: 'Custom::Thing',
      properties: { size: 1, ...thing },
      outputs: types,
    });
    new CfnOutput(stack, `Size${index}`, { value: resource.getAttString('size') });
    new CfnOutput(stack, `By${index}`, { value: resource.getAttString('by') });
  }
  return consumer.synth();
}

function aCloudFormation(things: readonly Thing[], options?: ProviderOptions): LocalCloudFormation {
  const cloudFormation = new LocalCloudFormation(synthesize(things, options), { remote: overSns });
  open.push(cloudFormation);
  return cloudFormation;
}

/** Lists the requests from index `start` on, as `Create`, `Update ID` or `Delete ID`, with the handler's own IDs. */
function listRequests(start: number): readonly string[] {
  return requests
    .slice(start)
    .map((request) =>
      [
        request.RequestType,
        ...('PhysicalResourceId' in request ? [stripIdSuffix(request.PhysicalResourceId)] : []),
      ].join(' '),
    );
}

function listReasons({ events }: StackResult): readonly string[] {
  return events.flatMap(({ status, reason }) => (status === 'CREATE_FAILED' && reason !== undefined ? [reason] : []));
}

// This test must run first, while the emulator has only one process for the function. Only the process that handled a
// request remembers its response.
test('when a message is delivered again, the process that created the thing repeats its response without creating another', async () => {
  /** The emulator starts another process if the first one has responded but not yet returned. */
  const deliveries = 5;
  const request = {
    RequestType: 'Create',
    RequestId: randomUUID(),
    StackId: 'arn:aws:cloudformation:us-east-1:111122223333:stack/Consumer/00000000-0000-0000-0000-000000000000',
    ResourceType: 'Custom::Thing',
    LogicalResourceId: 'Thing',
    ResourceProperties: { ServiceToken: names.Topic, name: 'twice', size: '1' },
  };
  const key = randomUUID();
  const message = { ...request, ResponseURL: await signResponseUrl(key) };
  // The emulator writes this line itself. It may hold back the function's last lines until the next invocation.
  const countInvocations = async () =>
    (await logLines(names.FunctionLogs ?? '')).filter((line) => line.startsWith('REPORT RequestId')).length;
  const responses: unknown[] = [];

  for (let delivery = 0; delivery <= deliveries; delivery += 1) {
    await publish(names.Topic ?? '', message);
    await eventually(async () => ((await countInvocations()) > delivery ? true : undefined));
    responses.push(await readResponse(key));
  }
  const [first, ...others] = responses;

  // `call` identifies the call that created the thing.
  expect(first).toMatchObject({ Data: { call: expect.any(String) } });
  expect(others).toContainEqual(first);
});

test('the function responds to a create, update, replacement and delete at a presigned URL', async () => {
  const start = requests.length;
  const cloudFormation = aCloudFormation([{ name: 'one' }]);

  expect(await cloudFormation.deploy()).toMatchObject({
    status: 'CREATE_COMPLETE',
    outputs: { Size0: '1', By0: names.FunctionName },
  });
  expect(await cloudFormation.deploy('Consumer', { assembly: synthesize([{ name: 'one', size: 2 }]) })).toMatchObject({
    status: 'UPDATE_COMPLETE',
    outputs: { Size0: '2' },
  });
  expect(await cloudFormation.deploy('Consumer', { assembly: synthesize([{ name: 'two', size: 2 }]) })).toMatchObject({
    status: 'UPDATE_COMPLETE',
  });
  expect(await cloudFormation.destroy()).toMatchObject({ status: 'DELETE_COMPLETE' });

  expect(listRequests(start)).toEqual(['Create', 'Update one', 'Update one', 'Delete one', 'Delete two']);
  // The emulator writes the log when an invocation has ended, which is after its response.
  const deleted = await eventually(async () => {
    const lines = (await logLines(names.FunctionLogs ?? '')).filter((line) => line.includes('"deleted"'));
    return lines.length >= 2 ? lines : undefined;
  });
  expect(deleted.map((line) => /"physicalResourceId":"(\w+)"/.exec(line)?.[1])).toEqual(['one', 'two']);
});

test('each of many concurrent resources receives the response to its own request', async () => {
  const things = [...'abcdefgh'].map((name, index) => ({ name, size: index }));

  const result = await aCloudFormation(things).deploy();

  expect(result.status).toBe('CREATE_COMPLETE');
  expect(things.map((_thing, index) => result.outputs[`Size${index}`])).toEqual(things.map(({ size }) => String(size)));
});

test('a handler that throws fails the stack with its reason, and the Delete of the placeholder ID succeeds', async () => {
  const start = requests.length;

  const result = await aCloudFormation([{ name: 'bad', mode: 'throw' }]).deploy();

  expect(result.status).toBe('ROLLBACK_COMPLETE');
  expect(listReasons(result)).toEqual([
    expect.stringMatching(
      /^Received response status \[FAILED\] from custom resource\. Message returned: requested failure.*log group/is,
    ),
  ]);
  expect(listRequests(start)).toEqual(['Create', 'Delete cdk-custom-resource-kit::nothing-made']);
});

test("when a process exits behind Lambda's event queue, the responder unwraps the SNS message and responds", async () => {
  const start = requests.length;

  const result = await aCloudFormation([{ name: 'gone', mode: 'exit' }], { serviceToken: names.Queued }).deploy();

  expect(result.status).toBe('ROLLBACK_COMPLETE');
  // The emulator reports neither the exit status nor Runtime.ExitError.
  expect(listReasons(result)).toEqual([
    expect.stringMatching(/Worker process died.*Runtime\.HandlerError.*log group/is),
  ]);
  expect(listRequests(start)).toEqual(['Create', 'Delete cdk-custom-resource-kit::unknown']);
});

test('a response from an earlier attempt is eventually overwritten', async () => {
  const key = randomUUID();
  const existing = { Status: 'SUCCESS', PhysicalResourceId: 'created' };
  await fetch(await signResponseUrl(key), { method: 'PUT', body: JSON.stringify(existing) });

  await publish(names.Queued ?? '', {
    RequestType: 'Create',
    RequestId: key,
    StackId: 'arn:aws:cloudformation:us-east-1:111122223333:stack/Consumer/00000000-0000-0000-0000-000000000000',
    ResourceType: 'Custom::Thing',
    LogicalResourceId: 'Thing',
    ResponseURL: await signResponseUrl(key),
    ResourceProperties: { ServiceToken: names.Queued, name: 'gone', mode: 'exit' },
  });

  await eventually(async () => ((await readResponse(key))?.Status === 'FAILED' ? true : undefined));
});

test("the emulator's SNS invokes without destinations, so there a process that exits leaves the resource waiting", async () => {
  const result = await aCloudFormation([{ name: 'gone', mode: 'exit' }], {
    serviceTimeout: Duration.seconds(5),
  }).deploy();

  expect(result.status).toBe('ROLLBACK_COMPLETE');
  expect(listReasons(result)).toEqual([
    expect.stringMatching(/^CloudFormation did not receive a response from your Custom Resource/),
  ]);
});

test('no log contains a response URL', async () => {
  const lines = (
    await Promise.all([names.FunctionLogs, names.ResponderLogs].map(async (group) => logLines(group ?? '')))
  ).flat();

  expect(lines.filter((line) => line.includes('"Status":"FAILED"'))).not.toEqual([]);
  expect(
    lines.filter((line) => /X-Amz-Signature|X-Amz-Credential|cloudformation-custom-resource-response/.test(line)),
  ).toEqual([]);
});
