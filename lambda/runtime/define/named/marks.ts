/**
 * Judges the mark of a named thing, and chooses the marks that the author's methods get.
 *
 * | the thing has, or the stack declares            | `apply` stores                                             |
 * |-------------------------------------------------|------------------------------------------------------------|
 * | a plain mark                                    | that mark, because a rollback may restore its bundle       |
 * | a mark of the predecessor in `movedFrom`        | the predecessor's shared mark                              |
 * | its own mark, and `movedFrom` is added          | the same, because that may be the rollback of its removal  |
 * | its own shared mark, unless `adopt` is added    | that mark, because a successor may be using the thing      |
 * | `adopt`                                         | the adopted mark                                           |
 * | anything else                                   | the mark for its ID                                        |
 *
 * No resource deletes a thing with a shared or an adopted mark, in any version. So a rollback has nothing to undo.
 */
import { ADOPT, MOVED_FROM, OLD_IS_RETAINED } from '../../../../src/wire/declarations';
import { ADOPTED, bindMark, isMark, isPlainMark, SHARED, shortenMark } from '../../../../src/wire/ownership-mark';
import { isNonEmptyString } from '../../../shared/values';
import { getNamedMembers } from '../../methods/named-members';
import type { NamedRequest } from '../../types/named-form';
import type { Properties } from '../../types/requests';

export type Request = NamedRequest<Properties, string>;

/**
 * Whose mark a thing has. A plain mark comes from this resource's handler before its switch to `defineNamedHandler`, and
 * shows no ID. `shared` includes an adopted mark, which counts as none once an adoption has been rolled back.
 */
export type MarkKind = 'this ID' | 'plain' | 'shared' | 'another ID' | 'another owner' | 'none';

/** @param request has the plain marks */
export function classifyMark(request: Request, id: string, mark: string | undefined, isRename: boolean): MarkKind {
  if (!isNonEmptyString(mark)) return 'none';

  // The Update that removes a declaration still needs it, but not for the thing of another name.
  const { declared, oldDeclared } = getNamedMembers(request);
  const either = isRename ? declared : [...declared, ...oldDeclared];
  const holders = [request.owner, ...listPredecessors(request, either)];
  if (holders.some((holder) => isBound(mark, holder, id + SHARED))) return 'shared';
  if (isBound(mark, request.owner, id + ADOPTED)) return either.includes(ADOPT) ? 'shared' : 'none';

  if (!request.owns(mark)) return 'another owner';
  if (isPlainMark(mark, request.owner)) return 'plain';
  return isBound(mark, request.owner, id) ? 'this ID' : 'another ID';
}

/**
 * Returns the request for the author's methods.
 *
 * @param mark the thing's mark
 */
export function bindMarks<R extends Request>(request: R, id: string, mark?: string): R {
  if (isPlainMark(mark, request.owner)) return request;

  const predecessor = findPredecessor(request, id, mark);
  const isShared = predecessor !== undefined || (isBound(mark, request.owner, id + SHARED) && !addsAdopt(request));
  const unshared = getNamedMembers(request).declared.includes(ADOPT) ? id + ADOPTED : id;

  const [holder, binding] = [predecessor ?? request.owner, isShared ? id + SHARED : unshared];
  return { ...request, owner: bindMark(holder, binding), shortOwner: bindMark(shortenMark(holder), binding) };
}

/** Returns the mark for an ID, in the form that the thing has, or else in the form that fits every field. */
export function suggestMark(request: Request, id: string, mark: string | undefined): string {
  const { owner, shortOwner } = bindMarks(request, id);
  const isLong = request.owns(mark) && mark?.includes('/');
  return isLong ? owner : shortOwner;
}

/** Whether the stack declares that the resource takes a thing with this mark. */
export function mayTake(
  { hasMark, request, id }: { hasMark: boolean; request: Request; id: string },
  mark?: string,
): boolean {
  // Only a removal policy stops the old Delete. A Create may stem from a rename, whose old resource has none.
  if (!hasMark && request.requestType === 'Create') return getNamedMembers(request).declared.includes(OLD_IS_RETAINED);

  const isOfOtherResource = isMark(mark) && !request.owns(mark);
  return isOfOtherResource ? findPredecessor(request, id, mark) !== undefined : addsAdopt(request);
}

/** The Update that removes `movedFrom` counts, too, because its cleanup would still skip the shared thing. */
export function isMoving(request: Request): boolean {
  const { declared, oldDeclared } = getNamedMembers(request);
  return [...declared, ...oldDeclared].some((entry) => entry.startsWith(MOVED_FROM));
}

/** A forgotten declaration must not take the thing of a later name. */
function addsAdopt(request: Request): boolean {
  const { declared, oldDeclared } = getNamedMembers(request);
  return declared.includes(ADOPT) && !oldDeclared.includes(ADOPT);
}

/** Returns the plain mark of the declared predecessor with which the resource shares a thing that has this mark. */
function findPredecessor(request: Request, id: string, mark: string | undefined): string | undefined {
  const { declared, oldDeclared } = getNamedMembers(request);
  const added = request.requestType === 'Update' ? declared.filter((entry) => !oldDeclared.includes(entry)) : [];
  if (isBound(mark, request.owner, id)) return listPredecessors(request, added)[0];

  const predecessors = listPredecessors(request, declared);
  return predecessors.find((one) => [id, id + SHARED, id + ADOPTED].some((binding) => isBound(mark, one, binding)));
}

/** Returns their plain marks. No bound mark depends on the stack's UUID. */
function listPredecessors({ stackId }: Request, declared: readonly string[]): string[] {
  const addresses = declared.filter((entry) => entry.startsWith(MOVED_FROM)).map((one) => one.slice(MOVED_FROM.length));
  return addresses.map((address) => `${stackId.split('/')[0]}/${address.replace('/', '/uuid/')}`);
}

function isBound(mark: string | undefined, holder: string, binding: string): boolean {
  return mark !== undefined && [holder, shortenMark(holder)].some((plain) => mark === bindMark(plain, binding));
}
