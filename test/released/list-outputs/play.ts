/**
 * Upgrades each stack in `deployed`, whose template must still find the attribute of an output with `*`. `play.ts store
 * VERSION` adds the installed version's stack.
 */
import { deepStrictEqual } from 'node:assert';
import { once } from 'node:events';
import { mkdtempSync, readdirSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import * as path from 'node:path';
import { text } from 'node:stream/consumers';
import { synth, type Variation } from './app';
import { LocalCloudFormation } from 'cdk-custom-resource-kit/local';

const DEPLOYED = path.join(__dirname, 'deployed');
const [command, version = ''] = process.argv.slice(2);
const isStoring = command === 'store';

const secretsManager = createServer(
  (request, response) =>
    void text(request).then((body) => {
      const [prefix] = JSON.parse(body).Filters[0].Values;
      response.end(JSON.stringify({ SecretList: [{ Name: `${prefix}-1` }, { Name: `${prefix}-2` }] }));
    }),
);

async function play(name: string): Promise<void> {
  const state = path.join(DEPLOYED, name, 'state.json');
  const { port } = secretsManager.address() as AddressInfo;
  const options = { lambda: { environment: { AWS_ENDPOINT_URL: `http://127.0.0.1:${port}` } } };
  const cloudFormation = isStoring
    ? new LocalCloudFormation(synth(path.join(DEPLOYED, name, 'assembly'), {}), options)
    : await LocalCloudFormation.load(state, options);
  const deploy = async (variation: Variation, forceRollback: boolean, wanted: readonly string[], rule: string) => {
    const assembly = synth(mkdtempSync(path.join(__dirname, 'assembly-')), variation);
    const { status, outputs, reason } = await cloudFormation.deploy(undefined, { assembly, forceRollback });
    console.log([`list-outputs ${name}`, rule, status, reason].join(' | '));
    deepStrictEqual([status, outputs.Names], wanted);
  };
  try {
    if (isStoring) {
      deepStrictEqual((await cloudFormation.deploy()).outputs.Names, 'blue-1 blue-2');
      return await cloudFormation.save(state);
    }
    await deploy(
      { prefix: 'green' },
      true,
      ['UPDATE_ROLLBACK_COMPLETE', 'blue-1 blue-2'],
      'a rollback restores the list',
    );
    await deploy({ last: 'two' }, false, ['UPDATE_COMPLETE', 'blue-1 blue-2'], 'the upgrade reads the stored list');
    await deploy({ prefix: 'green' }, false, ['UPDATE_COMPLETE', 'green-1 green-2'], 'an update returns another list');
    deepStrictEqual((await cloudFormation.destroy()).status, 'DELETE_COMPLETE');
  } finally {
    await cloudFormation.close();
  }
}

async function main(): Promise<void> {
  await once(secretsManager.listen(0, '127.0.0.1').unref(), 'listening');
  for (const name of isStoring ? [version] : readdirSync(DEPLOYED)) await play(name);
}

main().catch((error: unknown) => {
  console.error(error);
  process.exitCode = 1;
});
