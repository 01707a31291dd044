/** What a job's result means. All services are the fakes in test/support/fakes/jobs. */
import { aResource, aTask, BUILD, EXECUTION, INVOCATION, useWorld, type Kind } from './support';
import type { SentCheck } from '../../../src/wire/aws-call';
import type { SentTask } from '../../../src/wire/deploy-task';

const world = useWorld();

const SUCCEEDS: SentCheck[] = [{ path: 'Status', values: ['SUCCESS'], reasonPath: 'Reason' }];

function playResult(result: unknown, { job, returning }: Kind = INVOCATION): (checks?: SentCheck[]) => SentTask {
  world.play(Reflect.apply(returning ?? Object, undefined, [result]));
  return (checks) => aTask(Object.assign(job(), { expect: checks }));
}

async function listWarnings(task: SentTask): Promise<string[]> {
  const { status, logs } = await aResource().create(task);
  expect(status).toBe('SUCCESS');
  return logs.filter(({ level }) => /^warn$/i.test(String(level))).map(({ message }) => String(message));
}

describe.each([BUILD, EXECUTION, INVOCATION])('$name', (kind) => {
  test('fails with the field and its reason unless it meets expect', async () => {
    const declare = playResult({ Status: 'FAILED', Reason: 'postgresql://admin:hunter2@db is down' }, kind);

    const { status, reason } = await aResource().create(declare(SUCCEEDS));

    expect(status).toBe('FAILED');
    expect(reason).toContain(
      'reports that Status is "FAILED", expected SUCCESS. postgresql://admin:****@db is down. See https:',
    );
  });

  test('succeeds if it does', async () => {
    expect(await listWarnings(playResult({ Status: 'SUCCESS', error: 'ignored' }, kind)(SUCCEEDS))).toEqual([]);
  });
});

test.each([{ headers: { Authorization: 'Bearer hunter2' } }, JSON.stringify({ password: 'hunter2' })])(
  'neither the reason nor the warning shows the secret in the error %j',
  async (error) => {
    const declare = playResult({ error });

    const shown = [
      (await aResource().create(declare([{ path: 'error', empty: true, reasonPath: 'error' }]))).reason,
      ...(await listWarnings(declare())),
    ];

    expect(shown).toEqual(Array(2).fill(expect.stringMatching(/error(:| is) /)));
    expect(shown.join()).not.toContain('hunter2');
  },
);

test.each<[unknown, SentCheck, string]>([
  [false, { path: '', values: ['true'] }, 'its result is false, expected true. See'],
  [
    { error: { message: 'No table', sql: 'SELECT' } },
    { path: 'error', empty: true, reasonPath: 'error' },
    'error is an object, expected nothing. No table. See',
  ],
])('the result %j does not meet %j', async (result, check, words) => {
  expect((await aResource().create(playResult(result)([check]))).reason).toContain(`reports that ${words}`);
});

test.each([null, undefined, 'done', []])('the result %j does not meet a condition', async (result) => {
  expect((await aResource().create(playResult(result)(SUCCEEDS))).reason).toContain('Status is missing');
});

describe('a path with *', () => {
  const everyStep: SentCheck = { path: 'results.*.status', values: ['Success'] };
  const everyTenant: SentCheck = { path: 'tenants.*.results.*.status', values: ['Success'] };
  const done = { results: [{ status: 'Success' }] };

  test.each<[unknown, SentCheck, string]>([
    [{ results: [] }, everyStep, 'SUCCESS'],
    [[], { path: '*.status' }, 'SUCCESS'],
    [{ body: '{"results":[]}' }, { path: 'body.results.*.status' }, 'SUCCESS'],
    [{ tenants: [done, { results: [] }] }, everyTenant, 'SUCCESS'],
    [{}, everyStep, 'FAILED'],
    [{ results: null }, everyStep, 'FAILED'],
    [{ results: {} }, everyStep, 'FAILED'],
    [{ results: [{}] }, everyStep, 'FAILED'],
    [{ results: [{ status: 'Success' }, { status: 'Error' }] }, everyStep, 'FAILED'],
    [{ tenants: [done, {}] }, everyTenant, 'FAILED'],
  ])('accepts an empty list, but not a missing one: %j with %j is a %s', async (result, check, status) => {
    expect(await aResource().create(playResult(result)([check]))).toMatchObject({ status });
  });

  test.each([
    [{ results: [] }, { status: 'FAILED', reason: expect.stringContaining('results.0 is missing') }],
    [done, { status: 'SUCCESS' }],
  ])('requires an entry if a second condition names the first: %j', async (result, outcome) => {
    expect(await aResource().create(playResult(result)([everyStep, { path: 'results.0' }]))).toMatchObject(outcome);
  });
});

test.each<[unknown, string]>([
  [{ Status: 'FAILED', Reason: 'No table' }, 'a result with Status: "FAILED"'],
  [{ status: 'error' }, 'a result with status: "error"'],
  [{ statusCode: 500, body: '{}' }, 'a result with statusCode: 500'],
  [{ status_code: '400' }, 'a result with status_code: "400"'],
  [{ success: false }, 'a result with success: false'],
  [{ returncode: 1 }, 'a result with returncode: 1'],
  [{ error: 'password=hunter2 is wrong' }, 'a result with error: "password=**** is wrong"'],
  [{ errors: [{ config: 'hunter2' }] }, 'a result with errors: a list'],
  [{ error: new Error('No table') }, 'a result with error: an object'],
  ['FAILED', '"FAILED"'],
  [false, 'false'],
])('without expect, %j succeeds with a warning', async (result, sign) => {
  const [warning, ...others] = await listWarnings(playResult(result)());

  expect([warning, others]).toEqual([expect.stringContaining(`: The function has returned ${sign}, but`), []]);
  expect(warning).toContain("the job's option expect");
});

test.each<unknown>([
  null,
  { statusCode: 200, error: [] },
  { Status: 'SUCCESS', error: null, errors: [], err: '', failed: 0, exitCode: 0, ok: true },
  { applied: 500, rows: [{ status: 'failed' }] },
  'Applied 001_failed_logins',
])('%j causes no warning', async (result) => {
  expect(await listWarnings(playResult(result)())).toEqual([]);
});

describe("the warning's advice works", () => {
  test('a new expect runs the job again, and the rollback of its failure does not', async () => {
    const [declare, resource] = [playResult({ Status: 'FAILED' }), aResource()];
    await resource.create(declare());

    const { status, rollback } = await resource.update(declare(SUCCEEDS));

    expect([status, rollback?.status, world.states]).toEqual(['FAILED', 'SUCCESS', ['ended', 'ended']]);
  });

  test('an empty list accepts every result', async () => {
    expect(await listWarnings(playResult({ Status: 'FAILED' })([]))).toEqual([]);
  });
});
