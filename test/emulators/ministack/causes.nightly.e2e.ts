/** Where the emulator differs from AWS, the CLI's output names that, and its advice works. */
import { mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { ListBucketsCommand, ListObjectsV2Command } from '@aws-sdk/client-s3';
import { CfnOutput, Fn, RemovalPolicy, Stack, Stage } from 'aws-cdk-lib';
import { DatabaseInstance } from 'aws-cdk-lib/aws-rds';
import { Bucket } from 'aws-cdk-lib/aws-s3';
import { BucketDeployment, Source } from 'aws-cdk-lib/aws-s3-deployment';
import { startAuthorizingEmulator } from './support/authorizing-emulator';
import { s3 } from './support/emulator';
import { MigrationStack } from '../../../examples/migration/stack';
import { synthesize } from '../../examples/support';
import { runCli } from '../../local/cli/support/run-cli';
import { oneResource } from '../../local/support/one-resource';
import { EmbeddedDatabase } from '../../support/fakes/embedded-database';
import { AwsCall, BucketFolder } from 'cdk-custom-resource-kit';

const ENDPOINT = ['--endpoint', String(process.env.AWS_ENDPOINT_URL)];

const aState = (): readonly string[] => ['--state', join(mkdtempSync(join(tmpdir(), 'state-')), 'local.json')];

test.each([
  ['with', ENDPOINT],
  ['without', []],
])('%s the emulator, the migration of a database with a rotated secret runs', async (_, endpoint) => {
  const assembly = synthesize((app) => {
    const stack = new MigrationStack(app, 'Rotated', {
      entry: join(__dirname, '../../../examples/migration/handler.ts'),
    });
    const instance = stack.node.findChild('Database');
    if (instance instanceof DatabaseInstance) instance.addRotationSingleUser();
  });
  const database = await EmbeddedDatabase.start();
  const words = [assembly, ...aState(), ...endpoint, '--env', `DATABASE_URL=${database.environment.DATABASE_URL}`];
  try {
    const { stdout } = await runCli(['deploy', ...words]);

    expect(stdout).toMatch(/AWS::Serverless::Application .*\n +here: Using a stand-in/);
    expect(stdout).toContain('Rotated.SchemaVersion = 002-add-sku');
    expect(await database.columns('products')).toContain('sku');
    expect((await runCli(['destroy', ...words])).stdout).toContain('Rotated: DELETE_COMPLETE');
  } finally {
    await database.stop();
  }
});

test.each([
  [
    'nodejs22.x',
    `const { EC2 } = require('@aws-sdk/client-ec2');
exports.handler = () => new EC2().enableSnapshotBlockPublicAccess({ State: 'block-all-sharing' });`,
  ],
  [
    'python3.13',
    `from botocore.session import Session
def handler(event, context):
    Session().create_client("ec2").enable_snapshot_block_public_access(State="block-all-sharing")`,
  ],
])('in %s, an action that the emulator lacks is named', async (Runtime, code) => {
  const words = ['invoke', oneResource(code, { Runtime, MemorySize: 512 }), 'Demo', 'Handler', '--event', '-'];

  const { stdout } = await runCli([...words, ...ENDPOINT, '--python', join(__dirname, '.venv/bin/python')], {
    stdin: '{}',
  });

  expect(stdout).toMatch(
    /The emulator does not support an action of the service ec2\. .* --env AWS_ENDPOINT_URL_EC2=URL/,
  );
});

test('after the rollback of a bucket that was given a name, the stack has the new bucket', async () => {
  const state = aState();
  const deploy = async (bucketName?: string, ...options: readonly string[]) => {
    const assembly = synthesize((app) => {
      const stack = new Stack(app, 'Named');
      const bucket = new Bucket(stack, 'Bucket', { bucketName, removalPolicy: RemovalPolicy.DESTROY });
      new CfnOutput(stack, 'Name', { value: bucket.bucketName });
    });
    return (await runCli(['deploy', assembly, ...state, ...ENDPOINT, ...options])).stdout;
  };
  const [, oldName] = /Named.Name = (.*)/.exec(await deploy()) ?? [];

  await deploy('given-name', '--force-rollback');

  const names = (await s3.send(new ListBucketsCommand())).Buckets?.map(({ Name }) => Name);
  expect(names).not.toContain(oldName);
  expect(names).toContain('given-name');
  expect((await runCli(['list', ...state])).stdout).toContain('given-name');
});

test('a BucketDeployment uploads nothing and needs no boto3, and the BucketFolder that it names uploads', async () => {
  const path = join(__dirname, '../../../examples/migration/migrations');
  const state = aState();
  const deploy = async (add: (stack: Stack, bucket: Bucket) => unknown) => {
    const assembly = synthesize((app) => {
      const stack = new Stack(app, 'Uploads');
      add(stack, new Bucket(stack, 'Bucket', { bucketName: 'uploads' }));
    });
    const { stdout } = await runCli(['deploy', assembly, ...state, ...ENDPOINT]);
    return { stdout, count: (await s3.send(new ListObjectsV2Command({ Bucket: 'uploads' }))).KeyCount };
  };

  const skipped = await deploy((stack, destinationBucket) => {
    const files = new BucketDeployment(stack, 'Files', { destinationBucket, sources: [Source.asset(path)] });
    new CfnOutput(stack, 'Key', { value: Fn.select(0, files.objectKeys) });
    new CfnOutput(stack, 'Name', { value: files.deployedBucket.bucketName });
  });

  expect(skipped.stdout).toMatch(/No files are uploaded.* BucketFolder/);
  expect(skipped.stdout).toMatch(/Uploads.Key = \w+\.zip\nUploads.Name = uploads\n/);
  expect(skipped.stdout).not.toMatch(/boto3|Python/);
  expect(skipped.count).toBe(0);
  expect((await deploy((stack, bucket) => new BucketFolder(stack, 'Folder', { bucket, path }))).count).toBe(2);
});

describe('stacks of two accounts, whose calls create the same name', () => {
  const ENVIRONMENTS = [
    { account: '222222222222', region: 'eu-west-1' },
    { account: '333333333333', region: 'eu-west-1' },
  ];
  const addSecret = (stack: Stack, Name: string) => {
    const onCreate = { service: 'SecretsManager', action: 'createSecret', parameters: { Name, SecretString: 'dark' } };
    return new AwsCall(stack, 'Theme', { identity: [Name], onCreate, resources: ['*'] });
  };

  test('collide, and the failed stage deploys from its own folder', async () => {
    const assembly = synthesize((app) => {
      for (const [index, env] of ENVIRONMENTS.entries()) {
        addSecret(new Stack(new Stage(app, `Stage${index}`, { env }), 'Shop'), 'in-stages');
      }
    });

    const { code, stdout } = await runCli(['deploy', assembly, ...aState(), ...ENDPOINT]);

    expect(code).toBe(1);
    expect(stdout).toMatch(/CREATE_FAILED.*already exists/s);
    const restarted = await startAuthorizingEmulator();
    const words = ['deploy', join(assembly, 'assembly-Stage1'), ...aState(), '--endpoint', restarted.endpoint];
    expect((await runCli(words).finally(async () => restarted.stop())).stdout).toMatch(
      /^Stage1-Shop: CREATE_COMPLETE/m,
    );
  });
});
