/**
 * Updates a stack: new and changed resources first, then what is not needed any more.
 *
 * https://docs.aws.amazon.com/AWSCloudFormation/latest/UserGuide/using-cfn-updating-stacks-update-behaviors.html
 */
import { goForward } from './create-stack';
import { cleanUp, inDeletionOrder, notHeld, retainsByPolicy, withoutRetained } from './delete-stack';
import { StackFailure, StackOperation, Step } from './operation';
import { Plan } from './plan';
import { rollBackUpdate } from './roll-back-update';
import { UnfinishedUpdate } from './stack-state';
import { beginUpdate, createAgain, revertFailedUpdate } from './without-rollback';
import { STACK_TYPE } from '../events/stack-event';

/** @returns why it failed; undefined = it was updated */
export async function updateStack(operation: StackOperation, plan: Plan): Promise<string | undefined> {
  const { update, failure } = await updateResources(operation, plan, operation.settings.cancelled);
  if (failure === undefined) await cleanUpUpdate(operation, update);
  else if (operation.settings.disableRollback) operation.stackStatus('UPDATE_FAILED', failure.stackReason);
  else await rollBackUpdate(operation, update, failure.stackReason);
  return failure?.reason;
}

/**
 * The way forward alone, as for a nested stack, whose parent decides what follows: the way back, or the clean-up.
 *
 * @param cancelled the user or the parent gave up
 * @returns the update, and why it is to be rolled back
 */
export async function updateResources(
  operation: StackOperation,
  plan: Plan,
  cancelled?: AbortSignal,
): Promise<{ readonly update: UnfinishedUpdate; readonly failure?: StackFailure }> {
  const { stack } = operation;
  const update = beginUpdate(stack, plan);
  stack.update = update;
  operation.stackStatus('UPDATE_IN_PROGRESS', 'User Initiated');
  const work = async (step: Step) => createOrUpdate(operation, update, step);
  const failure = await goForward(operation, plan, work, cancelled);
  if (failure !== undefined) return { update, failure };
  stack.plan = plan;
  operation.stackStatus('UPDATE_COMPLETE_CLEANUP_IN_PROGRESS');
  return { update };
}

/** What follows when all went well, in the nested stacks too: deletes what was replaced and what the template does not hold any more. */
export async function cleanUpUpdate(operation: StackOperation, update: UnfinishedUpdate): Promise<void> {
  const { stack } = operation;
  const { plan, oldPlan, before, surplus } = update;
  const removed = [...stack.resources.values()].filter(({ logicalId }) => !plan.resources.has(logicalId));
  for (const { logicalId } of removed) stack.resources.delete(logicalId);
  const things = inDeletionOrder(notHeld(stack, [...before.values(), ...surplus, ...removed]), oldPlan);
  const old = withoutRetained(operation, things, ({ logicalId, deletionPolicy, createFailed }) =>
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

/** @returns why it failed */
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
  // The cleanup knows the things of the last stable state, but not what earlier attempts made of them.
  const isReplaced = resources.get(logicalId)?.physicalId !== before.physicalId;
  if (isReplaced && (wasChanged || update.created.has(logicalId))) update.surplus.push(before);
  return reason;
}
