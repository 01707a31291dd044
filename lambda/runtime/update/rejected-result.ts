/**
 * Builds the response to an Update of the current thing. A result that the runtime rejects would be rejected again in
 * the rollback, although the method has then restored the thing. python/custom_resource_kit/_update.py has the same rule.
 *
 * | if the result is rejected, and                            | the Update                                |
 * |-----------------------------------------------------------|-------------------------------------------|
 * | the work may be unfinished                                | fails                                     |
 * | this execution environment has not seen the reverse fail  | fails, and may be a rollback all the same |
 * | it has                                                    | succeeds without outputs, and warns       |
 */
import { hasFailed, type UpdateNote } from './last-updates';
import { describeRejectedResult, describeRollbackWithoutOutputs } from './reasons';
import { stripIdSuffix } from '../../../src/wire';
import { hasRoutineIdChanges } from '../../../src/wire/routine-ids';
import type { Response } from '../../shared/protocol/response';
import { failWith, formatError, joinSentences } from '../../shared/reason';
import type { Work } from '../work/create';
import { mayBeUnfinished } from '../work/result';

/** A method has finished its work on the current thing, but its result is invalid. */
export class RejectedResult extends Error {}

/** @throws a `RejectedResult`, unless the work may be unfinished */
export function respondToChange({ context, outcome }: Work, physicalId: string, returned: unknown): Response {
  try {
    return outcome.done(physicalId, returned);
  } catch (error) {
    if (mayBeUnfinished(returned)) throw error;

    const { PhysicalResourceId, ResourceType } = context.request;
    const isOtherThing = physicalId !== PhysicalResourceId && !hasRoutineIdChanges(ResourceType);
    const notes = isOtherThing ? [`The old ID stays, so "${stripIdSuffix(physicalId)}" may be orphaned.`] : [];
    throw new RejectedResult(joinSentences([formatError(error), ...notes]));
  }
}

export function failUnlessRollback({ context, outcome }: Work, note: UpdateNote, error: RejectedResult): Response {
  if (note.reverses === undefined || !hasFailed(note.reverses)) {
    note.record('updating');
    failWith(describeRejectedResult(context.request.LogicalResourceId, error));
  }

  context.log.warn(describeRollbackWithoutOutputs(error));
  return outcome.doneWithoutOutputs();
}
