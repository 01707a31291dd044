/** `onDestroy` ends before the objects of its bucket are deleted, or synthesis warns. `getResources` fails for a cycle. */
import { CfnCondition, Fn, NestedStack, RemovalPolicy, Stack } from 'aws-cdk-lib';
import * as iam from 'aws-cdk-lib/aws-iam';
import * as s3 from 'aws-cdk-lib/aws-s3';
import { Construct } from 'constructs';
import { aFargateTask, aFunction, listWarnings } from './support';
import {
  BucketEmptier,
  BucketFolder,
  BucketObject,
  DeployTask,
  Job,
  ObjectSource,
  type DeployTaskProps,
} from '../../../src';
import { addStackDependency } from '../../support/stack-dependency';
import { aFolder, aStack, getResources, listCreatedBefore, removeTemporaryFolders, theOne } from '../support';

afterAll(removeTemporaryFolders);

const aBucket = (scope: Construct, id = 'Bucket', autoDeleteObjects = false): s3.Bucket =>
  new s3.Bucket(scope, id, { removalPolicy: RemovalPolicy.DESTROY, autoDeleteObjects });

function addBackup(stack: Stack, bucket: s3.IBucket, props: Partial<DeployTaskProps> = {}): DeployTask {
  const fn = aFunction(stack, 'Fn', { environment: { BUCKET: bucket.bucketName } });
  return new DeployTask(stack, 'Backup', { onDestroy: Job.lambdaFunction(fn), ...props });
}

/** The types of what CloudFormation deletes only after the resource has gone. */
function listDeletedLater(stack: Stack, type = 'Custom::DeployTask'): string[] {
  const resources = getResources(stack);
  return listCreatedBefore(stack, theOne(stack, type)[0]).map((id) => resources[id]?.Type ?? '');
}

describe.each(['before', 'after'])('an emptier that is declared %s the task', (position) => {
  test.each<[string, (stack: Stack, bucket: s3.Bucket) => DeployTask]>([
    ['its environment', addBackup],
    [
      'its payload',
      (stack, { bucketName }) =>
        new DeployTask(stack, 'Backup', {
          onDestroy: Job.lambdaFunction(aFunction(stack), { payload: { bucketName } }),
        }),
    ],
    [
      'a permission of its container',
      (stack, bucket) => {
        const options = aFargateTask(stack);
        bucket.grantRead(options.taskDefinition.taskRole);
        return new DeployTask(stack, 'Backup', { onDestroy: Job.ecsTask(options) });
      },
    ],
  ])('waits for a job that has the bucket in %s', (_, addTask) => {
    const stack = aStack();
    const bucket = aBucket(stack);
    if (position === 'before') new BucketEmptier(stack, 'Emptier', { bucket });
    const task = addTask(stack, bucket);
    if (position === 'after') new BucketEmptier(stack, 'Emptier', { bucket });

    expect(listDeletedLater(stack)).toContain('Custom::BucketEmptier');
    expect(listWarnings(task)).toEqual([]);
  });
});

test('autoDeleteObjects waits, too', () => {
  const stack = aStack();
  addBackup(stack, aBucket(stack, 'Bucket', true));

  expect(listDeletedLater(stack)).toContain('Custom::S3AutoDeleteObjects');
});

test("an emptier waits for a task in its stack's nested stack", () => {
  const stack = aStack();
  const bucket = aBucket(stack);
  new BucketEmptier(stack, 'Emptier', { bucket });
  addBackup(new NestedStack(stack, 'Jobs'), bucket);

  expect(listDeletedLater(stack, 'AWS::CloudFormation::Stack')).toContain('Custom::BucketEmptier');
});

test('the emptier of another bucket does not wait, and neither does one for a job that is not onDestroy', () => {
  const [first, second] = [aStack(), aStack()];
  new BucketEmptier(first, 'Emptier', { bucket: aBucket(first, 'Unrelated') });
  addBackup(first, aBucket(first));
  const payload = { bucket: aBucket(second, 'Bucket', true).bucketName };
  new DeployTask(second, 'Seed', { job: Job.lambdaFunction(aFunction(second), { payload }) });

  expect([first, second].flatMap((stack) => listDeletedLater(stack)).join()).not.toMatch(/Emptier|AutoDelete/);
});

