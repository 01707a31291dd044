/** Upgrades a website that d5a1e96 has deployed twice. That version's bundle rolls back a failed upgrade. */
import { deepStrictEqual } from 'node:assert';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import * as path from 'node:path';
import { App, aws_s3, CfnOutput, CfnResource, DefaultStackSynthesizer, Stack } from 'aws-cdk-lib';
import { FakeS3, type StoredObject } from '../../../test/fakes/s3';
import { zipped } from '../../../test/fakes/zip';
import { BucketFolder, BucketObject, ObjectSource } from 'cdk-custom-resource-kit';
import { LocalCloudFormation } from 'cdk-custom-resource-kit/local';

process.env.CDK_VALIDATION = 'false';

const DEPLOYED = path.join(__dirname, 'deployed');
const temporary = mkdtempSync(path.join(tmpdir(), 'released-folder-'));

const release = (number: number): Record<string, string> => (
  { 'index.html': `page ${number}`, [`app-${number}.js`]: `script ${number}`, 'logo.svg': '<svg/>', 'x': '' });

interface Deployment {
  readonly version: number;
  readonly id?: string;
  readonly fails?: boolean;
  readonly outdir?: string;
}

/** Synthesizes the app, and uploads the folder's asset. */
function synth(s3: FakeS3, { version, id = 'Site', fails, outdir }: Deployment): string {
  const folder = mkdtempSync(path.join(temporary, 'site-'));
  for (const [name, text] of Object.entries(release(version))) writeFileSync(path.join(folder, name), text);
  const app = new App({ outdir: outdir ?? `${folder}.out`, stackTraces: false, treeMetadata: false });
  const synthesizer = new DefaultStackSynthesizer({ fileAssetsBucketName: 'assets' });
  const stack = new Stack(app, 'Website', { synthesizer });
  const bucket = aws_s3.Bucket.fromBucketName(stack, 'Bucket', 'site');
  const headers = [{ files: '*.html', cacheControl: 'no-cache' }];
  const site = new BucketFolder(stack, id, { bucket, path: folder, prefix: 'web/', headers });
  new BucketObject(stack, 'Config', { bucket, key: 'web/config.json', source: ObjectSource.string('{}') });
  new CfnOutput(stack, 'Revision', { value: site.revision });
  if (fails) new CfnResource(stack, 'Sibling', { type: 'AWS::SNS::Topic' }).node.addDependency(site);
  const { directory, stacks: [artifact] } = app.synth();
  const [, hash] = /"asset":"assets\/(\w+)\.zip"/.exec(JSON.stringify(artifact?.template)) ?? [];
  s3.objects.set(`assets/${hash}.zip`, { text: '', bytes: zipped(folder), headers: {} });
  return directory;
}

const optionsFor = (s3: FakeS3) => ({
  pauseScale: 0.01,
  lambda: { environment: { AWS_ENDPOINT_URL: s3.endpoint, AWS_EC2_METADATA_DISABLED: 'true' } },
  failures: ({ logicalId, operation }: { logicalId: string; operation: string }) => (
    logicalId === 'Sibling' && operation === 'Create' ? 'no capacity' : undefined),
});

async function store(s3: FakeS3): Promise<void> {
  rmSync(DEPLOYED, { recursive: true, force: true });
  mkdirSync(DEPLOYED);
  const cloudFormation = new LocalCloudFormation(synth(s3, { version: 1 }), optionsFor(s3));
  await cloudFormation.deploy();
  const assembly = synth(s3, { version: 2, outdir: path.join(DEPLOYED, 'assembly') });
  deepStrictEqual((await cloudFormation.deploy(undefined, { assembly })).status, 'UPDATE_COMPLETE');
  await cloudFormation.save(path.join(DEPLOYED, 'state.json'));
  await cloudFormation.close();
  // Nothing reads these, and the first one has paths of this machine.
  for (const file of ['Website.metadata.json', 'cdk.out']) rmSync(path.join(assembly, file));
  const objects = [...s3.objects].map(([name, object]) => [name, { ...object, bytes: object.bytes?.toString('base64') }]);
  writeFileSync(path.join(DEPLOYED, 'buckets.json'), `${JSON.stringify(objects, undefined, 2)}\n`);
}

type Step = readonly [rule: string, deployment: Deployment, files: object];

/** Plays deployments on top of what d5a1e96 has left, then destroys the stack. */
async function play(s3: FakeS3, steps: readonly Step[]): Promise<void> {
  const stored: [string, Omit<StoredObject, 'bytes'> & { bytes?: string }][] = (
    JSON.parse(readFileSync(path.join(DEPLOYED, 'buckets.json'), 'utf8')));
  for (const [name, { bytes, ...object }] of stored) {
    s3.objects.set(name, { ...object, bytes: bytes === undefined ? undefined : Buffer.from(bytes, 'base64') });
  }
  const list = () => Object.fromEntries([...s3.objects]
    .filter(([name]) => name.startsWith('site/'))
    .map(([name, { text }]) => [name.slice('site/web/'.length), text]));
  const cloudFormation = await LocalCloudFormation.load(path.join(DEPLOYED, 'state.json'), optionsFor(s3));
  try {
    const before = (await cloudFormation.stack('Website')).outputs;
    for (const [index, [rule, deployment, files]] of steps.entries()) {
      s3.requests.length = 0;
      const assembly = synth(s3, deployment);
      const { status, reason, outputs } = await cloudFormation.deploy(undefined, { assembly });
      console.log(['d5a1e96-bucket-folder', rule, status, reason].join(' | '));
      const expected = deployment.fails ? 'UPDATE_ROLLBACK_COMPLETE' : 'UPDATE_COMPLETE';
      deepStrictEqual([status, list()], [expected, { ...files, 'config.json': '{}' }]);
      if (index > 0 || deployment.version !== 2 || deployment.id !== undefined) continue;
      deepStrictEqual([s3.requests.filter((request) => !/^(?:GET|HEAD)/.test(request)), outputs], [[], before]);
    }
    deepStrictEqual([(await cloudFormation.destroy()).status, list()], ['DELETE_COMPLETE', {}]);
  } finally {
    await cloudFormation.close();
  }
}

async function main(): Promise<void> {
  const s3 = await FakeS3.start();
  const deployed = { ...release(1), ...release(2) };
  try {
    if (process.argv[2] === 'store') return await store(s3);
    await play(s3, [
      ['the upgrade writes nothing, and keeps the revision', { version: 2 }, deployed],
      ['the next release prunes what d5a1e96 has kept', { version: 3 }, { ...release(2), ...release(3) }],
    ]);
    await play(s3, [
      ['d5a1e96 rolls back an upgrade with new files', { version: 3, fails: true }, deployed],
      ['d5a1e96 rolls back an upgrade with a rename', { version: 2, id: 'Renamed', fails: true }, deployed],
      ['an upgrade without the rename takes the files back', { version: 2 }, deployed],
    ]);
    await play(s3, [
      ['a renamed folder inherits the files', { version: 3, id: 'Renamed' }, { ...deployed, ...release(3) }],
    ]);
  } finally {
    await s3.close();
    rmSync(temporary, { recursive: true, force: true });
  }
}

main().catch((error: unknown) => {
  console.error(error);
  process.exitCode = 1;
});
