/** Repeats a step of a job's wrapper for a limited time. */
import { setTimeout as delay } from 'node:timers/promises';
import { retry } from '../shared/retry';

/** A connection that stalls is abandoned after this time, because its packets may have been dropped. */
const ATTEMPT_MS = 10_000;
const PAUSE_MS = 1_000;

/** The step ends this long before the function, so that its error becomes the reason, and not Lambda's timeout. */
const RESERVE_MS = 2_000;

export interface RetryPolicy {
  readonly longestMs: number;
  /** When the function times out. */
  readonly deadline: number;
  shouldRetry(error: unknown): boolean;
}

/** @throws the error of the last attempt */
export async function keepTrying<T>(attempt: (signal: AbortSignal) => Promise<T>, policy: RetryPolicy): Promise<T> {
  const end = Math.min(Date.now() + policy.longestMs, policy.deadline - RESERVE_MS);
  const limitAttempt = (): AbortSignal =>
    AbortSignal.timeout(Math.round(Math.max(PAUSE_MS, Math.min(ATTEMPT_MS, end - Date.now()))));
  return retry(async () => attempt(limitAttempt()), {
    firstPauseMs: PAUSE_MS,
    signal: new AbortController().signal,
    sleep: async (ms) => delay(ms),
    choosePause: ({ error }) => (policy.shouldRetry(error) && Date.now() + PAUSE_MS < end ? PAUSE_MS : undefined),
  });
}
