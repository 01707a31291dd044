/** Faults that tests can inject into the Lambda host. */
import { createServer } from 'node:http';
import { aFunction, aHost } from './fixture';
import { toRecord } from '../../../lambda/shared/values';
import { LambdaFaults } from '../../../local/lambda/lambda-host-options';
import { listen } from '../../support/fakes/response-server';

const ECHO = 'exports.handler = async (event) => event;';
const DESTINATION = 'exports.handler = async (event) => { console.log("RECORD " + JSON.stringify(event)); };';
const FAIL = 'exports.handler = async () => { throw new Error("no"); };';

function withDestination(code: string, faults: LambdaFaults = {}, overrides: Parameters<typeof aFunction>[1] = {}) {
  const fixture = aHost({ faults, retryDelaysMs: [0] });
  const definition = aFunction(code, overrides);
  const destination = aFunction(DESTINATION);
  fixture.host.putFunction(definition);
  fixture.host.putFunction(destination);
  fixture.host.putAsyncConfiguration(definition.functionArn, {
    maximumRetryAttempts: 0,
    maximumEventAgeSeconds: 60,
    onFailure: destination.functionArn,
  });
  const records = (): unknown[] =>
    fixture.host
      .logs(destination.functionName)
      .flatMap(({ message }) =>
        message.includes('RECORD ') ? [JSON.parse(message.slice(message.indexOf('RECORD ') + 7))] : [],
      );
  return { ...fixture, definition, destination, records };
}

test('an event that is delivered twice runs twice, with the same request ID', async () => {
  const { host, seen, definition } = withDestination(ECHO, { duplicates: () => 1 });

  host.invokeAsync(definition.functionArn, { a: 1 });
  await host.idle();

  expect(seen.map(({ payload }) => payload)).toEqual([{ a: 1 }, { a: 1 }]);
  expect(new Set(seen.map(({ requestId }) => requestId)).size).toBe(1);
});

test('an event that is throttled beyond its maximum age is discarded without running', async () => {
  const { host, seen, definition, records } = withDestination(ECHO, {
    throttledSeconds: ({ payload }) => (toRecord(payload).wait === true ? 61 : 0),
  });

  host.invokeAsync(definition.functionArn, { wait: true });
  await host.idle();

  expect(seen.filter(({ functionName }) => functionName === definition.functionName)).toEqual([]);
  expect(records()).toEqual([
    {
      version: '1.0',
      timestamp: expect.any(String),
      requestContext: {
        requestId: expect.any(String),
        functionArn: `${definition.functionArn}:$LATEST`,
        condition: 'EventAgeExceeded',
        approximateInvokeCount: 0,
      },
      requestPayload: { wait: true },
    },
  ]);
});

test('an event that is throttled briefly runs afterwards', async () => {
  const { host, seen, definition } = withDestination(ECHO, { throttledSeconds: () => 0.05 });

  host.invokeAsync(definition.functionArn, {});
  await host.idle();

  expect(seen).toHaveLength(1);
});

test('a reserved concurrency of 0 throttles permanently', async () => {
  const { host, definition, records } = withDestination(ECHO, {}, { reservedConcurrency: 0 });

  host.invokeAsync(definition.functionArn, {});
  await host.idle();

  expect(records()).toEqual([
    expect.objectContaining({ requestContext: expect.objectContaining({ condition: 'EventAgeExceeded' }) }),
  ]);
  await expect(host.invoke(definition.functionArn, {})).rejects.toThrow(
    new Error(`TooManyRequestsException: Function ${definition.functionName} has a reserved concurrency of 0.`),
  );
});

test('the record for a denied destination is lost', async () => {
  let denials = 1;
  const { host, messages, definition, destination, records } = withDestination(FAIL, {
    destinationDenied: ({ condition }) => condition === 'RetriesExhausted' && (denials -= 1) >= 0,
  });

  host.invokeAsync(definition.functionArn, {});
  await host.idle();
  expect(records()).toEqual([]);
  expect(messages.at(-1)).toMatch(
    new RegExp(
      `^The record of event \\S+ for ${definition.functionName} was dropped, because access to ${destination.functionArn} was denied\\.$`,
    ),
  );

  host.invokeAsync(definition.functionArn, {});
  await host.idle();
  expect(records()).toHaveLength(1);
});

