/**
 * A program that loads a handler's bundle and prints the handlers, errors and warnings of `defineHandler`. rehearsal.ts
 * runs it.
 *
 * The bundle is isolated: stubs replace the Node.js modules, the environment, the network and the console. It can
 * only read the files that are shipped with it.
 *
 * It prints one line. With `varied`, it loads the bundle in several environments, and prints each distinct result.
 */
import * as fs from 'fs';
import * as path from 'path';
import { setImmediate } from 'timers/promises';
import { fileURLToPath, pathToFileURL } from 'url';
import { runInNewContext, Script } from 'vm';
import { findCodeOfEarlierError, isEarlierWarning } from './compat/runtime-messages';
import { tryEnvironments } from './environments';
import { DefinedHandler, Load, UNFINISHED } from './findings';
import { toMembers } from '../../contract/values';
import { DEFINE_HANDLER_HOOK, DEFINITION_ERROR, DEFINITION_WARNING_HOOK, WRONG_TYPE_ERROR } from '../../wire';

const [STDIN, STDOUT] = [0, 1];

/** `use` is `job`, `provider`, or `polled` for a provider that has a `totalTimeout`. */
const [, , kind, environment, exportName = '', use = '', assetRoot, folderInAsset = ''] = process.argv;

/** What the first load finds shapes deployed resources, so only the second may get further than in earlier versions. */
const isSecond = kind === 'second';
const isVaried = environment === 'varied';

/** The author's code takes some milliseconds to load, but a package such as ArkType a tenth of a second. */
const MAX_LOADS = isSecond ? 300 : 20;

/** Ends a loop over pages, whose `NextToken` is always truthy. */
const MAX_READS = 100_000;
let reads = 0;

/** Whatever a stub is spread into may have these members, so they must not seem to be missing. */
const SPREAD_MEMBERS = { read: true, replaceOn: true };

/** A stub that can be called or constructed. Every result and member is the stub itself, and its string is empty. */
const stub: object = new Proxy(Object.assign(class {}, isSecond && SPREAD_MEMBERS), {
  get: (target, name) => {
    if (name === 'prototype') return target.prototype;
    if (name === Symbol.toPrimitive) return () => '';
    if (!isSecond) return stub;
    if (++reads === MAX_READS) exitWith(describeLoad('', 'A loop does not end'));
    if (name === Symbol.iterator) return () => [stub].values();
    return name === 'then' ? then : stub;
  },
  set: () => true,
  apply: () => stub,
  construct: () => stub,
});

/** `await` of the stub results in a stub that has no `then`. */
const settled = new Proxy(stub, { get: (target, name) => (name === 'then' ? undefined : Reflect.get(target, name)) });

function then(resolve: (value: object) => unknown): object {
  void Promise.resolve(settled).then(resolve);
  return stub;
}

/** Lists the globals that Node.js adds to the language, such as `process`, `Buffer` and `fetch`. */
function listNodeGlobals(): string[] {
  const languageGlobals: unknown[] = runInNewContext('Object.getOwnPropertyNames(globalThis)');
  return Object.getOwnPropertyNames(globalThis).filter((name) => !languageGlobals.includes(name));
}

const NODE_GLOBALS = listNodeGlobals();

/** The warnings of `defineHandler`. Other output of the bundle is dropped. */
const warnings: string[] = [];
const warn = (message: unknown): void => {
  if (isEarlierWarning(String(message))) warnings.push(String(message));
};

/** The methods and contract of each handler. They cannot be read from an export that wraps the handler. */
const definitions = new Set<unknown>();
let exported: unknown;

/** The environment variables that the bundle has read. */
const variables = new Set<string>();

/** Returns a `process.env` that calls `onFirstRead` before each variable is first read from `values`. */
function watchVariables(values: object, onFirstRead?: (name: string) => void): object {
  const note = (name: string | symbol): string | symbol => {
    if (typeof name === 'symbol' || variables.has(name)) return name;
    variables.add(name);
    onFirstRead?.(name);
    return name;
  };
  return new Proxy(values, {
    get: (target, name) => Reflect.get(target, note(name)),
    has: (target, name) => Reflect.has(target, note(name)),
    getOwnPropertyDescriptor: (target, name) => Reflect.getOwnPropertyDescriptor(target, note(name)),
  });
}

