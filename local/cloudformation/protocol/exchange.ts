/**
 * One request to a provider and what becomes of it: sent, answered in time or not, or not waited for any longer.
 *
 * https://docs.aws.amazon.com/AWSCloudFormation/latest/UserGuide/template-custom-resources.html (how custom resources work),
 * https://docs.aws.amazon.com/AWSCloudFormation/latest/TemplateReference/aws-resource-cloudformation-customresource.html (`ServiceTimeout`)
 */
import { setTimeout as delay } from 'node:timers/promises';
import { RemoteProviders, Settings } from './ports';
import { CustomResourceRequest, readResponse, UnsentRequest } from './request';
import { CREATION_CANCELLED, timedOutText, UPDATE_CANCELLED } from './texts';
import { messageOf } from '../../json';
import { OnRetry } from '../../lambda/async-invocation';
import { Outcome, ResourceRequest } from '../resources/resource-provider';

const MS_PER_SECOND = 1000;

/** Who hears of a function that fails. */
export interface Listener {
  /** Told, with the reason, when it failed for good. */
  readonly onGivenUp: (reason: string) => void;
  readonly onRetry: OnRetry;
}

export interface ExchangeSettings extends Settings, Pick<RemoteProviders, 'openResponse'> {
  /**
   * Hands a request to whatever stands behind the token.
   *
   * @throws if there is nothing
   */
  send(serviceToken: string, request: CustomResourceRequest, listener: Listener): void | Promise<void>;
}

export interface Exchanged {
  readonly request: CustomResourceRequest;
  /** What CloudFormation makes of the answer. It has no physical id when there was no answer, or none that CloudFormation takes. */
  readonly outcome: Outcome;
}

/** `cancelled` ends the wait, not the work of the provider. */
type WaitLimits = Pick<ResourceRequest, 'cancelled' | 'tell'> & { readonly timeoutSeconds: number };

export async function exchange(
  unsent: UnsentRequest,
  { timeoutSeconds, cancelled, tell }: WaitLimits,
  settings: ExchangeSettings,
): Promise<Exchanged> {
  const requestId = settings.ids.uuid();
  const pending = await settings.openResponse();
  const request: CustomResourceRequest = { ...unsent, RequestId: requestId, ResponseURL: pending.url };
  const answered = new AbortController();
  const givenUp = new AbortController();
  const nobodyWaits = AbortSignal.any([settings.closing, ...(cancelled === undefined ? [] : [cancelled])]);
  const ended = AbortSignal.any([answered.signal, givenUp.signal, nobodyWaits]);
  const say = (news: string): void => {
    if (!ended.aborted) tell?.(news);
  };
  pending.onRefused = ({ status, why }) => say(`S3 refused the answer: ${status} ${why}`);

  const answer = async (): Promise<Outcome> => {
    await settings.send(request.ServiceToken, request, {
      // CloudFormation itself would say nothing until `ServiceTimeout` is over.
      onGivenUp: (reason) => givenUp.abort(new Error(`The function ended without an answer: ${reason}`)),
      onRetry: (reason, delayMs) => say(`the function failed: ${reason}; tried again in ${delayMs / MS_PER_SECOND} s`),
    });
    const { body } = await pending.next(ended);
    return readResponse(body, request);
  };
  const timeIsUp = async (): Promise<Outcome> => {
    const { longestWaitSeconds = timeoutSeconds } = settings;
    await delay(Math.min(timeoutSeconds, longestWaitSeconds) * MS_PER_SECOND, undefined, { signal: ended });
    const limit = `${longestWaitSeconds} s, the longest wait allowed here (--timeout)`;
    if (longestWaitSeconds < timeoutSeconds) say(`no answer in ${limit}; in AWS it is ${timeoutSeconds} s`);
    return { ok: false, reason: timedOutText(requestId) };
  };
  try {
    return { request, outcome: await Promise.race([answer(), timeIsUp()]) };
  } catch (error) {
    // Nobody reads the answer any longer, should there be one.
    if (nobodyWaits.aborted)
      return {
        request,
        outcome: { ok: false, reason: request.RequestType === 'Create' ? CREATION_CANCELLED : UPDATE_CANCELLED },
      };
    const cause: unknown = givenUp.signal.aborted ? givenUp.signal.reason : error;
    return { request, outcome: { ok: false, reason: messageOf(cause) } };
  } finally {
    answered.abort();
  }
}
