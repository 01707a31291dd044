/** Responds to the runtime's questions about a thing, with `onRead` or from the plan. */
import { isSameRequest } from './compare';
import { isFound } from './outputs';
import { createRun, type Run } from './send';
import type { Plan } from './update/apply';
import { findCreation, onlyReads, refersToId, type Change } from './update/change';
import { describeSkippedLookup } from './update/reasons';
import { toThingId } from '../../src/wire/aws-call-ids';
import type { PhysicalResourceRequest } from '../runtime';
import type { ReadyMadeMethods } from '../runtime/ready-made';
import type { Clock } from '../shared/clock';

const CLEANUP_FIX =
  'use an onRead that finds the thing by its name, with a path if that call also succeeds for a missing thing';

export function createLookups(plan: Plan, clock: Clock): Pick<ReadyMadeMethods, 'read' | 'hook' | 'lacksDelete'> {
  const { values, oldValues, replacement } = plan;
  const { read, create } = plan.change.calls;
  const creation = findCreation(plan.change.calls);
  // `onRead` cannot look for a new thing by an ID that the service has yet to assign.
  const lookup = creation?.physicalResourceIdPath !== undefined && refersToId(read) ? undefined : read;
  const isLookup = read !== undefined && onlyReads(plan.change.calls);
  const runFor = (request: PhysicalResourceRequest): Run =>
    createRun(clock, request, toThingId(request.physicalResourceId));

  return {
    // With `read`, the runtime reuses an earlier thing, and creates a missing one again. Without `onCreate`, both would
    // only repeat `onUpdate`.
    read: read && create && (async (request) => ((await isFound(read, runFor(request), false)) ? {} : undefined)),

    // The old calls count, too: an Update that is rolled back may have created a thing with them.
    lacksDelete: isLookup && onlyReads(plan.change.before),

    hook: {
      values,
      oldValues,
      isRejected: replacement?.problem !== undefined,
      hasNewValues: async (request) => plan.isRollback(createRun(clock, request, plan.change.id)),
      cleanupFix: replacement && lookup?.path === undefined ? CLEANUP_FIX : undefined,
      isTaken: async (request) => {
        if (lookup === undefined && mayOverwrite(plan.change)) return true;

        const isPredicted = request.physicalResourceId !== request.defaultPhysicalResourceId;
        const call = isPredicted ? read : lookup;
        if (call === undefined) return false;

        const run = createRun(clock, request, creation?.physicalResourceId ?? toThingId(request.physicalResourceId));
        // S3 denies the lookup of a missing key. Retries would use up the time that the creation needs.
        const deadline = isPredicted ? run.deadline : new Date(clock.now());
        // An error that asks for another attempt must not count as "not found".
        return isFound({ ...call, retryErrorCodesMatching: undefined }, { ...run, deadline }, true);
      },
      isMissing: async (request) => {
        // The rollback of a failed replacement never creates anything.
        if (read === undefined || replacement !== undefined) return false;
        // The update has failed, so the thing may still have its old name and its old values.
        const [run, oldRead] = [runFor(request), plan.change.before.read ?? read];
        return !(await isFound(read, run, true)) && !(await isFound(oldRead, run, true));
      },
      noteRollback: () => plan.noteRollback(),
      acceptsFailure: async (request, error) => {
        const isAccepted = await plan.forgives({ failed: 'request' }, createRun(clock, request));
        if (isAccepted) request.log.warn(describeSkippedLookup(request.logicalResourceId, error), { error });
        return isAccepted;
      },
    },
  };
}

/**
 * Actions that may succeed whether or not the thing exists. This is a guess, so it may only prevent a deletion that the
 * app has declared with `onCreate`.
 */
const UPSERT = /^(?:Put|Set|Update|Change|Batch|Transact|Invoke|Execute|CopyObject$|Create(?:Bucket|Queue|Topic)$)/;

/** Whether the call that creates the thing may also succeed for an existing one, so that its success proves nothing. */
function mayOverwrite({ calls: { create, update }, stackId }: Change): boolean {
  if (create === undefined || isSameRequest(create, update, stackId)) return true;
  return create.ignoreErrorCodesMatching !== undefined || UPSERT.test(create.action);
}
