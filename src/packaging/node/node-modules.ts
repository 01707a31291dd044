/**
 * Collects the packages of `nodeModules`, with all that they depend on.
 *
 * They are copied from the author's project, so they have the versions and patches that were tested, whatever package
 * manager installed them. Only builds for Linux that the project lacks are downloaded.
 */
import * as fs from 'fs';
import * as os from 'os';
import * as path from 'path';
import { IConstruct } from 'constructs';
import { allowsLambda, Cpu, download, hasAddonForLambda, isBuildForLambda } from './linux-builds';
import type { PackageChoice } from './package-versions';
import { findPackage, isBare, Package, toPackageName } from './packages';
import { describeValue, misuse, spellName } from '../../private/checks';
import { MAX_UNZIPPED_CODE_BYTES } from '../../private/quotas';
import { isJunkFile, listFiles, LocalFile, readFile } from '../shared/asset-files';

export function checkNodeModules(scope: IConstruct, names: readonly string[] = []): void {
  const option = spellName('nodeModules');
  if (!Array.isArray(names)) {
    throw misuse(scope, `${option} must be a list of packages, but it is ${describeValue(names)}. Wrap it in a list.`);
  }

  for (const name of names) {
    if (typeof name === 'string' && isBare(name) && toPackageName(name) === name) continue;
    throw misuse(
      scope,
      `Each item of ${option} must be the name of a package, but one is ${describeValue(name)}. Omit versions, paths ` +
        'and patterns.',
    );
  }
}

/**
 * Returns the files, named `node_modules/…`, in the order of their names.
 *
 * @param folder the entry's folder
 */
export function readNodeModules(
  scope: IConstruct,
  folder: string,
  choices: readonly PackageChoice[],
  cpu: Cpu,
): LocalFile[] {
  if (choices.length === 0) return [];
  const downloads = fs.mkdtempSync(path.join(fs.realpathSync(os.tmpdir()), 'node-modules-'));
  try {
    return new PackageTree(scope, { project: folder, downloads, cpu }).collect(choices);
  } finally {
    fs.rmSync(downloads, { recursive: true, force: true });
  }
}

interface Dependency {
  readonly found: Package;
  readonly isOptional: boolean;
}

class PackageTree {
  /** The packages by their folder in the asset. */
  private readonly placed = new Map<string, Package>();
  private readonly files: LocalFile[][] = [];
  private bytes = 0;

  constructor(
    private readonly scope: IConstruct,
    private readonly settings: { readonly project: string; readonly downloads: string; readonly cpu: Cpu },
  ) {}

  public collect(choices: readonly PackageChoice[]): LocalFile[] {
    for (const { name, chosen } of choices) this.place('', this.require(chosen, `"${name}"`));
    // The loop also visits the packages that it adds.
    for (const [location, parent] of this.placed) {
      const required = parent.required.map((name) => this.findRequired(name, parent));
      for (const dependency of [...required, ...this.findOptional(parent)]) this.place(location, dependency);
    }
    return this.files.flat().sort((a, b) => (a.name < b.name ? -1 : 1));
  }

  /** Above the downloads is the system's temporary folder, where any user can create a `node_modules`. */
  private find(name: string, from: string): Package | undefined {
    return findPackage(name, from, this.settings.downloads);
  }

  private findRequired(name: string, parent: Package): Dependency {
    return this.require(this.find(name, parent.folder), `"${name}" for "${parent.name}"`);
  }

  private require(found: Package | undefined, which: string): Dependency {
    if (found !== undefined) return { found, isOptional: false };
    const { project } = this.settings;
    throw this.fail(`requires ${which}, but it is in no node_modules folder at or above ${project}. Install it.`);
  }

  private findOptional(parent: Package): Dependency[] {
    const { project, downloads, cpu } = this.settings;
    const all = [...parent.optional].map(([name, range]) => ({ name, range, found: this.find(name, parent.folder) }));
    const installed = all.flatMap(({ found }) => (found === undefined ? [] : [{ found, isOptional: true }]));
    const missing = all.filter(({ name, found }) => found === undefined && isBuildForLambda(name, cpu));
    if (missing.length === 0) return installed;
    const destination = fs.mkdtempSync(path.join(downloads, 'builds-'));
    download(this.scope, { packages: new Map(missing.map(({ name, range }) => [name, range])), project, destination });
    return [...installed, ...missing.map(({ name }) => this.findRequired(name, { ...parent, folder: destination }))];
  }

  /** Puts a package at the top, or below its parent if Node.js would find another version from there. */
  private place(parent: string, { found, isOptional }: Dependency): void {
    const visible = listCandidates(parent, found.name).flatMap((candidate) => this.placed.get(candidate) ?? [])[0];
    if (visible?.version === found.version) return;

    const location = path.posix.join(visible === undefined ? '' : parent, 'node_modules', found.name);
    const { cpu } = this.settings;
    const files = allowsLambda(found, cpu) ? this.readFiles(found, location) : undefined;
    if (files === undefined || !hasAddonForLambda(files, cpu)) {
      if (isOptional) return;
      throw this.fail(
        `requires "${found.name}", but ${found.folder} is not built for Linux on ${cpu}. Synthesize on that ` +
          `platform, or put the package in a layer and list it in ${spellName('externalModules')} instead.`,
      );
    }

    this.placed.set(location, found);
    this.files.push(files);

    this.bytes += files.reduce((sum, { contents }) => sum + contents.length, 0);
    if (this.bytes <= MAX_UNZIPPED_CODE_BYTES) return;
    throw this.fail(
      `has more than ${MAX_UNZIPPED_CODE_BYTES} bytes, which is Lambda's limit for a function's code. List only the ` +
        'packages that cannot be bundled, or run the code in a container.',
    );
  }

  private readFiles(found: Package, location: string): LocalFile[] {
    const { folder } = found;
    // Another package may load files from its docs/, but this library's manual is only for readers.
    const manual = found.name === 'cdk-custom-resource-kit' ? ['docs', 'API.md'] : [];
    const omitted = ['node_modules', ...manual].map((name) => path.join(folder, name));
    const isOmitted = (file: string): boolean => isJunkFile(file) || omitted.includes(file);
    return [...listFiles(this.scope, folder, isOmitted)].map(([name, file]) => readFile([`${location}/${name}`, file]));
  }

  private fail(problem: string): Error {
    return misuse(this.scope, `${spellName('nodeModules')} ${problem}`);
  }
}

/** Lists the folders in which Node.js looks for a package from `location`, the nearest first. */
function listCandidates(location: string, name: string): string[] {
  const own = path.posix.join(location, 'node_modules', name);
  if (location === '') return [own];
  return [own, ...listCandidates(location.slice(0, Math.max(location.lastIndexOf('/node_modules/'), 0)), name)];
}