test('an inactive function rejects synchronous invocations until an event has reactivated it', async () => {
  const { host, seen, definition } = withDestination(ECHO);
  await host.invoke(definition.functionArn, {});

  host.deactivate(definition.functionName, 20);
  await expect(host.invoke(definition.functionArn, {})).rejects.toThrow(
    new Error(`ResourceNotReadyException: Function ${definition.functionName} is inactive after being idle.`),
  );
  host.invokeAsync(definition.functionArn, {});
  await host.idle();

  expect(seen.map(({ coldStart }) => coldStart)).toEqual([true, true]);
  expect((await host.invoke(definition.functionArn, 'again')).payload).toBe('again');
});

describe('processes', () => {
  test('killing a function ends its invocation as a crash', async () => {
    const { host, seen } = aHost();
    const definition = aFunction(
      'exports.handler = async () => { console.log("up"); await new Promise(() => setInterval(() => {}, 1000)); };',
    );
    host.putFunction(definition);

    const running = host.invoke(definition.functionArn, {});
    while (!host.logs(definition.functionName).some(({ message }) => message.includes('up'))) {
      await new Promise((resolve) => setTimeout(resolve, 10));
    }
    expect(host.kill(definition.functionName)).toBe(1);

    expect((await running).payload).toMatchObject({
      errorType: 'Runtime.ExitError',
      errorMessage: expect.stringContaining('signal: killed'),
    });
    expect(seen.map(({ outcome }) => outcome)).toEqual(['crash']);
    expect(host.kill(definition.functionName)).toBe(0);
    expect(host.kill('unknown')).toBe(0);
  });

  test('an address without a route never responds, but others do', async () => {
    const [server, other] = [
      createServer((_, response) => response.end('ok')),
      createServer((_, response) => response.writeHead(204).end()),
    ];
    const [port, otherPort] = [await listen(server), await listen(other)];
    const { host } = aHost();
    const code = `
      const http = require('node:http');
      const get = (port, timeout) => new Promise((resolve) => {
        const request = http.get({ host: '127.0.0.1', port, timeout }, (response) => { response.resume(); resolve(response.statusCode); });
        request.on('timeout', () => { request.destroy(); resolve('no response'); });
        request.on('error', (error) => resolve(error.message));
      });
      exports.handler = async ({ timeoutMs }) => [
        await get(${port}, timeoutMs),
        await get(${otherPort}, 30000),
        await fetch('http://127.0.0.1:${port}', { signal: AbortSignal.timeout(timeoutMs) }).then((response) => response.status, (error) => error.name),
      ];`;
    const isolated = aFunction(code, { network: { routes: { [`127.0.0.1:${port}`]: 'nowhere' } } });
    const free = aFunction(code);
    host.putFunction(isolated);
    host.putFunction(free);

    try {
      expect((await host.invoke(isolated.functionArn, { timeoutMs: 300 })).payload).toEqual([
        'no response',
        204,
        'TimeoutError',
      ]);
      expect((await host.invoke(free.functionArn, { timeoutMs: 5000 })).payload).toEqual([200, 204, 200]);
    } finally {
      for (const one of [server, other]) one.close().closeAllConnections();
    }
  });
});

test('every environment keeps its own session token for its lifetime', async () => {
  const { host } = aHost();
  const definition = aFunction('exports.handler = async () => process.env.AWS_SESSION_TOKEN;');
  host.putFunction(definition);
  const token = async (): Promise<unknown> => (await host.invoke(definition.functionArn, {})).payload;

  const first = await token();
  expect(first).toMatch(/^test-[0-9a-f]{32}$/);
  expect(await token()).toBe(first);
  host.kill(definition.functionName);
  expect(await token()).not.toBe(first);
});
