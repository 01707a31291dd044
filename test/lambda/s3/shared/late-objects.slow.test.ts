/** Folders and objects in a bucket that misses new objects for a while, or begins a listing with an empty page. */
import { aFolder, aRelease, beginDeployment, Resource, s3, site, SUCCESS, useServers } from '../folder/function';

useServers();

const anObject = (text: string, more: object = {}) => ({
  ...{ bucketName: 'site', key: 'web/config.json', defaultContentType: 'text/plain', text },
  ...more,
});

describe('if S3 misses each new object three times', () => {
  beforeEach(() => {
    s3.faults = { missedReads: 3 };
  });

  test('a folder is created, updated and deleted', async () => {
    const folder = await aFolder({ 'a.js': 'one', 'b.js': 'one', 'index.html': 'one' });

    expect(await folder.update(aRelease({ 'a.js': 'two', 'b.js': 'two', 'index.html': 'two' }))).toMatchObject(SUCCESS);
    expect(site()).toEqual({ 'a.js': 'two', 'b.js': 'two', 'index.html': 'two' });

    expect(await folder.delete('DELETE_IN_PROGRESS')).toMatchObject(SUCCESS);
    expect(site()).toEqual({});
  });

  test('the rollback of a first deployment leaves nothing that would keep the bucket from being deleted', async () => {
    const folder = await aFolder({ 'a.js': '', 'b.js': '', 'index.html': '' });
    const object = new Resource('Config', 'Object');
    await object.create(anObject('one'));

    expect(await folder.delete('ROLLBACK_IN_PROGRESS')).toMatchObject(SUCCESS);
    expect(await object.delete('ROLLBACK_IN_PROGRESS')).toMatchObject(SUCCESS);

    expect(site()).toEqual({});
  });

  test('a rollback removes the files that the update added after its first listing', async () => {
    const folder = await aFolder({ 'a.js': 'one', 'index.html': 'one' });
    await folder.update(aRelease({ 'a.js': 'one', 'b.js': '', 'index.html': 'two' }));
    const added = s3.objects.get('site/web/b.js')!;
    s3.objects.delete('site/web/b.js');
    s3.reject = (request) => void (request === 'PUT site/web/index.html' && s3.objects.set('site/web/b.js', added));

    expect(await folder.rollBack()).toMatchObject(SUCCESS);

    expect(site()).toEqual({ 'a.js': 'one', 'index.html': 'one' });
  });

  test('an object is copied from its asset', async () => {
    s3.objects.set('assets/config.json', { text: 'one', headers: {} });
    const properties = anObject('', { text: undefined, assetBucketName: 'assets', assetKey: 'config.json' });

    expect(await new Resource('Config', 'Object').create(properties)).toMatchObject(SUCCESS);

    expect(site()).toEqual({ 'config.json': 'one' });
  });

  test('a renamed folder inherits the outdated files', async () => {
    const pages = await aFolder({ 'index.html': 'one', 'app-1.js': '' }, {}, 'Pages');
    await beginDeployment();
    await aFolder({ 'app-2.js': '', 'index.html': 'two' });
    s3.faults = {};
    let misses = 3;
    s3.reject = (request) =>
      request === 'HEAD site/web/index.html' && (misses -= 1) >= 0 ? { status: 404, code: 'NoSuchKey' } : undefined;

    expect(await pages.delete()).toMatchObject(SUCCESS);

    expect(site()).toEqual({ 'app-1.js': '', 'app-2.js': '', 'index.html': 'two' });
  });

  test("the rollback of a renamed object restores the former owner's content", async () => {
    await new Resource('Config', 'Object').create(anObject('one'));
    await beginDeployment();
    const renamed = new Resource('Renamed', 'Object');

    expect(await renamed.create(anObject('two', { overwrite: 'true' }))).toMatchObject(SUCCESS);
    expect(await renamed.delete('UPDATE_ROLLBACK_COMPLETE_CLEANUP_IN_PROGRESS')).toMatchObject(SUCCESS);

    expect(site()).toEqual({ 'config.json': 'one' });
  });
});

