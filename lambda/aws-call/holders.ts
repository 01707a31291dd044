/**
 * Keeps a cleanup from deleting a thing that another resource holds, as after a construct is renamed.
 *
 * A resource holds the thing if it remains in the stack, and its own `onDelete` is exactly the same request. It sends
 * that request when it leaves, so nothing is orphaned. The first row that applies decides:
 *
 * | if                                                                      | `onDelete`                     |
 * |-------------------------------------------------------------------------|--------------------------------|
 * | CloudFormation does not report a cleanup, or cannot be asked            | runs                           |
 * | a further query fails                                                   | ../shared/optional-queries.ts  |
 * | a remaining resource has the same request, and no other `identity`      | is skipped                     |
 * | otherwise, also if a value of that request is unknown                   | runs                           |
 */
import { isSameRequest, isSameValue } from './compare';
import { parseOldCalls } from './properties';
import { evaluate, listRemaining, type Expressions, type Remaining } from './remaining';
import type { Run } from './send';
import { identifyDeclared } from './update/declared';
import { stripIdSuffix } from '../../src/wire';
import type { SentCall, SentCalls } from '../../src/wire/aws-call';
import { toThingId } from '../../src/wire/aws-call-ids';
import { restoreProperties } from '../../src/wire/property-types';
import type { ResourceRequest } from '../runtime';
import { hasFingerprint } from '../runtime/ready-made';
import { fill, listReferencedFields } from '../shared/aws/fields';
import { describeFix, isTemporary, limitDenials } from '../shared/optional-queries';
import { createStackQuery, findCleanup, preferLocalStacks, type Cleanup } from '../shared/stack-phase';
import { toRecord } from '../shared/values';

const ACTIONS = 'cloudformation:DescribeStacks, GetTemplate and ListStackResources';
const UNKNOWN_HOLDER = 'Cannot determine whether another resource holds the thing';

/**
 * Whether a Delete must leave the thing alone. The log then names the resource that holds it.
 *
 * @throws if CloudFormation fails for now, and has reported a cleanup. A Delete that fails there only orphans
 */
export async function isHeldByAnother(request: ResourceRequest, calls: SentCalls, run: Run): Promise<boolean> {
  const { stackId, logicalResourceId, requestType } = request;
  // In an Update, the runtime deletes only a thing that this very request has created.
  if (calls.delete === undefined || requestType !== 'Delete') return false;
  // Half of the time is kept for `onDelete`.
  const deadline = new Date((run.now() + run.deadline.getTime()) / 2);
  const query = limitDenials(preferLocalStacks(createStackQuery({ ...run, stackId, deadline }, run)));
  let cleanup: Cleanup | undefined;
  let others: readonly Remaining[];
  try {
    cleanup = await findCleanup(query);
    if (cleanup === undefined) return false;
    // A replaced resource is never its own holder: if the list still had its old ID, it would seem to be one.
    others = await listRemaining(
      query,
      cleanup,
      (logicalId, properties) =>
        logicalId !== logicalResourceId && toRecord(properties.delete).action === calls.delete?.action,
    );
  } catch (error) {
    if (cleanup !== undefined && isTemporary(error)) {
      const fix = 'If no resource of the stack uses the thing any longer, delete it yourself.';
      throw new Error(`${UNKNOWN_HOLDER}, so onDelete was not sent. ${fix}`, { cause: error });
    }
    run.log.warn(`${UNKNOWN_HOLDER}, so onDelete is sent. ${describeFix(error, ACTIONS)}`, { error });
    return false;
  }
  const holder = others.find((other) => holds(other, calls, run));
  if (holder !== undefined) run.log.warn(describeSkip(holder, cleanup), { holder: holder.logicalId });
  return holder !== undefined;
}

function holds(other: Remaining, calls: SentCalls, run: Run): boolean {
  const known = new Map([...revealIdentity(other, calls), ...other.known]);
  const { identity, delete: remove } = restoreProperties(evaluate(other.properties, known));
  if (identity !== undefined && calls.identity !== undefined && !isSameValue(identity, calls.identity)) return false;

  // The other members do not count for the request, and may have unknown values.
  const { service, action, parameters, region, assumedRoleArn } = toRecord(remove);
  const theirs = parseOldCalls({ delete: { service, action, parameters, region, assumedRoleArn } }).delete;
  // Only a `waitFor` can refer to a field, so such a request can never be sent.
  if (theirs === undefined || listReferencedFields(theirs).length > 0) return false;
  const fillId = (call: SentCall | undefined, id: string | undefined): SentCall | undefined =>
    call && { ...call, parameters: toRecord(fill(call.parameters, { ...run, id })) };
  const theirId = toThingId(stripIdSuffix(other.physicalId));
  return isSameRequest(fillId(theirs, theirId), fillId(calls.delete, run.id), other.stackId);
}

/**
 * Returns the values of the expressions in another resource's `identity`, such as an `Fn::GetAtt`. They are this
 * resource's values, if the fingerprint in the other's physical ID fits those.
 */
function revealIdentity(other: Remaining, calls: SentCalls): Expressions {
  const { identity } = other.properties;
  const fits = calls.identity !== undefined && hasFingerprint(other, identifyDeclared(calls, other.stackId));
  if (!fits || !Array.isArray(identity)) return new Map();
  return new Map(
    identity.flatMap((value: unknown, index) =>
      isLiteral(value) ? [] : [[JSON.stringify(value), calls.identity?.[index]] as const],
    ),
  );
}

/**
 * Whether the template shows the value that a request has. `GetTemplate` does not resolve a dynamic reference, and
 * returns `?` for a character beyond ASCII (https://github.com/aws-cloudformation/cloudformation-coverage-roadmap/issues/814).
 */
const isLiteral = (value: unknown): boolean => typeof value !== 'object' && !/\?|\{\{resolve:/.test(String(value));

/** A rollback sends the remaining resource no request, so nothing restores the values that the leaving one has sent. */
function describeSkip({ logicalId }: Remaining, { isRollback }: Cleanup): string {
  const skipped = `onDelete was skipped, because ${logicalId} holds the thing, and has the same onDelete.`;
  if (!isRollback) return skipped;
  return (
    `${skipped} If the failed deployment has edited the thing, it keeps those values. To restore them with ` +
    `onUpdate, give ${logicalId} a new value in rerunOn.`
  );
}
