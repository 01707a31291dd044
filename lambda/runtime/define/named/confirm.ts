/** Calls `apply`, and confirms with `find` what it has done. python/custom_resource_kit/_named_confirm.py has the same rules. */
import { callApply, InvalidFound, listChangedNames, type Existing, type Target } from './calls';
import { locate } from './locate';
import { mayTake } from './marks';
import {
  describeConflict,
  describeHiddenThing,
  describeKeptThing,
  describeOverwrittenMark,
  describeTwoNames,
  describeUnmarkedThing,
  describeUnmovedThing,
  describeUnseenMark,
  describeVanishedThing,
  describeWrongMark,
} from './reasons';
import { lookUpBriefly, SHORT_WAIT_MS, waitFor } from './wait';
import { sha256 } from '../../../../src/wire/hash';
import { reportsConflict } from '../../../shared/conflict';
import { PROPAGATION_MS, readStatus } from '../../../shared/denied';
import { failWith, formatError } from '../../../shared/reason';
import { toRecord } from '../../../shared/values';
import { ThingKept } from '../../methods/create';
import { isPending } from '../../methods/parse-result';
import { foldSpelling } from '../../things/changes';

export class VanishedThing extends ThingKept {}

/** Calls `apply` for a thing that `find` has not found. If that fails, the error names a thing that will stay. */
export async function applyToMissing(target: Target): Promise<unknown> {
  return callApply(target, undefined).catch(async (error: unknown) => {
    throw target.hasMark ? await explainFailure(target, error) : error;
  });
}

/** Returns the old thing of a replacement without marks, if it is known to be missing. */
export async function findMissingOld(target: Target): Promise<Target | undefined> {
  const { hasMark, request } = target;
  if (hasMark || listChangedNames(target).length === 0 || mayTake(target)) return undefined;

  const old = locate(target, { ...request, properties: request.oldProperties });
  const { existing, failure } = old ? await lookUpBriefly(old) : {};
  return existing || failure ? undefined : old;
}

/** @throws if the missing old thing has appeared with the new one. Both are then one, which the cleanup would delete */
export async function expectTwoThings(target: Target, old: Target, result: unknown): Promise<void> {
  // Until the new name shows, a lookup of the old one proves nothing, and no poll knows that it was missing.
  const isHidden = isPending(result) && !(await waitFor(target, PROPAGATION_MS, isShownAsOwn)).existing;
  const mayBeOne = isHidden || (await lookUpBriefly(old)).existing;
  if (mayBeOne) throw new ThingKept(describeTwoNames(target.name, old.name, listChangedNames(target)));
}

/** Calls `apply` for a thing that the stack declares as moved or adopted. */
export async function applyToTaken(target: Target, existing: Existing): Promise<unknown> {
  const result = await callApply(target, existing);
  if (!isPending(result)) await confirmTaken(target);
  return result;
}

/** Fails in doubt, because only the new mark keeps the predecessor from deleting the thing. */
export async function confirmTaken(target: Target): Promise<void> {
  const { existing, failure } = await waitFor(target, PROPAGATION_MS, isShownAsOwn);
  if (!existing?.isOwn) throw new ThingKept(describeUnmovedThing(target.name), { cause: failure?.error });
}

/**
 * | after `apply` has failed                         | the thing                                         |
 * |--------------------------------------------------|---------------------------------------------------|
 * | its error reports a conflict                     | stays: another delivery may have created it       |
 * | in an Update, it shows only after a pause        | stays, for the same reason                        |
 * | `find` shows no mark, or another                 | stays                                             |
 * | otherwise                                        | is deleted if it has the mark                     |
 *
 * A Create needs no second row, because CloudFormation sends a Delete only if its failure is the response that counts.
 */
async function explainFailure(target: Target, error: unknown): Promise<unknown> {
  const { request, name } = target;
  const isConflict = isConflictError(error);
  const { existing, first } = await waitFor(target, isConflict ? 0 : SHORT_WAIT_MS, isShownAsOwn);

  const isOwn = existing?.isOwn === true;
  // After a conflict, a thing with another mark is that owner's.
  const mayBeNew = existing && !isOwn && (existing.kind === 'none' || !isConflict);
  const unmarked = mayBeNew ? describeUnmarkedThing(name, existing.kind) : undefined;

  if (isConflict) return new ThingKept(unmarked ?? describeConflict(name, isOwn), { cause: error });

  const isLate = isOwn && !first.existing && !first.failure;
  if (isLate && request.requestType === 'Update') return new ThingKept(describeKeptThing(name), { cause: error });
  return unmarked ? new Error(unmarked, { cause: error }) : error;
}

