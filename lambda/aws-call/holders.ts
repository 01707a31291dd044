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
 * | one has the same non-empty `identity`, and only unknown values differ   | is not sent: the Delete fails  |
 * | otherwise                                                               | runs                           |
 *
 * A Delete that fails in a cleanup does not fail the deployment, and shows the doubt in the stack's events.
 */
import { isSameRequest, isSameValue } from './compare';
import { parseOldCalls } from './properties';
import { assumeUnknownValues, evaluate, listRemaining, type Expressions, type Remaining } from './remaining';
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
import { THING_KEPT } from '../shared/phrases';
import { createStackQuery, findCleanup, preferLocalStacks, type Cleanup } from '../shared/stack-phase';
import { toRecord } from '../shared/values';

const ACTIONS = 'cloudformation:DescribeStacks, GetTemplate and ListStackResources';
const UNKNOWN_HOLDER = 'Cannot determine whether another resource holds the thing';
const BEYOND_ASCII = /\P{ASCII}/gu;

/** Whether a remaining resource holds the thing. */
type Holding = 'yes' | 'probably' | 'no';

/**
 * Whether a Delete must leave the thing alone. The log then names the resource that holds it.
 *
 * @throws in a cleanup, if another resource probably holds the thing, or a query fails temporarily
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

  const holder = others.find((other) => checkHolding(other, calls, run) === 'yes');
  if (holder !== undefined) {
    run.log.info(describeSkip(holder, cleanup), { holder: holder.logicalId, leaving: logicalResourceId });
    return true;
  }

  const probableHolder = others.find((other) => checkHolding(other, calls, run) === 'probably');
  if (probableHolder !== undefined) throw new Error(describeDoubt(probableHolder));
  return false;
}

function checkHolding(other: Remaining, calls: SentCalls, run: Run): Holding {
  // If the fingerprint in the other's physical ID fits this resource's `identity`, both have these values.
  const fits = calls.identity !== undefined && hasFingerprint(other, identifyDeclared(calls, other.stackId));
  const shared = fits ? (calls.identity ?? []) : [];
  const known = new Map([...revealExpressions(other.properties.identity, shared), ...other.known]);
  const { identity, delete: remove } = restoreProperties(evaluate(other.properties, known));
  const isSameIdentity = isSameValue(replaceNonAscii(identity, shared), replaceNonAscii(calls.identity, shared));
  if (identity !== undefined && calls.identity !== undefined && !isSameIdentity) return 'no';

  const theirId = toThingId(stripIdSuffix(other.physicalId));
  const isSame = (theirs: unknown, ours: unknown): boolean => {
    const theirRequest = toRequest(theirs, { ...run, id: theirId }, shared);
    return theirRequest !== undefined && isSameRequest(theirRequest, toRequest(ours, run, shared), other.stackId);
  };
  if (isSame(remove, calls.delete)) return 'yes';

  // Without a value in `identity`, calls that differ only in an ARN are an ordinary list.
  if (!isSameIdentity || (calls.identity ?? []).length === 0) return 'no';
  const ours = replaceAllNonAscii(calls.delete);
  return isSame(assumeUnknownValues(replaceAllNonAscii(remove), ours), ours) ? 'probably' : 'no';
}

/** @returns undefined if the call is invalid */
function toRequest(remove: unknown, run: Run, shared: readonly unknown[]): SentCall | undefined {
  // The other members do not count for the request, and may have unknown values.
  const { service, action, parameters, region, assumedRoleArn } = toRecord(remove);
  const call = parseOldCalls({ delete: { service, action, parameters, region, assumedRoleArn } }).delete;
  // Only a `waitFor` can refer to a field, so such a request can never be sent.
  if (call === undefined || listReferencedFields(call).length > 0) return undefined;
  return { ...call, parameters: toRecord(replaceNonAscii(fill(call.parameters, run), shared)) };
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
function replaceNonAscii(value: unknown, strings: readonly unknown[]): unknown {
  const json = strings
    .map((part) => JSON.stringify(String(part)).slice(1, -1))
    .sort((one, other) => other.length - one.length)
    .reduce((whole, part) => whole.split(part).join(part.replace(BEYOND_ASCII, '?')), JSON.stringify(value ?? null));
  return JSON.parse(json);
}

/** Values that are equal afterwards may still differ, so this can only raise a doubt. */
function replaceAllNonAscii(value: unknown): unknown {
  return JSON.parse(JSON.stringify(value ?? null).replace(BEYOND_ASCII, '?'));
}

function describeDoubt({ logicalId }: Remaining): string {
  return (
    `${THING_KEPT}, because ${logicalId} probably uses it. After a rename or a new order, nothing needs doing. ` +
    'Both have the same identity, and their onDelete differs only in values that cannot be read, such as ' +
    'attributes. If they mean different things, delete this one yourself, and give each an identity of its own.'
  );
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
