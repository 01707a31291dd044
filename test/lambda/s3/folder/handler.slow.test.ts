import { randomBytes } from 'node:crypto';
import { crc32 } from 'node:zlib';
import { aFolder, aRelease, changes, putManually, Resource, s3, site, stack, SUCCESS, useServers } from './function';
import { RETURN_TIME } from '../../../../lambda/s3/folder/methods';
import { SLOW_DOWN } from '../../../support/fakes/s3/faults';
import type { ZipOptions } from '../../../support/fakes/zip';

useServers();

const FILES = {
  'index.html': '<script src=a.js>',
  'a.js': 'a',
  'grüße/日本 %2B+#.css': 'body{}',
  'empty.txt': '',
  LICENSE: 'free',
};

const failure = (reason: string) => ({ Status: 'FAILED', Reason: expect.stringContaining(reason) });

describe('create', () => {
  test.each<[string, ZipOptions]>([
    ['deflated', {}],
    ['stored', { stored: true }],
    ['followed by their sizes', { sizesBehind: true }],
    ['in ZIP64 format', { zip64: true }],
  ])('writes files that are %s', async (_, options) => {
    const large = 'large '.repeat(200_000);

    const response = await new Resource().create(aRelease({ ...FILES, large }, {}, options));

    expect(response.Data).toEqual({ revision: expect.stringMatching(/^[0-9a-f]{16}$/), fileCount: '6' });
    expect(site()).toEqual({ ...FILES, large });
  });

  test('writes pages last, and recognizes them by content type', async () => {
    const files = { about: 'page', 'index.html.br': 'page', 'a.xhtml': 'page', 'raw.html': '', 'z.js': '' };
    const headers = [
      { files: 'about', contentType: 'text/html' },
      { files: 'raw.html', contentType: 'text/plain' },
    ];

    await aFolder(files, { headers });

    expect(changes().slice(0, 2).sort()).toEqual(['PUT raw.html', 'PUT z.js']);
  });

  test('merges several assets, and the last one wins', async () => {
    const moreAssets = [aRelease({ 'a.js': 'second', 'b.js': 'b' }).asset];

    await aFolder({ 'a.js': 'first', 'index.html': 'page' }, { moreAssets });

    expect(site()).toEqual({ 'a.js': 'second', 'b.js': 'b', 'index.html': 'page' });
  });

  test.each([
    ['hashes', 1],
    ['uploads', 2],
  ])('retries a download that breaks while it %s', async (_, broken) => {
    const film = randomBytes(2_000_000);
    let downloads = 0;
    s3.breaks = (_request, bytes) => bytes > 1_500_000 && (downloads += 1) === broken;

    await aFolder({ film });

    expect(downloads).toBe(3);
    expect(s3.objects.get('site/web/film')?.bytes?.equals(film)).toBe(true);
  });

  test('continues in another invocation when time is up', async () => {
    const folder = new Resource();
    folder.remainingTime = 3_000;

    expect(await folder.create(aRelease(FILES))).toMatchObject(SUCCESS);
    expect(site()).toEqual(FILES);
  });

  test('writes the remaining files in the next invocation, if time is up between two uploads', async () => {
    const folder = new Resource();
    // The runtime reserves a fifth of the time for the response.
    folder.remainingTime = (RETURN_TIME + 500) / 0.8;
    s3.reject = (request) => {
      if (request !== 'PUT site/web/index.html') return undefined;
      s3.reject = () => undefined;
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 500);
      return SLOW_DOWN;
    };

    expect(await folder.create(aRelease(FILES))).toMatchObject(SUCCESS);
    expect(folder.polls).toBeGreaterThan(0);
    expect(site()).toEqual(FILES);
  });

  test('that fails before its first write leaves retained files', async () => {
    await aFolder(FILES);
    const again = new Resource();
    s3.reject = (request) => (/^PUT/.test(request) ? { status: 400, code: 'InvalidRequest' } : undefined);

    const responses = [await again.create(aRelease(FILES)), await again.delete('ROLLBACK_IN_PROGRESS')];

    expect(responses.map(({ Status }) => Status)).toEqual(['FAILED', 'SUCCESS']);
    expect(site()).toEqual(FILES);
  });

  test('fails at an object of someone else, and leaves it', async () => {
    putManually('b.js', 'theirs');
    const folder = new Resource();

    const response = await folder.create(aRelease({ 'a.js': 'a', 'b.js': 'b' }));
    await folder.delete('ROLLBACK_IN_PROGRESS');

    expect(response).toMatchObject(
      failure(
        's3://site/web/b.js holds an object that this resource did not write. ' +
          'Exclude that file, choose another prefix, delete that object, or set overwrite: true to replace it.',
      ),
    );
    expect(site()).toEqual({ 'b.js': 'theirs' });
  });

  test.each<[string, (zip: Buffer) => Buffer, string]>([
    ['is not an archive', () => Buffer.from('hello'), 'is not a zip archive'],
    ['is damaged', (zip) => Buffer.from(zip.toString('latin1').replace('body', 'bodY'), 'latin1'), 'is damaged'],
  ])('fails before any write if the asset %s', async (_, damage, reason) => {
    const release = aRelease(FILES, {}, { stored: true });
    const bytes = damage(s3.objects.get(release.asset)?.bytes ?? Buffer.alloc(0));
    s3.objects.set(release.asset, { text: '', bytes, headers: {} });

    expect(await new Resource().create(release)).toMatchObject(failure(reason));
    expect(site()).toEqual({});
  });
});

