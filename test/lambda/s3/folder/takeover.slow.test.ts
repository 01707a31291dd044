/** Objects that change hands between folders and `BucketObject`s, and come back in a rollback. */
import {
  aFolder,
  aRelease,
  beginDeployment,
  putManually,
  Resource,
  ROLLING_BACK,
  s3,
  site,
  stack,
  SUCCESS,
  useServers,
} from './function';

useServers();

const OLD = { 'index.html': 'old', 'same.js': 'same', 'gone.js': 'gone' };
const NEW = { 'index.html': 'new', 'same.js': 'same', 'added.js': 'added' };
const CLEANING_UP = 'UPDATE_ROLLBACK_COMPLETE_CLEANUP_IN_PROGRESS';

describe.each([{}, { overwrite: 'true' }])('a renamed folder with %j', (more) => {
  test('takes the files over, and leaves nothing of the old resource', async () => {
    const old = await aFolder(OLD);
    const renamed = await aFolder(NEW, more, 'Renamed');

    await old.delete();
    expect(site()).toEqual(NEW);
    await renamed.delete('DELETE_IN_PROGRESS');
    expect(site()).toEqual({});
  });

  test.each([CLEANING_UP, undefined])('gives files and headers back if the stack is %s', async (status) => {
    const old = await aFolder(OLD, { headers: [{ files: '*.html', cacheControl: 'no-cache' }] });
    const renamed = await aFolder(NEW, more, 'Renamed');
    stack.status = status;

    expect(await renamed.delete(status)).toMatchObject(SUCCESS);

    expect(site()).toEqual(OLD);
    expect(s3.objects.get('site/web/index.html')?.headers).toMatchObject({ 'cache-control': 'no-cache' });
    await old.delete();
    expect(site()).toEqual({});
  });
});

test('a folder of another stack cannot take files over', async () => {
  await aFolder(OLD);
  const StackId = 'arn:aws:cloudformation:eu-west-1:123456789012:stack/other/1';

  const { Reason } = await new Resource('Site', 'Folder', { StackId }).create(aRelease(NEW));

  expect(Reason).toContain('holds an object that the resource Site-');
  expect(site()).toMatchObject(OLD);
});

test('the backups of a retained folder go when its successor changes or deletes the files', async () => {
  await aFolder({ 'a.js': 'old', 'b.js': 'old' });
  const renamed = await aFolder({ 'a.js': 'new', 'b.js': 'new' }, {}, 'Renamed');

  await renamed.update(aRelease({ 'a.js': 'newer', 'b.js': 'new' }));
  expect(Object.keys(site()).sort()).toEqual(['a.js', 'b.js', 'b.js.before-takeover']);
  await renamed.delete();
  expect(site()).toEqual({});
});

test('a folder deletes the backup that an interrupted takeover has left', async () => {
  const folder = await aFolder(OLD);
  s3.objects.set('site/web/index.html.before-takeover', s3.objects.get('site/web/index.html')!);
  await folder.update(aRelease(NEW, { keepPrevious: 'false' }));

  expect(site()).toEqual(NEW);
});

test('a folder takes an unchanged file back, even if its last upload was in parts', async () => {
  const folder = await aFolder({ 'a.js': 'one' });
  // A file that keeps its size is uploaded in parts.
  await folder.update(aRelease({ 'a.js': 'two' }));
  const other = await aFolder({ 'a.js': 'two' }, {}, 'Other');

  await folder.update(aRelease({ 'a.js': 'two', 'b.js': 'b' }));
  await other.delete();

  expect(site()).toEqual({ 'a.js': 'two', 'b.js': 'b' });
});

test.each([
  ['giver', 'taker'],
  ['taker', 'giver'],
] as const)('a file that moves between folders comes back if the %s is rolled back first', async (...order) => {
  const folders = {
    giver: await aFolder({ 'a.js': 'a', 'docs/moved.js': 'old' }),
    taker: await aFolder({ 'b.js': 'b' }, { prefix: 'web/docs/' }, 'Docs'),
  };
  const before = site();
  await beginDeployment();
  await folders.taker.update(aRelease({ 'b.js': 'b', 'moved.js': 'new' }, { prefix: 'web/docs/' }));
  await folders.giver.update(aRelease({ 'a.js': 'a' }));
  expect(site()).toEqual({ ...before, 'docs/moved.js': 'new' });

  for (const name of order) expect(await folders[name].rollBack()).toMatchObject(SUCCESS);

  expect(site()).toEqual(before);
});

