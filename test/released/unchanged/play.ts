/**
 * An upgrade of an unchanged app sends no request and runs no job, also for a stand-in of the state file.
 * `play.ts store VERSION` adds the installed version's stack.
 */
import { deepStrictEqual } from 'node:assert';
import { execFileSync } from 'node:child_process';
import { mkdtempSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import * as path from 'node:path';
import { synth } from './app';
import { LocalCloudFormation, succeeded } from 'cdk-custom-resource-kit/local';

const DEPLOYED = path.join(__dirname, 'deployed');
/** Each handler and job appends a line to this file. */
const REPORTS = path.join(__dirname, 'reports.txt');
const CLI = path.join(__dirname, '../node_modules/cdk-custom-resource-kit/lib-node/local/cli/main.js');

/** Returns the reports since the last call. */
function takeReports(): string[] {
  const lines = readFileSync(REPORTS, 'utf8').split('\n');
  writeFileSync(REPORTS, '');
  return lines.filter(Boolean).sort();
}

/** Only the CLI creates a stand-in on request. */
function store(version: string): void {
  const assembly = synth(path.join(DEPLOYED, version, 'assembly'));
  const state = path.join(DEPLOYED, version, 'state.json');
  const options = ['--state', state, '--stand-in', 'Skipped', '--env', `REPORTS=${REPORTS}`];

  execFileSync(process.execPath, [CLI, 'deploy', assembly, ...options], { stdio: 'inherit' });

  deepStrictEqual(takeReports(), ['Create mail [false]', 'Create www [false]', 'job in Python', 'job in TypeScript']);
}

async function play(version: string): Promise<void> {
  const options = { lambda: { environment: { REPORTS } }, pauseScale: 0.01 };
  const cloudFormation = await LocalCloudFormation.load(path.join(DEPLOYED, version, 'state.json'), options);
  const deploy = async (size: number, forceRollback = false) => {
    const assembly = synth(mkdtempSync(path.join(__dirname, 'assembly-')), { size, last: 'second' });
    const { status, reason } = await cloudFormation.deploy(undefined, { assembly, forceRollback });
    console.log([`unchanged ${version}`, status, reason].join(' | '));
    return [status, ...takeReports()];
  };
  try {
    deepStrictEqual(await deploy(1, true), ['UPDATE_ROLLBACK_COMPLETE']);
    deepStrictEqual(await deploy(1), ['UPDATE_COMPLETE']);
    // A changed physical ID would add a Delete. The stand-in has no thing, so it gets a Create.
    const changes = ['Create skipped [false]', 'Update mail [false]', 'Update www [false]'];
    deepStrictEqual(await deploy(2), ['UPDATE_COMPLETE', ...changes]);

    succeeded(await cloudFormation.destroy());
    deepStrictEqual(takeReports(), ['Delete mail', 'Delete skipped', 'Delete www']);
  } finally {
    await cloudFormation.close();
  }
}

async function main([command, version = '']: string[]): Promise<void> {
  writeFileSync(REPORTS, '');
  if (command === 'store') return store(version);
  for (const stored of readdirSync(DEPLOYED)) await play(stored);
}

void main(process.argv.slice(2));
