/**
 * Named things keep their physical IDs, marks and data, whichever version's code serves a request. `play.ts store
 * VERSION` adds the installed version's stack.
 */
import { deepStrictEqual, match } from 'node:assert';
import { cpSync, mkdirSync, mkdtempSync, readdirSync, readFileSync } from 'node:fs';
import * as path from 'node:path';
import { synth, synthSuccessor, type Variation } from './app';
import { LocalCloudFormation, succeeded } from 'cdk-custom-resource-kit/local';

const DEPLOYED = path.join(__dirname, 'deployed');

/** Each thing is a file in this folder. */
const locateThings = (version: string): string => path.join(DEPLOYED, version, 'things');

function createOptions(version: string) {
  return { lambda: { environment: { THINGS: locateThings(version) } }, pauseScale: 0.01 };
}

function readThings(version: string): Record<string, object> {
  const folder = locateThings(version);
  const read = (name: string): object => JSON.parse(readFileSync(path.join(folder, name), 'utf8'));
  return Object.fromEntries(readdirSync(folder).map((name) => [name, read(name)]));
}

async function store(version: string): Promise<void> {
  const assembly = synth(path.join(DEPLOYED, version, 'assembly'));
  mkdirSync(locateThings(version));

  const cloudFormation = new LocalCloudFormation(assembly, createOptions(version));
  try {
    succeeded(await cloudFormation.deploy());
    await cloudFormation.save(path.join(DEPLOYED, version, 'state.json'));
  } finally {
    await cloudFormation.close();
  }
}

async function play(version: string): Promise<void> {
  const isFirst = version === '0.11.0';
  const asStored: Variation = { withoutFront: isFirst, hasUnmarked: !isFirst };
  const names = isFirst ? ['Mail', 'Shop', 'Web'] : ['Mail', 'News', 'Shop', 'Web', 'Wiki'];
  const listNames = (zone: string): string[] => names.map((name) => `${name}.${zone}`);

  const stored = readThings(version);
  const resized = Object.fromEntries(Object.entries(stored).map(([name, thing]) => [name, { ...thing, size: 2 }]));

  const state = path.join(DEPLOYED, version, 'state.json');
  const cloudFormation = await LocalCloudFormation.load(state, createOptions(version));
  const deploy = async (rule: string, variation: Variation, forceRollback = false) => {
    const assembly = synth(mkdtempSync(path.join(__dirname, 'assembly-')), { ...asStored, ...variation, last: rule });
    const { status, reason, outputs } = await cloudFormation.deploy(undefined, { assembly, forceRollback });
    console.log([`named ${version}`, rule, status, reason].join(' | '));
    deepStrictEqual(status, forceRollback ? 'UPDATE_ROLLBACK_COMPLETE' : 'UPDATE_COMPLETE');
    return [readThings(version), outputs];
  };

  try {
    const { outputs: ids } = await cloudFormation.stack('Released');
    deepStrictEqual(Object.keys(stored), listNames('blue'));

    const switched = synth(mkdtempSync(path.join(__dirname, 'assembly-')), { ...asStored, withoutFront: !isFirst });
    const { status, reason = '', outputs } = await cloudFormation.deploy(undefined, { assembly: switched });
    console.log([`named ${version}`, 'a relay cannot gain or lose a front', status, reason].join(' | '));
    match(reason, /service token/);
    deepStrictEqual([status, readThings(version), outputs], ['UPDATE_ROLLBACK_COMPLETE', stored, ids]);

    deepStrictEqual(await deploy('the old code rolls back a change', { size: 2 }, true), [stored, ids]);
    deepStrictEqual(await deploy('the old code rolls back a rename', { zone: 'green' }, true), [stored, ids]);

    const before = cloudFormation.events.length;
    deepStrictEqual(await deploy('the rollback of the upgrade changes nothing', {}, true), [stored, ids]);
    deepStrictEqual(await deploy('the upgrade changes nothing', {}), [stored, ids]);
    // The front gets the new code and timeout. Another `ServiceToken` or a request would be an event of `Shop`.
    const unchanged = isFirst ? /^(Shop|Relay)/ : /^Shop/;
    const ofRelay = cloudFormation.events.slice(before).filter(({ logicalId }) => unchanged.test(logicalId));
    deepStrictEqual(ofRelay, []);

    deepStrictEqual(await deploy('the things change in place', { size: 2 }), [resized, ids]);

    await deploy('a rename deletes the old things', { zone: 'green' });
    deepStrictEqual(Object.keys(readThings(version)), listNames('green'));

    succeeded(await cloudFormation.destroy());
    deepStrictEqual(readThings(version), {});
  } finally {
    await cloudFormation.close();
  }
}

/** The stored stack keeps its code, which knows no shared mark. */
async function playMove(version: string): Promise<void> {
  const copy = `${version}-moved`;
  cpSync(locateThings(version), locateThings(copy), { recursive: true });
  const { 'Mail.blue': mail, 'Web.blue': web } = readThings(copy);
  const listData = (things: readonly (object | undefined)[]): unknown[] =>
    things.map((thing = {}) => Reflect.get(thing, 'data'));

  const state = path.join(DEPLOYED, version, 'state.json');
  const cloudFormation = await LocalCloudFormation.load(state, createOptions(copy));
  const deploy = async (isMoving: boolean): Promise<void> => {
    const assembly = synthSuccessor(mkdtempSync(path.join(__dirname, 'assembly-')), isMoving);
    succeeded(await cloudFormation.deploy('Successor', { assembly }));
  };

  try {
    await deploy(true);
    succeeded(await cloudFormation.destroy('Released'));
    await deploy(false);
    deepStrictEqual(listData(Object.values(readThings(copy))), listData([mail, web]));
    console.log([`named ${version}`, 'the old code deletes no thing that has moved'].join(' | '));

    succeeded(await cloudFormation.destroy('Successor'));
    deepStrictEqual(readThings(copy), {});
  } finally {
    await cloudFormation.close();
  }
}

async function main([command, version = '']: string[]): Promise<void> {
  if (command === 'store') return store(version);
  for (const stored of readdirSync(DEPLOYED)) {
    await playMove(stored);
    await play(stored);
  }
}

void main(process.argv.slice(2));
