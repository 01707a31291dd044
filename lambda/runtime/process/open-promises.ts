/**
 * Names the line of a promise that is still pending: one that a method did not await, or one that a method
 * waits for too long. The runtime does this on a laptop only, because the hooks slow down every promise.
 *
 * @see https://nodejs.org/api/v8.html#promise-hooks
 */
import type { Response } from '../../shared/protocol/response';
import { withSources } from '../../shared/source-map';

/** The watch ends after this many promises, so that it never slows down large work. */
const MOST_PROMISES = 10_000;

/** The function that makes a promise, up to two functions of a library, and their caller. */
const FRAMES = 4;

const LONG_WAIT_SECONDS = 5;

/** Logs a warning that begins with the name of the author's method. */
type Warn = (predicate: string) => void;

/** Where a promise was made. */
interface Origin {
  /** Whether `await` or `then` has made it out of another promise. */
  readonly isDerived: boolean;
  /** Node.js formats it only when it is read. */
  readonly stack?: unknown;
}

/**
 * Runs the work on a request, and warns of promises that stay pending.
 *
 * @param signal ends the watch, because work that was cut off may never end
 */
export async function withPromisesWatched(
  work: () => Promise<Response>,
  signal: AbortSignal,
  warn: Warn,
): Promise<Response> {
  // The real timers, because a unit test may have replaced the global ones.
  const timers = process.getBuiltinModule('timers');
  const pipesOfTheLog = process.getActiveResourcesInfo().filter((name) => name === 'PipeWrap').length;
  const scope = new (process.getBuiltinModule('async_hooks').AsyncLocalStorage)<true>();
  const pending = new Map<Promise<unknown>, Origin>();
  let count = 0;
  const init = (promise: Promise<unknown>, parent?: Promise<unknown>): void => {
    // In a unit test, other code makes promises in the same process.
    if (!scope.getStore()) return;
    count += 1;
    if (count > MOST_PROMISES) end();
    else pending.set(promise, withStack({ isDerived: parent !== undefined }, init));
  };
  const settled = (promise: Promise<unknown>): void => void pending.delete(promise);
  const stop = process.getBuiltinModule('v8').promiseHooks.createHook({ init, settled });
  const timer = timers
    .setTimeout(() => {
      // The timer of the runtime's deadline is always there.
      const isIdle = process.getActiveResourcesInfo().length <= pipesOfTheLog + 1;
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

function warnOfMissingAwait(pending: readonly Origin[], warn: Warn): void {
  // The losers of a race stay pending, and that is no mistake.
  const isRace = (frames: readonly string[]): boolean => /[.](race|any) [(]<anonymous>/.test(frames.join());
  if (pending.map(framesOf).some((frames) => isRace(frames) && authorsPlaceIn(frames))) return;
  // The first frame is the function that returns the promise. Its caller should have awaited it.
  const callers = pending.filter(({ isDerived }) => !isDerived).map((origin) => framesOf(origin).slice(1));
  const oldest = callers.map(authorsPlaceIn).find(Boolean);
  if (oldest) warn(`returned before the promise from ${oldest} had settled: is an await missing?`);
}

function warnOfLongWait(pending: readonly Origin[], isIdle: boolean, warn: Warn): void {
  const newest = pending.map(framesOf).map(authorsPlaceIn).reverse().find(Boolean);
  if (!newest) return;
  const cause = isIdle ? ', but no timer or connection is open: does a promise never call resolve?' : '';
  warn(`has run for ${LONG_WAIT_SECONDS} s, and waits at ${newest}${cause}`);
}

function withStack(origin: Origin, hook: CallableFunction): Origin {
  const { stackTraceLimit } = Error;
  // One more, for the function of Node.js that calls the hooks.
  Error.stackTraceLimit = FRAMES + 1;
  Error.captureStackTrace(origin, hook);
  Error.stackTraceLimit = stackTraceLimit;
  return origin;
}

function framesOf({ stack }: Origin): readonly string[] {
  const [, ...frames] = String(stack).split('\n');
  return frames.filter((frame) => !frame.includes('internal/promise_hooks')).slice(0, FRAMES);
}

/** The first frame in the author's code, as `file:line:column`; undefined for a library's own promise. */
function authorsPlaceIn(frames: readonly string[]): string | undefined {
  for (const frame of frames) {
    // A constructor keeps its promises to itself, and an "async" frame has not made the call.
    if (/^ +at (new (?!Promise )|async )/.test(frame)) return undefined;
    const place = placeIn(withSources(frame));
    // If no source map leads out of the runtime's bundle, the frame may belong to any library in it.
    if (place !== undefined && !/node_modules|^node:/.test(place) && !isInRuntimesFile(place)) return place;
  }
  return undefined;
}

function placeIn(frame = ''): string | undefined {
  return /(?:[(]|at )([^()]+:\d+:\d+)[)]?$/.exec(frame)?.[1];
}

/** Asks the stack for the runtime's file, because an ES module has no `__filename`. */
function isInRuntimesFile(place: string): boolean {
  const [here] = framesOf(withStack({ isDerived: false }, withStack));
  const fileOf = (text = ''): string => text.replace(/:\d+:\d+$/, '');
  return fileOf(place) === fileOf(placeIn(here));
}
