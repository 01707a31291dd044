/** Invocation records, as Lambda sends them to a destination. */
import { SERVICE_TOKEN } from './requests';
import { toRecord } from '../../lambda/shared/values';

export function aFailure(event: unknown, errorType: string, errorMessage: string, more: object = {}): unknown {
  return {
    version: '1.0',
    timestamp: '2026-11-30T12:00:00.000Z',
    requestContext: {
      requestId: 'inv-1',
      functionArn: `${SERVICE_TOKEN}:$LATEST`,
      condition: 'RetriesExhausted',
      approximateInvokeCount: 1,
    },
    requestPayload: event,
    responseContext: { statusCode: 200, executedVersion: '$LATEST', functionError: 'Unhandled' },
    responsePayload: { errorType, errorMessage, ...more },
  };
}

export function anAgedEvent(event: unknown, condition = 'EventAgeExceeded'): unknown {
  return {
    version: '1.0',
    timestamp: '2026-11-30T12:00:00.000Z',
    requestContext: {
      requestId: 'inv-1',
      functionArn: `${SERVICE_TOKEN}:$LATEST`,
      condition,
      approximateInvokeCount: 0,
    },
    requestPayload: event,
  };
}

export function aSuccess(event: unknown, result: unknown): unknown {
  return {
    version: '1.0',
    timestamp: '2026-11-30T12:00:00.000Z',
    requestContext: {
      requestId: 'inv-1',
      functionArn: `${SERVICE_TOKEN}:$LATEST`,
      condition: 'Success',
      approximateInvokeCount: 1,
    },
    requestPayload: event,
    responseContext: { statusCode: 200, executedVersion: '$LATEST' },
    responsePayload: result,
  };
}

/** The ARN of an alias that a `RelayProvider` creates. */
export const RELAY_ARN = `${SERVICE_TOKEN}:custom-resource-kit-relay-0123456789abcdef`;

/** Turns a record into that of a function behind a `RelayProvider`. */
export function relayed(record: unknown): unknown {
  const { requestContext } = toRecord(record);
  return { ...toRecord(record), requestContext: { ...toRecord(requestContext), functionArn: RELAY_ARN } };
}
