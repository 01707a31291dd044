/** The options that `DeployTask` shares with `AwsCall`, and its warnings with the advice that they give. */
import * as fs from 'fs';
import * as path from 'path';
import { CfnCondition, CfnParameter, Fn, NestedStack, Stack } from 'aws-cdk-lib';
import * as codebuild from 'aws-cdk-lib/aws-codebuild';
import * as ecs from 'aws-cdk-lib/aws-ecs';
import * as iam from 'aws-cdk-lib/aws-iam';
import * as s3 from 'aws-cdk-lib/aws-s3';
import { BucketDeployment, Source } from 'aws-cdk-lib/aws-s3-deployment';
import * as sfn from 'aws-cdk-lib/aws-stepfunctions';
import { LambdaInvoke } from 'aws-cdk-lib/aws-stepfunctions-tasks';
import { aFargateTask, aFunction, listGranted, listWarnings, theTask } from './support';
import { AwsCall, BucketFolder, DeployTask, Job, OutputType, Runs } from '../../../src';
import type { DeployTaskProps } from '../../../src';
import { aFolder, aHandler, anApp, aStack, getResources, removeTemporaryFolders, theOne } from '../support';

afterAll(removeTemporaryFolders);

const buildSpec = codebuild.BuildSpec.fromObject({ version: '0.2' });
const image = ecs.ContainerImage.fromRegistry('shop:1');
const aCondition = (stack: Stack): CfnCondition =>
  new CfnCondition(stack, 'IsWanted', { expression: Fn.conditionEquals(stack.region, 'eu-west-1') });

function aStateMachine(stack: Stack): sfn.StateMachine {
  const step = new LambdaInvoke(stack, 'Step', { lambdaFunction: aFunction(stack, 'StepFn') });
  return new sfn.StateMachine(stack, 'Machine', { definitionBody: sfn.DefinitionBody.fromChainable(step) });
}

test('handlerRole is the role of the shared function', () => {
  const stack = aStack();
  const task = new DeployTask(stack, 'Task', { job: Job.lambdaFunction(aFunction(stack)) });

  const [, { Role }] = theOne(stack, 'AWS::Lambda::Function', /^ResourceProviderAwsCall/);
  expect(stack.resolve(task.handlerRole.roleArn)).toEqual(Role);
});

test("a condition covers the task's resources and permissions, but not what the app's rules may name", () => {
  const stack = aStack();
  const [job, onDestroy] = [Job.lambdaFunction(aFunction(stack)), Job.ecsTask(aFargateTask(stack))];
  new DeployTask(stack, 'Task', { job, onDestroy, outputs: { id: OutputType.STRING }, condition: aCondition(stack) });

  const own = Object.entries(getResources(stack)).filter(([id]) => /^Task|AwsCallRights/.test(id));
  const listTypes = (Condition?: string) =>
    own.filter(([, one]) => one.Condition === Condition).map(([, { Type }]) => Type);
  expect(listTypes(undefined).sort()).toEqual(['AWS::EC2::SecurityGroup', 'AWS::IAM::Role']);
  expect(listTypes('IsWanted')).toEqual(
    expect.arrayContaining(['Custom::DeployTask', 'Custom::AwsCallOutput', 'AWS::IAM::ManagedPolicy']),
  );
});

test('what is in before needs the condition of the task', () => {
  const define = (isShared: boolean): Stack => {
    const stack = aStack();
    const [condition, bucket] = [aCondition(stack), new s3.CfnBucket(stack, 'Site')];
    if (isShared) bucket.cfnOptions.condition = condition;
    new DeployTask(stack, 'Task', { job: Job.lambdaFunction(aFunction(stack)), before: [bucket], condition });
    return stack;
  };

  expect(() => getResources(define(false))).toThrow(/cannot wait for a task that may not exist/);
  expect(getResources(define(true)).Site?.DependsOn).toEqual([expect.stringMatching(/^Task/)]);
});

test('the report of Role.customizeRoles has no raw token', () => {
  const app = anApp();
  const stack = new Stack(app, 'Shop');
  iam.Role.customizeRoles(stack);
  const jobs = [
    Job.lambdaFunction(aFunction(stack)),
    Job.stateMachine(aStateMachine(stack)),
    Job.codeBuild(new codebuild.Project(stack, 'Project', { buildSpec })),
    Job.ecsTask({ ...aFargateTask(stack), logLinesInReason: 3 }),
  ];
  jobs.forEach((job, index) => new DeployTask(stack, `Task${index}`, { job }));
  const call = { service: 'SSM', action: 'deleteParameter', parameters: { Name: 'a' } };
  new AwsCall(stack, 'Call', { onUpdate: call, onDelete: call, resources: ['*'] });

  const report = fs.readFileSync(path.join(app.synth().directory, 'iam-policy-report.txt'), 'utf8');

  expect(report).toContain(':stack/Shop/*');
  expect(report.split('\n').filter((line) => line.includes('${Token['))).toEqual([]);
});

