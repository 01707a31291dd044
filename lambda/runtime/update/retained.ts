/**
 * Finds the things that a replacement's `create` may adopt instead of creating. The runtime deletes the new thing of a
 * failed replacement itself, and a request does not show `RemovalPolicy.RETAIN`. So it must leave these alone.
 */
import { listEarlierIds, predictId, type Thing } from '../things/thing';
import type { RequestContext, ResolvedProperties } from '../work/context';

interface Replacement {
  readonly current: Thing | undefined;
  /** The ID of an earlier thing that `read` has reported as gone. */
  readonly goneId: string | undefined;
}

/** Call this before `create`. @returns the handler's IDs of the things that may exist already */
export async function listRetainedIds(
  { definition, log }: RequestContext,
  { methodRequest, differences }: ResolvedProperties,
  { current, goneId }: Replacement,
): Promise<readonly string[]> {
  const { handlers, hook } = definition;
  const earlierIds = listEarlierIds(current).filter((id) => id !== goneId);
  // The history lacks the thing that the stack left when it went back to an earlier one: blue, green, blue, green.
  const id = current && predictId(current, differences);
  if (id === undefined || id === goneId || earlierIds.includes(id)) return earlierIds;
  try {
    const request = { ...methodRequest, physicalResourceId: id };
    const found = await (hook ? hook.isTaken(request) : handlers.read?.(request));
    return found ? [...earlierIds, id] : earlierIds;
  } catch (error) {
    log.warn(`Cannot determine whether "${id}" exists already, so a failure will not delete it.`, { error });
    return [...earlierIds, id];
  }
}
