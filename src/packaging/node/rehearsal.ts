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
 */
import { spawnSync } from 'child_process';
import * as fs from 'fs';
import * as os from 'os';
import * as path from 'path';
import { hasEarlierRuntime } from './compat/runtime-messages';
import type { BuildResult } from './esbuild';
import type { DefinedHandler, Load, Rehearsal } from './findings';
import { Layout } from './layout';
import { hasOtherList, isDefinedDirectly, isWrittenOut } from './own-code';
import { DEFINE_HANDLER_HOOK } from '../../wire';
import { writeFiles } from '../shared/asset-files';

export type { DefinedHandler };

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
}

const NOTHING_REPORTED: Load = { problem: '', warnings: [], handlers: [] };
const UNFINISHED: Load = { ...NOTHING_REPORTED, failure: 'The code does not finish loading' };

export function rehearse({ outputFiles, metafile }: BuildResult, options: RehearsalOptions): Rehearsal {
  const output = outputFiles.find((file) => /^index\.m?js$/.test(path.basename(file.path)));
  const bundle = Buffer.from(output?.contents ?? []);
  // esbuild has already checked the exports of an ES module, so only `defineHandler` could report anything here.
  const isCommonJs = metafile.inputs[options.entry]?.format === 'cjs';
  if (!isCommonJs && !bundle.includes('defineHandler')) return { first: NOTHING_REPORTED };
  const first = output?.path.endsWith('.mjs') ? UNFINISHED : loadWithFiles('first', bundle, options);
  const hasVerdict = first.problem !== '' || (first.failure === undefined && first.handlers.length > 0);
  const hasRuntime = bundle.includes(DEFINE_HANDLER_HOOK) || hasEarlierRuntime(bundle);
  return hasVerdict || !hasRuntime ? { first } : { first, second: loadOwnCode(options) };
}

/** Lists the handlers whose `replaceOn` may be announced. */
export function listKnownHandlers({ first, second }: Rehearsal): readonly DefinedHandler[] {
  return second === undefined || second.failure !== undefined ? first.handlers : second.handlers;
}

function loadOwnCode(options: RehearsalOptions): Load {
  let script: string;
  try {
    script = options.buildOwnCode();
  } catch (error) {
    return { ...NOTHING_REPORTED, failure: String(error) };
  }
  const found = loadWithFiles('second', Buffer.from(script), options);
  // A stub may have chosen the export, or emptied a list.
  const isDirect = isDefinedDirectly(script);
  const handlers = found.handlers.map((one) => ({
    ...one,
    isExported: one.isExported && isDirect,
    replaceOn: one.replaceOn?.length === 0 ? undefined : one.replaceOn,
  }));
  return { ...found, handlers, failure: found.failure ?? findDoubt(script, handlers) };
}

function findDoubt(script: string, handlers: readonly DefinedHandler[]): string | undefined {
  if (handlers.length === 0) return 'The code does not call defineHandler while it loads';
  const values = handlers.flatMap(({ replaceOn }) => (replaceOn === undefined ? [] : [replaceOn]));
  if (values.some((value) => !isWrittenOut(script, value))) return 'The value of replaceOn or update is computed';
  // A file of contracts may have more lists than the handler uses.
  const isSkipped = handlers.every(({ hasContract }) => !hasContract) && hasOtherList(script, values);
  return isSkipped ? 'The code has several lists for replaceOn' : undefined;
}

function loadWithFiles(kind: 'first' | 'second', bundle: Uint8Array, options: RehearsalOptions): Load {
  const { exportName, isPolled, isJob, layout } = options;
  const args = [kind, exportName, isJob ? 'job' : isPolled ? 'polled' : 'provider'];
  if (layout.extras.length === 0) return load(bundle, args);
  // The handler may read its files while it loads.
  const root = fs.mkdtempSync(path.join(os.tmpdir(), 'handler-'));
  try {
    writeFiles(root, [...layout.code, ...layout.extras]);
    return load(bundle, [...args, root, layout.bundleFolder]);
  } finally {
    fs.rmSync(root, { recursive: true, force: true });
  }
}

function load(bundle: Uint8Array, args: readonly string[]): Load {
  const { stdout } = spawnSync(process.execPath, [PROGRAM, ...args], {
    input: bundle,
    env: ENVIRONMENT,
    timeout: MAX_LOAD_MS,
    encoding: 'utf8',
  });
  // There is no output if the code exited the process, timed out, or awaits what never happens.
  return stdout === '' ? UNFINISHED : JSON.parse(stdout);
}
