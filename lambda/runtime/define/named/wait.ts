/** Repeats `find`, because a service may be slow to show a change. A prompt service never waits. */
import { once } from 'node:events';
import { findOnce, InvalidFound, type Existing, type Target } from './calls';
import { LAST_ATTEMPT_MS } from '../../../shared/denied';
import { getNamedMembers } from '../../methods/named-members';

/** The limit for what may never happen. A failed `apply` has usually created nothing, and a deletion may be soft. */
export const SHORT_WAIT_MS = 10_000;

const BRIEF_LOOKUP_MS = 3_000;
const FIRST_PAUSE_MS = 100;
const MAX_PAUSE_MS = 5_000;

/** One call of `find`. It has neither member if the thing does not exist. */
interface Lookup {
  readonly existing?: Existing;
  readonly failure?: { readonly error: unknown };
}

export interface Wait extends Lookup {
  readonly first: Lookup;
  /** Whether the service has had the whole limit, in vain. */
  readonly isOverdue: boolean;
}

/**
 * Returns the last lookup, and never throws. A wait takes at most a third of the time that is left beyond 5 seconds, so
 * a unit test with the default timeout has none.
 */
export async function waitFor(
  target: Target,
  limitMs: number,
  isSettled: (existing: Existing | undefined) => boolean,
): Promise<Wait> {
  const { deadline, signal } = target.request;
  const startedAt = Date.now();
  const allowedMs = Math.min(limitMs, (deadline.getTime() - startedAt - LAST_ATTEMPT_MS) / 3);

  const first = await lookUp(target);
  for (let last = first, pausedMs = 0; ; last = await lookUp(target)) {
    // Any other error may pass. DynamoDB has no tags for a table that it is still creating.
    const isFinal = last.failure ? last.failure.error instanceof InvalidFound : isSettled(last.existing);
    if (isFinal || signal.aborted) return { ...last, first, isOverdue: false };

    const elapsedMs = Date.now() - startedAt;
    const waitedMs = Math.max(elapsedMs, pausedMs);
    // Fake timers stop the clock, and with it the test's service.
    const isClockStopped = pausedMs > 0 && elapsedMs === 0;
    if (waitedMs >= allowedMs || isClockStopped) return { ...last, first, isOverdue: waitedMs >= limitMs };

    const pauseMs = Math.ceil(Math.min(pausedMs + FIRST_PAUSE_MS, MAX_PAUSE_MS, allowedMs - waitedMs));
    await getNamedMembers(target.request).sleep(pauseMs);
    pausedMs += pauseMs;
  }
}

/** Abandons the lookup after a few seconds, for a server that may be gone. */
export async function lookUpBriefly(target: Target): Promise<Lookup> {
  const limit = new AbortController();
  const timer = setTimeout(() => limit.abort(), BRIEF_LOOKUP_MS);
  const timedOut = once(limit.signal, 'abort').then((): Lookup => ({ failure: { error: limit.signal.reason } }));

  const request = { ...target.request, signal: limit.signal };
  return Promise.race([lookUp({ ...target, request }), timedOut]).finally(() => clearTimeout(timer));
}

export async function lookUp(target: Target): Promise<Lookup> {
  try {
    target.request.signal.throwIfAborted();
    return { existing: await findOnce(target) };
  } catch (error) {
    return { failure: { error } };
  }
}
