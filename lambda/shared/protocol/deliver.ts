/** Delivers a response. It retries as long as that can help, and logs why each attempt failed. */
import { formatError, joinSentences } from '../reason';
import type { Logger } from '../types';

/** The longest timeout for one attempt. A connection that has not responded by then is unlikely to respond at all. */
const MAX_ATTEMPT_MS = 5_000;

/** The shortest timeout for one attempt, including the last one. */
const MIN_ATTEMPT_MS = 300;

/** The longest delay before the second attempt. It doubles with each further attempt. */
const FIRST_PAUSE_MS = 400;
const MAX_PAUSE_MS = 5_000;

export interface Sending {
  /** When to give up, in milliseconds since the epoch. There is always at least one attempt. */
  readonly until: number;
  readonly log: Logger;
  /** Sends the response once, and returns the HTTP status. */
  put(timeoutMs: number): Promise<number>;
  now(): number;
  sleep(ms: number): Promise<void>;
}

/** @returns whether the response was delivered */
export async function deliver({ put, until, log, now, sleep }: Sending): Promise<boolean> {
  for (let tries = 1; ; tries += 1) {
    const timeoutMs = Math.max(MIN_ATTEMPT_MS, Math.min(MAX_ATTEMPT_MS, (until - now()) / 2));
    // `AbortSignal.timeout` accepts only whole milliseconds.
    const failure = await attemptPut(async () => put(Math.ceil(timeoutMs)));
    if (failure === undefined) return true;

    // Jitter keeps many resources from retrying at the same moment.
    const pause = Math.random() * Math.min(MAX_PAUSE_MS, FIRST_PAUSE_MS * 2 ** (tries - 1));
    const isLast = failure.isFinal || now() + pause + MIN_ATTEMPT_MS > until;
    log[isLast ? 'error' : 'warn'](`The response was not delivered: ${failure.cause}`, { cause: failure.cause, tries });
    if (isLast) return false;
    await sleep(pause);
  }
}

interface Failure {
  readonly cause: string;
  /** Whether another attempt would fail too. */
  readonly isFinal: boolean;
}

async function attemptPut(put: () => Promise<number>): Promise<Failure | undefined> {
  try {
    const status = await put();
    if (status >= 200 && status < 300) return undefined;

    const explanation =
      status === 403 ? ' The URL has expired (after 2 hours), or a policy or proxy denies access.' : '';
    return { cause: `The PUT failed with status ${status}.${explanation}`, isFinal: status < 500 && status !== 429 };
  } catch (error) {
    const advice =
      'The function may have no route to S3. In a VPC, check the gateway endpoint, NAT, DNS and proxy. ' +
      'IAM is not the cause.';
    return { cause: joinSentences([formatError(error), advice]), isFinal: false };
  }
}
