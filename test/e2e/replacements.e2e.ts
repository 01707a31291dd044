/** Replaces resources that the engine creates for the simulator. */
import { DynamoDB } from '@aws-sdk/client-dynamodb';
import { ListObjectsV2Command, PutObjectCommand } from '@aws-sdk/client-s3';
import { RemovalPolicy, Stack } from 'aws-cdk-lib';
import { AttributeType, Table } from 'aws-cdk-lib/aws-dynamodb';
import { Bucket } from 'aws-cdk-lib/aws-s3';
import { s3 } from './support/engine';
import { synthesize, withCloudFormation } from '../examples/support';

const dynamoDb = new DynamoDB();

const declare = (stackName: string, name: string) =>
  synthesize((app) => {
    const stack = new Stack(app, stackName);
    const removalPolicy = RemovalPolicy.RETAIN;
    new Bucket(stack, 'Bucket', { bucketName: name, removalPolicy });
    const partitionKey = { name: 'id', type: AttributeType.STRING };
    new Table(stack, 'Table', { tableName: name, partitionKey, removalPolicy });
  });

const KEPT = { status: 'UPDATE_COMPLETE', KeyCount: 1, Count: 1, notes: [] };
/** The engine cannot go back to a resource that it has retained. docs/internals/local-deployments.md names that. */
const ROLLED_BACK = {
  status: 'UPDATE_ROLLBACK_COMPLETE',
  KeyCount: 1,
  Count: 0,
  notes: [expect.stringContaining('stand-in')],
};

test.each([
  ['a retained bucket and table keep their contents when they are replaced', 'Replaced', false, KEPT],
  [
    'after a rollback, the bucket is a named stand-in with its contents, and the table is empty',
    'RolledBack',
    true,
    ROLLED_BACK,
  ],
])('%s', async (_, stackName, forceRollback, expected) => {
  const name = stackName.toLowerCase();
  await withCloudFormation(
    declare(stackName, name),
    { emulator: process.env.AWS_ENDPOINT_URL },
    async (cloudFormation) => {
      await cloudFormation.deploy();
      await s3.send(new PutObjectCommand({ Bucket: name, Key: 'report', Body: 'x' }));
      await dynamoDb.putItem({ TableName: name, Item: { id: { S: 'first' } } });

      const { status, events } = await cloudFormation.deploy(stackName, {
        assembly: declare(stackName, `${name}-new`),
        forceRollback,
      });

      const { KeyCount } = await s3.send(new ListObjectsV2Command({ Bucket: name }));
      const { Count } = await dynamoDb.scan({ TableName: name });
      const notes = events.filter(({ reason }) => reason?.startsWith('here: ')).map(({ reason }) => reason);
      expect({ status, KeyCount, Count, notes }).toEqual(expected);
    },
  );
});