test('onDestroy in a nested stack may read the status of the root stack', () => {
  const nested = new NestedStack(aStack(), 'Data');
  new DeployTask(nested, 'Task', { onDestroy: Job.lambdaFunction(aFunction(nested)) });

  const reads = listGranted(nested).filter(({ Action }) => Action === 'cloudformation:DescribeStacks');
  expect(reads.flatMap(({ Resource }) => Resource)).toEqual(
    expect.arrayContaining([{ Ref: 'AWS::StackId' }, { Ref: expect.stringMatching(/^referencetoStackAWSStackId/) }]),
  );
});

test("the function learns of a state machine's functions, and of essential sidecars that are added later", () => {
  const stack = aStack();
  const options = aFargateTask(stack);
  new DeployTask(stack, 'Task', { job: Job.stateMachine(aStateMachine(stack)), onDestroy: Job.ecsTask(options) });
  options.taskDefinition.addContainer('proxy', { image });
  options.taskDefinition.addContainer('agent', { image, essential: false });

  expect(theTask(stack)[1].functions).toEqual([{ 'Fn::GetAtt': [expect.stringMatching(/^StepFn/), 'Arn'] }]);
  expect(theTask(stack, 'TaskOnDestroy')[1].essentialSidecars).toEqual(['proxy']);
});

test("a function's payload may be a string of JSON, which Step Functions decodes", () => {
  const stack = aStack();
  const job = Job.lambdaFunction(aFunction(stack), { payload: '{"step":"up"}' });

  expect(listWarnings(new DeployTask(stack, 'Task', { job }))).toEqual([]);
});

describe('synthesis warns, until the app follows the advice', () => {
  type Define = (stack: Stack, isFixed: boolean) => DeployTaskProps;
  const withInput =
    (encode: (stack: Stack, value: object) => unknown): Define =>
    (stack, isFixed) => {
      const fn = aFunction(stack);
      const value = { name: fn.functionName };
      return { job: Job.stateMachine(aStateMachine(stack), { input: isFixed ? value : encode(stack, value) }) };
    };
  const aBuildOf = (stack: Stack) => {
    const bucket = new s3.Bucket(stack, 'Sources');
    const source = codebuild.Source.s3({ bucket, path: 'app/' });
    return { bucket, job: Job.codeBuild(new codebuild.Project(stack, 'Project', { source })) };
  };

  test.each<[string, Define, RegExp]>([
    ['an input that is an object as JSON', withInput(() => '{"step":"up"}'), /job.input is a string of JSON/],
    ['an input from toJsonString', withInput((stack, value) => stack.toJsonString(value)), /string of JSON/],
    [
      'an input of JSON',
      (stack, isFixed) => ({ job: Job.stateMachine(aStateMachine(stack), { input: isFixed ? '[draft]' : '[1]' }) }),
      /job.input is a string of JSON/,
    ],
    [
      'a restart policy',
      (stack, isFixed) => {
        const taskDefinition = new ecs.FargateTaskDefinition(stack, 'Restarted');
        const restartIgnoredExitCodes = isFixed ? [0] : undefined;
        taskDefinition.addContainer('app', { image, enableRestartPolicy: true, restartIgnoredExitCodes });
        return { job: Job.ecsTask({ ...aFargateTask(stack), taskDefinition }) };
      },
      /"app" of Stack\/Restarted has a restart policy/,
    ],
    [
      'an essential sidecar',
      (stack, isFixed) => {
        const options = aFargateTask(stack);
        options.taskDefinition.addContainer('proxy', { image, essential: !isFixed });
        return { job: Job.ecsTask(options) };
      },
      /"proxy" of Stack\/Definition is essential/,
    ],
    [
      'a BucketDeployment in after',
      (stack, isFixed) => {
        const { bucket: destinationBucket, job } = aBuildOf(stack);
        const upload = new BucketDeployment(stack, 'Upload', { destinationBucket, sources: [Source.data('a', 'b')] });
        return { job, after: [upload], rerunOn: isFixed ? [upload.objectKeys] : [upload.deployedBucket.bucketArn] };
      },
      /waits for Stack\/Upload, .* objectKeys to rerunOn/,
    ],
    [
      'a BucketFolder in after',
      (stack, isFixed) => {
        const { bucket, job } = aBuildOf(stack);
        const upload = new BucketFolder(stack, 'Upload', { bucket, path: aFolder({ 'main.c': '' }) });
        return { job, after: [upload], rerunOn: isFixed ? [upload.revision] : undefined };
      },
      /waits for Stack\/Upload, .* revision to rerunOn/,
    ],
  ])('%s', (_, define, message) => {
    const [warned, fixed] = [false, true].map((isFixed) => {
      const stack = aStack();
      return listWarnings(new DeployTask(stack, 'Task', define(stack, isFixed)));
    });

    expect([warned, fixed]).toEqual([[expect.stringMatching(message)], []]);
  });

  test('of an upload that the task depends on through its node', () => {
    const stack = aStack();
    const { bucket } = aBuildOf(stack);
    const task = new DeployTask(stack, 'Task', { job: Job.lambdaFunction(aFunction(stack)) });
    task.node.addDependency(new BucketFolder(stack, 'Upload', { bucket, path: aFolder({ 'main.c': '' }) }));

    expect(listWarnings(task)).toEqual([expect.stringContaining("Add the upload's revision to rerunOn")]);
  });

  test('but not of an upload for a job that runs once', () => {
    const stack = aStack();
    const { bucket, job } = aBuildOf(stack);
    const after = [new BucketFolder(stack, 'Upload', { bucket, path: aFolder({ 'main.c': '' }) })];

    expect(listWarnings(new DeployTask(stack, 'Task', { job, after, runs: Runs.ONCE }))).toEqual([]);
  });
});

