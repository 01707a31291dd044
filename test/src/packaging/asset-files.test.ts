import * as fs from 'node:fs';
import * as path from 'node:path';
import { Stack } from 'aws-cdk-lib';
import * as s3 from 'aws-cdk-lib/aws-s3';
import { Asset } from 'aws-cdk-lib/aws-s3-assets';
import { findStaged } from './support';
import { BucketFolder, BucketObject, DeployTask, Job, ObjectSource, ProviderHandler } from '../../../src';
import { walkFolder } from '../../../src/packaging/shared/asset-files';
import { aFolder, anApp, aProvider, removeTemporaryFolders, ROOT, temporaryFolder } from '../support';

afterAll(removeTemporaryFolders);

const NO_STAGING = { 'aws:cdk:disable-asset-staging': true };

const readMode = (...parts: string[]): string =>
  fs
    .statSync(path.join(...parts))
    .mode.toString(8)
    .slice(-3);

describe('a walk', () => {
  test('follows links, and does not enter an omitted folder', () => {
    const root = aFolder({ 'b/1': '', a: '', 'omitted/2': '' });
    fs.symlinkSync('b', path.join(root, 'c'));
    fs.symlinkSync('missing', path.join(root, 'omitted/broken'));

    expect(walkFolder(root, (file) => file.endsWith('omitted')).map(({ name }) => name)).toEqual(['a', 'b/1', 'c/1']);
  });

  test.each([
    ['missing', 'broken'],
    ['link', 'broken'],
    ['.', 'above it'],
    ['..', 'above it'],
  ])('reports a link to %s under its own name', (target, problem) => {
    const root = path.join(aFolder({ 'root/file': '' }), 'root');
    fs.symlinkSync(target, path.join(root, 'link'));

    expect(walkFolder(root).slice(1)).toMatchObject([{ name: 'link', problem: expect.stringContaining(problem) }]);
  });
});

describe('prebuilt code that only its owner can read', () => {
  function stage(context = {}): { readonly source: string; readonly staged: string } {
    const source = aFolder({ 'index.js': '', 'bin/tool': '' });
    fs.chmodSync(path.join(source, 'index.js'), 0o600);
    fs.chmodSync(path.join(source, 'bin/tool'), 0o700);
    fs.symlinkSync(path.join(source, 'index.js'), path.join(source, 'link.js'));
    const handler = ProviderHandler.fromAsset(source, 'index.handler');
    return { source, staged: findStaged(aProvider(new Stack(anApp({ context }), 'Stack'), { handler })) };
  }

  test('is readable in the assembly, and its programs stay executable', () => {
    const { source, staged } = stage();

    expect([readMode(staged, 'index.js'), readMode(staged, 'bin/tool')]).toEqual(['644', '755']);
    expect(readMode(source, 'index.js')).toBe('600');
  });

  test('is neither copied nor changed with --no-staging', () => {
    const { source, staged } = stage(NO_STAGING);

    expect([staged, readMode(source, 'index.js')]).toEqual([source, '600']);
  });
});

describe("this library's own functions", () => {
  function listAssets(outdir: string, context = {}): Asset[] {
    const stack = new Stack(anApp({ outdir, context }), 'Stack');
    const bucket = s3.Bucket.fromBucketName(stack, 'Bucket', 'my-bucket');
    new BucketObject(stack, 'Object', { bucket, key: 'a', source: ObjectSource.string('a') });
    return stack.node.findAll().filter((one) => one instanceof Asset);
  }

  test.each([
    ['with staging', {}],
    ['with --no-staging', NO_STAGING],
  ])('are readable %s, even if the assembly has an unreadable copy', (_, context) => {
    const outdir = temporaryFolder();
    const hashes = listAssets(temporaryFolder()).map(({ assetHash }) => assetHash);
    for (const hash of hashes) {
      fs.mkdirSync(path.join(outdir, `asset.${hash}`));
      fs.writeFileSync(path.join(outdir, `asset.${hash}`, 'index.js'), '', { mode: 0o600 });
    }

    const assets = listAssets(outdir, context);

    expect(assets.map(({ assetHash }) => assetHash)).toEqual(hashes);
    expect(assets.map((asset) => readMode(findStaged(asset), 'index.js'))).toEqual(['644', '644']);
    expect(assets.filter((asset) => findStaged(asset).startsWith(path.join(ROOT, 'assets')))).toEqual([]);
  });
});

test("an app has the same template, and its functions the same modes, under umask 077, with Finder's files in its folders", () => {
  const sources = {
    'migrate.ts': 'export const handler = () => 1;',
    'sql/run': '#!/bin/sh',
    'python/index.py': 'def handler(event, context): pass',
    'prebuilt/index.js': '',
    'site/img/a.png': '',
  };
  const junk = ['sql', 'python', 'site/img'].flatMap((folder) => [`${folder}/.DS_Store`, `${folder}/._a`]);
  function synthesize(umask: number, more: readonly string[]) {
    const before = process.umask(umask);
    try {
      const root = aFolder({ ...sources, ...Object.fromEntries(more.map((name) => [name, ''])) });
      const app = anApp();
      const stack = new Stack(app, 'Stack');
      [
        ProviderHandler.fromEntry(path.join(root, 'migrate.ts'), { files: ['sql'] }),
        ProviderHandler.fromPython(path.join(root, 'python/index.py')),
        ProviderHandler.fromAsset(path.join(root, 'prebuilt'), 'index.handler'),
      ].forEach((handler, index) => new DeployTask(stack, `Task${index}`, { job: Job.fromHandler(handler) }));
      new BucketFolder(stack, 'Site', { bucket: new s3.Bucket(stack, 'Bucket'), path: path.join(root, 'site') });
      const { template } = app.synth().getStackByName('Stack');
      // A BucketFolder's function reads its files from the archive, and ignores their modes.
      const files = walkFolder(app.outdir).filter(({ name }) => name.startsWith('asset.') && !name.endsWith('.png'));
      return { template, modes: Object.fromEntries(files.map(({ name, file }) => [name, readMode(file)])) };
    } finally {
      process.umask(before);
    }
  }

  const strict = synthesize(0o077, junk);

  expect(strict).toEqual(synthesize(0o022, []));
  expect(new Set(Object.values(strict.modes))).toEqual(new Set(['644', '755']));
});
