/** Follows "Send one request at a time" in docs/providers/providers.md, with reserved concurrency. */
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { App, Stack } from 'aws-cdk-lib';
import { readPage } from './in-process-stack';
import { LocalCloudFormation, succeeded } from '../../../local';
import { ProviderHandler, ResourceProvider, TypedCustomResource } from '../../../src';
import { aFolder, removeTemporaryFolders } from '../../src/support';

afterAll(removeTemporaryFolders);

/** Creating the folder `lock` fails while another request writes. */
const HANDLER = `
  import fs from 'node:fs';
  import { setTimeout } from 'node:timers/promises';
  import { defineHandler } from 'cdk-custom-resource-kit/runtime';
  const file = (name) => process.env.THINGS + '/' + name;
  async function write(change) {
    fs.mkdirSync(file('lock'));
    await setTimeout(300);
    change();
    fs.rmdirSync(file('lock'));
  }
  export const handler = defineHandler({
    apply: ({ physicalResourceId: id }) => write(() => fs.writeFileSync(file(id), '')),
    delete: ({ physicalResourceId: id }) => write(() => fs.rmSync(file(id), { force: true })),
  });`;

test('with a reserved concurrency of 1, a service that rejects parallel writes accepts every request', async () => {
  expect(readPage('providers/providers.md')).toContain('`reservedConcurrentExecutions: 1`');
  const app = new App();
  const stack = new Stack(app, 'Shop');
  const handler = ProviderHandler.fromEntry(join(aFolder({ 'index.ts': HANDLER }), 'index.ts'));
  const provider = new ResourceProvider(stack, 'Provider', { handler, reservedConcurrentExecutions: 1 });
  for (const name of ['A', 'B', 'C']) {
    new TypedCustomResource(stack, name, { provider, resourceType: 'Custom::Entry', neverShared: true });
  }
  const THINGS = aFolder({});
  const cloud = new LocalCloudFormation(app.synth(), { pauseScale: 0.02, lambda: { environment: { THINGS } } });

  try {
    succeeded(await cloud.deploy());
    expect(readdirSync(THINGS)).toHaveLength(3);

    succeeded(await cloud.destroy());
    expect(readdirSync(THINGS)).toEqual([]);
  } finally {
    await cloud.close();
  }
});
