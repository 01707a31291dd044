/** Builds responses for CloudFormation, with only the fields that it defines, in at most 4,096 bytes. */
import type { Data } from './flatten';
import type { PendingWork } from './poll';
import type { ReceivedRequest } from './request';
import { MAX_RESPONSE_BYTES, PENDING } from '../../../src/wire';
import { LOG_GROUP } from '../phrases';
import { stripUnreadable, failWith, truncateMiddle } from '../reason';
import type { Secrets } from '../secrets';
import { countJsonBytes, toRecord } from '../values';

/** The field names are CloudFormation's. */
export interface Response extends Partial<PendingWork> {
  readonly Status: 'SUCCESS' | 'FAILED' | typeof PENDING;
  readonly Reason?: string;
  readonly PhysicalResourceId: string;
  readonly NoEcho?: boolean;
  readonly Data?: Data;
  readonly RequestId?: unknown;
  readonly StackId?: unknown;
  readonly LogicalResourceId?: unknown;
}

interface Success {
  readonly request: ReceivedRequest;
  readonly physicalId: string;
  readonly noEcho?: boolean;
  readonly data?: Data;
}

/** @throws an error that lists the size of each output, if the response is too large */
export function buildSuccessResponse({ request, physicalId, noEcho, data }: Success): Response {
  const response = {
    Status: 'SUCCESS' as const,
    ...copyIds(request),
    PhysicalResourceId: physicalId,
    NoEcho: resolveNoEcho(request, noEcho),
    Data: data,
  };
  const bytes = countJsonBytes(response);
  if (bytes <= MAX_RESPONSE_BYTES) return response;

  const sizes = Object.entries(data ?? {})
    .map(([name, value]) => ({ name, bytes: countJsonBytes(value) }))
    .sort((a, b) => b.bytes - a.bytes)
    .map((output) => `${output.name} (${output.bytes})`);
  failWith(
    `The response has ${bytes} bytes, but the limit is ${MAX_RESPONSE_BYTES}. Store large outputs in S3 or SSM, and ` +
      `return their location. The outputs and their sizes in bytes are: ${sizes.join(', ')}.`,
  );
}

/**
 * Builds the response that asks the responder to poll the function.
 *
 * @throws if the `pending` state is too large
 */
export function buildPendingResponse(request: ReceivedRequest, work: PendingWork): Response {
  const response: Response = { Status: PENDING, ...copyIds(request), ...work };
  if (countJsonBytes(response) <= MAX_RESPONSE_BYTES) return response;
  const fix = 'Store large values in S3 or SSM, and return their location.';
  failWith(`The pending state has ${countJsonBytes(work.Pending)} bytes, but the limit is 2.5 KB. ${fix}`);
}

interface Failure {
  readonly request: ReceivedRequest;
  readonly physicalId: string;
  readonly noEcho?: boolean;
  /** What went wrong. It comes first in the reason, and is truncated if the response would be too large. */
  readonly message: string;
  /** Where to find the log. It is appended to the reason. */
  readonly logLocation: string;
  readonly secrets: Secrets;
}

export function buildFailedResponse(failure: Failure): Response {
  const { request, physicalId, noEcho, message, secrets } = failure;
  const response = {
    Status: 'FAILED' as const,
    ...copyIds(request),
    PhysicalResourceId: physicalId,
    NoEcho: resolveNoEcho(request, noEcho),
  };

  const quotes = 2;
  const room = MAX_RESPONSE_BYTES - countJsonBytes({ ...response, Reason: failure.logLocation }) + quotes;
  const masked = stripUnreadable(secrets.mask(stripUnreadable(message)));
  return { ...response, Reason: truncateMiddle(masked, room) + failure.logLocation };
}

/**
 * Describes where an invocation's log is, for users who read the events of a failed stack.
 *
 * `cdk deploy` prints the stream that follows `CloudWatch Log Stream:`, and takes its name to end at the next space.
 *
 * @see https://github.com/aws/aws-cdk-cli/tree/main/packages/@aws-cdk/toolkit-lib/lib/api/diagnosing
 */
export function describeInvocationLog(lambdaContext: unknown): string {
  const { logGroupName, logStreamName, awsRequestId } = toRecord(lambdaContext);
  const group = `${LOG_GROUP} ${String(logGroupName)}, request ${String(awsRequestId)}`;
  return ` (${group}) CloudWatch Log Stream: ${String(logStreamName)}`;
}

/** The fields that every response copies from the request. */
type CopiedIds = Pick<Response, 'LogicalResourceId' | 'RequestId' | 'StackId'>;

function copyIds({ asSent }: ReceivedRequest): CopiedIds {
  const { RequestId, StackId, LogicalResourceId } = asSent;
  return { RequestId, StackId, LogicalResourceId };
}

/** Every response to a Create or an Update must repeat `NoEcho`, because CloudFormation does not remember it. */
function resolveNoEcho({ RequestType }: ReceivedRequest, noEcho = false): boolean | undefined {
  return RequestType === 'Delete' ? undefined : noEcho;
}
