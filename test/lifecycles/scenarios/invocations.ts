/** Takes a request through a function, the real responder, and any polls. */
import { respond } from '../../../lambda/responder/respond';
import { createLogger } from '../../../lambda/shared/logger';
import type { PollEvent } from '../../../lambda/shared/protocol/poll';
import type { Put } from '../../../lambda/shared/protocol/put';
import { parseRequest } from '../../../lambda/shared/protocol/request';
import { Secrets } from '../../../lambda/shared/secrets';
import type { CustomResourceRequest } from '../../../local/cloudformation/protocol/request';
import type { Process } from '../../docs/readme/in-process-stack';
import { aFailure } from '../../support/records';
import { aContext, aSignedUrl } from '../../support/requests';

export const SERVICE_TIMEOUT_SECONDS = 300;

/** The third poll is the last one, 30 seconds before CloudFormation stops waiting. */
const LAST_ATTEMPT = 3;
const LAST_POLL_MS = (SERVICE_TIMEOUT_SECONDS - 30) * 1000;

/**
 * Invokes a function, and returns the record of that invocation.
 *
 * @param put sends a response to CloudFormation
 */
export type Invoke = (event: CustomResourceRequest | PollEvent, put: Put) => Promise<unknown>;

export function withResponder(invoke: Invoke): Process {
  return async (request) => {
    let response = '';
    const put: Put = async (_url, { body }) => {
      // CloudFormation acts on the first one.
      response ||= body;
      return 200;
    };
    const events: Parameters<Invoke>[0][] = [request];
    for (const event of events) {
      const record = await invoke(event, put);
      await respond(isKilled(event) ? aFailure(event, 'Runtime.ExitError', 'signal: killed') : record, aContext(), {
        put,
        sleep: async () => {},
        now: Date.now,
        foreignSenders: false,
        log: createLogger({ write: () => {}, secrets: new Secrets() }),
        pollLater: async (next) => void events.push(age(next.request)),
      });
    }
    return response;
  };
}

/** Lets an `InProcessStack`, which is always `Demo` in one account, stand for another stack. */
export function asStack(name: string, process: Process, account?: string): Process {
  return async (request) => {
    const { StackId } = request;
    const renamed = StackId.replace('/Demo/', `/${name}/`).replace(/\d{12}/, (own) => account ?? own);
    return JSON.stringify({ ...JSON.parse(await process({ ...request, StackId: renamed })), StackId });
  };
}

/** The second poll is the one that reports the outputs. */
function isKilled(event: Parameters<Invoke>[0]): boolean {
  if (event.RequestType !== 'Poll' || event.Poll.Attempt !== 2) return false;
  return parseRequest(event).ResourceProperties.size === 'killed';
}

/** Instead of waiting, backdates the signature, which is how both the function and the responder tell the time. */
function age(event: PollEvent): PollEvent {
  const sentAt = Date.now() - (event.Poll.Attempt < LAST_ATTEMPT ? 0 : LAST_POLL_MS);
  return { ...event, Request: { ...event.Request, ResponseURL: aSignedUrl('https://s3.example', sentAt) } };
}
