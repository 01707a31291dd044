/** A stack with a `DeployTask` of each kind. */
import { App, CfnOutput, CfnResource, Duration, Stack } from 'aws-cdk-lib';
import * as codebuild from 'aws-cdk-lib/aws-codebuild';
import * as ec2 from 'aws-cdk-lib/aws-ec2';
import * as ecs from 'aws-cdk-lib/aws-ecs';
import * as lambda from 'aws-cdk-lib/aws-lambda';
import * as sfn from 'aws-cdk-lib/aws-stepfunctions';
import { DeployTask, Job, OutputType } from '../../../../src';

/** What a job does. It is the job's input. */
export type Mode = 'succeed' | 'fail' | 'hang' | 'destroy';

export interface Release {
  /** Is in the code, the definition, the image and the buildspec. */
  readonly version: string;
  readonly mode?: Mode;
  /** Adds a resource that waits for all tasks. */
  readonly hasSibling?: boolean;
}

export function defineJobs(app: App, { version, mode = 'succeed', hasSibling }: Release): void {
  const stack = new Stack(app, 'Jobs');
  const kinds = {
    Function: defineFunction(stack, version),
    StateMachine: defineStateMachine(stack, version),
    Container: defineContainer(stack, version),
    Build: defineBuild(stack, version),
  };
  const tasks = Object.entries(kinds).map(([id, toJob]) => {
    const hasOutputs = id === 'Function' || id === 'StateMachine';
    const task = new DeployTask(stack, id, {
      job: toJob(mode),
      onDestroy: toJob('destroy'),
      timeout: mode === 'hang' ? Duration.seconds(2) : undefined,
      outputs: hasOutputs ? { version: OutputType.STRING } : undefined,
    });
    if (hasOutputs) new CfnOutput(stack, `${id}Version`, { value: task.getAttString('version') });
    // The test creates these state machines in the emulator, under the same name.
    for (const part of task.node.findAll().filter((one) => one instanceof sfn.CfnStateMachine)) {
      part.stateMachineName = `${id}${part.node.scope?.node.id}`;
    }
    return task;
  });
  if (hasSibling) new CfnResource(stack, 'Sibling', { type: 'AWS::SNS::Topic' }).node.addDependency(...tasks);
}

function defineFunction(stack: Stack, version: string): (mode: Mode) => Job {
  const code = lambda.Code.fromInline(`exports.handler = async ({ mode }) => {
    if (mode === 'fail') throw new Error('no such table');
    if (mode === 'hang') await new Promise((resolve) => setTimeout(resolve, 60_000));
    return { version: '${version}' };
  };`);
  const [runtime, timeout] = [lambda.Runtime.NODEJS_22_X, Duration.seconds(90)];
  const fn = new lambda.Function(stack, 'Seed', {
    functionName: 'Seed',
    code,
    handler: 'index.handler',
    runtime,
    timeout,
  });
  return (mode) => Job.lambdaFunction(fn, { payload: { mode } });
}

function defineStateMachine(stack: Stack, version: string): (mode: Mode) => Job {
  // With any other condition, local/ would make the task a stand-in.
  const isMode = (mode: Mode) => sfn.Condition.isPresent(`$.${mode}`);
  const choice = new sfn.Choice(stack, 'Mode')
    .when(isMode('fail'), new sfn.Fail(stack, 'Fail', { error: 'Import.Empty', cause: 'No rows' }))
    .when(isMode('hang'), new sfn.Wait(stack, 'Hang', { time: sfn.WaitTime.duration(Duration.minutes(20)) }))
    .otherwise(new sfn.Pass(stack, 'Succeed', { result: sfn.Result.fromObject({ version }) }));
  const definitionBody = sfn.DefinitionBody.fromChainable(choice);
  const stateMachine = new sfn.StateMachine(stack, 'Import', { stateMachineName: 'Import', definitionBody });
  return (mode) => Job.stateMachine(stateMachine, { input: { [mode]: true } });
}

function defineContainer(stack: Stack, version: string): (mode: Mode) => Job {
  const vpc = ec2.Vpc.fromVpcAttributes(stack, 'Vpc', {
    vpcId: 'vpc-00000001',
    availabilityZones: ['us-east-1a'],
    privateSubnetIds: ['subnet-00000001'],
    privateSubnetRouteTableIds: ['rtb-00000001'],
  });
  const cluster = new ecs.Cluster(stack, 'Cluster', { vpc });
  const taskDefinition = new ecs.FargateTaskDefinition(stack, 'Definition');
  const image = ecs.ContainerImage.fromRegistry(`shop.invalid/app:${version}`);
  taskDefinition.addContainer('app', { image, logging: ecs.LogDrivers.awsLogs({ streamPrefix: 'web' }) });
  return (mode) => Job.ecsTask({ cluster, taskDefinition, command: [mode], logLinesInReason: 1 });
}

function defineBuild(stack: Stack, version: string): (mode: Mode) => Job {
  const buildSpec = codebuild.BuildSpec.fromObject({
    version: '0.2',
    phases: { build: { commands: [`echo ${version}`] } },
  });
  const project = new codebuild.Project(stack, 'Site', { buildSpec });
  return (mode) => Job.codeBuild(project, { environment: { MODE: mode } });
}
