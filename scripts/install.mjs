#!/usr/bin/env node
/**
 * Installs the dependencies of a folder that has its own package.json and lock file: `node scripts/install.mjs bench`.
 * Does nothing if the lock file has not changed since the last installation.
 *
 * It is JavaScript, because the gate runs it before `npm ci` has installed tsx.
 */
import { spawnSync } from 'node:child_process';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';

const folder = resolve(import.meta.dirname, '..', process.argv[2]);
const lock = readFileSync(join(folder, 'package-lock.json'));
const installed = join(folder, 'node_modules', '.installed');

if (!existsSync(installed) || !lock.equals(readFileSync(installed))) {
  // On Windows, npm is a batch file, which only a shell can start.
  const options = { cwd: folder, shell: true, stdio: 'inherit' };
  // `npm pack --dry-run` builds, too, and passes that flag on in the environment.
  const { status } = spawnSync('npm ci --no-dry-run --ignore-scripts --no-audit --no-fund', options);
  if (status !== 0) process.exit(1);
  writeFileSync(installed, lock);
}
