/** Explains how to get past an `onDelete` whose thing is already gone, such as after a manual deletion. */
import type { ResourceRequest } from '../runtime';
import { isAuthorizationError, isThrottled } from '../shared/aws/errors';
import { readStatus } from '../shared/denied';
import { failWith, formatError, joinSentences } from '../shared/reason';
import { toRecord } from '../shared/values';

/** Services report a missing thing in many ways, such as an invalid parameter, so most rejections get the advice. */
export function failDelete(error: unknown, { requestType, logicalResourceId }: ResourceRequest): never {
  const { cause } = toRecord(error);
  const mayBeGone = [400, 404, 410].includes(readStatus(cause)) && !isAuthorizationError(cause) && !isThrottled(cause);
  // The runtime also deletes the new thing of a failed replacement, which blocks nothing.
  if (requestType !== 'Delete' || !mayBeGone) throw error;

  const advice =
    'If the thing is already gone and you are deleting the stack, run aws cloudformation delete-stack with ' +
    `--retain-resources ${logicalResourceId}. To prevent this, set ignoreErrorCodesMatching in onDelete to the ` +
    "service's error for a missing thing.";
  failWith(joinSentences([formatError(error), advice]));
}
