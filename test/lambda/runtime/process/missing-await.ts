/** What a missing `await` does to a handler and to a job, in real processes and with the real AWS SDK. */
import { createServer } from 'node:http';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { buildSync } from 'esbuild';
import { MISSING_AWAIT } from '../../../../lambda/shared/phrases';
import { buildPollEvent } from '../../../../lambda/shared/protocol/poll';
import type { LambdaHostOptions } from '../../../../local/lambda/lambda-host-options';
import { renderEntryPoint } from '../../../../src/packaging/node/entry-point';
import { UNKNOWN } from '../../../../src/wire';
import { aFunction, aHost } from '../../../local/lambda/fixture';
import { ROOT } from '../../../src/support';
import { listen, startResponseServer } from '../../../support/fakes/response-server';
import { aCreate, aDelete, anUpdate } from '../../../support/requests';

/** Less than the 10 seconds that a needless wait takes, beside a timer that never ends. */
const AT_ONCE_MS = 8_000;

const PRELUDE = `
  const load = require('module').createRequire(${JSON.stringify(__filename)});
  const sleep = require('timers/promises').setTimeout;
  const { API } = process.env;
  const configure = (path) => ({
    endpoint: API + path, forcePathStyle: true, maxAttempts: 2, credentials: { accessKeyId: 'test', secretAccessKey: 'test' },
  });
  const put = (path) => new (load('@aws-sdk/client-dynamodb').DynamoDB)(configure(path)).putItem({ TableName: 't', Item: {} });
  const call = async (path) => { if (!(await fetch(API + path)).ok) throw new Error('Rejected.'); };`;

export const RACE = `async () => { await Promise.race([call('hang'), sleep(100)]); }`;

const TICKS = 'setInterval(() => {}, 1000);';

type AnEvent = (overrides: { ResponseURL: string }) => object;

interface Settings {
  /** Runs when the module loads. */
  readonly onLoad?: string;
  readonly timeoutSeconds?: number;
}

/** Starts an API for the file's tests. `finished` has the paths that it has responded to in the current test. */
export function setUpFunctions(options: LambdaHostOptions) {
  let origin: string;
  const finished: string[] = [];
  const api = createServer(async (request, response) => {
    const [, path = ''] = String(request.url).split('/');
    request.resume();
    if (path === 'hang') return;
    if (path === 'stream') return void response.writeHead(200).write('a');
    if (path !== 'quick') await sleep(path === 'slow' ? 600 : 100);

    finished.push(path);
    const type = { reject: 'ValidationException', throttle: 'ThrottlingException' }[path];
    response.writeHead(type ? 400 : 200).end(JSON.stringify({ __type: type, message: 'Rejected.' }));
  });
  beforeAll(async () => {
    origin = `http://127.0.0.1:${await listen(api)}/`;
  });
  beforeEach(() => {
    finished.length = 0;
  });
  afterAll(() => {
    api.closeAllConnections();
    api.close();
  });

  async function invoke(code: string, events: readonly object[], settings: Settings) {
    const { onLoad = '', ...overrides } = settings;
    const definition = aFunction(`${PRELUDE}${onLoad};\n${code}`, {
      timeoutSeconds: 40,
      environment: { API: origin, AWS_EC2_METADATA_DISABLED: 'true' },
      ...overrides,
    });
    const lines: string[] = [];
    const { host } = aHost({ ...options, log: ({ message }) => lines.push(message) });
    host.putFunction(definition);

    const startedAt = Date.now();
    const payloads: unknown[] = [];
    for (const event of events) payloads.push((await host.invoke(definition.functionArn, event)).payload);
    const elapsedMs = Date.now() - startedAt;
    await host.close();
    return { payloads, elapsedMs, log: lines.join('\n') };
  }

  async function runHandler(members: string, settings: Settings = {}, anEvent: AnEvent = aCreate) {
    const code = `exports.handler = load(${JSON.stringify(join(ROOT, 'assets/runtime'))}).defineHandler({
      create() {}, update() {}, delete() {}, ${members} });`;
    const server = await startResponseServer();
    const result = await invoke(code, [anEvent({ ResponseURL: server.url })], settings);
    await server.close();
    return { ...result, response: server.responses[0] };
  }

  async function runJob(handler: string, settings: Settings = {}, events: readonly object[] = [{}]) {
    const entry = renderEntryPoint('job.js', 'handler', { isJob: true, marksErrors: true });
    const contents = entry.replace(/^import .*?;/, `const original = ${handler};`);
    const { outputFiles } = buildSync({ stdin: { contents }, format: 'cjs', write: false });
    return invoke(outputFiles[0]?.text ?? '', events, settings);
  }

  return { runHandler, runJob, finished };
}

