/** Runs the emptier with its real S3 client, against a server that imitates S3. */
import { defineHandler } from '../../../../lambda/runtime';
import { bucketEmptier } from '../../../../lambda/s3/emptier/contract';
import { createMethods } from '../../../../lambda/s3/emptier/methods';
import { realDeps } from '../../../../lambda/s3/shared/deps';
import { UnreadableTemplate } from '../../../../lambda/shared/optional-queries';
import { findPhase } from '../../../../lambda/shared/stack-phase';
import { LocalResource, type LocalResourceOptions } from '../../../../local';
import { FakeS3 } from '../../../support/fakes/s3';
import { OPERATION_ABORTED } from '../../../support/fakes/s3/faults';

const TAG = 'cdk-custom-resource-kit:emptier';
const THEIRS = {
  Sid: 'Theirs',
  Effect: 'Allow',
  Principal: '*',
  Action: 's3:GetObject',
  Resource: 'arn:aws:s3:::photos/*',
};
const LOCKED = { code: 'AccessDenied', message: 'Access Denied because object protected by object lock.' };

let s3: FakeS3;
let status: string;
const findBucketInStack = jest.fn<Promise<string | undefined>, []>();
const readTemplateResources = jest.fn<Promise<Record<string, unknown>>, []>();
const isBucketStaying = jest.fn<Promise<boolean>, []>();
const deps = {
  ...realDeps,
  readStackPhase: async () => findPhase(status),
  findBucketInStack,
  isBucketStaying,
  isStackDeleting: async () => status === 'DELETE_IN_PROGRESS',
  readTemplateResources,
};
const environment = { ...process.env };

beforeAll(async () => {
  s3 = await FakeS3.start();
  Object.assign(process.env, {
    AWS_REGION: 'eu-west-1',
    AWS_ACCESS_KEY_ID: 'test',
    AWS_SECRET_ACCESS_KEY: 'test',
    AWS_ENDPOINT_URL: s3.endpoint,
  });
});
afterAll(async () => {
  process.env = environment;
  await s3.close();
});
beforeEach(() => {
  s3.bucket.fill(2500);
  s3.bucket.tags = { team: 'web', [TAG]: 'Resource' };
  s3.bucket.policy = undefined;
  s3.bucket.uploads = new Set(['one', 'two']);
  s3.bucket.extraKeys.clear();
  s3.bucket.reject = () => undefined;
  s3.bucket.rejectDeletion = () => undefined;
  s3.bucket.operations.length = 0;
  status = 'DELETE_IN_PROGRESS';
  findBucketInStack.mockResolvedValue('Bucket');
  isBucketStaying.mockReset().mockResolvedValue(false);
  readTemplateResources.mockResolvedValue({ Bucket: { DeletionPolicy: 'Delete', UpdateReplacePolicy: 'Delete' } });
});

/** An emptier that has already been created. */
async function anEmptier(properties: object = {}, options: LocalResourceOptions = {}): Promise<LocalResource> {
  const methods = createMethods(deps);
  const emptier = new LocalResource(defineHandler(bucketEmptier, methods), { timeout: 60, ...options });
  expect(await emptier.create({ bucketName: 'photos', ...properties })).toMatchObject({ status: 'SUCCESS' });
  expect(s3.bucket.operations).toEqual([]);
  return emptier;
}

test('a Delete blocks writes, aborts uploads, deletes versions and delete markers, and lists once more', async () => {
  s3.bucket.policy = JSON.stringify({ Version: '2012-10-17', Statement: THEIRS });

  const result = await (await anEmptier()).delete();

  expect(result.status).toBe('SUCCESS');
  expect([s3.bucket.size, s3.bucket.uploads.size]).toEqual([0, 0]);
  expect(s3.bucket.operations.slice(0, 6)).toEqual([
    'GET tagging',
    'GET policy',
    'PUT policy',
    'GET uploads',
    'DELETE uploadId',
    'GET versions',
  ]);
  expect(s3.bucket.operations.at(-1)).toBe('GET versions');
  expect(JSON.parse(s3.bucket.policy)).toEqual({
    Version: '2012-10-17',
    Statement: [
      THEIRS,
      {
        Sid: 'CustomResourceKitEmptiesThisBucket',
        Effect: 'Deny',
        Principal: '*',
        Action: ['s3:PutObject', 's3:ReplicateObject'],
        Resource: 'arn:aws:s3:::photos/*',
      },
    ],
  });
  expect(result.logs).toContainEqual(
    expect.objectContaining({ message: 'The bucket is empty.', deletedVersions: 2500, abortedUploads: 2 }),
  );
});

