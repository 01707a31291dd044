/**
 * Reports the source line of a pending promise that a method did not await, or has been waiting on for too long.
 *
 * The runtime does this only when it runs locally, because the hooks slow down every promise.
 *
 * @see https://nodejs.org/api/v8.html#promise-hooks
 */
import type { HookCallbacks } from 'node:v8';
import { parseNodeFrames } from '../../shared/frames';
import { MISSING_AWAIT } from '../../shared/phrases';
import type { Response } from '../../shared/protocol/response';
import { applySourceMaps } from '../../shared/source-map';

/** Watching stops after this many promises, so that it never slows down a large job. */
const MAX_PROMISES = 10_000;

/** The frames to capture: the function that creates a promise, up to two library functions, and their caller. */
const FRAMES = 4;

const LONG_WAIT_SECONDS = 5;

/** Logs a warning that begins with the name of the handler's method. */
type Warn = (predicate: string) => void;

/** Where a promise was created. */
interface Origin {
  /** Whether `await` or `then` derived the promise from another one. */
  readonly isDerived: boolean;
  /** Node.js formats the stack trace only when it is read. */
  readonly stack?: unknown;
}

/**
 * Runs the work for a request, and warns about promises that stay pending.
 *
 * @param signal stops the watch, because interrupted work may never finish
 */
export async function runWithPromiseWatch(
  work: () => Promise<Response>,
  signal: AbortSignal,
  warn: Warn,
): Promise<Response> {
  // Use the real timers, because a unit test may have replaced the global ones.
  const timers = process.getBuiltinModule('timers');
  const logPipeCount = process.getActiveResourcesInfo().filter((name) => name === 'PipeWrap').length;
  const scope = new (process.getBuiltinModule('async_hooks').AsyncLocalStorage)<true>();
  const pending = new Map<Promise<unknown>, Origin>();
  let count = 0;

  const init = (promise: Promise<unknown>, parent?: Promise<unknown>): void => {
    // In a unit test, unrelated code creates promises in the same process.
    if (!scope.getStore()) return;
    count += 1;
    if (count > MAX_PROMISES) end();
    else pending.set(promise, captureStack({ isDerived: parent !== undefined }, init));
  };

  const settled = (promise: Promise<unknown>): void => void pending.delete(promise);
  const stop = tryCreateHook({ init, settled });
  if (stop === undefined) return work();

  const timer = timers
    .setTimeout(() => {
      // The time may have passed at a breakpoint.
      if (process.getBuiltinModule('inspector').url() !== undefined) return;
      // The timer for the runtime's deadline is always active.
      const isIdle = process.getActiveResourcesInfo().length <= logPipeCount + 1;
      warnOfLongWait([...pending.values()], isIdle, warn);
    }, LONG_WAIT_SECONDS * 1000)
    .unref();

  const end = (): void => {
    stop();
    scope.disable();
    pending.clear();
    timers.clearTimeout(timer);
  };
  signal.addEventListener('abort', end);

  try {
    const response = await scope.run(true, work);
    if (response.Status !== 'FAILED') warnOfMissingAwait([...pending.values()], warn);
    return response;
  } finally {
    end();
  }
}

/** Bun has no promise hooks, so there is nothing to watch. */
function tryCreateHook(callbacks: HookCallbacks): CallableFunction | undefined {
  try {
    return process.getBuiltinModule('v8').promiseHooks.createHook(callbacks);
  } catch {
    return undefined;
  }
}

function warnOfMissingAwait(pending: readonly Origin[], warn: Warn): void {
  // The losers of a race stay pending, which is not a mistake.
  const isRace = (frames: readonly string[]): boolean => /[.](race|any) [(]<anonymous>/.test(frames.join());
  if (pending.map(listFrames).some((frames) => isRace(frames) && findHandlerLocation(frames))) return;
  // The first frame is the function that returns the promise. Its caller should have awaited it.
  const callers = pending.filter(({ isDerived }) => !isDerived).map((origin) => listFrames(origin).slice(1));
  const oldest = callers.map(findHandlerLocation).find(Boolean);
  if (oldest) warn(`returned before the promise from ${oldest} had settled. ${MISSING_AWAIT}`);
}

function warnOfLongWait(pending: readonly Origin[], isIdle: boolean, warn: Warn): void {
  const newest = pending.map(listFrames).map(findHandlerLocation).reverse().find(Boolean);
  if (!newest) return;
  const hint = isIdle
    ? ' No timer or connection is open, so the promise may never settle. Is a call to resolve missing?'
    : '';
  warn(`has been running for ${LONG_WAIT_SECONDS} s and is waiting at ${newest}.${hint}`);
}

function captureStack(origin: Origin, hook: CallableFunction): Origin {
  const { stackTraceLimit } = Error;
  // The extra frame is the Node.js function that calls the hooks.
  Error.stackTraceLimit = FRAMES + 1;
  Error.captureStackTrace(origin, hook);
  Error.stackTraceLimit = stackTraceLimit;
  return origin;
}

function listFrames({ stack }: Origin): readonly string[] {
  const [, ...frames] = String(stack).split('\n');
  return frames.filter((frame) => !frame.includes('internal/promise_hooks')).slice(0, FRAMES);
}

/** Finds the first frame in the handler's own code, as `file:line:column`. Undefined for a library's own promise. */
function findHandlerLocation(frames: readonly string[]): string | undefined {
  for (const frame of frames) {
    // A constructor's promises are internal to it, and an "async" frame is not the caller.
    if (/^ +at (new (?!Promise )|async )/.test(frame)) return undefined;
    const location = parseLocation(applySourceMaps(frame));
    // Without a source map, a frame in the runtime's bundle may belong to any bundled library.
    if (location !== undefined && !/node_modules|^node:/.test(location) && !isInRuntimeFile(location)) return location;
  }
  return undefined;
}

function parseLocation(line = ''): string | undefined {
  const [frame] = parseNodeFrames(line);
  // Evaluated code has no file, but another frame in parentheses.
  return frame === undefined || /[()]/.test(frame.file) ? undefined : `${frame.file}:${frame.position}`;
}

/** Finds the runtime's file in a stack trace, because an ES module has no `__filename`. */
function isInRuntimeFile(location: string): boolean {
  const [here] = listFrames(captureStack({ isDerived: false }, captureStack));
  const stripPosition = (position = ''): string => position.replace(/:\d+:\d+$/, '');
  return stripPosition(location) === stripPosition(parseLocation(here));
}
