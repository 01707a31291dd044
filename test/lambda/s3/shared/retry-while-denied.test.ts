import { S3ServiceException } from '@aws-sdk/client-s3';
import { createClient } from '../../../../lambda/s3/shared/client';
import { retryWhileDenied } from '../../../../lambda/s3/shared/retry-while-denied';

const denied = new S3ServiceException({
  name: 'AccessDenied',
  message: 'Access Denied',
  $fault: 'client',
  $metadata: { httpStatusCode: 403 },
});

/** Time that passes only during `sleep`. */
function aClock(deadline: number) {
  let now = 0;
  const warnings: unknown[] = [];
  const ignore = () => {};
  const log = {
    debug: ignore,
    info: ignore,
    error: ignore,
    warn: (message: string, fields?: object) => void warnings.push({ message, ...fields }),
  };
  const context = {
    s3: createClient('eu-west-1'),
    bucket: 'b',
    key: 'k',
    log,
    signal: new AbortController().signal,
    deadline: new Date(deadline),
    now: () => now,
    sleep: async (ms: number) => void (now += ms),
  };
  return { context, warnings, elapsed: () => now };
}

test('denied access is retried for up to 90 seconds', async () => {
  const { context, warnings, elapsed } = aClock(600_000);

  await expect(retryWhileDenied('write', context, async () => Promise.reject(denied))).rejects.toThrow('s3://b/k');

  expect(elapsed()).toBeLessThanOrEqual(90_000);
  expect(elapsed()).toBeGreaterThan(80_000);
  expect(warnings[0]).toEqual({
    message: 'Access is denied. Retrying, because a new policy takes time to propagate.',
    action: 'write',
    bucket: 'b',
    key: 'k',
    until: '1970-01-01T00:01:30.000Z',
    error: denied,
  });
});

test('retries stop before the deadline, so that the error can be reported', async () => {
  const { context, elapsed } = aClock(20_000);

  await expect(retryWhileDenied('write', context, async () => Promise.reject(denied))).rejects.toThrow('s3://b/k');

  expect(elapsed()).toBeLessThanOrEqual(15_000);
});

test('nothing is retried after the signal is aborted', async () => {
  const { context, elapsed } = aClock(600_000);
  const signal = AbortSignal.abort();

  await expect(retryWhileDenied('write', { ...context, signal }, async () => Promise.reject(denied))).rejects.toThrow(
    's3://b/k',
  );

  expect(elapsed()).toBe(0);
});

test('the result of a successful retry is returned', async () => {
  const { context, elapsed } = aClock(600_000);
  let attempts = 0;

  const result = await retryWhileDenied('write', context, async () => {
    attempts += 1;
    return attempts < 4 ? Promise.reject(denied) : attempts;
  });

  expect([result, elapsed()]).toEqual([4, 1_000 + 2_000 + 4_000]);
});
