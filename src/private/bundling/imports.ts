/** Checks what a bundle imports: nothing of the CDK, and nothing that Lambda does not have. */
import { builtinModules } from 'module';
import { ImportRecord, Metafile } from './esbuild';

/** Packages that run at synth only. They are never bundled, because that would take a minute. */
export const SYNTH_ONLY = ['aws-cdk-lib', 'constructs'];

/**
 * Packages in Lambda's Node.js runtimes.
 *
 * @see https://docs.aws.amazon.com/lambda/latest/dg/lambda-nodejs.html
 */
const IN_RUNTIME = ['@aws-sdk/*', '@smithy/*'];

/** The imports of a file, except for those of types and of unused names, which esbuild has removed. */
function importsOf(metafile: Metafile, file: string): ImportRecord[] {
  const kept = Object.values(metafile.outputs).flatMap((output) => output.imports.map((record) => record.path));
  return (metafile.inputs[file]?.imports ?? []).filter(
    (record) => record.external !== true || kept.includes(record.path),
  );
}

/**
 * The files and packages from the entry to the first import of the CDK; undefined if there is no such import.
 */
export function chainToCdk(metafile: Metafile, entry: string): string[] | undefined {
  const chains = new Map([[entry, [entry]]]);
  for (const [file, chain] of chains) {
    for (const { path, external } of importsOf(metafile, file)) {
      if (external === true && isAmong(SYNTH_ONLY, path)) {
        return [...new Set([...chain, path].map(packageOrFile))];
      }
      if (!chains.has(path)) chains.set(path, [...chain, path]);
    }
  }
  return undefined;
}

function packageOrFile(file: string): string {
  return /.*(?:^|\/)node_modules\/((?:@[^/]+\/)?[^/]+)/.exec(file)?.[1] ?? file;
}

/**
 * Imports that the author declared external, and that Lambda's Node.js runtime lacks.
 *
 * @returns by name, whether the bundle certainly fails to load, because the import is static
 */
export function missingInRuntime(metafile: Metafile, externalModules: readonly string[]): Map<string, boolean> {
  const missing = new Map<string, boolean>();
  for (const { path, kind, external } of Object.keys(metafile.inputs).flatMap((file) => importsOf(metafile, file))) {
    if (external !== true || !isAmong(externalModules, path) || isInRuntime(path)) continue;
    missing.set(path, kind === 'import-statement' || missing.get(path) === true);
  }
  return missing;
}

function isInRuntime(path: string): boolean {
  return path.startsWith('node:') || builtinModules.includes(path) || isAmong(IN_RUNTIME, path);
}

/**
 * Whether an import is of one of these packages. As in esbuild, `*` stands for any text.
 *
 * @see https://esbuild.github.io/api/#external
 */
function isAmong(names: readonly string[], path: string): boolean {
  return names.some((name) => {
    const [beginning = '', end] = name.split('*');
    return end === undefined ? `${path}/`.startsWith(`${name}/`) : path.startsWith(beginning) && path.endsWith(end);
  });
}
