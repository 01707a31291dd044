/**
 * Updates a stack: it creates and updates resources first, then deletes those that are no longer needed.
 *
 * https://docs.aws.amazon.com/AWSCloudFormation/latest/UserGuide/using-cfn-updating-stacks-update-behaviors.html
 */
import { applyPlan } from './create-stack';
import { cleanUp, sortForDeletion, filterRemoved, retainsByPolicy, skipRetained } from './delete-stack';
import { StackFailure, StackOperation, Step } from './operation';
import { Plan } from './plan';
import { rollBackUpdate } from './roll-back-update';
import { UnfinishedUpdate } from './stack-state';
import { beginUpdate, createAgain, revertFailedUpdate } from './without-rollback';
import { STACK_TYPE } from '../events/stack-event';
import { USER_INITIATED } from '../protocol/messages';

/** @returns the reason for the failure, or undefined if the stack was updated */
export async function updateStack(operation: StackOperation, plan: Plan): Promise<string | undefined> {
  const { update, failure } = await updateResources(operation, plan, operation.settings.cancelled);
  if (failure === undefined) await cleanUpUpdate(operation, update);
  else if (operation.settings.disableRollback) operation.stackStatus('UPDATE_FAILED', failure.stackReason);
  else await rollBackUpdate(operation, update, failure.stackReason);
  return failure?.reason;
}

/**
 * Updates the resources without a rollback or cleanup. For a nested stack, the parent decides which follows.
 *
 * @param cancelled aborted when the user or the parent stack cancels
 * @returns the update, and the failure if it must be rolled back
 */
export async function updateResources(
  operation: StackOperation,
  plan: Plan,
  cancelled?: AbortSignal,
): Promise<{ readonly update: UnfinishedUpdate; readonly failure?: StackFailure }> {
  const { stack } = operation;
  const update = beginUpdate(stack, plan);
  stack.update = update;
  operation.stackStatus('UPDATE_IN_PROGRESS', USER_INITIATED);

  const work = async (step: Step) => createOrUpdate(operation, update, step);
  const failure = await applyPlan(operation, plan, work, cancelled);
  if (failure !== undefined) return { update, failure };

  stack.plan = plan;
  operation.stackStatus('UPDATE_COMPLETE_CLEANUP_IN_PROGRESS');
  return { update };
}

/** Deletes the replaced and the removed resources after a successful update, including in nested stacks. */
export async function cleanUpUpdate(operation: StackOperation, update: UnfinishedUpdate): Promise<void> {
  const { stack } = operation;
  const { plan, oldPlan, before, surplus } = update;
  const removed = [...stack.resources.values()].filter(({ logicalId }) => !plan.resources.has(logicalId));
  for (const { logicalId } of removed) stack.resources.delete(logicalId);

  const things = sortForDeletion(filterRemoved(stack, [...before.values(), ...surplus, ...removed]), oldPlan);
  const old = skipRetained(operation, things, ({ logicalId, deletionPolicy, createFailed }) =>
    createFailed
      ? deletionPolicy === 'Retain'
      : retainsByPolicy(plan.resources.get(logicalId)?.updateReplacePolicy ?? deletionPolicy, logicalId),
  );
  const givenUp = await cleanUp(operation, oldPlan, old);

  stack.update = undefined;
  operation.stackStatus(
    'UPDATE_COMPLETE',
    givenUp ? 'Update successful. One or more resources could not be deleted.' : undefined,
  );
}

/** @returns the reason if the resource failed */
async function createOrUpdate(
  operation: StackOperation,
  update: UnfinishedUpdate,
  step: Step,
): Promise<string | undefined> {
  const { logicalId, type } = step.resource;
  const {
    stack: { resources },
    settings: { disableRollback },
  } = operation;
  const before = resources.get(logicalId);
  update.failed.delete(logicalId);

  if (before === undefined) {
    update.created.add(logicalId);
    return operation.create(step);
  }

  // A nested stack keeps and retries its resources itself.
  const isNested = type === STACK_TYPE;
  if (before.createFailed && !isNested) return createAgain(operation, update, step, before);

  const { touched, reason } = await operation.update(step, before);
  if (reason !== undefined) update.failed.add(logicalId);
  if (!touched) return reason;

  const wasChanged = update.changed.has(logicalId);
  update.changed.add(logicalId);
  const isReverted =
    reason !== undefined &&
    disableRollback === true &&
    !isNested &&
    (await revertFailedUpdate(operation, update, before));
  if (isReverted && !wasChanged) update.changed.delete(logicalId);

  // The cleanup covers the things of the last stable state, but not those that earlier attempts created or changed.
  const isReplaced = resources.get(logicalId)?.physicalId !== before.physicalId;
  if (isReplaced && (wasChanged || update.created.has(logicalId))) update.surplus.push(before);
  return reason;
}
