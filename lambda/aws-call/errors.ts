/** Classifies the errors of AWS's services. */
import { toRecord } from '../shared/values';

/** A successful response that reports a failure. */
export class FailureInResponse extends Error {
  constructor(
    override readonly name: string,
    message: string,
  ) {
    super(message);
  }
}

export function matches(pattern: string | RegExp | undefined, error: unknown): boolean {
  return pattern !== undefined && new RegExp(pattern).test(String(toRecord(error).name));
}

function readStatus(error: unknown): number {
  const { $metadata, $response } = toRecord(error);
  return Number(toRecord($metadata).httpStatusCode ?? toRecord($response).statusCode);
}

/** What the SDK calls an error that has no name, such as the response to a HEAD request, or a proxy's. */
const UNNAMED = /^(?:Unknown(?:Error)?|(?:Syntax|Type)?Error|\d+)$/;

export function isDenied(error: unknown): boolean {
  return (
    matches(/denied|unauthori[sz]ed|notauthori[sz]ed|authorizationerror|forbidden/i, error) ||
    (matches(UNNAMED, error) && [401, 403].includes(readStatus(error)))
  );
}

/** A new permission can take a while to propagate, but it never overrides an explicit deny. */
export function mayBeAllowedLater(error: unknown): boolean {
  return isDenied(error) && !/explicit deny/i.test(String(toRecord(error).message));
}

/** The service has rejected the call without executing it, so even a change can be sent again. */
export function isThrottled(error: unknown): boolean {
  const names = /throttl|TooManyRequest|(?:Request|Rate)Limit|ThroughputExceeded|SlowDown|PriorRequestNot/i;
  const { $retryable, message } = toRecord(error);
  return (
    matches(names, error) ||
    toRecord($retryable).throttling === true ||
    /^Rate exceeded/i.test(String(message)) ||
    (matches(UNNAMED, error) && readStatus(error) === 429)
  );
}

/**
 * Some services have one error for a request rate and for a quota that no retry can help with, such as API
 * Gateway's `LimitExceededException`.
 */
export function mayBeThrottled(error: unknown): boolean {
  return readStatus(error) === 429 && !matches(/Quota/, error);
}

/** An AWS SDK without schemas treats the string that it got for a timestamp as a `Date`. */
export function isUnconvertedTimestamp(error: unknown): boolean {
  const methods = /\.(?:getTime|getUTC\w+|toISOString) is not a function/;
  return matches(/^TypeError$/, error) && methods.test(String(toRecord(error).message));
}

/** The service or the network has failed. The call may have been executed. */
export function isTransient(error: unknown): boolean {
  const isReset = ['ECONNRESET', 'EPIPE'].includes(String(toRecord(error).code));
  return isReset || [500, 502, 503, 504].includes(readStatus(error));
}

export function isNotFound(error: unknown): boolean {
  return matches(/NotFound|NoSuch|NotExist|NonExistent/i, error) || readStatus(error) === 404;
}
