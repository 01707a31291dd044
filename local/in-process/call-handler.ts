/** Calls a handler as Lambda's Node.js runtime does, and reports how the call ended. */
import { StringDecoder } from 'node:string_decoder';
import { clearTimeout, setTimeout } from 'node:timers';
import { outOfScope, runInScope } from './call-scope';
import { LambdaContext } from './lambda-context';
import { isPlain } from '../../src/contract/values';
import { isRecord, tryParseJson } from '../shared/json';
import { LineSplitter } from '../shared/line-splitter';

const MS_PER_SECOND = 1000;

/** A function that Lambda can invoke. It takes `(event, context)` and, in older runtimes, a callback. */
export type LambdaFunction = (event: never, context: never, callback: never) => unknown;

export type CallEnd =
  | { readonly kind: 'returned'; readonly value: unknown }
  | { readonly kind: 'threw'; readonly error: unknown }
  | { readonly kind: 'exited'; readonly status: number }
  /** The timeout expired first. The handler keeps running, because nothing can stop it within this process. */
  | { readonly kind: 'running'; readonly seconds: number };

export interface HandlerCall {
  readonly event: unknown;
  readonly context: LambdaContext;
  /** How long the handler may run. */
  readonly seconds: number;
  /**
   * Resolves when a response arrives. This ends the call if the handler neither returns a promise nor calls back.
   * Without it, the call then waits for the callback.
   */
  readonly responded?: Promise<unknown>;
  onLog(entry: LocalLogEntry): void;
}

/** One line that a handler wrote to stdout. A JSON object is parsed, and any other line becomes the `message`. */
export type LocalLogEntry = Readonly<Record<string, unknown>>;

/** Never rejects. */
export async function callHandler(handler: LambdaFunction, call: HandlerCall): Promise<CallEnd> {
  const decoder = new StringDecoder('utf8');
  const lines = new LineSplitter((line) => {
    const value = tryParseJson(line);
    if (line.trim() !== '') outOfScope(() => call.onLog(isRecord(value) ? value : { message: line }));
  });

  let timer: NodeJS.Timeout | undefined;
  const end = await new Promise<CallEnd>((resolve) => {
    const { seconds } = call;
    // An abandoned handler must not keep a test runner alive.
    timer = setTimeout(() => resolve({ kind: 'running', seconds }), seconds * MS_PER_SECOND).unref();

    const scope = {
      onOutput: (chunk: Buffer) => lines.add(decoder.write(chunk)),
      onExit: (status: number) => resolve({ kind: 'exited', status }),
    };
    runInScope(scope, async () => awaitResult(handler, call)).then(
      (value) => resolve({ kind: 'returned', value }),
      (error: unknown) => resolve({ kind: 'threw', error }),
    );
  });

  clearTimeout(timer);
  lines.end();
  return end;
}

/**
 * Resolves with the value that the handler returns or passes to its callback.
 *
 * https://docs.aws.amazon.com/lambda/latest/dg/nodejs-handler.html
 */
async function awaitResult(handler: LambdaFunction, { event, context, responded }: HandlerCall): Promise<unknown> {
  return new Promise((resolve, reject) => {
    const callback = (error?: unknown, result?: unknown) => {
      if (error === undefined || error === null) resolve(result);
      else reject(error);
    };

    const older = { done: callback, fail: reject, succeed: resolve };
    const returned: unknown = Reflect.apply(handler, undefined, [event, { ...context, ...older }, callback]);
    // Without a result, the handler will still respond, through the callback or a PUT that is in flight.
    const result = isResult(returned) ? returned : responded;
    if (result !== undefined) resolve(result);
  });
}

/** A handler with callbacks may return its timer or its HTTP request, which Lambda ignores. */
function isResult(returned: unknown): boolean {
  if (!isRecord(returned)) return returned !== undefined && returned !== null;
  return typeof returned.then === 'function' || isPlain(returned);
}
