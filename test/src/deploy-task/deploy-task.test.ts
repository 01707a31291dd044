/** What a `DeployTask` sends and grants. */
import { CfnOutput, CfnParameter, Duration, SecretValue, Stack } from 'aws-cdk-lib';
import * as codebuild from 'aws-cdk-lib/aws-codebuild';
import * as ec2 from 'aws-cdk-lib/aws-ec2';
import * as ecs from 'aws-cdk-lib/aws-ecs';
import * as iam from 'aws-cdk-lib/aws-iam';
import * as kms from 'aws-cdk-lib/aws-kms';
import * as lambda from 'aws-cdk-lib/aws-lambda';
import * as sfn from 'aws-cdk-lib/aws-stepfunctions';
import * as tasks from 'aws-cdk-lib/aws-stepfunctions-tasks';
import { aFargateTask, aFunction, aRunTask, listGranted, theTask } from './support';
import { AwsCall, DeployTask, Job, OutputType, Runs, type DeployTaskProps, type EcsTaskJobOptions } from '../../../src';
import { anApp, aStack, captureMessage, getResources, listTypes, theOne } from '../support';

function synthesize(define: (stack: Stack) => DeployTaskProps): Stack {
  const stack = aStack();
  new DeployTask(stack, 'Task', define(stack));
  return stack;
}

const render = (define: (stack: Stack) => DeployTaskProps): Record<string, any> => theTask(synthesize(define))[1];

const inline = (source: string) => ({ code: lambda.Code.fromInline(source) });

function aProject(stack: Stack, command: string, props: codebuild.ProjectProps = {}): codebuild.Project {
  const buildSpec = codebuild.BuildSpec.fromObject({ version: '0.2', phases: { build: { commands: [command] } } });
  return new codebuild.Project(stack, 'Project', { buildSpec, ...props });
}

function aStateMachine(stack: Stack, fn: lambda.IFunction, props: sfn.StateMachineProps = {}): sfn.StateMachine {
  const step = new tasks.LambdaInvoke(stack, 'Step', { lambdaFunction: fn, comment: props.comment });
  return new sfn.StateMachine(stack, 'Machine', { definitionBody: sfn.DefinitionBody.fromChainable(step), ...props });
}

function runStep(stack: Stack, step: sfn.IChainable): Job {
  const definitionBody = sfn.DefinitionBody.fromChainable(step);
  return Job.stateMachine(new sfn.StateMachine(stack, 'Outer', { definitionBody }));
}

describe('what makes the job run again', () => {
  type Define = (stack: Stack, value: string) => Job;
  const listProperties = (define: Define): string[] =>
    ['1', '2'].map((value) => JSON.stringify(render((stack) => ({ job: define(stack, value) }))));

  test.each<[string, Define]>([
    ["a function's code", (stack, value) => Job.lambdaFunction(aFunction(stack, 'Fn', inline(value)))],
    ["an alias's code", (stack, value) => Job.lambdaFunction(aFunction(stack, 'Fn', inline(value)).addAlias('live'))],
    ["a function's environment", (stack, A) => Job.lambdaFunction(aFunction(stack, 'Fn', { environment: { A } }))],
    ['a payload', (stack, value) => Job.lambdaFunction(aFunction(stack), { payload: { value } })],
    ['a buildspec', (stack, value) => Job.codeBuild(aProject(stack, value))],
    ['a definition', (stack, comment) => Job.stateMachine(aStateMachine(stack, aFunction(stack), { comment }))],
    [
      "the code of a state machine's function",
      (stack, value) => Job.stateMachine(aStateMachine(stack, aFunction(stack, 'Fn', inline(value)))),
    ],
    [
      "the image of a state machine's task",
      (stack, image) => runStep(stack, aRunTask(stack, new ec2.Vpc(stack, 'Vpc'), image)),
    ],
    [
      'a nested state machine',
      (stack, comment) => {
        const stateMachine = aStateMachine(stack, aFunction(stack), { comment });
        return runStep(stack, new tasks.StepFunctionsStartExecution(stack, 'Nested', { stateMachine }));
      },
    ],
    [
      'an L1 state machine',
      (stack, definitionString) => {
        const { ref } = new sfn.CfnStateMachine(stack, 'Machine', { roleArn: 'arn', definitionString });
        return Job.stateMachine(sfn.StateMachine.fromStateMachineArn(stack, 'Imported', ref));
      },
    ],
  ])('a change of %s reaches the resource', (_, define) => {
    expect(new Set(listProperties(define)).size).toBe(2);
  });

  test.each<[string, Define]>([
    ["a function's memory", (stack, value) => Job.lambdaFunction(aFunction(stack, 'Fn', { memorySize: 128 * +value }))],
    ["a project's description", (stack, description) => Job.codeBuild(aProject(stack, 'make', { description }))],
  ])('a change of %s does not', (_, define) => {
    expect(new Set(listProperties(define)).size).toBe(1);
  });

  test('a value in a definition that is only known at deployment counts, but the definition is not copied', () => {
    const { version } = render((stack) => {
      const comment = `A long text about ${new CfnParameter(stack, 'Release').valueAsString}`;
      return { job: Job.stateMachine(aStateMachine(stack, aFunction(stack), { comment })) };
    });

    expect(JSON.stringify(version)).toContain('{"Ref":"Release"}');
    expect(JSON.stringify(version)).not.toContain('A long text');
  });

  test('a task runs the revision of this deployment', () => {
    const { job } = render((stack) => ({ job: Job.ecsTask(aFargateTask(stack)) }));

    expect(job.taskDefinition).toEqual({ Ref: expect.stringMatching(/^Definition/) });
  });

  test('with EVERY_DEPLOYMENT, each synthesis differs', () => {
    const define = (stack: Stack) => ({ job: Job.lambdaFunction(aFunction(stack)), runs: Runs.EVERY_DEPLOYMENT });

    expect(render(define).rerunOn).not.toEqual(render(define).rerunOn);
  });

  test('with ONCE, a change of code sends no Update', () => {
    const define = (source: string) => (stack: Stack) => ({
      job: Job.lambdaFunction(aFunction(stack, 'Fn', inline(source))),
      runs: Runs.ONCE,
    });

    expect(render(define('1'))).toEqual(render(define('2')));
  });
});

