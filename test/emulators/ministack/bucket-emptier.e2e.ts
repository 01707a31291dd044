/** Deploys `BucketEmptier` with the shipped bundle and only the permissions in the template. */
import { CreateMultipartUploadCommand, DeleteObjectCommand, ListBucketsCommand } from '@aws-sdk/client-s3';
import { RemovalPolicy, type Stack } from 'aws-cdk-lib';
import * as s3 from 'aws-cdk-lib/aws-s3';
import { aSibling, nothingFails, ObjectLab, type ObjectStack } from './support/object-lab';
import { BucketEmptier } from '../../../src';

const OBJECTS = 2_000;

let lab: ObjectLab;
let stack: ObjectStack;
let bucketName: string;

beforeAll(async () => {
  lab = await ObjectLab.start();
});
afterAll(async () => lab.stop());

let buckets = 0;

beforeEach(() => {
  buckets += 1;
  bucketName = `photos-${buckets}`;
  stack = lab.stack();
  lab.failures = nothingFails;
});
afterEach(async () => stack.close());

interface Given {
  /** The emptier's construct ID, or undefined for no emptier. */
  readonly emptier?: string;
  readonly name?: string;
  readonly sibling?: string;
  readonly removalPolicy?: RemovalPolicy;
}

const deploy = async ({ emptier, name = bucketName, sibling = 'one', removalPolicy = RemovalPolicy.DESTROY }: Given) =>
  stack.deploy((scope: Stack) => {
    const bucket = new s3.Bucket(scope, 'Bucket', {
      bucketName: name,
      versioned: true,
      removalPolicy,
      enforceSSL: true,
    });
    if (emptier !== undefined) new BucketEmptier(scope, emptier, { bucket });
    aSibling(scope, bucket, sibling);
  });

/** Two versions of some objects, one deleted object, and an incomplete upload. */
async function fill(objects: number): Promise<void> {
  for (let index = 0; index < objects; index += 50) {
    await Promise.all(
      Array.from({ length: 50 }, async (_, offset) => lab.put(bucketName, `photo ${index + offset} & more.jpg`, 'x')),
    );
  }
  await lab.put(bucketName, 'photo 1 & more.jpg', 'y');
  await lab.s3.send(new DeleteObjectCommand({ Bucket: bucketName, Key: 'photo 2 & more.jpg' }));
  await lab.s3.send(new CreateMultipartUploadCommand({ Bucket: bucketName, Key: 'film.mp4' }));
}

const bucketNames = async () => ((await lab.s3.send(new ListBucketsCommand({}))).Buckets ?? []).map(({ Name }) => Name);

test('a stack is deleted with a bucket that holds thousands of versions', async () => {
  await deploy({ emptier: 'Emptier' });
  await fill(OBJECTS);

  expect(await stack.destroy()).toMatchObject({ status: 'DELETE_COMPLETE' });

  expect(await bucketNames()).not.toContain(bucketName);
  expect(lab.log.some((line) => line.includes(`"deletedVersions":${OBJECTS + 2},"abortedUploads":1`))).toBe(true);
});

test('a bucket that stays keeps its objects when its emptier is added in an update that fails, added, renamed and removed', async () => {
  await deploy({});
  await fill(50);

  lab.failures = ({ logicalId, phase }) => (logicalId === 'Sibling' && phase === 'forward' ? 'no capacity' : undefined);
  expect(await deploy({ emptier: 'Emptier', sibling: 'two' })).toMatchObject({ status: 'UPDATE_ROLLBACK_COMPLETE' });
  lab.failures = nothingFails;
  expect(await deploy({ emptier: 'Emptier' })).toMatchObject({ status: 'UPDATE_COMPLETE' });
  expect(await deploy({ emptier: 'Renamed' })).toMatchObject({ status: 'UPDATE_COMPLETE' });
  expect(await deploy({})).toMatchObject({ status: 'UPDATE_COMPLETE' });

  expect(await lab.versions(bucketName, 'photo')).toEqual({ versions: 51, markers: 1 });
});

test('an emptier does not fail the replacement of its bucket', async () => {
  await deploy({ emptier: 'Emptier' });

  expect(await deploy({ emptier: 'Emptier', name: `${bucketName}-new` })).toMatchObject({ status: 'UPDATE_COMPLETE' });

  expect((await bucketNames()).filter((name) => name?.startsWith(bucketName))).toEqual([`${bucketName}-new`]);
});

test('a bucket that is retained and replaced in one deployment keeps its objects', async () => {
  await deploy({ emptier: 'Emptier' });
  // The emulator replaces only an empty bucket, so the objects arrive between that and the cleanup.
  lab.failures = async ({ logicalId, phase }) =>
    logicalId === 'Sibling' && phase === 'forward' ? fill(50).then(() => undefined) : undefined;

  const result = await deploy({ name: `${bucketName}-new`, sibling: 'two', removalPolicy: RemovalPolicy.RETAIN });

  expect(result).toMatchObject({ status: 'UPDATE_COMPLETE' });
  expect(await lab.versions(bucketName, 'photo')).toEqual({ versions: 51, markers: 1 });
});
