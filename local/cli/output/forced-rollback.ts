/** Describes the result of `--force-rollback`, whose stack has failed only because the user asked for it. */
import { THING_KEPT } from '../../../lambda/shared/phrases';
import { hasHandler, StackEvent } from '../../cloudformation/events/stack-event';
import { stripBoilerplate } from '../../cloudformation/protocol/messages';
import { ROLLBACK_FORCED } from '../../cloudformation/stack/create-stack';
import { StackResult } from '../../cloudformation/stack/descriptions';
import { KEPT_FOR_EARLIER_DEPLOYMENT } from '../../cloudformation/stack/takeovers';

/** Whether every resource succeeded, and was then rolled back without a failure. */
export function isCleanForcedRollback(result: StackResult): boolean {
  return result.reason === ROLLBACK_FORCED && findLastingFailure(result.events) === undefined;
}

/** @returns undefined unless the stack's rollback was forced */
export function describeForcedRollback({ reason, events }: StackResult): string | undefined {
  if (reason !== ROLLBACK_FORCED) return undefined;
  const failure = findLastingFailure(events);
  if (failure === undefined) return `the forced rollback succeeded${describeSkippedDeletes(events)}`;
  return `the forced rollback failed at ${failure.logicalId}: ${stripBoilerplate(failure.reason ?? failure.status)}`;
}

function describeSkippedDeletes(events: readonly StackEvent[]): string {
  const kept = events.filter(({ type, reason }) => hasHandler(type) && reason?.endsWith(KEPT_FOR_EARLIER_DEPLOYMENT));
  if (kept.length === 0) return '';
  return `, but did not try the Delete of [${kept.map(({ logicalId }) => logicalId).join(', ')}], which an earlier deployment had`;
}

export function describeUnreachedStacks(stackNames: readonly string[]): string {
  return (
    `Not reached: ${stackNames.join(', ')}. --force-rollback stops at the first stack that changes. To roll back a ` +
    "later stack, first deploy those that it depends on, and then pass that stack's name."
  );
}

/** The cleanup retries a Delete. If it gives up, the rollback still completes, so the stack's status is not enough. */
function findLastingFailure(events: readonly StackEvent[]): StackEvent | undefined {
  const deleted = events.filter(({ status }) => status === 'DELETE_COMPLETE');
  const wasDeleted = ({ stackId, logicalId, physicalId }: StackEvent): boolean =>
    deleted.some(
      (event) => event.stackId === stackId && event.logicalId === logicalId && event.physicalId === physicalId,
    );
  // That is how the rollback of a rename is meant to end.
  const wasKept = ({ reason = '' }: StackEvent): boolean => stripBoilerplate(reason).startsWith(THING_KEPT);

  return events.find((event) => event.status.endsWith('_FAILED') && !wasDeleted(event) && !wasKept(event));
}
