/** Checks the handler against the emulator at AWS_ENDPOINT_URL, with its own two tables and two files. */
import { CreateTableCommand, DynamoDBClient, ScanCommand } from '@aws-sdk/client-dynamodb';
import { CreateBucketCommand, PutObjectCommand, S3Client } from '@aws-sdk/client-s3';
import { handler } from './handler';
import { checkHandler } from 'cdk-custom-resource-kit/local';

const FILES = {
  'old.json': [{ id: 'free', projects: 3, support: false }, { id: 'pro' }],
  'new.json': [{ id: 'free', projects: 5 }, { id: 'team' }],
};

async function main(): Promise<void> {
  if (process.env.AWS_ENDPOINT_URL === undefined) throw new Error('Set AWS_ENDPOINT_URL to the URL of an emulator.');
  const [dynamodb, s3] = [new DynamoDBClient(), new S3Client()];
  const bucket = `check-${Date.now()}`;
  const [first, second] = [`${bucket}-first`, `${bucket}-second`];
  await s3.send(new CreateBucketCommand({ Bucket: bucket }));
  for (const [key, rows] of Object.entries(FILES)) {
    await s3.send(new PutObjectCommand({ Bucket: bucket, Key: key, Body: JSON.stringify(rows) }));
  }
  for (const tableName of [first, second]) {
    await dynamodb.send(
      new CreateTableCommand({
        TableName: tableName,
        KeySchema: [{ AttributeName: 'id', KeyType: 'HASH' }],
        AttributeDefinitions: [{ AttributeName: 'id', AttributeType: 'S' }],
        BillingMode: 'PAY_PER_REQUEST',
      }),
    );
  }

  const { coverage } = await checkHandler(handler, {
    examples: [
      { tableName: first, bucket, key: 'old.json' },
      { tableName: first, bucket, key: 'new.json' }, // changes, removes and adds a row
      { tableName: second, bucket, key: 'new.json' }, // replaces the table
    ],
    observe: async (_id, { tableName }) => {
      const { Items = [] } = await dynamodb.send(new ScanCommand({ TableName: tableName }));
      return Items.length === 0 ? undefined : Object.fromEntries(Items.map((item) => [item.id?.S, item]));
    },
  });
  console.log(coverage);
}

main().catch((error: unknown) => {
  console.error(String(error));
  process.exitCode = 1;
});
