/**
 * Sends one request to a provider, and waits until it responds, times out or is cancelled.
 *
 * https://docs.aws.amazon.com/AWSCloudFormation/latest/UserGuide/template-custom-resources.html (how custom resources work),
 * https://docs.aws.amazon.com/AWSCloudFormation/latest/TemplateReference/aws-resource-cloudformation-customresource.html (`ServiceTimeout`)
 */
import { setTimeout as delay } from 'node:timers/promises';
import { CREATION_CANCELLED, describeTimeout, UPDATE_CANCELLED } from './messages';
import { RemoteProviders, Settings } from './ports';
import { CustomResourceRequest, readResponse, UnsentRequest } from './request';
import { OnRetry } from '../../lambda/async-invocation';
import { getErrorMessage } from '../../shared/json';
import { ENDED_WITHOUT_RESPONSE, WAIT_PHRASES } from '../../shared/phrases';
import { Outcome, ResourceRequest } from '../resources/resource-provider';

const MS_PER_SECOND = 1000;

/** Receives notice of a function's failures. */
export interface Listener {
  /** Called with the reason when the function has failed and will not be retried. */
  readonly onGivenUp: (reason: string) => void;
  readonly onRetry: OnRetry;
}

export interface ExchangeSettings extends Settings, Pick<RemoteProviders, 'openResponse'> {
  /**
   * Delivers a request to the function or topic that the service token names.
   *
   * @throws if the function or topic does not exist
   */
  send(serviceToken: string, request: CustomResourceRequest, listener: Listener): void | Promise<void>;
}

export interface Exchanged {
  readonly request: CustomResourceRequest;
  /** How CloudFormation interprets the response. There is no physical ID if the response is missing or invalid. */
  readonly outcome: Outcome;
}

/** `cancelled` ends the wait for the response. The provider keeps running. */
type WaitLimits = Pick<ResourceRequest, 'cancelled' | 'report'> & { readonly timeoutSeconds: number };

export async function exchange(
  unsent: UnsentRequest,
  { timeoutSeconds, cancelled, report }: WaitLimits,
  settings: ExchangeSettings,
): Promise<Exchanged> {
  const requestId = settings.ids.uuid();
  const pending = await settings.openResponse();
  const request: CustomResourceRequest = { ...unsent, RequestId: requestId, ResponseURL: pending.url };

  const finished = new AbortController();
  const givenUp = new AbortController();
  const stopped = AbortSignal.any([settings.closing, ...(cancelled === undefined ? [] : [cancelled])]);
  const ended = AbortSignal.any([finished.signal, givenUp.signal, stopped]);

  const reportWhileWaiting = (message: string): void => {
    if (!ended.aborted) report?.(message);
  };
  pending.onRefused = ({ status, why }) =>
    reportWhileWaiting(`${WAIT_PHRASES.rejectedResponse} with ${status} ${why}.`);

  const receiveResponse = async (): Promise<Outcome> => {
    await settings.send(request.ServiceToken, request, {
      // CloudFormation itself would report nothing until `ServiceTimeout` has passed.
      onGivenUp: (reason) => givenUp.abort(new Error(`${ENDED_WITHOUT_RESPONSE}: ${reason}`)),
      onRetry: (reason, delayMs) =>
        reportWhileWaiting(`${WAIT_PHRASES.retry} and will be retried in ${delayMs / MS_PER_SECOND} s: ${reason}`),
    });
    const { body } = await pending.next(ended);
    return readResponse(body, request);
  };

  const timeOut = async (): Promise<Outcome> => {
    const { longestWaitSeconds = timeoutSeconds } = settings;
    await delay(Math.min(timeoutSeconds, longestWaitSeconds) * MS_PER_SECOND, undefined, { signal: ended });
    if (longestWaitSeconds < timeoutSeconds) {
      reportWhileWaiting(
        `No response arrived within the local limit of ${longestWaitSeconds} s (--timeout). ` +
          `On AWS, CloudFormation would wait for ${timeoutSeconds} s.`,
      );
    }
    return { ok: false, reason: describeTimeout(requestId) };
  };

  try {
    return { request, outcome: await Promise.race([receiveResponse(), timeOut()]) };
  } catch (error) {
    // A response that arrives after a cancellation is ignored.
    if (stopped.aborted) {
      return {
        request,
        outcome: { ok: false, reason: request.RequestType === 'Create' ? CREATION_CANCELLED : UPDATE_CANCELLED },
      };
    }

    const cause: unknown = givenUp.signal.aborted ? givenUp.signal.reason : error;
    return { request, outcome: { ok: false, reason: getErrorMessage(cause) } };
  } finally {
    finished.abort();
  }
}