/** @param soundWork further code that must cost no time, by name */
export function describeMissingAwait(options: LambdaHostOptions, soundWork: Record<string, string> = {}): void {
  const { runHandler, runJob, finished } = setUpFunctions(options);
  const REJECTED = expect.stringMatching(/^Rejected\..* Is an await missing\?/);

  describe('a handler', () => {
    test.each([
      ['the AWS SDK', `put('reject')`],
      ['a call that is throttled in each attempt', `(Math.random = () => 0.99, put('throttle'))`],
      ['fetch, after a call that succeeds', `call('accept').then(() => call('reject'))`],
    ])('fails a Create if a write with %s is rejected after it has returned', async (_client, write) => {
      const { response } = await runHandler(`create: () => { [1, 2].forEach(async () => { await ${write}; }); }`);

      expect(response).toMatchObject({ Status: 'FAILED', Reason: REJECTED });
    });

    test('fails an Update, which keeps its ID', async () => {
      const { response } = await runHandler(`update: () => void call('reject')`, {}, anUpdate);

      const { PhysicalResourceId } = anUpdate({ ResponseURL: '' });
      expect(response).toMatchObject({ Status: 'FAILED', Reason: REJECTED, PhysicalResourceId });
    });

    test('fails in poll, with the ID of the thing that is being created', async () => {
      const Since = new Date().toISOString();
      const poll = { PhysicalResourceId: 'new', Pending: true, Existed: false, Since, Attempt: 1, Lost: 0 };
      const aPoll: AnEvent = (overrides) => buildPollEvent(aCreate(overrides), poll);

      const { payloads } = await runHandler(`poll: () => void call('reject')`, {}, aPoll);

      expect(payloads).toMatchObject([{ answer: { Status: 'FAILED', Reason: REJECTED, PhysicalResourceId: 'new' } }]);
    });

    test("fails a Create with its checkpoint's ID, so that the rollback deletes the thing", async () => {
      const create = `create: async (r) => { await r.checkpoint('new', String); call('reject'); }`;

      expect((await runHandler(create)).response).toMatchObject({ Status: 'FAILED', PhysicalResourceId: 'new' });
    });

    test("only names an ID without a checkpoint, because the rejection may mean that it is another owner's", async () => {
      const { response } = await runHandler(`create: () => { call('reject'); return { physicalResourceId: 'new' }; }`);

      expect(response).toMatchObject({
        PhysicalResourceId: UNKNOWN,
        Reason: expect.stringContaining('"new" may be orphaned.'),
      });
    });

    test('only warns in a Delete, and finishes the other calls', async () => {
      const { response, log } = await runHandler(`delete: () => void ['reject', 'slow'].map(call)`, {}, aDelete);

      expect(response?.Status).toBe('SUCCESS');
      expect(finished).toEqual(['reject', 'slow']);
      expect(log).toMatch(/"level":"warn".*Rejected\./);
    });

    test('succeeds, with a warning, once the calls have succeeded', async () => {
      const { response, log, elapsedMs } = await runHandler(
        `create: () => void call('accept').then(() => call('slow'))`,
      );

      expect([response?.Status, ...finished]).toEqual(['SUCCESS', 'accept', 'slow']);
      expect(log).toContain(`was in flight. ${MISSING_AWAIT}`);
      expect(elapsedMs).toBeLessThan(AT_ONCE_MS);
    });
  });

  describe('a job', () => {
    test('fails with the rejection as its reason', async () => {
      const { payloads } = await runJob(`async () => [1, 2].forEach(async () => { await put('reject'); })`);

      expect(payloads).toMatchObject([{ errorMessage: REJECTED }]);
    });

    test('that returns no promise fails, too', async () => {
      const { payloads } = await runJob(`() => void call('reject')`);

      expect(payloads).toMatchObject([{ errorMessage: expect.stringContaining('Rejected.') }]);
    });

    test('leaves neither work nor a rejection to the next invocation', async () => {
      const job = `async (paths) => { paths.forEach(call); return process.listeners('unhandledRejection').join(); }`;

      const { payloads } = await runJob(job, {}, [[], ['reject', 'slow', 'reject'], []]);

      expect(payloads).toMatchObject([payloads[2], { errorMessage: REJECTED }, expect.any(String)]);
      expect(finished).toEqual(['reject', 'reject', 'slow']);
    });

    test('that has a database still shows its wrapper that it returns no promise', async () => {
      const onLoad = `process.env.CUSTOM_RESOURCE_KIT_HANDLER = 'index.handler'`;
      const caller = `(event) => event.isInner ? 1 : Promise.resolve(typeof module.exports.handler({ isInner: true }, {}))`;

      expect((await runJob(caller, { onLoad })).payloads).toEqual(['number']);
    });
  });

  test('the loser of a race stays green, because the wait ends just before the deadline', async () => {
    const settings = { timeoutSeconds: 5 };

    const [handler, job] = await Promise.all([runHandler(`create: ${RACE}`, settings), runJob(RACE, settings)]);

    expect([handler.response?.Status, ...job.payloads]).toEqual(['SUCCESS', null]);
  });

  test.each(
    Object.entries({
      'a keep-alive pool, an unread body, an S3 stream and a file': `
        await put('quick');
        await fetch(API + 'stream');
        await new (load('@aws-sdk/client-s3').S3)(configure('stream')).getObject({ Bucket: 'bucket', Key: 'key' });
        require('fs').promises.readFile(__filename);`,
      ...soundWork,
    }),
  )('%s cost no time, beside a client that has polled since its module loaded', async (_name, work) => {
    const onLoad = `${TICKS} (async () => { for (;;) await call('accept'); })()`;
    const method = `async () => { await sleep(250); ${work} }`;

    const handler = await runHandler(`create: ${method}`, { onLoad });
    const job = await runJob(method, { onLoad });

    expect([handler.response?.Status, ...job.payloads]).toEqual(['SUCCESS', null]);
    expect(handler.log).not.toContain('in flight');
    expect(Math.max(handler.elapsedMs, job.elapsedMs)).toBeLessThan(AT_ONCE_MS);
  });
}
