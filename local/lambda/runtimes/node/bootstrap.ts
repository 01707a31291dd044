/**
 * A runtime for Node.js functions, which the local Lambda host starts in a child process. It loads the handler and runs
 * one event at a time. It behaves like Lambda's own runtime, and has no special cases for running locally.
 *
 * It imports only Node.js modules, because it is passed to `node -e` when the package runs from TypeScript sources.
 *
 * @see https://docs.aws.amazon.com/lambda/latest/dg/runtimes-custom.html
 * @see https://docs.aws.amazon.com/lambda/latest/dg/nodejs-handler.html
 */
import { once } from 'node:events';
import { existsSync, readFileSync, realpathSync } from 'node:fs';
import { Agent, IncomingHttpHeaders, request as httpRequest } from 'node:http';
import { createRequire } from 'node:module';
import { basename, dirname, join, resolve as resolvePath } from 'node:path';
import { text as readBody } from 'node:stream/consumers';
import { pathToFileURL } from 'node:url';
import { format } from 'node:util';
import { compileFunction } from 'node:vm';

type Handler = (event: unknown, context: object, callback?: Callback) => unknown;
type Context = ReturnType<typeof createContext>;
type Callback = (error: unknown, result?: unknown) => void;
interface Reply {
  readonly headers: IncomingHttpHeaders;
  readonly body: string;
}

/** The exit statuses of Lambda's runtimes after an uncaught error. */
const EXIT_UNHANDLED_REJECTION = 128;
const EXIT_UNCAUGHT_EXCEPTION = 129;

const API = `http://${process.env.AWS_LAMBDA_RUNTIME_API}/2018-06-01/runtime`;
const agent = new Agent({ keepAlive: true, maxSockets: 1 });
let currentRequestId: string | undefined;

class RuntimeFault extends Error {
  public constructor(name: string, message: string, stack?: string) {
    super(message);
    this.name = name;
    if (stack !== undefined) this.stack = stack;
  }
}

/** Calls the Runtime API, with POST if there is a body. */
async function call(path: string, body?: string): Promise<Reply> {
  const request = httpRequest(`${API}${path}`, { agent, method: body === undefined ? 'GET' : 'POST' });
  const [response] = await once(request.end(body), 'response');
  return { headers: response.headers, body: await readBody(response) };
}

/** Writes each message as one line, so that it becomes one log event. */
function patchConsole(): void {
  const write =
    (level: string) =>
    (...message: unknown[]): void => {
      const line = `${new Date().toISOString()}\t${currentRequestId ?? '-'}\t${level}\t${format(...message)}`;
      process.stdout.write(`${line.replaceAll('\n', '\r')}\n`);
    };

  console.trace = write('TRACE');
  console.debug = write('DEBUG');
  console.info = console.log = write('INFO');
  console.warn = write('WARN');
  console.error = write('ERROR');
}

/** Describes any thrown value in Lambda's format. */
function describe(error: unknown): { errorType: string; errorMessage: string; trace: string[] } {
  try {
    if (!(error instanceof Error)) return { errorType: typeof error, errorMessage: String(error), trace: [] };
    return { errorType: error.name, errorMessage: error.message, trace: error.stack?.split('\n') ?? [] };
  } catch {
    return {
      errorType: 'handled',
      errorMessage:
        'callback called with Error argument, but there was a problem while retrieving one or ' +
        'more of its message, name, and stack',
      trace: [],
    };
  }
}

/**
 * Lambda's log shows more than its response: an error's own fields, such as a database's `code`, or an assigned `cause`.
 *
 * @returns undefined if it is no error, or refers to itself
 * @see https://github.com/aws/aws-lambda-nodejs-runtime-interface-client
 */
function formatForLog(error: unknown): string | undefined {
  const expand = (_key: string, value: unknown): unknown => {
    if (!(value instanceof Error)) return value;
    const fields: object = value;
    return { errorType: value.name, errorMessage: value.message, ...fields, stack: value.stack?.split('\n') };
  };

  try {
    return error instanceof Error ? JSON.stringify(error, expand) : undefined;
  } catch {
    return undefined;
  }
}

