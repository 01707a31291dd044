/** Calls the handler's `create` during an Update: for a replacement, or for a thing that is gone. */
import { readThing } from './lookups';
import { describeMissingThing, describeRespelledName } from './reasons';
import { ignoresSpelling, isRespelled } from './respelled';
import { isGenerated } from './returned-id';
import type { Failure, Update } from './update';
import { IN_A_ROLLBACK } from '../../shared/phrases';
import type { Response } from '../../shared/protocol/response';
import { failWith } from '../../shared/reason';
import { callCreate, type RecordId } from '../methods/create';
import { nameCreateMethod } from '../methods/definition';
import { isNamedBy, parsePhysicalId, wasCreatedWith, type Thing } from '../things/thing';

/** @param goneId the ID of an earlier thing that `read` has reported as gone */
export async function replaceThing(update: Update, goneId: string | undefined): Promise<Response> {
  const { context, strategy, resolved, outcome, current, note, observed } = update;
  const { signal } = context;
  const isNewByLookup = await strategy.lookBeforeCreate(resolved, { current, goneId, observed });

  const atRisk = current && (await ignoresSpelling(update, current)) ? current : undefined;
  let hasFoundOwnMark = false;
  const owns = (mark: unknown): boolean => {
    const isOwn = resolved.methodRequest.owns(mark);
    hasFoundOwnMark ||= isOwn;
    return isOwn;
  };
  const watched = { ...resolved, methodRequest: { ...resolved.methodRequest, owns } };

  // The rollback may delete what an interrupted `create` has left. If that could be an unmarked thing that it has
  // adopted, the stage waits for a checkpoint.
  const mayAdopt = observed.defaultId?.hasCalledOwns === true;
  const recordId: RecordId = (id, isNew) => {
    if (atRisk && hasFoundOwnMark && isRespelled(id, atRisk.id)) failWith(describeRespelledName(id, atRisk));
    if (mayAdopt && isNew && !signal.aborted) note.record('creating');
    if (current?.id === id) return keepCurrentId(update, current);
    if (current && isNameOfMovedThing(update, current, id)) rejectSameId(update, id, IN_A_ROLLBACK);
    return outcome.record(id, resolved, { replaced: current, goneId, isNew: isNewByLookup(id) ?? isNew });
  };

  if (!mayAdopt) note.record('creating');
  try {
    const response = await callCreate({ ...update, resolved: watched }, recordId);
    // If the ID stays, `create` has changed the thing in place, and has to do so again in a rollback.
    if (response.PhysicalResourceId === current?.physicalId) context.lastUpdates.forget(context.request);
    else if (!signal.aborted) note.record('replaced', response.PhysicalResourceId);
    return response;
  } catch (error) {
    if (!signal.aborted) note.record('create-failed');
    throw error;
  }
}

/**
 * Another library's ID, such as `app-7`, may not depend on the properties. If `create` returns it again, it has changed
 * the thing in place.
 *
 * @throws if the ID does depend on the properties
 */
function keepCurrentId(update: Update, current: Thing): string {
  const { before } = update.resolved;
  const dependsOnProperties =
    current.fingerprint !== undefined || wasCreatedWith(current, before) || isNamedBy(current, before);
  return dependsOnProperties ? rejectSameId(update, current.id) : current.physicalId;
}

/**
 * The thing of another library's generated ID is found by its properties, so its old name is that same thing. Unless
 * `read` has found it with the new properties, the name may be that of a separate thing, such as a user in another pool.
 */
function isNameOfMovedThing({ resolved, observed }: Update, current: Thing, id: string): boolean {
  if (!isGenerated(current.physicalId) || observed.current?.exists !== true) return false;
  if (isNamedBy({ id }, resolved.before)) return true;

  // The name need not be in `replaceOn`. A new name that equals another old value looks the same, so it fails too.
  const values = Object.values(resolved.methodRequest.oldProperties);
  const strings = values.filter((value) => typeof value === 'string' || typeof value === 'number').map(String);
  return isNamedBy({ id }, { strings });
}

function rejectSameId({ context, strategy, resolved }: Update, id: string, ...advice: readonly string[]): never {
  const problem = `${nameCreateMethod(context.definition)} returned "${id}", the ID of the thing to be replaced.`;
  failWith([problem, strategy.describeSameIdFix(id, resolved.differences), ...advice].join(' '));
}

export async function recreateThing(update: Update, allowsNewId: boolean, failure?: Failure): Promise<Response> {
  const { context, resolved, outcome, current, note } = update;
  if (resolved.validationError !== undefined) failWith(resolved.validationError);

  let hasSameId = false;
  const recordId: RecordId = (id, isNew) => {
    hasSameId = current?.id === id;
    if (current && hasSameId) return current.physicalId;
    if (allowsNewId) return outcome.record(id, resolved, { isNew });
    // It is not deleted: a `delete` that goes by name could hit the original, if that still exists.
    const method = nameCreateMethod(context.definition);
    failWith(`${describeMissingThing(current)} ${method} returned another ID, "${id}", which may be orphaned.`);
  };

  const response = await callCreate(update, recordId).catch((error: unknown) => {
    if (!hasSameId) throw error;
    // Not even a checkpoint deletes it, because `read` may have been wrong, and this the original thing.
    const fix = 'If it is, delete it before you deploy again';
    throw new Error(`"${current?.id}" was missing, and may now be half created. ${fix}`, { cause: error });
  });
  note.record('updating');

  // If `read` does not find the new thing either, the old one was never missing, and `update` has failed.
  const request = { ...resolved.methodRequest, physicalResourceId: parsePhysicalId(response.PhysicalResourceId).id };
  if (response.Status === 'SUCCESS' && !(await readThing(update, request, failure))) throw failure?.error;

  note.record('updated');
  context.log.warn(`"${current?.id}" was gone, and has been created again.`, { ...failure });
  return response;
}