describe('update', () => {
  test('writes only what differs, and needs no request for an intact file', async () => {
    const folder = await aFolder(FILES);

    await folder.update(aRelease({ ...FILES, 'index.html': 'new', 'b.js': 'b' }));

    expect(changes()).toEqual(['PUT b.js', 'PUT index.html']);
    expect(s3.requests.filter((request) => /LICENSE|a\.js/.test(request))).toEqual([]);
    expect(stack.calls).toBe(0);
  });

  test('skips intact files whose ETag is not an MD5 hash, as with a KMS key', async () => {
    const folder = await aFolder(FILES);
    for (const [name, object] of s3.objects) s3.objects.set(name, { ...object, etag: `"${name.length}"` });

    await folder.update(aRelease({ ...FILES, 'index.html': 'new' }));

    expect(changes()).toEqual(['PUT index.html']);
  });

  test('uploads a changed file with the same size and CRC-32', async () => {
    const image = (text: string): Buffer => {
      const checksum = Buffer.alloc(4);
      checksum.writeUInt32LE(crc32(text));
      return Buffer.concat([Buffer.from(text), checksum]);
    };
    const folder = await aFolder({ 'app.bin': image('1.0') });

    await folder.update(aRelease({ 'app.bin': image('2.0') }));

    expect(crc32(image('1.0'))).toBe(crc32(image('2.0')));
    expect(site()['app.bin']).toMatch(/^2\.0/);
  });

  test('restores missing objects, and those that an interrupted deployment has changed', async () => {
    const folder = await aFolder(FILES);
    await Object.assign(new Resource(), folder).update(aRelease({ ...FILES, 'a.js': 'interrupted' }));
    s3.objects.delete('site/web/LICENSE');

    await folder.update(aRelease({ ...FILES, 'index.html': 'new' }));

    expect(site()).toEqual({ ...FILES, 'index.html': 'new' });
  });

  test('of headers writes only the files that they apply to', async () => {
    const folder = await aFolder(FILES);

    await folder.update(aRelease(FILES, { headers: [{ files: '*.js', cacheControl: 'no-cache' }] }));

    expect(changes()).toEqual(['PUT a.js']);
    expect(s3.objects.get('site/web/a.js')?.headers).toMatchObject({ 'cache-control': 'no-cache' });
  });

  test('leaves a manual edit until the file changes', async () => {
    const folder = await aFolder({ 'a.js': 'a', 'b.js': 'b' });
    for (const name of ['a.js', 'b.js']) putManually(name, 'edited');

    await folder.update(aRelease({ 'a.js': 'a', 'b.js': 'new' }));

    expect(site()).toEqual({ 'a.js': 'edited', 'b.js': 'new' });
  });

  test('fails rather than delete every file', async () => {
    const folder = await aFolder(FILES, { keepPrevious: 'false' });

    expect(await folder.update(aRelease({ 'dist/': '' }))).toMatchObject(failure('contain no files'));
    expect(await folder.rollBack()).toMatchObject(SUCCESS);
    expect(site()).toEqual(FILES);
  });
});

