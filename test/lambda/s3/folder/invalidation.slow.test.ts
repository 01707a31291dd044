import { setTimeout as sleep } from 'node:timers/promises';
import type { DistributionConfig } from '@aws-sdk/client-cloudfront';
import { aFolder, aRelease, cloudFront, Resource, s3, SUCCESS, useServers } from './function';
import { choosePaths } from '../../../../lambda/s3/shared/invalidation';

useServers();

const CDN = { distributionId: 'E1' };
const next = (more = {}) => aRelease({ 'index.html': 'new', 'runtime~main.js': '' }, { ...CDN, ...more });

async function aSite(): Promise<Resource> {
  const folder = await aFolder({ 'index.html': 'old' }, CDN);
  cloudFront.invalidations.length = 0;
  return folder;
}

describe('paths', () => {
  const origins = (...paths: string[]): Partial<DistributionConfig> => ({
    Origins: {
      Quantity: paths.length + 1,
      Items: [
        { Id: 'other', DomainName: 'other.s3.amazonaws.com', OriginPath: '/web/docs' },
        ...paths.map((OriginPath) => ({ Id: 'site', DomainName: 'site.s3.amazonaws.com', OriginPath })),
      ],
    },
  });

  test.each([
    ['', [''], ['/*']],
    ['web/', [''], ['/web/*']],
    ['web/', [], ['/web/*']],
    ['web/docs/', ['/web'], ['/docs/*']],
    ['web/', ['/web/docs'], ['/*']],
    ['web/', ['/webs'], ['/web/*']],
    ['web/', ['', '/web'], ['/web/*', '/*']],
    ['users/~bob/', [''], ['/users/*']],
    ['grüße/', [''], ['/gr*']],
  ])('of the prefix %j behind the origin paths %j are %j', (prefix, paths, expected) => {
    expect(choosePaths('site', prefix, origins(...paths))).toEqual(expected);
  });

  test.each([
    ['viewer-request', '/*'],
    ['viewer-response', '/web/*'],
  ] as const)('behind a %s function are %s', (EventType, expected) => {
    const FunctionAssociations = { Quantity: 1, Items: [{ FunctionARN: 'arn', EventType }] };
    const behavior = { TargetOriginId: 'site', ViewerProtocolPolicy: 'allow-all', FunctionAssociations } as const;

    expect(choosePaths('site', 'web/', { DefaultCacheBehavior: behavior })).toEqual([expected]);
  });
});

test('every change sends one wildcard, and a deployment without a change sends none', async () => {
  const folder = await aFolder({ 'index.html': 'old' }, CDN);
  const release = next();
  await folder.update(release);
  await folder.update({ ...release, overwrite: 'true' });
  expect(cloudFront.invalidations).toEqual([['/web/*'], ['/web/*']]);

  s3.objects.delete('site/web/index.html');
  await folder.update(release);
  await folder.delete();
  expect(cloudFront.invalidations).toHaveLength(4);
});

test('distributionPaths replaces the wildcard', async () => {
  await (await aSite()).update(next({ distributionPaths: ['/', '/index.html'] }));

  expect(cloudFront.invalidations).toEqual([['/', '/index.html']]);
});

test.each([
  [['/*.html'], ['/*']],
  [['/docs/*/index.html', '/docs/*.css', '/docs/*'], ['/docs/*']],
  [
    ['/docs/**', '/a', '/a', '#tag*s'],
    ['/docs/*', '/a', '#tag*s'],
  ],
])('distributionPaths %j is sent as %j, because only a final * is a wildcard', async (distributionPaths, sent) => {
  await (await aSite()).update(next({ distributionPaths }));

  expect(cloudFront.invalidations).toEqual([sent]);
  expect(cloudFront.hasInvalidated('/docs/v1/index.html')).toBe(true);
});

test.each([
  [503, 'ServiceUnavailable', 25],
  [400, 'Throttling', 3],
  [400, 'TooManyInvalidationsInProgress', 3],
  [403, 'AccessDenied', 3],
])('%d %s is retryTransient, without touching the bucket again', async (status, code, times) => {
  const folder = await aSite();
  let failures = 0;
  cloudFront.failure = () => {
    if (failures === 0) s3.reject = () => ({ status: 400, code: 'InvalidRequest' });
    return (failures += 1) <= times ? [status, code] : undefined;
  };

  expect(await folder.update(next())).toMatchObject({ ...SUCCESS, Data: { fileCount: '2' } });
  expect(cloudFront.invalidations).toHaveLength(1);
});

test.each([
  [403, 'AccessDenied'],
  [404, 'NoSuchDistribution'],
])('a lasting %d %s fails the Update, but neither its rollback nor a Delete', async (status, code) => {
  const folder = await aSite();
  cloudFront.failure = () => [status, code];

  expect((await folder.update(next())).Reason).toContain('Could not invalidate the caches of distribution E1');
  expect([await folder.rollBack(), await folder.delete()]).toMatchObject([SUCCESS, SUCCESS]);
});

test('with a role from an emulator, where a policy applies at once, a denial is not retried', async () => {
  const folder = await aSite();
  let failures = 0;
  cloudFront.failure = () => ((failures += 1) === 1 ? [403, 'AccessDenied'] : undefined);
  process.env.CUSTOM_RESOURCE_KIT_ROLE = 'arn:aws:iam::000000000000:role/folder';

  const { Status } = await folder.update(next()).finally(() => delete process.env.CUSTOM_RESOURCE_KIT_ROLE);

  expect([Status, failures]).toEqual(['FAILED', 1]);
});

