/** Moves a deployed emptier into its bucket's scope, as docs/ready-made/bucket-emptier.md allows. */
import { RemovalPolicy } from 'aws-cdk-lib';
import * as s3 from 'aws-cdk-lib/aws-s3';
import { aSibling, nothingFails, ObjectLab, type ObjectStack } from './support/object-lab';
import { BucketEmptier } from '../../../src';

let lab: ObjectLab;
let stack: ObjectStack;

beforeAll(async () => {
  lab = await ObjectLab.start();
  stack = lab.stack();
});
afterAll(async () => {
  await stack.close();
  await lab.stop();
});

const deployIn = async (parent: 'stack' | 'bucket') =>
  stack.deploy((scope) => {
    const bucket = new s3.Bucket(scope, 'Photos', {
      bucketName: 'photos',
      removalPolicy: RemovalPolicy.DESTROY,
      enforceSSL: true,
    });
    if (parent === 'bucket') new BucketEmptier(bucket, 'Emptier', { bucket });
    else new BucketEmptier(scope, 'PhotosEmptier', { bucket });
    aSibling(scope, bucket, parent);
  });

test('a bucket keeps its objects when its emptier moves or the move is rolled back, and is still deleted with the stack', async () => {
  await deployIn('stack');
  await lab.put('photos', 'cat.jpg', 'a cat');

  lab.failures = ({ logicalId, phase }) => (logicalId === 'Sibling' && phase === 'forward' ? 'no capacity' : undefined);
  expect(await deployIn('bucket')).toMatchObject({ status: 'UPDATE_ROLLBACK_COMPLETE' });
  lab.failures = nothingFails;
  expect(await deployIn('bucket')).toMatchObject({ status: 'UPDATE_COMPLETE' });

  expect(lab.log.filter((line) => line.includes('not tagged for this emptier'))).toHaveLength(2);
  expect(await lab.text('photos', 'cat.jpg')).toBe('a cat');
  expect(await stack.destroy()).toMatchObject({ status: 'DELETE_COMPLETE' });
});
