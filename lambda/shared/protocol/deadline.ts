/**
 * How long a request may take: as long as both Lambda and CloudFormation wait, less the time for the answer.
 */
import type { ReceivedRequest } from './request';
import { MAX_SERVICE_TIMEOUT_SECONDS } from '../../../src/wire';
import { isNonEmptyString, toRecord } from '../values';

/** From when to when CloudFormation waits for the answer to a request, in ms since the epoch. */
export interface WaitingTime {
  /** When CloudFormation sent the request. Polls do not change it. */
  readonly sentAt: number;
  readonly endsAt: number;
}

/** The times of one invocation, in ms since the epoch. */
export interface Timetable {
  readonly receivedAt: number;
  readonly waitingTime: WaitingTime;
  /** When the author's methods must have finished, so that there is time for the answer. */
  readonly deadline: number;
  /** When Lambda ends the invocation or CloudFormation stops waiting, whichever comes first. */
  readonly answerDueAt: number;
  /** When Lambda ends the invocation. */
  readonly invocationEndsAt: number;
}

export function timetableOf(request: ReceivedRequest, lambdaContext: unknown, now: number): Timetable {
  const waitingTime = waitingTimeOf(request, now);
  const invocationEndsAt = now + (remainingMs(lambdaContext) ?? Infinity);
  const answerDueAt = Math.min(invocationEndsAt, waitingTime.endsAt);
  const deadline = answerDueAt - timeForAnswer(answerDueAt - now);
  return { receivedAt: now, waitingTime, deadline, answerDueAt, invocationEndsAt };
}

/** How long Lambda lets the invocation go on; undefined outside of Lambda. */
export function remainingMs(lambdaContext: unknown): number | undefined {
  const { getRemainingTimeInMillis } = toRecord(lambdaContext);
  if (typeof getRemainingTimeInMillis !== 'function') return undefined;
  return Number(getRemainingTimeInMillis.call(lambdaContext));
}

type Dated = Pick<ReceivedRequest, 'poll' | 'publishedAt' | 'ResourceProperties' | 'ResponseURL'>;

export function waitingTimeOf(request: Dated, now: number): WaitingTime {
  const { ResponseURL, publishedAt, poll, ResourceProperties } = request;
  const signed = signedAt(ResponseURL) ?? signedInOldForm(ResponseURL);
  const sentAt = Math.min(signed ?? timeIn(publishedAt) ?? timeIn(poll?.Since) ?? now, now);
  return { sentAt, endsAt: sentAt + serviceTimeoutMs(ResourceProperties.ServiceTimeout) };
}

/** The date in a signature of today's form: a request itself does not say when CloudFormation sent it. */
function signedAt(url: string): number | undefined {
  const date = /[?&]X-Amz-Date=(\d{4})(\d\d)(\d\d)T(\d\d)(\d\d)(\d\d)Z/i.exec(url);
  if (date === null) return undefined;
  const [, year, month, day, hours, minutes, seconds] = date;
  return timeIn(`${year}-${month}-${day}T${hours}:${minutes}:${seconds}Z`);
}

/** CloudFormation's signed URLs are valid for this long. */
const URL_LIFE_MS = 7_200_000;

/** When a URL was signed in the older form, which holds the end of the URL's life. */
function signedInOldForm(url: string): number | undefined {
  const [, expires] = /[?&]Expires=(\d+)/.exec(url) ?? [];
  return expires === undefined ? undefined : Number(expires) * 1000 - URL_LIFE_MS;
}

function timeIn(text: string | undefined): number | undefined {
  const time = Date.parse(text ?? '');
  return Number.isNaN(time) ? undefined : time;
}

/** `ServiceTimeout` is 1 to 3,600 seconds, as text. Anything else counts as 3,600. */
function serviceTimeoutMs(value: unknown): number {
  const seconds = isNonEmptyString(value) ? Number(value) : NaN;
  const isAllowed = seconds >= 1 && seconds <= MAX_SERVICE_TIMEOUT_SECONDS;
  return (isAllowed ? seconds : MAX_SERVICE_TIMEOUT_SECONDS) * 1000;
}

/** Enough for several tries of a PUT. */
const MOST_FOR_ANSWER_MS = 10_000;

/** The first TLS connection of the smallest function takes about half of this. */
const LEAST_FOR_ANSWER_MS = 1_000;

/**
 * How much of the available time is for the answer: a fifth, within these limits, and never more than half.
 */
export function timeForAnswer(availableMs: number): number {
  const fifth = Math.min(MOST_FOR_ANSWER_MS, Math.max(LEAST_FOR_ANSWER_MS, availableMs / 5));
  return Math.min(fifth, availableMs / 2);
}
