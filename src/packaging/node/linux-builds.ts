/**
 * Determines whether native packages run in Lambda, and downloads their builds for Linux where a package manager has
 * only installed those for the local machine.
 */
import { spawnSync } from 'child_process';
import * as fs from 'fs';
import * as path from 'path';
import { IConstruct } from 'constructs';
import { Package } from './packages';
import { misuse, spellName } from '../../private/checks';
import { findAncestorWith, NamedFile } from '../shared/asset-files';

/** A processor architecture, as npm names it. */
export type Cpu = 'x64' | 'arm64';

/** The field `e_machine` of an ELF header, at byte 18. @see https://refspecs.linuxfoundation.org/elf/gabi4+/ch4.eheader.html */
const ELF_MACHINE = { x64: 62, arm64: 183 };

/** Whether `os`, `cpu` and `libc` in its `package.json` allow the package in Lambda. */
export function allowsLambda({ platforms }: Package, cpu: Cpu): boolean {
  const allows = (values: readonly string[], wanted: string): boolean =>
    !values.includes(`!${wanted}`) &&
    (values.includes(wanted) || values.every((value) => value === 'any' || value.startsWith('!')));
  return allows(platforms.os, 'linux') && allows(platforms.cpu, cpu) && allows(platforms.libc, 'glibc');
}

/** Whether a package's files have an addon for Lambda, or need none. Some packages have one for each platform. */
export function hasAddonForLambda(files: readonly NamedFile[], cpu: Cpu): boolean {
  const addons = files.filter(({ name }) => name.endsWith('.node')).map(({ contents }) => Buffer.from(contents));
  const fits = (addon: Buffer): boolean =>
    addon.toString('latin1', 0, 4) === '\x7fELF' && addon[18] === ELF_MACHINE[cpu];
  return addons.length === 0 || addons.some(fits);
}

/** Whether an optional dependency is named like a build for Lambda, as `@img/sharp-linux-arm64` is. */
export function isBuildForLambda(name: string, cpu: Cpu): boolean {
  const words = name.split(/[/_.-]/);
  return words.includes('linux') && words.includes(cpu) && !words.includes('musl');
}

export interface Download {
  /** The range of versions of each package, by name. */
  readonly packages: ReadonlyMap<string, string>;
  /** A folder in the author's project, whose `.npmrc` applies. */
  readonly project: string;
  /** An empty folder, which gets a `node_modules`. */
  readonly destination: string;
}

/** Installs packages for another platform. None of their scripts runs. */
export function download(scope: IConstruct, { packages, project, destination }: Download): void {
  const dependencies = Object.fromEntries(packages);
  fs.writeFileSync(path.join(destination, 'package.json'), JSON.stringify({ private: true, dependencies }));
  const configured = findAncestorWith(project, '.npmrc');
  if (configured !== undefined) fs.copyFileSync(path.join(configured, '.npmrc'), path.join(destination, '.npmrc'));

  // `--force` skips the check of the platform. `npm run` passes the project's own folder on in a variable.
  // `--prefer-offline` would miss a version that is newer than the cache: https://github.com/npm/cli/issues/6367
  const flags = ['--prefix=.', '--force', '--ignore-scripts', '--no-audit', '--no-fund'];
  const { status, stderr, error } = spawnSync(
    'npm',
    ['install', ...flags, '--no-update-notifier', '--loglevel=error'],
    {
      cwd: destination,
      encoding: 'utf8',
      // There, npm is a batch file.
      shell: process.platform === 'win32',
    },
  );
  if (status === 0) return;

  const wanted = [...packages].map(([name, range]) => `${name}@${range}`).join(' and ');
  throw misuse(
    scope,
    `${spellName('nodeModules')} requires ${wanted} for Lambda, but npm could not download it. Make sure that npm is ` +
      `on the PATH and can reach your registry.\n${error?.message ?? stderr.trim()}`,
  );
}
