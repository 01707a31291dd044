/**
 * Retries while access is denied, because a new permission can take seconds to propagate.
 *
 * @see https://docs.aws.amazon.com/IAM/latest/UserGuide/troubleshoot.html#troubleshoot_general_eventual-consistency
 */
import type { S3Context } from './context';
import { explainError, mayBeAllowedLater } from './errors';
import { retry } from '../../shared/retry';

/** How long a policy may take to propagate, counted from the first denial. */
const PROPAGATION_MS = 90_000;

const FIRST_PAUSE_MS = 1_000;
const MAX_PAUSE_MS = 8_000;

/** The time before the deadline that is reserved for reporting the denial. */
const RESERVE_MS = 5_000;

/**
 * @param action a verb phrase for messages, such as `write`
 * @throws an error that explains the failure and its fix. Its `cause` is the original error.
 */
export async function retryWhileDenied<T>(action: string, context: S3Context, work: () => Promise<T>): Promise<T> {
  const { bucket, key, now, sleep, log, deadline, signal } = context;
  let until: number | undefined;
  try {
    return await retry(work, {
      firstPauseMs: FIRST_PAUSE_MS,
      maxPauseMs: MAX_PAUSE_MS,
      signal,
      sleep: async (ms) => sleep(ms),
      choosePause: ({ error, pauseMs }) => {
        until ??= Math.min(now() + PROPAGATION_MS, deadline.getTime() - RESERVE_MS);
        if (!mayBeAllowedLater(error) || now() + pauseMs > until) return undefined;
        const fields = { action, bucket, key, until: new Date(until).toISOString(), error };
        log.warn('Access is denied. Retrying, because a new policy takes time to propagate.', fields);
        return pauseMs;
      },
    });
  } catch (error) {
    throw explainError(error, action, context);
  }
}
