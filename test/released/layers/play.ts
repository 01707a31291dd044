/**
 * Opens each state file in `deployed`, whose function must still find its layer. `play.ts store VERSION` adds the
 * installed version's stack.
 */
import { deepStrictEqual } from 'node:assert';
import { mkdtempSync, readdirSync } from 'node:fs';
import * as path from 'node:path';
import { synth } from './app';
import { LocalCloudFormation, succeeded } from 'cdk-custom-resource-kit/local';

const DEPLOYED = path.join(__dirname, 'deployed');

async function store(version: string): Promise<void> {
  const cloudFormation = new LocalCloudFormation(synth(path.join(DEPLOYED, version, 'assembly'), 'hello', 'bob'));
  try {
    succeeded(await cloudFormation.deploy());
    await cloudFormation.save(path.join(DEPLOYED, version, 'state.json'));
  } finally {
    await cloudFormation.close();
  }
}

async function play(version: string): Promise<void> {
  const cloudFormation = await LocalCloudFormation.load(path.join(DEPLOYED, version, 'state.json'));
  const deploy = async (word: string, name: string, forceRollback = false) => {
    const assembly = synth(mkdtempSync(path.join(__dirname, 'assembly-')), word, name);
    const { status, outputs, reason } = await cloudFormation.deploy(undefined, { assembly, forceRollback });
    console.log([`layers ${version}`, status, reason].join(' | '));
    return [status, outputs.Greeting];
  };
  try {
    // The rollback needs the stored layer, which this assembly lacks.
    deepStrictEqual(await deploy('bye', 'ann', true), ['UPDATE_ROLLBACK_COMPLETE', 'hello bob']);
    deepStrictEqual(await deploy('hello', 'ann'), ['UPDATE_COMPLETE', 'hello ann']);
    deepStrictEqual(await deploy('bye', 'cy'), ['UPDATE_COMPLETE', 'bye cy']);
    succeeded(await cloudFormation.destroy());
  } finally {
    await cloudFormation.close();
  }
}

async function main([command, version = '']: string[]): Promise<void> {
  if (command === 'store') return store(version);
  for (const stored of readdirSync(DEPLOYED)) await play(stored);
}

void main(process.argv.slice(2));
