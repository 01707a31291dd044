/**
 * Measures what is shipped, loaded and started for one object, and compares that with Lambda's own SDK and with
 * aws-cdk-lib's `BucketDeployment`.
 */
import { readFileSync, statSync } from 'node:fs';
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { Stack } from 'aws-cdk-lib';
import * as s3 from 'aws-cdk-lib/aws-s3';
import { BucketDeployment, Source } from 'aws-cdk-lib/aws-s3-deployment';
import { build } from 'esbuild';
import { BucketObject, ObjectSource } from '../../src';
import { FakeS3 } from '../../test/support/fakes/s3';
import { aZip } from '../../test/support/fakes/zip';
import { newApp, type Template } from '../support/apps';
import { probe } from '../support/child';
import type { Figure, Measure, Row } from '../support/figure';
import { medians } from '../support/median';
import {
  DEPLOYMENT_BUNDLE,
  DEPLOYMENT_FUNCTION,
  invoke,
  OUR_BUNDLE,
  storeObject,
  toDeploymentProperties,
  type S3Function,
} from '../support/s3-functions';

const ROOT = join(__dirname, '..', '..');
const SDK = join(ROOT, 'node_modules', '@aws-sdk', 'client-s3');
const COMMANDS =
  'S3Client, CopyObjectCommand, DeleteObjectCommand, HeadObjectCommand, ListObjectsV2Command, ListObjectVersionsCommand, PutObjectCommand';

const OURS = 'this package, BucketObject';
const DEPLOYMENT = 'CDK BucketDeployment';

const OUR_FUNCTION: S3Function = { file: OUR_BUNDLE, exportName: 'bucketObject', resourceType: 'Custom::BucketObject' };

export const measureBucketObject: Measure = async ({ runs, node, folder }): Promise<readonly Figure[]> => {
  const plain = await plainBundle(folder);
  return [
    {
      name: 'the function with the AWS SDK that it uses, minified',
      unit: 'B',
      how: 'the shipped bundle beside an esbuild bundle of the same client and commands alone, as any handler would have it',
      rows: [
        { subject: OURS, value: statSync(OUR_BUNDLE).size },
        { subject: 'the client and its commands, bundled plainly', value: statSync(plain).size },
      ],
    },
    {
      name: 'code uploaded for the function, compressed',
      unit: 'kB',
      how: 'the bundles, gzipped. Ours contains the AWS SDK, and that of BucketDeployment loads it from Lambda',
      rows: [
        { subject: OURS, value: gzipSync(readFileSync(OUR_BUNDLE)).byteLength / 1000 },
        { subject: DEPLOYMENT, value: gzipSync(readFileSync(DEPLOYMENT_BUNDLE)).byteLength / 1000 },
      ],
    },
    await loadTimes(runs, node, folder, plain),
    ...templates(),
    await puts(runs, node),
  ];
};

async function plainBundle(folder: string): Promise<string> {
  const outfile = join(folder, 'client-s3.js');
  await build({
    stdin: {
      contents: `import { ${COMMANDS} } from '@aws-sdk/client-s3'; export const used = [${COMMANDS}];`,
      resolveDir: ROOT,
      loader: 'ts',
    },
    ...{
      bundle: true,
      minify: true,
      platform: 'node',
      target: 'node20',
      format: 'cjs',
      legalComments: 'none',
      logLevel: 'error',
    },
    outfile,
  });
  return outfile;
}

async function loadTimes(runs: number, node: string, folder: string, plain: string): Promise<Figure> {
  const empty = join(folder, 'empty.js');
  await writeFile(empty, '');
  const files = [empty, OUR_BUNDLE, plain, SDK];
  const [nothing = Number.NaN, ...loads] = await medians(
    files.map((file) => async () => probe(node, 'load', file)),
    runs,
  );
  const subjects = [
    OURS,
    'the client and its commands, bundled plainly',
    '@aws-sdk/client-s3 in files, as Lambda has it',
  ];
  return {
    name: 'load time of the function, over an empty module',
    unit: 'ms',
    how: 'require() in a new process, less that of an empty module',
    rows: subjects.map((subject, index) => ({ subject, value: (loads[index] ?? Number.NaN) - nothing })),
  };
}

function templates(): readonly Figure[] {
  const ours = counted(
    (stack, bucket) =>
      void new BucketObject(stack, 'Object', { bucket, key: 'hello.txt', source: ObjectSource.string('hello') }),
  );
  const theirs = counted(
    (stack, destinationBucket) =>
      void new BucketDeployment(stack, 'Object', { destinationBucket, sources: [Source.data('hello.txt', 'hello')] }),
  );
  const rows = (type: string): Row[] => [
    { subject: OURS, value: ours(type) },
    { subject: DEPLOYMENT, value: theirs(type) },
  ];
  return [
    {
      name: 'resources of the first object',
      unit: 'resources',
      how: 'all feature flags of cdk init on; ours with the responder and two log groups of its own',
      rows: rows(''),
    },
    {
      name: 'functions of the first object',
      unit: 'functions',
      how: 'in the same templates; our second function is the responder',
      rows: rows('AWS::Lambda::Function'),
    },
  ];
}

/** @returns how many resources of a type a stack gets, or of any type if it is empty */
function counted(declare: (stack: Stack, bucket: s3.IBucket) => void): (type: string) => number {
  const app = newApp();
  const stack = new Stack(app, 'Stack', { env: { account: '123456789012', region: 'eu-west-1' } });
  declare(stack, s3.Bucket.fromBucketName(stack, 'Bucket', 'site'));
  const { Resources }: Template = app.synth().getStackByName('Stack').template;
  return (type) => Object.values(Resources).filter(({ Type }) => Type.startsWith(type)).length;
}

async function puts(runs: number, node: string): Promise<Figure> {
  const server = await FakeS3.start();
  const put = async (subject: S3Function, properties: object): Promise<number> => {
    server.objects.delete('site/hello.txt');
    const { milliseconds } = await invoke(node, server, subject, { properties });
    if (server.objects.has('site/hello.txt')) return milliseconds;
    throw new Error(`${subject.resourceType} has not put the object. Its requests: ${server.requests.join(', ')}`);
  };

  try {
    storeObject(server, 'assets/hello.zip', aZip({ 'hello.txt': 'hello' }));
    const [ours, theirs] = await medians(
      [
        async () => put(OUR_FUNCTION, { bucketName: 'site', key: 'hello.txt', text: 'hello' }),
        async () => put(DEPLOYMENT_FUNCTION, toDeploymentProperties('hello.zip')),
      ],
      runs,
    );
    return {
      name: 'one object put, from the start of the process',
      unit: 'ms',
      how: 'the whole request, including its response, with an HTTP server on loopback instead of S3',
      rows: [
        { subject: OURS, value: ours },
        { subject: DEPLOYMENT, value: theirs },
      ],
    };
  } finally {
    await server.close();
  }
}
