/** What the Delete of an object with `deleteVersions` leaves in a versioned bucket. */
import type { StoredVersion } from '../../../support/fakes/s3/history';
import { Resource, s3, SUCCESS, useServers } from '../folder/function';

useServers();

const KEY = 'release notes.txt';
const OBJECT = { bucketName: 'site', key: KEY, defaultContentType: 'text/plain', text: '', deleteVersions: 'true' };

let object: Resource;
beforeEach(async () => {
  object = new Resource('Notes', 'Object');
  await object.create(OBJECT);
});

const aVersion = (id: string, more: Partial<StoredVersion> = {}): StoredVersion => ({
  key: KEY,
  id,
  headers: { 'x-amz-meta-physical-resource-id': object.id },
  ...more,
});

const aMarker = (id: string, key = KEY): StoredVersion => ({ key, id });

const listRemaining = (): string[] => s3.history.versions.map(({ id }) => id);

describe.each([1_000, 1])('with %d versions in a page, deleteVersions', (pageSize) => {
  beforeEach(() => {
    s3.pageSize = pageSize;
  });

  test('deletes the versions and delete markers of its key, and spares those of a longer key', async () => {
    const key = `${KEY}.bak`;
    const longer = [aMarker('longer marker', key), aVersion('longer version', { key })];
    s3.history.versions = [aVersion('new'), aMarker('marker'), aVersion('old'), ...longer];

    expect(await object.delete()).toMatchObject(SUCCESS);

    expect(s3.history.versions).toEqual(longer);
  });

  test.each([
    ['another resource', { 'x-amz-meta-physical-resource-id': 'Other-0123456789abcdef' }],
    ['a user', {}],
  ])('keeps the version of %s, and the delete marker that hides it', async (_writer, headers) => {
    s3.history.versions = [aVersion('own'), aMarker('marker'), aVersion('theirs', { headers })];

    expect(await object.delete()).toMatchObject(SUCCESS);

    expect(listRemaining()).toEqual(['marker', 'theirs']);
  });
});

test('deleteVersions deletes what Object Lock does not protect, and reports when the last lock ends', async () => {
  s3.history.versions = [
    aMarker('marker'),
    aVersion('long', { lockedUntil: '2040-01-01T00:00:00Z' }),
    aVersion('short', { lockedUntil: '2039-01-01T00:00:00Z' }),
    aVersion('unlocked'),
  ];

  expect(await object.delete()).toMatchObject({
    Status: 'FAILED',
    Reason: expect.stringContaining(`Object Lock protects 2 versions of s3://site/${KEY} until 2040-01-01T00:00:00`),
  });

  expect(listRemaining()).toEqual(['marker', 'long', 'short']);
});

test('after a rename, deleteVersions of the old resource also deletes the versions of its backup', async () => {
  const renamed = new Resource('Renamed', 'Object');
  await renamed.create({ ...OBJECT, text: 'new', overwrite: 'true' });
  s3.history.versions = [
    aVersion('renamed', { headers: s3.objects.get(`site/${KEY}`)?.headers }),
    aVersion('old'),
    aVersion('backup', { key: `${KEY}.before-takeover` }),
  ];

  expect(await object.delete()).toMatchObject(SUCCESS);

  expect(listRemaining()).toEqual(['renamed']);
});
