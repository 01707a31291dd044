/**
 * Builds the AWS SDK once for all handlers of an app that import the same packages of it, because parsing it is most of
 * a build. The handler is built with a shim for each package, which reads the package from `SDK_FILE`.
 *
 * The two files must behave as one bundle does, so any other handler gets one bundle:
 *
 * | sharing needs                                            | otherwise                                              |
 * |----------------------------------------------------------|--------------------------------------------------------|
 * | a provider, and no bundling option                       | a job's version changes, or the SDK lacks the option   |
 * | CommonJS                                                 | the shims cannot load the file                         |
 * | an import of this library                                | an upgrade changes a `handlerHash` that it would keep  |
 * | static imports, of the packages that the entry would get | a package loses its version, or an optional one fails  |
 * | no module that is in both files                          | `instanceof` is false, and the asset grows             |
 *
 * The first load (rehearsal.ts) runs both files, so it finds what it would find in one.
 */
import { randomUUID } from 'crypto';
import * as fs from 'fs';
import * as path from 'path';
import { Stage } from 'aws-cdk-lib';
import { IConstruct } from 'constructs';
import { findTsconfig } from 'get-tsconfig';
import { build, BuildTarget, EntrySource } from './build';
import { BuildResult, findEsbuild, Metafile, tryResolve } from './esbuild';
import { SDK_FILE } from './findings';
import { Import, listAllImports, listLibraryImports } from './own-code';
import { locatePackage, readJson } from './packages';
import { readCompilerOption } from './tsconfig';
import { toMembers } from '../../contract/values';
import { findAncestorWith } from '../shared/asset-files';
import { createAppCache } from '../shared/once-per-app';

const SCOPE = '@aws-sdk/';

/** The scopes of the packages that every client needs. Powertools imports one of them, too. */
const SDK_DEPENDENCY = /^@(?:aws|aws-sdk|smithy)\//;

/** The package of the shims. Like the SDK's own, they declare whether esbuild may drop an unused import. */
const SHIMS = path.join('node_modules', 'aws-sdk-shims');

interface SharedSdk {
  readonly contents: Uint8Array;
  readonly modules: ReadonlySet<string>;
}

const oncePerApp = createAppCache<SharedSdk | false>();

/** Has the result of `build`, with `SDK_FILE` as a further output if the handler can share it. */
export function buildWithSharedSdk(scope: IConstruct, source: EntrySource, target: BuildTarget): BuildResult {
  const folder = path.dirname(source.entry);
  const root = findAncestorWith(folder, path.join('node_modules', SCOPE));
  const buildWhole = (isEsModule = target.isEsModule): BuildResult => build(scope, source, { ...target, isEsModule });
  if (root === undefined || target.isJob || hasOptions(source)) return buildWhole();

  const own = tryWithShims(scope, source, target, root);
  if (own === undefined) return buildWhole();

  const imports = listAllImports(own.metafile).filter((one) => (one.original ?? one.path).includes(SCOPE));
  if (imports.length === 0) return own;
  // Only top-level `await` leads here. Another attempt as CommonJS would parse the SDK in vain.
  if (!('index.js' in own.metafile.outputs)) return buildWhole(true);

  const isShareable = ({ file, kind, original = '', path: found }: Import): boolean =>
    kind === 'import-statement' &&
    found.includes(path.basename(SHIMS)) &&
    getsPackageOfRoot(path.resolve(folder, file), original, root);
  if (listLibraryImports(own.metafile).length === 0 || !imports.every(isShareable)) return buildWhole();

  const modules = listModules(own.metafile, folder);
  // This only saves a build of the SDK, whose modules are compared below.
  if ([...modules].some((file) => SDK_DEPENDENCY.test(locatePackage(file)?.name ?? ''))) return buildWhole();

  const used = imports.filter((one) => modules.has(path.resolve(folder, one.path)));
  const names = [...new Set(used.flatMap(({ original }) => original ?? []))].sort();
  const key = [root, names, target.version, findEsbuild(scope, source.entry).location];
  const sdk = names.length > 0 && oncePerApp(scope, key, () => buildSdk(scope, source, target, root, names));
  if (!sdk || [...modules].some((file) => sdk.modules.has(file))) return buildWhole();

  return { ...own, outputFiles: [...own.outputFiles, { path: SDK_FILE, contents: sdk.contents }] };
}