/** Logs the error, and reports to Lambda that the current phase has failed. */
async function report(label: string, error: unknown): Promise<void> {
  const description = JSON.stringify(describe(error));
  console.error(label, `\t${formatForLog(error) ?? description}`);
  await call(currentRequestId ? `/invocation/${currentRequestId}/error` : '/init/error', description);
}

async function importModule(file: string, name: string): Promise<object> {
  try {
    for (const extension of ['', '.js', '.mjs', '.cjs']) {
      if (existsSync(file + extension)) return await loadFile(file + extension);
    }
    return createRequire(file)(name);
  } catch (error) {
    const message = String(error);
    if (error instanceof SyntaxError) throw new RuntimeFault('Runtime.UserCodeSyntaxError', message, error.stack);
    const code = error instanceof Error && 'code' in error ? String(error.code) : '';
    throw code.endsWith('MODULE_NOT_FOUND') ? new RuntimeFault('Runtime.ImportModuleError', message) : error;
  }
}

/** `import` also loads CommonJS, but first scans it for exports, which takes longer than running a large bundle. */
async function loadFile(file: string): Promise<object> {
  if (!isCommonJs(file)) return import(pathToFileURL(file).href);
  const exported: object = createRequire(file)(file);
  return { default: exported, ...exported };
}

/** @see https://nodejs.org/api/packages.html#determining-module-system */
function isCommonJs(file: string): boolean {
  if (!file.endsWith('.js')) return file.endsWith('.cjs');
  try {
    // This throws for the syntax of an ES module, which Node.js may detect.
    compileFunction(readFileSync(file, 'utf8'));
    return findPackageType(dirname(realpathSync(file))) !== 'module';
  } catch {
    return false;
  }
}

function findPackageType(folder: string): unknown {
  const file = join(folder, 'package.json');
  if (existsSync(file)) return member(JSON.parse(readFileSync(file, 'utf8')), 'type');
  return dirname(folder) === folder ? undefined : findPackageType(dirname(folder));
}

function isHandler(value: unknown): value is Handler {
  return typeof value === 'function';
}

function member(value: unknown, path: string): unknown {
  return path
    .split('.')
    .reduce<unknown>(
      (found, key) => (typeof found === 'object' && found !== null ? Reflect.get(found, key) : undefined),
      value,
    );
}

async function loadHandler(root: string, name: string): Promise<Handler> {
  const last = basename(name);
  const [, moduleName, exportName] = /^([^.]*)\.(.*)$/.exec(last) ?? [];
  if (moduleName === undefined || exportName === undefined || name.includes('..')) {
    throw new RuntimeFault('Runtime.MalformedHandlerName', 'Bad handler');
  }

  const folder = join(root, name.slice(0, name.length - last.length));
  const module = await importModule(resolvePath(folder, moduleName), moduleName);
  const handler = member(module, exportName) ?? member(member(module, 'default'), exportName);

  if (!isHandler(handler)) {
    const why = handler === undefined ? 'undefined or not exported' : 'not a function';
    throw new RuntimeFault('Runtime.HandlerNotFound', `${name} is ${why}`);
  }
  if (handler.length > 2 && !HAS_CALLBACKS) {
    throw new RuntimeFault(
      'Runtime.CallbackHandlerDeprecated',
      'ERROR: AWS Lambda has removed support for callback-based function handlers starting with Node.js 24. ' +
        'You need to modify this function to use a supported handler signature to use Node.js 24 or later. ' +
        'For more information see https://docs.aws.amazon.com/lambda/latest/dg/nodejs-handler.html.',
    );
  }
  return handler;
}

/** Runtimes up to nodejs22.x pass a callback to handlers. */
const HAS_CALLBACKS = Number(/nodejs(\d+)\.x$/.exec(process.env.AWS_EXECUTION_ENV ?? '')?.[1]) <= 22;

