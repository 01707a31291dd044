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
  'no reason shows the secret in the error %j',
  async (error) => {
    const declare = playResult({ error });

    const shown = [
      (await aResource().create(declare([{ path: 'error', empty: true, reasonPath: 'error' }]))).reason,
      (await aResource().create(declare())).reason,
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
  [{ ok: false, errors: ['No table'] }, 'a result with ok: false'],
  [{ name: 'AccessDenied', $fault: 'client' }, 'a result with $fault: "client"'],
  [{ code: 'ECONNREFUSED', syscall: 'connect' }, 'a result with syscall: "connect"'],
  [{ code: 'ER_NO_SUCH_TABLE', sqlState: '42S02' }, 'a result with sqlState: "42S02"'],
  [{ name: 'PrismaClientKnownRequestError' }, 'a result with name: "PrismaClientKnownRequestError"'],
  [{ statusCode: 404 }, 'a result with statusCode: 404'],
  [{ error: new Error('No table') }, 'a result with error: an object'],
  ['FAILED', '"FAILED"'],
])('without expect, %j fails', async (result, sign) => {
  const { status, reason } = await aResource().create(playResult(result)());

  expect([status, reason]).toEqual(['FAILED', expect.stringContaining(`The function has returned ${sign}. If that`)]);
});

test.each<[unknown, string]>([
  [{ errors: [{ config: 'hunter2' }] }, 'a result with errors: a list'],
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

describe('a declared result', () => {
  test('a new expect runs the job again, and the rollback of its failure does not', async () => {
    const [declare, resource] = [playResult({ Status: 'SKIPPED' }), aResource()];
    await resource.create(declare());

    const { status, rollback } = await resource.update(declare(SUCCEEDS));

    expect([status, rollback?.status, world.states]).toEqual(['FAILED', 'SUCCESS', ['ended', 'ended']]);
  });

  test('an empty list accepts every result', async () => {
    expect(await listWarnings(playResult({ Status: 'FAILED' })([]))).toEqual([]);
  });
});

describe('a job that an earlier version has accepted', () => {
  const FAILURE = { statusCode: 500 };

  test('does not run in an Update that changes nothing about it', async () => {
    const resource = aResource();
    const task = playResult({})();
    await resource.create(task);
    playResult(FAILURE);

    const { status } = await resource.update({ ...task, timeoutSeconds: 60 });

    expect([status, world.states]).toEqual(['SUCCESS', ['ended']]);
  });

  test.each([
    ['UPDATE_IN_PROGRESS', 'FAILED'],
    ['UPDATE_ROLLBACK_IN_PROGRESS', 'SUCCESS'],
    ['AN_UNKNOWN_STATUS', 'FAILED'],
  ])('with runOnRollback, in %s, is a %s', async (stackStatus, status) => {
    const resource = aResource({ rollback: false });
    const task = { ...playResult({ id: 'a' })(), runOnRollback: true, outputTypes: { id: 'string' } };
    await resource.create(task);
    playResult(FAILURE);
    world.readStackStatus = () => stackStatus;

    expect(await resource.update({ ...task, version: 'other' })).toMatchObject({ status });
    expect(world.states).toEqual(['ended', 'ended']);
  });

  test.each<[unknown, string, string]>([
    [FAILURE, 'DELETE_IN_PROGRESS', 'FAILED'],
    [{ ok: false, deleted: 404 }, 'DELETE_IN_PROGRESS', 'FAILED'],
    [{ statusCode: 404, error: 'No such tenant' }, 'DELETE_IN_PROGRESS', 'SUCCESS'],
    [{ name: 'NoSuchBucket', $fault: 'client' }, 'DELETE_IN_PROGRESS', 'SUCCESS'],
    [{ errorType: 'QueueDoesNotExist' }, 'DELETE_IN_PROGRESS', 'SUCCESS'],
    [{ ...FAILURE, errorType: 'ModuleNotFoundError' }, 'DELETE_IN_PROGRESS', 'FAILED'],
    [{ statusCode: 200, error: 'None', errorMessage: 'OK' }, 'DELETE_IN_PROGRESS', 'SUCCESS'],
    [FAILURE, 'ROLLBACK_IN_PROGRESS', 'SUCCESS'],
  ])('as onDestroy, with %j in %s, is a %s', async (result, stackStatus, status) => {
    const resource = aResource();
    await resource.create({ ...playResult(result)(), runs: 'destroy' });
    world.readStackStatus = () => stackStatus;

    const { status: actual, reason = '' } = await resource.delete();

    expect([actual, reason.includes('--retain-resources'), world.states]).toEqual([
      status,
      status === 'FAILED',
      ['ended'],
    ]);
  });
});