test('an object is deleted although S3 has missed it in the deletion', async () => {
  const object = new Resource('Config', 'Object');
  await object.create(anObject('one'));
  let misses = 2;
  s3.reject = (request) =>
    request.startsWith('DELETE') && (misses -= 1) >= 0 ? { status: 404, code: 'NoSuchKey' } : undefined;

  expect(await object.delete()).toMatchObject(SUCCESS);

  expect(site()).toEqual({});
});

test('an outdated file is pruned although S3 lists it, and then misses it', async () => {
  const folder = await aFolder({ 'app-1.js': '' });
  await folder.update(aRelease({ 'app-2.js': '' }));
  let misses = 2;
  s3.reject = (request) =>
    request === 'HEAD site/web/app-1.js' && (misses -= 1) >= 0 ? { status: 404, code: 'NoSuchKey' } : undefined;

  await folder.update(aRelease({ 'app-3.js': '' }));

  expect(Object.keys(site())).toEqual(['app-2.js', 'app-3.js']);
});

test.each<['Folder' | 'Object', () => object]>([
  ['Folder', () => aRelease({ 'config.json': 'one' })],
  ['Object', () => anObject('', { text: undefined, assetBucketName: 'assets', assetKey: 'config.json' })],
])('a Bucket%s that stays missing fails with advice about versioning, which works', async (type, define) => {
  s3.faults = { missedReads: Infinity };
  s3.objects.set('assets/config.json', { text: 'one', headers: {} });
  const resource = new Resource('Config', type);

  expect((await resource.create(define())).Reason).toMatch(
    /^S3 does not find s3:\/\/site\/web\/config.json, which was just written\. .*versioning is new, deploy the bucket alone/,
  );
  expect(await resource.delete('ROLLBACK_IN_PROGRESS')).toMatchObject(SUCCESS);

  s3.faults = {};
  expect(await new Resource('Config', type).create(define())).toMatchObject(SUCCESS);
});

describe('if each listing begins with an empty page', () => {
  beforeEach(() => {
    s3.faults = { emptyPages: true };
  });

  test('the third release of a folder prunes the first', async () => {
    const folder = await aFolder({ 'app-1.js': '' });

    await folder.update(aRelease({ 'app-2.js': '' }));
    await folder.update(aRelease({ 'app-3.js': '' }));

    expect(Object.keys(site())).toEqual(['app-2.js', 'app-3.js']);
  });

  test('an object whose read is denied is not taken for a missing one, and the reason names a changed key', async () => {
    const object = new Resource('Config', 'Object');
    await object.create(anObject('one'));
    s3.reject = (request) => (request.startsWith('HEAD') ? { status: 403, code: 'AccessDenied' } : undefined);
    object.remainingTime = 5_000;

    expect(await object.delete()).toMatchObject({
      Status: 'FAILED',
      Reason: expect.stringMatching(/Permission to read .* If the key has changed through a token/),
    });
  });

  test('deleteVersions finds the versions of its object', async () => {
    const object = new Resource('Config', 'Object');
    await object.create(anObject('one', { deleteVersions: 'true' }));
    s3.bucket.extraKeys.add('web/config.json');

    expect(await object.delete()).toMatchObject(SUCCESS);

    expect(s3.bucket.size).toBe(0);
  });
});

test('the upload of a file that fails is aborted, although S3 throttles that request', async () => {
  const folder = await aFolder({ 'index.html': 'one' });
  s3.faults = { slowDownEvery: 100 };
  s3.reject = (request) => (request.startsWith('PUT site') ? { status: 400, code: 'BadDigest' } : undefined);

  // A file that keeps its size is uploaded in parts.
  expect(await folder.update(aRelease({ 'index.html': 'two' }))).toMatchObject({ Status: 'FAILED' });

  expect(s3.bucket.operations).toEqual(['DELETE uploadId']);
});
