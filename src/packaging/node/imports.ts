/** Checks that a bundle imports neither the CDK nor anything that is missing in Lambda. */
import { builtinModules } from 'module';
import { posix, resolve } from 'path';
import { ImportRecord, Metafile } from './esbuild';
import { isOptionalImport, locatePackage, toPackageName } from './packages';
import { spellName } from '../../private/checks';
import { NamedFile } from '../shared/asset-files';

/** Packages that only run during synthesis. They are never bundled, because that would take a minute. */
export const SYNTH_ONLY = ['aws-cdk-lib', 'constructs'];

/**
 * Packages in Lambda's Node.js runtimes.
 *
 * @see https://docs.aws.amazon.com/lambda/latest/dg/lambda-nodejs.html
 */
const IN_RUNTIME = ['@aws-sdk/*'];

/**
 * Lambda has these below `@aws-sdk/node_modules`, where a function's code does not find them. Its `NODE_PATH` may name
 * that folder, so the failure is not certain.
 *
 * @see https://github.com/aws/aws-sdk-js-v3/issues/6169
 */
const INSIDE_SDK = ['@smithy/*'];

/** Lists each file's imports, except for the type imports and unused imports that esbuild has removed. */
export function listImports({ inputs, outputs }: Metafile): Map<string, ImportRecord[]> {
  const kept = new Set(Object.values(outputs).flatMap(({ imports }) => imports.map(({ path }) => path)));
  const isKept = ({ path, external }: ImportRecord): boolean => external !== true || kept.has(path);
  return new Map(Object.entries(inputs).map(([file, { imports }]) => [file, imports.filter(isKept)]));
}

/** Finds the chain of files and packages from the entry to the first import of the CDK, if there is one. */
export function findChainToCdk(metafile: Metafile, entry: string): string[] | undefined {
  const imports = listImports(metafile);
  const chains = new Map([[entry, [entry]]]);
  for (const [file, chain] of chains) {
    for (const { path, external } of imports.get(file) ?? []) {
      if (external === true && isAmong(SYNTH_ONLY, path)) {
        return [...new Set([...chain, path].map((step) => locatePackage(step)?.name ?? step))];
      }
      if (!chains.has(path)) chains.set(path, [...chain, path]);
    }
  }
  return undefined;
}

/**
 * Finds imports that the author declared external, but that neither Lambda's Node.js runtime nor `extras` have.
 *
 * @returns for each import, whether the bundle is certain to fail to load
 */
export function findMissingModules(
  metafile: Metafile,
  { entry, externalModules = [] }: { readonly entry: string; readonly externalModules?: readonly string[] },
  extras: readonly NamedFile[],
): Map<string, boolean> {
  const missing = new Map<string, boolean>();
  for (const [file, imports] of listImports(metafile)) {
    for (const { path, kind, external } of imports) {
      if (external !== true || !isAmong(externalModules, path) || isInRuntime(path)) continue;
      const isStatic = kind === 'import-statement';
      const isCertain = isStatic && !isAmong(INSIDE_SDK, path);
      if (isStatic || !isOptionalImport(resolve(entry, '..', file), path)) {
        missing.set(path, isCertain || missing.get(path) === true);
      }
    }
  }

  return new Map([...missing].filter(([name]) => !isShipped(name, extras)));
}

export function describeMissingModule(name: string): string {
  return (
    `The external module ${JSON.stringify(name)} is not in the Lambda runtime, and the function has no ` +
    `layers. Remove it from ${spellName('externalModules')} to bundle it, or add a layer that provides it.`
  );
}

/** Whether the extra files contain an imported file or package. */
function isShipped(specifier: string, extras: readonly NamedFile[]): boolean {
  if (specifier.startsWith('.')) return extras.some(({ name }) => name.startsWith(posix.normalize(specifier)));
  const prefix = `node_modules/${toPackageName(specifier)}/`;
  return extras.some(({ name }) => name.replace(/^(?:\.\.\/)+/, '').startsWith(prefix));
}

export function isInRuntime(path: string): boolean {
  return path.startsWith('node:') || builtinModules.includes(path) || isAmong(IN_RUNTIME, path);
}

/**
 * Whether an import belongs to one of these packages. As in esbuild, `*` matches any characters.
 *
 * @see https://esbuild.github.io/api/#external
 */
function isAmong(names: readonly string[], path: string): boolean {
  return names.some((name) => {
    const [beginning = '', end] = name.split('*');
    return end === undefined ? `${path}/`.startsWith(`${name}/`) : path.startsWith(beginning) && path.endsWith(end);
  });
}
