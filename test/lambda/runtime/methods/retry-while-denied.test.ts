/** The request's `retryWhileDenied`, with the errors of the real AWS SDK. */
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { SFN } from '@aws-sdk/client-sfn';
import { defineHandler } from '../../../../lambda/runtime';
import { LocalResource } from '../../../../local';
import { aContext, aCreate } from '../../../support/requests';
import { aRuntime } from '../../../support/runtime';

const DENIED = { __type: 'AccessDeniedException', message: 'User: x is not authorized to perform: states:List' };

afterEach(() => void jest.useRealTimers());

/** Deploys a handler whose call gets these errors, and then succeeds. */
async function deploy(errors: readonly object[]) {
  let calls = 0;
  const server = createServer((request, response) => {
    const error = errors[calls++];
    request.resume();
    response.writeHead(error ? 400 : 200).end(JSON.stringify(error ?? { nextToken: 'done' }));
  });
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  const client = new SFN({
    endpoint: `http://127.0.0.1:${(server.address() as AddressInfo).port}`,
    region: 'eu-west-1',
    credentials: { accessKeyId: 'test', secretAccessKey: 'test' },
  });
  const handler = defineHandler({
    apply: async ({ retryWhileDenied }) => {
      const { nextToken } = await retryWhileDenied(async () => client.listActivities());
      return { outputs: { nextToken } };
    },
  });
  const result = await new LocalResource(handler).create();
  client.destroy();
  server.close();
  return { ...result, calls };
}

test('a denied call is repeated until it is allowed', async () => {
  expect(await deploy([DENIED, DENIED])).toMatchObject({ outputs: { nextToken: 'done' }, calls: 3 });
});

test('a lasting denial fails with its error, and a unit test does not wait for the pauses', async () => {
  // No timer fires, so a pause would never end.
  jest.useFakeTimers({ doNotFake: ['nextTick', 'queueMicrotask', 'setImmediate'] });

  const { reason, calls } = await deploy(Array(100).fill(DENIED));

  expect(reason).toContain(DENIED.message);
  expect(calls).toBe(14);
});

test.each([
  ['an explicit deny', { ...DENIED, message: `${DENIED.message} with an explicit deny in a service control policy` }],
  ['another error', { __type: 'InvalidToken', message: 'no' }],
])('%s is not retried', async (_case, error) => {
  expect(await deploy([error])).toMatchObject({ status: 'FAILED', calls: 1 });
});

test('in Lambda, the attempts are spread over 90 seconds', async () => {
  let elapsedMs = 0;
  let lastAttemptMs = 0;
  const deny = (): never => {
    lastAttemptMs = elapsedMs;
    throw Object.assign(new Error('no'), { name: 'AccessDenied' });
  };
  const startedAt = Date.now();
  const runtime = aRuntime(
    { create: async ({ retryWhileDenied }) => retryWhileDenied(deny) },
    { put: async () => 200, now: () => startedAt + elapsedMs, sleep: async (ms) => void (elapsedMs += ms) },
  );

  await runtime.handle(aCreate({ ResponseURL: 'https://s3.example/key' }), aContext(300_000));

  expect(lastAttemptMs).toBe(87_000);
});

test('a promise instead of a function is an error that shows the fix', async () => {
  const handler = defineHandler({
    apply: async ({ retryWhileDenied }) => retryWhileDenied<void>(Promise.resolve() as never),
  });

  expect((await new LocalResource(handler).create()).reason).toContain('takes a function, such as () =>');
});

test.each([
  [{ statusCode: 403 }, 14],
  [{ status_code: 403 }, 14],
  [{ statusCode: 401 }, 1],
  [{ statusCode: 403, message: 'with an explicit deny' }, 1],
])("another client's error with %j gets %i attempts", async (fields, attempts) => {
  const call = jest
    .fn()
    .mockRejectedValue(Object.assign(new Error('Response Error'), { name: 'ResponseError' }, fields));

  await new LocalResource(
    defineHandler({ apply: async ({ retryWhileDenied }) => retryWhileDenied<void>(call) }),
  ).create();

  expect(call).toHaveBeenCalledTimes(attempts);
});
