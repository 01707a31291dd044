/**
 * Upgrades each stack in `deployed`, and then renames its `AwsCall`s. `play.ts store VERSION` adds the installed
 * version's stack.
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

/** The data of each row. A row that is deleted and created again has lost it. */
let rows: Record<string, string> = {};
const STORED = { blue: 'data', green: 'data', settings: 'data' };

const dynamoDb = createServer(
  (request, response) =>
    void text(request).then((body) => {
      const id: string = JSON.parse(body).Key.id.S;
      if (String(request.headers['x-amz-target']).endsWith('.DeleteItem')) delete rows[id];
      else rows[id] ??= isStoring ? 'data' : 'empty';
      response.end('{}');
    }),
);

async function play(name: string): Promise<void> {
  const deployed = path.join(DEPLOYED, name);
  const state = path.join(deployed, 'state.json');
  const { port } = dynamoDb.address() as AddressInfo;
  rows = isStoring ? {} : { ...STORED };
  let isLastToFail = false;
  const options: ConstructorParameters<typeof LocalCloudFormation>[1] = {
    lambda: { environment: { AWS_ENDPOINT_URL: `http://127.0.0.1:${port}`, AWS_EC2_METADATA_DISABLED: 'true' } },
    pauseScale: 0.01,
    failures: ({ logicalId, operation }) =>
      isLastToFail && logicalId === 'Last' && operation === 'Update' ? 'no capacity' : undefined,
  };
  const cloudFormation = isStoring
    ? new LocalCloudFormation(synth(path.join(deployed, 'assembly'), {}), options)
    : await LocalCloudFormation.load(state, options);
  const deploy = async (assembly: string, status: string, wanted: object, rule: string): Promise<void> => {
    const result = await cloudFormation.deploy(undefined, { assembly });
    console.log([`renames ${name}`, rule, result.status, result.reason].join(' | '));
    deepStrictEqual([result.status, rows], [status, wanted]);
  };
  const upgraded = (variation: Variation = {}): string =>
    synth(mkdtempSync(path.join(__dirname, 'assembly-')), variation);
  try {
    if (isStoring) {
      await deploy(path.join(deployed, 'assembly'), 'CREATE_COMPLETE', STORED, 'the rows are created');
      return await cloudFormation.save(state);
    }
    await deploy(upgraded(), 'UPDATE_COMPLETE', STORED, 'the upgrade changes nothing');
    const renamed = upgraded({ tenants: ['red', 'blue', 'green'], settingsId: 'Defaults', last: 'two' });
    isLastToFail = true;
    await deploy(renamed, 'UPDATE_ROLLBACK_COMPLETE', STORED, 'the rollback of the renames deletes only the new row');
    isLastToFail = false;
    await deploy(renamed, 'UPDATE_COMPLETE', { ...STORED, red: 'empty' }, 'the renames keep every row');
    deepStrictEqual([(await cloudFormation.destroy()).status, rows], ['DELETE_COMPLETE', {}]);
  } finally {
    await cloudFormation.close();
  }
}

async function main(): Promise<void> {
  await once(dynamoDb.listen(0, '127.0.0.1').unref(), 'listening');
  for (const name of isStoring ? [version] : readdirSync(DEPLOYED)) await play(name);
}

main().catch((error: unknown) => {
  console.error(error);
  process.exitCode = 1;
});
