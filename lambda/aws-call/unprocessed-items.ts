/**
 * Completes a `BatchWriteItem`. A throttled table processes a part of the batch, and returns the rest in a successful
 * response.
 *
 * @see https://docs.aws.amazon.com/amazondynamodb/latest/APIReference/API_BatchWriteItem.html
 */
import type { SentCall } from '../../src/wire/aws-call';
import { FailureInResponse, isThrottled, matches } from '../shared/aws/errors';
import { toRecord } from '../shared/values';

/** The field of the response, and the name of the error. */
export const UNPROCESSED_ITEMS = 'UnprocessedItems';

interface Batch {
  readonly call: SentCall;
  /** Sends the call with these `RequestItems`. */
  resend(requestItems: unknown): Promise<unknown>;
  /** Repeats `work` with the pauses of throttling, as the given call asks. */
  retry(call: SentCall, work: (attempt: number) => Promise<unknown>): Promise<unknown>;
}

/**
 * @returns the last response
 * @throws if items remain, unless the call ignores that
 */
export async function sendUnprocessedItems(response: unknown, { call, resend, retry }: Batch): Promise<unknown> {
  let last = response;
  const sendRest = async (attempt: number): Promise<unknown> => {
    if (attempt > 1) last = await resend(toRecord(last)[UNPROCESSED_ITEMS]);
    if (countItems(last) > 0) throw createFailure(last);
    return last;
  };

  try {
    const persistent = { ...call, ignoreErrorCodesMatching: undefined, retryErrorCodesMatching: UNPROCESSED_ITEMS };
    return await retry(persistent, sendRest);
  } catch (error) {
    // If the table can process none of the items, it throttles the whole call.
    if (!matches(UNPROCESSED_ITEMS, error) && !isThrottled(error)) throw error;
    if (matches(call.ignoreErrorCodesMatching, { name: UNPROCESSED_ITEMS })) return last;
    throw createFailure(last);
  }
}

function countItems(response: unknown): number {
  return Object.values(toRecord(toRecord(response)[UNPROCESSED_ITEMS])).flat().length;
}

function createFailure(response: unknown): FailureInResponse {
  return new FailureInResponse(
    UNPROCESSED_ITEMS,
    `DynamoDB has processed all but ${countItems(response)} of the items. Increase the write capacity of the table ` +
      'and its indexes, and try again.',
  );
}
