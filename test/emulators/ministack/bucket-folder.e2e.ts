/**
 * Deploys `BucketFolder` with the shipped bundle, an S3 server that checks every signature, and only the permissions in
 * the template.
 */
import { mkdirSync, mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import * as path from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { ListObjectsV2Command } from '@aws-sdk/client-s3';
import { Aws, CfnParameter, CfnResource, type Stack } from 'aws-cdk-lib';
import * as s3 from 'aws-cdk-lib/aws-s3';
import { DependencyGroup } from 'constructs';
import { parse as parseYaml } from 'yaml';
import { aSibling, nothingFails, ObjectLab, type ObjectStack } from './support/object-lab';
import { BucketFolder, BucketObject, ObjectSource, type BucketFolderProps } from '../../../src';

let lab: ObjectLab;
let stack: ObjectStack;

beforeAll(async () => {
  lab = await ObjectLab.start();
  await lab.createBucket('site');
});
afterAll(async () => lab.stop());
beforeEach(() => {
  stack = lab.stack();
  lab.failures = nothingFails;
  lab.log.length = 0;
});
afterEach(async () => stack.close());

type Files = Readonly<Record<string, string>>;

function aFolder(files: Files): string {
  const folder = mkdtempSync(path.join(tmpdir(), 'folder-'));
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(path.dirname(path.join(folder, name)), { recursive: true });
    writeFileSync(path.join(folder, name), text);
  }
  return folder;
}

function addFolder(scope: Stack, files: Files, props: Partial<BucketFolderProps> = {}, id = 'Site'): BucketFolder {
  return new BucketFolder(scope, id, {
    bucket: s3.Bucket.fromBucketName(scope, 'Bucket', 'site'),
    path: aFolder(files),
    ...props,
  });
}

async function found(prefix = ''): Promise<Files> {
  const { Contents = [] } = await lab.s3.send(new ListObjectsV2Command({ Bucket: 'site', Prefix: prefix }));
  const entries = Contents.map(async ({ Key = '' }) => [Key, (await lab.text('site', Key)) ?? ''] as const);
  return Object.fromEntries(await Promise.all(entries));
}

test("a folder goes through a stack's lifecycle, beside another owner's files and a BucketObject", async () => {
  const theirs = { 'web/upload.png': 'theirs' };
  await lab.put('site', 'web/upload.png', 'theirs');
  let deployments = 0;
  const deploy = async (files: Files, prefix = 'web/') =>
    stack.deploy((scope) => {
      const folder = addFolder(scope, files, { prefix });
      const bucket = s3.Bucket.fromBucketName(scope, 'ConfigBucket', 'site');
      const object = new BucketObject(scope, 'Config', {
        bucket,
        key: `${prefix}config.json`,
        source: ObjectSource.json({ deployment: deployments > 0 }),
      });
      // An earlier failure could interrupt the object's replacement, which orphans the new object.
      aSibling(scope, new DependencyGroup(folder, object), String((deployments += 1)));
    });
  const one = { 'index.html': 'one', 'a.js': 'a', 'docs/grüße %2B+#.html': 'hello', 'same.txt': 'same' };
  const two = { 'index.html': 'two', 'b.js': 'b', 'same.txt': 'same' };

  expect(await deploy(one)).toMatchObject({ status: 'CREATE_COMPLETE' });
  const first = await found();
  expect(first).toEqual({
    ...theirs,
    'web/config.json': '{"deployment":false}',
    'web/index.html': 'one',
    'web/a.js': 'a',
    'web/docs/grüße %2B+#.html': 'hello',
    'web/same.txt': 'same',
  });

  lab.failures = ({ logicalId, phase }) =>
    logicalId === 'Sibling' && phase === 'forward' ? 'the topic fails' : undefined;
  expect(await deploy(two)).toMatchObject({
    status: 'UPDATE_ROLLBACK_COMPLETE',
    reason: expect.stringContaining('the topic fails'),
  });
  expect(await found()).toEqual(first);
  expect(await deploy(two, 'new/')).toMatchObject({ status: 'UPDATE_ROLLBACK_COMPLETE' });
  expect(await found()).toEqual(first);

  lab.failures = nothingFails;
  expect(await deploy(two)).toMatchObject({ status: 'UPDATE_COMPLETE' });
  // Open pages can still load the files of the previous release.
  expect(await found()).toEqual({
    ...first,
    'web/config.json': '{"deployment":true}',
    'web/index.html': 'two',
    'web/b.js': 'b',
  });
  expect(await deploy({ ...two, 'c.js': 'c' })).toMatchObject({ status: 'UPDATE_COMPLETE' });
  expect(await found('web/')).toEqual({
    ...theirs,
    'web/config.json': '{"deployment":true}',
    'web/index.html': 'two',
    'web/b.js': 'b',
    'web/c.js': 'c',
    'web/same.txt': 'same',
  });

  expect(await deploy(two, 'new/')).toMatchObject({ status: 'UPDATE_COMPLETE' });
  expect(await found('web/')).toEqual(theirs);
  expect(await found('new/')).toMatchObject({
    'new/config.json': '{"deployment":true}',
    'new/index.html': 'two',
    'new/b.js': 'b',
  });

  expect(await stack.destroy()).toMatchObject({ status: 'DELETE_COMPLETE' });
  expect(await found()).toEqual(theirs);
});

