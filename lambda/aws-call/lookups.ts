/** Responds to the runtime's questions about a thing, with `onRead` or from the plan. */
import { isFound } from './outputs';
import { createRun, type Run } from './send';
import type { Plan } from './update/apply';
import { toThingId } from '../../src/wire/aws-call-ids';
import type { PhysicalResourceRequest } from '../runtime';
import type { ReadyMadeMethods } from '../runtime/ready-made';
import type { Clock } from '../shared/clock';

export function createLookups(plan: Plan, clock: Clock): Pick<ReadyMadeMethods, 'read' | 'hook'> {
  const { values, oldValues, replacement } = plan;
  const { read, create } = plan.change.calls;
  const runFor = (request: PhysicalResourceRequest): Run =>
    createRun(clock, request, toThingId(request.physicalResourceId));

  return {
    // With `read`, the runtime reuses an earlier thing, and creates a missing one again. Without `onCreate`, both would
    // only repeat `onUpdate`.
    read: read && create && (async (request) => ((await isFound(read, runFor(request), false)) ? {} : undefined)),

    hook: {
      values,
      oldValues,
      hasNewValues: async (request) => plan.isRollback(createRun(clock, request, plan.change.id)),
      isTaken: async (request) => read !== undefined && isFound(read, runFor(request), true),
      isMissing: async (request) => {
        // The rollback of a failed replacement never creates anything.
        if (read === undefined || replacement !== undefined) return false;
        // The update has failed, so the thing may still have its old name and its old values.
        const [run, oldRead] = [runFor(request), plan.change.before.read ?? read];
        return !(await isFound(read, run, true)) && !(await isFound(oldRead, run, true));
      },
    },
  };
}
