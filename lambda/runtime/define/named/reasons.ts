/** The messages about a named thing. python/custom_resource_kit/_named_reasons.py has the same ones. */
import type { Target } from './calls';
import type { MarkKind } from './marks';
import {
  DELETE_SKIPPED,
  HAS_NO_MARK,
  IN_A_ROLLBACK,
  MARK_NOT_SHOWN,
  MAY_BE_LEFT_OVER,
  THING_NOT_SHOWN,
} from '../../../shared/phrases';

/** A thing that a Create or an Update must not change. */
export interface Obstacle {
  readonly name: string;
  readonly kind: MarkKind;
  /** The mark with which the resource would accept the thing. */
  readonly mark: string;
  /** The `replaceOn` properties that the request changes. */
  readonly changed: readonly string[];
}

const UNCHANGED = 'Nothing was changed.';
const STORE_SAFELY =
  'Store owner or shortOwner where no property or stack tag overwrites it, and the service keeps it as it is.';
const RETAIN_ADOPTED = 'Then deploy this resource with RemovalPolicy.RETAIN, or a rollback deletes the thing.';
const IF_UNUSED = 'If it is new and unused after the rollback, delete it yourself';

/** The thing is in the way of a Create or a replacement. */
export function describeTakenName({ name, kind, mark, changed }: Obstacle): string {
  const problem = `"${name}" already exists, and ${describeMark(kind)}. ${UNCHANGED}`;
  if (kind === 'another owner') {
    // The old resource's handler may delete the thing without testing its mark.
    const move = `To move it here, deploy its old resource with RemovalPolicy.RETAIN, and set its mark to ${mark}.`;
    const rename = 'If you have renamed the construct, keep its logical ID.';
    return `${problem} Choose another name. ${rename} ${move} ${RETAIN_ADOPTED}`;
  }

  if (kind !== 'none' && changed.length > 0) return `${problem} ${describeRenameFix(changed, mark)}`;
  return `${problem} Choose another name. To adopt it instead, set its mark to ${mark}. ${RETAIN_ADOPTED}`;
}

/** The same for a handler without marks, which cannot tell whose the thing is. */
export function describeTakenNameWithoutMark(name: string, changed: readonly string[]): string {
  // For a new host name of the same server, another name would replace the live thing.
  const fix =
    changed.length > 0
      ? 'The service may take the old and the new name for one, as with two host names of one server. ' +
        `If so, restore ${changed.join(' and ')}. Otherwise, choose another name.`
      : 'Choose another name. If you have renamed the construct, keep its logical ID.';
  return `"${name}" already exists. ${UNCHANGED} ${fix} ${MAY_BE_LEFT_OVER}`;
}

/** The physical ID of a handler without marks does not show that the properties name its thing. */
export function describeOtherName(name: string, id: string): string {
  return (
    `The properties name "${name}", but this resource's thing is "${id}". ${UNCHANGED} ` +
    `Restore the defaults and the replaceOn with which it was created. ${IN_A_ROLLBACK}`
  );
}

/** A default has changed since the thing was created, and the stack now passes the new one. */
export function describeStatedDefault(name: string, deployed: string, stated: readonly string[]): string {
  return (
    `The properties name "${name}", but this resource's thing is "${deployed}", because a default has changed. ` +
    `${UNCHANGED} To keep the thing, omit ${stated.join(' and ')}. To replace it, restore the old default.`
  );
}

/** The old and the new name both lead to a plain mark, so they may lead to one thing. */
export function describeAmbiguousName({ name, mark, changed }: Obstacle): string {
  return `"${name}" may be this resource's current thing. ${UNCHANGED} ${describeRenameFix(changed, mark)}`;
}

/** The thing of an Update in place has lost its mark, or another thing has taken its name. */
export function describeLostMark({ name, kind, mark }: Obstacle): string {
  const fix = `If it is this resource's thing, set its mark to ${mark}.`;
  const cause = 'Remove any tag or property that overwrites the mark.';
  return `"${name}" ${describeMark(kind)}. ${UNCHANGED} ${fix} ${cause} ${IN_A_ROLLBACK}`;
}

export function describeInvalidName(property: string, got: string): string {
  return (
    `To name the thing, ${property} must be a string, a number or a boolean, but got ${got}. ` +
    'Pass such a value, give it a default, or take it out of replaceOn.'
  );
}

export function describeSkippedDelete({ hasMark, name, id }: Target, kind: MarkKind): string {
  if (hasMark) return `"${name}" ${DELETE_SKIPPED} ${describeMark(kind)}. It may be orphaned.`;
  return `"${name}" was not deleted, because this resource's thing is "${id}". That may be orphaned.`;
}

export function describeUnseenMark(name: string, cause = 'Store owner or shortOwner in apply.'): string {
  return `${MARK_NOT_SHOWN} "${name}". ${cause}`;
}

export function describeWrongMark(name: string, mark: string): string {
  return describeUnseenMark(name, `It shows "${mark}". ${STORE_SAFELY}`);
}

export function describeOverwrittenMark(name: string, mark: string | undefined): string {
  const change = mark ? `changed the mark of "${name}" to "${mark}"` : `removed the mark of "${name}"`;
  return `apply has ${change}, so the old properties were applied again. ${STORE_SAFELY} ${IN_A_ROLLBACK}`;
}

/** `apply` has succeeded for a thing without a mark. */
export function describeHiddenThing(name: string, cause = 'Match names in find as the service does.'): string {
  return `${THING_NOT_SHOWN} "${name}" after apply. ${cause}`;
}

export function describeVanishedThing(name: string): string {
  return `"${name}" was adopted, and has vanished since. It may have been in deletion. Deploy again.`;
}

/** The request has failed, and nothing shows that it alone has created the thing. */
export function describeKeptThing(name: string): string {
  return `"${name}" was not deleted. If this request has created it, delete it before you deploy again`;
}

/** The same for a thing that the request has adopted, which may hold data. */
export function describeAdoptedThing(name: string, mark: string): string {
  return `"${name}" existed before this request, and was not deleted. Set its mark to ${mark} before you deploy again`;
}

/** `apply` has failed between creating and marking a thing, or another owner has just created it. */
export function describeUnmarkedThing(name: string, kind: MarkKind): string {
  const mark = kind === 'none' ? 'a mark' : "this resource's mark";
  return `"${name}" now exists without ${mark}. If this request has created it, delete it before you deploy again`;
}

/** `apply` has reported that something exists, although `find` had found nothing. */
export function describeConflict(name: string, hasOwnMark: boolean): string {
  if (hasOwnMark) return `"${name}" was not deleted, because this request may not have created it. ${IF_UNUSED}`;
  return `"${name}" may exist, although find did not return it. Nothing was deleted`;
}

function describeMark(kind: MarkKind): string {
  if (kind === 'none') return HAS_NO_MARK;
  return kind === 'another owner' ? "has another owner's mark" : "has this resource's mark for another name";
}

/** If the current thing got the new mark, a rollback would delete it. */
function describeRenameFix(changed: readonly string[], mark: string): string {
  return (
    `The service may take both names for one. Restore ${changed.join(' and ')}, or choose a name that is free. ` +
    `Only if it is a separate thing, such as a restored copy, set its mark to ${mark}. ${RETAIN_ADOPTED}`
  );
}
