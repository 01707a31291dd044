/** Calls the author's `find` and `apply` for one thing, and checks what they return. */
import { bindMarks, classifyMark, type MarkKind, type Request } from './marks';
import { describeType, isRecord } from '../../../shared/values';
import { getNamedMembers } from '../../methods/named-members';
import { findId } from '../../methods/parse-result';
import type { NamedHandlers } from '../../types/named-form';
import type { Properties } from '../../types/requests';

export type NamedMethods = NamedHandlers<Properties, object, string, string, unknown, unknown>;

/** What the author has declared. */
export interface Named {
  readonly methods: NamedMethods;
  readonly replaceOn: readonly string[];
  readonly hasMark: boolean;
}

/** The thing that a request's properties name. */
export interface Target extends Named {
  readonly request: Request;
  /** The `replaceOn` values, as the ID of a new thing. */
  readonly name: string;
  /** The ID that its mark must show. After a switch to this form, or an edit of `replaceOn`, that is not the name. */
  readonly id: string;
}

/** A thing that `find` has found. */
export interface Existing {
  /** The result of `find`, for the author's other methods. */
  readonly found: unknown;
  readonly mark?: string;
  readonly kind: MarkKind;
  /** Whether the resource may change the thing under the target's ID, and unless it is shared, delete it. */
  readonly isOwn: boolean;
}

export class InvalidFound extends Error {}

export async function callFind(target: Target): Promise<Existing | undefined> {
  return target.request.retryWhileDenied(async () => findOnce(target));
}

export async function findOnce(target: Target): Promise<Existing | undefined> {
  const { methods, hasMark, request, id } = target;
  const found = await methods.find(bindMarks(request, id));
  if (found === undefined || found === null) return undefined;
  if (!hasMark) return found === false ? undefined : { found, kind: 'none', isOwn: isNamedById(target) };

  const mark = parseMark(found);
  const kind = classifyMark(request, id, mark, listChangedNames(target).length > 0);
  return { found, mark, kind, isOwn: ['this ID', 'plain', 'shared'].includes(kind) };
}

/** Whether the physical ID shows that its thing has the target's name. Without a mark, nothing else can. */
export function isNamedById({ request, name, id }: Target): boolean {
  return id === name || getNamedMembers(request).isIdOfValues;
}

function parseMark(found: unknown): string | undefined {
  if (!isRecord(found) || !('mark' in found)) {
    const got = isRecord(found) ? `{ ${Object.keys(found).join(', ')} }` : describeType(found);
    throw new InvalidFound(
      `find must return { mark } if the thing exists, even without a mark, and otherwise undefined, but got ${got}. ` +
        'If the thing has no place for a mark, declare hasMark: false.',
    );
  }

  const mark = found.mark ?? undefined;
  if (mark === undefined || typeof mark === 'string') return mark;
  throw new InvalidFound(`find must return the mark as a string, but got ${describeType(mark)}.`);
}

export async function callApply(
  { methods, request, id }: Target,
  existing: Pick<Existing, 'found' | 'mark'> | undefined,
): Promise<unknown> {
  request.signal.throwIfAborted();
  const result: unknown = await methods.apply(bindMarks(request, id, existing?.mark), existing?.found);
  if (!isRecord(result)) return result;

  // A failure would fail the rollback as well.
  const { physicalResourceId, ...rest } = result;
  const returnedId = findId({ physicalResourceId }) ?? id;
  if (returnedId !== id) request.log.warn(`apply returned the ID "${returnedId}", but the thing's ID is "${id}".`);
  return rest;
}

/** Lists the `replaceOn` properties that the request changes. */
export function listChangedNames({ replaceOn, request }: Target): string[] {
  return replaceOn.filter((property) => request.changed.includes(property));
}