test('a folder takes over the files of another owner, and none is ever missing', async () => {
  await lab.put('site', 'old/index.html', 'theirs');
  const files = { 'index.html': 'ours' };
  let deployments = 0;
  const deploy = async (props?: Partial<BucketFolderProps>) =>
    stack.deploy((scope) => {
      const folder = props && addFolder(scope, files, { prefix: 'old/', ...props });
      aSibling(
        scope,
        folder ?? new CfnResource(scope, 'Other', { type: 'AWS::SNS::Topic' }),
        String((deployments += 1)),
      );
    });
  const moving = { overwrite: true };
  await deploy();

  lab.failures = ({ logicalId, phase }) =>
    logicalId === 'Sibling' && phase === 'forward' ? 'the topic fails' : undefined;
  expect(await deploy(moving)).toMatchObject({ status: 'UPDATE_ROLLBACK_COMPLETE' });
  expect(await found('old/')).toEqual({ 'old/index.html': 'ours' });

  lab.failures = nothingFails;
  expect(await deploy(moving)).toMatchObject({ status: 'UPDATE_COMPLETE' });
  expect(await deploy({})).toMatchObject({ status: 'UPDATE_COMPLETE' });
  expect(await found('old/')).toEqual({ 'old/index.html': 'ours' });
  await stack.destroy();
  expect(await found('old/')).toEqual({});
});

test('a rename of the folder and a BucketObject that takes a file are rolled back, and then succeed', async () => {
  const [one, two] = [
    { 'index.html': 'one', 'config.json': 'dev' },
    { 'index.html': 'two', 'config.json': 'dev' },
  ];
  const deploy = async (id: string, files: Files, config?: string) =>
    stack.deploy((scope) => {
      const folder = addFolder(scope, files, { prefix: 'moving/' }, id);
      const bucket = s3.Bucket.fromBucketName(scope, 'ConfigBucket', 'site');
      const object =
        config === undefined
          ? folder
          : new BucketObject(scope, 'Config', {
              bucket,
              key: 'moving/config.json',
              source: ObjectSource.string(config),
            });
      aSibling(scope, new DependencyGroup(folder, object), id);
    });
  await deploy('Site', one);
  const before = await found('moving/');

  lab.failures = ({ logicalId, phase }) => (logicalId === 'Sibling' && phase === 'forward' ? 'fails' : undefined);
  expect(await deploy('Renamed', two, 'prod')).toMatchObject({ status: 'UPDATE_ROLLBACK_COMPLETE', reason: 'fails' });
  expect(await found('moving/')).toEqual(before);

  lab.failures = nothingFails;
  expect(await deploy('Renamed', two, 'prod')).toMatchObject({ status: 'UPDATE_COMPLETE' });
  expect(await found('moving/')).toEqual({ 'moving/index.html': 'two', 'moving/config.json': 'prod' });
  await stack.destroy();
  expect(await found('moving/')).toEqual({});
});

