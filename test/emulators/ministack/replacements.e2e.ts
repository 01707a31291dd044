/** The emulator cannot roll a replacement back, so it replaces no table or bucket that has items. */
import { DynamoDB } from '@aws-sdk/client-dynamodb';
import { S3 } from '@aws-sdk/client-s3';
import { CfnOutput, NestedStack, RemovalPolicy, Stack } from 'aws-cdk-lib';
import { AttributeType, InputFormat, Table, TableV2 } from 'aws-cdk-lib/aws-dynamodb';
import { Bucket } from 'aws-cdk-lib/aws-s3';
import { synthesize } from '../../examples/support';
import { LocalCloudFormation, succeeded } from 'cdk-custom-resource-kit/local';

const emulator = process.env.AWS_ENDPOINT_URL ?? '';
const [dynamodb, s3] = [new DynamoDB(), new S3({ forcePathStyle: true })];
const removalPolicy = RemovalPolicy.DESTROY;

let tests = 0;
let name: string;
beforeEach(() => {
  tests += 1;
  name = `replacement-${process.pid}-${tests}`;
});

const opened: LocalCloudFormation[] = [];
afterEach(async () => Promise.all(opened.splice(0).map(async (cloudFormation) => cloudFormation.close())));

/** Adds the resource in its first or its second form, and returns its name. */
type Define = (stack: Stack, form: string) => string;

function anApp(define: Define, form: string): string {
  return synthesize((app) => {
    const stack = new Stack(app, name);
    new CfnOutput(stack, 'Name', { value: define(stack, form) });
  });
}

function open(assembly: string): LocalCloudFormation {
  const cloudFormation = new LocalCloudFormation(assembly, { emulator, pauseScale: 0.02 });
  opened.push(cloudFormation);
  return cloudFormation;
}

const keyed = (key: string) => ({ partitionKey: { name: key, type: AttributeType.STRING } });
const named = (form: string) => ({ ...keyed('old'), tableName: `${name}-${form}` });
const ROW = { old: { S: '1' } };

const TABLES = {
  fill: async (TableName: string) => dynamodb.putItem({ TableName, Item: ROW }),
  count: async (TableName: string) => (await dynamodb.scan({ TableName })).Count,
  empty: async (TableName: string) => dynamodb.deleteItem({ TableName, Key: ROW }),
};
const BUCKETS = {
  fill: async (bucket: string) => s3.putObject({ Bucket: bucket, Key: 'invoice', Body: 'paid' }),
  count: async (bucket: string) => (await s3.listObjectsV2({ Bucket: bucket })).KeyCount,
  empty: async (bucket: string) => s3.deleteObject({ Bucket: bucket, Key: 'invoice' }),
};

describe.each<[string, typeof TABLES | typeof BUCKETS, Define]>([
  ['a retained table with a new key', TABLES, (stack, form) => new Table(stack, 'It', keyed(form)).tableName],
  ['a TableV2 with a new key', TABLES, (stack, form) => new TableV2(stack, 'It', keyed(form)).tableName],
  [
    'a table that is given an import',
    TABLES,
    (stack, form) => {
      const source = { bucket: Bucket.fromBucketName(stack, 'Source', 'source'), inputFormat: InputFormat.ion() };
      return new Table(stack, 'It', { ...keyed('old'), importSource: form === 'old' ? undefined : source }).tableName;
    },
  ],
  [
    "a nested stack's table with a new name",
    TABLES,
    (stack, form) => new Table(new NestedStack(stack, 'Data'), 'It', { ...named(form), removalPolicy }).tableName,
  ],
  [
    'a retained bucket with a new name',
    BUCKETS,
    (stack, form) => new Bucket(stack, 'It', { bucketName: `${name}-${form}` }).bucketName,
  ],
  [
    'a bucket that is given a name',
    BUCKETS,
    (stack, form) =>
      new Bucket(stack, 'It', { bucketName: form === 'old' ? undefined : name, removalPolicy }).bucketName,
  ],
])('%s', (_, { fill, count, empty }, define) => {
  test('fails with and without its state while it has items, and is replaced once they are deleted', async () => {
    const cloudFormation = open(anApp(define, 'old'));
    const old = succeeded(await cloudFormation.deploy()).outputs.Name ?? '';
    await fill(old);
    const assembly = anApp(define, 'new');

    const results = [await open(assembly).deploy(), await cloudFormation.deploy(name, { assembly })];

    expect(results.map(({ status }) => status)).toEqual(['ROLLBACK_COMPLETE', 'UPDATE_ROLLBACK_COMPLETE']);
    for (const { events } of results) {
      expect(events.map(({ reason }) => reason).join()).toMatch(`"${old}", which has items`);
    }
    expect([results[1]?.outputs.Name, await count(old)]).toEqual([old, 1]);

    await empty(old);
    const { events } = succeeded(await cloudFormation.deploy());
    expect(events.map(({ reason }) => reason).join()).not.toContain('its data');
    succeeded(await cloudFormation.destroy());
  });
});

test('an update that needs no replacement keeps the rows', async () => {
  const define: Define = (stack, form) =>
    new Table(stack, 'It', { ...keyed('old'), timeToLiveAttribute: form }).tableName;
  const cloudFormation = open(anApp(define, 'old'));
  const table = succeeded(await cloudFormation.deploy()).outputs.Name ?? '';
  await TABLES.fill(table);

  succeeded(await cloudFormation.deploy(name, { assembly: anApp(define, 'new') }));

  expect(await TABLES.count(table)).toBe(1);
});

test("a deleted object's earlier version counts as an item", async () => {
  const define: Define = (stack, form) =>
    new Bucket(stack, 'It', { bucketName: `${name}-${form}`, versioned: true, removalPolicy }).bucketName;
  const cloudFormation = open(anApp(define, 'old'));
  succeeded(await cloudFormation.deploy());
  await BUCKETS.fill(`${name}-old`);
  await BUCKETS.empty(`${name}-old`);

  const { reason } = await cloudFormation.deploy(name, { assembly: anApp(define, 'new') });

  expect(reason).toContain('delete all its items and their versions');
});
