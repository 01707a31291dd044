/** Warnings about work that a method starts but does not await. Each case is a common way to call an API. */
import { EventEmitter, once } from 'node:events';
import { mkdtempSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { createServer, get, type Server } from 'node:http';
import { createRequire } from 'node:module';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { buildSync } from 'esbuild';
import { Client } from 'pg';
import { defineHandler } from '../../../../lambda/runtime';
import { LocalResource } from '../../../../local';
import { watchPromises } from '../../../support/promise-watch';
import { aContext, aCreate } from '../../../support/requests';
import { aRuntime } from '../../../support/runtime';

watchPromises();

/** A function timeout that even a busy machine does not reach. */
const PATIENT = { timeout: 900 };

/** Responds immediately at `/quick`, resets the connection at `/reset`, and never responds elsewhere. */
let server: Server;
let url: string;

async function startServer(): Promise<Server> {
  const started = createServer((request, response) => {
    if (request.url === '/quick') response.end('{}');
    if (request.url === '/reset') request.socket.destroy();
  }).listen(0, '127.0.0.1');
  await once(started, 'listening');
  return started;
}

function getUrl(listener: Server): string {
  const address = listener.address();
  if (address === null || typeof address === 'string') throw new Error('The server has no port.');
  return `http://127.0.0.1:${address.port}/`;
}

function abortedOnArrival(): AbortSignal {
  const controller = new AbortController();
  server.once('request', () => controller.abort());
  return controller.signal;
}

/** The server speaks only HTTP, so it closes the connection. */
async function connectAsToADatabase(): Promise<void> {
  const client = new Client({ host: 'localhost', port: Number(new URL(url).port) });
  await client.connect().catch(() => undefined);
}

/** Stands for slow work. It never finishes. */
async function drop(): Promise<void> {
  await new Promise(() => {});
}

beforeAll(async () => {
  server = await startServer();
  url = getUrl(server);
});
afterAll(() => {
  server.closeAllConnections();
  server.close();
});

/** Runs a Delete with this method, and returns its warnings. */
async function collectWarnings(remove: () => unknown): Promise<unknown[]> {
  const emitWarning = jest.spyOn(process, 'emitWarning').mockImplementation(() => undefined);
  const handler = defineHandler({ create: () => undefined, update: () => undefined, delete: remove });
  const thing = new LocalResource(handler, PATIENT);
  await thing.create();
  const { status, logs } = await thing.delete();
  const warnings = logs.filter(({ level }) => level === 'warn').map(({ message }) => message);
  expect(status).toBe('SUCCESS');
  expect(emitWarning.mock.calls.map(([message]) => message)).toEqual(warnings);
  emitWarning.mockRestore();
  return warnings;
}

test.each<[string, () => unknown]>([
  ['fetch', () => void fetch(url).catch(() => undefined)],
  ['http', () => void get(url, (response) => response.resume()).on('error', () => undefined)],
])('a call with %s that was not awaited causes a warning that names the method', async (_client, remove) => {
  expect(await collectWarnings(remove)).toContainEqual(
    expect.stringMatching(
      /^delete returned while a request to 127\.0\.0\.1(:\d+)? was in flight\. Is an await missing\?$/,
    ),
  );
});

test.each<[string, () => unknown]>([
  ['an async function', () => void drop()],
  ['a promise with a catch', () => void drop().catch(() => undefined)],
  ['the callback of forEach', () => ['bob'].forEach(drop)],
  ['Promise.all', () => void Promise.all([drop()])],
  ['a timer', () => void sleep(3_600_000, undefined, { ref: false })],
  ['a file', () => void readFile(__filename)],
])('%s that was not awaited causes a warning with its line', async (name, remove) => {
  const lines = (await readFile(__filename, 'utf8')).split('\n');
  const place = `${__filename}:${lines.findIndex((line) => line.includes(`['${name}', `)) + 1}`;

  const [warning, ...others] = await collectWarnings(remove);

  expect(String(warning).replace(/:\d+ had/, ' had')).toBe(
    `delete returned before the promise from ${place} had settled. Is an await missing?`,
  );
  expect(others).toEqual([]);
});

test('a promise that the test creates in the meantime is not attributed to the method', async () => {
  const events = new EventEmitter();
  const warnings = collectWarnings(async () => {
    events.emit('deleting');
    await once(events, 'created');
  });
  await once(events, 'deleting');
  void drop();
  events.emit('created');

  expect(await warnings).toEqual([]);
});

test('a method with more than 10,000 promises is not watched', async () => {
  const remove = async (): Promise<void> => {
    void drop();
    for (let count = 0; count <= 10_000; count += 1) await Promise.resolve();
  };

  expect(await collectWarnings(remove)).toEqual([]);
});

test('a method that is still running after 5 seconds causes a warning with the line where it waits', async () => {
  const emitWarning = jest.spyOn(process, 'emitWarning').mockImplementation(() => undefined);
  const setTimer = jest.spyOn(process.getBuiltinModule('timers'), 'setTimeout');
  const events = new EventEmitter();
  // Fire the runtime's timer now instead of waiting for it.
  const skipWait = (): void => {
    const index = setTimer.mock.calls.findIndex(([, ms]) => ms === 5_000);
    clearTimeout(setTimer.mock.results[index]?.value);
    setTimer.mock.calls[index]?.[0]();
    events.emit('resume');
  };
  // Use the bundled runtime, because its source files would count as the handler's own code.
  const built: { defineHandler: typeof defineHandler } = createRequire(__filename)('../../../../assets/runtime');
  const handler = built.defineHandler({
    async create() {
      setImmediate(skipWait);
      await once(events, 'resume');
    },
    update() {},
    delete() {},
  });

  const { logs } = await new LocalResource(handler, PATIENT).create();

  setTimer.mockRestore();
  emitWarning.mockRestore();
  expect(logs.filter(({ level }) => level === 'warn').map(({ message }) => message)).toEqual([
    expect.stringContaining(`create has been running for 5 s and is waiting at ${__filename}:`),
  ]);
});

test('a bundle without a source map gets no warning, because a library may own the promise', async () => {
  const file = join(mkdtempSync(join(tmpdir(), 'bundle-')), 'index.js');
  const contents = `import { defineHandler } from '../../../../lambda/runtime';
    export const handler = defineHandler({ create() { new Promise(() => {}); }, update() {}, delete() {} });`;
  buildSync({ stdin: { contents, resolveDir: __dirname }, bundle: true, platform: 'node', outfile: file });

  const { logs } = await new LocalResource(createRequire(__filename)(file).handler, PATIENT).create();

  expect(logs.map(({ level }) => level)).toEqual(['info', 'info']);
});

test('a method that was interrupted is no longer watched', async () => {
  const stop = jest.fn();
  const createHook = jest.spyOn(process.getBuiltinModule('v8').promiseHooks, 'createHook').mockReturnValue(stop);
  const create = async () => new Promise<void>(() => {});
  const runtime = aRuntime({ create }, { isLocal: true, put: async () => 200 });

  await runtime.handle(aCreate({ ResponseURL: 'https://s3.example/key' }), aContext(20));

  expect(runtime.ends).toHaveLength(1);
  expect([createHook.mock.calls.length, stop.mock.calls.length]).toEqual([1, 1]);
  createHook.mockRestore();
});

test('a database connection causes a warning unless it was awaited', async () => {
  let working: Promise<unknown> | undefined;
  const warnings = await collectWarnings(() => {
    working = connectAsToADatabase();
  });
  await working;

  expect(warnings).toContainEqual(expect.stringContaining('a server'));
  expect(await collectWarnings(connectAsToADatabase)).toEqual([]);
});

test.each<[string, () => unknown]>([
  ['awaited, though its body was not read', () => fetch(`${url}quick`)],
  ['awaited, for a file', () => readFile(__filename)],
  ['the loser of a race', () => Promise.race([readFile(__filename), drop()])],
  ['reset', () => fetch(`${url}reset`).catch(() => undefined)],
  ['reset, with http', () => new Promise((resolve) => void get(`${url}reset`).on('error', resolve))],
  ['aborted', () => fetch(url, { signal: abortedOnArrival() }).catch(() => undefined)],
  [
    'aborted, with http',
    () => new Promise((resolve) => void get(url, { signal: abortedOnArrival() }).on('error', resolve)),
  ],
])('a call that was %s causes no warning', async (_case, remove) => {
  expect(await collectWarnings(remove)).toEqual([]);
});
