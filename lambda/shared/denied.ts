/**
 * Recognizes the errors of a permission that may still be propagating, and retries them.
 *
 * @see https://docs.aws.amazon.com/IAM/latest/UserGuide/troubleshoot.html#troubleshoot_general_eventual-consistency
 */
import { retry } from './retry';
import type { Logger } from './types';
import { toRecord } from './values';
import { LOCAL_ROLE_VARIABLE } from '../../src/wire';

/** How long a new permission or a new thing may take to become visible. */
export const PROPAGATION_MS = 90_000;

/** The last attempt starts this long before the deadline, so that its error becomes the failure reason. */
export const LAST_ATTEMPT_MS = 5_000;

const FIRST_PAUSE_MS = 1_000;
const MAX_PAUSE_MS = 8_000;

export interface Clock {
  now(): number;
  sleep(ms: number): Promise<void>;
}

export interface Retrying extends Clock {
  readonly log: Logger;
  readonly signal: AbortSignal;
  readonly deadline: Date;
}

/**
 * @param fields describe the call in the log
 * @throws the error of the last attempt
 */
export async function retryWhileDenied<T>(work: () => Promise<T>, retrying: Retrying, fields?: object): Promise<T> {
  const { now, sleep, log, deadline, signal } = retrying;
  let until: number | undefined;

  return retry(async () => work(), {
    firstPauseMs: FIRST_PAUSE_MS,
    maxPauseMs: MAX_PAUSE_MS,
    signal,
    sleep: async (ms) => {
      await sleep(ms);
      signal.throwIfAborted();
    },
    choosePause: ({ error, pauseMs }) => {
      until ??= Math.min(now() + PROPAGATION_MS, deadline.getTime() - LAST_ATTEMPT_MS);
      if (!mayBeAllowedLater(error) || now() + pauseMs > until) return undefined;

      const details = { ...fields, until: new Date(until).toISOString(), error };
      log.warn('Access is denied. Retrying, because a new policy takes time to propagate.', details);
      return pauseMs;
    },
  });
}

/** Whether the name of an AWS SDK's error matches a pattern. */
export function matches(pattern: string | RegExp | undefined, error: unknown): boolean {
  return pattern !== undefined && new RegExp(pattern).test(String(toRecord(error).name));
}

/** The HTTP status of an AWS SDK's error, or NaN. */
export function readStatus(error: unknown): number {
  const { $metadata, $response } = toRecord(error);
  return Number(toRecord($metadata).httpStatusCode ?? toRecord($response).statusCode);
}

/** What the SDK calls an error that has no name, such as the response to a HEAD request, or a proxy's. */
export const UNNAMED = /^(?:Unknown(?:Error)?|(?:Syntax|Type)?Error|\d+)$/;

export function isAuthorizationError(error: unknown): boolean {
  return (
    matches(/denied|unauthori[sz]ed|notauthori[sz]ed|authorizationerror|forbidden/i, error) ||
    (matches(UNNAMED, error) && [401, 403].includes(readStatus(error)))
  );
}

/** S3 reports Object Lock as a denial, although no permission overrides it. */
export const LOCKED = /object lock|WORM protected/i;

/** Whether the function has its role from an emulator, where a policy applies at once. */
export const isDenialFinal = (): boolean => process.env[LOCAL_ROLE_VARIABLE] !== undefined;

/** A new permission can take a while to propagate, but it never overrides an explicit deny. */
export function mayBeAllowedLater(error: unknown): boolean {
  if (isDenialFinal()) return false;

  const fields = toRecord(error);
  const message = String(fields.message);
  // OpenSearch's client gives all errors one name, so only the status shows a denial.
  const isDenied = isAuthorizationError(error) || fields.statusCode === 403 || fields.status_code === 403;
  return isDenied && !/explicit deny/i.test(message) && !LOCKED.test(message);
}
