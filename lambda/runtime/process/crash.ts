/**
 * Errors that nobody caught, and calls of `process.exit`, while a request is worked on.
 *
 * The runtime first answers the request. Then it ends the process, because the process may be in any state.
 */
import { ENDED_ERROR } from '../../../src/wire';
import { toRecord } from '../../shared/values';

const REJECTION = 'unhandledRejection';

export interface CrashWatch {
  /** Rejects with the first such error. */
  readonly crashed: Promise<never>;
  hasCrashed(): boolean;
  end(): void;
}

/**
 * Without a listener, Node.js would end the process before the request is answered.
 *
 * @param onRejection gets the error of a promise that nobody awaited, before Lambda ends the process for it
 */
export function watchForCrash(onRejection: (error: unknown) => void): CrashWatch {
  let hasCrashed = false;
  let reject: (error: unknown) => void = () => {};
  const crashed = new Promise<never>((_resolve, rejectCrashed) => {
    reject = rejectCrashed;
  });
  // The request may be answered already, so that nobody waits for this promise.
  crashed.catch(() => {});
  const listener = (error: unknown): void => {
    hasCrashed = true;
    reject(error);
  };
  process.on('uncaughtException', listener);
  const { exit } = process;
  // In Lambda, the process belongs to the function. Elsewhere it may be that of a test runner.
  if (process.env.AWS_LAMBDA_RUNTIME_API) {
    // After an unhandled rejection, Lambda's own listener ends the process, and the responder answers. Ours
    // only logs. Alone it would hide the rejection, because Node.js takes it for handled if anybody listens.
    if (process.listenerCount(REJECTION) > 0) process.prependOnceListener(REJECTION, onRejection);
    process.exit = (code) => {
      if (hasCrashed) return exit.call(process, code);
      const status = Number(code ?? process.exitCode ?? 0);
      const how = `with exit status ${status}: a call of process.exit`;
      const error = new Error(`the process ended before it answered, ${how}`);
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

/** Time-out of the call to Lambda's local API. It is long, because the answer is lost if the call fails. */
const REPORT_MS = 3_000;

/**
 * Ends the process, so that code that goes on cannot disturb another request.
 *
 * First it tells Lambda the result of the invocation, in the form of an error, as Lambda's own runtime does
 * after an error that nobody caught. So the record for the responder holds the result. Outside of Lambda it
 * does nothing.
 *
 * @param result what the invocation would have returned
 * @see https://docs.aws.amazon.com/lambda/latest/dg/runtimes-api.html
 */
export async function endProcess(result: object, lambdaContext: unknown): Promise<void> {
  const { AWS_LAMBDA_RUNTIME_API: api } = process.env;
  if (!api) return;
  const { awsRequestId } = toRecord(lambdaContext);
  const errorMessage = 'the handler went on after its answer, or something crashed';
  await fetch(`http://${api}/2018-06-01/runtime/invocation/${String(awsRequestId)}/error`, {
    method: 'POST',
    headers: { 'content-type': 'application/json' },
    body: JSON.stringify({ errorType: ENDED_ERROR, errorMessage, ...result }),
    signal: AbortSignal.timeout(REPORT_MS),
  }).catch(() => {});
  // The callback runs when the log is written.
  await new Promise(() => void process.stdout.write('', () => process.exit(1)));
}
