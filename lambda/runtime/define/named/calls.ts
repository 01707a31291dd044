/** Calls the author's `find` and `apply` for one thing, and checks what they have done. */
import { bindMarks, classifyMark, isThingOf, type Request } from './marks';
import { describeConflict, describeUnmarkedThing, describeUnseenMark } from './reasons';
import { formatError } from '../../../shared/reason';
import { describeType, isRecord } from '../../../shared/values';
import { ThingKept } from '../../methods/create';
import { findId, isPending } from '../../methods/parse-result';
import type { Found, NamedHandlers } from '../../types/named-form';
import type { Properties } from '../../types/requests';

export type NamedMethods = NamedHandlers<Properties, object, string, string, Found, unknown>;

/** The thing that a request's properties name. */
export interface Target {
  readonly methods: NamedMethods;
  readonly request: Request;
  /** The `replaceOn` values, as the ID of a new thing. */
  readonly name: string;
  /** The ID that its mark must show. After a switch to this form, or an edit of `replaceOn`, that is not the name. */
  readonly id: string;
}

/**
 * An error that says that something exists, as a conditional write or MySQL's `CREATE USER` does in other words. A second
 * delivery of the request may then have created the thing, or `find` may have missed a retained one. This is a guess, so
 * it only prevents a deletion.
 */
const CONFLICT = /already|exists|taken|conflict|duplicate|condition|in.?use(?!r)|CREATE \w+ failed|\b(?:409|412)\b/i;

class InvalidFound extends Error {}

export async function callFind(target: Target): Promise<Found | undefined> {
  return target.request.retryWhileDenied(async () => findOnce(target));
}

async function findOnce({ methods, request, id }: Target): Promise<Found | undefined> {
  const found: Found | null | undefined = await methods.find(bindMarks(request, id));
  if (found === undefined || found === null) return undefined;

  if (!isRecord(found) || !('mark' in found)) {
    const got = isRecord(found) ? `{ ${Object.keys(found).join(', ')} }` : describeType(found);
    throw new InvalidFound(
      `find must return { mark } if the thing exists, even without a mark, and otherwise undefined, but got ${got}.`,
    );
  }
  if (typeof (found.mark ?? '') !== 'string') {
    throw new InvalidFound(`find must return the mark as a string, but got ${describeType(found.mark)}.`);
  }
  return found;
}

export async function callApply({ methods, request, id }: Target, found: Found | undefined): Promise<unknown> {
  request.signal.throwIfAborted();
  const result: unknown = await methods.apply(bindMarks(request, id, found), found);
  if (!isRecord(result)) return result;

  // A failure would fail the rollback as well.
  const { physicalResourceId, ...rest } = result;
  const returnedId = findId({ physicalResourceId }) ?? id;
  if (returnedId !== id) request.log.warn(`apply returned the ID "${returnedId}", but the thing's ID is "${id}".`);
  return rest;
}

/** Calls `apply` for a thing that `find` has not found, and then looks at what exists. */
export async function applyToMissing(target: Target): Promise<unknown> {
  const result = await callApply(target, undefined).catch(async (error: unknown) => explainFailure(target, error));
  if (isPending(result)) return result;

  const error = await warnUnlessMarked(target);
  // Every later request would fail for the same reason. That includes a Delete, so none must follow.
  if (error instanceof InvalidFound) throw new ThingKept(`"${target.name}" was not deleted`, { cause: error });
  return result;
}

/**
 * Only warns, because a service may be slow to show a new thing or tag.
 *
 * @returns the error of `find`, if any
 */
export async function warnUnlessMarked(target: Target): Promise<unknown> {
  const { request, name, id } = target;
  try {
    request.signal.throwIfAborted();
    if (!isThingOf(request, id, await findOnce(target))) request.log.warn(describeUnseenMark(name));
    return undefined;
  } catch (error) {
    request.log.warn(describeUnseenMark(name, formatError(error)));
    return error;
  }
}

/** Throws the error of `apply`, with the name of a thing that will stay. */
async function explainFailure(target: Target, error: unknown): Promise<never> {
  const { request, name, id } = target;
  const found = request.signal.aborted ? undefined : await findOnce(target).catch(() => undefined);
  const isUnmarked = found !== undefined && classifyMark(request, id, found) === 'none';

  if (CONFLICT.test(formatError(error))) {
    const reason = isUnmarked ? describeUnmarkedThing(name) : describeConflict(name, isThingOf(request, id, found));
    throw new ThingKept(reason, { cause: error });
  }
  throw isUnmarked ? new Error(describeUnmarkedThing(name), { cause: error }) : error;
}