describe.each<[string, string, (stack: Stack, bucket: s3.Bucket) => Construct]>([
  [
    'a folder',
    'Custom::BucketFolder',
    (stack, bucket) => new BucketFolder(stack, 'Files', { bucket, path: aFolder({ a: '' }) }),
  ],
  [
    'an object',
    'Custom::BucketObject',
    (stack, bucket) => new BucketObject(stack, 'Files', { bucket, key: 'a', source: ObjectSource.string('a') }),
  ],
  [
    'an emptier with a condition',
    'Custom::BucketEmptier',
    (stack, bucket) => {
      const condition = new CfnCondition(stack, 'IsTest', { expression: Fn.conditionEquals(stack.stackName, 'Test') });
      return new BucketEmptier(stack, 'Files', { bucket, condition });
    },
  ],
])('%s', (_, type, addFiles) => {
  test.each([false, true])('is a warning, until after lists it: %s', (isListed) => {
    const stack = aStack();
    const bucket = aBucket(stack);
    const files = addFiles(stack, bucket);
    const task = addBackup(stack, bucket, { after: isListed ? [files] : [] });

    const warning = expect.stringContaining('whose objects Stack/Files deletes while the job runs. List it in after.');
    expect(listDeletedLater(stack).includes(type)).toBe(isListed);
    expect(listWarnings(task)).toEqual(isListed ? [] : [warning]);
  });
});

test('a retained object, or one that only has the name of the bucket as its content, is no warning', () => {
  const stack = aStack();
  const bucket = aBucket(stack);
  const source = ObjectSource.json({ bucketName: bucket.bucketName });
  new BucketObject(stack, 'Kept', { bucket, key: 'a', source, removalPolicy: RemovalPolicy.RETAIN });
  new BucketObject(stack, 'Config', { bucket: aBucket(stack, 'Site'), key: 'a', source });

  expect(listWarnings(addBackup(stack, bucket))).toEqual([]);
});

test.each([false, true])(
  'an emptier inside a construct of before is a warning, until after lists it: %s',
  (isListed) => {
    const stack = aStack();
    const uploads = new Construct(stack, 'Uploads');
    const bucket = aBucket(uploads);
    const emptier = new BucketEmptier(uploads, 'Emptier', { bucket });
    aFunction(uploads, 'Api');
    const task = addBackup(stack, bucket, { before: [uploads], after: isListed ? [emptier] : [] });

    const warning = expect.stringMatching(/Stack\/Uploads\/Emptier deletes before the job runs.* List it in after/);
    expect(listDeletedLater(stack).includes('Custom::BucketEmptier')).toBe(isListed);
    expect(listWarnings(task)).toEqual(isListed ? [] : [warning]);
  },
);

test.each([true, false])(
  'an emptier that shares a policy with one in before is a warning, if it is declared first: %s',
  (isFirst) => {
    const stack = aStack();
    const [bucket, later] = [aBucket(stack), aBucket(stack, 'Later')];
    const addEmptier = (): unknown => new BucketEmptier(stack, 'Emptier', { bucket });
    new BucketEmptier(stack, 'LaterEmptier', { bucket: later });
    if (isFirst) addEmptier();
    const task = addBackup(stack, bucket, { before: [later] });
    if (!isFirst) addEmptier();

    expect(listDeletedLater(stack).includes('Custom::BucketEmptier')).toBe(!isFirst);
    expect(listWarnings(task)).toEqual(isFirst ? [expect.stringContaining('declare it below the task')] : []);
  },
);

test('an order between nested stacks causes a warning instead of a cycle', () => {
  const stack = aStack();
  const bucket = aBucket(stack, 'Bucket', true);
  const [jobs, readers] = [new NestedStack(stack, 'Jobs'), new NestedStack(stack, 'Readers')];
  const task = addBackup(jobs, bucket);
  addStackDependency(readers, jobs);
  const reader = new iam.Role(readers, 'Reader', { assumedBy: new iam.AccountRootPrincipal() });
  const resources = [bucket.bucketArn];
  bucket.addToResourcePolicy(new iam.PolicyStatement({ actions: ['s3:ListBucket'], principals: [reader], resources }));

  expect(Object.keys(getResources(stack))).not.toEqual([]);
  expect(listWarnings(task)).toEqual([expect.stringContaining('because it depends on the task')]);
});
