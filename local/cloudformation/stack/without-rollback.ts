/**
 * Deployments without rollback, which CloudFormation calls "Preserve successfully provisioned resources".
 *
 * - A failure stops only the resources that depend on the failed one. Nothing is cancelled.
 * - A resource whose Update failed is rolled back at once, on its own. What succeeded stays.
 * - The stack pauses in `CREATE_FAILED` or `UPDATE_FAILED`, and nothing is deleted until a later operation.
 * - That operation is another deployment without rollback, a rollback to the last stable state, or the
 *   deletion. So all attempts since the last stable state share one `UnfinishedUpdate`.
 *
 * https://docs.aws.amazon.com/AWSCloudFormation/latest/UserGuide/stack-failure-options.html
 */
import { skipRetained } from './delete-stack';
import { StackOperation, Step } from './operation';
import { Plan } from './plan';
import { undoUpdate } from './roll-back-update';
import { ResourceState, StackState, UnfinishedUpdate } from './stack-state';
import { RENAME_GUARD_TYPE } from '../../../src/wire/rename-guard';

/** @returns the record of an update to this plan, which includes the attempts since the last stable state */
export function beginUpdate(stack: StackState, plan: Plan): UnfinishedUpdate {
  // A nested stack that succeeded waits for its cleanup while its root is paused.
  const isResumed = ['UPDATE_FAILED', 'UPDATE_COMPLETE_CLEANUP_IN_PROGRESS'].includes(stack.status);
  if (isResumed && stack.update !== undefined) return { ...stack.update, plan };

  const isCreation = stack.status === 'CREATE_FAILED';
  return {
    plan,
    oldPlan: stack.plan,
    before: new Map(isCreation ? [] : stack.resources),
    outputs: stack.outputs,
    created: new Set(isCreation ? stack.resources.keys() : []),
    changed: new Set(),
    failed: new Set(),
    restored: new Set(),
    surplus: [],
    retriesCreation: isCreation || undefined,
  };
}

/**
 * Retries a Create that failed in an earlier attempt. See `Variants.retriedCreate`.
 *
 * @returns the reason if the retry failed
 */
export async function createAgain(
  operation: StackOperation,
  { surplus }: UnfinishedUpdate,
  step: Step,
  failed: ResourceState,
): Promise<string | undefined> {
  if (operation.settings.variants.retriedCreate !== 'delete-first') {
    surplus.push(failed);
    return operation.create(step);
  }

  const [due] = skipRetained(operation, [failed], ({ deletionPolicy }) => deletionPolicy === 'Retain');
  const reason = due && (await operation.delete(due, 'cleanup'));
  if (reason !== undefined) return reason;

  operation.stack.resources.delete(failed.logicalId);
  return operation.create(step);
}

/**
 * Handles a resource whose Update has just failed. See `Variants.failedUpdateWithoutRollback`.
 *
 * @param before the resource before that Update
 * @returns whether it is the same thing with the same properties again
 */
export async function revertFailedUpdate(
  operation: StackOperation,
  update: UnfinishedUpdate,
  before: ResourceState,
): Promise<boolean> {
  const {
    stack: { resources },
    settings: { variants },
  } = operation;
  const { logicalId } = before;
  const failed = resources.get(logicalId) ?? before;

  const states = { current: failed, original: before };
  const isReverted =
    variants.failedUpdateWithoutRollback !== 'kept' &&
    (await undoUpdate(operation, update, states, 'UPDATE_ROLLBACK')) === undefined;
  if (isReverted) return resources.get(logicalId)?.physicalId === before.physicalId;

  // The old properties stay, so that the same template sends the Update again.
  resources.set(logicalId, { ...before, physicalId: failed.physicalId, attempted: failed.properties });
  return false;
}

/**
 * Lists the resources with `Retain` that were created since the last stable state, also in nested stacks.
 *
 * @returns logical IDs, or `NestedStackName.LogicalId` for a resource in a nested stack
 */
export function listNewRetained(stack: StackState, stacks: readonly StackState[], isNewStack = false): string[] {
  const { stackName, parentId, status, update, resources } = stack;
  const prefix = parentId === undefined ? '' : `${stackName}.`;

  return [...resources.values()].flatMap(({ logicalId, type, physicalId, deletionPolicy, takenOver }) => {
    const isNew = isNewStack || status === 'CREATE_FAILED' || update?.created.has(logicalId) === true;
    const isDeleted = isNew && !takenOver && type !== RENAME_GUARD_TYPE;
    const own = isDeleted && deletionPolicy === 'Retain' ? [prefix + logicalId] : [];
    const nested = stacks.find(({ stackId }) => stackId === physicalId);
    return nested?.parentId === stack.stackId ? [...own, ...listNewRetained(nested, stacks, isNew)] : own;
  });
}