test.each([
  [undefined, 3540, 3600],
  [Duration.hours(1), 3540, 3600],
  [Duration.minutes(2), 120, 180],
])('CloudFormation waits a minute longer than for the job: %s', (timeout, timeoutSeconds, ServiceTimeout) => {
  const properties = render((stack) => ({ job: Job.lambdaFunction(aFunction(stack)), timeout }));

  expect(properties).toMatchObject({ timeoutSeconds, ServiceTimeout });
});

test('tasks and calls share one function', () => {
  const stack = synthesize((own) => ({ job: Job.codeBuild(aProject(own, 'make')) }));
  new AwsCall(stack, 'Call', { onCreate: { service: 'STS', action: 'getCallerIdentity' }, resources: ['*'] });

  expect(theTask(stack)[1].ServiceToken).toEqual(theOne(stack, 'Custom::AwsCall')[1].ServiceToken);
});

test('an output is read from the resource that keeps it, with its declared type only', () => {
  const stack = aStack();
  const outputs = { 'schema.version': OutputType.NUMBER };
  const task = new DeployTask(stack, 'Task', { job: Job.lambdaFunction(aFunction(stack)), outputs });
  new CfnOutput(stack, 'Version', { value: String(task.getAttNumber('schema.version')) });

  const [keeper] = theOne(stack, 'Custom::AwsCallOutput');
  expect(stack.resolve(task.getAttNumber('schema.version'))).toEqual({ 'Fn::GetAtt': [keeper, 'schema.version'] });
  expect(stack.resolve(task.getAttString('schema.version'))).toEqual({ 'Fn::GetAtt': [keeper, 'schema.version'] });
  expect(() => task.getAttBoolean('schema.version')).toThrow(/Read it with getAttNumber or getAttString/);
  expect(() => task.getAttString('other')).toThrow(/not declared/);
});

describe('the network of a Fargate task', () => {
  const subnet = (name: string, subnetType: ec2.SubnetType) => ({ name, subnetType });
  const [open, isolated] = [subnet('Open', ec2.SubnetType.PUBLIC), subnet('Closed', ec2.SubnetType.PRIVATE_ISOLATED)];

  test.each<[string, ec2.VpcProps, Partial<EcsTaskJobOptions>, RegExp, string]>([
    ['private subnets come first', {}, {}, /Private/, 'DISABLED'],
    [
      'without a NAT gateway, it needs a public address',
      { subnetConfiguration: [open, isolated] },
      {},
      /Open/,
      'ENABLED',
    ],
    ['isolated subnets come last', { subnetConfiguration: [isolated] }, {}, /Closed/, 'DISABLED'],
    ['a public address needs a public subnet', {}, { assignPublicIp: true }, /Public/, 'ENABLED'],
    [
      'chosen subnets win',
      { subnetConfiguration: [open, isolated] },
      { vpcSubnets: { subnetGroupName: 'Closed' } },
      /Closed/,
      'DISABLED',
    ],
  ])('%s', (_, vpcProps, options, subnets, assignPublicIp) => {
    const { job } = render((stack) => ({ job: Job.ecsTask({ ...aFargateTask(stack, vpcProps), ...options }) }));

    expect(job.settings).toMatchObject({
      launchType: 'FARGATE',
      network: { subnets: [{ Ref: expect.stringMatching(subnets) }], assignPublicIp },
    });
  });
});

