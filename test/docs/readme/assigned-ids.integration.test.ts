/** Adopts and moves the monitor of docs/write/assigned-ids.md, with the lines of docs/operate/renaming.md. */
import { join } from 'node:path';
import { Stack } from 'aws-cdk-lib';
import { MonitorApi } from './monitor-api';
import { follow, type Stacks, synthesize } from './renaming-support';
import { runSample } from './run-sample';
import { readSample } from './samples';
import { type DeployOptions, LocalCloudFormation, succeeded } from '../../../local';
import { ProviderHandler, ResourceProvider, TypedCustomResource } from '../../../src';
import { aProject, removeTemporaryFolders, ROOT } from '../../src/support';

jest.setTimeout(180_000);

const MONITOR = { region: 'eu', url: 'https://example.com' };

const readSource = (file: string): string =>
  readSample('write/assigned-ids.md', file)
    .replace('cdk-custom-resource-kit/runtime', `${ROOT}/lambda/runtime`)
    .replace('cdk-custom-resource-kit/contract', `${ROOT}/src/contract`)
    .replace("'zod'", `'${ROOT}/node_modules/zod'`);

const FILES = ['monitor.contract.ts', 'monitor.handler.ts'].map((file) => [file, readSource(file)]);
const PROJECT = aProject({
  ...Object.fromEntries(FILES),
  'alert.ts': `import { defineHandler } from '${ROOT}/lambda/runtime';
    export const handler = defineHandler({
      apply: async ({ properties }) => {
        const { ok } = await fetch(process.env.API_URL + '/monitors/' + properties.ref);
        if (!ok) throw new Error('The monitor does not exist.');
      },
    });`,
});
const [ENTRY, ALERT] = [join(PROJECT, 'monitor.handler.ts'), join(PROJECT, 'alert.ts')];

let api: MonitorApi;
let cloud: LocalCloudFormation | undefined;

beforeEach(async () => {
  api = await new MonitorApi().start();
  cloud = undefined;
});
afterEach(async () => Promise.all([cloud?.close(), api.close()]));
afterAll(removeTemporaryFolders);

function getProvider(stack: Stack): ResourceProvider {
  const props = { handler: ProviderHandler.fromEntry(ENTRY), environment: { API_URL: api.url } };
  return ResourceProvider.getOrCreate(stack, 'Monitors', props);
}

function addMonitor(stack: Stack, change = {}): TypedCustomResource {
  const common = { provider: getProvider(stack), resourceType: 'Custom::Monitor' };
  return new TypedCustomResource(stack, 'Monitor', { ...common, properties: { ...MONITOR, ...change } });
}

async function deploy(stacks: Stacks, name: string, options: DeployOptions = {}) {
  const assembly = synthesize(stacks);
  cloud ??= new LocalCloudFormation(assembly, { pauseScale: 0.02 });
  return cloud.deploy(name, { assembly, ...options });
}

/** Expects that the monitor has kept its ID, and that this stack deletes it. */
async function expectOwner(name: string): Promise<void> {
  expect([...api.monitors.values()]).toMatchObject([{ id: 1001, note: expect.stringMatching(`/${name}/.*/Monitor$`) }]);

  succeeded(await cloud!.destroy(name));

  expect(api.monitors.size).toBe(0);
}

test("a hand-made monitor is adopted after a rollback, but not a stranger's with that ID", async () => {
  const adopting = { Shop: (stack: Stack) => follow("id: '1001'", { monitor: addMonitor(stack) }) };
  const stranger = { ...MONITOR, id: 1001, url: 'https://example.org' };
  api.monitors.set(1001, stranger);
  expect((await deploy(adopting, 'Shop')).reason).toContain('"1001" has another url than the stack declares');
  expect([...api.monitors.values()]).toEqual([stranger]);

  api.monitors.set(1001, { ...MONITOR, id: 1001 });
  expect((await deploy(adopting, 'Shop', { forceRollback: true })).status).toBe('ROLLBACK_COMPLETE');
  succeeded(await deploy(adopting, 'Shop'));
  succeeded(await deploy({ Shop: addMonitor }, 'Shop'));

  await expectOwner('Shop');
});

test('a monitor moves to another stack, after a rollback of each step', async () => {
  const move = (ops: Stack): void => {
    const shop = Stack.of(ops.node.root.node.findChild('Shop'));
    const declared = { shop, ops, provider: getProvider(shop), opsProvider: getProvider(ops) };
    runSample(ops, 'operate/renaming.md', 'opsProvider', { declared });
  };
  const [moving, moved] = [
    { Shop: getProvider, Ops: move },
    { Shop: getProvider, Ops: addMonitor },
  ];
  succeeded(await deploy({ Shop: addMonitor }, 'Shop'));

  succeeded(await deploy(moving, 'Shop'));
  for (const stacks of [moving, moved]) {
    expect((await deploy(stacks, 'Ops', { forceRollback: true })).status).toMatch(/ROLLBACK_COMPLETE$/);
    succeeded(await deploy(stacks, 'Ops'));
  }
  succeeded(await deploy(moved, 'Shop'));

  await expectOwner('Ops');
});

test('a rollback after recreateIfMissing sticks on a resource that needs the old ID, until that is skipped', async () => {
  const withAlert = (seconds: number): Stacks => ({
    Shop: (stack) => {
      const { ref } = addMonitor(stack, { seconds });
      const handler = ProviderHandler.fromEntry(ALERT);
      const provider = new ResourceProvider(stack, 'Alerts', { handler, environment: { API_URL: api.url } });
      new TypedCustomResource(stack, 'Alert', { provider, resourceType: 'Custom::Alert', properties: { ref } });
    },
  });
  succeeded(await deploy(withAlert(60), 'Shop'));
  api.monitors.clear();
  expect((await deploy(withAlert(5), 'Shop', { forceRollback: true })).status).toBe('UPDATE_ROLLBACK_FAILED');

  await cloud!.continueUpdateRollback('Shop', { resourcesToSkip: ['Alert'] });
  succeeded(await deploy(withAlert(5), 'Shop'));

  expect([...api.monitors.values()]).toMatchObject([{ seconds: 5 }]);
});
