/**
 * Finds out from the record of an invocation what became of its request.
 *
 * | the function                                | the finding                                          |
 * |---------------------------------------------|------------------------------------------------------|
 * | answered CloudFormation                     | `answered`                                           |
 * | returned an answer for CloudFormation       | `known`: the responder delivers it                   |
 * | returned that something is pending          | `pending`: the state machine polls the function      |
 * | never ran                                   | `known`: the request failed, for a reason (cause.ts) |
 * | died, or returned nothing that is an answer | `guessed`: the request failed, unless the function   |
 * |                                             | has answered after all (guarded-put.ts)              |
 */
import { causeOf, type Cause } from './cause';
import { afterLostPoll, type Unfinished } from './next-poll';
import { placeOf, type InvocationRecord } from './record';
import { relayedAnswer } from './relayed-answer';
import {
  ENDED_ERRORS,
  parsePlaceholderId,
  stripIdSuffix,
  MAX_RESPONSE_BYTES,
  NOTHING_MADE,
  PENDING,
  UNKNOWN,
  type PlaceholderId,
} from '../../src/wire';
import type { Begun } from '../shared/protocol/poll';
import type { ReceivedRequest } from '../shared/protocol/request';
import { failed, succeeded, type Response } from '../shared/protocol/response';
import { Secrets } from '../shared/secrets';
import { countJsonBytes, isRecord, isNonEmptyString, toRecord } from '../shared/values';

/** A response that a function returned. Any version of the runtime may have made it. */
export type Answer = { readonly [member in keyof Response]?: unknown };

export type Finding =
  /** The function has answered CloudFormation, or will do so later. */
  | { readonly kind: 'answered' }
  /** The function has not answered CloudFormation, so the responder sends this answer. */
  | { readonly kind: 'known'; readonly answer: Answer }
  /**
   * The function may have answered CloudFormation. Its answer counts, so the responder gives
   * CloudFormation time to read it (guarded-put.ts).
   *
   * `mayBeLate`: the function may have answered just before it ended, so the responder waits a moment.
   */
  | { readonly kind: 'guessed'; readonly answer: Answer; readonly mayBeLate: boolean }
  /** The function has to be polled. */
  | { readonly kind: 'pending'; readonly unfinished: Unfinished };

export function findingOf(record: InvocationRecord): Finding {
  const { request, condition } = record;
  const byRuntime = findingOfRuntime(record);
  if (byRuntime) return byRuntime;
  const isNothingToDelete = request.RequestType === 'Delete' && fateIn(request) === NOTHING_MADE;
  if (isNothingToDelete) return known(acknowledgement(request));
  if (condition !== 'Success') return withoutResult(record);
  // A function that answers CloudFormation itself usually returns nothing.
  if (record.isRelayed && record.result === null) return guessed(relayedAnswer(record), { mayBeLate: false });
  if (returnsItsAnswer(record)) return pendingOrAnswer(relayedAnswer(record));
  return withoutRuntime(record);
}

/** What the runtime of this package returned: whether it has answered, or the answer to deliver. */
function findingOfRuntime(record: InvocationRecord): Finding | undefined {
  const { condition, errorType, isRelayed, result } = record;
  const hasReturned = condition === 'Success' || ENDED_ERRORS.includes(errorType);
  if (isRelayed || !hasReturned) return undefined;
  const { answered, answer } = toRecord(result);
  if (typeof answered === 'boolean') return { kind: 'answered' };
  if (!isRecord(answer) || !isNonEmptyString(answer.Status) || !isNonEmptyString(answer.PhysicalResourceId))
    return undefined;
  return countJsonBytes(answer) <= MAX_RESPONSE_BYTES ? pendingOrAnswer(answer) : undefined;
}

function pendingOrAnswer(answer: Answer): Finding {
  if (answer.Status !== PENDING) return known(answer);
  const { PhysicalResourceId, Pending, Existed } = answer;
  const begun = { PhysicalResourceId: String(PhysicalResourceId), Pending, Existed: Existed === true };
  return { kind: 'pending', unfinished: { ...begun, Lost: 0 } };
}

