/**
 * Removes the declaration files that no entry point reaches: `tsx scripts/build/declarations.ts FOLDER`. The compilers
 * write one for every module, but the package's `exports` let users import only the entry points.
 */
import { readdirSync, readFileSync, rmSync } from 'node:fs';
import { join, relative, resolve } from 'node:path';
import * as ts from 'typescript';

type Exports = Readonly<Record<string, string | { readonly types: string }>>;

const OPTIONS: ts.CompilerOptions = { module: ts.ModuleKind.Node20, noLib: true, types: [], preserveSymlinks: true };

/**
 * @param root the folder with package.json
 * @returns paths relative to `root`
 */
export function listUnreachableDeclarations(root: string, folder: string): string[] {
  const files = readdirSync(join(root, folder), { recursive: true, encoding: 'utf8' });
  const declarations = files.filter((file) => /\.d\.[cm]?ts$/.test(file)).map((file) => resolve(root, folder, file));

  // Reading aws-cdk-lib's declarations would take seconds, and none of them leads back here.
  const host = ts.createCompilerHost(OPTIONS);
  const getSourceFile: typeof host.getSourceFile = (file, ...rest) =>
    declarations.includes(resolve(file)) ? host.getSourceFile(file, ...rest) : undefined;
  const program = ts.createProgram(listEntryPoints(root), OPTIONS, { ...host, getSourceFile });

  return declarations.filter((file) => program.getSourceFile(file) === undefined).map((file) => relative(root, file));
}

function listEntryPoints(root: string): string[] {
  const manifest: { exports: Exports } = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8'));
  return Object.values(manifest.exports)
    .map((target) => (typeof target === 'string' ? target.replace(/\.js$/, '.d.ts') : target.types))
    .filter((file) => file.endsWith('.d.ts'))
    .map((file) => resolve(root, file));
}

if (require.main === module) {
  const [folder] = process.argv.slice(2);
  if (folder !== 'lib' && folder !== 'lib-node') throw new Error('Pass the folder lib or lib-node.');
  for (const file of listUnreachableDeclarations('.', folder)) rmSync(file);
}
