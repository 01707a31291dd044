/**
 * Determines whether a replacement has created its thing, or may have adopted one that the stack retained earlier.
 *
 * CloudFormation never learns the ID of a failed replacement, so the runtime deletes the new thing itself. A request
 * does not show `RemovalPolicy.RETAIN`, so it deletes only what it knows to be new. The first row that applies decides.
 * python/custom_resource_kit/_operation.py has the last three, and looks up only the default ID.
 *
 * | the ID that `create` reports                                            | after a failure, the thing |
 * |-------------------------------------------------------------------------|----------------------------|
 * | is in the physical ID's history, and `read` has not reported it as gone | stays                      |
 * | is the predicted one, and `read` found it or threw                      | stays                      |
 * | was passed to `checkpoint`                                              | is deleted                 |
 * | is one under which `read` has just found nothing, without `owns`        | is deleted                 |
 * | otherwise                                                               | stays                      |
 *
 * The first two rows protect a retained thing from a handler that passes an upsert to `checkpoint`. A `read` that has
 * called `owns` also returns nothing for an unmarked thing, which `create` may then adopt.
 */
import type { Facts, Observation } from './facts';
import { isDefaultId } from '../../../src/wire/default-id';
import { isRecord, toRecord } from '../../shared/values';
import { listEarlierIds, predictId, wasCreatedWith, type Thing } from '../things/thing';
import type { Awaitable, PhysicalResourceRequest } from '../types';
import type { RequestContext, ResolvedProperties } from '../work/context';

interface Replacement {
  readonly current: Thing | undefined;
  /** The ID of an earlier thing that `read` has reported as gone. */
  readonly goneId: string | undefined;
  /** What `read` has returned to the planner. */
  readonly observed: Facts['observed'];
}

/**
 * Whether the thing with the handler's ID is new, that is, created by this request. Undefined if the lookups do not
 * show it, so that `checkpoint` decides.
 */
export type IsNew = (id: string) => boolean | undefined;

/** Looks up the things that `create` may adopt, so call it just before `create`. Never throws. */
export async function lookBeforeCreate(
  { definition: { handlers, hook }, log }: RequestContext,
  { methodRequest, differences, before, wanted: { defaultId } }: ResolvedProperties,
  { current, goneId, observed }: Replacement,
): Promise<IsNew> {
  const lookUp = async (id: string): Promise<Observation> => {
    // A denial of the default ID may be for good, and its retries would use up the time that `create` needs.
    const once = id === defaultId && { retryWhileDenied: async <T>(call: () => Awaitable<T>) => call() };
    const request = { ...methodRequest, physicalResourceId: id, ...once };
    try {
      return await observe(request, (watched) => (hook ? hook.isTaken(watched) : handlers.read?.(watched)));
    } catch (error) {
      log.info(`Cannot determine whether "${id}" exists already.`, { error });
      return { exists: true };
    }
  };
  const olderIds = listEarlierIds(current).filter((id) => id !== goneId);
  // The history lacks the thing that the stack left when it went back to an earlier one: blue, green, blue, green.
  const predictedId = current && predictId(current, differences);
  if (hook) {
    const { exists: isTaken } = await lookUp(predictedId ?? defaultId);
    return (id) => (isTaken || olderIds.includes(id) ? false : undefined);
  }

  const absentIds = isSurelyAbsent(observed.previous) ? [goneId] : [];
  if (handlers.read) {
    if (predictedId !== undefined && ![goneId, ...olderIds].includes(predictedId)) {
      const predicted = await lookUp(predictedId);
      if (predicted.exists) olderIds.push(predictedId);
      if (isSurelyAbsent(predicted)) absentIds.push(predictedId);
    }
    // A handler that has chosen the current ID will choose the next, and may have no permission to read another.
    const choosesIds = current !== undefined && wasCreatedWith(current, before) && !isDefaultId(current.id);
    if (!choosesIds && isSurelyAbsent(observed.defaultId ?? (await lookUp(defaultId)))) absentIds.push(defaultId);
  }
  return (id) => {
    if (olderIds.includes(id)) return false;
    return absentIds.includes(id) ? true : undefined;
  };
}

const isSurelyAbsent = (observation: Observation | undefined): boolean =>
  observation !== undefined && !observation.exists && !observation.hasCalledOwns;

/** Calls `read`, and notes whether it tests an ownership mark. */
export async function observe(
  request: PhysicalResourceRequest,
  read: (request: PhysicalResourceRequest) => Awaitable<unknown>,
): Promise<Observation> {
  let hasCalledOwns = false;
  const owns = (mark: unknown): boolean => {
    hasCalledOwns = true;
    return request.owns(mark);
  };
  const found = await read({ ...request, owns });
  const { properties } = toRecord(found);
  return { exists: Boolean(found), properties: isRecord(properties) ? properties : undefined, hasCalledOwns };
}
