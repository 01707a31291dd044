/** A `BucketFolder` ends as its props say, whichever props it had before. Each case has its own bucket. */
import { S3 } from '@aws-sdk/client-s3';
import { RemovalPolicy, type Stack } from 'aws-cdk-lib';
import { Distribution, type IDistribution } from 'aws-cdk-lib/aws-cloudfront';
import { Bucket } from 'aws-cdk-lib/aws-s3';
import { Asset } from 'aws-cdk-lib/aws-s3-assets';
import { aCondition, testEditedProps, type PropCase, type Version } from './edited-props';
import { BucketFolder, type BucketFolderProps, type SharedFunctionProps } from '../../../src';
import { aFolder } from '../../src/support';
import { FakeCloudFront } from '../../support/fakes/cloudfront';

const aRelease = (version: Version): string => aFolder({ 'index.html': `v${version}`, [`${version}.js`]: 'code' });

const aDistribution = (stack: Stack, distributionId: string): IDistribution =>
  Distribution.fromDistributionAttributes(stack, distributionId, { distributionId, domainName: 'cdn.example' });

const script = (version: Version): string => `${version}.js code text/javascript`;

const KEEPS_PREVIOUS = {
  because: 'a removed file stays for one more release',
  change: [`+ ${script(1)}`],
  remove: [`+ ${script(2)}`],
};

type Name = Exclude<keyof BucketFolderProps, keyof SharedFunctionProps | 'bucket' | 'timeout'>;

const CASES: Record<Name, PropCase<BucketFolderProps>> = {
  path: {
    build: (version, stack) => ({
      path: version === 0 ? undefined : aRelease(version),
      assets: [new Asset(stack, 'Base', { path: aFolder({ 'index.html': 'base' }) })],
    }),
    differs: KEEPS_PREVIOUS,
  },
  assets: {
    build: (version, stack) =>
      version === 0 ? {} : { assets: [new Asset(stack, 'More', { path: aRelease(version) })] },
    differs: KEEPS_PREVIOUS,
  },
  exclude: { build: (version) => ({ exclude: [undefined, ['*.js'], ['/index.html']][version] }) },
  prefix: { build: (version, { region }) => ({ prefix: [undefined, 'docs/', `docs/${region}/`][version] }) },
  headers: {
    build: (version) => {
      const first = { files: '*.js', cacheControl: 'max-age=60', contentEncoding: 'identity' };
      const second = { files: '**', contentType: 'text/plain', contentDisposition: 'attachment' };
      return { headers: [undefined, [first], [second]][version] };
    },
  },
  distribution: {
    build: (version, stack) => ({
      prefix: 'distribution/',
      distribution: version === 0 ? undefined : aDistribution(stack, `E${version}`),
    }),
  },
  distributionPaths: {
    build: (version, stack) => ({
      prefix: 'distributionPaths/',
      distribution: aDistribution(stack, 'E3'),
      distributionPaths: version === 0 ? undefined : [`/distributionPaths/${version}*`],
    }),
  },
  keepPrevious: {
    build: (version) => ({ path: aRelease(version), keepPrevious: [undefined, false, true][version] }),
    differs: KEEPS_PREVIOUS,
  },
  prune: {
    build: (version) => ({
      path: aRelease(version),
      prune: [undefined, false, true][version],
      keepPrevious: version === 1,
    }),
    differs: { because: 'prune: false keeps removed files', add: [`+ ${script(0)}`] },
  },
  overwrite: {
    build: (version) => ({
      path: aRelease(version),
      overwrite: [undefined, true, false][version],
      keepPrevious: false,
    }),
    differs: {
      because: "another owner's object is lost once it is overwritten",
      change: ['- 1.js theirs text/plain', '- after destroy: 1.js theirs text/plain'],
    },
  },
  removalPolicy: {
    build: (version) => ({ removalPolicy: [undefined, RemovalPolicy.DESTROY, RemovalPolicy.RETAIN][version] }),
  },
  condition: { build: (version, stack) => (version === 0 ? {} : { condition: aCondition(stack, version === 1) }) },
};

let s3: S3;
let cloudFront: FakeCloudFront;
beforeAll(async () => (cloudFront = await FakeCloudFront.start()));
afterAll(async () => cloudFront.close());

/** The invalidations that belong to earlier deployments. */
const observed = new Set<readonly string[]>();

async function describeObject(bucket: string, Key: string | undefined): Promise<string> {
  const { Body, ContentType, CacheControl, ContentDisposition, ContentEncoding } = await s3.getObject({
    Bucket: bucket,
    Key,
  });
  const content = await Body?.transformToString();
  return [Key, content, ContentType, CacheControl, ContentDisposition, ContentEncoding].filter(Boolean).join(' ');
}

testEditedProps<BucketFolderProps>({
  cases: CASES,

  async prepare() {
    s3 = new S3({ forcePathStyle: true });
    for (const name of Object.keys(CASES)) await s3.createBucket({ Bucket: name.toLowerCase() });
    await s3.putObject({ Bucket: 'overwrite', Key: '1.js', Body: 'theirs', ContentType: 'text/plain' });
    return { AWS_ENDPOINT_URL_CLOUDFRONT: cloudFront.endpoint };
  },

  define(stack, name, props) {
    const bucket = Bucket.fromBucketName(stack, `${name}Bucket`, name.toLowerCase());
    new BucketFolder(stack, name, { bucket, path: aRelease(0), ...props });
  },

  async observe(name) {
    const { Contents = [] } = await s3.listObjectsV2({ Bucket: name.toLowerCase() });
    const objects = await Promise.all(Contents.map(async ({ Key }) => describeObject(name.toLowerCase(), Key)));

    const invalidations = cloudFront.invalidations.filter(
      (one) => !observed.has(one) && one[0]?.startsWith(`/${name}/`),
    );
    for (const paths of invalidations) observed.add(paths);

    return [...objects, ...invalidations.map((paths) => `invalidated ${paths}`)];
  },
});
