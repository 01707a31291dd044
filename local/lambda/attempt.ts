/**
 * Converts the end of an attempt into the result that Lambda reports, in Lambda's own wording.
 *
 * @see https://docs.aws.amazon.com/lambda/latest/dg/troubleshooting-invocation.html
 */
import { AttemptEnd, PhaseEnd } from './execution-environment';
import { ProcessExit } from './function-process';
import { InvocationOutcome, InvocationRecord } from './invocation';
import { MAX_RESPONSE_PAYLOAD_BYTES, RuntimeInvocation } from './runtime-api';
import { isRecord, tryParseJson, unreachable } from '../shared/json';

/** One event to run. */
export type Attempt = Pick<RuntimeInvocation, 'requestId' | 'invokedFunctionArn' | 'payload'>;

/** The result of one attempt. */
export type AttemptResult = Pick<InvocationRecord, 'outcome' | 'payload' | 'errorType'>;

/** The result of one attempt, with its duration and execution environment. */
export type AttemptReport = AttemptResult & Pick<InvocationRecord, 'durationMs' | 'coldStart' | 'logStreamName'>;

/** The runtime's response takes precedence, even if the process exited after sending it. */
export function toAttemptResult(
  requestId: string,
  timeoutSeconds: number,
  { end, response }: AttemptEnd,
): AttemptResult {
  switch (response?.kind) {
    case 'response':
      return { outcome: 'success', payload: tryParseJson(response.body) };
    case 'error':
      return reported('error', response.body);
    case 'too-large':
      return failed(
        'error',
        'Function.ResponseSizeTooLarge',
        `Response payload size exceeded maximum allowed payload size (${MAX_RESPONSE_PAYLOAD_BYTES} bytes).`,
      );
    case undefined:
      return toPhaseResult(requestId, timeoutSeconds, end);
    default:
      return unreachable(response);
  }
}

/** Returns the result of an attempt that ended without a response, or whose handler could not be loaded. */
function toPhaseResult(requestId: string, timeoutSeconds: number, end: PhaseEnd): AttemptResult {
  const error = `RequestId: ${requestId} Error: `;
  const timeout = `Task timed out after ${timeoutSeconds.toFixed(2)} seconds`;

  switch (end.kind) {
    case 'init-error':
      return reported('init-error', end.body);
    case 'not-started':
      return failed('init-error', 'Runtime.InvalidEntrypoint', error + end.reason);
    case 'exit':
      return failed('crash', 'Runtime.ExitError', error + describeExit(end.exit));
    case 'memory':
      return failed('out-of-memory', 'Runtime.OutOfMemory', error + describeExit(end.exit));
    case 'deadline':
      return failed('timeout', 'Sandbox.Timedout', error + timeout);
    // If the runtime asks for the next event, Lambda considers this one handled, with a null result.
    case 'next':
      return { outcome: 'success', payload: null };
    default:
      return unreachable(end);
  }
}

function failed(outcome: InvocationOutcome, errorType: string, errorMessage: string): AttemptResult {
  return { outcome, payload: { errorType, errorMessage }, errorType };
}

/** Wraps an error that the runtime reported. */
function reported(outcome: InvocationOutcome, body: string): AttemptResult {
  const payload = tryParseJson(body);
  const { errorType } = isRecord(payload) ? payload : {};
  return { outcome, payload, errorType: typeof errorType === 'string' ? errorType : 'Runtime.Unknown' };
}

/** The names of signals, as Lambda prints them. */
const SIGNAL_NAMES: Partial<Record<NodeJS.Signals, string>> = {
  SIGABRT: 'aborted',
  SIGBUS: 'bus error',
  SIGFPE: 'floating point exception',
  SIGILL: 'illegal instruction',
  SIGINT: 'interrupt',
  SIGKILL: 'killed',
  SIGPIPE: 'broken pipe',
  SIGSEGV: 'segmentation fault',
  SIGTERM: 'terminated',
  SIGTRAP: 'trace/breakpoint trap',
};

function describeExit({ status, signal }: ProcessExit): string {
  if (signal !== null) return `Runtime exited with error: signal: ${SIGNAL_NAMES[signal] ?? signal}`;
  if (status === 0) return 'Runtime exited without providing a reason';
  return `Runtime exited with error: exit status ${status}`;
}