function hasOptions(source: EntrySource): boolean {
  const isSet = ([name, value]: [string, unknown]): boolean =>
    value !== undefined && name !== 'entry' && name !== 'exportName';
  return Object.entries(source).some(isSet) || Boolean(readCompilerOption(source.entry, undefined, 'customConditions'));
}

/**
 * Returns undefined if the build fails, or warns of a file with settings. A shim may be the cause, as for an import
 * of a file in its package.
 */
function tryWithShims(
  scope: IConstruct,
  source: EntrySource,
  target: BuildTarget,
  root: string,
): BuildResult | undefined {
  // esbuild reads the settings of every folder above a file, so a machine's temporary folder could change the result.
  const folder = path.resolve(Stage.of(scope)?.outdir ?? '', `shims-${randomUUID()}`);
  try {
    const shims = writeShims(path.join(folder, SHIMS), path.join(root, 'node_modules', SCOPE));
    const own = build(scope, source, target, (all) => ({ ...all, alias: { ...shims, ...toMembers(all.alias) } }));
    return own.warnings.some(({ location }) => location?.file.endsWith('.json')) ? undefined : own;
  } catch {
    return undefined;
  } finally {
    fs.rmSync(folder, { recursive: true, force: true });
  }
}

/** Returns the file for each package. One with `exports` gets none, because `import` and `require` may differ there. */
function writeShims(folder: string, installed: string): Record<string, string> {
  const packages = fs
    .readdirSync(installed)
    .map((name) => ({ name, manifest: readJson(path.join(installed, name, 'package.json')) }))
    .filter(({ manifest }) => manifest.main !== undefined && manifest.exports === undefined);
  const sideEffects = packages.filter(({ manifest }) => manifest.sideEffects !== false).map(({ name }) => `${name}.js`);

  fs.mkdirSync(folder, { recursive: true });
  fs.writeFileSync(path.join(folder, 'package.json'), JSON.stringify({ sideEffects }));
  for (const { name } of packages) {
    // esbuild leaves an indirect call of `require` as it is.
    const code = `const load = require; module.exports = load("./${SDK_FILE}")["${SCOPE}${name}"]();`;
    fs.writeFileSync(path.join(folder, `${name}.js`), code);
  }
  return Object.fromEntries(packages.map(({ name }) => [SCOPE + name, path.join(folder, `${name}.js`)]));
}

function getsPackageOfRoot(importer: string, name: string, root: string): boolean {
  const patterns = ['tsconfig.json', 'jsconfig.json']
    .flatMap((config) => findTsconfig(path.dirname(importer), config) ?? [])
    .flatMap((config) => Object.keys(toMembers(readCompilerOption(importer, config, 'paths'))));
  const isRemapped = patterns.some((pattern) => name.startsWith(pattern.replace(/\*.*/, '')));
  return !isRemapped && tryResolve(importer, name) === tryResolve(path.join(root, 'package.json'), name);
}

/** Returns false if a package is an ES module, of which a whole bundle has only the parts that the handler uses. */
function buildSdk(
  scope: IConstruct,
  source: EntrySource,
  target: BuildTarget,
  root: string,
  names: readonly string[],
): SharedSdk | false {
  // Each package runs when the handler imports it, so their order is that of a whole bundle.
  const contents = names.map((name) => `exports["${name}"] = () => require("${name}");`).join('\n');
  const { metafile, outputFiles } = build(scope, source, target, (all) => ({
    ...all,
    // Nothing depends on the handler that happens to be the first.
    stdin: { contents, resolveDir: root, sourcefile: '<sdk>' },
    absWorkingDir: root,
    tsconfigRaw: '{}',
    sourcemap: false,
  }));

  const [output] = outputFiles;
  const isCommonJs = metafile.inputs['<sdk>']?.imports.every((one) => metafile.inputs[one.path]?.format === 'cjs');
  if (output === undefined || !isCommonJs) return false;
  return { contents: output.contents, modules: listModules(metafile, root) };
}

/** Lists the absolute paths of the files that have code in a build. */
function listModules({ outputs }: Metafile, folder: string): Set<string> {
  const inputs = Object.values(outputs).flatMap((output) => Object.entries(output.inputs));
  return new Set(inputs.filter(([, one]) => one.bytesInOutput > 0).map(([file]) => path.resolve(folder, file)));
}