test.each([
  ['without a tag: the emptier was removed', { team: 'web' }],
  ['with the tag of another emptier: this one was renamed or moved', { [TAG]: 'theirs' }],
])('a bucket is not emptied %s', async (_name, tags) => {
  const emptier = await anEmptier();
  s3.bucket.tags = tags;

  expect(await emptier.delete()).toMatchObject({ status: 'SUCCESS' });

  expect(s3.bucket.operations).toEqual(['GET tagging']);
  expect(s3.bucket.size).toBe(2500);
});

test('the Delete fails and deletes nothing if CloudFormation cannot confirm the bucket', async () => {
  const emptier = await anEmptier();
  findBucketInStack.mockRejectedValue(new Error('AccessDenied'));

  const { reason } = await emptier.delete();

  expect(reason).toContain('Cannot determine whether the bucket "photos" is still in the stack.');
  expect(s3.bucket.size).toBe(2500);
});

test('the Delete of an empty bucket succeeds without CloudFormation, and changes nothing', async () => {
  const emptier = await anEmptier();
  findBucketInStack.mockRejectedValue(new Error('AccessDenied'));
  s3.bucket.fill(0);

  expect(await emptier.delete()).toMatchObject({ status: 'SUCCESS' });

  expect(s3.bucket.operations.filter((operation) => !operation.startsWith('GET'))).toEqual([]);
});

test.each([
  [{ DeletionPolicy: 'Retain', UpdateReplacePolicy: 'Retain' }, 2500],
  [{ DeletionPolicy: 'RetainExceptOnCreate' }, 2500],
  [{ DeletionPolicy: 'Delete', UpdateReplacePolicy: 'Retain' }, 2500],
  [{}, 0],
  [undefined, 0],
])('a bucket that the template defines as %j keeps %d versions', async (Bucket, size) => {
  readTemplateResources.mockResolvedValue({ Bucket, Other: { DeletionPolicy: 'Retain' } });

  expect(await (await anEmptier()).delete()).toMatchObject({ status: 'SUCCESS' });

  expect(s3.bucket.size).toBe(size);
});

const anError = (name: string, httpStatusCode?: number): Error =>
  Object.assign(new Error(name), { name, $metadata: { httpStatusCode } });

test.each([anError('Throttling', 400), anError('InternalFailure', 500), anError('TimeoutError')])(
  'after $name for the template, the Delete fails and deletes nothing',
  async (error) => {
    readTemplateResources.mockRejectedValue(error);

    const { reason } = await (await anEmptier()).delete();

    expect(reason).toContain('Cannot determine whether the template retains the bucket "photos".');
    expect(s3.bucket.size).toBe(2500);
  },
);

test.each([
  [anError('Throttling', 400), 'FAILED', 2500],
  [anError('AccessDenied', 403), 'SUCCESS', 0],
])('%s for the status of the stack counts like that error for the template', async (error, deleted, size) => {
  isBucketStaying.mockRejectedValue(error);

  expect([(await (await anEmptier()).delete()).status, s3.bucket.size]).toEqual([deleted, size]);
});

test('if the template is denied in an update, the bucket keeps its objects until the permission is granted', async () => {
  status = 'UPDATE_COMPLETE_CLEANUP_IN_PROGRESS';
  readTemplateResources.mockRejectedValueOnce(anError('AccessDenied', 403));
  const emptier = await anEmptier();

  const { reason } = await emptier.delete();
  expect([reason, s3.bucket.size]).toEqual([expect.stringContaining('call cloudformation:GetTemplate'), 2500]);

  expect([(await emptier.delete()).status, s3.bucket.size]).toEqual(['SUCCESS', 0]);
});

