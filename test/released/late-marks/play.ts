/**
 * An upgrade that marks more secret properties replaces nothing, erases no output and runs no job, and neither does its
 * rollback. `play.ts store VERSION` adds the installed version's stack.
 */
import { deepStrictEqual, doesNotMatch, match } from 'node:assert';
import { mkdtempSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import * as path from 'node:path';
import { synth, type Variation } from './app';
import { LocalCloudFormation, succeeded } from 'cdk-custom-resource-kit/local';

const DEPLOYED = path.join(__dirname, 'deployed');
/** Each method and job appends a line to this file. */
const REPORTS = path.join(__dirname, 'reports.txt');
const OPTIONS = {
  lambda: { environment: { REPORTS, SETTINGS: JSON.stringify({ reports: REPORTS }) } },
  pauseScale: 0.01,
};

const synthesize = (variation?: Variation): string => synth(mkdtempSync(path.join(__dirname, 'assembly-')), variation);

/** Returns the guard's list, and the metadata by which `cdk diff` announces replacements. */
function readAnnouncements(assembly: string): unknown[] {
  const templates = readdirSync(assembly).filter((name) => name.endsWith('.template.json'));
  return templates.sort().flatMap((name) => {
    const { Metadata, Resources } = JSON.parse(readFileSync(path.join(assembly, name), 'utf8'));
    return [Metadata, Resources.CustomResourceKitResponderRenameGuardA265B4D7?.Properties.Claims];
  });
}

async function store(version: string): Promise<void> {
  const cloudFormation = new LocalCloudFormation(synth(path.join(DEPLOYED, version, 'assembly')), OPTIONS);
  try {
    succeeded(await cloudFormation.deploy());
    await cloudFormation.save(path.join(DEPLOYED, version, 'state.json'));
  } finally {
    await cloudFormation.close();
  }
}

async function play(version: string): Promise<void> {
  const announced = readAnnouncements(path.join(DEPLOYED, version, 'assembly'));
  match(JSON.stringify(announced), /Bob.*Eve/);
  deepStrictEqual(readAnnouncements(synthesize()), announced);

  const cloudFormation = await LocalCloudFormation.load(path.join(DEPLOYED, version, 'state.json'), OPTIONS);
  const deploy = async (rule: string, variation: Variation, forceRollback = false) => {
    writeFileSync(REPORTS, '');
    const assembly = synthesize({ ...variation, last: rule });
    const { status, reason, outputs } = await cloudFormation.deploy(undefined, { assembly, forceRollback });
    console.log([`late-marks ${version}`, rule, status, reason].join(' | '));
    return { status, outputs, reports: readFileSync(REPORTS, 'utf8').split('\n').filter(Boolean).sort() };
  };

  try {
    const { outputs } = await cloudFormation.stack('Released');
    const updates = ['update Bob', 'update Eve'];

    deepStrictEqual(await deploy('the old code rolls back the upgrade', {}, true), {
      status: 'UPDATE_ROLLBACK_COMPLETE',
      outputs,
      reports: [...updates, ...updates].sort(),
    });
    const complete = { status: 'UPDATE_COMPLETE', outputs };
    deepStrictEqual(await deploy('each newly marked resource gets one Update', {}), { ...complete, reports: updates });
    deepStrictEqual(await deploy('and no second one', {}), { ...complete, reports: [] });

    await deploy('the secret is masked', { size: 0 });
    match(JSON.stringify(cloudFormation.events), /\*\*\* is rejected/);
    doesNotMatch(JSON.stringify(cloudFormation.events), /walnut/);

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