describe('a rollback that begins while large files are written', () => {
  const names = Array.from({ length: 10 }, (_, index) => `${index}.txt`);
  const LARGE = 'large'.repeat(2_000_000);

  const deploy = async (prefix: string, text: string) =>
    stack.deploy((scope) => {
      addFolder(scope, Object.fromEntries(names.map((name) => [name, text])), { prefix });
      new CfnResource(scope, 'Sibling', { type: 'AWS::SNS::Topic', properties: { DisplayName: text.slice(0, 5) } });
    });

  const count = (pattern: RegExp): number => lab.log.filter((line) => pattern.test(line)).length;

  /** Fails once the first large file is in the bucket. */
  const failDuring = (prefix: string) => {
    const hasBegun = async (): Promise<boolean> => {
      const list = new ListObjectsV2Command({ Bucket: 'site', Prefix: prefix });
      const { Contents = [] } = await lab.s3.send(list);
      return Contents.some(({ Size }) => Size === LARGE.length);
    };
    lab.log.length = 0;
    lab.failures = async ({ logicalId, phase, operation, type }) => {
      // The abandoned request would otherwise lose its permissions or not, depending on the machine's load.
      const isRevocation = type === 'AWS::IAM::ManagedPolicy' && operation === 'Delete';
      while (isRevocation && count(/"responded"/) < count(/"received".*"RequestType"/)) await setTimeout(20);
      if (logicalId !== 'Sibling' || phase !== 'forward') return undefined;
      while (!(await hasBegun())) await setTimeout(20);
      return 'the topic fails';
    };
  };

  test('of an update: the old files are there', async () => {
    await deploy('films/', 'small');
    failDuring('films/');

    expect(await deploy('films/', LARGE)).toMatchObject({ status: 'UPDATE_ROLLBACK_COMPLETE' });

    expect(await found('films/')).toEqual(Object.fromEntries(names.map((name) => [`films/${name}`, 'small'])));
  });

  test('of a move to another prefix: nothing is left there', async () => {
    await deploy('here/', 'small');
    failDuring('there/');

    expect(await deploy('there/', LARGE)).toMatchObject({ status: 'UPDATE_ROLLBACK_COMPLETE' });

    expect(await found('here/')).toEqual(Object.fromEntries(names.map((name) => [`here/${name}`, 'small'])));
    expect(await found('there/')).toEqual({});
  });

  test('of a creation: nothing is left', async () => {
    failDuring('new-films/');

    expect(await deploy('new-films/', LARGE)).toMatchObject({ status: 'ROLLBACK_COMPLETE' });

    expect(await found('new-films/')).toEqual({});
  });
});

test.each([
  ['one folder both publish the first', () => 'dist', 'test'],
  ['a folder each publish their own files', (stage: string) => stage, 'live'],
])('two builds in %s', async (_name, toFolder, live) => {
  const root = aFolder({});

  await stack.deploy((scope) => {
    const bucket = s3.Bucket.fromBucketName(scope, 'Bucket', 'site');
    for (const stage of ['test', 'live']) {
      const folder = path.join(root, toFolder(stage));
      mkdirSync(folder, { recursive: true });
      writeFileSync(path.join(folder, 'index.html'), stage);
      new BucketFolder(scope, stage, { bucket, prefix: `builds/${stage}/`, path: folder });
    }
  });

  expect(await found('builds/')).toEqual({ 'builds/test/index.html': 'test', 'builds/live/index.html': live });
  expect(await stack.destroy()).toMatchObject({ status: 'DELETE_COMPLETE' });
});

test("the counterparts of BucketDeployment's sources and functions in moving-from-aws-cdk-lib.md", async () => {
  const folder = aFolder({ 'app.env': 'STACK={{ name }}' });
  const motto = 'a: "b" # c';

  const { status } = await stack.deploy((scope) => {
    const bucket = s3.Bucket.fromBucketName(scope, 'Bucket', 'site');
    const template = readFileSync(path.join(folder, 'app.env'), 'utf8');
    const sources = {
      'app.env': ObjectSource.string(template.replace(/{{\s*name\s*}}/g, () => Aws.STACK_NAME)),
      'plain.yaml': ObjectSource.string(scope.toYamlString({ ports: [80] })),
      'tokens.yaml': ObjectSource.json({ motto: new CfnParameter(scope, 'Motto', { default: motto }).valueAsString }),
      'site.zip': ObjectSource.asset(folder),
    };
    for (const [name, source] of Object.entries(sources)) {
      new BucketObject(scope, name, { bucket, key: `counterparts/${name}`, source });
    }
    const files = { bucket, path: folder };
    new BucketFolder(scope, 'Small', { ...files, prefix: 'counterparts/small/', memorySize: 512 });
    new BucketFolder(scope, 'Big', { ...files, prefix: 'counterparts/big/', memorySize: 2048, functionId: 'Big' });
  });

  expect(status).toBe('CREATE_COMPLETE');
  const objects = await found('counterparts/');
  expect(objects).toMatchObject({
    'counterparts/app.env': `STACK=${stack.name}`,
    'counterparts/plain.yaml': 'ports:\n  - 80\n',
    'counterparts/site.zip': expect.stringMatching(/^PK.*app\.env/s),
    'counterparts/small/app.env': 'STACK={{ name }}',
    'counterparts/big/app.env': 'STACK={{ name }}',
  });
  expect(parseYaml(objects['counterparts/tokens.yaml'] ?? '')).toEqual({ motto });
});
