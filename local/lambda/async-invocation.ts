/**
 * Asynchronous events, and the records that their destinations receive.
 *
 * @see https://docs.aws.amazon.com/lambda/latest/dg/invocation-async-error-handling.html
 */
import { Attempt, AttemptReport } from './attempt';
import { AsyncInvokeConfiguration, LATEST } from './function-definition';
import { DestinationCondition } from './invocation';
import { toRecord } from '../shared/json';

/** Lambda's defaults for a function, version or alias without a configuration: two retries within six hours. */
export const DEFAULT_ASYNC_CONFIGURATION: AsyncInvokeConfiguration = {
  maximumRetryAttempts: 2,
  maximumEventAgeSeconds: 21_600,
};

/** Lambda waits one minute before the second attempt and two before the third. */
export const DEFAULT_RETRY_DELAYS_MS: readonly number[] = [60_000, 120_000];

/** An event in the queue. */
export interface AsyncEvent extends Attempt {
  /** The qualified ARN. It ends in `$LATEST` if the caller gave no version or alias. */
  readonly functionArn: string;

  /** Called with the reason if the event is discarded, and there is no destination or the destination failed too. */
  readonly onGivenUp?: (reason: string) => void;
  readonly onRetry?: OnRetry;
}

/** Called with the reason and the delay when a function has failed and will be retried. */
export type OnRetry = (reason: string, delayMs: number) => void;

/** How the processing of an event ended. */
export interface End {
  readonly condition: DestinationCondition;
  /** How many times the function ran. */
  readonly invokeCount: number;
  /** The report of the last attempt, or undefined if there was none. */
  readonly report?: AttemptReport;
}

/** Describes the error as Lambda reports it. */
export function describe({ report, condition }: End): string {
  const { errorType = condition, errorMessage = '' } = toRecord(report?.payload);
  return `${String(errorType)}: ${String(errorMessage)}`;
}

/**
 * The limit for the request and response payloads together: 256 KB.
 *
 * AWS documents this limit for topics. It documents none for functions, whose events may have 1 MB, so the lower value
 * is assumed.
 *
 * @see https://docs.aws.amazon.com/lambda/latest/api/API_OnFailure.html
 */
const MAX_RECORD_PAYLOAD_BYTES = 262_144;

/**
 * Builds the record for a destination. The payloads are omitted if they are too large together.
 *
 * @see https://docs.aws.amazon.com/lambda/latest/dg/invocation-async-retain-records.html
 */
export function buildDestinationRecord(event: AsyncEvent, { condition, invokeCount, report }: End) {
  const { requestId, functionArn, payload } = event;
  const responseBytes = report === undefined ? 0 : Buffer.byteLength(JSON.stringify(report.payload) ?? '');
  const fits = Buffer.byteLength(payload) + responseBytes <= MAX_RECORD_PAYLOAD_BYTES;
  const requestPayload: unknown = JSON.parse(payload);

  return {
    version: '1.0',
    timestamp: new Date().toISOString(),
    requestContext: { requestId, functionArn, condition, approximateInvokeCount: invokeCount },
    ...(fits ? { requestPayload } : {}),
    ...(report === undefined
      ? {}
      : {
          responseContext: {
            statusCode: 200,
            executedVersion: LATEST,
            ...(condition === 'Success' ? {} : { functionError: 'Unhandled' }),
          },
          ...(fits ? { responsePayload: report.payload } : {}),
        }),
  };
}
