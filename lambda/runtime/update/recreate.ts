/** Calls the handler's `create` during an Update, for a current thing that is gone. */
import { readThing } from './lookups';
import { describeMissingThing } from './reasons';
import type { Failure, Update } from './update';
import type { Response } from '../../shared/protocol/response';
import { failWith } from '../../shared/reason';
import { callCreate, type RecordId } from '../methods/create';
import { nameCreateMethod } from '../methods/definition';
import { parsePhysicalId } from '../things/thing';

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

  // The thing has changed, but the Update has succeeded only once `read` finds it.
  note.record('updating');

  // If `read` does not find the new thing either, the old one was never missing, and `update` has failed.
  const request = { ...resolved.methodRequest, physicalResourceId: parsePhysicalId(response.PhysicalResourceId).id };
  if (response.Status === 'SUCCESS' && !(await readThing(update, request, failure))) throw failure?.error;

  note.record('updated');
  context.log.warn(`"${current?.id}" was gone, and has been created again.`, { ...failure });
  return response;
}
