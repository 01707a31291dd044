/**
 * Updates a stack: new and changed resources first, then what is not needed any more.
 *
 * https://docs.aws.amazon.com/AWSCloudFormation/latest/UserGuide/using-cfn-updating-stacks-update-behaviors.html
 */
import { goForward } from './create-stack';
import { cleanUp, inDeletionOrder, retainsByPolicy } from './delete-stack';
import { StackFailure, StackOperation, Step } from './operation';
import { Plan } from './plan';
import { rollBackUpdate } from './roll-back-update';
import { UnfinishedUpdate } from './stack-state';

/** @returns why it failed; undefined = it was updated */
export async function updateStack(operation: StackOperation, plan: Plan): Promise<string | undefined> {
  const { update, failure } = await updateResources(operation, plan, operation.settings.cancelled);
  if (failure === undefined) await cleanUpUpdate(operation, update);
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
  operation: StackOperation, plan: Plan, cancelled?: AbortSignal,
): Promise<{ readonly update: UnfinishedUpdate; readonly failure?: StackFailure }> {
  const { stack } = operation;
  const update: UnfinishedUpdate = {
    plan,
    oldPlan: stack.plan,
    before: new Map(stack.resources),
    outputs: stack.outputs,
    created: new Set(),
    changed: new Set(),
    failed: new Set(),
    restored: new Set(),
    surplus: [],
  };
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
export async function cleanUpUpdate(operation: StackOperation, { plan, oldPlan, before }: UnfinishedUpdate): Promise<void> {
  const { stack } = operation;
  const old = inDeletionOrder([...before.values()], oldPlan).filter((thing) => {
    const { logicalId, physicalId, deletionPolicy } = thing;
    const declared = plan.resources.get(logicalId);
    if (declared === undefined) stack.resources.delete(logicalId);
    else if (stack.resources.get(logicalId)?.physicalId === physicalId) return false;
    const isRetained = retainsByPolicy(declared?.updateReplacePolicy ?? deletionPolicy, logicalId);
    if (isRetained) operation.skipDelete(thing);
    return !isRetained;
  });
  const givenUp = await cleanUp(operation, oldPlan, old);
  stack.update = undefined;
  operation.stackStatus('UPDATE_COMPLETE', givenUp ? 'Update successful. One or more resources could not be deleted.' : undefined);
}

/** @returns why it failed */
async function createOrUpdate(operation: StackOperation, update: UnfinishedUpdate, step: Step): Promise<string | undefined> {
  const { logicalId } = step.resource;
  const before = update.before.get(logicalId);
  if (before === undefined) {
    update.created.add(logicalId);
    return operation.create(step);
  }
  const { touched, reason } = await operation.update(step, before);
  if (reason !== undefined) update.failed.add(logicalId);
  if (touched) update.changed.add(logicalId);
  return reason;
}
