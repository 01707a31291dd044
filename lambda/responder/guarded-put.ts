/** A PUT that does not overwrite an answer that CloudFormation has not read yet. */
import type { Deps } from './respond';
import type { Sending } from '../shared/protocol/deliver';

/** S3 already has an answer. */
const PRECONDITION_FAILED = 412;

/** Somebody else writes an answer at the same time. If that fails, another try succeeds. */
const CONFLICT = 409;
const TRY_AGAIN = 503;

/** How S3, or a server in its place, refuses the condition itself. */
const REFUSALS = [400, 403, 501];

/** CloudFormation reads an answer within seconds. */
const ANSWER_IS_READ_MS = 30_000;

/**
 * With `If-None-Match: *`, S3 does not overwrite an object. S3 accepts this header over HTTPS with any
 * signature, and over HTTP with Signature Version 4. If a server refuses the header, the next try goes
 * without it.
 *
 * The answer that S3 has may be an old one: a retried deployment has the same `RequestId` as the first try,
 * and so the same key in S3 (https://github.com/aws/aws-cdk/issues/35957). CloudFormation would wait for a
 * new answer. So the responder waits a while, and then overwrites. If the answer was a new one,
 * CloudFormation has read it by then, and ignores the second one.
 *
 * @see https://docs.aws.amazon.com/AmazonS3/latest/userguide/conditional-writes.html
 */
export function guarded(url: string, body: string, { put, log, sleep }: Deps): Sending['put'] {
  let isConditional = true;
  return async (timeoutMs) => {
    if (isConditional) {
      const status = await put(url, { body, timeoutMs, headers: { 'if-none-match': '*' } });
      if (status === CONFLICT) return TRY_AGAIN;
      if (status !== PRECONDITION_FAILED && !REFUSALS.includes(status)) return status;
      isConditional = false;
      if (status === PRECONDITION_FAILED) {
        log.info('overwrites an answer after a pause: it may be an old one', { pauseMs: ANSWER_IS_READ_MS });
        await sleep(ANSWER_IS_READ_MS);
      }
    }
    return put(url, { body, timeoutMs });
  };
}