/** The cleanup of a failure would miss a thing that `find` does not show yet. */
export async function waitForCleanup(target: Target): Promise<void> {
  await waitFor(target, SHORT_WAIT_MS, isShownAsOwn);
}

/**
 * Waits until `find` shows a new or adopted thing as the resource's, and warns if it does not.
 *
 * | `find` at last                                  | is a fault                                                     |
 * |-------------------------------------------------|----------------------------------------------------------------|
 * | returns an invalid result                       | always                                                         |
 * | returns nothing for an adopted thing            | always: it was being deleted                                   |
 * | shows another mark                              | always                                                         |
 * | shows no mark                                   | after the whole 90 seconds                                     |
 * | returns nothing or throws, with marks           | never. The next deployment adopts an orphan                    |
 * | the same without marks                          | after the whole 90 seconds, or if only a spelling has changed  |
 *
 * In the last row, `apply` may have written the current thing again, which the cleanup of a replacement would delete.
 *
 * @returns the fault, if any
 */
export async function confirm(target: Target, { isAdopted = false } = {}): Promise<Error | undefined> {
  const { hasMark, request, name } = target;
  const { existing, failure, isOverdue } = await waitFor(target, PROPAGATION_MS, isShownAsOwn);
  if (existing?.isOwn) return undefined;
  if (isAdopted && !existing && !failure) return new VanishedThing(describeVanishedThing(name));

  const describe = hasMark ? describeUnseenMark : describeHiddenThing;
  const cause = failure && formatError(failure.error);
  const problem = existing?.mark ? describeWrongMark(name, existing.mark) : describe(name, cause);
  request.log.warn(problem);

  if (failure?.error instanceof InvalidFound) return failure.error;
  if (existing) return existing.mark || isOverdue ? new Error(problem) : undefined;
  return !hasMark && (isOverdue || isRespelled(target)) ? new Error(problem) : undefined;
}

function isRespelled(target: Target): boolean {
  const { properties, oldProperties } = target.request;
  const fold = (value: unknown): string => foldSpelling(String(value));

  const changed = listChangedNames(target);
  return changed.length > 0 && changed.every((name) => fold(properties[name]) === fold(oldProperties[name]));
}

/**
 * Calls `apply` for the resource's thing. If that overwrites the mark, no later request could touch the thing, not even
 * the rollback. So the old properties restore the mark before the Update fails.
 */
export async function applyInPlace(target: Target, existing: Existing): Promise<unknown> {
  const { hasMark, request, name } = target;
  const result = await callApply(target, existing);
  if (!hasMark || isPending(result)) return result;

  const after = await waitFor(target, PROPAGATION_MS, (now) => now?.kind !== 'none');
  if (after.existing === undefined || after.existing.isOwn) return result;
  request.log.warn(after.existing.mark ? describeWrongMark(name, after.existing.mark) : describeUnseenMark(name));

  // A mark that comes late may be another owner's. After a change of name, the old properties describe another thing.
  const isLost = after.existing.kind === 'none' ? after.isOverdue : after.first.existing === after.existing;
  if (!isLost || listChangedNames(target).length > 0 || request.issues.length > 0) return result;

  const overwritten = { found: after.existing.found, mark: existing.mark };
  const reversed = swapProperties(target);
  if (await restoreMark(reversed, overwritten)) failWith(describeOverwrittenMark(name, after.existing.mark));

  // There is no way back, so a failure would only get its rollback stuck.
  return callApply(swapProperties(reversed), overwritten);
}

async function restoreMark(target: Target, overwritten: Pick<Existing, 'found' | 'mark'>): Promise<boolean> {
  try {
    await callApply(target, overwritten);
  } catch (error) {
    target.request.log.warn(`apply has failed with the old properties: ${formatError(error)}`, { error });
    return false;
  }

  const { existing } = await waitFor(target, SHORT_WAIT_MS, isShownAsOwn);
  return existing?.isOwn === true;
}

/** The request gets a new token, because a service ignores a call that repeats one. */
function swapProperties(target: Target): Target {
  const { properties, oldProperties, idempotencyToken: token } = target.request;
  const swapped = { properties: oldProperties, oldProperties: properties };
  const idempotencyToken = sha256(token).slice(0, token.length);
  return { ...target, request: { ...target.request, ...swapped, idempotencyToken } };
}

function isShownAsOwn(existing: Existing | undefined): boolean {
  return existing?.isOwn === true;
}

/** Some clients report a conflict only by a status or a code. */
function isConflictError(error: unknown): boolean {
  const { status, statusCode, code } = toRecord(error);
  const fields = [status, statusCode, code, readStatus(error)].filter((field) => typeof field !== 'object');
  return reportsConflict([formatError(error), ...fields].map(String).join(' '));
}