test('a rollback leaves the pages that overwrite took from someone else, and what they load', async () => {
  putManually('index.html', 'theirs');
  const folder = await aFolder(NEW, { overwrite: 'true' });

  await folder.delete(CLEANING_UP);

  expect(site()).toEqual(NEW);
});

describe('a BucketObject', () => {
  const config = (text: string, more = {}) => ({ bucketName: 'site', key: 'web/index.html', text, ...more });
  const anObject = (logicalId = 'Page') => new Resource(logicalId, 'Object');

  test.each(['before', 'after'])('takes a key that the folder excludes %s that', async (when) => {
    const folder = await aFolder(OLD);
    const exclude = async () => folder.update(aRelease(OLD, { exclude: ['/index.html'] }));
    const object = anObject();

    if (when === 'before') await exclude();
    expect(await object.create(config('object'))).toMatchObject(SUCCESS);
    if (when === 'after') await exclude();
    expect(site()).toEqual({ ...OLD, 'index.html': 'object' });

    await folder.rollBack();
    await object.delete(CLEANING_UP);
    expect(site()).toEqual(OLD);
  });

  test('finds the file still there if the folder yields the key first', async () => {
    const folder = await aFolder(OLD);

    await folder.update(aRelease(OLD, { objectNames: ['index.html'], keepPrevious: 'false' }));

    expect(site()).toEqual(OLD);
  });

  test('gives the file back to a folder that gets no request', async () => {
    await aFolder(OLD);
    const object = anObject();
    await object.create(config('object'));

    await object.delete(CLEANING_UP);

    expect(site()).toEqual(OLD);
  });

  test('keeps what it took with overwrite when the file changes', async () => {
    const folder = await aFolder(OLD);
    await anObject().create(config('object', { overwrite: 'true' }));

    await folder.update(aRelease(NEW));

    expect(site()['index.html']).toBe('object');
  });

  test('of another stack, which has overwritten a manual edit, inherits no files from the folder', async () => {
    const folder = await aFolder(OLD);
    putManually('index.html', 'edited');
    const StackId = 'arn:aws:cloudformation:eu-west-1:123456789012:stack/other/1';
    await new Resource('Page', 'Object', { StackId }).create(config('object', { overwrite: 'true' }));

    await folder.delete(CLEANING_UP);

    expect(site()).toEqual({ 'index.html': 'object' });
  });

  test('hands its key to a folder, and gets it back in a rollback', async () => {
    const object = anObject();
    await object.create(config('object'));
    const folder = await aFolder(NEW);
    expect(site()).toMatchObject(NEW);

    await folder.delete(CLEANING_UP);
    expect(site()).toEqual({ 'index.html': 'object' });
    await object.delete();
    expect(site()).toEqual({});
  });

  test('that is renamed and changed restores the old content, headers and tags in a rollback', async () => {
    const [old, renamed] = [anObject(), anObject('Renamed')];
    await old.create(config('old', { cacheControl: 'no-cache', tags: { team: 'web shop', stage: 'a=b' } }));
    const before = new Map(s3.objects);
    await renamed.create(config('new', { overwrite: 'true' }));

    await renamed.delete(ROLLING_BACK);

    expect(new Map(s3.objects)).toEqual(before);
  });

  test('backs up a file that has the checksum of a multipart upload', async () => {
    await aFolder(OLD);
    const file = s3.objects.get('site/web/index.html')!;
    const checksum = { 'x-amz-checksum-sha256': `${'A'.repeat(43)}=-1` };
    s3.objects.set('site/web/index.html', { ...file, headers: { ...file.headers, ...checksum } });

    expect(await anObject().create(config('object'))).toMatchObject(SUCCESS);

    expect(site()).toMatchObject({ 'index.html.before-takeover': 'old' });
  });

  test('that is renamed and changed leaves no backup after the deployment', async () => {
    const [old, renamed] = [anObject(), anObject('Renamed')];
    await old.create(config('old'));
    await renamed.create(config('new', { overwrite: 'true' }));

    await old.delete();

    expect(site()).toEqual({ 'index.html': 'new' });
  });
});
