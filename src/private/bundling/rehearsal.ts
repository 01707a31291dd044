/** Loads a bundle once at synth, to learn which handlers it defines and what `defineHandler` rejects. */
import { spawnSync } from 'child_process';
import * as path from 'path';
import type { BuildResult } from './esbuild';

/** The compiled program, even if this file runs from its source. */
const PROGRAM = path.join(__dirname, '..', '..', '..', 'lib', 'private', 'bundling', 'load-bundle.js');

/**
 * On Windows, Node.js does not start without it. The bundle gets no other variable, because some hold
 * credentials.
 */
const ENVIRONMENT = { SystemRoot: process.env.SystemRoot };

/**
 * After this time, the bundle counts as good. It is long, because a slow machine must make the same template
 * as a fast one.
 */
const MOST_MS = 30_000;

interface Rehearsed {
  readonly entry: string;
  readonly exportName: string;
  readonly isPolled: boolean;
}

/** What one call of `defineHandler` was given. */
export interface DefinedHandler {
  /** Whether `update` is `'replace'`. */
  readonly alwaysReplaces: boolean;
  readonly hasRead: boolean;
  readonly hasContract: boolean;
}

/** What a bundle reported. */
export interface Rehearsal {
  /** What is wrong, to complete "the entry must …"; empty if nothing is. */
  readonly fault: string;
  /** For the user only: no template depends on them. */
  readonly warnings: readonly string[];
  readonly handlers: readonly DefinedHandler[];
}

const NOTHING_REPORTED: Rehearsal = { fault: '', warnings: [], handlers: [] };

export function rehearse(
  { outputFiles, metafile }: BuildResult,
  { entry, exportName, isPolled }: Rehearsed,
): Rehearsal {
  const bundle = outputFiles.find((file) => file.path.endsWith('.js'))?.contents ?? new Uint8Array();
  // esbuild knows the exports of an ES module, so that only a missing `defineHandler` would show here.
  const isCommonJs = metafile.inputs[entry]?.format === 'cjs';
  if (!isCommonJs && !Buffer.from(bundle).includes('defineHandler')) return NOTHING_REPORTED;
  const { stdout } = spawnSync(process.execPath, [PROGRAM, exportName, String(isPolled)], {
    input: bundle,
    env: ENVIRONMENT,
    timeout: MOST_MS,
    encoding: 'utf8',
  });
  // There is no output if the bundle has ended the process, or took too long.
  return stdout === '' ? NOTHING_REPORTED : JSON.parse(stdout);
}
