/**
 * Finds the answer to a request: lets the author's methods work (operation.ts), and answers in their place if
 * they have not finished at the deadline, 1 to 10 seconds before the answer is due (protocol/deadline.ts). A
 * request that Lambda delivers again gets the earlier answer.
 */
import { Operation } from './operation';
import type { RequestContext } from './task';
import { NOTHING_MADE } from '../../../src/wire';
import type { Timetable } from '../../shared/protocol/deadline';
import { SERVICE_TIMEOUT, timeIsOverText } from '../../shared/protocol/poll';
import { expectRequest, type CustomResourceRequest, type ReceivedRequest } from '../../shared/protocol/request';
import { failed, placeOf, type Response } from '../../shared/protocol/response';
import { publishError } from '../../shared/publish-error';
import { duration, formatError } from '../../shared/reason';
import type { Secrets } from '../../shared/secrets';
import { withPromisesWatched } from '../process/open-promises';
import type { RuntimeDependencies } from '../service';
import type { Logger } from '../types';

/**
 * Pause before a failure is answered.
 *
 * Lambda may deliver a request twice, to two processes at once. If one of them has made or deleted the thing,
 * the other one may fail because of that. CloudFormation takes the first answer, and that must be the
 * success.
 */
const PAUSE_BEFORE_FAILURE_MS = 1_000;

export interface Received {
  readonly request: ReceivedRequest;
  readonly timetable: Timetable;
  readonly lambdaContext: unknown;
  readonly secrets: Secrets;
  readonly log: Logger;
  /** Rejects with an error that nobody caught. */
  readonly crashed: Promise<never>;
  /** Logs a warning that begins with the name of the author's method. */
  warnOfMethod(predicate: string): void;
}

export interface Answer {
  readonly response: Response;
  /** Set if methods go on although their request is answered. Resolves when they have ended. */
  readonly goingOn?: Promise<unknown>;
}

/** Never rejects. */
export async function answerTo(received: Received, service: RuntimeDependencies): Promise<Answer> {
  const { request, lambdaContext, secrets } = received;
  let goingOn: Promise<unknown> | undefined;
  const work = async (): Promise<Response> => {
    expectRequest(request);
    const answer = await workOn(request, received, service);
    ({ goingOn } = answer);
    return answer.response;
  };
  try {
    const response = await service.pastAnswers.answerOnce(request, work);
    return { response, goingOn };
  } catch (error) {
    const physicalId = request.PhysicalResourceId || NOTHING_MADE;
    const message = formatError(error);
    return { response: failed({ request, physicalId, message, place: placeOf(lambdaContext), secrets }) };
  }
}

async function workOn(
  request: CustomResourceRequest,
  received: Received,
  service: RuntimeDependencies,
): Promise<Answer> {
  const {
    timetable: { deadline, answerDueAt, waitingTime },
    lambdaContext,
    secrets,
    log,
  } = received;
  const { lastUpdates, isInTest, isLocal, now, sleep } = service;
  const kind = service.kindOf(request.ResourceType);
  secrets.addNames(kind.contract?.secretOutputs ?? []);

  const times = { deadline: new Date(deadline), waitingTime, now };
  const task = { request, kind, log, secrets, ...times, lambdaContext, lastUpdates };
  const answer = await inTime(task, received, isLocal);
  const hasFailedByItself = answer.response.Status === 'FAILED' && !answer.goingOn;
  // If little time is left, the pause is a part of it.
  const pauseMs = Math.min(PAUSE_BEFORE_FAILURE_MS, (answerDueAt - now()) / 40);
  if (hasFailedByItself && !isInTest) await sleep(pauseMs);
  return answer;
}

/** Lets the methods work until the deadline, or until something crashes. Then it answers in their place. */
async function inTime(task: Omit<RequestContext, 'signal'>, received: Received, isLocal: boolean): Promise<Answer> {
  const { timetable, crashed, warnOfMethod } = received;
  const { request, deadline, log, now } = task;
  const controller = new AbortController();
  const operation = new Operation({ ...task, signal: controller.signal });
  const run = async (): Promise<Response> => operation.run();
  const running = isLocal ? withPromisesWatched(run, controller.signal, warnOfMethod) : run();
  let timer: NodeJS.Timeout | undefined;
  const timeUp = new Promise<never>((_resolve, reject) => {
    const giveUp = (): void => reject(new Error(timedOutText(request, timetable, now())));
    timer = setTimeout(giveUp, deadline.getTime() - now());
  });
  try {
    return { response: await Promise.race([running, timeUp, crashed]) };
  } catch (reason) {
    log.error('cut off', { error: reason });
    publishError({ lambdaContext: task.lambdaContext, error: reason });
    const response = operation.cutOff(reason);
    controller.abort(reason);
    return { response, goingOn: Promise.allSettled([running]) };
  } finally {
    clearTimeout(timer);
  }
}

function timedOutText(request: CustomResourceRequest, timetable: Timetable, now: number): string {
  const { RequestType: requestType, poll } = request;
  const { receivedAt, waitingTime, answerDueAt, invocationEndsAt } = timetable;
  const timedOut = `${requestType} timed out after ${duration(now - receivedAt)}`;
  const fix = 'raise timeout of the provider, or look for a call that never finishes';
  if (answerDueAt === invocationEndsAt) return `${timedOut}: ${fix}`;
  // CloudFormation has waited since the first invocation, not since this poll.
  if (poll) return timeIsOverText({ requestType, pending: poll.Pending, time: waitingTime, now });
  return `${timedOut}: raise ${SERVICE_TIMEOUT}`;
}