test('a task on instances uses the default capacity of its cluster, and has no network of its own', () => {
  const stack = synthesize((own) => {
    const taskDefinition = new ecs.Ec2TaskDefinition(own, 'OnInstances');
    taskDefinition.addContainer('app', { image: ecs.ContainerImage.fromRegistry('shop:1'), memoryLimitMiB: 128 });
    return { job: Job.ecsTask({ ...aFargateTask(own), taskDefinition }) };
  });

  expect(Object.keys(theTask(stack)[1].job.settings)).toEqual(['cluster']);
  expect(listTypes(stack)).not.toContain('AWS::EC2::SecurityGroup');
});

test('an imported task definition in bridge mode does not run on Fargate', () => {
  const { job } = render((stack) => {
    const taskDefinition = ecs.TaskDefinition.fromTaskDefinitionAttributes(stack, 'Imported', {
      taskDefinitionArn: stack.formatArn({ service: 'ecs', resource: 'task-definition/shop:7' }),
      networkMode: ecs.NetworkMode.BRIDGE,
      taskRole: iam.Role.fromRoleName(stack, 'Role', 'shop'),
    });
    return { job: Job.ecsTask({ ...aFargateTask(stack), taskDefinition, containerName: 'app' }) };
  });

  expect(Object.keys(job.settings)).toEqual(['cluster']);
});

describe('permissions', () => {
  const listActions = (stack: Stack): string[] =>
    listGranted(stack)
      .flatMap(({ Action }) => Action)
      .filter((action) => action !== 'cloudformation:DescribeStacks')
      .sort();
  const EXECUTIONS = ['DescribeExecution', 'ListExecutions', 'StartExecution', 'StopExecution'].map(
    (a) => `states:${a}`,
  );

  test('a task may pass both of its roles to ECS, also an execution role that the app adds later', () => {
    const stack = aStack();
    const { cluster } = aFargateTask(stack);
    const taskDefinition = new ecs.FargateTaskDefinition(stack, 'Late');
    taskDefinition.addContainer('app', { image: ecs.ContainerImage.fromRegistry('shop:1') });
    new DeployTask(stack, 'Task', { job: Job.ecsTask({ cluster, taskDefinition }) });
    taskDefinition.obtainExecutionRole();

    const statements = listGranted(stack);
    const pass = statements.find(({ Action }) => Action === 'iam:PassRole');
    expect(listActions(stack)).toEqual([
      'ecs:DescribeTasks',
      'ecs:ListTasks',
      'ecs:RunTask',
      'ecs:StopTask',
      'ecs:TagResource',
      'iam:PassRole',
    ]);
    expect(JSON.stringify(pass?.Resource)).toMatch(/LateExecutionRole.*LateTaskRole/);
    expect(pass?.Condition).toEqual({ StringEquals: { 'iam:PassedToService': 'ecs-tasks.amazonaws.com' } });
    for (const { Action, Condition } of statements.filter((one) => /^ecs:(?!Tag)/.test(one.Action))) {
      expect([Action, Object.keys(Condition.ArnEquals)]).toEqual([Action, ['ecs:cluster']]);
    }
  });

  test('the log can be read only if the reason is to show it', () => {
    const stack = synthesize((own) => ({ job: Job.ecsTask({ ...aFargateTask(own), logLinesInReason: 3 }) }));

    const read = listGranted(stack).find(({ Action }) => Action === 'logs:GetLogEvents');
    expect(JSON.stringify(read?.Resource)).toContain(':log-stream:shop/app/*');
  });

  test('only the state machine of a function job may invoke the function', () => {
    const stack = synthesize((own) => ({ job: Job.lambdaFunction(aFunction(own)) }));

    const [, { PolicyDocument }] = theOne(stack, 'AWS::IAM::Policy', /^TaskInvokerPolicy/);
    expect(listActions(stack)).toEqual(['lambda:GetFunctionConfiguration', ...EXECUTIONS]);
    expect(PolicyDocument.Statement).toMatchObject([{ Action: 'lambda:InvokeFunction' }]);
  });

  test('an encrypted state machine needs its key', () => {
    const stack = synthesize((own) => {
      const encryptionConfiguration = new sfn.CustomerManagedEncryptionConfiguration(new kms.Key(own, 'Key'));
      return { job: Job.stateMachine(aStateMachine(own, aFunction(own), { encryptionConfiguration })) };
    });

    expect(listActions(stack)).toEqual([
      'kms:Decrypt',
      'kms:GenerateDataKey',
      'lambda:GetFunctionConfiguration',
      ...EXECUTIONS,
    ]);
  });

  test('imported jobs need no more than their ARNs', () => {
    const stack = aStack();
    const arn = (service: string, resource: string): string => `arn:aws:${service}:eu-west-1:123456789012:${resource}`;
    const vpc = new ec2.Vpc(stack, 'Vpc', { restrictDefaultSecurityGroup: false });
    const jobs = [
      Job.lambdaFunction(lambda.Function.fromFunctionName(stack, 'Fn', 'migrate')),
      Job.codeBuild(codebuild.Project.fromProjectName(stack, 'Project', 'migrate')),
      Job.stateMachine(
        sfn.StateMachine.fromStateMachineArn(stack, 'Machine', arn('states', 'stateMachine:migrate:live')),
      ),
      Job.ecsTask({
        cluster: ecs.Cluster.fromClusterAttributes(stack, 'Cluster', { clusterName: 'shop', vpc }),
        taskDefinition: ecs.FargateTaskDefinition.fromFargateTaskDefinitionAttributes(stack, 'Definition', {
          taskDefinitionArn: arn('ecs', 'task-definition/shop'),
          executionRole: iam.Role.fromRoleName(stack, 'Role', 'pull'),
        }),
        containerName: 'app',
      }),
    ];
    jobs.forEach((job, index) => new DeployTask(stack, `Task${index}`, { job }));

    const granted = JSON.stringify(listGranted(stack));
    for (const part of [
      'project/migrate',
      'execution:migrate:DeployTask-*',
      'task-definition/shop:*',
      'stateMachine:migrate"',
      'role/pull',
    ]) {
      expect(granted).toContain(part);
    }
  });
});

