/** Reports the moves that the templates show to be harmful. It renders resources, so it runs during validation. */
import { CfnResource } from 'aws-cdk-lib';
import { Declarations, listDeclarations } from './declarations';
import { findMovedScope, Move } from './old-place';
import { spellNames } from '../../private/checks';
import { findRootStack, waitsInFinalOrder } from '../../private/dependencies';
import { findResourceReferences, resolveResource } from '../../private/template-graph';
import { addWarningInValidation } from '../../private/warnings';
import { stripReservedProperties } from '../../wire/property-types';

/** They do not reach the handler's methods. */
const OWN_PROPERTIES: readonly unknown[] = ['ServiceToken', 'OutputNames'];

const NEW_VALUE = spellNames(
  'does not move, so the thing gets the value of a new resource, such as another password. A rollback deletes that ' +
    'resource, and the thing keeps its value. If the old stack stays, pass its resource instead. You must keep ' +
    'the old one if the thing is inside it, as in a table or a server. Otherwise, or if the resource is deployed ' +
    'already, acknowledge this, and after a rollback, call rerunOn on the old resource.',
);

const IS_CIRCULAR = spellNames(
  'The old nested stack uses this resource, so movedFrom cannot read its stackName: that is a circular dependency. ' +
    "Pass its generated name instead, which CloudFormation's console shows. If it still has the old resource, let it " +
    'use that one until the move has finished.',
);

/** The new resource would miss the thing or take another, and the old one would delete its own. */
export function rejectOtherThing({ resource, scope, replaceOn }: Declarations, old: CfnResource): void {
  const [before = {}, now = {}] = [old, resource].map((one): Record<string, unknown> => {
    const { Properties, Condition } = resolveResource(one);
    return { ...stripReservedProperties(Properties), Condition };
  });

  const names = typeof replaceOn === 'object' ? [...replaceOn, 'Condition'] : Object.keys({ ...before, ...now });
  const literals = names.filter((name) => typeof before[name] !== 'object' && typeof now[name] !== 'object');
  const edited = literals.filter((name) => before[name] !== now[name]).join(' and ');

  const problem = `The old resource has another ${edited}, so its thing may not move, and be deleted.`;
  const fix = 'Keep both equal until the move has finished.';
  if (edited) addWarningInValidation(scope, 'wrongPredecessor', `${problem} ${fix}`);
}

/** No request undoes what a moved resource has written, because its rollback is a Delete. */
export function rejectNewValues({ resource, scope }: Declarations, move: Move, old: CfnResource | undefined): void {
  const usedBefore = old === undefined ? [] : listUsedResources(old);

  for (const used of listUsedResources(resource)) {
    if (usedBefore.includes(used) || !isCreatedAnew(used, resource, move)) continue;
    addWarningInValidation(scope, 'valueNotMoved', `${used.node.path} ${NEW_VALUE}`);
  }
}

export function rejectCycle({ resource, scope }: Declarations, { from }: Move): void {
  const nested = from.stack?.nestedStackResource;
  if (nested && waitsInFinalOrder(nested, resource)) addWarningInValidation(scope, 'notMoved', IS_CIRCULAR);
}

function isCreatedAnew(used: CfnResource, moved: CfnResource, { scope, from, findOldId }: Move): boolean {
  if (findMovedScope(used) && listDeclarations(used).length > 0) return false;

  const isInScope = used.node.scopes.includes(scope);
  if (used.stack === from.stack) return isInScope && findOldId(used) !== used.stack.resolve(used.logicalId);

  // Within one top-level stack, only a nested stack that the resource enters may be new.
  const root = findRootStack(moved);
  if (from.stack === undefined || findRootStack(from.stack) !== root) return findRootStack(used) === root;
  return isInScope || (used.stack === moved.stack && !from.stack.node.scopes.includes(used.stack));
}

function listUsedResources(resource: CfnResource): CfnResource[] {
  // A path begins with `Resources`, the logical ID and `Properties`.
  const found = findResourceReferences(resource, []).filter(({ path }) => !OWN_PROPERTIES.includes(path[3]));
  const elements = found.filter(({ original }) => original === undefined).map(({ element }) => element);
  return [...new Set(elements)].filter(CfnResource.isCfnResource);
}
