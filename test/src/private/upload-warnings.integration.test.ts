/** The advice of `uploadIsNotWatched`, followed through a local deployment. */
import * as fs from 'node:fs';
import * as path from 'node:path';
import { aws_s3 as s3, Stack } from 'aws-cdk-lib';
import { LocalCloudFormation, succeeded } from '../../../local';
import * as kit from '../../../src';
import { FakeS3 } from '../../support/fakes/s3';
import { aProject, anApp, removeTemporaryFolders, ROOT, temporaryFolder } from '../support';

afterAll(removeTemporaryFolders);

test('new content sends a call again, and updates a resource that has the checksum as a property or in rerunOn', async () => {
  const log = path.join(temporaryFolder(), 'log');
  const project = aProject({
    'load.ts': `
      import { appendFileSync } from 'node:fs';
      import { defineHandler } from '${ROOT}/lambda/runtime';
      export const handler = defineHandler({
        apply: ({ properties }) => appendFileSync(${JSON.stringify(log)}, properties.name + ' '),
      });`,
  });
  const synth = (content: string) => {
    const app = anApp();
    const stack = new Stack(app, 'Shop');
    const bucket = s3.Bucket.fromBucketName(stack, 'Bucket', 'site');
    const source = kit.ObjectSource.string(content);
    const { objectKey, checksumSha256 } = new kit.BucketObject(stack, 'Object', { bucket, key: 'prices', source });

    const parameters = { Bucket: 'site', Key: 'called', Body: objectKey };
    const onUpdate = { service: 'S3', action: 'putObject', parameters };
    new kit.AwsCall(stack, 'Call', { identity: [], onUpdate, rerunOn: [checksumSha256], resources: ['*'] });

    const handler = kit.ProviderHandler.fromEntry(path.join(project, 'load.ts'));
    const common = { provider: new kit.ResourceProvider(stack, 'Provider', { handler }), resourceType: 'Custom::Load' };
    new kit.TypedCustomResource(stack, 'A', { ...common, properties: { name: 'property', objectKey, checksumSha256 } });
    const rerun = new kit.TypedCustomResource(stack, 'B', { ...common, properties: { name: 'rerunOn', objectKey } });
    kit.Things.of(rerun).rerunOn([checksumSha256]);
    return app.synth();
  };
  const server = await FakeS3.start();
  const assembly = synth('1');
  const cloudFormation = new LocalCloudFormation(assembly, {
    pauseScale: 0.01,
    lambda: { environment: { AWS_ENDPOINT_URL: server.endpoint } },
  });

  try {
    succeeded(await cloudFormation.deploy());
    server.objects.delete('site/called');
    fs.rmSync(log);

    succeeded(await cloudFormation.deploy(undefined, { assembly: synth('2') }));

    expect(JSON.stringify(assembly.getStackByName('Shop').messages)).not.toContain('uploadIsNotWatched');
    expect(server.objects.has('site/called')).toBe(true);
    expect(fs.readFileSync(log, 'utf8').trim().split(' ').sort()).toEqual(['property', 'rerunOn']);
  } finally {
    await cloudFormation.close();
    await server.close();
  }
});
