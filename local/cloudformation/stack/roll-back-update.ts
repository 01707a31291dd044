/**
 * The rollback of a failed update, in the order of the dependencies, so that functions have their old code
 * before they are invoked. A resource that kept its physical ID is updated back, and one that was replaced
 * gets its old thing back without a request. Then the cleanup deletes what the update created.
 *
 * https://docs.aws.amazon.com/AWSCloudFormation/latest/UserGuide/using-cfn-updating-stacks-monitor-stack.html
 */
import { rollBackCreation } from './create-stack';
import { cleanUp, sortForDeletion, filterRemoved, retainsNew, skipRetained } from './delete-stack';
import { StackOperation, UpdateKind } from './operation';
import { ResourceState, StackState, UnfinishedUpdate } from './stack-state';
import { STACK_TYPE } from '../events/stack-event';
import { describeFailedResources } from '../protocol/messages';
import { inParallel } from '../template/dependency-graph';

/**
 * @param reason the reason in the stack's own event
 * @param skipped the logical IDs of resources to leave as they are, which CloudFormation treats as rolled back
 * @returns the reason of the first resource whose rollback failed
 */
export async function rollBackUpdate(
  operation: StackOperation,
  update: UnfinishedUpdate,
  reason: string,
  skipped: readonly string[] = [],
): Promise<string | undefined> {
  if (update.retriesCreation) return rollBackCreation(operation, reason);
  operation.stackStatus('UPDATE_ROLLBACK_IN_PROGRESS', reason);
  const failure = await restoreResources(operation, update, skipped);
  if (failure === undefined) await cleanUpRollback(operation, update);
  return failure;
}

/** Rolls back the resources, without the initial status and the cleanup. A nested stack cleans up with its root. */
export async function restoreResources(
  operation: StackOperation,
  update: UnfinishedUpdate,
  skipped: readonly string[],
): Promise<string | undefined> {
  const { stack } = operation;
  const { oldPlan, restored } = update;
  stack.plan = oldPlan;
  stack.outputs = update.outputs;
  for (const id of skipped) skip(operation, update, id);

  let firstReason: string | undefined;
  const failed = await inParallel({
    order: oldPlan.order,
    waitsFor: oldPlan.dependencies,
    onFailure: 'go on',
    work: async (id) => {
      const reason = restored.has(id) ? undefined : await restore(operation, update, id);
      if (reason === undefined) restored.add(id);
      firstReason ??= reason;
      return reason === undefined;
    },
  });

  if (firstReason === undefined) operation.stackStatus('UPDATE_ROLLBACK_COMPLETE_CLEANUP_IN_PROGRESS');
  else operation.stackStatus('UPDATE_ROLLBACK_FAILED', describeFailedResources('update', failed));
  return firstReason;
}

/** Deletes what the update created, including in nested stacks. */
export async function cleanUpRollback(
  operation: StackOperation,
  { plan, created, surplus }: UnfinishedUpdate,
): Promise<void> {
  const { stack } = operation;
  const added = [...created].flatMap((id) => stack.resources.get(id) ?? []);
  for (const { logicalId } of added) stack.resources.delete(logicalId);

  const things = sortForDeletion(filterRemoved(stack, [...surplus, ...added]), plan);
  const due = skipRetained(operation, things, ({ logicalId, deletionPolicy, updateReplacePolicy }) =>
    created.has(logicalId) ? retainsNew(operation, deletionPolicy) : updateReplacePolicy === 'Retain',
  );
  await cleanUp(operation, plan, due);

  stack.update = undefined;
  operation.stackStatus('UPDATE_ROLLBACK_COMPLETE');
}

function skip(operation: StackOperation, { before, restored }: UnfinishedUpdate, id: string): void {
  const original = before.get(id);
  const current = operation.stack.resources.get(id);
  if (original === undefined || current === undefined) return;
  operation.completeUpdate({ ...current, properties: original.properties }, current);
  restored.add(id);
}

/** @returns the reason if the rollback of the resource failed */
async function restore(operation: StackOperation, update: UnfinishedUpdate, id: string): Promise<string | undefined> {
  const { resources } = operation.stack;
  const original = update.before.get(id);
  const held = resources.get(id);
  if (original === undefined || held === undefined) return undefined;
  if (!update.changed.has(id)) {
    resources.set(id, original);
    return undefined;
  }

  // Attempts without rollback may have changed the original in place before they replaced it.
  const changedOriginal = [...update.surplus]
    .reverse()
    .find(
      ({ logicalId, physicalId }) =>
        logicalId === id && physicalId === original.physicalId && physicalId !== held.physicalId,
    );
  if (changedOriginal !== undefined) update.surplus.push(held);

  const last = changedOriginal ?? held;
  const current = { ...last, properties: last.attempted ?? last.properties };
  return undoUpdate(operation, update, { current, original }, 'UPDATE');
}

/**
 * Rolls back one resource, and records what the cleanup must delete.
 *
 * @returns the reason if the rollback failed
 */
export async function undoUpdate(
  operation: StackOperation,
  { failed, surplus }: UnfinishedUpdate,
  { current, original }: Readonly<Record<'current' | 'original', ResourceState>>,
  kind: UpdateKind,
): Promise<string | undefined> {
  const { stack, settings } = operation;
  const id = original.logicalId;
  const namesOriginal = settings.variants.rollbackPhysicalId === 'old' && !failed.has(id);
  const { physicalId } = namesOriginal ? original : current;
  const reason = await operation.updateBack({ ...current, physicalId }, original, kind);
  if (reason !== undefined) return reason;

  // Every thing that has left the stack is deleted, even the original if the provider responds with another ID.
  // https://github.com/aws/aws-cdk/pull/19188 reports resources that were lost this way.
  const known = original.physicalId === current.physicalId ? [original] : [original, current];
  const restoredId = stack.resources.get(id)?.physicalId;
  surplus.push(...known.filter((thing) => thing.physicalId !== restoredId));
  return undefined;
}

/**
 * Checks the resources that a continued rollback is asked to skip.
 *
 * https://docs.aws.amazon.com/AWSCloudFormation/latest/APIReference/API_ContinueUpdateRollback.html (ResourcesToSkip)
 *
 * @param skipped logical IDs, or `NestedStackName.LogicalId` for a resource in a nested stack
 * @throws for a resource whose rollback did not fail, and for a nested stack as a whole
 */
export function checkSkipped(
  root: StackState,
  skipped: readonly string[],
  stacks: ReadonlyMap<string, StackState>,
): void {
  const unfit = skipped.filter((name) => {
    const dot = name.indexOf('.');
    const { update } = (dot < 0 ? root : stacks.get(name.slice(0, dot))) ?? {};
    const logicalId = name.slice(dot + 1);
    return !update?.changed.has(logicalId) || update.restored.has(logicalId);
  });
  if (unfit.length > 0) {
    throw new Error(
      `resourcesToSkip may list only resources whose rollback failed, got [${unfit.join(', ')}]. Copy the logical ID from the event UPDATE_FAILED of the rollback.`,
    );
  }

  const nested = skipped.filter((id) => root.resources.get(id)?.type === STACK_TYPE);
  if (nested.length > 0) {
    throw new Error(
      `resourcesToSkip cannot list a nested stack, got [${nested.join(', ')}]. ` +
        'Specify the resource that failed in it, as NestedStackName.LogicalId.',
    );
  }
}
