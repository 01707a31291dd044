/**
 * Delivers a request again after its response, and compares the two responses. CloudFormation uses only the first.
 *
 * https://docs.aws.amazon.com/lambda/latest/dg/invocation-async-error-handling.html (the same event, several times)
 */
import { ExchangeSettings } from './exchange';
import { stripBoilerplate } from './messages';
import { CustomResourceRequest, readResponse } from './request';
import { stripIdSuffix } from '../../../src/wire';
import { LambdaHost } from '../../lambda/lambda-host';
import { ResponseStore } from '../../store/response-store';
import { Outcome } from '../resources/resource-provider';

/** Lambda's longest timeout. */
const MAX_INVOCATION_SECONDS = 1_800;
const MS_PER_SECOND = 1000;

/** @returns the second response, or undefined if the provider sends none */
export type DeliverAgain = (
  request: CustomResourceRequest,
  send: ExchangeSettings['send'],
) => Promise<Outcome | undefined>;

/** @param maxWaitSeconds the limit for each of the two invocations */
export function createSecondDelivery(
  lambda: LambdaHost,
  store: ResponseStore,
  maxWaitSeconds = MAX_INVOCATION_SECONDS,
): DeliverAgain {
  const maxWaitMs = maxWaitSeconds * MS_PER_SECOND;
  return async (request, send) => {
    const { ServiceToken: token, ResponseURL: url } = request;
    await lambda.waitWhileBusy(token, maxWaitMs);
    // The environment that handled the request may remember it, and respond without doing the work again.
    lambda.endIdleEnvironments(token);

    const pending = store.reopen(url);
    await send(token, request, { onGivenUp: () => undefined, onRetry: () => undefined });

    // A responder may send the response, so wait for every function. A request that is polled gets no second one.
    await Promise.race([pending.next(), lambda.waitWhileBusy('', maxWaitMs)]);
    const [put] = pending.puts;
    return put && readResponse(put.body, request);
  };
}

/**
 * Returns the same request with its members in another order, for a handler in this process, whose module cannot be
 * loaded again. Every version of the runtime recognizes a request by its JSON text, so this one reaches the method.
 */
export function reorder(request: CustomResourceRequest): CustomResourceRequest {
  return Object.assign(Object.fromEntries(Object.entries(request).reverse()), request);
}

/** @returns a warning, or undefined if the responses show nothing wrong */
export function compareDeliveries(
  { RequestType: type }: CustomResourceRequest,
  first: Outcome,
  second: Outcome,
): string | undefined {
  const subject = `The second delivery of the ${type}`;
  if (!second.ok) {
    if (!first.ok) return undefined;
    const fix = 'Make it succeed if its work is already done, because CloudFormation may receive that response first.';
    return `${subject} failed: ${stripBoilerplate(second.reason).replace(/\.?$/, '.')} ${fix}`;
  }

  if (type === 'Delete' || second.physicalId === first.physicalId) return undefined;
  const [firstId, secondId] = [first.physicalId ?? '', second.physicalId].map(stripIdSuffix);
  if (firstId === secondId) return undefined;

  return (
    `${subject} returned the physical ID "${secondId}" instead of "${firstId}". If that is another thing, it is ` +
    'orphaned. Derive its name from the request, or pass an idempotency token to its service.'
  );
}
