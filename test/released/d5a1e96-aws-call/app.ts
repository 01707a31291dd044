/** `AwsCall`s as they were written for d5a1e96: one for each way to identify a thing. */
import { App, CfnOutput, CfnResource, Duration, Stack } from 'aws-cdk-lib';
import { PhysicalResourceId, PhysicalResourceIdReference } from 'aws-cdk-lib/custom-resources';
import { AwsCall, OutputType, type AwsCallProps, type AwsChangeCall } from 'cdk-custom-resource-kit';

const { LAST = 'one', MINUTES = '60', SUFFIX = '1' } = process.env;
const stack = new Stack(new App(), 'Released');

const call = (action: string, parameters: object, more: Partial<AwsChangeCall> = {}): AwsChangeCall =>
  ({ service: 'SecretsManager', action, parameters, ...more });
const declare = (id: string, props: AwsCallProps): AwsCall =>
  new AwsCall(stack, id, { resources: ['*'], timeout: Duration.minutes(Number(MINUTES)), ...props });
const byId = { SecretId: new PhysicalResourceIdReference() };

const calls = [
  declare('Listed', {
    onCreate: call('createSecret', { Name: `listed-${SUFFIX}` }, { region: 'us-west-2' }),
    onDelete: call('deleteSecret', { SecretId: `listed-${SUFFIX}` }, { region: 'us-west-2' }),
    replaceOn: ['Name'],
  }),
  declare('Fixed', {
    onCreate: call('createSecret', { Name: `fixed-${SUFFIX}` }, {
      physicalResourceId: PhysicalResourceId.of(`fixed-${SUFFIX}`),
      waitFor: call('describeSecret', byId),
    }),
    onDelete: call('deleteSecret', byId),
  }),
  declare('Returned', {
    onCreate: call('createSecret', { Name: `returned-${SUFFIX}` }, {
      physicalResourceId: PhysicalResourceId.fromResponse('Name'),
    }),
    onUpdate: call('updateSecret', { ...byId, Description: 'the same' }),
    onDelete: call('deleteSecret', byId),
    onRead: call('describeSecret', byId, { ignoreErrorCodesMatching: 'NotFound' }),
    outputs: { Name: OutputType.STRING },
    replaceOn: ['Name'],
  }),
  declare('Setting', {
    onUpdate: call('createSecret', { Name: 'setting', ForceOverwriteReplicaSecret: false }),
    onDelete: call('deleteSecret', { SecretId: 'setting', RecoveryWindowInDays: 7 }),
  }),
];
new CfnOutput(stack, 'Name', { value: calls[2]?.getAttString('Name') ?? '' });
const last = new CfnResource(stack, 'Last', { type: 'AWS::SNS::Topic', properties: { DisplayName: LAST } });
last.node.addDependency(...calls);
