/** The emptier against an S3 that is busy, or slow to show a change. Its pauses take no real time. */
import type { S3Client } from '@aws-sdk/client-s3';
import { defineHandler } from '../../../../lambda/runtime';
import { bucketEmptier } from '../../../../lambda/s3/emptier/contract';
import { createMethods } from '../../../../lambda/s3/emptier/methods';
import { createClient } from '../../../../lambda/s3/shared/client';
import { realDeps } from '../../../../lambda/s3/shared/deps';
import { LocalResource } from '../../../../local';
import { EMPTIER_TAG } from '../../../../src/wire/s3';
import type { S3Error } from '../../../support/fakes/s3';
import { OPERATION_ABORTED, SLOW_DOWN } from '../../../support/fakes/s3/faults';
import { s3, useServers } from '../folder/function';

const THEIRS = JSON.stringify({ Version: '2012-10-17', Statement: [{ Sid: 'Theirs', Effect: 'Allow' }] });
const IMPORTED = { importedBucketName: 'photos' };

let sleptMs: number;

useServers();
beforeEach(() => {
  sleptMs = 0;
  s3.bucket.fill(2500);
  s3.bucket.tags = { [EMPTIER_TAG]: 'Resource' };
});

/** A client that retries nothing, like one whose quota of retries is used up. */
function connect(): S3Client {
  const client = createClient(undefined, 1);
  // In Jest, an error of Node.js is no instance of the test's `Error`, so the SDK would drop its code.
  client.middlewareStack.add(
    (next) => async (args) =>
      next(args).catch((error: unknown) => {
        throw error instanceof Error ? error : Object.assign(new Error(String(error)), error);
      }),
    { step: 'deserialize' },
  );
  return client;
}

async function deleteEmptier(properties: object = {}) {
  const methods = createMethods({
    ...realDeps,
    connect,
    now: () => Date.now() + sleptMs,
    sleep: async (ms) => void (sleptMs += ms),
    readStackPhase: async () => 'deleting',
    findBucketInStack: async () => 'Bucket',
    isBucketStaying: async () => false,
    isStackDeleting: async () => false,
    readTemplateResources: async () => ({}),
  });
  const emptier = new LocalResource(defineHandler(bucketEmptier, methods), { timeout: 900 });
  await emptier.create({ bucketName: 'photos', ...properties });
  return emptier.delete();
}

/** Fails an operation this many times, after it has succeeded `after` times. */
function fail(failing: string, error: S3Error | 'reset', { times = Infinity, after = 0 } = {}): void {
  let count = 0;
  s3.bucket.reject = (operation) => {
    if (operation !== failing) return undefined;
    count += 1;
    return count > after && count <= after + times ? error : undefined;
  };
}

describe('the emptier continues', () => {
  test.each(['GET tagging', 'GET uploads', 'DELETE uploadId', 'GET versions', 'POST delete'])(
    'after S3 has throttled %s twenty times',
    async (operation) => {
      s3.bucket.uploads.add('one');
      fail(operation, SLOW_DOWN, { times: 20 });

      expect(await deleteEmptier()).toMatchObject({ status: 'SUCCESS' });
      expect([s3.bucket.size, s3.bucket.uploads.size]).toEqual([0, 0]);
    },
  );

  test.each<[string, S3Error | 'reset']>([
    ['GET versions', { status: 500, code: 'InternalError' }],
    ['GET versions', 'reset'],
    ['POST delete', 'reset'],
  ])('after %s has failed twenty times with %j in the middle of its work', async (operation, error) => {
    fail(operation, error, { times: 20, after: 1 });

    expect(await deleteEmptier()).toMatchObject({ status: 'SUCCESS' });
    expect(s3.bucket.size).toBe(0);
  });

  test('after its first connections have broken', async () => {
    fail('GET tagging', 'reset', { times: 3 });

    expect(await deleteEmptier()).toMatchObject({ status: 'SUCCESS' });
    expect(s3.bucket.size).toBe(0);
  });
});

test.each<[string, S3Error | 'reset', string]>([
  ['a lasting denial', { status: 403, code: 'AccessDenied', message: 'explicit deny' }, 'Permission to list versions'],
  ['an operation that the server lacks', { status: 501, code: 'NotImplemented' }, 'Could not list versions'],
  ['a connection that never works', 'reset', 'Could not list versions'],
])('%s fails the Delete within seconds, and writes are unblocked', async (_name, error, reason) => {
  s3.faults = { staleReads: 1 };
  fail('GET versions', error);

  expect(await deleteEmptier()).toMatchObject({ status: 'FAILED', reason: expect.stringContaining(reason) });
  expect(sleptMs).toBeLessThan(5_000);
  expect(s3.bucket.policy).toBeUndefined();
});

describe('an imported bucket gets its policy back', () => {
  test.each([undefined, THEIRS])('although S3 does not show the statement yet: %s', async (policy) => {
    s3.faults = { staleReads: Infinity };
    s3.bucket.policy = policy;

    expect(await deleteEmptier(IMPORTED)).toMatchObject({ status: 'SUCCESS' });
    expect([s3.bucket.size, s3.bucket.policy]).toEqual([0, policy]);
    expect(s3.bucket.operations).toContain('PUT policy');
  });

  test('after conflicts that last for more than 20 seconds', async () => {
    s3.faults = { conflicts: 6 };

    expect(await deleteEmptier(IMPORTED)).toMatchObject({ status: 'SUCCESS' });
    expect(s3.bucket.operations.filter((operation) => /^(?:PUT|DELETE) policy/.test(operation))).toHaveLength(2);
    expect(s3.bucket.policy).toBeUndefined();
    expect(sleptMs).toBeGreaterThan(2 * 20_000);
  });

  test.each<S3Error | 'reset'>([SLOW_DOWN, 'reset'])('after %j', async (error) => {
    fail('DELETE policy', error, { times: 3 });

    expect(await deleteEmptier(IMPORTED)).toMatchObject({ status: 'SUCCESS' });
    expect(s3.bucket.policy).toBeUndefined();
  });
});

test('a conflict that lasts is logged after about 30 seconds, and the bucket is emptied anyway', async () => {
  s3.faults = { conflicts: Infinity };

  const { status, logs } = await deleteEmptier();

  expect([status, s3.bucket.size]).toEqual(['SUCCESS', 0]);
  expect(logs).toContainEqual(expect.objectContaining({ message: expect.stringContaining('writes are not blocked') }));
  expect(Math.round(sleptMs / 10_000)).toBe(3);
});

test('a policy that the emptier could not change is not written back, because its read may be stale', async () => {
  fail('PUT policy', OPERATION_ABORTED);

  expect(await deleteEmptier(IMPORTED)).toMatchObject({ status: 'SUCCESS' });
  expect(s3.bucket.operations).not.toContain('DELETE policy');
});
