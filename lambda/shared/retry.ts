/** Retries with exponential backoff. Each caller decides which errors to retry, and for how long. */

/** A failed attempt. */
export interface Failure {
  readonly error: unknown;
  /** Counts from 1. */
  readonly attempt: number;
  /** The backoff before the next attempt. It doubles each time, up to `maxPauseMs`. */
  readonly pauseMs: number;
}

export interface RetryPolicy {
  readonly firstPauseMs: number;
  /** @default - the pause keeps growing */
  readonly maxPauseMs?: number;
  /** Once it is aborted, no further attempt starts. */
  readonly signal: AbortSignal;
  sleep(ms: number, signal: AbortSignal): Promise<void>;
  /** Returns how many milliseconds to pause before the next attempt, or undefined to give up. */
  choosePause(failure: Failure): number | undefined;
}

/**
 * @param work gets the number of the attempt, from 1
 * @throws the error of the last attempt
 */
export async function retry<T>(work: (attempt: number) => Promise<T>, policy: RetryPolicy): Promise<T> {
  const { firstPauseMs, maxPauseMs = Infinity, signal } = policy;
  for (let attempt = 1; ; attempt += 1) {
    try {
      return await work(attempt);
    } catch (error) {
      const pauseMs = Math.min(firstPauseMs * 2 ** (attempt - 1), maxPauseMs);
      const chosenMs = signal.aborted ? undefined : policy.choosePause({ error, attempt, pauseMs });
      if (chosenMs === undefined) throw error;
      if (chosenMs > 0) await policy.sleep(chosenMs, signal);
    }
  }
}
