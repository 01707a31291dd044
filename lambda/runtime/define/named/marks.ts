/** Judges the mark of a named thing, and chooses the marks that the author's methods get. */
import { bindMark, isPlainMark } from '../../../../src/wire/ownership-mark';
import { isNonEmptyString } from '../../../shared/values';
import type { NamedRequest } from '../../types/named-form';
import type { Properties } from '../../types/requests';

export type Request = NamedRequest<Properties, string>;

/**
 * Whose mark a thing has. The first three are this resource's. A plain mark comes from a handler before its switch to
 * `defineNamedHandler`, and shows no ID.
 */
export type MarkKind = 'this ID' | 'plain' | 'another ID' | 'another owner' | 'none';

/** @param request has the plain marks */
export function classifyMark(request: Request, id: string, mark: string | undefined): MarkKind {
  if (!isNonEmptyString(mark)) return 'none';
  if (!request.owns(mark)) return 'another owner';
  if (isPlainMark(mark, request.owner)) return 'plain';

  const { owner, shortOwner } = bindMarks(request, id);
  return mark === owner || mark === shortOwner ? 'this ID' : 'another ID';
}

/**
 * Returns the request for the author's methods.
 *
 * @param mark the thing's mark. A plain one stays, because a rollback may restore its bundle
 */
export function bindMarks<R extends Request>(request: R, id: string, mark?: string): R {
  if (isPlainMark(mark, request.owner)) return request;
  return { ...request, owner: bindMark(request.owner, id), shortOwner: bindMark(request.shortOwner, id) };
}

/** Returns the mark for an ID, in the form that the thing has, or else in the form that fits every field. */
export function suggestMark(request: Request, id: string, mark: string | undefined): string {
  const { owner, shortOwner } = bindMarks(request, id);
  const isLong = request.owns(mark) && mark?.includes('/');
  return isLong ? owner : shortOwner;
}
