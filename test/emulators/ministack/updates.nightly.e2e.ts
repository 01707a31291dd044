/** Replaces and updates resources that the emulator creates for the simulator. */
import { DynamoDB } from '@aws-sdk/client-dynamodb';
import { ListObjectsV2Command, PutObjectCommand } from '@aws-sdk/client-s3';
import { CfnOutput, Fn, RemovalPolicy, Stack } from 'aws-cdk-lib';
import { UserPool } from 'aws-cdk-lib/aws-cognito';
import { AttributeType, Table, TableV2 } from 'aws-cdk-lib/aws-dynamodb';
import { CfnVPC, CfnVPCEndpoint } from 'aws-cdk-lib/aws-ec2';
import { Bucket } from 'aws-cdk-lib/aws-s3';
import { s3 } from './support/emulator';
import { synthesize, withCloudFormation } from '../../examples/support';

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
/** The emulator cannot go back to a resource that it has retained. */
const ROLLED_BACK = {
  status: 'UPDATE_ROLLBACK_COMPLETE',
  KeyCount: 1,
  Count: 0,
  notes: expect.arrayContaining([
    expect.stringContaining('stand-in'),
    expect.stringContaining('recreated the retained resource'),
  ]),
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

test('a missing attribute and an empty list are named, and the update of their resource is not', async () => {
  const declarePool = (minLength: number) =>
    synthesize((app) => {
      const stack = new Stack(app, 'Attributes');
      const pool = new UserPool(stack, 'Pool', { passwordPolicy: { minLength } });
      const vpcId = new CfnVPC(stack, 'Vpc', { cidrBlock: '10.0.0.0/16' }).ref;
      const serviceName = 'com.amazonaws.us-east-1.ssm';
      const endpoint = new CfnVPCEndpoint(stack, 'Endpoint', { vpcId, serviceName, vpcEndpointType: 'Interface' });
      new CfnOutput(stack, 'Url', { value: pool.userPoolProviderUrl });
      new CfnOutput(stack, 'Interfaces', { value: Fn.join(',', endpoint.attrNetworkInterfaceIds) });
    });
  await withCloudFormation(declarePool(8), { emulator: process.env.AWS_ENDPOINT_URL }, async (cloudFormation) => {
    const created = await cloudFormation.deploy();
    const updated = await cloudFormation.deploy('Attributes', { assembly: declarePool(12) });

    const [first, second] = [created, updated].map(({ events }) =>
      events
        .flatMap(({ reason }) => (reason?.startsWith('here: ') ? reason.replace(/.* the attributes /, '') : []))
        .sort(),
    );
    expect([first, second]).toEqual([['[NetworkInterfaceIds].', '[ProviderURL].'], ['[ProviderURL].']]);
  });
});

test('a TableV2 cannot take the name of a Table in its stack, which keeps its items', async () => {
  const props = { tableName: 'moved', partitionKey: { name: 'id', type: AttributeType.STRING } };
  const first = synthesize((app) => new Table(new Stack(app, 'Moved'), 'Old', props));
  const assembly = synthesize((app) => new TableV2(new Stack(app, 'Moved'), 'New', props));
  await withCloudFormation(first, { emulator: process.env.AWS_ENDPOINT_URL }, async (cloudFormation) => {
    await cloudFormation.deploy();
    await dynamoDb.putItem({ TableName: 'moved', Item: { id: { S: 'first' } } });

    const { reason } = await cloudFormation.deploy('Moved', { assembly });

    expect(reason).toContain('moved already exists');
    expect((await dynamoDb.scan({ TableName: 'moved' })).Count).toBe(1);
  });
});
