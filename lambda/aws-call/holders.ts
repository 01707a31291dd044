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
 * @throws if CloudFormation has reported a cleanup, and then fails temporarily. A Delete that fails there only orphans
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
  if (holder !== undefined)
    run.log.warn(describeSkip(holder, cleanup), { holder: holder.logicalId, leaving: logicalResourceId });
  return holder !== undefined;
}

function holds(other: Remaining, calls: SentCalls, run: Run): boolean {
  // If the fingerprint in the other's physical ID fits this resource's `identity`, both have these values.
  const fits = calls.identity !== undefined && hasFingerprint(other, identifyDeclared(calls, other.stackId));
  const shared = fits ? (calls.identity ?? []) : [];
  const known = new Map([...revealExpressions(other.properties.identity, shared), ...other.known]);
  const { identity, delete: remove } = restoreProperties(evaluate(other.properties, known));
  const isSameIdentity = isSameValue(garble(identity, shared), garble(calls.identity, shared));
  if (identity !== undefined && calls.identity !== undefined && !isSameIdentity) return false;

  // The other members do not count for the request, and may have unknown values.
  const { service, action, parameters, region, assumedRoleArn } = toRecord(remove);
  const theirs = parseOldCalls({ delete: { service, action, parameters, region, assumedRoleArn } }).delete;
  // Only a `waitFor` can refer to a field, so such a request can never be sent.
  if (theirs === undefined || listReferencedFields(theirs).length > 0) return false;
  const complete = (call: SentCall | undefined, id: string | undefined): SentCall | undefined =>
    call && { ...call, parameters: toRecord(garble(fill(call.parameters, { ...run, id }), shared)) };
  const theirId = toThingId(stripIdSuffix(other.physicalId));
  return isSameRequest(complete(theirs, theirId), complete(calls.delete, run.id), other.stackId);
}

/** Gives the expressions in a template's `identity`, such as an `Fn::GetAtt` or a dynamic reference, their values. */
function revealExpressions(identity: unknown, values: readonly unknown[]): Expressions {
  const isExpression = (value: unknown): boolean => typeof value === 'object' || String(value).includes('{{resolve:');
  const given: readonly unknown[] = Array.isArray(identity) ? identity : [];
  return new Map(
    values.flatMap((value, index) => (isExpression(given[index]) ? [[JSON.stringify(given[index]), value]] : [])),
  );
}

/**
 * Writes some strings as `GetTemplate` does, wherever they occur: with `?` for each character beyond ASCII. Only
 * strings that both resources are known to have may be compared that way.
 *
 * @see https://github.com/aws-cloudformation/cloudformation-coverage-roadmap/issues/814
 */
function garble(value: unknown, strings: readonly unknown[]): unknown {
  const json = strings
    .map((one) => JSON.stringify(String(one)).slice(1, -1))
    .sort((one, other) => other.length - one.length)
    .reduce((whole, one) => whole.split(one).join(one.replace(/\P{ASCII}/gu, '?')), JSON.stringify(value ?? null));
  return JSON.parse(json);
}

/** A rollback sends the remaining resource no request, so nothing restores the values that the leaving one has sent. */
function describeSkip({ logicalId }: Remaining, { isRollback }: Cleanup): string {
  const skipped = `onDelete was skipped, because ${logicalId} holds the thing, and has the same onDelete.`;
  if (!isRollback) return skipped;
  return (
    `${skipped} If the failed deployment has edited the thing, it keeps those values. To restore them with ` +
    `onUpdate, give ${logicalId} a new value in rerunOn.`
  );
}
