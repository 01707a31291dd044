/**
 * Intercepts stdout and `process.exit` while a handler runs. In Lambda the handler has its own process, but here it
 * shares the test runner's.
 *
 * Calls may overlap, so each is identified by its asynchronous context. Code outside any call is not affected.
 */
import { AsyncLocalStorage } from 'node:async_hooks';
import { setImmediate } from 'node:timers';

export interface CallScope {
  /** Called instead of writing to stdout. */
  onOutput(chunk: Buffer): void;
  /** Called instead of exiting the process. */
  onExit(status: number): void;
}

/** Thrown by `process.exit`, because the code after that call must not run. */
class ExitCalled extends Error {
  public override readonly name = 'ExitCalled';
}

type Done = (error?: Error | null) => void;

const scopes = new AsyncLocalStorage<CallScope | undefined>();
/** The wrappers that this module has installed, so that none is wrapped again. */
const ours = new WeakSet<object>();
let hasContexts: boolean | undefined;
let runningCalls = 0;
let unguardStdout: () => void = () => undefined;

/** Runs `call`, and sends its output to the scope until its result has settled. */
export async function runInScope(scope: CallScope, call: () => unknown): Promise<unknown> {
  guardExit();
  if (runningCalls === 0) unguardStdout = guardStdout();
  runningCalls += 1;

  try {
    return await enter(scope, call);
  } finally {
    runningCalls -= 1;
    if (runningCalls === 0) unguardStdout();
  }
}

/** Runs `work` outside any call, so that its output is printed. */
export function outOfScope(work: () => void): void {
  enter(undefined, work);
}

function enter(scope: CallScope | undefined, work: () => unknown): unknown {
  return hasAsyncContexts() ? scopes.run(scope, work) : work();
}

export function hasAsyncContexts(): boolean {
  hasContexts ??= canTrackContexts();
  return hasContexts;
}

/** Before Node.js 24, `AsyncLocalStorage` needs V8's promise hooks. A handler can run without it. */
function canTrackContexts(): boolean {
  try {
    return scopes.run({ onOutput: () => undefined, onExit: () => undefined }, () => true);
  } catch {
    process.emitWarning(
      "AsyncLocalStorage does not work here, so a handler's logs and process.exit are not captured, and it can call AWS.",
    );
    return false;
  }
}

/** The guard is never removed, because an abandoned handler may still call `process.exit` later. */
function guardExit(): void {
  if (ours.has(process.exit)) return;

  const exit = process.exit.bind(process);
  process.exit = (...given) => {
    const scope = scopes.getStore();
    // Unlike `exit()`, `exit(undefined)` resets `process.exitCode`.
    if (scope === undefined) return exit(...given);

    const status = Number(given[0] ?? process.exitCode ?? 0);
    scope.onExit(status);
    throw new ExitCalled(`the process would have ended with exit status ${status}`);
  };
  ours.add(process.exit);
}

/** @returns a function that removes the guard, because the stream outlives the test file */
function guardStdout(): () => void {
  const { stdout } = process;
  const before = Object.getOwnPropertyDescriptor(stdout, 'write');
  const write = stdout.write.bind(stdout);

  const guarded = (chunk: string | Uint8Array, second?: BufferEncoding | Done, third?: Done): boolean => {
    const [encoding, whenDone] = typeof second === 'function' ? [undefined, second] : [second, third];
    const scope = scopes.getStore();
    if (scope === undefined) return write(chunk, encoding, whenDone);

    scope.onOutput(typeof chunk === 'string' ? Buffer.from(chunk, encoding) : Buffer.from(chunk));
    if (whenDone !== undefined) setImmediate(callBack, whenDone);
    return true;
  };

  stdout.write = guarded;
  return () => {
    if (stdout.write !== guarded) return;
    if (before === undefined) Reflect.deleteProperty(stdout, 'write');
    else Object.defineProperty(stdout, 'write', before);
  };
}

/** Handlers often call `process.exit` in this callback, where no caller would catch `ExitCalled`. */
function callBack(whenDone: Done): void {
  try {
    whenDone();
  } catch (error) {
    if (!(error instanceof ExitCalled)) throw error;
  }
}
