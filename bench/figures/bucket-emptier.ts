/**
 * Empties a bucket with a million versions, across several invocations, and compares that with aws-cdk-lib's
 * `autoDeleteObjects`.
 */
import { readFileSync } from 'node:fs';
import { RemovalPolicy, Stack } from 'aws-cdk-lib';
import * as lambda from 'aws-cdk-lib/aws-lambda';
import * as s3 from 'aws-cdk-lib/aws-s3';
import { LocalCloudFormation } from '../../local';
import { BucketEmptier, ResourceProvider } from '../../src';
import { FakeS3 } from '../../test/support/fakes/s3';
import { newApp, type Template } from '../support/apps';
import type { Figure, Measure } from '../support/figure';

const MILLION = 1_000_000;

/** Few enough that aws-cdk-lib's function, which is invoked only once, finishes before its timeout. */
const FEW = 30_000;

/**
 * In milliseconds. S3 responds in 100 to 200 ms
 * (https://docs.aws.amazon.com/AmazonS3/latest/userguide/optimizing-performance.html). With alternating listings and
 * deletions of 1,000, deleting 50,000 objects was measured to take two minutes
 * (https://github.com/ekristen/aws-nuke/pull/662), which is more than twice as slow as this.
 */
const LATENCIES = { list: 100, delete: 1_000 };

/** The emptier's timeout, instead of 15 minutes, so that a million versions take several invocations. */
const TIMEOUT_SECONDS = 60;

/** Adds the construct that empties the bucket. */
type Define = (stack: Stack) => void;

const ours: Define = (stack) => {
  const bucket = new s3.Bucket(stack, 'Bucket', { removalPolicy: RemovalPolicy.DESTROY });
  new BucketEmptier(stack, 'Emptier', { bucket });
  const provider = stack.node.findChild('ResourceProvider-BucketEmptier');
  const resource = provider instanceof ResourceProvider ? provider.handlerFunction.node.defaultChild : undefined;
  if (resource instanceof lambda.CfnFunction) resource.timeout = TIMEOUT_SECONDS;
};

const theirs: Define = (stack) =>
  void new s3.Bucket(stack, 'Bucket', { removalPolicy: RemovalPolicy.DESTROY, autoDeleteObjects: true });

export const measureBucketEmptier: Measure = async ({ node }): Promise<readonly Figure[]> => {
  const million = await emptied(ours, MILLION, node);
  const few = await emptied(theirs, FEW, node);
  const subjects = ['this package, BucketEmptier', 'CDK autoDeleteObjects'] as const;
  return [
    {
      name: 'versions deleted while a stack is deleted',
      unit: 'versions/s',
      how:
        `the whole deletion of a stack under LocalCloudFormation; S3 is a server that takes ${LATENCIES.list} ms for a list and ${LATENCIES.delete} ms for a deletion of 1,000. ` +
        `Ours: ${MILLION.toLocaleString('en-US')} in ${million.runs} invocations of at most ${TIMEOUT_SECONDS} s. Theirs: ${FEW.toLocaleString('en-US')} in one`,
      rows: [
        { subject: subjects[0], value: million.perSecond },
        { subject: subjects[1], value: few.perSecond },
      ],
    },
    {
      name: 'memory of the function',
      unit: 'MB',
      how: 'the most that a process of the stack allocated, while the first tenth was deleted and in the end',
      rows: [
        { subject: `${subjects[0]}, first tenth`, value: million.memoryAtFirst },
        { subject: `${subjects[0]}, last tenth`, value: million.memoryInTheEnd },
      ],
    },
  ];
};

interface Emptied {
  readonly perSecond: number;
  readonly runs: number;
  readonly memoryAtFirst: number;
  readonly memoryInTheEnd: number;
}

/** @throws unless the stack is gone and the bucket is empty */
async function emptied(define: Define, versions: number, node: string): Promise<Emptied> {
  const server = await FakeS3.start({ latencies: LATENCIES });
  const app = newApp();
  const stack = new Stack(app, 'Stack', { env: { account: '123456789012', region: 'eu-west-1' } });
  define(stack);
  const assembly = app.synth();
  const environment = {
    AWS_ENDPOINT_URL_S3: server.endpoint,
    AWS_ACCESS_KEY_ID: 'test',
    AWS_SECRET_ACCESS_KEY: 'test',
  };
  let runs = 0;
  const observe = ({ functionName }: { readonly functionName: string }) =>
    void (runs += functionName.includes('Emptier') ? 1 : 0);
  const cloudFormation = new LocalCloudFormation(assembly, {
    pauseScale: 0,
    lambda: { node, environment, observe },
  });
  const memory = { first: 0, last: 0 };
  const watch = setInterval(() => {
    const left = server.bucket.size / versions;
    if (left > 0.9) memory.first = Math.max(memory.first, mostMemory());
    if (left < 0.1) memory.last = Math.max(memory.last, mostMemory());
  }, 500);
  try {
    await cloudFormation.deploy();
    server.bucket.tags = readTags(assembly.getStackByName('Stack').template);
    server.bucket.fill(versions);
    runs = 0;
    const start = performance.now();
    const { status, reason } = await cloudFormation.destroy();
    const seconds = (performance.now() - start) / 1000;
    if (status !== 'DELETE_COMPLETE' || server.bucket.size > 0) {
      throw new Error(`expected an empty bucket, got ${status} with ${server.bucket.size} versions: ${reason}`);
    }
    return { perSecond: versions / seconds, runs, memoryAtFirst: memory.first, memoryInTheEnd: memory.last };
  } finally {
    clearInterval(watch);
    await cloudFormation.close();
    await server.close();
  }
}

/** The tags of the only bucket in a template. */
function readTags({ Resources }: Template): Record<string, string> {
  const bucket = Object.values(Resources).find(({ Type }) => Type === 'AWS::S3::Bucket');
  const tags: unknown = bucket?.Properties?.Tags;
  return Object.fromEntries((Array.isArray(tags) ? tags : []).map(({ Key, Value }) => [String(Key), String(Value)]));
}

/** The memory that the largest child process has allocated, in MB. */
function mostMemory(): number {
  const children = readFileSync(`/proc/self/task/${process.pid}/children`, 'utf8').trim().split(' ').filter(Boolean);
  return Math.max(
    0,
    ...children.map((pid) => {
      try {
        return Number(/^RssAnon:\s+(\d+) kB$/m.exec(readFileSync(`/proc/${pid}/status`, 'utf8'))?.[1] ?? 0) / 1000;
      } catch {
        // The process has just exited.
        return 0;
      }
    }),
  );
}
