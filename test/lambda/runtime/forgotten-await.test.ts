/** Work that a method begins and does not await: each case is how people call APIs. */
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
import { defineHandler } from '../../../lambda/runtime';
import { LocalResource } from '../../../local';

/** Responds at once at `/quick`, and never elsewhere. */
let server: Server;
let url: string;
/** Nobody listens there any more. */
let closed: string;

async function listening(): Promise<Server> {
  const started = createServer((request, response) => {
    if (request.url === '/quick') response.end('{}');
  }).listen(0, '127.0.0.1');
  await new Promise((resolve) => void started.once('listening', resolve));
  return started;
}

function urlOf(listener: Server): string {
  const address = listener.address();
  if (address === null || typeof address === 'string') throw new Error('expected a port');
  return `http://127.0.0.1:${address.port}/`;
}

function abortedOnArrival(): AbortSignal {
  const controller = new AbortController();
  server.once('request', () => controller.abort());
  return controller.signal;
}

/** The server speaks HTTP, so it ends the connection. */
async function connectAsToADatabase(): Promise<void> {
  const client = new Client({ host: 'localhost', port: Number(new URL(url).port) });
  await client.connect().catch(() => undefined);
}

async function drop(): Promise<void> {
  await sleep(300);
}

beforeAll(async () => {
  server = await listening();
  url = urlOf(server);
  const gone = await listening();
  closed = urlOf(gone);
  await new Promise((resolve) => void gone.close(resolve));
});
afterAll(() => {
  server.closeAllConnections();
  server.close();
});

/** @returns what a Delete warns of */
async function warningsOf(remove: () => unknown): Promise<unknown[]> {
  const toldByNode = jest.spyOn(process, 'emitWarning').mockImplementation(() => undefined);
  const handler = defineHandler({ create: () => undefined, update: () => undefined, delete: remove });
  const thing = new LocalResource(handler);
  await thing.create();
  const { status, logs } = await thing.delete();
  const warnings = logs.filter(({ level }) => level === 'warn').map(({ message }) => message);
  expect(status).toBe('SUCCESS');
  expect(toldByNode.mock.calls.map(([message]) => message)).toEqual(warnings);
  toldByNode.mockRestore();
  return warnings;
}

test.each<[string, () => unknown]>([
  ['fetch', () => void fetch(url).catch(() => undefined)],
  ['http', () => void get(url, (response) => response.resume()).on('error', () => undefined)],
])('a call by %s that was not awaited is told, with the method', async (_client, remove) => {
  expect(await warningsOf(remove)).toContainEqual(
    expect.stringMatching(/^delete returned before 127\.0\.0\.1(:\d+)? had responded: await all that it begins$/),
  );
});

test.each<[string, () => unknown]>([
  ['an async function', () => void drop()],
  ['a promise with a catch', () => void drop().catch(() => undefined)],
  ['the callback of forEach', () => ['bob'].forEach(drop)],
  ['Promise.all', () => void Promise.all([drop()])],
  ['a timer', () => void sleep(300)],
  ['a file', () => void readFile(__filename)],
])('%s that was not awaited is told, with its line', async (name, remove) => {
  const lines = (await readFile(__filename, 'utf8')).split('\n');
  const place = `${__filename}:${lines.findIndex((line) => line.includes(`['${name}', `)) + 1}`;

  const [warning, ...others] = await warningsOf(remove);

  expect(String(warning).replace(/:\d+ had/, ' had')).toBe(
    `delete returned before the promise from ${place} had settled: is an await missing?`,
  );
  expect(others).toEqual([]);
});

test('a promise that the test makes meanwhile is not taken for one of the method', async () => {
  const events = new EventEmitter();
  const warnings = warningsOf(async () => {
    events.emit('deleting');
    await once(events, 'made');
  });
  await once(events, 'deleting');
  const other = drop();
  events.emit('made');

  expect(await warnings).toEqual([]);
  await other;
});

test('a method with more than 10,000 promises is not watched', async () => {
  const remove = async (): Promise<void> => {
    void drop();
    for (let count = 0; count <= 10_000; count += 1) await Promise.resolve();
  };

  expect(await warningsOf(remove)).toEqual([]);
});

test('with a longer timeout, a unit test is told where a method waits', async () => {
  const toldByNode = jest.spyOn(process, 'emitWarning').mockImplementation(() => undefined);
  // The runtime as users get it, because its source files would count as the author's.
  const built: { defineHandler: typeof defineHandler } = createRequire(__filename)('../../../assets/runtime');
  const handler = built.defineHandler({
    async create() {
      await sleep(5_200);
    },
    update() {},
    delete() {},
  });

  const { logs } = await new LocalResource(handler, { timeout: 10 }).create();

  toldByNode.mockRestore();
  expect(logs.filter(({ level }) => level === 'warn').map(({ message }) => message)).toEqual([
    expect.stringContaining(`create has run for 5 s, and waits at ${__filename}:`),
  ]);
});

test('a bundle without a source map gets no warning, because a library may own the promise', async () => {
  const file = join(mkdtempSync(join(tmpdir(), 'bundle-')), 'index.js');
  const contents = `import { defineHandler } from '../../../lambda/runtime';
    export const handler = defineHandler({ create() { new Promise(() => {}); }, update() {}, delete() {} });`;
  buildSync({ stdin: { contents, resolveDir: __dirname }, bundle: true, platform: 'node', outfile: file });

  const { logs } = await new LocalResource(createRequire(__filename)(file).handler).create();

  expect(logs.map(({ message }) => message)).toEqual(['received', 'answered']);
});

test('a method that was cut off is no longer watched', async () => {
  const stop = jest.fn();
  const createHook = jest.spyOn(process.getBuiltinModule('v8').promiseHooks, 'createHook').mockReturnValue(stop);
  const create = async () => new Promise<void>(() => {});
  const handler = defineHandler({ create, update() {}, delete() {} });

  const { status } = await new LocalResource(handler, { timeout: 0.2 }).create();

  // One watch for the Create, and one for the Delete that follows.
  expect([status, createHook.mock.calls.length, stop.mock.calls.length]).toEqual(['FAILED', 2, 2]);
  createHook.mockRestore();
});

test('a connection to a database is told unless it was awaited', async () => {
  let working: Promise<unknown> | undefined;
  const warnings = await warningsOf(() => {
    working = connectAsToADatabase();
  });
  await working;

  expect(warnings).toContain('delete returned before a server had responded: await all that it begins');
  expect(await warningsOf(connectAsToADatabase)).toEqual([]);
});

test.each<[string, () => unknown]>([
  ['awaited, though its body was not read', () => fetch(`${url}quick`)],
  ['awaited, for a file', () => readFile(__filename)],
  ['the loser of a race', () => Promise.race([readFile(__filename), drop()])],
  ['refused', () => fetch(closed).catch(() => undefined)],
  ['refused, by http', () => new Promise((resolve) => void get(closed).on('error', resolve))],
  ['given up', () => fetch(url, { signal: abortedOnArrival() }).catch(() => undefined)],
  [
    'given up, by http',
    () => new Promise((resolve) => void get(url, { signal: abortedOnArrival() }).on('error', resolve)),
  ],
])('a call that was %s is no mistake', async (_case, remove) => {
  expect(await warningsOf(remove)).toEqual([]);
});