describe('files that were removed from the app', () => {
  const version = (number: number) => ({ 'index.html': `${number}`, [`v${number}/app.js`]: '' });
  const names = () => Object.keys(site()).sort();

  test.each<[object, string[]]>([
    [{}, ['index.html', 'v2/app.js', 'v3/app.js']],
    [{ keepPrevious: 'false' }, ['index.html', 'v3/app.js']],
    [{ prune: 'false' }, ['index.html', 'v1/app.js', 'v2/app.js', 'v3/app.js']],
  ])('with %j, three releases leave %j and need no older asset', async (more, expected) => {
    const first = aRelease(version(1), more);
    const folder = new Resource();
    await folder.create(first);
    await folder.update(aRelease(version(2), more));
    s3.objects.delete(first.asset);

    expect(await folder.update(aRelease(version(3), more))).toMatchObject(SUCCESS);
    expect(names()).toEqual(expected);
    await folder.delete();
    expect(names()).toEqual([]);
  });

  test('stay if only headers change', async () => {
    const folder = await aFolder(version(1));
    const second = aRelease(version(2));
    await folder.update(second);

    await folder.update({ ...second, headers: [{ files: '**', cacheControl: 'no-cache' }] });

    expect(names()).toContain('v1/app.js');
  });

  test('stay if the previous asset is lost, and go with the next release', async () => {
    const first = aRelease(version(1));
    const folder = new Resource();
    await folder.create(first);
    s3.objects.delete(first.asset);

    expect(await folder.update(aRelease(version(2)))).toMatchObject(SUCCESS);
    expect(site()).toEqual({ ...version(1), ...version(2) });
    await folder.update(aRelease(version(3)));
    expect(names()).not.toContain('v1/app.js');
  });

  test.each([{}, { prune: 'false' }])('go at once if they are excluded, with %j', async (more) => {
    const files = { 'index.html': '', 'a/app.map': '', 'config.json': '', 'a/config.json': '' };
    const folder = await aFolder({ ...files, 'old.map': '' }, more);
    const second = aRelease(files, more);
    await folder.update(second);

    await folder.update({ ...second, exclude: ['*.map', '/config.json'] });

    expect(names()).toEqual(['a/config.json', 'index.html']);
  });

  test('go in the rollback of the Update that added them', async () => {
    const folder = await aFolder(version(1));
    await folder.update(aRelease(version(2)));

    await folder.rollBack();

    expect(site()).toEqual(version(1));
  });

  test('stay for open pages if the earlier release is deployed on purpose', async () => {
    const first = aRelease(version(1));
    const folder = new Resource();
    await folder.create(first);
    await folder.update(aRelease(version(2)));

    await folder.update(first);

    expect(site()).toEqual({ ...version(2), ...version(1) });
  });

  test('with prune: false, survive the rollback of a release that contained them again', async () => {
    const more = { prune: 'false' };
    const folder = await aFolder(version(1), more);
    await folder.update(aRelease(version(2), more));
    await folder.update(aRelease(version(1), more));

    await folder.rollBack();

    expect(site()).toEqual({ ...version(1), ...version(2) });
  });

  test('with prune: false, survive a rollback to the release that they followed', async () => {
    const more = { prune: 'false' };
    const [folder, first] = [new Resource(), aRelease(version(1), more)];
    await folder.create(first);
    for (const release of [aRelease(version(2), more), first, aRelease(version(3), more)]) {
      await folder.update(release);
    }

    await folder.rollBack();

    expect(site()).toMatchObject({ ...version(2), ...version(1) });
  });

  test('do not block a rollback if they were edited manually', async () => {
    const folder = await aFolder(version(1));
    putManually('v1/app.js', 'edited');
    await folder.update(aRelease(version(2)));

    expect(await folder.rollBack()).toMatchObject(SUCCESS);
    expect(site()).toEqual({ ...version(1), 'v1/app.js': 'edited' });
  });

  test('are found beyond a directory of others, which costs one look and one page', async () => {
    s3.pageSize = 10;
    for (let index = 0; index < 200; index += 1) putManually(`uploads/${index}`, '');
    const folder = await aFolder(version(1));
    await folder.update(aRelease(version(2)));

    await folder.update(aRelease(version(3)));

    expect(names()).toHaveLength(203);
    expect(names()).not.toContain('v1/app.js');
    expect(s3.requests.filter((request) => /uploads|\?list/.test(request)).length).toBeLessThan(10);
  });
});

