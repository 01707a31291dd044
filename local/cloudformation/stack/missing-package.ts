/**
 * Keeps a first deployment from getting stuck because this machine lacks a package that Lambda provides. The Delete
 * that follows the failed Create lacks the package, too. On AWS, neither would fail.
 */
import { ResourceState } from './stack-state';
import { findMissingPackage } from '../../lambda/runtimes/missing-packages';
import { LOCAL_PREFIX, StackEvent } from '../events/stack-event';

/**
 * Decides whether a rollback continues without a Delete that has failed.
 *
 * @param reason why the Delete has failed
 * @param events those of this operation alone, so a later command skips nothing
 * @returns the note for the user, or undefined if the Delete stays failed
 */
export function explainSkippedDelete(
  { createFailed, physicalId }: ResourceState,
  reason: string,
  events: readonly StackEvent[],
): string | undefined {
  const name = findMissingPackage(reason);
  if (name === undefined || !createFailed) return undefined;

  // A cancelled Create does not name the package, so that of another resource counts, too.
  const failedCreates = events.filter(({ status }) => status === 'CREATE_FAILED');
  if (!failedCreates.some((event) => findMissingPackage(event.reason ?? '') === name)) return undefined;

  return (
    `${LOCAL_PREFIX}The Delete of "${physicalId}" was skipped, because ${name} is not installed locally. ` +
    'Anything that the failed Create created remains.'
  );
}