function describeHandler(definition: unknown): DefinedHandler {
  const { handlers, contract } = toMembers(definition);
  const { update, read, replaceOn = [] } = toMembers(handlers);
  const { resourceType, replaceOn: names = replaceOn } = toMembers(contract);
  const isList = Array.isArray(names) && names.every((name) => typeof name === 'string');
  return {
    alwaysReplaces: update === 'replace',
    hasRead: Boolean(read),
    hasContract: Boolean(contract),
    resourceType: typeof resourceType === 'string' ? resourceType : undefined,
    replaceOn: update === 'replace' ? 'all' : isList ? names : undefined,
    isExported: definition === exported,
  };
}

/** Creates a stub that has some real members. */
const createStub = (members: object): object =>
  new Proxy(members, {
    get: (target, name) => Reflect.get(target, name) ?? (isSecond ? Reflect.get(settled, name) : stub),
  });

/** The functions of `fs` that a module can use to read files while it loads. */
const READERS = ['readFileSync', 'readdirSync', 'existsSync', 'statSync', 'lstatSync', 'accessSync'] as const;

interface Asset {
  readonly modules: ReadonlyMap<string, object>;
  readonly globals: object;
}

const NO_ASSET: Asset = { modules: new Map(), globals: { __filename: '', __dirname: '' } };

/** Returns what a bundle needs to find and read the files in the asset `root`, but no others. */
function exposeAsset(root: string, bundleFolder: string): Asset {
  const isInAsset = (file: unknown): boolean => {
    const location = file instanceof URL ? fileURLToPath(file) : file;
    return typeof location === 'string' && path.join(path.resolve(location), path.sep).startsWith(root + path.sep);
  };
  const readers = READERS.map((name) => [
    name,
    (...args: unknown[]) => (isInAsset(args[0]) ? Reflect.apply(fs[name], fs, args) : stub),
  ]);
  const modules = new Map<string, object>([
    ['fs', createStub(Object.fromEntries(readers))],
    ['path', path],
    ['url', createStub({ URL, fileURLToPath, pathToFileURL })],
  ]);
  const folder = path.join(root, bundleFolder);
  return { modules, globals: { __filename: path.join(folder, 'index.js'), __dirname: folder, URL } };
}

function createGlobals(module: { readonly exports: object }, asset: Asset, env: object): object {
  const processModule = new Proxy(stub, { get: (target, name) => (name === 'env' ? env : Reflect.get(target, name)) });
  const modules = new Map([...asset.modules, ['process', processModule]]);
  return {
    ...Object.fromEntries(NODE_GLOBALS.map((name) => [name, stub])),
    console: createStub({ warn }),
    process: createStub({ version: process.version, env }),
    [DEFINE_HANDLER_HOOK]: (definition: unknown) => definitions.add(definition),
    [DEFINITION_WARNING_HOOK]: (message: unknown) => warnings.push(String(message)),
    module,
    exports: module.exports,
    require: (name: unknown) => modules.get(String(name).replace(/^node:/, '')) ?? stub,
    ...asset.globals,
  };
}

/** Compiled once for all environments. */
let script: Script | undefined;

/** @param onEnd is called before anything that the first load has left pending can run */
async function load(bundle: string, env: object, onEnd: (found: Load, error?: unknown) => void): Promise<void> {
  const module = { exports: {} };
  const asset = assetRoot === undefined ? NO_ASSET : exposeAsset(path.resolve(assetRoot), folderInAsset);
  try {
    script ??= new Script(isSecond ? `(async () => {${bundle}\n})()` : bundle);
    const result: unknown = script.runInNewContext(createGlobals(module, asset, env), { displayErrors: false });
    if (isSecond) await result;
  } catch (error) {
    return onEnd(describeError(error), error);
  }
  onEnd(describeLoad(findProblem(Reflect.get(module.exports, exportName))));
}

