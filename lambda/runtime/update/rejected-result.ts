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
import { hasFailed } from './last-updates';
import { describeRejectedResult, describeRollbackWithoutOutputs } from './reasons';
import { stripIdSuffix } from '../../../src/wire';
import type { Response } from '../../shared/protocol/response';
import { failWith } from '../../shared/reason';
import type { Work } from '../work/create';
import { mayBeUnfinished } from '../work/result';

export function respondToChange(
  { context, outcome }: Pick<Work, 'context' | 'outcome'>,
  physicalId: string,
  returned: unknown,
): Response {
  const { request, lastUpdates, signal, log } = context;
  try {
    return outcome.done(physicalId, returned);
  } catch (error) {
    if (signal.aborted || mayBeUnfinished(returned)) throw error;

    // The note is read here, because a poll has none from the invocation that began its work.
    const note = lastUpdates.begin(request);
    if (note.reverses === undefined || !hasFailed(note.reverses)) {
      note.record('updating');
      failWith(describeRejectedResult(request.LogicalResourceId, error));
    }

    log.warn(describeRollbackWithoutOutputs(error));
    if (physicalId !== request.PhysicalResourceId) log.warn(`"${stripIdSuffix(physicalId)}" may be orphaned.`);
    return outcome.doneWithoutOutputs();
  }
}
