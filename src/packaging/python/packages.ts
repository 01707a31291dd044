/** Installs a Python handler's dependencies once, into a cache that all of the user's apps share. */
import * as fs from 'fs';
import * as os from 'os';
import * as path from 'path';
import { IConstruct } from 'constructs';
import { checkIndexes, chooseInstaller } from './choose-installer';
import { findInstallers } from './find-installers';
import { runInstaller } from './installers';
import { listPrivateIndexes } from './package-index';
import { describePlatform, Platform } from './platform';
import { rejectApp, Requirements } from './requirements';
import { listSettings } from './settings-files';
import { convertToUvLayout } from './uv-layout';
import { misuse } from '../../private/checks';
import { sha256 } from '../../wire/hash';

/** Increase it if the contents of a cached folder change. */
const CACHE_VERSION = 2;

/** Files in which an installer records itself, or a path on this machine. */
const INSTALLER_FILES = ['INSTALLER', 'REQUESTED', 'direct_url.json', 'uv_cache.json', 'uv_build.json'];

let scratch: string | undefined;

/** Returns the folder that holds the installed packages. It must not be changed. */
export function installPackages(scope: IConstruct, requirements: Requirements, platform: Platform): string {
  const { file, contents, hasLocalPackages } = requirements;
  const folder = path.dirname(file);
  const installers = findInstallers(scope, folder);
  checkIndexes(scope, installers, requirements);

  // Paths are omitted, so that all checkouts of a project share its packages.
  const sources = [requirements.indexes, installers.uv, installers.pip].map((indexes) =>
    listPrivateIndexes(indexes).map(({ url }) => url),
  );
  const settings = [...listSettings('uv', folder), ...listSettings('pip', folder)].map(([, text]) => text);
  const hasUv = installers.uv.command !== undefined;

  const locate = (withUv: boolean): string => {
    const inputs = [CACHE_VERSION, platform, contents, sources, settings, withUv, hasLocalPackages && file];
    return path.join(hasLocalPackages ? openScratch() : openCache(), sha256(JSON.stringify(inputs)).slice(0, 32));
  };

  // Without any installer, the packages that were installed with uv will do.
  const cached = locate(hasUv || (installers.pip.command === undefined && fs.existsSync(locate(true))));
  if (fs.existsSync(cached)) return cached;

  const target = fs.mkdtempSync(`${cached}-`);
  try {
    runInstaller(scope, { installers, requirements, platform, target });
    if (fs.existsSync(path.join(target, 'aws_cdk'))) throw rejectApp(scope, file);
    if (requirements.format === 'requirements') checkNotEmpty(scope, file, platform, target);

    // Version 0.2.0 always used uv if it was there. Other bytes would change a job's version, and so run it again.
    if (hasUv && chooseInstaller(installers, requirements).name === 'pip') convertToUvLayout(target);
    removeTraces(target);
    publish(target, cached);
    return cached;
  } finally {
    fs.rmSync(target, { recursive: true, force: true });
  }
}

/** Poetry and PDM export the project's Python versions as a marker on each line, and installers skip those silently. */
function checkNotEmpty(scope: IConstruct, file: string, platform: Platform, target: string): void {
  if (fs.readdirSync(target).some((name) => name.endsWith('.dist-info'))) return;
  throw misuse(
    scope,
    `${file} lists no package for ${describePlatform(platform)}. If its lines have markers such as python_version, ` +
      'set runtime to a version that they allow. If the handler needs no packages, empty the file.',
  );
}

/** A folder appears in the cache whole or not at all. If another synthesis was faster, its folder stays. */
function publish(target: string, cached: string): void {
  try {
    fs.renameSync(target, cached);
  } catch (error) {
    if (!fs.existsSync(cached)) throw error;
  }
}

/** Removes what differs between machines, and between uv and pip. Scripts start with the local interpreter's path. */
function removeTraces(target: string): void {
  const remove = (...parts: string[]): void => fs.rmSync(path.join(target, ...parts), { recursive: true, force: true });
  for (const name of ['bin', 'Scripts', '.lock']) remove(name);

  for (const folder of fs.readdirSync(target).filter((name) => name.endsWith('.dist-info'))) {
    for (const name of INSTALLER_FILES) remove(folder, name);

    // `importlib.metadata` reads this list, and so does the local Lambda host.
    const record = path.join(target, folder, 'RECORD');
    const lines = fs.readFileSync(record, 'utf8').split(/\r?\n/);
    const kept = lines.filter((line) => {
      const name = line.replace(/,[^,]*,[^,]*$/, '').replace(/^"(.*)"$/, '$1');
      return name !== '' && !name.startsWith('..') && fs.existsSync(path.join(target, name));
    });
    fs.writeFileSync(record, `${kept.sort().join('\n')}\n`);
  }
}

/** The cache is not in the shared temporary folder, where another user could place code in it. */
function openCache(): string {
  try {
    const base = process.env.XDG_CACHE_HOME || path.join(os.homedir(), '.cache');
    const cache = path.resolve(base, 'cdk-custom-resource-kit', 'python');
    fs.mkdirSync(cache, { recursive: true });
    fs.accessSync(cache, fs.constants.W_OK);
    return cache;
  } catch {
    // Some build containers have no home folder, or a read-only one.
    return openScratch();
  }
}

/** Returns a folder that lasts as long as this process. */
function openScratch(): string {
  if (scratch !== undefined) return scratch;
  const folder = fs.mkdtempSync(path.join(os.tmpdir(), 'python-packages-'));
  process.once('exit', () => fs.rmSync(folder, { recursive: true, force: true }));
  scratch = folder;
  return folder;
}
