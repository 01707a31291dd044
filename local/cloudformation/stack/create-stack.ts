/**
 * Creates a stack; a failure rolls everything back, unless rollback is disabled.
 *
 * https://docs.aws.amazon.com/AWSCloudFormation/latest/UserGuide/stack-failure-options.html
 */
import { deleteHeld } from './delete-stack';
import { inParallel } from './dependency-graph';
import { StackFailure, StackOperation, Step } from './operation';
import { evaluateOutputs } from './outputs';
import { Plan } from './plan';
import { UnfinishedUpdate } from './stack-state';
import { CREATION_CANCELLED, failedToText, UPDATE_CANCELLED } from '../protocol/texts';

/** @returns why it failed; undefined = it was created */
export async function createStack(operation: StackOperation): Promise<string | undefined> {
  const failure = await createResources(operation, operation.settings.cancelled);
  if (failure === undefined) return undefined;
  if (operation.settings.disableRollback) operation.stackStatus('CREATE_FAILED', failure.stackReason);
  else await rollBackCreation(operation, `${failure.stackReason} Rollback requested by user.`);
  return failure.reason;
}

/**
 * @param reason what the stack's own event says
 * @returns why it failed
 */
export async function rollBackCreation(operation: StackOperation, reason: string): Promise<string | undefined> {
  operation.stackStatus('ROLLBACK_IN_PROGRESS', reason);
  // `RetainExceptOnCreate` keeps nothing that the creation made.
  const failed = await deleteHeld(operation, { phase: 'rollback', retains: (policy) => policy === 'Retain' });
  const failure = failed.length === 0 ? undefined : failedToText('delete', failed);
  operation.stackStatus(failure === undefined ? 'ROLLBACK_COMPLETE' : 'ROLLBACK_FAILED', failure);
  return failure;
}

/**
 * The way forward alone, as for a nested stack, whose parent decides what follows.
 *
 * @param cancelled the user or the parent gave up
 */
export async function createResources(
  operation: StackOperation,
  cancelled?: AbortSignal,
): Promise<StackFailure | undefined> {
  operation.stackStatus('CREATE_IN_PROGRESS', 'User Initiated');
  const { plan } = operation.stack;
  const failure = await goForward(operation, plan, async (step) => operation.create(step), cancelled);
  if (failure === undefined) operation.stackStatus('CREATE_COMPLETE');
  return failure;
}

/**
 * Creation and update alike: every resource, as soon as what it waits for is done, then the outputs.
 *
 * @param work returns why a resource failed
 * @param cancelled the user or the parent gave up
 * @returns why it did not come to its end
 */
export async function goForward(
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
  if (firstReason !== undefined) return { stackReason: failureText(failed, update), reason: firstReason };
  const cancellation = update === undefined ? CREATION_CANCELLED : UPDATE_CANCELLED;
  if (cancelled?.aborted === true) return { stackReason: cancellation, reason: cancellation };
  const outputs = evaluateOutputs(operation, plan);
  if (typeof outputs === 'string') return { stackReason: outputs, reason: outputs };
  operation.stack.outputs = outputs;
  return undefined;
}

function failureText(failed: readonly string[], update?: UnfinishedUpdate): string {
  const created = failed.filter((id) => update?.failed.has(id) !== true);
  const updated = failed.filter((id) => !created.includes(id));
  if (updated.length === 0) return failedToText('create', created);
  if (created.length === 0) return failedToText('update', updated);
  return `${failedToText('create', created)} ${failedToText('update', updated)}`;
}
