/** The bundle that ships, through the lives of whole stacks. */
import { setTimeout } from 'node:timers/promises';
import { App, CfnOutput, CfnResource, Stack } from 'aws-cdk-lib';
import { AwsCustomResource, AwsCustomResourcePolicy, PhysicalResourceId } from 'aws-cdk-lib/custom-resources';
import { LocalCloudFormation, succeeded } from '../../../local';
import type { CloudAssembly } from '../../../local/cloudformation/assembly/cloud-assembly';
import { AwsCall, OutputType, type AwsCallProps } from '../../../src';
import { SimulatedAws, type SimulatedCall } from '../../support/simulated-aws';

let aws: SimulatedAws;
beforeAll(async () => { aws = await SimulatedAws.start(); });
afterAll(async () => aws.close());
beforeEach(() => { aws.calls.length = 0; });

const secret = (action: string, parameters: object = { SecretId: 'db' }) => ({ service: 'SecretsManager', action, parameters, resources: ['arn:db'] });

/** @param siblingFails while the call is waited for, or once it is done */
function assembly(props: AwsCallProps, siblingFails?: 'meanwhile' | 'afterwards') {
  const app = new App();
  const stack = new Stack(app, 'Shop');
  const call = new AwsCall(stack, 'Call', props);
  if (props.outputs) new CfnOutput(stack, 'Arn', { value: call.getAttString('ARN') });
  if (siblingFails !== undefined) {
    const sibling = new CfnResource(stack, 'Sibling', { type: 'AWS::SNS::Topic' });
    if (siblingFails === 'afterwards') sibling.node.addDependency(call);
  }
  return app.synth();
}

/** A CloudFormation whose functions call the server above. */
function aCloudFormation(first: CloudAssembly): LocalCloudFormation {
  const onceSomethingWasCalled = async (): Promise<string> => {
    while (aws.calls.length === 0) await setTimeout(20);
    return 'no capacity';
  };
  return new LocalCloudFormation(first, {
    lambda: { environment: { AWS_ENDPOINT_URL: aws.endpoint } },
    pauseScale: 0.01,
    failures: ({ logicalId }) => (logicalId === 'Sibling' ? onceSomethingWasCalled() : undefined),
  });
}

test('a thing is made, waited for, changed, and deleted; its outputs are read', async () => {
  let looks = 0;
  aws.answer = ({ action }) => (action === 'DescribeSecret' ? { ARN: 'arn:db', RotationEnabled: (looks += 1) > 2 } : {});
  const props = (days: number): AwsCallProps => ({
    onUpdate: {
      ...secret('rotateSecret', { SecretId: 'db', RotationRules: { AutomaticallyAfterDays: days } }),
      waitFor: { ...secret('describeSecret'), path: 'RotationEnabled', values: ['true'] },
    },
    onDelete: secret('cancelRotateSecret'),
    onRead: secret('describeSecret'),
    outputs: { ARN: OutputType.STRING },
  });
  const cloudFormation = aCloudFormation(assembly(props(30)));
  try {
    expect(succeeded(await cloudFormation.deploy()).outputs).toEqual({ Arn: 'arn:db' });
    succeeded(await cloudFormation.deploy('Shop', { assembly: assembly(props(7)) }));
    succeeded(await cloudFormation.destroy());
  } finally {
    await cloudFormation.close();
  }

  const changes = aws.calls.filter(({ action }) => action !== 'DescribeSecret');
  const daysOf = ({ parameters }: SimulatedCall) => parameters.RotationRules?.AutomaticallyAfterDays;
  expect(changes.map((call) => [call.action, daysOf(call)])).toEqual([
    ['RotateSecret', 30], ['RotateSecret', 7], ['CancelRotateSecret', undefined],
  ]);
});

test.each([[true, ['CreateSecret', 'DeleteSecret']], [undefined, ['CreateSecret']]])(
  'when a sibling fails while the thing is waited for, it is deleted only if nobody else can have its name: %s',
  async (deleteUnknown, changes) => {
    aws.answer = () => ({ RotationEnabled: false });
    const waitFor = { ...secret('describeSecret'), path: 'RotationEnabled', values: ['true'] };
    const onCreate = { ...secret('createSecret', { Name: 'db' }), waitFor, physicalResourceId: PhysicalResourceId.of('db') };
    const cloudFormation = aCloudFormation(assembly({ onCreate, onDelete: secret('deleteSecret'), deleteUnknown }, 'meanwhile'));
    try {
      const { status } = await cloudFormation.deploy();
      expect(status).toBe('ROLLBACK_COMPLETE');
    } finally {
      await cloudFormation.close();
    }
    // A slow responder may ask AWS for the state machine after the rollback has deleted it.
    const polling = ['DescribeSecret', 'StartExecution'];
    expect(aws.actions.filter((action) => !polling.includes(action))).toEqual(changes);
  },
);

test('a deployed AwsCustomResource moves here in place: nothing is made again or deleted, also when that is rolled back', async () => {
  aws.answer = () => ({});
  const onCreate = {
    service: 'SecretsManager', action: 'createSecret', parameters: { Name: 'db' }, physicalResourceId: PhysicalResourceId.of('db'),
  };
  const onDelete = { service: 'SecretsManager', action: 'deleteSecret', parameters: { SecretId: 'db' } };
  const before = new App();
  const policy = AwsCustomResourcePolicy.fromSdkCalls({ resources: ['arn:db'] });
  new AwsCustomResource(new Stack(before, 'Shop'), 'Call', { onCreate, onDelete, policy, installLatestAwsSdk: false });
  const first = before.synth();
  const resources: Record<string, { Type: string }> = first.getStackByName('Shop').template.Resources;
  const serviceTokenLogicalId = Object.keys(resources).find((id) => resources[id]?.Type === 'AWS::Lambda::Function');
  const props = { onCreate, onDelete, resources: ['arn:db'], resourceType: 'Custom::AWS', serviceTokenLogicalId };

  const cloudFormation = aCloudFormation(first);
  try {
    succeeded(await cloudFormation.deploy());
    expect(await cloudFormation.deploy('Shop', { assembly: assembly(props, 'afterwards') })).toMatchObject({ status: 'UPDATE_ROLLBACK_COMPLETE' });
    succeeded(await cloudFormation.deploy('Shop', { assembly: assembly(props) }));
    expect(aws.actions).toEqual(['CreateSecret']);
    succeeded(await cloudFormation.destroy());
    expect(aws.actions).toEqual(['CreateSecret', 'DeleteSecret']);
  } finally {
    await cloudFormation.close();
  }
});
