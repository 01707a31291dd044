/** Synthesis warns of a `BucketDeployment` that would prune the objects of this library's constructs. */
import { Aws, Stack } from 'aws-cdk-lib';
import * as s3 from 'aws-cdk-lib/aws-s3';
import { BucketDeployment, Source, type BucketDeploymentProps } from 'aws-cdk-lib/aws-s3-deployment';
import { BucketFolder, BucketObject, ObjectSource } from '../../../src';
import { listWarnings } from '../deploy-task/support';
import { aFolder, anApp, aStack, removeTemporaryFolders } from '../support';

afterAll(removeTemporaryFolders);

type Props = Partial<BucketDeploymentProps>;

const addDeployment = (stack: Stack, destinationBucket: s3.IBucket, props: Props = {}): BucketDeployment =>
  new BucketDeployment(stack, 'Pages', { destinationBucket, sources: [Source.data('index.html', 'hello')], ...props });

const addObject = (stack: Stack, bucket: s3.IBucket): BucketObject =>
  new BucketObject(stack, 'Config', { bucket, key: 'web/app/config.json', source: ObjectSource.json({}) });

const WARNING = expect.stringContaining('Pages deletes "web/app/config.json" whenever it runs');

test.each<[Props, boolean]>([
  [{}, true],
  [{ destinationKeyPrefix: '/' }, true],
  [{ destinationKeyPrefix: 'web' }, true],
  [{ destinationKeyPrefix: 'web/', exclude: ['config.json', '*.txt'] }, true],
  [{ exclude: ['*'], include: ['*.json'] }, true],
  [{ prune: false }, false],
  [{ destinationKeyPrefix: 'we' }, false],
  [{ destinationKeyPrefix: 'web/', exclude: ['app/config.json'] }, false],
  [{ exclude: ['*.js[a-z]?'] }, false],
])('a deployment with %j prunes an object: %s', (props, isPruned) => {
  const stack = aStack();
  const bucket = new s3.Bucket(stack, 'Bucket');
  const object = addObject(stack, bucket);
  addDeployment(stack, bucket, props);

  expect(listWarnings(object)).toEqual(isPruned ? [WARNING] : []);
});

test.each([
  ['web/app', true],
  ['web/other', false],
])("a deployment to %s, inside a folder's prefix, prunes its files: %s", (destinationKeyPrefix, isPruned) => {
  const stack = aStack();
  const bucket = new s3.Bucket(stack, 'Bucket');
  addDeployment(stack, bucket, { destinationKeyPrefix });
  const folder = new BucketFolder(stack, 'Site', { bucket, prefix: 'web/', path: aFolder({ 'app/config.json': '' }) });

  expect(listWarnings(folder)).toEqual(isPruned ? [WARNING] : []);
});

test.each([
  ['the same bucket', true],
  ['the same imported name', true],
  ['another bucket with the same logical ID', false],
])('a deployment in another stack, to %s, prunes an object: %s', (target, isPruned) => {
  const app = anApp();
  const [first, second] = [new Stack(app, 'First'), new Stack(app, 'Second')];
  const declare = (stack: Stack): s3.IBucket =>
    target.includes('imported') ? s3.Bucket.fromBucketName(stack, 'Bucket', 'site') : new s3.Bucket(stack, 'Bucket');
  const bucket = declare(first);
  const object = addObject(first, bucket);
  addDeployment(second, target === 'the same bucket' ? bucket : declare(second));

  expect(listWarnings(object)).toEqual(isPruned ? [WARNING] : []);
});

test.each<[string, (stack: Stack, bucket: s3.Bucket, deployment: BucketDeployment) => s3.IBucket]>([
  ['deployedBucket', (_stack, _bucket, deployment) => deployment.deployedBucket],
  ['an import of its name', (stack) => s3.Bucket.fromBucketName(stack, 'Imported', 'site')],
])('the bucket is recognized as %s', (_, refer) => {
  const stack = aStack();
  const bucket = new s3.Bucket(stack, 'Bucket', { bucketName: 'site' });
  const object = addObject(stack, refer(stack, bucket, addDeployment(stack, bucket)));

  expect(listWarnings(object)).toEqual([WARNING]);
});

test("under a prefix with a token, the warning's pattern ends the warning", () => {
  const warn = (exclude: string[]): string[] => {
    const stack = aStack();
    const bucket = new s3.Bucket(stack, 'Bucket');
    addDeployment(stack, bucket, { destinationKeyPrefix: `web/${Aws.STACK_NAME}`, exclude });
    const key = `web/${Aws.STACK_NAME}/config-${Aws.REGION}.json`;
    return listWarnings(new BucketObject(stack, 'Config', { bucket, key, source: ObjectSource.json({}) }));
  };

  expect(warn([])).toEqual([expect.stringContaining('as with "config-*.json"')]);
  expect(warn(['config-*.json'])).toEqual([]);
});