test('a template that cannot be parsed fails the Delete, until the bucket is empty', async () => {
  readTemplateResources.mockRejectedValue(new UnreadableTemplate());
  const emptier = await anEmptier();

  const { reason } = await emptier.delete();
  expect([reason, s3.bucket.size]).toEqual([expect.stringContaining('Deploy the template as JSON.'), 2500]);

  s3.bucket.fill(0);
  expect((await emptier.delete()).status).toBe('SUCCESS');
});

test('if the template is denied while the stack is deleted, the bucket is emptied, and the log names the permission', async () => {
  readTemplateResources.mockRejectedValue(anError('AccessDenied', 403));

  const { status: deleted, logs } = await (await anEmptier()).delete();

  expect([deleted, s3.bucket.size]).toEqual(['SUCCESS', 0]);
  const message = expect.stringContaining(
    'Allow the function to call cloudformation:GetTemplate and DescribeStackEvents on this stack.',
  );
  expect(logs).toContainEqual(expect.objectContaining({ level: 'warn', message }));
});

test('an Update deletes nothing, not even when it fails after another bucket was named', async () => {
  const emptier = await anEmptier();

  const { status: updated } = await emptier.update({ bucketName: 'videos', importedBucketName: 'video' });

  expect(updated).toBe('FAILED');
  expect(s3.bucket.operations).toEqual([]);
});

test('the cleanup of a failed replacement does not empty the new bucket', async () => {
  const methods = createMethods(deps);
  const create: typeof methods.create = async ({ requestType, checkpoint, defaultPhysicalResourceId }) => {
    if (requestType === 'Create') return;
    await checkpoint(defaultPhysicalResourceId, (id) => id);
    throw new Error('The replacement has failed.');
  };
  const emptier = new LocalResource(defineHandler(bucketEmptier, { ...methods, create }));
  await emptier.create({ bucketName: 'photos' });

  const { status: updated, logs } = await emptier.update({ bucketName: 'videos' });

  expect([updated, s3.bucket.size]).toEqual(['FAILED', 2500]);
  expect(JSON.stringify(logs)).toContain('it is not about to be deleted');
});

test('an emptier whose Create was killed empties nothing: with --no-rollback, its Delete may come while the bucket stays', async () => {
  const methods = {
    ...createMethods(deps),
    create: () => process.exit(1),
  };

  const created = await new LocalResource(defineHandler(bucketEmptier, methods)).create({ bucketName: 'photos' });

  expect(created.rollback).toMatchObject({ requestType: 'Delete', status: 'SUCCESS' });
  expect(s3.bucket.operations).toEqual([]);
});

test('an imported bucket is emptied when the whole stack is deleted, and at no other time; writes are then unblocked', async () => {
  s3.bucket.policy = JSON.stringify({ Version: '2012-10-17', Statement: [THEIRS] });
  const emptier = await anEmptier({ importedBucketName: 'photos' });
  status = 'UPDATE_COMPLETE_CLEANUP_IN_PROGRESS';
  const other = await anEmptier({ importedBucketName: 'photos' });

  expect(await other.delete()).toMatchObject({ status: 'SUCCESS' });
  expect(s3.bucket.size).toBe(2500);

  status = 'DELETE_IN_PROGRESS';
  expect(await emptier.delete()).toMatchObject({ status: 'SUCCESS' });
  expect(s3.bucket.size).toBe(0);
  expect(s3.bucket.operations).toContain('PUT policy');
  expect(JSON.parse(s3.bucket.policy)).toEqual({ Version: '2012-10-17', Statement: [THEIRS] });
});

test('an imported bucket stays when the status of the stack cannot be read, and the Delete succeeds: the next one would find the whole stack being deleted', async () => {
  const readStackPhase = async () => {
    throw new Error('AccessDenied');
  };
  const emptier = new LocalResource(defineHandler(bucketEmptier, createMethods({ ...deps, readStackPhase })));
  await emptier.create({ bucketName: 'photos', importedBucketName: 'photos' });

  const { status: deleted, logs } = await emptier.delete();

  expect(deleted).toBe('SUCCESS');
  expect(logs).toContainEqual(
    expect.objectContaining({
      level: 'warn',
      message: expect.stringContaining('unknown (AccessDenied)'),
    }),
  );
  expect(s3.bucket.operations).toEqual([]);
});

