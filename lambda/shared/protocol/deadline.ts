/** Computes how long a request may take: until Lambda or CloudFormation stops waiting, less the time to respond. */
import type { WaitingTime } from './poll';
import type { ReceivedRequest } from './request';
import { MAX_SERVICE_TIMEOUT_SECONDS } from '../../../src/wire';
import { isNonEmptyString, toRecord } from '../values';

/** The times of one invocation, in milliseconds since the epoch. */
export interface Timetable {
  readonly receivedAt: number;
  readonly waitingTime: WaitingTime;
  /** When the handler's methods must finish, to leave time for the response. */
  readonly deadline: number;
  /** When Lambda ends the invocation or CloudFormation stops waiting, whichever comes first. */
  readonly responseDueAt: number;
  /** When Lambda ends the invocation. */
  readonly invocationEndsAt: number;
}

export function computeTimetable(request: ReceivedRequest, lambdaContext: unknown, now: number): Timetable {
  const waitingTime = computeWaitingTime(request, now);
  const invocationEndsAt = now + (getRemainingMs(lambdaContext) ?? Infinity);
  const responseDueAt = Math.min(invocationEndsAt, waitingTime.endsAt);
  const deadline = responseDueAt - reserveResponseTime(responseDueAt - now);
  return { receivedAt: now, waitingTime, deadline, responseDueAt, invocationEndsAt };
}

/** Returns the time until Lambda ends the invocation. Undefined outside Lambda. */
export function getRemainingMs(lambdaContext: unknown): number | undefined {
  const { getRemainingTimeInMillis } = toRecord(lambdaContext);
  if (typeof getRemainingTimeInMillis !== 'function') return undefined;
  return Number(getRemainingTimeInMillis.call(lambdaContext));
}

type Dated = Pick<ReceivedRequest, 'poll' | 'publishedAt' | 'ResourceProperties' | 'ResponseURL'>;

export function computeWaitingTime(request: Dated, now: number): WaitingTime {
  const { ResponseURL, publishedAt, poll, ResourceProperties } = request;
  const signed = parseSigV4Time(ResponseURL) ?? parseSigV2Time(ResponseURL);
  const sentAt = Math.min(signed ?? parseTime(publishedAt) ?? parseTime(poll?.Since) ?? now, now);
  return { sentAt, endsAt: sentAt + parseServiceTimeoutMs(ResourceProperties.ServiceTimeout) };
}

/** Reads the date of a Signature Version 4 URL. The request itself has no timestamp. */
function parseSigV4Time(url: string): number | undefined {
  const date = /[?&]X-Amz-Date=(\d{4})(\d\d)(\d\d)T(\d\d)(\d\d)(\d\d)Z/i.exec(url);
  if (date === null) return undefined;
  const [, year, month, day, hours, minutes, seconds] = date;
  return parseTime(`${year}-${month}-${day}T${hours}:${minutes}:${seconds}Z`);
}

/** CloudFormation's signed URLs are valid for this long. */
const URL_VALIDITY_MS = 7_200_000;

/** Computes when a Signature Version 2 URL was signed, from its expiry time. */
function parseSigV2Time(url: string): number | undefined {
  const [, expires] = /[?&]Expires=(\d+)/.exec(url) ?? [];
  return expires === undefined ? undefined : Number(expires) * 1000 - URL_VALIDITY_MS;
}

function parseTime(timestamp: string | undefined): number | undefined {
  const time = Date.parse(timestamp ?? '');
  return Number.isNaN(time) ? undefined : time;
}

/** `ServiceTimeout` is a string with a value from 1 to 3,600 seconds. Any other value counts as 3,600. */
function parseServiceTimeoutMs(value: unknown): number {
  const seconds = isNonEmptyString(value) ? Number(value) : NaN;
  const isAllowed = seconds >= 1 && seconds <= MAX_SERVICE_TIMEOUT_SECONDS;
  return (isAllowed ? seconds : MAX_SERVICE_TIMEOUT_SECONDS) * 1000;
}

/** Enough for several PUT attempts. */
const MAX_RESPONSE_RESERVE_MS = 10_000;

/** In the smallest Lambda function, the first TLS connection takes about half of this. */
const MIN_RESPONSE_RESERVE_MS = 1_000;

/** Reserves a fifth of the available time for the response, within the limits above, but never more than half. */
export function reserveResponseTime(availableMs: number): number {
  const fifth = Math.min(MAX_RESPONSE_RESERVE_MS, Math.max(MIN_RESPONSE_RESERVE_MS, availableMs / 5));
  return Math.min(fifth, availableMs / 2);
}
