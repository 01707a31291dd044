/**
 * Completes a `BatchWriteItem`. A throttled table processes a part of the batch, and returns the rest in a successful
 * response.
 *
 * @see https://docs.aws.amazon.com/amazondynamodb/latest/APIReference/API_BatchWriteItem.html
 */
import type { SentCall } from '../../src/wire/aws-call';
import { FailureInResponse, isThrottled, matches } from '../shared/aws/errors';
import { formatError } from '../shared/reason';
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

  const retryErrorCodesMatching = [UNPROCESSED_ITEMS, call.retryErrorCodesMatching].filter(Boolean).join('|');
  try {
    return await retry({ ...call, ignoreErrorCodesMatching: undefined, retryErrorCodesMatching }, sendRest);
  } catch (error) {
    if (matches(call.ignoreErrorCodesMatching, { name: UNPROCESSED_ITEMS })) return last;
    // Under its own name, the error could be ignored, or count as a rejection that has changed nothing.
    const lacksCapacity = matches(UNPROCESSED_ITEMS, error) || isThrottled(error);
    throw createFailure(last, lacksCapacity ? ADD_CAPACITY : `The rest has failed: ${formatError(error)}`);
  }
}

const ADD_CAPACITY = "Increase the write capacity of the table and its indexes, or the call's timeout, and try again.";

function countItems(response: unknown): number {
  return Object.values(toRecord(toRecord(response)[UNPROCESSED_ITEMS])).flat().length;
}

function createFailure(response: unknown, details = ''): FailureInResponse {
  const message = `DynamoDB has processed all but ${countItems(response)} of the items. ${details}`;
  return new FailureInResponse(UNPROCESSED_ITEMS, message.trim());
}
