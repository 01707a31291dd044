/** Calls a handler as Lambda's Node.js runtime does, and tells how that ended. */
import { StringDecoder } from 'node:string_decoder';
import { clearTimeout, setTimeout } from 'node:timers';
import { outOfScope, runInScope } from './call-scope';
import { LambdaContext } from './lambda-context';
import { isRecord, jsonOrText } from '../json';
import { LineCutter } from '../line-cutter';

const MS_PER_SECOND = 1000;

/** A function that Lambda can invoke: `(event, context)`, or with the callback of older runtimes. */
export type LambdaFunction = (event: never, context: never, callback: never) => unknown;

export type CallEnd =
  | { readonly kind: 'returned'; readonly value: unknown }
  | { readonly kind: 'threw'; readonly error: unknown }
  | { readonly kind: 'exited'; readonly status: number }
  /** The time was over first. The handler goes on: nothing can end it within this process. */
  | { readonly kind: 'running'; readonly seconds: number };

export interface HandlerCall {
  readonly event: unknown;
  readonly context: LambdaContext;
  /** How long the handler may run. */
  readonly seconds: number;
  /** Settles when an answer arrived: the end of a handler that returns no promise and calls nobody back. */
  readonly answered: Promise<unknown>;
  onLog(entry: LocalLogEntry): void;
}

/** One line that a handler wrote to stdout: a JSON object as it is, any other line as its `message`. */
export type LocalLogEntry = Readonly<Record<string, unknown>>;

/** Never rejects. */
export async function callHandler(handler: LambdaFunction, call: HandlerCall): Promise<CallEnd> {
  const decoder = new StringDecoder('utf8');
  const lines = new LineCutter((line) => {
    const value = jsonOrText(line);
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
    runInScope(scope, async () => settled(handler, call)).then(
      (value) => resolve({ kind: 'returned', value }),
      (error: unknown) => resolve({ kind: 'threw', error }),
    );
  });
  clearTimeout(timer);
  lines.end();
  return end;
}

/**
 * What the handler returned or told back.
 *
 * https://docs.aws.amazon.com/lambda/latest/dg/nodejs-handler.html
 */
async function settled(handler: LambdaFunction, { event, context, answered }: HandlerCall): Promise<unknown> {
  return new Promise((resolve, reject) => {
    const callback = (error?: unknown, result?: unknown) => {
      if (error === undefined || error === null) resolve(result);
      else reject(error);
    };
    const older = { done: callback, fail: reject, succeed: resolve };
    const returned: unknown = Reflect.apply(handler, undefined, [event, { ...context, ...older }, callback]);
    // Without a value at once, the answer is still to come: by a callback, or by a PUT that was begun.
    resolve(returned ?? answered);
  });
}
