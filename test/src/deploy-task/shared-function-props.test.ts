import { RemovalPolicy, Stack } from 'aws-cdk-lib';
import * as ec2 from 'aws-cdk-lib/aws-ec2';
import * as iam from 'aws-cdk-lib/aws-iam';
import * as kms from 'aws-cdk-lib/aws-kms';
import * as logs from 'aws-cdk-lib/aws-logs';
import { listWarnings } from './support';
import { DeployTask, DeployTaskProps, Job } from '../../../src';
import { aHandler, aStack, captureMessage, getResources, removeTemporaryFolders } from '../support';

afterAll(removeTemporaryFolders);

const aTask = (stack: Stack, props: DeployTaskProps, options = {}) =>
  new DeployTask(stack, 'Task', { job: Job.fromHandler(aHandler(), options), ...props });
const describeParts = (stack: Stack, start: string): string =>
  JSON.stringify(Object.entries(getResources(stack)).filter(([id]) => id.startsWith(start)));
const assumedBy = new iam.ServicePrincipal('lambda.amazonaws.com');

test.each<[keyof DeployTaskProps, (stack: Stack) => unknown, string]>([
  ['memorySize', () => 3008, '"MemorySize":3008'],
  ['role', (stack) => new iam.Role(stack, 'Mine', { assumedBy }), '"Role":{"Fn::GetAtt":["Mine'],
  ['logRetention', () => logs.RetentionDays.ONE_DAY, '"RetentionInDays":1}'],
  ['logRemovalPolicy', () => RemovalPolicy.RETAIN, '"DeletionPolicy":"Retain"'],
  ['logGroup', (stack) => new logs.LogGroup(stack, 'Mine'), '"LogGroup":{"Ref":"Mine'],
  ['environmentEncryption', (stack) => new kms.Key(stack, 'Mine'), '"KmsKeyArn":{"Fn::GetAtt":["Mine'],
  ['functionName', () => 'mine', '"FunctionName":"mine"'],
])('%s on the task is rejected, and both places that the error names work', (name, create, expected) => {
  const [wrong, right, shared] = [aStack(), aStack(), aStack()];

  const error = captureMessage(() => aTask(wrong, { [name]: create(wrong) }));
  const [, group, option = ''] = /Set (functionOptions\.)?(\w+) in the options of Job.fromHandler/.exec(error) ?? [];
  const options = { [option]: create(right) };
  const task = aTask(right, {}, group ? { functionOptions: options } : options);
  aTask(shared, { sharedFunction: { [name]: create(shared) } });

  expect(error).toContain(`move ${name} into sharedFunction`);
  expect(listWarnings(task)).toEqual([]);
  expect(describeParts(right, 'TaskJob')).toContain(expected);
  expect(describeParts(shared, 'ResourceProviderAwsCall')).toContain(expected);
  expect(describeParts(shared, 'TaskJob')).not.toContain(expected);
});

test('the error for vpc names both places', () => {
  const stack = aStack();

  expect(captureMessage(() => aTask(stack, { vpc: new ec2.Vpc(stack, 'Vpc') }))).toBe(
    'Stack/Task: vpc of a DeployTask would not apply to its job. Set vpc in the options of Job.fromHandler, or ' +
      "configure the job's own function, task definition or project. If you mean the function that starts the job, " +
      'move vpc into sharedFunction, which keeps the template of a deployed task.',
  );
});

test.each(['logKey', 'roleHasPermissions', 'securityGroups', 'vpcSubnets'])(
  '%s on the task is rejected, too',
  (name) => {
    expect(() => aTask(aStack(), { [name]: false })).toThrow(`move ${name} into sharedFunction`);
  },
);

test('functionId selects the same function on the task and in sharedFunction, but not in both', () => {
  const [outside, inside] = [aStack(), aStack()];
  aTask(outside, { functionId: 'Own', sharedFunction: { memorySize: 3008 } });
  aTask(inside, { sharedFunction: { functionId: 'Own', memorySize: 3008 } });

  expect(describeParts(outside, 'ResourceProviderAwsCallOwn')).toContain('"MemorySize":3008');
  expect(getResources(inside)).toEqual(getResources(outside));
  expect(() => aTask(aStack(), { functionId: 'A', sharedFunction: { functionId: 'B' } })).toThrow('Remove one of them');
});