function known(answer: Answer): Finding {
  return { kind: 'known', answer };
}

function guessed(answer: Answer, { mayBeLate = true } = {}): Finding {
  return { kind: 'guessed', answer, mayBeLate };
}

/** The answer to a Delete that is done, or that has nothing to delete. */
function acknowledgement(request: ReceivedRequest): Response {
  return succeeded({ request, physicalId: request.PhysicalResourceId });
}

/** What the request's id says if a failed Create left it. */
function fateIn({ PhysicalResourceId, StackId, LogicalResourceId }: ReceivedRequest): PlaceholderId | undefined {
  return parsePlaceholderId(PhysicalResourceId, StackId, LogicalResourceId);
}

/**
 * Whether the responder makes the answer out of what the function returned.
 *
 * With `withoutAlias`, the ARN does not show that the function is relayed. The `Status` that it returns does.
 */
function returnsItsAnswer({ isRelayed, result }: InvocationRecord): boolean {
  return isRelayed || isNonEmptyString(toRecord(result).Status);
}

/**
 * A function returned that is not relayed and has no runtime of this package. It may have answered by itself.
 */
function withoutRuntime(record: InvocationRecord): Finding {
  const { request } = record;
  // The function deleted what a failed Create may have left.
  const isLeftDeleted = request.RequestType === 'Delete' && fateIn(request) !== undefined;
  if (isLeftDeleted) return guessed(acknowledgement(request));
  if (leavesThisPackage(request)) return { kind: 'answered' };
  const advice =
    'make its handler with defineHandler (cdk-custom-resource-kit/runtime), ' +
    'use a RelayProvider, or return { Status: "SUCCESS", PhysicalResourceId, Data }, also for a Delete';
  const message = `the function returned without an answer to CloudFormation: ${advice}`;
  return guessed(failureAnswer(record, { message }));
}

/**
 * Whether an Update takes the resource back to the library that it had before this package, because the stack
 * rolls back a migration.
 *
 * Functions of such a library may answer long after they return. aws-cdk-lib's Provider with
 * `isCompleteHandler` does so, and so does the polling of crhelper.
 */
function leavesThisPackage({ ResourceProperties, OldResourceProperties }: ReceivedRequest): boolean {
  // Resources of this package always have a ServiceTimeout, others hardly ever.
  return 'ServiceTimeout' in OldResourceProperties && !('ServiceTimeout' in ResourceProperties);
}

/** The function failed, or never ran. */
function withoutResult(record: InvocationRecord): Finding {
  const cause = causeOf(record);
  // The code does not load, or a relayed function has thrown. That fails the request at once, even in a poll.
  if (cause.nothingMade) {
    const answer = failureAnswer(record, cause);
    // For a relayed function the failure is a guess, because Lambda may have called it twice, and the first
    // call may have succeeded.
    return record.isRelayed ? guessed(answer, { mayBeLate: false }) : known(answer);
  }
  const unfinished = afterLostPoll(record);
  return unfinished ? { kind: 'pending', unfinished } : guessed(failureAnswer(record, cause));
}

/** @param begun what the function has begun; by default, what it had begun before this poll */
export function failureAnswer(record: InvocationRecord, cause: Cause, begun?: Begun): Response {
  const { message, nothingMade } = cause;
  const { request } = record;
  const { PhysicalResourceId: own, ResponseURL } = request;
  const { PhysicalResourceId: made, Existed = false } = begun ?? request.poll ?? {};
  const isLeftBehind = own !== '' && made !== undefined && made !== own && !Existed;
  const secrets = new Secrets();
  secrets.addUrl(ResponseURL);
  return failed({
    request,
    physicalId: own || (made ?? (nothingMade ? NOTHING_MADE : UNKNOWN)),
    message: isLeftBehind ? `${message}; "${stripIdSuffix(made)}" may be left behind` : message,
    place: placeOf(record),
    secrets,
  });
}
