/**
 * Deletes a stack.
 *
 * https://docs.aws.amazon.com/AWSCloudFormation/latest/UserGuide/cfn-console-delete-stack.html
 */
import { StackOperation } from './operation';
import { Plan } from './plan';
import { ResourceState, StackState } from './stack-state';
import { isCustomResource } from '../events/stack-event';
import { describeFailedResources, USER_INITIATED } from '../protocol/messages';
import { Phase } from '../resources/resource-provider';
import { sortByDependencies, inParallel } from '../template/dependency-graph';
import { DeletionPolicy } from '../template/policies';

/** @returns the reason for the failure, or undefined if the stack was deleted */
export async function deleteStack(
  operation: StackOperation,
  { phase = 'forward', retains = retainsByPolicy }: Partial<Deletion> = {},
): Promise<string | undefined> {
  const { stack } = operation;
  operation.stackStatus('DELETE_IN_PROGRESS', USER_INITIATED);

  const failed = await deleteResources(operation, { phase, retains });
  if (failed.length > 0) {
    operation.stackStatus('DELETE_FAILED', describeFailedResources('delete', failed));
    return operation.events.find(({ status, stackId }) => status === 'DELETE_FAILED' && stackId === stack.stackId)
      ?.reason;
  }

  stack.outputs = new Map();
  operation.stackStatus('DELETE_COMPLETE');
  return undefined;
}

/**
 * How many times a cleanup attempts a Delete.
 *
 * https://docs.aws.amazon.com/AWSCloudFormation/latest/UserGuide/troubleshooting.html
 */
const CLEANUP_ATTEMPTS = 3;

/** Decides whether a thing leaves the stack without a Delete. */
export type Retains = (policy: DeletionPolicy, logicalId: string) => boolean;

/** Whether the policy retains a thing that existed before the operation. */
export const retainsByPolicy: Retains = (policy) => policy === 'Retain' || policy === 'RetainExceptOnCreate';

/** Whether a rollback retains a thing that was created since the last stable state. `RetainExceptOnCreate` never does. */
export function retainsNew({ settings }: StackOperation, policy: DeletionPolicy): boolean {
  return policy === 'Retain' && settings.retainExceptOnCreate !== true;
}

export interface Deletion {
  readonly phase: Phase;
  readonly retains: Retains;
}

/**
 * Deletes the stack's resources. One that cannot be deleted stays in the stack, and so do its dependencies.
 *
 * @returns the logical IDs of the resources that could not be deleted
 */
export async function deleteResources(
  operation: StackOperation,
  { phase, retains }: Deletion,
): Promise<readonly string[]> {
  await abandonUpdate(operation);

  const {
    resources,
    plan: { order },
  } = operation.stack;
  // Sorted, so that the order does not depend on how long each creation took.
  const things = new Map([...resources].sort(([a], [b]) => order.indexOf(a) - order.indexOf(b)));
  const dependencies = new Map(
    [...things].map(([id, { dependsOn }]) => [id, new Set([...dependsOn].filter((other) => things.has(other)))]),
  );
  const due = sortByDependencies(dependencies)
    .flatMap((id) => things.get(id) ?? [])
    .reverse();

  const failed = await processDependentsFirst(due, async (thing) => {
    if (retains(thing.deletionPolicy, thing.logicalId)) operation.skipDelete(thing);
    else if ((await operation.delete(thing, phase)) !== undefined) return false;
    resources.delete(thing.logicalId);
    return true;
  });
  return failed.map(({ logicalId }) => logicalId);
}

/** Deletes the custom resources that an unfinished update has replaced, while their providers still exist. */
async function abandonUpdate(operation: StackOperation): Promise<void> {
  const { stack } = operation;
  if (stack.update === undefined) return;

  const { plan, before, surplus } = stack.update;
  const replaced = filterRemoved(stack, [...before.values(), ...surplus]).filter(({ type }) => isCustomResource(type));
  await cleanUp(
    operation,
    plan,
    skipRetained(
      operation,
      replaced,
      ({ createFailed, ...thing }) => (createFailed ? thing.deletionPolicy : thing.updateReplacePolicy) === 'Retain',
    ),
  );

  stack.update = undefined;
}

