import { createServer } from 'node:http';
import { createLogger } from '../../../../lambda/shared/logger';
import { deliver } from '../../../../lambda/shared/protocol/deliver';
import { put } from '../../../../lambda/shared/protocol/put';
import { Secrets } from '../../../../lambda/shared/secrets';
import { listen, startResponseServer, type ResponseServer } from '../../../support/fakes/response-server';

let server: ResponseServer;
beforeAll(async () => {
  server = await startResponseServer();
});
afterAll(async () => server.close());
beforeEach(() => server.clear());

/** Sends to the response server, with a timeout that even a busy machine does not reach. */
const putToServer = async () => put(server.url, { body: '{}', timeoutMs: 30_000 });

/** Delivers a response with a clock that advances only during pauses. */
async function delivery(budget: number, putOnce = putToServer) {
  const lines: string[] = [];
  const pauses: number[] = [];
  let clock = 0;
  const sleep = async (ms: number) => {
    pauses.push(ms);
    clock += ms;
  };
  const isDelivered = await deliver({
    put: putOnce,
    until: budget,
    now: () => clock,
    sleep,
    log: createLogger({ write: (line) => void lines.push(line), secrets: new Secrets() }),
  });
  return { isDelivered, pauses, log: lines.map((line) => JSON.parse(line)) };
}

test.each([[200], [204], [299]])('status %d is delivered', async (status) => {
  server.reply(status);

  expect((await delivery(30_000)).isDelivered).toBe(true);
});

test.each([[500], [503], [429]])('status %d is retried', async (status) => {
  server.reply(status, status, 200);

  expect((await delivery(30_000)).isDelivered).toBe(true);
  expect(server.puts).toHaveLength(3);
});

test('six times 503 and then 200 is delivered', async () => {
  server.reply(503, 503, 503, 503, 503, 503, 200);

  expect((await delivery(60_000)).isDelivered).toBe(true);
  expect(server.puts).toHaveLength(7);
});

test('a connection that is reset is retried, and the log has the cause and the fix', async () => {
  server.reply('reset', 200);

  const { isDelivered, log } = await delivery(30_000);

  expect(isDelivered).toBe(true);
  expect(log).toEqual([
    expect.objectContaining({
      message: expect.stringMatching(/^The response was not delivered: ./),
      level: 'warn',
      cause:
        'socket hang up. The function may have no route to S3. In a VPC, check the gateway endpoint, NAT, DNS and ' +
        'proxy. IAM is not the cause.',
      tries: 1,
    }),
  ]);
});

test('an attempt that times out is retried', async () => {
  const silent = createServer(() => {});
  const url = `http://127.0.0.1:${await listen(silent)}/key`;
  const putOnce = jest.fn(putToServer).mockImplementationOnce(async () => put(url, { body: '{}', timeoutMs: 50 }));

  const { isDelivered, log } = await delivery(30_000, putOnce);
  silent.closeAllConnections();
  silent.close();

  expect(isDelivered).toBe(true);
  expect(log).toMatchObject([{ level: 'warn', cause: expect.stringContaining('TimeoutError'), tries: 1 }]);
});

test.each([[301], [307], [400], [403], [404], [412]])('status %d is final', async (status) => {
  server.reply(status, 200);

  const { isDelivered, log } = await delivery(30_000);

  expect(isDelivered).toBe(false);
  expect(server.puts).toHaveLength(1);
  expect(log).toEqual([
    expect.objectContaining({ level: 'error', cause: expect.stringContaining(`status ${status}`), tries: 1 }),
  ]);
});

test('status 403 is explained as an expired URL or denied access', async () => {
  server.reply(403);

  expect((await delivery(30_000)).log[0]).toMatchObject({
    cause: 'The PUT failed with status 403. The URL has expired (after 2 hours), or a policy or proxy denies access.',
  });
});

test('a failing DNS lookup is retried until the time runs out, and its error is logged', async () => {
  const putOnce = jest.fn().mockRejectedValue(new Error('getaddrinfo ENOTFOUND no-such-host'));

  const { isDelivered, log } = await delivery(2_000, putOnce);

  expect(isDelivered).toBe(false);
  expect(putOnce.mock.calls.length).toBeGreaterThan(1);
  expect(log.at(-1)).toMatchObject({ level: 'error', cause: expect.stringMatching(/^getaddrinfo E\w+ no-such-host/) });
});

test('pauses grow, vary, and never exceed the time budget', async () => {
  server.reply(503);

  const { isDelivered, pauses } = await delivery(20_000);

  expect(isDelivered).toBe(false);
  expect(new Set(pauses).size).toBe(pauses.length);
  expect(pauses.every((pause, index) => pause <= Math.min(5_000, 200 * 2 ** (index + 1)))).toBe(true);
  expect(pauses.reduce((a, b) => a + b, 0)).toBeLessThanOrEqual(20_000);
});

test('there is one attempt even if no time is left', async () => {
  expect((await delivery(-1)).isDelivered).toBe(true);
});
