/**
 * Finds an import that keeps a CommonJS bundle from loading in Lambda. esbuild turns an `import` statement for a package
 * in `nodeModules` into `require`, which cannot load an ES module there.
 *
 * Only a certain failure counts, because a bundle that works must stay as it is. `import()` works, and a `require`, or a
 * file that is loaded on demand, may never run or have a fallback.
 */
import { spawnSync } from 'child_process';
import * as fs from 'fs';
import * as path from 'path';
import { fileURLToPath } from 'url';
import { IConstruct } from 'constructs';
import { build } from './build';
import type { Bundle } from './bundle';
import type { Metafile } from './esbuild';
import type { PackageChoice } from './package-versions';
import { isInModuleScope, locatePackage, toPackageName } from './packages';
import { toMembers } from '../../contract/values';
import { spellName } from '../../private/checks';

export interface EsOnlyImport {
  readonly specifier: string;
  /** The files that lead to the import, from the entry on. */
  readonly chain: readonly string[];
}

/** The imports with which code lets `require` compile ES modules. */
const REQUIRE_HOOK = /^(?:tsx(?:\/|$)|(?:@babel|@swc|@swc-node|esbuild|jiti|sucrase|ts-node)[/-]register)/;

/** It ends in a comment, because esbuild appends the subpath of an import to an alias. */
const STUB = 'data:text/javascript,module.exports = {}; //';

/** Prints a `Resolution` for each argument. */
const RESOLVE = `
import { createRequire } from 'node:module';
const attempt = (resolve, name) => { try { return resolve(name); } catch { return ''; } };
const { resolve } = createRequire(import.meta.url);
const find = (name) => ({ name, required: attempt(resolve, name), imported: attempt(import.meta.resolve, name) });
console.log(JSON.stringify(process.argv.slice(1).map(find)));`;

/** What `require` and `import` find for a specifier. A string is empty if they find nothing. */
interface Resolution {
  readonly name: string;
  readonly required: string;
  readonly imported: string;
}

export function findEsOnlyImport(scope: IConstruct, bundle: Bundle): EsOnlyImport | undefined {
  const { source, result, choices } = bundle;
  const imports = result.metafile.outputs['index.js']?.imports ?? [];
  const required = imports.filter(({ kind }) => kind === 'require-call').map((imported) => imported.path);
  if (required.some((specifier) => REQUIRE_HOOK.test(specifier))) return undefined;

  const esOnly = choices.flatMap((choice) => listEsOnly(path.dirname(source.entry), choice, required));
  if (esOnly.length === 0) return undefined;

  // esbuild also lists a removed import of types as external. With a stub for the package, the others are not.
  const stubs = Object.fromEntries(esOnly.map((specifier) => [specifier, STUB]));
  const { metafile } = build(scope, source, { ...bundle, isEsModule: false }, (options) => ({
    ...options,
    alias: { ...stubs, ...toMembers(options.alias) },
    sourcemap: false,
  }));
  return findStaticImport(metafile, path.basename(source.entry), esOnly);
}

/** Completes the sentence "The handler entry <path> …" for a provider. */
export function describeEsOnlyImport({ specifier, chain }: EsOnlyImport): string {
  const nodeModules = spellName('nodeModules');
  const [outermost] = chain.flatMap((file) => locatePackage(file)?.name ?? []);
  const steps = new Set([...chain.map((file) => locatePackage(file)?.name ?? file), specifier]);
  const listing = outermost === undefined ? 'Replace' : `List "${outermost}" in ${nodeModules} too, and replace`;
  return (
    `imports an ES module from ${nodeModules}, which a provider's CommonJS bundle cannot require in Lambda: ` +
    `${[...steps].join(' → ')}. ${listing} the import statement with await import("${outermost ?? specifier}") ` +
    `inside the method that uses it. Or remove "${toPackageName(specifier)}" from ${nodeModules} to bundle it.`
  );
}

/** Lists the specifiers of this package that only `import` can load. */
function listEsOnly(folder: string, { name, chosen, importers }: PackageChoice, all: readonly string[]): string[] {
  const specifiers = all.filter((specifier) => toPackageName(specifier) === name);
  const importer = importers.find(({ found }) => found.version === chosen?.version);
  if (importer === undefined || specifiers.length === 0) return [];

  return resolveAsInLambda(path.resolve(folder, importer.file, '..'), specifiers)
    .filter(needsImport)
    .map((resolution) => resolution.name);
}

/** The app's own process may resolve otherwise: by the condition `module-sync`, or through tsx or Jest. */
function resolveAsInLambda(cwd: string, specifiers: readonly string[]): Resolution[] {
  const flags = ['--no-experimental-require-module'].filter((flag) => process.allowedNodeEnvironmentFlags.has(flag));
  const args = [...flags, '--input-type=module', '--eval', RESOLVE, ...specifiers];
  const env = { ...process.env, NODE_OPTIONS: '' };
  const { status, stdout } = spawnSync(process.execPath, args, { cwd, env, encoding: 'utf8' });
  return status === 0 ? JSON.parse(stdout) : [];
}

/** @see https://nodejs.org/api/packages.html#determining-module-system */
function needsImport({ required, imported }: Resolution): boolean {
  if (required === '') return imported !== '' && fs.existsSync(fileURLToPath(imported));
  return required.endsWith('.mjs') || isInModuleScope(required);
}

/** Follows only `import` statements, because those run whenever the bundle loads. */
function findStaticImport(metafile: Metafile, entry: string, specifiers: readonly string[]): EsOnlyImport | undefined {
  const bundled = metafile.outputs['index.js']?.inputs ?? {};
  const chains = new Map([[entry, [entry]]]);
  for (const [file, chain] of chains) {
    for (const { path: imported, original = '', kind, external } of metafile.inputs[file]?.imports ?? []) {
      if (kind !== 'import-statement' || external === true) continue;
      if (specifiers.includes(original) && file in bundled) return { specifier: original, chain };
      if (!chains.has(imported)) chains.set(imported, [...chain, imported]);
    }
  }
  return undefined;
}