describe('across stacks, synthesis warns', () => {
  const STRONG = { context: { '@aws-cdk/core:defaultCrossStackReferences': 'strong' } };

  test('of an exported revision, also in a nested stack and of a function', () => {
    const app = anApp(STRONG);
    const shop = new Stack(app, 'Shop');
    const [job, onDestroy] = [Job.ecsTask(aFargateTask(shop)), Job.lambdaFunction(aFunction(shop).currentVersion)];
    const task = new DeployTask(new NestedStack(new Stack(app, 'Jobs'), 'Nested'), 'Task', { job, onDestroy });

    expect(listWarnings(task)).toEqual([
      expect.stringContaining('imports the task definition Shop/Definition/Resource from another stack'),
      expect.stringContaining('imports the version Shop/Fn/CurrentVersion/Resource from another stack'),
    ]);
  });

  test('of an upload, whose attributes cannot run the job again from there', () => {
    const app = anApp();
    const [files, jobs] = [new Stack(app, 'Files'), new Stack(app, 'Jobs')];
    const bucket = new s3.Bucket(files, 'Bucket');
    const upload = new BucketFolder(files, 'Upload', { bucket, path: aFolder({ 'main.c': '' }) });
    const job = Job.lambdaFunction(aFunction(jobs));
    const task = new DeployTask(jobs, 'Task', { job, after: [upload], rerunOn: [upload.revision] });

    expect(listWarnings(task).sort()).toEqual([
      expect.stringMatching(/^The job waits for Files\/Upload, .* Move the task to Files, or add FileSystem/),
      expect.stringMatching(/^rerunOn refers to Files\/Upload.* Move the task to Files/),
    ]);
  });

  test('of an image from a parameter', () => {
    const app = anApp();
    const shop = new Stack(app, 'Shop');
    const taskDefinition = new ecs.FargateTaskDefinition(shop, 'Tagged');
    const tag = new CfnParameter(shop, 'Tag').valueAsString;
    taskDefinition.addContainer('app', { image: ecs.ContainerImage.fromRegistry(`shop:${tag}`) });
    const job = Job.ecsTask({ ...aFargateTask(shop), taskDefinition });

    expect(listWarnings(new DeployTask(new Stack(app, 'Jobs'), 'Task', { job }))).toContainEqual(
      expect.stringContaining('depends on Shop/Tag, a parameter of another stack'),
    );
  });
});

describe('expect', () => {
  const checks = [{ path: 'statusCode', values: ['200'] }];

  test.each<[string, (stack: Stack) => Job]>([
    ['a function', (stack) => Job.lambdaFunction(aFunction(stack), { expect: checks })],
    ['a handler', () => Job.fromHandler(aHandler(), { expect: checks })],
    ['a state machine', (stack) => Job.stateMachine(aStateMachine(stack), { expect: checks })],
    ['a build', (stack) => Job.codeBuild(new codebuild.Project(stack, 'Project', { buildSpec }), { expect: checks })],
  ])('is sent with %s', (_, createJob) => {
    const stack = aStack();

    new DeployTask(stack, 'Task', { job: createJob(stack) });

    expect(theTask(stack)[1].job.expect).toEqual(checks);
  });

  test.each<[unknown, string]>([
    [[{ path: 'error', values: [''], empty: true }], 'onDestroy.expect cannot combine values with empty'],
    [{ statusCode: 200 }, 'onDestroy.expect must be a list of conditions'],
  ])('cannot be %j', (given, message) => {
    const stack = aStack();
    // @ts-expect-error JavaScript does not check types
    const onDestroy = Job.lambdaFunction(aFunction(stack), { expect: given });

    expect(() => new DeployTask(stack, 'Task', { onDestroy })).toThrow(message);
  });
});
