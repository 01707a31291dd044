/**
 * How a request is polled that takes longer than a Lambda function may run:
 *
 * 1. The author's `create`, `update` or `delete` returns `{ pending }` (work/operation.ts).
 * 2. The runtime returns a response with the Status PENDING, which CloudFormation does not get (send.ts).
 * 3. Lambda sends the record of the invocation to the responder (responder/finding.ts).
 * 4. The responder starts an execution of the stack's state machine (responder/start-execution.ts).
 * 5. The state machine waits, then calls the function with a `PollEvent` (src/private/polling.ts).
 * 6. The runtime calls the author's `poll`, which returns a result or `{ pending }` again, or throws.
 * 7. The state machine gives the result to the responder. The responder answers CloudFormation, or sends the
 *    state machine back to step 5 with the next pause (responder/next-poll.ts).
 *
 * Responder and runtime keep the same time: CloudFormation waits from the date in the signature of the
 * `ResponseURL` until `ServiceTimeout` is over (deadline.ts). Both fail the request if there is no time for
 * another poll (`expectTimeToPoll`). The responder sets the pauses.
 */
import type { WaitingTime } from './deadline';
import { MAX_SERVICE_TIMEOUT_SECONDS } from '../../../src/wire';
import { duration, failWith } from '../reason';
import { isRecord, isNonEmptyString, toRecord } from '../values';

/**
 * What a function has begun.
 *
 * The function tells the responder, and the responder repeats it to the function in every poll.
 */
export interface Begun {
  /** The id of the thing in CloudFormation. */
  readonly PhysicalResourceId: string;
  /** What the method returned as `pending`. */
  readonly Pending: unknown;
  /** The thing is older than the request: if the request fails, the thing must not be deleted. */
  readonly Existed: boolean;
}

/** What the responder knows of a request that was begun. */
export interface Poll extends Begun {
  /** When CloudFormation sent the request. */
  readonly Since: string;
  /**
   * The number of this poll, from 1. Two deliveries of one poll have the same number, and get the same
   * answer.
   */
  readonly Attempt: number;
  /** How many polls in a row ended without an answer. */
  readonly Lost: number;
}

const POLL = 'Poll';

/**
 * The event that asks a function whether a request is done.
 *
 * CloudFormation's request is nested in `Request`. A rollback may have restored code that does not know
 * polls. That code finds no `ResponseURL` at the top, and rejects the event instead of doing the work again.
 */
export interface PollEvent {
  readonly RequestType: typeof POLL;
  readonly Poll: Poll;
  /** CloudFormation's request. */
  readonly Request: object;
}

export function pollEvent(request: object, poll: Poll): PollEvent {
  return { RequestType: POLL, Poll: poll, Request: request };
}

export function isPollEvent(event: unknown): event is PollEvent {
  const { RequestType, Poll: poll, Request } = toRecord(event);
  return RequestType === POLL && isNonEmptyString(toRecord(poll).PhysicalResourceId) && isRecord(Request);
}

export const LEAST_PAUSE_MS = 5_000;
const MOST_PAUSE_MS = 60_000;

/**
 * How long to wait before the next poll: a tenth of the time that has passed, from 5 seconds to a minute.
 *
 * So the stack soon goes on after short work, and work of an hour is not polled a thousand times. Only the
 * last poll may come sooner.
 */
export function pauseBeforePoll(time: WaitingTime, now: number): number {
  const pause = Math.min(MOST_PAUSE_MS, Math.max(LEAST_PAUSE_MS, (now - time.sentAt) / 10));
  return Math.min(pause, lastPollAt(time) - now);
}

/** Time for the last poll and its answer. */
const KEPT_FOR_LAST_POLL_MS = 30_000;

/** When the function is polled for the last time. Of a short waiting time, the last poll gets a fifth. */
function lastPollAt({ sentAt, endsAt }: WaitingTime): number {
  return endsAt - Math.min(KEPT_FOR_LAST_POLL_MS, (endsAt - sentAt) / 5);
}

interface Waiting {
  readonly requestType: string;
  readonly pending: unknown;
  readonly time: WaitingTime;
  readonly now: number;
}

/** @throws when there is no time left for another poll */
export function expectTimeToPoll(waiting: Waiting): void {
  if (waiting.now >= lastPollAt(waiting.time)) failWith(timeIsOverText(waiting));
}

/** What an author raises if CloudFormation has not waited long enough. */
export const SERVICE_TIMEOUT = 'serviceTimeout of the resource (timeout of an AwsCall)';

/** The reason when something is still pending at the end: what it is, and what the author can do. */
export function timeIsOverText({ requestType, pending, time: { sentAt, endsAt }, now }: Waiting): string {
  const isLongest = endsAt - sentAt >= MAX_SERVICE_TIMEOUT_SECONDS * 1000;
  const advice = isLongest
    ? 'CloudFormation waits an hour at most'
    : `raise totalTimeout of the provider, or ${SERVICE_TIMEOUT}`;
  const what = `${requestType} timed out after ${duration(now - sentAt)}, pending ${JSON.stringify(pending)}`;
  return `${what}: ${advice}`;
}
