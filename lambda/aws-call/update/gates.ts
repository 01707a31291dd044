/**
 * Lets the rollback of a gate complete. A *gate* has no `onDelete`, and its call only reads, or is the one that the
 * failed deployment has sent. So it has no earlier value to restore, and usually fails again for the same reason.
 *
 * | the Update of a gate                              | then                                    |
 * |---------------------------------------------------|-----------------------------------------|
 * | succeeds, or is pending and has time for a poll   | that stands, and nothing is asked       |
 * | fails or times out, and forgiveness.ts allows it  | it warns and succeeds                   |
 * | fails or times out otherwise                      | it fails, or uses its remaining time    |
 *
 * The rollback still sends the call and waits, because later resources and outputs may depend on that work.
 */
import type { Plan } from './apply';
import { isGate } from './change';
import { describeFailedGate } from './reasons';
import type { ResourceRequest } from '../../runtime';
import { reserveResponseTime } from '../../shared/protocol/deadline';
import { computeLastPollTime } from '../../shared/protocol/poll';
import type { OutputRun } from '../list-outputs';
import { collectOutputs, type Result } from '../outputs';

interface GateUpdate {
  readonly plan: Plan;
  readonly request: ResourceRequest;
  readonly run: OutputRun;
}

type Forgiven = Result & { readonly physicalResourceId: string };

const TIMED_OUT = 'It has timed out.';

/** @param work a part of an Update in place: its call, or one poll */
export async function forgiveGate<Progress extends object>(
  { plan, request, run }: GateUpdate,
  work: (signal: AbortSignal) => Promise<Progress>,
): Promise<Progress | Forgiven> {
  if (!isGate(plan.change)) return work(request.signal);

  const controller = new AbortController();
  const working = work(AbortSignal.any([request.signal, controller.signal]));
  try {
    const progress = await waitUntilLate(working, request);
    if ('pending' in progress && isLastPoll(request, run.now())) throw new Error(TIMED_OUT);
    return progress;
  } catch (error) {
    if (request.signal.aborted || !(await plan.forgives({ failed: 'step' }, run))) return working;

    controller.abort();
    run.log.warn(describeFailedGate(request.logicalResourceId, error), { error });
    return keepLastSuccess(plan, run);
  }
}

/** A later deployment must get neither the failed run's ID, nor a value of `onRead` that the gate has not checked. */
async function keepLastSuccess({ change: { calls }, currentId }: Plan, run: OutputRun): Promise<Forgiven> {
  const result = calls.read === undefined ? await collectOutputs(calls, {}, run) : {};
  return { ...result, physicalResourceId: currentId };
}

/** At the deadline, the runtime fails the request. This gives up while there is still time to ask CloudFormation. */
async function waitUntilLate<T>(working: Promise<T>, { deadline }: ResourceRequest): Promise<T> {
  const remainingMs = deadline.getTime() - Date.now();

  let timer: NodeJS.Timeout | undefined;
  const timeUp = new Promise<never>((_resolve, reject) => {
    timer = setTimeout(() => reject(new Error(TIMED_OUT)), remainingMs - reserveResponseTime(remainingMs));
  });
  return Promise.race([working, timeUp]).finally(() => clearTimeout(timer));
}

/**
 * Whether the runtime or the responder may end the wait instead of polling again. They decide a moment later, so this
 * counts from the request's deadline, which is a few seconds before CloudFormation's.
 */
function isLastPoll({ sentAt, deadline }: ResourceRequest, now: number): boolean {
  return now >= computeLastPollTime({ sentAt: sentAt.getTime(), endsAt: deadline.getTime() });
}