function describeError(error: unknown): Load {
  const { code, message: given = 'It throws a value that is no error' } = toMembers(error);
  const message = String(given);
  const errorCode = code === DEFINITION_ERROR || code === WRONG_TYPE_ERROR ? code : findCodeOfEarlierError(message);
  // Only errors from `defineHandler` are problems, because the stubs may have caused any others.
  return describeLoad(errorCode === undefined ? '' : `failed to load: ${message}`, message, errorCode);
}

/** Returns the end of the sentence "The handler entry <path> …", or an empty string if the export is valid. */
function findProblem(handler: unknown): string {
  if (typeof handler !== 'function') {
    const fix = use === 'job' ? 'Add that export' : 'Create it with defineHandler';
    return `must export "${exportName}" as a function, but its type is ${typeof handler}. ${fix}, or set exportName.`;
  }
  const definition: unknown = handler === stub ? undefined : Reflect.get(handler, 'kind');
  // The handler's project may have an earlier version of the runtime, which does not call the hook.
  if (definition !== undefined) definitions.add(definition);
  exported = definition;
  if (use === 'job' && definition !== undefined) {
    return (
      'uses defineHandler, but a job receives its payload, not a request from CloudFormation. Export an ordinary ' +
      'async function, or pass this handler to a ResourceProvider.'
    );
  }
  const hasPoll = toMembers(toMembers(definition).handlers).poll !== undefined;
  if (!hasPoll || use === 'polled') return '';
  return 'has a poll method, which requires totalTimeout on the provider. Set it to how long the work can take.';
}

/** The message of an error may quote a long string. */
const MAX_FAILURE_LENGTH = 500;

function describeLoad(problem: string, cause?: string, errorCode?: string): Load {
  const handlers = [...definitions].map(describeHandler);
  const failure = cause?.slice(0, MAX_FAILURE_LENGTH);
  return { problem, warnings, handlers, variables: [...variables], failure, errorCode };
}

const printed = new Set<string>();

function print(found: Load): void {
  const line = `${JSON.stringify(found)}\n`;
  if (!printed.has(line)) fs.writeSync(STDOUT, line);
  printed.add(line);
}

function exitWith(found: Load): never {
  print(found);
  // Stop anything that the bundle has started.
  process.exit();
}

/** @param source the author's code. A variable that it does not name remains a stub */
async function loadInEnvironments({ bundle, source }: { bundle: string; source: string }): Promise<never> {
  const words = new Set(source.match(/\w+/g));
  await tryEnvironments(source, MAX_LOADS, async (lookUp) => {
    const values: Record<string, unknown> = {};
    const env = watchVariables(values, (name) => {
      // The code may have assigned the variable, or read a member such as `hasOwnProperty`.
      if (name in values) return;
      const value = words.has(name) ? lookUp(name) : stub;
      if (value !== undefined) values[name] = value;
    });
    forgetLoad();
    let place: string | undefined = 'unfinished';
    void load(bundle, env, (found, error) => {
      print(found);
      place = found.failure === undefined ? undefined : locateError(error);
    });
    // There are no timers and no I/O, so a load that is still pending then never ends.
    await setImmediate();
    return place;
  });
  process.exit();
}

function forgetLoad(): void {
  reads = 0;
  warnings.length = 0;
  definitions.clear();
  exported = undefined;
  variables.clear();
}

/** Leaves out the message, which may quote a value. In a loop, only the number of variables shows progress. */
function locateError(error: unknown): string {
  const [, ...frames] = String(toMembers(error).stack).split('\n    at ');
  return [variables.size, ...frames].join();
}

// A promise that the code does not await may fail because of a stub.
if (isSecond || isVaried) process.on('unhandledRejection', () => {});
// The code awaits what never happens.
process.on('beforeExit', () => exitWith({ ...UNFINISHED, variables: [...variables] }));
const input = fs.readFileSync(STDIN, 'utf8');
if (isVaried) void loadInEnvironments(JSON.parse(input));
else void load(input, watchVariables(stub), exitWith);
