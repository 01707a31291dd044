/**
 * Creates a stack. A failure rolls everything back, unless rollback is disabled.
 *
 * https://docs.aws.amazon.com/AWSCloudFormation/latest/UserGuide/stack-failure-options.html
 */
import { deleteResources, Retains, retainsNew } from './delete-stack';
import { StackFailure, StackOperation, Step } from './operation';
import { evaluateOutputs } from './outputs';
import { Plan } from './plan';
import { UnfinishedUpdate } from './stack-state';
import { CREATION_CANCELLED, describeFailedResources, UPDATE_CANCELLED, USER_INITIATED } from '../protocol/messages';
import { inParallel } from '../template/dependency-graph';

export const ROLLBACK_FORCED = 'All resources succeeded, and the rollback was forced.';

/** @returns the reason for the failure, or undefined if the stack was created */
export async function createStack(operation: StackOperation): Promise<string | undefined> {
  const failure = await createResources(operation, operation.settings.cancelled);
  if (failure === undefined) return undefined;
  if (operation.settings.disableRollback) operation.stackStatus('CREATE_FAILED', failure.stackReason);
  else await rollBackCreation(operation, `${failure.stackReason} Rollback requested by user.`);
  return failure.reason;
}

/**
 * @param reason the reason in the stack's own event
 * @returns the reason if the rollback failed
 */
export async function rollBackCreation(operation: StackOperation, reason: string): Promise<string | undefined> {
  operation.stackStatus('ROLLBACK_IN_PROGRESS', reason);
  const retains: Retains = (policy) => retainsNew(operation, policy);
  const failed = await deleteResources(operation, { phase: 'rollback', retains });
  const failure = failed.length === 0 ? undefined : describeFailedResources('delete', failed);
  operation.stackStatus(failure === undefined ? 'ROLLBACK_COMPLETE' : 'ROLLBACK_FAILED', failure);
  return failure;
}

/**
 * Creates the resources without rolling back. For a nested stack, the parent decides what follows.
 *
 * @param cancelled aborted when the user or the parent stack cancels
 */
export async function createResources(
  operation: StackOperation,
  cancelled?: AbortSignal,
): Promise<StackFailure | undefined> {
  operation.stackStatus('CREATE_IN_PROGRESS', USER_INITIATED);
  const { plan } = operation.stack;
  const failure = await applyPlan(operation, plan, async (step) => operation.create(step), cancelled);
  if (failure === undefined) operation.stackStatus('CREATE_COMPLETE');
  return failure;
}

/**
 * Creates or updates each resource as soon as its dependencies are complete, then evaluates the outputs.
 *
 * @param work returns the reason if the resource failed
 * @param cancelled aborted when the user or the parent stack cancels
 * @returns the failure, or undefined if everything succeeded
 */
export async function applyPlan(
  operation: StackOperation,
  plan: Plan,
  work: (step: Step) => Promise<string | undefined>,
  cancelled?: AbortSignal,
): Promise<StackFailure | undefined> {
  let firstReason: string | undefined;
  const failed = await inParallel({
    order: plan.order,
    waitsFor: plan.dependencies,
    onFailure: operation.settings.disableRollback === true ? 'go on' : 'cancel',
    cancelled,
    work: async (id, signal) => {
      const resource = plan.resources.get(id);
      const reason = resource && (await work({ plan, resource, cancelled: signal }));
      firstReason ??= reason;
      return reason === undefined;
    },
  });

  const { update } = operation.stack;
  if (firstReason !== undefined) return { stackReason: describeFailures(failed, update), reason: firstReason };
  const cancellation = update === undefined ? CREATION_CANCELLED : UPDATE_CANCELLED;
  if (cancelled?.aborted === true) return { stackReason: cancellation, reason: cancellation };

  const outputs = evaluateOutputs(operation, plan);
  if (typeof outputs === 'string') return { stackReason: outputs, reason: outputs };

  // A rollback trigger fails a stack at the same point: after its last resource, and before the cleanup.
  // https://docs.aws.amazon.com/AWSCloudFormation/latest/UserGuide/using-cfn-rollback-triggers.html
  if (operation.settings.forceRollback === true && operation.stack.parentId === undefined) {
    return { stackReason: ROLLBACK_FORCED, reason: ROLLBACK_FORCED };
  }

  operation.stack.outputs = outputs;
  return undefined;
}

function describeFailures(failed: readonly string[], update?: UnfinishedUpdate): string {
  const created = failed.filter((id) => update?.failed.has(id) !== true);
  const updated = failed.filter((id) => !created.includes(id));
  if (updated.length === 0) return describeFailedResources('create', created);
  if (created.length === 0) return describeFailedResources('update', updated);
  return `${describeFailedResources('create', created)} ${describeFailedResources('update', updated)}`;
}
