/** Delivers an answer: tries again as long as that can help, and logs why a try failed. */
import { formatError } from '../reason';
import type { Logger } from '../types';

/** Most time for one try. After that, a connection has never been answered. */
const MOST_TRY_MS = 5_000;

/** Least time for one try, even for the last one. */
const LEAST_TRY_MS = 300;

/** Longest pause before the second try. It doubles with each further try. */
const FIRST_PAUSE_MS = 400;
const MOST_PAUSE_MS = 5_000;

export interface Sending {
  /** When to give up, in ms since the epoch. One try is always made. */
  readonly until: number;
  readonly log: Logger;
  /** One try. @returns the HTTP status */
  put(timeoutMs: number): Promise<number>;
  now(): number;
  sleep(ms: number): Promise<void>;
}

/** @returns whether the answer arrived */
export async function deliver({ put, until, log, now, sleep }: Sending): Promise<boolean> {
  for (let tries = 1; ; tries += 1) {
    const timeoutMs = Math.max(LEAST_TRY_MS, Math.min(MOST_TRY_MS, (until - now()) / 2));
    // `AbortSignal.timeout` takes whole milliseconds only.
    const refusal = await refusalOf(async () => put(Math.ceil(timeoutMs)));
    if (refusal === undefined) return true;

    // Random, so that many resources do not try again at once.
    const pause = Math.random() * Math.min(MOST_PAUSE_MS, FIRST_PAUSE_MS * 2 ** (tries - 1));
    const isLast = refusal.isFinal || now() + pause + LEAST_TRY_MS > until;
    log[isLast ? 'error' : 'warn']('answer not delivered', { cause: refusal.cause, tries });
    if (isLast) return false;
    await sleep(pause);
  }
}

interface Refusal {
  readonly cause: string;
  /** Another try would fail, too. */
  readonly isFinal: boolean;
}

async function refusalOf(put: () => Promise<number>): Promise<Refusal | undefined> {
  try {
    const status = await put();
    if (status >= 200 && status < 300) return undefined;
    const explanation = status === 403 ? ': the URL expired (2 h), or a policy or proxy denies it' : '';
    return { cause: `status ${status}${explanation}`, isFinal: status < 500 && status !== 429 };
  } catch (error) {
    const advice = 'no route to S3? In a VPC: gateway endpoint, NAT, DNS, proxy; not IAM';
    return { cause: `${formatError(error)}: ${advice}`, isFinal: false };
  }
}