/** In runtimes that support callbacks, a handler that returns no promise responds through its callback or context. */
function runHandler(handler: Handler, event: unknown, context: Context): Promise<unknown> {
  if (!HAS_CALLBACKS) return Promise.resolve(handler(event, context));

  return new Promise((resolve, reject) => {
    // If the event loop empties before the handler responds, the result is null.
    const ranEmpty = () => resolve(null);
    process.once('beforeExit', ranEmpty);

    const done: Callback = (error, result) => {
      process.removeListener('beforeExit', ranEmpty);
      if (error === null || error === undefined) resolve(result);
      else reject(error);
    };

    const callback: Callback = (error, result) => {
      process.removeListener('beforeExit', ranEmpty);
      if (context.callbackWaitsForEmptyEventLoop) process.once('beforeExit', () => done(error, result));
      else setImmediate(() => done(error, result));
    };

    const succeed = (result: unknown) => done(null, result);
    const fail = (error: unknown = 'handled') => done(error);
    const returned = handler(event, Object.assign(context, { done, succeed, fail }), callback);
    if (returned instanceof Promise) {
      process.removeListener('beforeExit', ranEmpty);
      returned.then(resolve, reject);
    }
  });
}

function createContext(headers: IncomingHttpHeaders, requestId: string) {
  const deadlineMs = Number(headers['lambda-runtime-deadline-ms']);
  return {
    callbackWaitsForEmptyEventLoop: true,
    functionName: process.env.AWS_LAMBDA_FUNCTION_NAME,
    functionVersion: process.env.AWS_LAMBDA_FUNCTION_VERSION,
    memoryLimitInMB: process.env.AWS_LAMBDA_FUNCTION_MEMORY_SIZE,
    logGroupName: process.env.AWS_LAMBDA_LOG_GROUP_NAME,
    logStreamName: process.env.AWS_LAMBDA_LOG_STREAM_NAME,
    invokedFunctionArn: headers['lambda-runtime-invoked-function-arn'],
    awsRequestId: requestId,
    getRemainingTimeInMillis: () => deadlineMs - Date.now(),
  };
}

async function invokeOnce(handler: Handler): Promise<void> {
  const { headers, body } = await call('/invocation/next');
  currentRequestId = String(headers['lambda-runtime-aws-request-id']);
  process.env._X_AMZN_TRACE_ID = String(headers['lambda-runtime-trace-id']);

  let result: string;
  try {
    result = stringify(await runHandler(handler, JSON.parse(body), createContext(headers, currentRequestId)));
  } catch (error) {
    return report('Invoke Error', error);
  }

  await call(`/invocation/${currentRequestId}/response`, result);
}

function stringify(result: unknown): string {
  try {
    return JSON.stringify(result ?? null) ?? 'null';
  } catch {
    throw new RuntimeFault('Runtime.JSONStringifyError', 'Unable to stringify response body');
  }
}

/** Reports the error for the running invocation, and exits. Between invocations, no caller receives the error. */
function reportAndExit(error: unknown, label: string, status: number): void {
  // The main loop's connection may be waiting for an event.
  agent.maxSockets = Infinity;
  const exit = () => process.exit(status);
  report(label, error).then(exit, exit);
}

/** Lambda's listeners use this name, too, and lambda/runtime/process/lambda-listeners.ts recognizes them by it. */
const errorCallbacks = {
  uncaughtException: (error: unknown): void => reportAndExit(error, 'Uncaught Exception', EXIT_UNCAUGHT_EXCEPTION),
  unhandledRejection: (reason: unknown): void => {
    const fault = new RuntimeFault('Runtime.UnhandledPromiseRejection', String(reason));
    reportAndExit(fault, 'Unhandled Promise Rejection', EXIT_UNHANDLED_REJECTION);
  },
};

async function main(): Promise<void> {
  patchConsole();
  process.on('uncaughtException', (error) => errorCallbacks.uncaughtException(error));
  process.on('unhandledRejection', (reason) => errorCallbacks.unhandledRejection(reason));

  const { LAMBDA_TASK_ROOT = '', _HANDLER = '' } = process.env;
  const handler = await loadHandler(LAMBDA_TASK_ROOT, _HANDLER).catch(async (error: unknown) => {
    await report('Init Error', error);
    return process.exit(1);
  });

  for (;;) await invokeOnce(handler);
}

main().catch((error) => {
  process.stderr.write(`${format(error)}\n`);
  process.exit(1);
});
