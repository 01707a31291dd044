/**
 * Sends the response to CloudFormation, or returns it for the responder to deliver.
 *
 * | the response                 | the function                                                       |
 * |------------------------------|--------------------------------------------------------------------|
 * | is pending                   | returns it                                                         |
 * | has a poll's secret outputs  | sends it, even in a VPC, because Step Functions stores each result |
 * | is any other of a poll       | returns it, so that the execution shows whether the request failed |
 * | is from a function in a VPC  | returns it                                                         |
 * | is any other                 | sends it                                                           |
 *
 * If the function cannot reach S3, it returns the response after all.
 */
import type { RuntimeDependencies } from './dependencies';
import { DELIVERY_RETURN, DELIVERY_VARIABLE, PENDING, WIRE_VERSION } from '../../../src/wire';
import { deliver } from '../../shared/protocol/deliver';
import type { Poll } from '../../shared/protocol/poll';
import type { Response } from '../../shared/protocol/response';
import type { Logger } from '../types/requests';

/**
 * What an invocation returns: whether the function has responded, or the response that the responder must deliver. The
 * field names are part of the wire format.
 */
export type Sent = { readonly answered: boolean } | { readonly answer: Response };

/** After this time the responder takes over, because it has its own route to S3 and more time. */
const PUT_BUDGET_MS = 30_000;

/** The same for a poll, whose function may be in a VPC without a route to S3. */
const POLL_BUDGET_MS = 10_000;

const STORED_SECRET = 'The function could not send the secret outputs itself, so Step Functions stores them.';

/** The time reserved for returning an undelivered response before Lambda ends the invocation. */
const RETURN_MS = 200;

interface Destination {
  readonly url: string;
  readonly poll: Poll | undefined;
  /** When Lambda ends the invocation or CloudFormation stops waiting, whichever comes first. */
  readonly responseDueAt: number;
  readonly log: Logger;
}

export async function send(
  response: Response,
  destination: Destination,
  dependencies: RuntimeDependencies,
): Promise<Sent> {
  const { url, poll, responseDueAt, log } = destination;
  const { put, now, sleep } = dependencies;
  if (response.Status === PENDING) {
    log.info('pending', { ...response });
    return { answer: response };
  }

  const body = JSON.stringify(response);
  const { Data = {}, ...rest } = response;
  const summary = { ...rest, keys: Object.keys(Data), bytes: Buffer.byteLength(body), wire: WIRE_VERSION };

  const isPolledSecret = poll?.MayRespond === true && response.NoEcho === true && summary.keys.length > 0;
  const isSent = poll ? isPolledSecret : process.env[DELIVERY_VARIABLE] !== DELIVERY_RETURN;
  const until = now() + computeBudget(responseDueAt - now(), poll);
  const putOnce = async (timeoutMs: number): Promise<number> => put(url, { body, timeoutMs });
  if (isSent && (await deliver({ put: putOnce, until, now, sleep, log }))) {
    log.info('responded', summary);
    return { answered: true };
  }

  if (isPolledSecret) log.warn(STORED_SECRET);
  log.info('response returned', summary);
  return { answer: response };
}

/** CloudFormation stops waiting soon after the last poll, so half of the remaining time stays for the responder. */
function computeBudget(remainingMs: number, poll: Poll | undefined): number {
  return poll ? Math.min(POLL_BUDGET_MS, remainingMs / 2) : Math.min(PUT_BUDGET_MS, remainingMs - RETURN_MS);
}
