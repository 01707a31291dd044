/**
 * Turns how an execution environment ended an event into what Lambda reports of it, in its own words.
 *
 * @see https://docs.aws.amazon.com/lambda/latest/dg/troubleshooting-invocation.html
 */
import { AttemptEnd, PhaseEnd } from './execution-environment';
import { ProcessExit } from './function-process';
import { InvocationOutcome, InvocationRecord } from './invocation';
import { MAX_RESPONSE_PAYLOAD_BYTES } from './runtime-api';
import { isRecord, jsonOrText, unreachable } from '../json';

/** What became of one attempt. */
export type AttemptResult = Pick<InvocationRecord, 'outcome' | 'payload' | 'errorType'>;

/** An answer stands, even if the process ended after it. */
export function attemptResult(requestId: string, timeoutSeconds: number, { end, answer }: AttemptEnd): AttemptResult {
  switch (answer?.kind) {
    case 'response':
      return { outcome: 'success', payload: jsonOrText(answer.body) };
    case 'error':
      return reported('error', answer.body);
    case 'too-large':
      return failed(
        'error',
        'Function.ResponseSizeTooLarge',
        `Response payload size exceeded maximum allowed payload size (${MAX_RESPONSE_PAYLOAD_BYTES} bytes).`,
      );
    case undefined:
      return phaseResult(requestId, timeoutSeconds, end);
    default:
      return unreachable(answer);
  }
}

/** An attempt that ended without an answer, or whose handler could not be loaded. */
function phaseResult(requestId: string, timeoutSeconds: number, end: PhaseEnd): AttemptResult {
  const error = `RequestId: ${requestId} Error: `;
  const timeout = `Task timed out after ${timeoutSeconds.toFixed(2)} seconds`;
  switch (end.kind) {
    case 'init-error':
      return reported('init-error', end.body);
    case 'not-started':
      return failed('init-error', 'Runtime.InvalidEntrypoint', error + end.reason);
    case 'exit':
      return failed('crash', 'Runtime.ExitError', error + exitReason(end.exit));
    case 'memory':
      return failed('out-of-memory', 'Runtime.OutOfMemory', error + exitReason(end.exit));
    case 'deadline':
      return failed('timeout', 'Sandbox.Timedout', error + timeout);
    // A runtime that asks for the next event has, by Lambda's reckoning, dealt with this one: it answers nothing.
    case 'next':
      return { outcome: 'success', payload: null };
    default:
      return unreachable(end);
  }
}

function failed(outcome: InvocationOutcome, errorType: string, errorMessage: string): AttemptResult {
  return { outcome, payload: { errorType, errorMessage }, errorType };
}

/** An error in the runtime's own words. */
function reported(outcome: InvocationOutcome, body: string): AttemptResult {
  const payload = jsonOrText(body);
  const { errorType } = isRecord(payload) ? payload : {};
  return { outcome, payload, errorType: typeof errorType === 'string' ? errorType : 'Runtime.Unknown' };
}

/** Names of signals as the service prints them. */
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

function exitReason({ status, signal }: ProcessExit): string {
  if (signal !== null) return `Runtime exited with error: signal: ${SIGNAL_NAMES[signal] ?? signal}`;
  if (status === 0) return 'Runtime exited without providing a reason';
  return `Runtime exited with error: exit status ${status}`;
}
