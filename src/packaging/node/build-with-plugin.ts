/**
 * A program that runs esbuild with a plugin, which its synchronous API does not allow. build.ts runs it for the bundles
 * that need one of these rules:
 *
 * | the import                                                           | is                           |
 * |----------------------------------------------------------------------|------------------------------|
 * | `./util.js` in a TypeScript file, with `util.ts` beside it           | `util.ts`, as for `tsc`      |
 * | led by `customConditions` to a file that the package does not have   | resolved without them        |
 * | a package's `require` or `import()` of an optional, missing package  | left to fail if it ever runs |
 * | a package's `createRequire(import.meta.url)('./file')`, as in jiti   | bundled, like a `require`    |
 *
 * @see https://esbuild.github.io/plugins/#on-resolve
 */
import * as fs from 'fs';
import { createRequire } from 'module';
import { deserialize, serialize } from 'v8';
import { findTypeScriptSource, isTypeScript } from './compiled-files';
import { BuildResult, isBuildFailure } from './esbuild';
import { isOptionalImport } from './packages';

const STDIN = 0;

interface Import {
  readonly path: string;
  readonly importer: string;
  readonly resolveDir: string;
  readonly kind: string;
  readonly pluginData?: unknown;
}

interface PluginBuild {
  onResolve(options: { filter: RegExp }, callback: (given: Import) => Promise<object | undefined>): void;
  onLoad(
    options: { filter: RegExp; namespace: string },
    callback: (file: { path: string }) => object | undefined,
  ): void;
  resolve(path: string, options: Omit<Import, 'path'>): Promise<Resolved>;
}

interface Resolved {
  readonly path: string;
  readonly external: boolean;
  readonly sideEffects: boolean;
  readonly errors: unknown[];
}

interface AsyncEsbuild {
  build(options: object): Promise<BuildResult>;
  context(options: object): Promise<{ dispose(): Promise<void> }>;
}

/** Marks the plugin's own calls of `resolve`, which reach it again. */
const NESTED = 'nested';

/** @param plain resolves without the project's conditions, if it has any */
async function resolveImport(
  build: PluginBuild,
  plain: PluginBuild | undefined,
  given: Import,
): Promise<object | undefined> {
  const { path, importer, resolveDir, kind, pluginData } = given;
  if (pluginData === NESTED) return undefined;

  const resolve = async (by = build) => by.resolve(path, { importer, resolveDir, kind, pluginData: NESTED });
  if (isTypeScript(importer) && /\.[cm]?jsx?$/.test(path)) {
    const found = await resolve();
    const source = found.external ? undefined : findTypeScriptSource(found.path);
    if (source !== undefined) return { path: source };
  }

  if (plain !== undefined && !path.startsWith('.') && (await resolve()).errors.length > 0) {
    const usual = await resolve(plain);
    if (usual.errors.length === 0) return { path: usual.path, sideEffects: usual.sideEffects };
  }

  if (kind === 'import-statement' || !isOptionalImport(importer, path)) return undefined;
  return (await resolve()).errors.length > 0 ? { path, external: true } : undefined;
}

/** Padded, so that the positions in the source map stay correct. */
function revealRequires({ path }: { path: string }): object | undefined {
  const code = fs.readFileSync(path, 'utf8');
  const pattern = /(?<![\w.$])createRequire\(import\.meta\.url\)(?=\(["']\.)/g;
  const contents = code.replace(pattern, ({ length }) => 'require'.padEnd(length));
  return contents === code ? undefined : { contents };
}

async function main(): Promise<object> {
  const { location, options } = deserialize(fs.readFileSync(STDIN));
  const esbuild: AsyncEsbuild = createRequire(location)(location);

  let plain: PluginBuild | undefined;
  const setup = (build: PluginBuild): void => {
    build.onResolve({ filter: /./ }, (given) => resolveImport(build, plain, given));
    build.onLoad({ filter: /node_modules.*\.m?js$/, namespace: 'file' }, revealRequires);
  };
  // Conditions apply to a whole build, so a second one, which never runs, resolves without them.
  const resolver = { name: 'plain', setup: (build: PluginBuild) => void (plain = build) };

  let context: { dispose(): Promise<void> } | undefined;
  try {
    if (options.conditions) context = await esbuild.context({ ...options, conditions: undefined, plugins: [resolver] });
    const { warnings, metafile, outputFiles } = await esbuild.build({ ...options, plugins: [{ name: 'kit', setup }] });
    return { warnings, metafile, outputFiles: outputFiles.map(({ path, contents }) => ({ path, contents })) };
  } catch (error) {
    if (isBuildFailure(error)) return { errors: error.errors };
    throw error;
  } finally {
    await context?.dispose();
  }
}

void main().then((result) => process.stdout.write(serialize(result)));
