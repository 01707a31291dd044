/**
 * Chooses the format of a bundle: CommonJS, or an ES module if the handler uses top-level `await`, or if
 * bundle-entry.ts asks for one.
 *
 * Each format gets shims for the features of the other, because a bundle can contain packages written for either.
 */
import { basename } from 'path';
import { BuildResult, Esbuild, isBuildFailure, listScripts } from './esbuild';
import { toMembers } from '../../contract/values';

/** Replaces `import.meta` in CommonJS. */
export const META = '__import_meta';

export const META_BANNER = `var ${META}={url:require("url").pathToFileURL(__filename).href,filename:__filename,dirname:__dirname};`;

/** The shims are globals, because a module may declare the same names itself. */
export const COMMON_JS_BANNER =
  'Object.assign(globalThis,{require:process.getBuiltinModule("module").createRequire(import.meta.url),' +
  '__filename:import.meta.filename,__dirname:import.meta.dirname});';

/** @param options esbuild's options, with a `format` only if it must be `esm` */
export function buildInFormat(esbuild: Esbuild, options: Readonly<Record<string, unknown>>): BuildResult {
  const define = { 'import.meta': META, ...toMembers(options.define) };
  const commonJs = { ...options, define, format: 'cjs', outfile: 'index.js' };
  const esModule = { ...options, format: 'esm', outfile: 'index.mjs', banner: { js: COMMON_JS_BANNER } };

  if (options.format === 'esm') return esbuild.buildSync(esModule);
  try {
    const result = esbuild.buildSync(commonJs);
    const usesMeta = listScripts(result).some((script) => script.includes(META));
    return usesMeta ? addMetaBanner(result) : result;
  } catch (error) {
    if (!isTopLevelAwaitError(error)) throw error;
    return esbuild.buildSync(esModule);
  }
}

/** Has the same result as esbuild's `banner`, without a second build. In a source map, `;` is a line. */
function addMetaBanner(result: BuildResult): BuildResult {
  const outputFiles = result.outputFiles.map(({ path, contents }) => {
    const name = basename(path);
    if (name !== 'index.js' && name !== 'index.js.map') return { path, contents };
    const text = Buffer.from(contents).toString();
    const shifted = name === 'index.js' ? `${META_BANNER}\n${text}` : text.replace(/^ {2}"mappings": "/m, '$&;');
    return { path, contents: Buffer.from(shifted) };
  });
  return { ...result, outputFiles };
}

function isTopLevelAwaitError(error: unknown): boolean {
  return isBuildFailure(error) && error.errors.some(({ text }) => /^Top-level await is .*"cjs"/.test(text));
}
