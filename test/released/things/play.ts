/**
 * Upgrades the stacks in `deployed`, which are in the middle of a move and of an adoption. `play.ts store VERSION` adds
 * the installed version's stacks.
 */
import { deepStrictEqual, match } from 'node:assert';
import { randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { cpSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import * as path from 'node:path';
import { synth, type Variation } from './app';
import { LocalCloudFormation, succeeded } from 'cdk-custom-resource-kit/local';

const DEPLOYED = path.join(__dirname, 'deployed');
const STACKS = ['prod-shop', 'Store'];
const MOVED = ['Mail.blue', 'Web.blue', 'Wiki.blue'];
const HAND_MADE = ['Blog.blue', 'Docs.blue'];

/** The action of each call, and `Seed` for each run of a job. */
const actions: string[] = [];

const service = createServer((request, response) => {
  actions.push(String(request.headers['x-amz-target']).replace(/.*\./, ''));
  const body = { BackupDetails: { BackupArn: `backup-${randomUUID()}` } };
  request.resume().on('end', () => response.end(JSON.stringify(body)));
});

function createOptions(THINGS: string) {
  const SERVICE = `http://127.0.0.1:${(service.address() as AddressInfo).port}`;
  const credentials = { AWS_ACCESS_KEY_ID: 'test', AWS_SECRET_ACCESS_KEY: 'test' };
  const environment = { THINGS, SERVICE, AWS_ENDPOINT_URL_DYNAMODB: SERVICE, ...credentials };
  return { lambda: { environment }, pauseScale: 0.01 };
}

type Things = Readonly<Record<string, { readonly mark?: string; readonly data: string }>>;

function readThings(folder: string): Things {
  const read = (name: string) => JSON.parse(readFileSync(path.join(folder, name), 'utf8'));
  return Object.fromEntries(readdirSync(folder).map((name) => [name, read(name)]));
}

const listData = (things: Things, names = Object.keys(things)) => names.map((name) => [name, things[name]?.data]);

async function store(version: string): Promise<void> {
  const locate = (name: string): string => path.join(DEPLOYED, version, name);
  const assembly = synth(locate('assembly'));
  mkdirSync(locate('things'));
  for (const name of HAND_MADE) writeFileSync(locate(`things/${name}`), JSON.stringify({ mark: '', data: name }));

  const cloud = new LocalCloudFormation(assembly, createOptions(locate('things')));
  try {
    for (const stack of STACKS) succeeded(await cloud.deploy(stack));
    await cloud.save(locate('state.json'));
  } finally {
    await cloud.close();
  }

  const state = readFileSync(locate('state.json'), 'utf8');
  const formats = ['#from=', '#retained', '#adopt', '#rerun=', '"byAttribute"', '"creation"', ':[0-9a-f]{8}-stack/'];
  for (const format of formats) match(state, new RegExp(format));
}

interface Stored {
  readonly cloud: LocalCloudFormation;
  /** The things as the stored version has left them. */
  readonly stored: Things;
  read(): Things;
  /** Returns the logical IDs of the custom resources that got a request, except for the guards. */
  deploy(variation: Variation, options?: { forceRollback?: boolean; stacks?: readonly string[] }): Promise<string[]>;
}

/** Plays steps on a copy of the stored stacks. Then it finishes the move and the adoption, and destroys the stacks. */
async function play(version: string, rule: string, steps: (stacks: Stored) => Promise<void>): Promise<void> {
  const folder = mkdtempSync(path.join(__dirname, 'things-'));
  cpSync(path.join(DEPLOYED, version, 'things'), folder, { recursive: true });
  const read = (): Things => readThings(folder);
  const stored = read();
  const hosts = Object.keys(stored).filter((name) => name.endsWith('.blue'));

  const cloud = await LocalCloudFormation.load(path.join(DEPLOYED, version, 'state.json'), createOptions(folder));
  const deploy: Stored['deploy'] = async (variation, { forceRollback = false, stacks = STACKS } = {}) => {
    const assembly = synth(mkdtempSync(path.join(__dirname, 'assembly-')), { last: randomUUID(), ...variation });
    const before = cloud.events.length;
    for (const stack of stacks) {
      const result = await cloud.deploy(stack, { assembly, forceRollback });
      if (forceRollback) deepStrictEqual(result.status, 'UPDATE_ROLLBACK_COMPLETE', result.reason);
      else succeeded(result);
    }

    const events = cloud.events.slice(before).filter(({ type }) => type.startsWith('Custom::'));
    const failures = events.filter(({ status }) => status.endsWith('_FAILED'));
    deepStrictEqual(failures, [], rule);

    const requests = events.filter(
      ({ type, status }) => type !== 'Custom::RenameGuard' && /_IN_PROGRESS$/.test(status),
    );
    return [...new Set(requests.map(({ logicalId }) => logicalId))].sort();
  };

  try {
    actions.length = 0;
    await steps({ cloud, stored, read, deploy });

    await deploy({ isFinished: true });
    deepStrictEqual(listData(read(), hosts), listData(stored, hosts), rule);

    for (const stack of STACKS) succeeded(await cloud.destroy(stack));
    deepStrictEqual(read(), {}, rule);
    console.log(`things ${version} | ${rule}`);
  } finally {
    await cloud.close();
  }
}

async function playAll(version: string): Promise<void> {
  await play(version, 'the upgrade and its rollback send no request', async ({ stored, read, deploy }) => {
    for (const forceRollback of [true, false]) {
      const requested = await deploy({}, { forceRollback });
      deepStrictEqual([requested.filter((id) => id !== 'Hashed'), actions, read()], [[], [], stored]);
    }

    deepStrictEqual([await deploy({ version: 2 }), actions, read()], [['Backup', 'Cron'], [], stored]);
  });

  await play(version, 'the stored code rolls back the removal of the lines', async ({ stored, read, deploy }) => {
    await deploy({ isFinished: true }, { forceRollback: true });
    deepStrictEqual([actions, listData(read())], [[], listData(stored)]);
  });

  await play(version, 'the stored list allows a swap by an ARN or a condition', async ({ deploy }) => {
    await deploy({ queue: 'Mails' }, { forceRollback: true, stacks: ['prod-shop'] });
    deepStrictEqual(actions.sort(), ['DeleteItem', 'PutItem', 'TagResource', 'UntagResource']);
  });

  await play(version, 'a new stack has the owner of the stored ones', async ({ cloud, stored, read, deploy }) => {
    succeeded(await cloud.destroy('Store'));
    await deploy({}, { stacks: ['Store'] });
    for (const name of MOVED) deepStrictEqual(read()[name], stored[name]);
  });
}

async function main([command, version = '']: string[]): Promise<void> {
  await once(service.listen(0, '127.0.0.1').unref(), 'listening');
  if (command === 'store') return store(version);
  for (const stored of readdirSync(DEPLOYED)) await playAll(stored);
}

void main(process.argv.slice(2));
