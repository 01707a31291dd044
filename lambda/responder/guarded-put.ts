/** A PUT that does not overwrite a response before CloudFormation has read it. */
import type { Deps } from './deps';
import type { Sending } from '../shared/protocol/deliver';

/** S3 already has a response. */
const PRECONDITION_FAILED = 412;

/** Another response is being written at the same time. If that write fails, the next attempt succeeds. */
const CONFLICT = 409;
const TRY_AGAIN = 503;

/** The statuses with which S3, or a server that stands in for it, rejects the condition itself. */
const CONDITION_UNSUPPORTED = [400, 403, 501];

/** CloudFormation reads a response within seconds. */
const RESPONSE_IS_READ_MS = 30_000;

/**
 * With `If-None-Match: *`, S3 does not overwrite an object. S3 accepts this header over HTTPS with any signature, and
 * over HTTP with Signature Version 4. If a server rejects the header, the next attempt omits it.
 *
 * The response in S3 may be stale: a retried deployment has the same `RequestId` as the first attempt, and therefore
 * the same S3 key (https://github.com/aws/aws-cdk/issues/35957). CloudFormation would then keep waiting for a new
 * response. So the responder pauses and then overwrites it. If the response was new after all, CloudFormation has read
 * it by then and ignores the second one.
 *
 * @see https://docs.aws.amazon.com/AmazonS3/latest/userguide/conditional-writes.html
 */
export function createGuardedPut(url: string, body: string, { put, log, sleep }: Deps): Sending['put'] {
  let isConditional = true;
  return async (timeoutMs) => {
    if (isConditional) {
      const status = await put(url, { body, timeoutMs, headers: { 'if-none-match': '*' } });
      if (status === CONFLICT) return TRY_AGAIN;
      if (status !== PRECONDITION_FAILED && !CONDITION_UNSUPPORTED.includes(status)) return status;

      isConditional = false;
      if (status === PRECONDITION_FAILED) {
        log.info('A response already exists and may be stale. It will be overwritten after a pause.', {
          pauseMs: RESPONSE_IS_READ_MS,
        });
        await sleep(RESPONSE_IS_READ_MS);
      }
    }

    return put(url, { body, timeoutMs });
  };
}
