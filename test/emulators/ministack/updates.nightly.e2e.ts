/** Updates resources that the emulator creates for the simulator. */
import { DynamoDB } from '@aws-sdk/client-dynamodb';
import { CfnOutput, Fn, Stack } from 'aws-cdk-lib';
import { UserPool } from 'aws-cdk-lib/aws-cognito';
import { AttributeType, Table, TableV2 } from 'aws-cdk-lib/aws-dynamodb';
import { CfnVPC, CfnVPCEndpoint } from 'aws-cdk-lib/aws-ec2';
import { synthesize, withCloudFormation } from '../../examples/support';

const dynamoDb = new DynamoDB();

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
