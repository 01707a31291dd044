/** A first deployment cannot reach its bucket. One Create fails, and CloudFormation cancels the other. */
import { join } from 'node:path';
import { S3 } from '@aws-sdk/client-s3';
import { Stack } from 'aws-cdk-lib';
import { Bucket } from 'aws-cdk-lib/aws-s3';
import { type AuthorizingEmulator, ROOT_CREDENTIALS, startAuthorizingEmulator } from './support/authorizing-emulator';
import { UserProject } from '../../docs/readme/user-project';
import { synthesize, withCloudFormation } from '../../examples/support';
import { BucketFolder, BucketObject, ObjectSource } from 'cdk-custom-resource-kit';
import type { LocalCloudFormation } from 'cdk-custom-resource-kit/local';

const project = new UserProject();
let emulator: AuthorizingEmulator;
beforeAll(async () => {
  emulator = await startAuthorizingEmulator();
  project.write('site/index.html', 'hello');
});
afterAll(async () => {
  await emulator.stop();
  project.remove();
});

const connect = (region: string): S3 =>
  new S3({ endpoint: emulator.endpoint, credentials: ROOT_CREDENTIALS, region, forcePathStyle: true });

/** The stack has the name of its bucket. */
async function withSite(
  bucketName: string,
  test: (local: LocalCloudFormation) => Promise<void>,
  region?: string,
): Promise<void> {
  const assembly = synthesize((app) => {
    const stack = new Stack(app, bucketName);
    const bucket = Bucket.fromBucketAttributes(stack, 'Site', { bucketName, region });
    new BucketFolder(stack, 'Pages', { bucket, path: join(project.folder, 'site') });
    new BucketObject(stack, 'Config', { bucket, key: 'config.json', source: ObjectSource.json({ theme: 'dark' }) });
  });
  await withCloudFormation(assembly, { emulator: emulator.endpoint }, test);
}

test('if the bucket is in another region, the stack rolls back, and the reason names that region', async () => {
  const CreateBucketConfiguration = { LocationConstraint: 'us-west-2' } as const;
  await connect('us-west-2').createBucket({ Bucket: 'distant', CreateBucketConfiguration });

  await withSite('distant', async (local) => {
    const { status, reason, events } = await local.deploy();

    expect(events).toContainEqual(expect.objectContaining({ reason: 'Resource creation cancelled' }));
    expect(status).toBe('ROLLBACK_COMPLETE');
    expect(reason).toContain('is in us-west-2');
  });
});

test('a bucket that is imported with its region gets the files', async () => {
  const s3 = connect('us-west-2');
  await s3.createBucket({ Bucket: 'western', CreateBucketConfiguration: { LocationConstraint: 'us-west-2' } });
  const deploy = async (local: LocalCloudFormation): Promise<void> => {
    expect(await local.deploy()).toMatchObject({ status: 'CREATE_COMPLETE' });
    const { Contents } = await s3.listObjectsV2({ Bucket: 'western' });
    expect(Contents).toMatchObject([{ Key: 'config.json' }, { Key: 'index.html' }]);
  };

  await withSite('western', deploy, 'us-west-2');
});

describe('if the bucket denies access, the rollback fails, and the stack can be deleted', () => {
  async function denyAccess(bucketName: string): Promise<void> {
    const s3 = connect('us-east-1');
    const Resource = [`arn:aws:s3:::${bucketName}`, `arn:aws:s3:::${bucketName}/*`];
    const Statement = [{ Effect: 'Deny', Principal: '*', Action: ['s3:*Object', 's3:ListBucket'], Resource }];
    await s3.createBucket({ Bucket: bucketName });
    await s3.putBucketPolicy({ Bucket: bucketName, Policy: JSON.stringify({ Version: '2012-10-17', Statement }) });
  }

  /** Returns the logical IDs of the resources whose Delete has failed with the advice. */
  async function failRollback(local: LocalCloudFormation): Promise<string[]> {
    const { status, events } = await local.deploy();
    expect(status).toBe('ROLLBACK_FAILED');
    const advised = events.filter(
      (one) => one.status === 'DELETE_FAILED' && one.reason?.includes('--retain-resources'),
    );
    return advised.map(({ logicalId }) => logicalId);
  }

  test('once the access is allowed', async () => {
    await denyAccess('allowed');

    await withSite('allowed', async (local) => {
      await failRollback(local);

      await connect('us-east-1').deleteBucketPolicy({ Bucket: 'allowed' });

      expect(await local.destroy()).toMatchObject({ status: 'DELETE_COMPLETE' });
    });
  });

  test('with retainResources, once its deletion has failed', async () => {
    await denyAccess('retained');

    await withSite('retained', async (local) => {
      const retainResources = await failRollback(local);
      expect(await local.destroy()).toMatchObject({ status: 'DELETE_FAILED' });

      expect(await local.destroy('retained', { retainResources })).toMatchObject({ status: 'DELETE_COMPLETE' });
    });
  });
});
