/**
 * Keeps the process alive after a crash during a request, so that the runtime can respond. It then ends the process
 * itself (../request/end-process.ts), because the process may be in any state.
 *
 * | state       | when                                         | an uncaught error                   | `process.exit`         |
 * |-------------|----------------------------------------------|-------------------------------------|------------------------|
 * | `healthy`   | until the first crash                        | is a crash. Other listeners hear it | is a crash, and throws |
 * | `notifying` | while listeners hear the first exception     | is dropped                          | does nothing           |
 * | `crashed`   | afterwards                                   | is dropped                          | throws                 |
 *
 * An unhandled rejection is a crash wherever it would end the process: if it has Lambda's listener, or none.
 *
 * @see https://nodejs.org/api/process.html#event-uncaughtexception
 */
import { interceptExit } from './exit';
import { replaceLambdaListener } from './lambda-listeners';

const EXCEPTION = 'uncaughtException';
/** Node.js emits this just before `EXCEPTION`. */
const BEFORE_EXCEPTION = 'uncaughtExceptionMonitor';
const REJECTION = 'unhandledRejection';

export class CrashWatch {
  /** Rejects with the first crash. */
  readonly crashed: Promise<never>;
  #state: 'healthy' | 'notifying' | 'crashed' = 'healthy';
  #reject?: (error: unknown) => void;
  /** Each undoes one change to the process. */
  readonly #undoSteps: Array<(() => void) | undefined> = [];

  /** @param onTolerated receives the first unhandled rejection that is left to the author's own listener */
  constructor(onTolerated: (error: unknown) => void) {
    this.crashed = new Promise<never>((_resolve, reject) => {
      this.#reject = reject;
    });
    // A crash may come before anything awaits this promise.
    this.crashed.catch(() => {});

    process.on(EXCEPTION, this.#recordCrash);
    this.#undoSteps.push(() => process.off(EXCEPTION, this.#recordCrash));
    if (!ownsProcess()) return;

    this.#watchExceptions();
    this.#watchRejections(onTolerated);
    this.#undoSteps.push(interceptExit(this.#preventExit));
  }

  hasCrashed(): boolean {
    return this.#state !== 'healthy';
  }

  end(): void {
    for (const undo of this.#undoSteps.splice(0)) undo?.();
  }

  #watchExceptions(): void {
    this.#undoSteps.push(replaceLambdaListener(EXCEPTION, () => {}));

    process.prependListener(BEFORE_EXCEPTION, this.#notifyListeners);
    this.#undoSteps.push(() => process.off(BEFORE_EXCEPTION, this.#notifyListeners));
  }

  #watchRejections(onTolerated: (error: unknown) => void): void {
    const restore = replaceLambdaListener(REJECTION, this.#recordCrash);
    this.#undoSteps.push(restore);
    // Without any listener, Node.js raises a rejection as an uncaught exception.
    if (restore !== undefined || process.listenerCount(REJECTION) === 0) return;

    process.prependOnceListener(REJECTION, onTolerated);
    this.#undoSteps.push(() => process.off(REJECTION, onTolerated));
  }

  readonly #recordCrash = (error: unknown): void => {
    this.#state = 'crashed';
    this.#reject?.(error);
    if (!ownsProcess()) return;

    // Other listeners hear no later error, because their own `process.exit` would cause one after another.
    for (const event of [BEFORE_EXCEPTION, EXCEPTION, REJECTION]) process.removeAllListeners(event);
    for (const event of [EXCEPTION, REJECTION]) process.on(event, this.#recordCrash);
  };

  /** Calls the other listeners in place of Node.js, which would end the process if one of them threw. */
  readonly #notifyListeners = (error: Error, origin: NodeJS.UncaughtExceptionOrigin): void => {
    // A domain handles this error, so Node.js does not emit `EXCEPTION`.
    if (process.hasUncaughtExceptionCaptureCallback()) return;

    const others = process.listeners(EXCEPTION).filter((listener) => listener !== this.#recordCrash);
    this.#recordCrash(error);
    // This lasts until Node.js has called the remaining monitors, and then `#recordCrash` for `EXCEPTION`.
    this.#state = 'notifying';

    for (const listener of others) {
      try {
        listener.call(process, error, origin);
      } catch {
        // Some libraries rethrow the error, which is already recorded.
      }
    }
  };

  /** Throws where it can, because the code after `process.exit` does not expect to run. */
  readonly #preventExit = (code?: number | string | null): void => {
    if (this.#state === 'notifying') return;

    const status = Number(code ?? process.exitCode ?? 0);
    const error = new Error(
      `The handler called process.exit with exit status ${status}. Return or throw instead of ending the process.`,
    );
    this.#recordCrash(error);
    throw error;
  };
}

/** Lets Node.js report unhandled rejections, which it does only when no callback of a promise is left to run. */
export async function flushRejections(): Promise<void> {
  if (ownsProcess()) await new Promise((resolve) => void setImmediate(resolve));
}

/** Outside Lambda, the process may belong to a test runner, with its own listeners and fake timers. */
export function ownsProcess(): boolean {
  return Boolean(process.env.AWS_LAMBDA_RUNTIME_API);
}
