/** Reads the options of a `tsconfig.json` that esbuild ignores. */
import * as path from 'path';
import { isTypeScript } from './compiled-files';
import { tryResolve } from './esbuild';
import { findPackage, isBare, locatePackage, readJson } from './packages';
import { toMembers } from '../../contract/values';
import { findAncestorWith } from '../shared/asset-files';

/**
 * Returns an option for a source file, as `tsc` determines it.
 *
 * @param tsconfig the file that the author has named, instead of the nearest one
 */
export function readCompilerOption(file: string, tsconfig: string | undefined, option: string): unknown {
  if (tsconfig !== undefined) return readInherited(path.resolve(tsconfig), option, []);
  // `tsc` does not check a compiled or installed file, so the project's options do not apply to it.
  if (!isTypeScript(file) || locatePackage(file) !== undefined) return undefined;
  const folder = findAncestorWith(path.dirname(file), 'tsconfig.json');
  return folder === undefined ? undefined : readInherited(path.join(folder, 'tsconfig.json'), option, []);
}

/**
 * The last value wins, also `null`, which resets the option.
 *
 * @param visited the files that extend this one
 * @see https://www.typescriptlang.org/tsconfig/#extends
 */
function readInherited(tsconfig: string | undefined, option: string, visited: readonly string[]): unknown {
  if (tsconfig === undefined || visited.includes(tsconfig)) return undefined;
  const { compilerOptions, extends: bases = [] } = readJson(tsconfig);
  const inherited = [bases]
    .flat()
    .map((base) => readInherited(resolveBase(tsconfig, String(base)), option, [...visited, tsconfig]));
  return [...inherited, toMembers(compilerOptions)[option]].filter((value) => value !== undefined).at(-1);
}

/** `extends` is a path, with or without `.json`, or a package, which may name its file in a `tsconfig` field. */
function resolveBase(tsconfig: string, written: string): string | undefined {
  const base = written.replace(/\\/g, '/');
  const folder = isBare(base) ? findPackage(base, path.dirname(tsconfig))?.folder : undefined;
  const field = folder === undefined ? undefined : readJson(path.join(folder, 'package.json')).tsconfig;
  const candidates = [base, `${base}.json`, `${base}/${field ?? 'tsconfig.json'}`];
  return candidates.map((candidate) => tryResolve(tsconfig, candidate)).find((found) => found?.endsWith('.json'));
}