test('if a return to a retained prefix fails in its invalidation, only the files that it has written are deleted', async () => {
  const folder = await aFolder({ 'old.html': '' }, { ...CDN, prefix: 'web/', prune: 'false' });
  await folder.update(next({ prefix: 'moved/', prune: 'false' }));
  cloudFront.failure = () => [404, 'NoSuchDistribution'];
  // A request's time has whole seconds.
  for (const second = new Date().getSeconds(); new Date().getSeconds() === second; ) await sleep(100);

  expect(await folder.update(next({ prefix: 'web/', prune: 'false' }))).toMatchObject({ Status: 'FAILED' });

  expect([...s3.objects.keys()].filter((key) => /^site\/web\/[a-z]/.test(key))).toEqual(['site/web/old.html']);
});

test('a retained file survives such a return, even if the release has many new names before it', async () => {
  const folder = await aFolder({ 'index.html': 'old' }, { ...CDN, prefix: 'web/' });
  await folder.update(next({ prefix: 'moved/' }));
  cloudFront.failure = () => [404, 'NoSuchDistribution'];
  const assets = Object.fromEntries(Array.from({ length: 12 }, (_, index) => [`assets/${index}.js`, '']));

  const response = await folder.update(aRelease({ ...assets, 'index.html': 'new' }, { ...CDN, prefix: 'web/' }));

  expect([response.Status, s3.objects.has('site/web/index.html')]).toEqual(['FAILED', true]);
});

test('an outage does not keep a rollback waiting', async () => {
  const folder = await aSite();
  await folder.update(next());
  cloudFront.failure = () => [503, 'ServiceUnavailable'];

  expect(await folder.rollBack()).toMatchObject(SUCCESS);
});

describe('a BucketObject', () => {
  const aConfig = (text: string, more: object = CDN) => ({ bucketName: 'site', key: 'config.json', text, ...more });

  test('invalidates after each write, rollback and Delete', async () => {
    const object = new Resource('Config', 'Object');
    const served: unknown[] = [];
    cloudFront.failure = () => void served.push(s3.objects.get('site/config.json')?.text);

    await object.create(aConfig('one'));
    await object.update(aConfig('two', { ...CDN, distributionPaths: ['/config.json'] }));
    await object.rollBack();
    await object.delete();

    expect(cloudFront.invalidations).toEqual([['/*'], ['/config.json'], ['/*'], ['/*']]);
    expect(served).toEqual(['one', 'two', 'one', undefined]);
  });

  test('is not written again when it gets a distribution', async () => {
    const object = new Resource('Config', 'Object');
    await object.create(aConfig('one', {}));
    const written = s3.objects.get('site/config.json');

    expect(await object.update(aConfig('one'))).toMatchObject(SUCCESS);

    expect(s3.objects.get('site/config.json')).toBe(written);
  });

  test('retries while its permission propagates', async () => {
    let failures = 0;
    cloudFront.failure = () => ((failures += 1) <= 3 ? [403, 'AccessDenied'] : undefined);

    expect(await new Resource('Config', 'Object').create(aConfig('one'))).toMatchObject(SUCCESS);

    expect(cloudFront.invalidations).toHaveLength(1);
  });

  test('that returns to a retained key with other content keeps that object if the invalidation fails', async () => {
    const object = new Resource('Config', 'Object');
    await object.create(aConfig('one'));
    await object.update({ ...aConfig('one'), key: 'moved.json' });
    cloudFront.failure = () => [404, 'NoSuchDistribution'];

    expect(await object.update(aConfig('two'))).toMatchObject({ Status: 'FAILED' });

    expect([...s3.objects.keys()].sort()).toEqual(['site/config.json', 'site/moved.json']);
  });

  test('fails the Update if CloudFront rejects the invalidation, but neither its rollback nor a Delete', async () => {
    const object = new Resource('Config', 'Object');
    await object.create(aConfig('one'));
    cloudFront.failure = () => [404, 'NoSuchDistribution'];

    expect((await object.update(aConfig('two'))).Reason).toContain(
      'Could not invalidate the caches of distribution E1',
    );
    expect(await object.rollBack()).toMatchObject(SUCCESS);
    expect(s3.objects.get('site/config.json')?.text).toBe('one');
    expect(await object.delete()).toMatchObject(SUCCESS);
  });
});

test.each<[object, object, string[][]]>([
  [{}, CDN, [['/web/*']]],
  [CDN, { distributionId: 'E2' }, [['/web/*']]],
  [{ ...CDN, distributionPaths: ['/wbe/*'] }, { ...CDN, distributionPaths: ['/*'] }, [['/*']]],
  [CDN, {}, []],
])('with the same files, a change from %j to %j invalidates %j', async (before, after, expected) => {
  const release = aRelease({ 'index.html': 'old' });
  const folder = new Resource();
  await folder.create({ ...release, ...before });
  cloudFront.invalidations.length = 0;

  expect(await folder.update({ ...release, ...after })).toMatchObject(SUCCESS);

  expect(cloudFront.invalidations).toEqual(expected);
});
