/** The ready-made resources have the same names for the same things. */
import { CfnCondition, Duration, Fn, type Stack } from 'aws-cdk-lib';
import { Template } from 'aws-cdk-lib/assertions';
import type * as iam from 'aws-cdk-lib/aws-iam';
import { Bucket } from 'aws-cdk-lib/aws-s3';
import { StateMachine } from 'aws-cdk-lib/aws-stepfunctions';
import { aFolder, aStack, removeTemporaryFolders } from './support';
import { AwsCall, BucketEmptier, BucketFolder, BucketObject, DeployTask, Job, ObjectSource } from '../../src';

interface Common {
  readonly condition?: CfnCondition;
  readonly timeout?: Duration;
}

const aBucket = (stack: Stack) => Bucket.fromBucketName(stack, 'Bucket', 'marker');
const anObject = (stack: Stack) => ({ bucket: aBucket(stack), key: 'a', source: ObjectSource.string('a') });

/** The permissions of each resource contain the word "marker". */
const FAMILY: Record<string, (stack: Stack, props: Common) => { readonly handlerRole: iam.IRole }> = {
  AwsCall: (stack, props) =>
    new AwsCall(stack, 'It', {
      onUpdate: { service: 'S3', action: 'headBucket', parameters: { Bucket: 'marker' } },
      resources: ['arn:aws:s3:::marker'],
      ...props,
    }),
  DeployTask: (stack, props) => {
    const arn = 'arn:aws:states:eu-west-1:123456789012:stateMachine:marker';
    const job = Job.stateMachine(StateMachine.fromStateMachineArn(stack, 'Machine', arn));
    return new DeployTask(stack, 'It', { job, rerunOn: ['1'], ...props });
  },
  BucketObject: (stack, props) => new BucketObject(stack, 'It', { ...anObject(stack), ...props }),
  BucketFolder: (stack, props) =>
    new BucketFolder(stack, 'It', { bucket: aBucket(stack), path: aFolder({ 'index.html': 'a' }), ...props }),
  BucketEmptier: (stack, props) =>
    new BucketEmptier(stack, 'It', { bucket: aBucket(stack), importedBucketName: 'marker', ...props }),
};

interface Resource {
  readonly Type: string;
  readonly Condition?: string;
  readonly Properties: Readonly<Record<string, unknown>>;
}

function listResources(stack: Stack): Resource[] {
  return Object.values(Template.fromStack(stack).toJSON().Resources);
}

function findServiceTimeout(stack: Stack): unknown {
  return listResources(stack).find(({ Type }) => Type.startsWith('Custom::'))?.Properties.ServiceTimeout;
}

afterAll(removeTemporaryFolders);

describe.each(Object.entries(FAMILY))('%s', (_name, define) => {
  test('a condition covers the resource and its permissions, and handlerRole is the role that gets them', () => {
    const stack = aStack();
    const condition = new CfnCondition(stack, 'Wanted', { expression: Fn.conditionEquals(stack.region, 'eu-west-1') });

    const { handlerRole } = define(stack, { condition });

    const marked = listResources(stack).filter(({ Properties }) => JSON.stringify(Properties).includes('marker'));
    expect(new Set(marked.map(({ Condition }) => Condition))).toEqual(new Set(['Wanted']));
    expect(marked.map(({ Properties }) => Properties.Roles)).toContainEqual([stack.resolve(handlerRole.roleName)]);
  });

  test('timeout limits how long CloudFormation waits', () => {
    const stack = aStack();

    define(stack, { timeout: Duration.minutes(2) });

    // A task gets further time to stop its job.
    expect(findServiceTimeout(stack)).toBeGreaterThanOrEqual(120);
    expect(findServiceTimeout(stack)).toBeLessThanOrEqual(define === FAMILY.DeployTask ? 1860 : 120);
  });

  test('a timeout beyond what CloudFormation allows is rejected', () => {
    expect(() => define(aStack(), { timeout: Duration.hours(2) })).toThrow(/Stack\/It: timeout must be/);
  });
});

test('BucketObject rejects serviceTimeout instead of ignoring it', () => {
  const stack = aStack();
  const props = { ...anObject(stack), serviceTimeout: Duration.minutes(10) };

  expect(() => new BucketObject(stack, 'It', props)).toThrow(
    'serviceTimeout is not a prop of this construct. Use timeout.',
  );
});
