/**
 * Loads a handler during synthesis, to learn which handlers it defines and what `defineHandler` rejects.
 *
 * | load   | runs                                             | if                                  | what it finds may           |
 * |--------|--------------------------------------------------|-------------------------------------|-----------------------------|
 * | first  | the bundle                                       | that is CommonJS                    | shape a resource, or fail   |
 * | second | the author's code, with a stub for each package  | the first has not reached a verdict | warn, and inform `cdk diff` |
 *
 * Many packages do not load among stubs, as the AWS SDK does not. The second load cannot replace the first, because
 * other findings would change deployed resources (src/private/compat/without-read.ts).
 *
 * In both, each environment variable is a stub, which is truthy and empty. If the author's code has read one, it is
 * loaded again with the variables set and unset (environments.ts). The whole bundle gets a few such loads, because a
 * package may pass a value on. The author's code gets many, to try the values that it compares.
 *
 * | with stubs, the load           | in the other environments, the code | result                                     |
 * |--------------------------------|-------------------------------------|--------------------------------------------|
 * | is the first, and has an error | loads, and never has one            | no error. The second load follows          |
 * | is the second, and fails       | has a mistake, or loads             | that result counts instead                 |
 * | finds a `replaceOn`            | loads                               | only what is in every `replaceOn` counts   |
 * | finds a `replaceOn`            | runs out of time                    | nothing is announced                       |
 */
import { spawnSync } from 'child_process';
import * as fs from 'fs';
import * as os from 'os';
import * as path from 'path';
import { hasEarlierRuntime } from './compat/runtime-messages';
import type { BuildResult } from './esbuild';
import { DefinedHandler, KnownHandlers, Load, NOTHING_REPORTED, Rehearsal, UNFINISHED } from './findings';
import { Layout } from './layout';
import { hasOtherList, isDefinedDirectly, isWrittenOut } from './own-code';
import { DEFINE_HANDLER_HOOK, WRONG_TYPE_ERROR } from '../../wire';
import { writeFiles } from '../shared/asset-files';

/** The path of the compiled program, which is used even if this file runs from source. */
const PROGRAM = path.join(__dirname, '..', '..', '..', 'lib', 'packaging', 'node', 'load-bundle.js');

/** Node.js needs `SystemRoot` to start on Windows. No other variable is passed, because some contain credentials. */
const ENVIRONMENT = { SystemRoot: process.env.SystemRoot };

/**
 * After this time, a load has failed. The limit is generous, because a slow machine must produce the
 * same template as a fast one.
 */
const MAX_LOAD_MS = 30_000;

interface RehearsalOptions {
  readonly entry: string;
  readonly exportName: string;
  readonly isPolled: boolean;
  readonly isJob: boolean;
  readonly layout: Layout;
  readonly buildOwnCode: () => string;
  readonly readOwnSource: () => string;
}

type LoadKind = 'first' | 'second';

export function rehearse({ outputFiles, metafile }: BuildResult, options: RehearsalOptions): Rehearsal {
  const output = outputFiles.find((file) => /^index\.m?js$/.test(path.basename(file.path)));
  const bundle = Buffer.from(output?.contents ?? []);
  // esbuild has already checked the exports of an ES module, so only `defineHandler` could report anything here.
  const isCommonJs = metafile.inputs[options.entry]?.format === 'cjs';
  if (!isCommonJs && !bundle.includes('defineHandler')) return { first: NOTHING_REPORTED, variants: [] };
  let first = output?.path.endsWith('.mjs') ? UNFINISHED : loadWithStubs('first', bundle, options);
  if (first.problem !== '') {
    const varied = loadInEnvironments('first', bundle, first, options);
    const isErrorOfStub = varied.some(isComplete) && varied.every((one) => one.problem === '');
    if (!isErrorOfStub) return { first, variants: [] };
    first = { ...first, problem: '' };
  } else if (isComplete(first) && first.handlers.length > 0) {
    const varied = loadInEnvironments('first', bundle, first, options);
    const ofOwnCode = varied.length > 0 ? loadOwnCode(options).variants : [];
    return { first, variants: [...listVariants(varied), ...ofOwnCode] };
  }
  const hasRuntime = bundle.includes(DEFINE_HANDLER_HOOK) || hasEarlierRuntime(bundle);
  return hasRuntime ? { first, ...loadOwnCode(options) } : { first, variants: [] };
}

/** Lists the handlers whose `replaceOn` may be announced. */
export function listKnownHandlers({ first, second, variants }: Rehearsal): KnownHandlers {
  return [second !== undefined && isComplete(second) ? second.handlers : first.handlers, ...variants];
}

function isComplete({ failure }: Load): boolean {
  return failure === undefined;
}

