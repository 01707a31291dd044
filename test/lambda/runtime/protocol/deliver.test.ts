import { createLogger } from '../../../../lambda/shared/logger';
import { deliver } from '../../../../lambda/shared/protocol/deliver';
import { put } from '../../../../lambda/shared/protocol/put';
import { Secrets } from '../../../../lambda/shared/secrets';
import { startResponseServer, type ResponseServer } from '../../../fakes/response-server';

let server: ResponseServer;
beforeAll(async () => {
  server = await startResponseServer();
});
afterAll(async () => server.close());
beforeEach(() => server.clear());

/** Delivers with a clock that only pauses move. */
async function delivery(budget: number, url = server.url) {
  const lines: string[] = [];
  const pauses: number[] = [];
  let clock = 0;
  const sleep = async (ms: number) => {
    pauses.push(ms);
    clock += ms;
  };
  const isDelivered = await deliver({
    put: async (timeoutMs) => put(url, { body: '{}', timeoutMs: Math.min(timeoutMs, 200) }),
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

test.each([[500], [503], [429]])('status %d is tried again', async (status) => {
  server.reply(status, status, 200);

  expect((await delivery(30_000)).isDelivered).toBe(true);
  expect(server.puts).toHaveLength(3);
});

test('six times 503 and then 200 is delivered', async () => {
  server.reply(503, 503, 503, 503, 503, 503, 200);

  expect((await delivery(60_000)).isDelivered).toBe(true);
  expect(server.puts).toHaveLength(7);
});

test.each([
  ['reset' as const, 'socket hang up'],
  [
    'hang' as const,
    'The operation was aborted (AbortError); caused by: The operation was aborted due to timeout (TimeoutError)',
  ],
])(
  'a connection that is cut or not answered (%s) is tried again, and its cause logged with the remedy',
  async (reply, cause) => {
    server.reply(reply, 200);

    const { isDelivered, log } = await delivery(30_000);

    expect(isDelivered).toBe(true);
    expect(log).toEqual([
      expect.objectContaining({
        message: 'answer not delivered',
        level: 'warn',
        cause: `${cause}: no route to S3? In a VPC: gateway endpoint, NAT, DNS, proxy; not IAM`,
        tries: 1,
      }),
    ]);
  },
);

test.each([[301], [307], [400], [403], [404], [412]])('status %d is final', async (status) => {
  server.reply(status, 200);

  const { isDelivered, log } = await delivery(30_000);

  expect(isDelivered).toBe(false);
  expect(server.puts).toHaveLength(1);
  expect(log).toEqual([
    expect.objectContaining({ level: 'error', cause: expect.stringContaining(`status ${status}`), tries: 1 }),
  ]);
});

test('403 is named: expired or denied', async () => {
  server.reply(403);

  expect((await delivery(30_000)).log[0]).toMatchObject({
    cause: 'status 403: the URL expired (2 h), or a policy or proxy denies it',
  });
});

test('a name that cannot be resolved is tried until the budget ends, and its error logged', async () => {
  const { isDelivered, log } = await delivery(2_000, 'http://no-such-host.invalid/key');

  expect(isDelivered).toBe(false);
  expect(log.at(-1)).toMatchObject({ level: 'error', cause: expect.stringMatching(/^getaddrinfo E\w+ no-such-host/) });
});

test('pauses grow, differ, and never pass the budget', async () => {
  server.reply(503);

  const { isDelivered, pauses } = await delivery(20_000);

  expect(isDelivered).toBe(false);
  expect(new Set(pauses).size).toBe(pauses.length);
  expect(pauses.every((pause, index) => pause <= Math.min(5_000, 200 * 2 ** (index + 1)))).toBe(true);
  expect(pauses.reduce((a, b) => a + b, 0)).toBeLessThanOrEqual(20_000);
});

test('one try is made even when there is no time left', async () => {
  expect((await delivery(-1)).isDelivered).toBe(true);
});
