/**
 * Sends the response to CloudFormation, or returns it for the responder to deliver.
 *
 * The function returns the response after a poll, when it runs in a VPC, and when it cannot reach S3.
 */
import type { RuntimeDependencies } from './dependencies';
import { DELIVERY_RETURN, DELIVERY_VARIABLE, PENDING, WIRE_VERSION } from '../../../src/wire';
import { deliver } from '../../shared/protocol/deliver';
import type { Response } from '../../shared/protocol/response';
import type { Logger } from '../types/requests';

/**
 * What an invocation returns: whether the function has responded, or the response that the responder must deliver. The
 * field names are part of the wire format.
 */
export type Sent = { readonly answered: boolean } | { readonly answer: Response };

/** After this time the responder takes over, because it has its own route to S3 and more time. */
const PUT_BUDGET_MS = 30_000;

/** The time reserved for returning an undelivered response before Lambda ends the invocation. */
const RETURN_MS = 200;

interface Destination {
  readonly url: string;
  /** The state machine needs the response to a poll too, to see whether the request failed. */
  readonly isPoll: boolean;
  /** When Lambda ends the invocation or CloudFormation stops waiting, whichever comes first. */
  readonly responseDueAt: number;
  readonly log: Logger;
}

export async function send(
  response: Response,
  destination: Destination,
  dependencies: RuntimeDependencies,
): Promise<Sent> {
  const { url, isPoll, responseDueAt, log } = destination;
  const { put, now, sleep } = dependencies;
  if (response.Status === PENDING) {
    log.info('pending', { ...response });
    return { answer: response };
  }

  const body = JSON.stringify(response);
  const { Data = {}, ...rest } = response;
  const summary = { ...rest, keys: Object.keys(Data), bytes: Buffer.byteLength(body), wire: WIRE_VERSION };

  const isReturned = isPoll || process.env[DELIVERY_VARIABLE] === DELIVERY_RETURN;
  const until = Math.min(now() + PUT_BUDGET_MS, responseDueAt - RETURN_MS);
  const putOnce = async (timeoutMs: number): Promise<number> => put(url, { body, timeoutMs });
  if (!isReturned && (await deliver({ put: putOnce, until, now, sleep, log }))) {
    log.info('responded', summary);
    return { answered: true };
  }

  log.info('response returned', summary);
  return { answer: response };
}
