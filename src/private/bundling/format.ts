/**
 * Chooses the format of a bundle: CommonJS, or an ES module if the handler uses top-level `await`.
 *
 * Each format gets shims for the features of the other, because a bundle can contain packages written for either.
 */
import { BuildResult, Esbuild, isBuildFailure } from './esbuild';

/** Replaces `import.meta` in CommonJS. */
const META = '__import_meta';

const META_BANNER = `var ${META}={url:require("url").pathToFileURL(__filename).href,filename:__filename,dirname:__dirname};`;

/** The shims are globals, because a module may declare the same names itself. */
const COMMON_JS_BANNER =
  'Object.assign(globalThis,{require:process.getBuiltinModule("module").createRequire(import.meta.url),' +
  '__filename:import.meta.filename,__dirname:import.meta.dirname});';

/** @param options esbuild's options, except for the format */
export function buildInFormat(esbuild: Esbuild, options: Readonly<Record<string, unknown>>): BuildResult {
  const define = { 'import.meta': META, ...Object(options.define) };
  const commonJs = { ...options, define, format: 'cjs', outfile: 'index.js' };
  try {
    const result = esbuild.buildSync(commonJs);
    const usesMeta = result.outputFiles.some(({ contents }) => Buffer.from(contents).includes(META));
    return usesMeta ? esbuild.buildSync({ ...commonJs, banner: { js: META_BANNER } }) : result;
  } catch (error) {
    if (!isTopLevelAwaitError(error)) throw error;
    return esbuild.buildSync({
      ...options,
      format: 'esm',
      outfile: 'index.mjs',
      banner: { js: COMMON_JS_BANNER },
    });
  }
}

function isTopLevelAwaitError(error: unknown): boolean {
  return isBuildFailure(error) && error.errors.some(({ text }) => /^Top-level await is .*"cjs"/.test(text));
}
