/** Lookups and their consumers in whole stacks, with the bundle that ships. */
import { App, Fn, Stack } from 'aws-cdk-lib';
import { LocalCloudFormation, succeeded } from '../../../local';
import { AwsCall, OutputType } from '../../../src';
import { SimulatedAws } from '../../support/fakes/simulated-aws';

let aws: SimulatedAws;
beforeAll(async () => {
  aws = await SimulatedAws.start();
});
afterAll(async () => aws.close());
beforeEach(() => {
  aws.calls.length = 0;
});

const secret = (action: string, parameters: object) => ({
  service: 'SecretsManager',
  action,
  parameters,
  resources: ['*'],
});

/** @param declare returns the parameters that the consumer sends */
function synthesize(declare: (stack: Stack) => object) {
  const app = new App();
  const stack = new Stack(app, 'Shop');
  const onUpdate = secret('updateSecret', { SecretId: 'consumer', ...declare(stack) });
  new AwsCall(stack, 'Consumer', { identity: [], onUpdate });
  return app.synth();
}

const listReceived = (): unknown[] =>
  aws.calls
    .filter(({ parameters }) => parameters.SecretId === 'consumer')
    .map(({ parameters }) => parameters.Description);

test('a refresh whose source is gone rolls back, and the next deployment gives the consumer its value', async () => {
  const release = (version: string) =>
    synthesize((stack) => {
      const onRead = secret('describeSecret', { SecretId: 'source' });
      const lookup = new AwsCall(stack, 'Lookup', { identity: [], onRead, rerunOn: [version] });
      return { Description: lookup.getResponseField('ARN') };
    });
  let source: object = { ARN: 'arn:first' };
  aws.respond = ({ action }) => (action === 'DescribeSecret' ? source : {});
  const cloudFormation = new LocalCloudFormation(release('1'), {
    lambda: { environment: { AWS_ENDPOINT_URL: aws.endpoint } },
  });
  try {
    succeeded(await cloudFormation.deploy());

    source = { error: 'ResourceNotFoundException' };
    const refresh = { assembly: release('2') };
    expect(await cloudFormation.deploy('Shop', refresh)).toMatchObject({
      status: 'UPDATE_ROLLBACK_COMPLETE',
      reason: expect.stringContaining('ResourceNotFoundException'),
    });

    source = { ARN: 'arn:restored' };
    succeeded(await cloudFormation.deploy('Shop', refresh));
    succeeded(await cloudFormation.destroy());
  } finally {
    await cloudFormation.close();
  }
  expect(listReceived()).toEqual(['arn:first', 'arn:restored']);
});

test.each([[['eu-west-1', 'us-east-2']], [[]]])('the list %j of a creation survives an update', async (regions) => {
  const path = 'ReplicationStatus.*.Region';
  const release = (version: string) =>
    synthesize((stack) => {
      const call = new AwsCall(stack, 'Call', {
        identity: [],
        onCreate: secret('createSecret', { Name: 'db' }),
        onUpdate: secret('updateSecret', { SecretId: 'db', Description: version }),
        outputs: { [path]: OutputType.STRING_LIST },
      });
      return { Description: `${version}: ${Fn.join(' ', call.getAttStringList(path))}` };
    });
  aws.respond = ({ action }) =>
    action === 'CreateSecret' ? { ReplicationStatus: regions.map((Region) => ({ Region })) } : {};
  const cloudFormation = new LocalCloudFormation(release('1'), {
    lambda: { environment: { AWS_ENDPOINT_URL: aws.endpoint } },
  });
  try {
    succeeded(await cloudFormation.deploy());
    succeeded(await cloudFormation.deploy('Shop', { assembly: release('2') }));
  } finally {
    await cloudFormation.close();
  }
  expect(listReceived()).toEqual([`1: ${regions.join(' ')}`, `2: ${regions.join(' ')}`]);
});

test('a lookup of a list is renamed and destroyed, and only ever reads', async () => {
  const path = 'SecretList.*.Name';
  const release = (id: string) =>
    synthesize((stack) => {
      const outputs = { [path]: OutputType.STRING_LIST };
      const lookup = new AwsCall(stack, id, { identity: [], onRead: secret('listSecrets', {}), outputs });
      return { Description: `${id}: ${Fn.join(' ', lookup.getAttStringList(path))}` };
    });
  aws.respond = ({ action }) => (action === 'ListSecrets' ? { SecretList: [{ Name: 'b' }, { Name: 'a' }] } : {});
  const cloudFormation = new LocalCloudFormation(release('Lookup'), {
    lambda: { environment: { AWS_ENDPOINT_URL: aws.endpoint } },
  });
  try {
    succeeded(await cloudFormation.deploy());
    succeeded(await cloudFormation.deploy('Shop', { assembly: release('Renamed') }));
    succeeded(await cloudFormation.destroy());
  } finally {
    await cloudFormation.close();
  }
  expect(listReceived()).toEqual(['Lookup: b a', 'Renamed: b a']);
  expect(aws.calls.map(({ action }) => action)).toEqual(['ListSecrets', 'UpdateSecret', 'ListSecrets', 'UpdateSecret']);
});
