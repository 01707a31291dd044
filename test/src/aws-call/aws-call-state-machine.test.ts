/** A stack with `AwsCall`s has the state machine only while one of them can wait. */
import { CfnResource, Stack } from 'aws-cdk-lib';
import { AwsCall, type AwsCallProps, type AwsChangeCall } from '../../../src';
import { runLifecycle } from '../run-lifecycle';
import { aStack, listCreatedBefore, listTypes, theOne } from '../support';

const STATE_MACHINE = 'AWS::StepFunctions::StateMachine';

const call: AwsChangeCall = { service: 'SQS', action: 'listQueues', resources: ['*'] };
const waiting: AwsChangeCall = { ...call, waitFor: call };
const retried: AwsChangeCall = { ...call, retryErrorCodesMatching: 'Busy' };

test.each<[string, AwsCallProps]>([
  ['only sends calls', { onCreate: call, onUpdate: call, onDelete: call }],
  ['retries onRead, which happens within one invocation', { onCreate: call, onRead: retried }],
])('there is no state machine for a resource that %s', (_name, props) => {
  const stack = aStack();
  new AwsCall(stack, 'Call', props);

  expect(listTypes(stack)).not.toContain(STATE_MACHINE);
  expect(theOne(stack, 'Custom::AwsCall')[1].ServiceTimeout).toBe(3600);
});

test.each<[string, AwsCallProps]>([
  ['waits after onCreate', { onCreate: waiting }],
  ['waits after onUpdate', { onUpdate: waiting }],
  ['waits after onDelete', { onDelete: waiting }],
  ['retries onUpdate', { onUpdate: retried }],
  ['retries onDelete', { onDelete: retried }],
])('a resource that %s gets the state machine, even if others have created the function', (_name, props) => {
  const stack = aStack();
  new AwsCall(stack, 'First', { onCreate: call });
  new AwsCall(stack, 'Second', props);
  new AwsCall(stack, 'Third', props);

  const [second] = theOne(stack, 'Custom::AwsCall', /^Second/);
  expect(listCreatedBefore(stack, second)).toEqual(
    expect.arrayContaining([theOne(stack, STATE_MACHINE)[0], theOne(stack, 'AWS::IAM::Policy', /PollPolicy/)[0]]),
  );
});

describe('the state machine outlives the last Delete that waits', () => {
  /** @param name the physical ID, in `runLifecycle` */
  const version = (name?: string, onDelete?: AwsChangeCall) => (stack: Stack) => {
    new AwsCall(stack, 'Other', { onCreate: call });
    if (name === undefined) return;
    const resources = new AwsCall(stack, 'Call', { identity: [], onCreate: call, onDelete }).node.findAll();
    resources.find(CfnResource.isCfnResource)?.addPropertyOverride('name', name);
  };

  test.each([
    ['the resource is removed', version(), []],
    ['the resource is replaced by one that does not wait', version('new', call), ['UPDATE Call']],
  ])('if %s', async (_name, next, update) => {
    const events = await runLifecycle(/^Call|StateMachine\w{8}$|PollPolicy/, version('old', waiting), next);

    const named = events.map((event) => event.replace(/ \w*?(StateMachine|PollPolicy)\w{8}$| (Call)\w*$/, ' $1$2'));
    const afterCreate = named.slice(named.indexOf('CREATE Call') + 1);
    expect(afterCreate.slice(0, update.length + 1)).toEqual([...update, 'DELETE Call']);
    expect(afterCreate.join()).toMatch(/DELETE\w* StateMachine/);
    expect(afterCreate.join()).toMatch(/DELETE\w* PollPolicy/);
  });
});
