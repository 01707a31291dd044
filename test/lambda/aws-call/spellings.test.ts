/** Calls as users of boto3 and the AWS CLI write them, from the construct to the service. */
import { App, CfnParameter, Stack } from 'aws-cdk-lib';
import { LocalCloudFormation, succeeded } from '../../../local';
import { AwsCall, type AwsCallProps } from '../../../src';
import { normalizeService } from '../../../src/aws-call/model/names';
import { SimulatedAws } from '../../support/fakes/simulated-aws';

async function deploy(createProps: (stack: Stack) => AwsCallProps, response: object) {
  const app = new App();
  const stack = new Stack(app, 'Shop');
  new AwsCall(stack, 'Call', { resources: ['*'], ...createProps(stack) });
  const aws = await SimulatedAws.start();
  aws.respond = () => response;
  const cloudFormation = new LocalCloudFormation(app.synth(), {
    lambda: { environment: { AWS_ENDPOINT_URL: aws.endpoint } },
    pauseScale: 0.01,
  });
  try {
    succeeded(await cloudFormation.deploy());
    return aws.calls;
  } finally {
    await Promise.all([cloudFormation.close(), aws.close()]);
  }
}

test.each([
  ['s3api', 's3'],
  ['deploy', 'codedeploy'],
  ['configservice', 'config-service'],
  ['logs', 'cloudwatch-logs'],
  ['events', 'eventbridge'],
])('the service %s is the client %s', (given, client) => {
  expect(normalizeService(given)).toBe(client);
});

test('actions and waiters may have underscores or hyphens', async () => {
  const table = { service: 'dynamodb', parameters: { TableName: 'orders' } };
  const waitFor = { ...table, action: 'describe-table', waiter: 'table_exists' };

  const calls = await deploy(() => ({ onCreate: { ...table, action: 'update_table', waitFor } }), {
    Table: { TableStatus: 'ACTIVE' },
  });

  expect(calls.map(({ action }) => action)).toEqual(['UpdateTable', 'DescribeTable']);
});

test('a map as a Payload is sent as JSON, with its types and resolved tokens', async () => {
  const calls = await deploy((stack) => {
    const note = new CfnParameter(stack, 'Note', { default: 'say "hi"' }).valueAsString;
    const Payload = { to: 12, dryRun: false, version: '007', steps: [{ note }], nothing: null };
    return { onCreate: { service: 'lambda', action: 'invoke', parameters: { FunctionName: 'migrate', Payload } } };
  }, {});

  expect(calls.map(({ body }) => JSON.parse(body.toString()))).toEqual([
    { to: 12, dryRun: false, version: '007', steps: [{ note: 'say "hi"' }], nothing: null },
  ]);
});
