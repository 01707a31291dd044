/**
 * An upgrade that hides secrets runs no job and replaces no thing, and neither does its rollback. `play.ts store
 * VERSION` adds the installed version's stack.
 */
import { deepStrictEqual, doesNotMatch, match } from 'node:assert';
import { once } from 'node:events';
import { appendFileSync, mkdtempSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import * as path from 'node:path';
import { synth, type Variation } from './app';
import { LocalCloudFormation, succeeded } from 'cdk-custom-resource-kit/local';

const DEPLOYED = path.join(__dirname, 'deployed');
/** The last version that hid no secrets. */
const PLAIN = '0.11.0';
/** Each handler, job and call appends a line to this file. */
const REPORTS = path.join(__dirname, 'reports.txt');

const secretsManager = createServer((request, response) => {
  appendFileSync(REPORTS, 'call\n');
  request.resume().on('end', () => response.end('{}'));
});

function createOptions() {
  const AWS_ENDPOINT_URL_SECRETS_MANAGER = `http://127.0.0.1:${(secretsManager.address() as AddressInfo).port}`;
  const credentials = { AWS_ACCESS_KEY_ID: 'test', AWS_SECRET_ACCESS_KEY: 'test' };
  return { lambda: { environment: { REPORTS, AWS_ENDPOINT_URL_SECRETS_MANAGER, ...credentials } }, pauseScale: 0.01 };
}

/** Returns the reports since the last call. */
function takeReports(): string[] {
  const lines = readFileSync(REPORTS, 'utf8').split('\n');
  writeFileSync(REPORTS, '');
  return lines.filter(Boolean).sort();
}

/** It upgrades the stack of 0.11.0, because only that gives a task the ID `DeployTask-2`. */
async function store(version: string): Promise<void> {
  const cloudFormation = await LocalCloudFormation.load(path.join(DEPLOYED, PLAIN, 'state.json'), createOptions());
  try {
    succeeded(await cloudFormation.deploy(undefined, { assembly: synth(path.join(DEPLOYED, version, 'assembly')) }));
    await cloudFormation.save(path.join(DEPLOYED, version, 'state.json'));
  } finally {
    await cloudFormation.close();
  }
}

async function play(version: string): Promise<void> {
  writeFileSync(REPORTS, '');
  const cloudFormation = await LocalCloudFormation.load(path.join(DEPLOYED, version, 'state.json'), createOptions());
  const deploy = async (rule: string, variation: Variation, forceRollback = false) => {
    const assembly = synth(mkdtempSync(path.join(__dirname, 'assembly-')), { ...variation, last: rule });
    const { status, reason = '', outputs } = await cloudFormation.deploy(undefined, { assembly, forceRollback });
    console.log([`secrets ${version}`, rule, status, reason].join(' | '));
    deepStrictEqual(status, forceRollback || variation.rejects ? 'UPDATE_ROLLBACK_COMPLETE' : 'UPDATE_COMPLETE');
    return { reports: takeReports(), outputs, reason };
  };
  const listJobs = ({ reports }: { reports: string[] }): string[] => reports.filter((line) => line.includes('walnut'));

  try {
    const { outputs } = await cloudFormation.stack('Released');
    const updates = version === PLAIN ? ['Update python', 'Update typescript'] : [];

    const undone = await deploy('the old code rolls back the upgrade', {}, true);
    deepStrictEqual([undone.reports, undone.outputs], [[...updates, ...updates].sort(), outputs]);

    const upgrade = await deploy('each unmarked receiver gets one Update', {});
    deepStrictEqual([upgrade.reports, upgrade.outputs], [updates, outputs]);
    deepStrictEqual((await deploy('and no second one', {})).reports, []);

    for (const rejects of ['typescript', 'python'] as const) {
      const { reason } = await deploy(`the secret is masked in ${rejects}`, { rejects });
      match(reason, /\*\*\* is rejected/);
      doesNotMatch(reason, /walnut/);
    }

    const rotated = ['Seed walnut-two', 'Switch walnut-two'];
    const undoneRotation = await deploy('runOnRollback undoes a rotation', { seed: 'two' }, true);
    deepStrictEqual(listJobs(undoneRotation), [...rotated, 'Switch walnut-one'].sort());
    deepStrictEqual(listJobs(await deploy('a rotation runs the jobs', { seed: 'two' })), rotated);
    match(JSON.stringify((await cloudFormation.stack('Released')).resources), /"DeployTask-2"/);

    succeeded(await cloudFormation.destroy());
  } finally {
    await cloudFormation.close();
  }
}

async function main([command, version = '']: string[]): Promise<void> {
  await once(secretsManager.listen(0, '127.0.0.1').unref(), 'listening');
  if (command === 'store') return store(version);
  for (const stored of readdirSync(DEPLOYED)) await play(stored);
}

void main(process.argv.slice(2));
