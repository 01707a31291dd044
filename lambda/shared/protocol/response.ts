/** Builds the response that CloudFormation gets: its fields and no others, in at most 4,096 bytes. */
import type { Data } from './flatten';
import type { Begun } from './poll';
import type { ReceivedRequest } from './request';
import { MAX_RESPONSE_BYTES, PENDING } from '../../../src/wire';
import { readable, failWith, shortened, withFix } from '../reason';
import type { Secrets } from '../secrets';
import { countJsonBytes, toRecord } from '../values';

/** The names of the members are CloudFormation's. */
export interface Response extends Partial<Begun> {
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

/** @throws an error with the size of each output, when the response is too large */
export function succeeded({ request, physicalId, noEcho, data }: Success): Response {
  const response = {
    Status: 'SUCCESS' as const,
    ...repeated(request),
    PhysicalResourceId: physicalId,
    NoEcho: noEchoIn(request, noEcho),
    Data: data,
  };
  const bytes = countJsonBytes(response);
  if (bytes <= MAX_RESPONSE_BYTES) return response;
  const sizes = Object.entries(data ?? {})
    .map(([name, value]) => ({ name, bytes: countJsonBytes(value) }))
    .sort((a, b) => b.bytes - a.bytes)
    .map((output) => `${output.name} ${output.bytes}`);
  failWith(`response of ${bytes} bytes, at most ${MAX_RESPONSE_BYTES} allowed; by output: ${sizes.join(',')}`);
}

/**
 * Tells the responder to poll the function.
 *
 * @throws when the method returned too much as `pending`
 */
export function pending(request: ReceivedRequest, begun: Begun): Response {
  const response: Response = { Status: PENDING, ...repeated(request), ...begun };
  if (countJsonBytes(response) <= MAX_RESPONSE_BYTES) return response;
  const fix = 'keep what is large elsewhere, and return where it is';
  failWith(`pending: expected at most 2.5 KB, got ${countJsonBytes(begun.Pending)} bytes; ${fix}`);
}

interface Failure {
  readonly request: ReceivedRequest;
  readonly physicalId: string;
  readonly noEcho?: boolean;
  /** What went wrong. It comes first in the reason, and is shortened if the response would be too large. */
  readonly message: string;
  /** Where the log is. */
  readonly place: string;
  readonly secrets: Secrets;
}

export function failed({ request, physicalId, noEcho, message, place, secrets }: Failure): Response {
  const response = {
    Status: 'FAILED' as const,
    ...repeated(request),
    PhysicalResourceId: physicalId,
    NoEcho: noEchoIn(request, noEcho),
  };
  const quotes = 2;
  const room = MAX_RESPONSE_BYTES - countJsonBytes({ ...response, Reason: place }) + quotes;
  return { ...response, Reason: shortened(readable(secrets.hide(readable(withFix(message)))), room) + place };
}

/** Where the log of an invocation is, for people who read the events of a failed stack. */
export function placeOf(lambdaContext: unknown): string {
  const { logGroupName, logStreamName, awsRequestId } = toRecord(lambdaContext);
  const stream = `log group ${String(logGroupName)}, log stream ${String(logStreamName)}`;
  return ` (${stream}, request ${String(awsRequestId)})`;
}

/** The fields that every response repeats as they came. */
type Repeated = Pick<Response, 'LogicalResourceId' | 'RequestId' | 'StackId'>;

function repeated({ asSent }: ReceivedRequest): Repeated {
  const { RequestId, StackId, LogicalResourceId } = asSent;
  return { RequestId, StackId, LogicalResourceId };
}

/**
 * Each response to a Create or an Update has to say it again, because CloudFormation does not remember it.
 */
function noEchoIn({ RequestType }: ReceivedRequest, noEcho = false): boolean | undefined {
  return RequestType === 'Delete' ? undefined : noEcho;
}