describe('an Update that is still uploading when its rollback begins', () => {
  const OLD = { 'index.html': '', 'logo.svg': '' };

  test('removes its files once the first that it added is gone, whatever it has restored before', async () => {
    const folder = await aFolder(OLD);
    s3.objects.delete('site/web/logo.svg');
    s3.faults = { missedReads: 1 };
    s3.reject = (request) => void (request === 'PUT site/web/b.html' && s3.objects.delete('site/web/a.html'));

    const response = await folder.update(aRelease({ ...OLD, 'a.html': '', 'b.html': '' }));

    expect(response).toMatchObject(failure('its rollback has deleted the file'));
    expect(site()).toEqual(OLD);
  });

  test('leaves no file that it writes only after the rollback has first looked for it', async () => {
    const folder = await aFolder(OLD);
    await folder.update(aRelease({ ...OLD, 'a.js': '' }));
    const added = s3.objects.get('site/web/a.js')!;
    s3.objects.delete('site/web/a.js');
    const upload = new Promise((resolve) => {
      s3.reject = (request) => {
        if (request !== 'HEAD site/web/a.js') return undefined;
        s3.reject = () => undefined;
        // The rollback's pause takes 150 ms here.
        return void setTimeout(() => resolve(s3.objects.set('site/web/a.js', added)), 100);
      };
    });

    await Promise.all([folder.rollBack(), upload]);

    expect(site()).toEqual(OLD);
  });
});

describe('the rollback of an interrupted move to another prefix', () => {
  const there = { prefix: 'new/' };
  /** CloudFormation knows the old ID, and the properties of the move. */
  async function rollBack(folder: Resource, move: object): Promise<void> {
    Object.assign(folder, { previous: aRelease(FILES), properties: aRelease(FILES, move) });
    const { id } = folder;
    expect(await folder.rollBack()).toMatchObject({ ...SUCCESS, PhysicalResourceId: id });
  }

  test('deletes what was written there, and leaves manual edits', async () => {
    const folder = await aFolder(FILES);
    putManually('index.html', 'edited');
    await aFolder(FILES, there);

    await rollBack(folder, there);

    expect([site(), site('new/')]).toEqual([{ ...FILES, 'index.html': 'edited' }, {}]);
  });

  test('leaves files that the stack had retained there', async () => {
    await aFolder(FILES, there);

    await rollBack(await aFolder(FILES), there);

    expect(site('new/')).toEqual(FILES);
  });

  test('leaves a whole site if it has overwritten one', async () => {
    const folder = await aFolder(FILES);
    s3.objects.set('site/new/a.js', { text: 'theirs', headers: {} });
    await aFolder(FILES, { ...there, overwrite: 'true' });

    await rollBack(folder, { ...there, overwrite: 'true' });

    expect(site('new/')).toEqual(FILES);
  });
});

test.each([true, false])('delete leaves only objects of others; the asset exists: %s', async (hasAsset) => {
  const release = aRelease(FILES);
  const folder = new Resource();
  await folder.create(release);
  putManually('a.js', 'edited');
  putManually('upload.png', 'theirs');
  if (!hasAsset) s3.objects.delete(release.asset);

  expect(await folder.delete()).toMatchObject(SUCCESS);
  expect(site()).toEqual({ 'a.js': 'edited', 'upload.png': 'theirs' });
});
