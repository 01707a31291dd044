/**
 * Notices a handler that responds itself, as crhelper does, although it runs behind aws-cdk-lib's `Provider`. The
 * framework then responds too. The simulator uses the first response, but on AWS the second overwrites it in S3.
 */
import { CustomResourceRequest, readResponse } from './request';
import { LambdaHost } from '../../lambda/lambda-host';
import { listHandlers } from '../../lambda/provider-handlers';
import { ResponseStore } from '../../store/response-store';
import { Outcome } from '../resources/resource-provider';
import { isSameValue } from '../template/value';

/** The framework responds as soon as the handler has returned. */
const MAX_WAIT_MS = 2_000;

/** A deployed resource cannot get another service token, and another ID would cause a Delete of its thing. */
const FIX =
  'Return the result from the handler instead of sending it. For a deployed resource, return the physical ID that it has.';

/** Call it after a request's response. It returns a warning, at most once for each provider. */
export type FindSecondResponse = (request: CustomResourceRequest) => Promise<string | undefined>;

export function watchSecondResponses(lambda: LambdaHost, store: ResponseStore): FindSecondResponse {
  const reported = new Set<string>();
  return async (request) => {
    const { ServiceToken: token, RequestId, ResponseURL } = request;
    const puts = store.listPuts(ResponseURL);
    if (puts.length === 0 || listHandlers(token, lambda).length === 0) return undefined;

    await lambda.waitForEvent(token, RequestId, MAX_WAIT_MS);
    const [first, ...later] = store.listPuts(ResponseURL).map(({ body }) => readResponse(body, request));
    const last = later.at(-1);
    const difference = first && last && findDifference(first, last);
    if (difference === undefined || reported.has(token)) return undefined;

    reported.add(token);
    return (
      `The handler responded itself, and its Provider sent a second response with ${difference}. ` +
      `On AWS, CloudFormation may read either. ${FIX}`
    );
  };
}

/** Names no value, because `Data` may contain secrets. */
function findDifference(first: Outcome, second: Outcome): string | undefined {
  if (first.ok !== second.ok) return 'another status';
  if (first.physicalId !== second.physicalId) return 'another physical ID';
  return first.ok && second.ok && !isSameValue(first.attributes, second.attributes) ? 'other Data' : undefined;
}
