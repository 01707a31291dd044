/**
 * Asynchronous events, and what their destinations are told of them.
 *
 * @see https://docs.aws.amazon.com/lambda/latest/dg/invocation-async-error-handling.html
 */
import { AsyncInvokeConfiguration, LATEST } from './function-definition';
import { Attempt, AttemptReport } from './function-runner';

/** Lambda's own settings for a function, version or alias that has no configuration: two more attempts, within six hours. */
export const DEFAULT_ASYNC_CONFIGURATION: AsyncInvokeConfiguration = {
  maximumRetryAttempts: 2,
  maximumEventAgeSeconds: 21_600,
};

/** Lambda waits one minute before the second attempt and two before the third. */
export const DEFAULT_RETRY_DELAYS_MS: readonly number[] = [60_000, 120_000];

/** An event in the queue. */
export interface AsyncEvent extends Attempt {
  /** With a version or alias, `$LATEST` when the caller gave none. */
  readonly functionArn: string;

  /** Told, with the reason, when the event was given up and nobody hears of it: there is no destination, or that was given up, too. */
  readonly onGivenUp?: (reason: string) => void;
  readonly onRetry?: OnRetry;
}

/** Told, with the reason, when a function failed and is tried again after so many milliseconds. */
export type OnRetry = (reason: string, delayMs: number) => void;

/** Why an event is done with, and its record sent. */
export type DestinationCondition = 'Success' | 'RetriesExhausted' | 'EventAgeExceeded';

/** How an event was done with. */
export interface End {
  readonly condition: DestinationCondition;
  /** How often the function has run. */
  readonly invokeCount: number;
  /** What became of the last run; undefined when there was none. */
  readonly report?: AttemptReport;
}

/** The error, as Lambda tells it. */
export function describe({ report, condition }: End): string {
  const { errorType = condition, errorMessage = '' }: Readonly<Record<string, unknown>> = Object(report?.payload);
  return `${String(errorType)}: ${String(errorMessage)}`;
}

/**
 * Most that the two payloads may take together, in bytes: 256 KB.
 *
 * AWS says so of topics. Of functions it says nothing, and events may have 1 MB: so the least is taken.
 *
 * @see https://docs.aws.amazon.com/lambda/latest/api/API_OnFailure.html
 */
const MAX_RECORD_PAYLOAD_BYTES = 262_144;

/**
 * What a destination receives; payloads that are too large together are left out.
 *
 * @see https://docs.aws.amazon.com/lambda/latest/dg/invocation-async-retain-records.html
 */
export function destinationRecord(event: AsyncEvent, { condition, invokeCount, report }: End) {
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
