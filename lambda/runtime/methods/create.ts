/** Calls the handler's `create`, for a Create or for an Update that needs a new thing. */
import type { ResolvedProperties, RequestContext } from './context';
import { nameCreateMethod } from './definition';
import type { FailurePolicy } from './failure-policy';
import type { Outcome } from './outcome';
import { findId } from './parse-result';
import type { Response } from '../../shared/protocol/response';
import { failWith } from '../../shared/reason';
import { isNonEmptyString, describeType } from '../../shared/values';
import type { Awaitable } from '../types/requests';

/**
 * Records the handler's ID of the thing, and returns its physical ID.
 *
 * @param isNew whether the handler has declared, with `checkpoint`, that this request has created the thing
 */
export type RecordId = (id: string, isNew: boolean) => string;

/** What the steps of a Create or an Update share. */
export interface Work {
  readonly context: RequestContext;
  readonly strategy: FailurePolicy;
  readonly resolved: ResolvedProperties;
  readonly outcome: Outcome;
}

/** An error of `create` that withdraws its checkpoint, so that the thing is not deleted. Its message names the thing. */
export class ThingKept extends Error {}

export async function callCreate(
  { context, strategy, resolved, outcome }: Work,
  recordId: RecordId,
): Promise<Response> {
  const { definition, log, signal } = context;
  const { methodRequest, wanted } = resolved;
  const checkpointIds: string[] = [];
  let announcedId: string | undefined;
  let suggestsCheckpoint = strategy.suggestsCheckpoint;

  const checkpoint = async <T>(creating: Awaitable<T>, getId: (created: T) => string): Promise<T> => {
    suggestsCheckpoint = false;
    const created = await creating;

    const physicalResourceId: unknown = getId(created);
    const id = findId({ physicalResourceId }) ?? wanted.defaultId;
    checkpointIds.push(id);
    recordId(id, true);

    if (isNonEmptyString(physicalResourceId)) return created;
    failWith(
      `The second argument of checkpoint must return the new thing's ID as a string, ` +
        `but got ${describeType(physicalResourceId)}.`,
    );
  };

  const setPhysicalResourceId = (id: string): void => {
    announcedId = id;
    // The thing stays after a failure, so the reason must name it.
    if (strategy.recordsFirst) recordId(id, false);
  };

  signal.throwIfAborted();
  let returned: unknown;
  try {
    returned = await definition.handlers.create({ ...methodRequest, checkpoint, setPhysicalResourceId });
  } catch (error) {
    if (error instanceof ThingKept) outcome.forgetThings();

    // Without a checkpoint, nothing is deleted. The error may be "already exists", about another owner's thing.
    const what = announcedId === undefined ? 'anything' : `"${announcedId}"`;
    const fix = suggestsCheckpoint ? ' Use checkpoint to have it deleted.' : '';
    const warning = `If it had already created ${what}, that is orphaned.${fix}`;
    const mayBeOrphaned = checkpointIds.length === 0 && strategy.mayOrphan && !strategy.recordsFirst;
    // The CLI shows a guess only with --logs (local/cli/diagnosis/warnings.ts).
    if (mayBeOrphaned) log.warn(`${nameCreateMethod(definition)} threw. ${warning}`, { isGuess: true });
    throw error;
  }

  const id = findId(returned) ?? checkpointIds.at(-1) ?? announcedId ?? wanted.defaultId;
  return outcome.done(recordId(id, checkpointIds.includes(id)), returned);
}