/** Returns the things that are no longer in the stack. If several share a physical ID, the last one wins. */
export function filterRemoved(stack: StackState, things: readonly ResourceState[]): readonly ResourceState[] {
  const byId = new Map(things.map((thing) => [`${thing.logicalId}/${thing.physicalId}`, thing]));
  return [...byId.values()].filter(
    ({ logicalId, physicalId }) => stack.resources.get(logicalId)?.physicalId !== physicalId,
  );
}

/** Reports the retained things as skipped, and returns the others. */
export function skipRetained(
  operation: StackOperation,
  things: readonly ResourceState[],
  isRetained: (thing: ResourceState) => boolean,
): readonly ResourceState[] {
  for (const thing of things.filter(isRetained)) operation.skipDelete(thing);
  return things.filter((thing) => !isRetained(thing));
}

/**
 * Deletes things that are no longer in the stack, with three attempts each. It also runs the cleanup of the nested
 * stacks that have been waiting for this one.
 *
 * https://docs.aws.amazon.com/AWSCloudFormation/latest/UserGuide/troubleshooting.html (nested stacks stuck in a cleanup)
 *
 * @param plan the plan that the things came from
 * @returns whether any thing could not be deleted
 */
export async function cleanUp(
  operation: StackOperation,
  plan: Plan,
  things: readonly ResourceState[],
): Promise<boolean> {
  const nested = [...operation.stack.resources.values()]
    .filter((thing) => operation.awaitsCleanUp(thing))
    .map((thing) => ({ ...thing, dependsOn: plan.dependencies.get(thing.logicalId) ?? new Set<string>() }));
  const due = sortForDeletion([...things, ...nested], plan);

  let hasOrphans = false;
  await processDependentsFirst(due, async (thing) => {
    if (!(await tryToDelete(operation, thing))) hasOrphans = true;
    // A thing that cannot be deleted is orphaned, so it does not block its dependencies.
    return true;
  });
  return hasOrphans;
}

/** Sorts things so that each is deleted before its dependencies. */
export function sortForDeletion(things: readonly ResourceState[], { order }: Plan): readonly ResourceState[] {
  return [...things].sort((a, b) => order.indexOf(b.logicalId) - order.indexOf(a.logicalId));
}

async function tryToDelete(operation: StackOperation, thing: ResourceState): Promise<boolean> {
  if (operation.awaitsCleanUp(thing)) {
    await operation.settings.registry(thing.type).cleanUp?.(thing.physicalId);
    return true;
  }
  for (let attempt = 1; attempt <= CLEANUP_ATTEMPTS; attempt += 1) {
    if ((await operation.delete(thing, 'cleanup')) === undefined) return true;
  }
  return false;
}

/** Processes each thing after those that depend on it. Several things may share one logical ID. */
async function processDependentsFirst<T extends ResourceState>(
  things: readonly T[],
  work: (thing: T) => Promise<boolean>,
): Promise<readonly T[]> {
  const listDependents = ({ logicalId }: T) => things.filter(({ dependsOn }) => dependsOn.has(logicalId));
  const waitsFor = new Map(things.map((thing) => [thing, listDependents(thing)]));

  // Things from several attempts are in no single template, so no plan has their order.
  const order: T[] = [];
  const visited = new Set<T>();
  const visit = (thing: T): void => {
    if (visited.has(thing)) return;
    visited.add(thing);
    waitsFor.get(thing)?.forEach(visit);
    order.push(thing);
  };

  things.forEach(visit);
  return inParallel({ order, waitsFor, onFailure: 'go on', work });
}
