/**
 * Checks an unpacked tarball: `tsx scripts/check/packed-files.ts FOLDER`. Every bundle carries the licenses of what it
 * contains, every import of a packed file resolves, and an entry point reaches every declaration file.
 */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { isBuiltin } from 'node:module';
import { dirname, join, relative } from 'node:path';
import * as ts from 'typescript';
import { type BundledPackage, LICENSES_FILE, locateContents } from '../build/bundled-packages';
import { listUnreachableDeclarations } from '../build/declarations';

const SCRIPT = /\.[cm]?js$/;

/** Packages that are no dependency, and the files that may name them, with the reason. */
const PROVIDED: readonly (readonly [packages: RegExp, files: RegExp])[] = [
  // The peers.
  [/^(?:aws-cdk-lib|constructs)(?:\/|$)/, /^lib\//],
  // The app that `check` synthesizes for a handler's file.
  [/^(?:aws-cdk-lib\/|cdk-custom-resource-kit$)/, /^lib-node\/local\/cli\/handler-file\/app\/main\.cjs$/],
  // Lambda provides the SDK, and so does the simulator.
  [/^@aws-sdk\//, /^(?:assets|lib-node\/local\/lambda\/runtimes)\//],
];

function listLicenseProblems(root: string, file: string): string[] {
  const contents = locateContents(relative('assets', file));
  if (!existsSync(contents)) {
    return [`${file} does not come from scripts/build/bundle.ts, so its contents are unknown.`];
  }
  const packages: BundledPackage[] = JSON.parse(readFileSync(contents, 'utf8'));
  const licenses = join(root, dirname(file), LICENSES_FILE);
  const packed = existsSync(licenses) ? readFileSync(licenses, 'utf8') : '';
  return packages
    .filter(({ title, license }) => !packed.includes(title) || !packed.includes(license))
    .map(({ title }) => `${file} contains ${title}, but not its license.`);
}

function isResolvable(root: string, file: string, specifier: string): boolean {
  if (!specifier.startsWith('.')) {
    return isBuiltin(specifier) || PROVIDED.some(([packages, files]) => packages.test(specifier) && files.test(file));
  }
  const endings = SCRIPT.test(file) ? ['.js', '/index.js'] : ['.d.ts', '/index.d.ts'];
  const target = join(root, dirname(file), specifier);
  return [...(/\.(?:[cm]?js|json)$/.test(specifier) ? [''] : []), ...endings].some((end) => existsSync(target + end));
}

function listImportProblems(root: string, file: string): string[] {
  const { importedFiles } = ts.preProcessFile(readFileSync(join(root, file), 'utf8'), true, SCRIPT.test(file));
  return importedFiles
    .filter(({ fileName }) => !isResolvable(root, file, fileName))
    .map(({ fileName }) => `${file} imports ${fileName}, which is neither packed nor a dependency.`);
}

/** @param root the folder of the unpacked package */
export function listProblems(root: string): string[] {
  const files = readdirSync(root, { recursive: true, encoding: 'utf8' });
  const bundles = files.filter((file) => file.startsWith('assets/') && SCRIPT.test(file));
  const modules = files.filter((file) => SCRIPT.test(file) || file.endsWith('.d.ts'));
  return [
    ...bundles.flatMap((file) => listLicenseProblems(root, file)),
    ...modules.flatMap((file) => listImportProblems(root, file)),
  ];
}

export function listDeclarationProblems(root: string): string[] {
  return listUnreachableDeclarations(root, '.').map((file) => `${file} is packed, but no entry point reaches it.`);
}

if (require.main === module) {
  const root = process.argv[2] ?? '';
  const problems = [...listProblems(root), ...listDeclarationProblems(root)];
  for (const problem of problems) console.error(problem);
  process.exitCode = problems.length === 0 ? 0 : 1;
}
