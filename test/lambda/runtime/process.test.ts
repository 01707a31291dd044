/**
 * What only a real process shows: crashes, exits, what goes on after the answer. The bundle runs as it ships,
 * minified.
 */
import { spawn } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import * as path from 'node:path';
import { buildSync } from 'esbuild';
import { UNKNOWN } from '../../../src/wire';
import { startResponseServer, type ResponseServer } from '../../fakes/response-server';
import { aCreate, SIGNATURE } from '../../support/requests';

let server: ResponseServer;
let folder: string;
beforeAll(async () => {
  server = await startResponseServer();
  folder = mkdtempSync(path.join(tmpdir(), 'runtime-'));
  buildSync({
    entryPoints: [path.join(__dirname, '../../../lambda/runtime/index.ts')],
    bundle: true,
    minify: true,
    platform: 'node',
    target: 'node20',
    outfile: path.join(folder, 'runtime.js'),
  });
});
afterAll(async () => {
  rmSync(folder, { recursive: true });
  await server.close();
});
beforeEach(() => server.clear());

/** Invokes a handler once, like a Lambda runtime client that then waits for the next request. */
async function invoke(create: string, remaining = 20_000, client = '') {
  writeFileSync(
    path.join(folder, 'host.js'),
    `
    const { defineHandler } = require('./runtime.js');
    ${client}
    const handler = defineHandler({ create: ${create}, update() {}, delete() {} });
    const end = Date.now() + ${remaining};
    handler(${JSON.stringify(aCreate({ ResponseURL: server.url }))}, { getRemainingTimeInMillis: () => end - Date.now() }).then(
      (result) => { console.log('RESULT ' + JSON.stringify(result)); setTimeout(() => process.exit(0), 300); },
      (error) => { console.log('THROWN ' + error.message); process.exit(1); },
    );
  `,
  );
  const child = spawn(process.execPath, ['host.js'], {
    cwd: folder,
    stdio: ['ignore', 'pipe', 'pipe'],
    env: { ...process.env, AWS_LAMBDA_RUNTIME_API: '127.0.0.1:1' },
  });
  let log = '';
  child.stdout.on('data', (chunk) => {
    log += chunk;
  });
  child.stderr.on('data', (chunk) => {
    log += chunk;
  });
  const status = await new Promise<number | null>((resolve) => child.on('close', resolve));
  return { status, log };
}

test('an answered request leaves the process running, and says that it is answered', async () => {
  const { status, log } = await invoke('async () => ({ physicalResourceId: "bob" })');

  expect(server.response).toMatchObject({ Status: 'SUCCESS', PhysicalResourceId: 'bob' });
  expect(log).toContain('RESULT {"answered":true}');
  expect(status).toBe(0);
});

test.each<[string, string, RegExp?]>([
  [
    'throws in a timer',
    'async () => { setTimeout(() => { throw new Error("boom") }, 10); await new Promise(() => {}) }',
  ],
  [
    'leaves a rejection unhandled',
    'async () => { Promise.reject(new Error("boom")); await new Promise((r) => setTimeout(r, 5000)) }',
  ],
  ['ends the process', 'async () => process.exit(3)', /^the process ended before it answered, with exit status 3: /],
  ['has an emitter that fails', 'async () => { new (require("events"))().emit("error", new Error("boom")); }'],
])('a handler that %s is answered at once', async (_case, create, reason = /^boom/) => {
  const { log } = await invoke(create);

  expect(server.response).toMatchObject({ Status: 'FAILED', Reason: expect.stringMatching(reason) });
  expect(log).not.toContain(SIGNATURE);
});

test("a promise that fails during the answer is named, and Lambda's report of it is no mistake", async () => {
  const client = `
    const api = require('http').createServer(() => {}).listen(0, '127.0.0.1');
    process.on('unhandledRejection', () => require('http').get({
      host: '127.0.0.1', port: api.address().port, path: '/2018-06-01/runtime/invocation/1/error',
    }));`;
  const create = 'async () => { setImmediate(() => Promise.reject(new Error("boom"))) }';

  const { log } = await invoke(create, undefined, client);

  expect(log).toContain('"the handler did not await a promise, and it failed: boom","level":"warn"');
  expect(log).not.toContain('had responded');
});

test('a crash without a checkpoint: it is unknown whether anything was made; the process ends', async () => {
  const { status } = await invoke(
    'async () => { setTimeout(() => { throw new Error("boom") }, 10); await new Promise(() => {}) }',
  );

  expect(server.response.PhysicalResourceId).toBe(UNKNOWN);
  expect(status).toBe(1);
});

test('a crash after a checkpoint answers the checkpoint', async () => {
  await invoke(
    'async (r) => { await r.checkpoint(null, () => "bob"); setTimeout(() => { throw new Error("boom") }, 10); await new Promise(() => {}) }',
  );

  expect(server.response.PhysicalResourceId).toBe('bob');
});

test('a handler that ignores its signal ends with the process, after the answer and the log are out', async () => {
  const { status, log } = await invoke('async () => { setInterval(() => {}, 10); await new Promise(() => {}) }', 800);

  expect(server.response).toMatchObject({ Status: 'FAILED', PhysicalResourceId: UNKNOWN });
  expect(status).toBe(1);
  expect(log.trimEnd().split('\n').at(-1)).toContain('"message":"ends the process');
  expect(log).not.toContain('RESULT');
});

test('a handler that stops on its signal leaves the process running', async () => {
  const { status } = await invoke(
    'async ({ signal }) => new Promise((_, reject) => signal.addEventListener("abort", () => reject(signal.reason)))',
    800,
  );

  expect(server.response.Reason).toMatch(/^Create timed out/);
  expect(status).toBe(0);
});

test('every log line is JSON', async () => {
  const { log } = await invoke('async ({ log }) => { log.warn("careful", { n: 1 }) }');

  const lines = log.split('\n').filter((line) => line && !line.startsWith('RESULT'));
  expect(lines.map((line) => Object.keys(JSON.parse(line)).slice(0, 2))).toEqual(
    [1, 2, 3].map(() => ['message', 'level']),
  );
});
