/**
 * Builds the response to an Update of the current thing. A result that the runtime rejects would be rejected again in
 * the rollback, although the method has then restored the thing. python/custom_resource_kit/_update.py has the same
 * rule, except for the row with a contract.
 *
 * | if the result is rejected, and                            | the Update                                |
 * |-----------------------------------------------------------|-------------------------------------------|
 * | the work may be unfinished                                | fails                                     |
 * | this execution environment has not seen the reverse fail  | fails, and may be a rollback all the same |
 * | it has, and `read` fulfills a contract without secrets    | succeeds with those, masked, and warns    |
 * | it has                                                    | succeeds without outputs, and warns       |
 *
 * A crash as the method returns is forgiven in the same rollbacks. Its result is valid, so that response stays.
 */
import {
  describeRejectedResult,
  describeRollbackWithCrash,
  describeRollbackWithoutOutputs,
  describeRollbackWithReadOutputs,
} from './reasons';
import { stripIdSuffix } from '../../../src/wire';
import { hasRoutineIdChanges } from '../../../src/wire/routine-ids';
import type { Response } from '../../shared/protocol/response';
import { failWith, formatError, joinSentences } from '../../shared/reason';
import { toRecord } from '../../shared/values';
import type { RequestContext } from '../methods/context';
import type { Work } from '../methods/create';
import type { HandlerDefinition } from '../methods/definition';
import { mayBeUnfinished } from '../methods/parse-result';
import { hasFailed, type UpdateNote } from '../process/last-updates';
import { parsePhysicalId } from '../things/thing';

/** A method has finished its work on the current thing, but its result is invalid. */
export class RejectedResult extends Error {}

/** @throws a `RejectedResult`, unless the work may be unfinished */
export function respondToChange({ context, outcome }: Work, physicalId: string, returned: unknown): Response {
  const { PhysicalResourceId, ResourceType } = context.request;
  outcome.hasChangedInPlace = physicalId === PhysicalResourceId;

  try {
    return outcome.done(physicalId, returned);
  } catch (error) {
    if (mayBeUnfinished(returned)) throw error;

    const isOtherThing = physicalId !== PhysicalResourceId && !hasRoutineIdChanges(ResourceType);
    const notes = isOtherThing ? [`The old ID stays, so "${stripIdSuffix(physicalId)}" may be orphaned.`] : [];
    throw new RejectedResult(joinSentences([formatError(error), ...notes]));
  }
}

export async function failUnlessRollback(work: Work, note: UpdateNote, error: RejectedResult): Promise<Response> {
  const { request, definition, log } = work.context;
  const canRead = canReadOutputs(definition);
  if (!forgiveOrNoteFailure(note)) {
    // With `update: 'replace'`, the rejected result is that of `read`.
    const losesOutputs = !canRead || definition.handlers.update === 'replace';
    failWith(describeRejectedResult(request.LogicalResourceId, error, { losesOutputs }));
  }

  const response = canRead ? await tryToReadOutputs(work) : undefined;
  log.warn(response ? describeRollbackWithReadOutputs(error) : describeRollbackWithoutOutputs(error));
  return response ?? work.outcome.doneWithoutOutputs();
}

/**
 * Decides on a crash that came as the method returned from its work on the current thing. An unchained
 * `call.finally(…)` causes one even if the method has caught the call's error, and does so again in the rollback.
 *
 * @returns whether the method's response stays
 */
export function forgiveLateCrash({ request, lastUpdates, log }: RequestContext, cause: unknown): boolean {
  // The note already counts this Update as a success, so it begins again.
  const isForgiven = forgiveOrNoteFailure(lastUpdates.begin(request));
  if (isForgiven) log.warn(describeRollbackWithCrash(cause), { error: cause });
  return isForgiven;
}

/** @returns true if the Update reverses one that has failed. Otherwise it fails, and its rollback will be forgiven */
function forgiveOrNoteFailure(note: UpdateNote): boolean {
  if (note.reverses !== undefined && hasFailed(note.reverses)) return true;
  note.record('updating');
  return false;
}

/**
 * Without a contract, nothing declares which outputs are secret, so `read` could reveal one. And many services show a
 * secret only once, so `read` may return a filler, which the next deployment would store in the secret's place.
 */
function canReadOutputs({ contract, handlers, named }: HandlerDefinition): boolean {
  if (contract === undefined || handlers.read === undefined || named) return false;
  return (contract.secretOutputs ?? []).length === 0;
}

/**
 * A response replaces all outputs. Without them, each later deployment that reads one fails, until this resource gets
 * another Update.
 */
async function tryToReadOutputs(work: Work): Promise<Response | undefined> {
  const { request, log } = work.context;

  try {
    const { outputs } = toRecord(await readInTime(work));
    if (outputs === undefined) return undefined;

    // Only an earlier result of `create` or `update` may have shown that they are secret.
    return work.outcome.done(request.PhysicalResourceId, { outputs, noEcho: true });
  } catch (error) {
    log.warn(`read failed, too: ${formatError(error)}`, { error });
    return undefined;
  }
}

/** A `read` that hangs must not fail the rollback, so it gets half of the remaining time. */
async function readInTime({ context, resolved }: Work): Promise<unknown> {
  const { request, definition, signal, deadline, now } = context;
  signal.throwIfAborted();

  let timer: NodeJS.Timeout | undefined;
  const timeUp = new Promise<never>((_resolve, reject) => {
    timer = setTimeout(() => reject(new Error('It did not finish in time.')), (deadline.getTime() - now()) / 2);
  });

  try {
    const physicalResourceId = parsePhysicalId(request.PhysicalResourceId).id;
    return await Promise.race([definition.handlers.read?.({ ...resolved.methodRequest, physicalResourceId }), timeUp]);
  } finally {
    clearTimeout(timer);
  }
}