test('keys that XML cannot represent are deleted like any others', async () => {
  s3.bucket.extraKeys = new Set([
    '\n',
    '\r',
    ' ',
    ' a',
    'a\u0001b',
    'a+b',
    'a b',
    'a%20b',
    'a\uffff',
    '100%',
    'é<&>"\'',
    'a/\t/b',
  ]);

  expect(await (await anEmptier()).delete()).toMatchObject({ status: 'SUCCESS' });

  expect([...s3.bucket.extraKeys, s3.bucket.size, s3.bucket.uploads.size]).toEqual([0, 0]);
});

test('the Delete succeeds if the bucket does not exist', async () => {
  const emptier = await anEmptier({ importedBucketName: 'photos' });
  s3.bucket.tags = undefined;

  expect(await emptier.delete()).toMatchObject({ status: 'SUCCESS' });
});

test('only the versions that S3 was too busy to delete are retried', async () => {
  const asked = new Map<number, number>();
  s3.bucket.rejectDeletion = (index) => {
    asked.set(index, (asked.get(index) ?? 0) + 1);
    return index % 100 === 0 && asked.get(index) === 1
      ? { code: 'SlowDown', message: 'Please reduce your request rate.' }
      : undefined;
  };

  expect((await (await anEmptier()).delete()).reason).toBeUndefined();

  expect(s3.bucket.size).toBe(0);
  expect([asked.get(100), asked.get(101)]).toEqual([2, 1]);
});

test('a locked version fails the Delete with the fix, and writes are unblocked', async () => {
  s3.bucket.rejectDeletion = (index) => (index === 7 ? LOCKED : undefined);

  const { status: deleted, reason } = await (await anEmptier()).delete();

  expect(deleted).toBe('FAILED');
  expect(reason).toMatch(
    /Object Lock protects s3:\/\/photos\. .* To delete the stack anyway, retain the bucket and Resource/,
  );
  expect(reason).toContain(`photos/2026/00000007.jpg (version v7): ${LOCKED.message}`);
  expect(s3.bucket.policy).toBeUndefined();
});

test('work that outlasts an invocation continues in the next one, and its progress is logged', async () => {
  // S3 throttles all but the first 1,000 versions until the second invocation begins.
  s3.bucket.rejectDeletion = (index) =>
    index >= 1000 && s3.bucket.operations.filter((operation) => operation === 'GET tagging').length < 2
      ? { code: 'SlowDown', message: '' }
      : undefined;

  const result = await (await anEmptier(undefined, { timeout: 5 })).delete();

  expect(result.reason).toBeUndefined();
  expect(s3.bucket.size).toBe(0);
  // Deletions that were in flight at the deadline are not counted.
  expect(result.logs).toContainEqual(
    expect.objectContaining({
      message: 'pending',
      Pending: { deletedVersions: expect.any(Number), abortedUploads: expect.any(Number) },
    }),
  );
});

test('writes are unblocked if a later invocation finds that the contents must stay', async () => {
  s3.bucket.rejectDeletion = () => {
    s3.bucket.tags = {};
    return { code: 'SlowDown', message: '' };
  };

  const result = await (await anEmptier(undefined, { timeout: 7 })).delete();

  expect([result.status, s3.bucket.size, s3.bucket.policy]).toEqual(['SUCCESS', 2500, undefined]);
  expect(s3.bucket.operations).toContain('PUT policy');
});

test('if the time is up while writes are unblocked, the next invocation unblocks them', async () => {
  const emptier = await anEmptier({ importedBucketName: 'photos' }, { timeout: 8 });
  let hasBegunAgain = false;
  let hasTried = false;
  s3.bucket.reject = (operation) => {
    hasBegunAgain ||= hasTried && operation === 'GET uploads';
    hasTried ||= operation === 'DELETE policy';
    return operation === 'DELETE policy' && !hasBegunAgain ? OPERATION_ABORTED : undefined;
  };

  const { status: deleted } = await emptier.delete();

  expect([deleted, hasBegunAgain, s3.bucket.policy]).toEqual(['SUCCESS', true, undefined]);
});
