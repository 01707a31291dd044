/** Deploys and checks examples/etcd-key, whose things have no mark. Each test judges by what the real etcd holds. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { CfnResource } from 'aws-cdk-lib';
import { Etcd } from './etcd';
import { handler } from '../../../examples/etcd-key/handler';
import { ConfigStack } from '../../../examples/etcd-key/stack';
import { synthesize, withCloudFormation } from '../../examples/support';
import { checkHandler, LocalResource, type LocalCloudFormation } from 'cdk-custom-resource-kit/local';

const THEIRS = { '/team/theme': 'theirs' };

let etcd: Etcd;
beforeAll(async () => {
  etcd = await Etcd.start();
  process.env.ETCD_URL = etcd.url;
});
afterAll(async () => etcd.stop());
beforeEach(async () => {
  await etcd.clear();
  await etcd.put('/team/theme', 'theirs');
});

function declare(key: string, value: string, logicalId = 'Key'): { assembly: string } {
  const assembly = synthesize((app) => {
    const stack = new ConfigStack(app, 'Config', { etcdUrl: etcd.url, key, value });
    const [resource] = stack.node.findChild('Key').node.findAll().filter(CfnResource.isCfnResource);
    resource?.overrideLogicalId(logicalId);
  });
  return { assembly };
}

/** Deploys `/shop/theme`, runs the test, and expects the stack's deletion to leave only the other team's key. */
async function withStack(test: (stacks: LocalCloudFormation) => Promise<void>): Promise<void> {
  await withCloudFormation(declare('/shop/theme', 'dark').assembly, {}, async (stacks) => {
    expect(await stacks.deploy()).toMatchObject({ status: 'CREATE_COMPLETE' });
    expect(await etcd.dump()).toEqual({ ...THEIRS, '/shop/theme': 'dark' });

    await test(stacks);

    expect(await stacks.destroy()).toMatchObject({ status: 'DELETE_COMPLETE' });
    expect(await etcd.dump()).toEqual(THEIRS);
  });
}

test('the handler has at most 70 lines, with its contract, its stack and its app', () => {
  const folder = join(__dirname, '../../../examples/etcd-key');
  const files = readdirSync(folder).filter((file) => file.endsWith('.ts'));

  const lines = files.flatMap((file) => readFileSync(join(folder, file), 'utf8').trimEnd().split('\n'));

  expect(files).toEqual(expect.arrayContaining(['contract.ts', 'handler.ts', 'stack.ts']));
  expect(lines.length).toBeLessThanOrEqual(70);
});

test('it passes the check without an opt-out, and leaves nothing', async () => {
  const examples = [
    { key: '/shop/theme', value: 'dark' },
    { key: '/shop/theme', value: 'light' },
    { key: '/shop/look', value: 'light' },
  ];
  const observe = async (key: string) => Object.entries(await etcd.dump()).find(([one]) => one === key);
  const onReport = jest.fn();

  const { passed } = await checkHandler(handler, { examples, observe, onReport });

  expect(passed).toEqual(expect.arrayContaining(['update', 'rollback', 'missing-thing', 'ownership']));
  expect(onReport).not.toHaveBeenCalled();
  expect(await etcd.dump()).toEqual(THEIRS);
});

test.each([
  ['a new value', '/shop/theme'],
  ['a new key', '/shop/look'],
])('%s is rolled back, and the next deployment applies it', async (_change, key) => {
  await withStack(async (stacks) => {
    const changed = declare(key, 'light');

    expect(await stacks.deploy('Config', { ...changed, forceRollback: true })).toMatchObject({
      status: 'UPDATE_ROLLBACK_COMPLETE',
    });
    expect(await etcd.dump()).toEqual({ ...THEIRS, '/shop/theme': 'dark' });

    expect(await stacks.deploy('Config', changed)).toMatchObject({ status: 'UPDATE_COMPLETE' });
    expect(await etcd.dump()).toEqual({ ...THEIRS, [key]: 'light' });
  });
});

test.each([
  ["a replacement by another team's key", '/team/theme', 'Key'],
  ['a renamed construct', '/shop/theme', 'Renamed'],
])('%s fails, keeps every key, and the next deployment succeeds', async (_change, key, logicalId) => {
  await withStack(async (stacks) => {
    const creations = await etcd.listCreations();

    expect(await stacks.deploy('Config', declare(key, 'light', logicalId))).toMatchObject({
      status: 'UPDATE_ROLLBACK_COMPLETE',
      reason: expect.stringContaining(`"${key}" already exists`),
    });
    expect(await etcd.dump()).toEqual({ ...THEIRS, '/shop/theme': 'dark' });
    expect(await etcd.listCreations()).toEqual(creations);

    expect(await stacks.deploy('Config', declare('/shop/theme', 'light'))).toMatchObject({ status: 'UPDATE_COMPLETE' });
    expect(await etcd.dump()).toEqual({ ...THEIRS, '/shop/theme': 'light' });
  });
});

test("a first deployment with another team's key fails, and its rollback and deletion keep that key", async () => {
  const creations = await etcd.listCreations();

  await withCloudFormation(declare('/team/theme', 'dark').assembly, {}, async (stacks) => {
    expect(await stacks.deploy()).toMatchObject({ status: 'ROLLBACK_COMPLETE' });
    expect(await stacks.destroy()).toMatchObject({ status: 'DELETE_COMPLETE' });
  });

  expect([await etcd.dump(), await etcd.listCreations()]).toEqual([THEIRS, creations]);
});

test('a key that another team creates just after find keeps its value', async () => {
  const { fetch } = globalThis;
  jest.spyOn(globalThis, 'fetch').mockImplementationOnce(async (...request) => {
    const response = await fetch(...request);
    await etcd.put('/shop/theme', 'theirs');
    return response;
  });

  const created = await new LocalResource(handler).create({ key: '/shop/theme', value: 'dark' });

  expect(created).toMatchObject({ status: 'FAILED', reason: expect.stringContaining('/shop/theme already exists.') });
  expect(await etcd.dump()).toEqual({ ...THEIRS, '/shop/theme': 'theirs' });
});
