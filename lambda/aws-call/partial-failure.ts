/**
 * Decides what the failed entries of a response mean for the request.
 *
 * | if                                               | a failed entry                                     |
 * |--------------------------------------------------|----------------------------------------------------|
 * | the call has `expect`, or ignores the entry      | is accepted                                        |
 * | the call is `onDelete`, and it is an obstacle    | fails the request                                  |
 * | the call is `onDelete`                           | only warns, because most mean that a thing is gone |
 * | update/forgiveness.ts finds a rollback           | only warns                                         |
 * | otherwise                                        | fails the request                                  |
 */
import { listFailedEntries, type FailedEntry } from './failed-entries';
import type { OutputRun } from './list-outputs';
import { describeCall } from './send';
import type { SentCalls, SentChange } from '../../src/wire/aws-call';
import { isAuthorizationError, isThrottled, matches } from '../shared/aws/errors';
import { joinSentences } from '../shared/reason';

/** Beside a denial and throttling, these mean that the thing is still there, and that another Delete can succeed. */
const OBSTACLES = [
  /Internal|Unavailable|Unexpected|Serv(?:er|ice)_?(?:Error|Fail)|KmsError/i,
  /Concurrent|Conflict|In_?Use|ENABLE_IN_PROGRESS|NOT_ALLOWED/i,
  /Dependency|Referenced|Occupied|^Existing|AssociationsExist|DISASSOCIATE_ALL/i,
  /^(?:FunctionError|ExecutionFailed|40[13]|429|5\d\d)$/i,
];

/** EC2 reports some obstacles as `InvalidParameter`. */
const OBSTACLE_MESSAGE = /not authorized|must be removed/i;

const GONE_MESSAGE = /not found|does not exist/i;

const CHANGE_ADVICE =
  'The rest of the call may have taken effect. To accept this, add its code to ignoreErrorCodesMatching, or give the ' +
  'call an expect, which may be empty.';

/** A stack whose deletion has failed cannot be updated, so an edit of the call is no remedy. */
const DELETE_ADVICE =
  'Remove the cause, and delete again. To keep the thing, run aws cloudformation delete-stack with --retain-resources.';

/** Returns the reason with which the request must fail, if any. */
export async function findPartialFailure(
  calls: SentCalls,
  call: SentChange,
  response: unknown,
  run: OutputRun,
): Promise<string | undefined> {
  if (call.expect !== undefined) return undefined;
  const entries = listFailedEntries(call, response).filter((entry) => !isIgnored(call, entry));

  const isDeletion = call === calls.delete;
  const failing = isDeletion ? entries.filter(isObstacle) : entries;
  const first = failing[0] ?? entries[0];
  if (first === undefined) return undefined;

  const isMasked = (calls.read ?? calls).noEcho === true;
  const problem = `${describeCall(call)} reports ${describeEntries(first, entries.length, isMasked)}`;
  const isForgiven = isDeletion ? failing.length === 0 : await run.forgives({ failed: 'part-of-response' });
  if (isForgiven) {
    run.log.warn(problem);
    return undefined;
  }

  return joinSentences([problem, isDeletion ? DELETE_ADVICE : CHANGE_ADVICE]);
}

function isIgnored({ ignoreErrorCodesMatching }: SentChange, entry: FailedEntry): boolean {
  return toErrors(entry).some((error) => matches(ignoreErrorCodesMatching, error));
}

function isObstacle(entry: FailedEntry): boolean {
  if (entry.messages.some((message) => OBSTACLE_MESSAGE.test(message))) return true;
  if (entry.codes.length === 0 && entry.messages.some((message) => GONE_MESSAGE.test(message))) return false;

  return toErrors(entry).some(
    (error) => isAuthorizationError(error) || isThrottled(error) || OBSTACLES.some((codes) => matches(codes, error)),
  );
}

/** A message may quote a name that looks like a code, so it counts only for an entry that has no code. */
function toErrors({ field, codes, messages }: FailedEntry): { name: string }[] {
  const names = [codes, messages].find((list) => list.length > 0) ?? [field];
  return names.map((name) => ({ name }));
}

function describeEntries({ field, codes, messages, ids }: FailedEntry, count: number, isMasked: boolean): string {
  const details = isMasked ? codes : [...ids, ...codes, ...messages];
  const failures = count === 1 ? `a failure in ${field}` : `${count} failures, such as this in ${field}`;
  return [failures, ...details].join(': ');
}
