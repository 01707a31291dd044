/**
 * Installs the packed package in a copy of app/, and runs its steps. With `--wine`, the app gets the packages for
 * Windows, and runs under Wine.
 */
import { execFileSync, execSync, spawnSync } from 'node:child_process';
import { cpSync, mkdtempSync, readFileSync, realpathSync, writeFileSync } from 'node:fs';
import { rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

const ROOT = join(__dirname, '..', '..', '..');
const WITH_WINE = join(__dirname, 'wine', 'with.sh');
const usesWine = process.argv.includes('--wine');

function install(app: string): void {
  // Without a filter, Node.js 22 crashes on Windows if a path has a non-ASCII character.
  cpSync(join(__dirname, 'app'), app, { recursive: true, filter: () => true });
  execSync(`npm pack --ignore-scripts --silent --pack-destination "${app}"`, { cwd: ROOT });
  const { name, version } = readManifest(ROOT);
  const tools = ['aws-cdk-lib', 'constructs', 'esbuild'].map((tool) => readManifest(join(ROOT, 'node_modules', tool)));
  const dependencies = {
    ...Object.fromEntries(tools.map((tool) => [tool.name, tool.version])),
    [name]: `file:${name}-${version}.tgz`,
  };
  writeFileSync(join(app, 'package.json'), JSON.stringify({ private: true, dependencies }));
  const target = usesWine ? '--os=win32 --cpu=x64' : '';
  execSync(`npm install --ignore-scripts --no-audit --no-fund --prefer-offline ${target}`, { cwd: app });
}

function readManifest(folder: string): { readonly name: string; readonly version: string } {
  return JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8'));
}

const parent = usesWine ? execFileSync(WITH_WINE, { encoding: 'utf8' }).trim() : realpathSync.native(tmpdir());
// A user's folder may have spaces, quotation marks and other letters than ASCII.
const app = mkdtempSync(join(parent, "René's app-"));
install(app);

const steps = ['--test-reporter=spec', 'steps.cjs'];
const options = { cwd: app, stdio: 'inherit' } as const;
const { status } = usesWine
  ? spawnSync(WITH_WINE, ['node', ...steps], options)
  : spawnSync(process.execPath, steps, options);

if (status === 0) {
  void rm(app, { recursive: true, maxRetries: 5 });
} else {
  console.error(`The app remains in ${app}`);
  process.exitCode = 1;
}
