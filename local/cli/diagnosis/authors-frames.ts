/**
 * Reduces the last stack trace in a function's log to the author's own frames.
 *
 * Unlike lambda/shared/trace.ts, this can read the function's files. A frame has names and numbers, but no message and
 * no source code, which may contain a secret.
 */
import { readFileSync } from 'node:fs';
import { dirname, isAbsolute, join, relative, sep } from 'node:path';
import { parseNodeFrames, parsePythonFrames } from '../../../lambda/shared/frames';
import { applySourceMaps } from '../../../lambda/shared/source-map';
import { FunctionDefinition } from '../../lambda/function-definition';

export type AuthorsCode = Pick<FunctionDefinition, 'codePath' | 'handler' | 'runtime'>;

const MAX_FRAMES = 3;

/** A file with longer lines is minified, as those of the ready-made resources and of aws-cdk-lib's functions are. */
const MAX_MEAN_LINE_LENGTH = 200;

/** Code of Node.js or of a package. If this package is linked, its runtime is not under `node_modules`. */
const NOT_THE_AUTHORS = /^node:|^\[eval\]|<anonymous>|(?:^|\/)node_modules\/|\/assets\/\w+\/index\.mjs$/;

const NODE_TRACE = /(?:^ +at .*\n?)+/gm;
const SCRIPT = /\.[cm]?[jt]sx?$/;

/** @returns the frames, innermost first */
export function listAuthorsFrames(log: string, code: AuthorsCode): readonly string[] {
  const traces = code.runtime.startsWith('python')
    ? log.split('Traceback (most recent call last):').map((trace) => listPythonFrames(trace, code))
    : (log.match(NODE_TRACE) ?? []).map((trace) => listNodeFrames(trace, code));
  return (traces.at(-1) ?? []).slice(0, MAX_FRAMES);
}

function listNodeFrames(trace: string, { codePath }: AuthorsCode): readonly string[] {
  // `console.error` opens the error's members after the last frame.
  const frames = parseNodeFrames(applySourceMaps(trace, 'dependency').replace(/ \{$/gm, ''));
  return frames.flatMap(({ name, file: fileOrUrl, position }) => {
    const file = fileOrUrl.replace(/^file:\/\//, '');
    if (!SCRIPT.test(file)) return [];

    // A source map gives relative paths.
    const isMapped = !isAbsolute(file);
    const shown = isMapped ? file : toAssetPath(file, codePath);
    if (NOT_THE_AUTHORS.test(shown)) return [];
    if (!isMapped && (shown.startsWith('../') || isMinified(file))) return [];

    const location = `${shown}:${position}`;
    return name === undefined ? location : `${name} (${location})`;
  });
}

/** Packages are installed in folders beside the author's files, so only the handler's own folder is surely the author's. */
function listPythonFrames(trace: string, { codePath, handler }: AuthorsCode): readonly string[] {
  const folder = join(codePath, ...handler.split(/[./]/).slice(0, -2));
  // Amazon's client indents with no-break spaces.
  return parsePythonFrames(trace.replace(/^[ \u00a0]+/gm, ' '))
    .filter(({ file }) => relative(folder, dirname(file)) === '')
    .map(({ name, file, position }) => `${name} (${toAssetPath(file, codePath)}:${position})`)
    .reverse();
}

function toAssetPath(file: string, codePath: string): string {
  return relative(codePath, file).replaceAll(sep, '/');
}

function isMinified(file: string): boolean {
  try {
    const source = readFileSync(file, 'utf8');
    return source.length > source.split('\n').length * MAX_MEAN_LINE_LENGTH;
  } catch {
    return false;
  }
}