/** Without all loads, nothing is known to hold in every environment. */
function listVariants(varied: readonly Load[]): KnownHandlers {
  return varied.includes(UNFINISHED) ? [[]] : varied.filter(isComplete).map(({ handlers }) => handlers);
}

function loadOwnCode(options: RehearsalOptions): Omit<Rehearsal, 'first'> {
  let script: string;
  try {
    script = options.buildOwnCode();
  } catch (error) {
    return { second: { ...NOTHING_REPORTED, failure: String(error) }, variants: [] };
  }
  const bundle = Buffer.from(script);
  const withStubs = loadWithStubs('second', bundle, options);
  const varied = loadInEnvironments('second', bundle, withStubs, options);
  const hasMistake = ({ problem, errorCode }: Load): boolean => problem !== '' && errorCode !== WRONG_TYPE_ERROR;
  const isRejected = ({ errorCode }: Load): boolean => errorCode !== undefined;
  const furthest = varied.find(hasMistake) ?? varied.find(isComplete) ?? varied.find(isRejected);
  const found = isComplete(withStubs) ? withStubs : (furthest ?? withStubs);
  // A stub may have chosen the export, or emptied a list.
  const isDirect = isDefinedDirectly(script);
  const correct = (loaded: readonly DefinedHandler[]): DefinedHandler[] =>
    loaded.map((one) => ({
      ...one,
      isExported: one.isExported && isDirect,
      replaceOn: one.replaceOn?.length === 0 ? undefined : one.replaceOn,
    }));
  const handlers = correct(found.handlers);
  const variants = listVariants(varied).map(correct);
  const failure = found.failure ?? findDoubt(script, handlers, variants);
  return { second: { ...found, handlers, failure }, variants };
}

function findDoubt(script: string, handlers: readonly DefinedHandler[], variants: KnownHandlers): string | undefined {
  if (handlers.length === 0) return 'The code does not call defineHandler while it loads';
  const values = listReplaceOn(handlers);
  if (values.some((value) => !isWrittenOut(script, value))) return 'The value of replaceOn or update is computed';
  // A file of contracts may have more lists than the handler uses.
  if (handlers.some(({ hasContract }) => hasContract)) return undefined;
  const isSkipped = hasOtherList(script, [...values, ...variants.flatMap(listReplaceOn)]);
  return isSkipped ? 'The code has several lists for replaceOn' : undefined;
}

function listReplaceOn(handlers: readonly DefinedHandler[]): (readonly string[] | 'all')[] {
  return handlers.flatMap(({ replaceOn }) => (replaceOn === undefined || replaceOn.length === 0 ? [] : [replaceOn]));
}

function loadWithStubs(kind: LoadKind, bundle: Buffer, options: RehearsalOptions): Load {
  // There is no output if the code ended the process.
  const [found = UNFINISHED] = runWithFiles([kind, 'stub'], bundle, options);
  return found;
}

/** These loads have a process of their own, so that one that does not end cannot cost the findings of the first. */
function loadInEnvironments(kind: LoadKind, bundle: Buffer, withStubs: Load, options: RehearsalOptions): Load[] {
  const isValid = withStubs.problem === '' && isComplete(withStubs);
  // The second load warns of a list that no load has used.
  const hasList =
    listReplaceOn(withStubs.handlers).length > 0 || (kind === 'second' && hasOtherList(String(bundle), []));
  if (isValid && !hasList) return [];
  const source = options.readOwnSource();
  // The runtime always reads variables, and so do many packages.
  if (!withStubs.variables.some((name) => source.includes(name))) return [];
  return runWithFiles([kind, 'varied'], JSON.stringify({ bundle: bundle.toString(), source }), options);
}

function runWithFiles(mode: readonly string[], input: Buffer | string, options: RehearsalOptions): Load[] {
  const { exportName, isPolled, isJob, layout } = options;
  const args = [...mode, exportName, isJob ? 'job' : isPolled ? 'polled' : 'provider'];
  if (layout.extras.length === 0) return run(input, args);
  // The handler may read its files while it loads.
  const root = fs.mkdtempSync(path.join(os.tmpdir(), 'handler-'));
  try {
    writeFiles(root, [...layout.code, ...layout.extras]);
    return run(input, [...args, root, layout.bundleFolder]);
  } finally {
    fs.rmSync(root, { recursive: true, force: true });
  }
}

function run(input: Buffer | string, args: readonly string[]): Load[] {
  const { stdout, signal } = spawnSync(process.execPath, [PROGRAM, ...args], {
    input,
    env: ENVIRONMENT,
    timeout: MAX_LOAD_MS,
    encoding: 'utf8',
  });
  // What was printed before the time ran out depends on the machine.
  if (signal !== null) return [UNFINISHED];
  const completeLines = stdout.split('\n').slice(0, -1);
  return completeLines.map((line): Load => JSON.parse(line));
}
