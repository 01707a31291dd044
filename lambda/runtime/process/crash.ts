/**
 * Detects uncaught exceptions and calls to `process.exit` while a request is being handled.
 *
 * The runtime first responds to the request. It then ends the process, because the process may be in any state.
 */
import { ENDED_ERROR } from '../../../src/wire';
import { toRecord } from '../../shared/values';

const REJECTION = 'unhandledRejection';

export const PROCESS_ENDED =
  'The runtime is ending the process, because the handler crashed or kept running after the response.';

export interface CrashWatch {
  /** Rejects with the first crash. */
  readonly crashed: Promise<never>;
  hasCrashed(): boolean;
  end(): void;
}

/**
 * Without a listener, Node.js would end the process before the runtime could respond.
 *
 * @param onRejection receives the error of an unhandled rejection, before Lambda ends the process because of it
 */
export function watchForCrash(onRejection: (error: unknown) => void): CrashWatch {
  let hasCrashed = false;
  let reject: (error: unknown) => void = () => {};
  const crashed = new Promise<never>((_resolve, rejectCrashed) => {
    reject = rejectCrashed;
  });
  // If the response has already been sent, nothing awaits this promise.
  crashed.catch(() => {});

  const listener = (error: unknown): void => {
    hasCrashed = true;
    reject(error);
  };
  process.on('uncaughtException', listener);

  const { exit } = process;
  // In Lambda, the process belongs to the function. Elsewhere it may belong to a test runner.
  if (process.env.AWS_LAMBDA_RUNTIME_API) {
    // After an unhandled rejection, Lambda's own listener ends the process, and the responder responds. Our listener
    // only logs. On its own it would hide the rejection, because Node.js treats a rejection with a listener as handled.
    if (process.listenerCount(REJECTION) > 0) process.prependOnceListener(REJECTION, onRejection);
    process.exit = (code) => {
      if (hasCrashed) return exit.call(process, code);

      const status = Number(code ?? process.exitCode ?? 0);
      const error = new Error(
        `The handler called process.exit with exit status ${status}. Return or throw instead of ending the process.`,
      );
      listener(error);
      throw error;
    };
  }

  const end = (): void => {
    process.off('uncaughtException', listener);
    process.off(REJECTION, onRejection);
    process.exit = exit;
  };
  return { crashed, hasCrashed: () => hasCrashed, end };
}

/** The timeout for the call to Lambda's Runtime API. It is generous, because the response is lost if the call fails. */
const REPORT_MS = 3_000;

/**
 * Ends the process, so that code that is still running cannot interfere with another request.
 *
 * It first reports the invocation's result to Lambda as an error, as Lambda's own runtime does after an uncaught
 * exception. The invocation record therefore carries the result to the responder. Outside Lambda, this function does
 * nothing.
 *
 * @param result what the invocation would have returned
 * @see https://docs.aws.amazon.com/lambda/latest/dg/runtimes-api.html
 */
export async function endProcess(result: object, lambdaContext: unknown): Promise<void> {
  const { AWS_LAMBDA_RUNTIME_API: api } = process.env;
  if (!api) return;

  const { awsRequestId } = toRecord(lambdaContext);
  await fetch(`http://${api}/2018-06-01/runtime/invocation/${String(awsRequestId)}/error`, {
    method: 'POST',
    headers: { 'content-type': 'application/json' },
    body: JSON.stringify({ errorType: ENDED_ERROR, errorMessage: PROCESS_ENDED, ...result }),
    signal: AbortSignal.timeout(REPORT_MS),
  }).catch(() => {});

  // The callback runs once the log has been flushed.
  await new Promise(() => void process.stdout.write('', () => process.exit(1)));
}
