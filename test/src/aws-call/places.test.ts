/** The warning for a call that lacks the region or the role of another call. */
import { Aws, Stack } from 'aws-cdk-lib';
import { AwsCall, type AwsApiCall, type AwsCallProps } from '../../../src';
import { listWarnings } from '../packaging/support';
import { anApp } from '../support';

const region = 'us-east-1';
const assumedRoleArn = 'arn:aws:iam::210987654321:role/Writer';

const call = (action: string, more: Partial<AwsApiCall> = {}): AwsApiCall => ({
  service: 'SecretsManager',
  action,
  parameters: { SecretId: 'db' },
  ...more,
});

function warn(props: AwsCallProps): string[] {
  const stack = new Stack(anApp(), 'Stack', { env: { region: 'eu-west-1' } });
  return listWarnings(new AwsCall(stack, 'Call', { identity: ['db'], resources: ['*'], ...props }));
}

test('the warnings name both calls, and what to repeat', () => {
  const onUpdate = call('rotateSecret', { region, assumedRoleArn, externalId: 'shop' });

  expect(warn({ onUpdate, onDelete: call('deleteSecret') })).toEqual([
    "onUpdate has a region, but onDelete does not, so it acts in the stack's own region. Repeat region in onDelete. " +
      "If onDelete is meant for the stack's region, acknowledge this. " +
      '[ack: cdk-custom-resource-kit:callsInOtherPlaces]',
    "onUpdate has an assumedRoleArn, but onDelete does not, so it acts in the stack's own account. Repeat " +
      "assumedRoleArn and externalId in onDelete. If onDelete is meant for the function's own role, acknowledge " +
      'this. [ack: cdk-custom-resource-kit:callsInOtherPlaces]',
  ]);
});

test('the call that has created a deployed thing is not redirected', () => {
  expect(warn({ onUpdate: call('rotateSecret'), onDelete: call('deleteSecret', { region }) })).toEqual([
    expect.stringContaining(
      'If the resource is already deployed, remove region from onDelete. Otherwise, repeat it in onUpdate.',
    ),
  ]);
});

test('if the creating call lacks the option, no other call is advised to repeat it', () => {
  const calls = { onCreate: call('rotateSecret'), onUpdate: call('updateSecret', { region }) };

  expect(warn({ ...calls, onDelete: call('deleteSecret') })).toEqual([
    expect.stringContaining('remove region from onUpdate'),
  ]);
});

describe.each([{ region }, { assumedRoleArn }])('with %j', (place) => {
  const onUpdate = call('rotateSecret', place);

  test.each<[string, (repeated: Partial<AwsApiCall>) => AwsCallProps]>([
    ['onUpdate.waitFor', (repeated) => ({ onUpdate: { ...onUpdate, waitFor: call('describeSecret', repeated) } })],
    ['onRead', (repeated) => ({ onUpdate, onRead: call('describeSecret', repeated) })],
    [
      'onDelete',
      (repeated) => ({ onUpdate, onDelete: call('deleteSecret', { service: 'secretsmanager', ...repeated }) }),
    ],
    ['onUpdate', (repeated) => ({ onUpdate: call('rotateSecret', repeated), onDelete: call('deleteSecret', place) })],
  ])('%s gets a warning until it repeats the option', (where, define) => {
    expect(warn(define({}))).toEqual([expect.stringContaining(`but ${where} does not`)]);
    expect(warn(define(place))).toEqual([]);
  });

  test('a call of another service gets no warning', () => {
    expect(warn({ onUpdate, onRead: { service: 'SQS', action: 'listQueues' } })).toEqual([]);
  });
});

test.each(['eu-west-1', Aws.REGION])("the stack's own region needs no repeating: %#", (own) => {
  expect(warn({ onUpdate: call('rotateSecret', { region: own }), onDelete: call('deleteSecret') })).toEqual([]);
});

test('calls that each name their region get no warning', () => {
  const onDelete = call('deleteSecret', { region: 'eu-west-1' });

  expect(warn({ onUpdate: call('rotateSecret', { region }), onDelete })).toEqual([]);
});
