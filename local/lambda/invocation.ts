/** What the host reports about invocations: results, records and log lines. */
import { randomBytes } from 'node:crypto';

/**
 * How one attempt ended.
 *
 * `success` and `error` are results of the handler. `init-error` means that its module could not be loaded. With
 * `timeout`, `crash` and `out-of-memory`, the process ended without a result.
 */
export type InvocationOutcome = 'success' | 'error' | 'init-error' | 'timeout' | 'crash' | 'out-of-memory';

/** Why a destination receives the record of an event. */
export type DestinationCondition = 'Success' | 'RetriesExhausted' | 'EventAgeExceeded';

/** How a function is invoked. An `Event` is asynchronous: it is queued, retried and reported to destinations. */
export type InvocationType = 'Event' | 'RequestResponse';

/** The record of one finished attempt to run a function. */
export interface InvocationRecord {
  readonly functionName: string;

  /** The ARN, with the version or alias that was invoked. */
  readonly functionArn: string;

  /** The request ID, which is the same for all attempts of one event. */
  readonly requestId: string;

  readonly invocationType: InvocationType;

  /** 1 for the first attempt. */
  readonly attempt: number;

  readonly outcome: InvocationOutcome;

  /** Lambda's error type, such as `Sandbox.Timedout`. It is undefined after a success. */
  readonly errorType?: string;

  /** What the handler returned, or Lambda's description of the error. */
  readonly payload: unknown;

  /** The time from the start of the invocation until the environment was free, excluding a successful cold start. */
  readonly durationMs: number;

  /** Whether the attempt had to start its execution environment. */
  readonly coldStart: boolean;

  /** Identifies the execution environment. Invocations that shared one have the same value. */
  readonly logStreamName: string;
}

/** The result of a synchronous invocation. */
export interface InvocationResult {
  /** What the handler returned, or Lambda's description of the error. */
  readonly payload: unknown;

  /** `Unhandled` when the function failed, as in the `X-Amz-Function-Error` header. */
  readonly functionError?: 'Unhandled';

  /** The lines that the invocation wrote. */
  readonly logs: readonly LogLine[];
}

/** One line that a function wrote. */
export interface LogLine {
  readonly time: Date;
  readonly functionName: string;

  /** Identifies the execution environment that wrote the line. */
  readonly logStreamName: string;

  readonly stream: 'stdout' | 'stderr';

  /** The invocation that was running when the line was written. It is undefined during the Init phase. */
  readonly requestId?: string;

  /** The line. A multi-line message that the runtime wrote as one entry keeps its line breaks. */
  readonly message: string;
}

/** Generates a log stream name as Lambda does: `2026/01/31/[$LATEST]` followed by a random ID. */
export function newLogStreamName(): string {
  const date = new Date().toISOString().slice(0, 10).replaceAll('-', '/');
  return `${date}/[$LATEST]${randomBytes(16).toString('hex')}`;
}
