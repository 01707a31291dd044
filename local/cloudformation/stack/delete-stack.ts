/**
 * Deletes a stack.
 *
 * https://docs.aws.amazon.com/AWSCloudFormation/latest/UserGuide/cfn-console-delete-stack.html
 */
import { creationOrder, inParallel } from './dependency-graph';
import { StackOperation } from './operation';
import { Plan } from './plan';
import { ResourceState, StackState } from './stack-state';
import { isCustomResource } from '../events/stack-event';
import { failedToText } from '../protocol/texts';
import { Phase } from '../resources/resource-provider';
import { DeletionPolicy } from '../template/template';

/** @returns why it failed; undefined = it is gone */
export async function deleteStack(
  operation: StackOperation,
  { phase = 'forward', retains = retainsByPolicy }: Partial<Deletion> = {},
): Promise<string | undefined> {
  const { stack } = operation;
  operation.stackStatus('DELETE_IN_PROGRESS', 'User Initiated');
  const failed = await deleteHeld(operation, { phase, retains });
  if (failed.length > 0) {
    operation.stackStatus('DELETE_FAILED', failedToText('delete', failed));
    return operation.events.find(({ status, stackId }) => status === 'DELETE_FAILED' && stackId === stack.stackId)
      ?.reason;
  }
  stack.outputs = new Map();
  operation.stackStatus('DELETE_COMPLETE');
  return undefined;
}

/** Times that a clean-up tries a Delete: https://docs.aws.amazon.com/AWSCloudFormation/latest/UserGuide/troubleshooting.html */
const CLEANUP_ATTEMPTS = 3;

/** Which things leave the stack without a Delete. */
export type Retains = (policy: DeletionPolicy, logicalId: string) => boolean;

/** What a policy says of a thing that was there before the operation. */
export const retainsByPolicy: Retains = (policy) => policy === 'Retain' || policy === 'RetainExceptOnCreate';

export interface Deletion {
  readonly phase: Phase;
  readonly retains: Retains;
}

/**
 * Deletes what the stack holds. What could not be deleted stays in the stack, and so does what it depends on.
 *
 * @returns logical ids that could not be deleted
 */
export async function deleteHeld(operation: StackOperation, { phase, retains }: Deletion): Promise<readonly string[]> {
  await abandonUpdate(operation);
  const {
    resources,
    plan: { order },
  } = operation.stack;
  // Sorted, so that the order does not tell of how long each creation took.
  const things = new Map([...resources].sort(([a], [b]) => order.indexOf(a) - order.indexOf(b)));
  const dependencies = new Map(
    [...things].map(([id, { dependsOn }]) => [id, new Set([...dependsOn].filter((other) => things.has(other)))]),
  );
  const due = creationOrder(dependencies)
    .flatMap((id) => things.get(id) ?? [])
    .reverse();
  const failed = await dependentsFirst(due, async (thing) => {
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
  const replaced = notHeld(stack, [...before.values(), ...surplus]).filter(({ type }) => isCustomResource(type));
  await cleanUp(
    operation,
    plan,
    withoutRetained(
      operation,
      replaced,
      ({ createFailed, ...thing }) => (createFailed ? thing.deletionPolicy : thing.updateReplacePolicy) === 'Retain',
    ),
  );
  stack.update = undefined;
}

/** The things that the stack does not hold. Of several with one physical ID, the last one counts. */
export function notHeld(stack: StackState, things: readonly ResourceState[]): readonly ResourceState[] {
  const byId = new Map(things.map((thing) => [`${thing.logicalId}/${thing.physicalId}`, thing]));
  return [...byId.values()].filter(
    ({ logicalId, physicalId }) => stack.resources.get(logicalId)?.physicalId !== physicalId,
  );
}

/** Reports the retained things as skipped. @returns the others */
export function withoutRetained(
  operation: StackOperation,
  things: readonly ResourceState[],
  isRetained: (thing: ResourceState) => boolean,
): readonly ResourceState[] {
  for (const thing of things.filter(isRetained)) operation.skipDelete(thing);
  return things.filter((thing) => !isRetained(thing));
}

/**
 * Deletes things that the stack does not hold any more: tried three times each, then given up. Nested stacks whose clean-up waited for this
 * stack's are cleaned up inside.
 *
 * https://docs.aws.amazon.com/AWSCloudFormation/latest/UserGuide/troubleshooting.html (nested stacks stuck in a clean-up)
 *
 * @param plan the one that the things came from
 * @returns whether any was given up
 */
export async function cleanUp(
  operation: StackOperation,
  plan: Plan,
  things: readonly ResourceState[],
): Promise<boolean> {
  const nested = [...operation.stack.resources.values()]
    .filter((thing) => operation.awaitsCleanUp(thing))
    .map((thing) => ({ ...thing, dependsOn: plan.dependencies.get(thing.logicalId) ?? new Set<string>() }));
  const due = inDeletionOrder([...things, ...nested], plan);
  let givenUp = false;
  await dependentsFirst(due, async (thing) => {
    if (!(await tryToDelete(operation, thing))) givenUp = true;
    // What could not be deleted is given up, so nothing waits for it.
    return true;
  });
  return givenUp;
}

/** Things sorted so that each is deleted before what it depends on. */
export function inDeletionOrder(things: readonly ResourceState[], { order }: Plan): readonly ResourceState[] {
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

/** Works on each thing after those that depend on it. One logical id may stand for several things. */
async function dependentsFirst<T extends ResourceState>(
  things: readonly T[],
  work: (thing: T) => Promise<boolean>,
): Promise<readonly T[]> {
  const dependentsOf = ({ logicalId }: T) => things.filter(({ dependsOn }) => dependsOn.has(logicalId));
  const waitsFor = new Map(things.map((thing) => [thing, dependentsOf(thing)]));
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