describe('what cannot work fails at synthesis', () => {
  const job = (stack: Stack): Job => Job.lambdaFunction(aFunction(stack));
  const task = (options: Partial<EcsTaskJobOptions>) => (stack: Stack) => ({
    job: Job.ecsTask({ ...aFargateTask(stack), ...options }),
  });

  test.each<[(stack: Stack) => DeployTaskProps, RegExp]>([
    [() => ({}), /^Stack\/Task: DeployTask requires job or onDestroy/],
    [(stack) => ({ job: aFunction(stack) as never }), /job must be a Job, but it is Stack\/Fn/],
    [() => ({ job: Job.lambdaFunction('arn' as never) }), /must be a Lambda function, but it is "arn"/],
    [(stack) => ({ onDestroy: job(stack), runs: Runs.ONCE }), /runs requires job/],
    [(stack) => ({ job: job(stack), runs: Runs.EVERY_DEPLOYMENT, rerunOn: [1] }), /rerunOn has no effect/],
    [(stack) => ({ job: job(stack), timeout: Duration.hours(2) }), /timeout must be .* to 1 hour/],
    [(stack) => ({ job: job(stack), after: [stack] }), /cannot list Stack, which contains the task/],
    [
      (stack) => ({ job: Job.lambdaFunction(aFunction(stack), { payload: SecretValue.secretsManager('db') }) }),
      /secret/,
    ],
    [(stack) => ({ ...task({})(stack), outputs: { id: OutputType.STRING } }), /An ECS task has no outputs/],
    [task({ containerName: 'web' }), /has no container "web"/],
    [task({ logLinesInReason: 500 }), /from 1 to 20/],
    [(stack) => ({ job: Job.codeBuild(new codebuild.PipelineProject(stack, 'Project')) }), /only a pipeline/],
    [
      (stack) => ({
        job: Job.stateMachine(
          aStateMachine(stack, aFunction(stack), { stateMachineType: sfn.StateMachineType.EXPRESS }),
        ),
      }),
      /must be a Standard workflow/,
    ],
  ])('%#', (define, message) => {
    expect(captureMessage(() => getResources(synthesize(define)))).toMatch(message);
  });

  test('a job in another region', () => {
    const app = anApp();
    const [here, there] = ['eu-west-1', 'us-east-1'].map((region) => new Stack(app, region, { env: { region } }));

    expect(() => new DeployTask(here!, 'Task', { job: job(there!) })).toThrow(/must be in the task's region/);
  });
});
