/** `DeployTask`s: one for each kind of job. */
import { App, CfnOutput, CfnResource, Duration, Stack } from 'aws-cdk-lib';
import * as codebuild from 'aws-cdk-lib/aws-codebuild';
import * as ec2 from 'aws-cdk-lib/aws-ec2';
import * as ecs from 'aws-cdk-lib/aws-ecs';
import * as lambda from 'aws-cdk-lib/aws-lambda';
import * as sfn from 'aws-cdk-lib/aws-stepfunctions';
import { LambdaInvoke } from 'aws-cdk-lib/aws-stepfunctions-tasks';
import { DeployTask, Job, OutputType, Runs, type DeployTaskProps } from 'cdk-custom-resource-kit';

export interface Variation {
  readonly last?: string;
  readonly minutes?: number;
  readonly release?: string;
}

/** Reports each run to the server in play.ts. */
const CODE = `exports.handler = async (event) => {
  await fetch(process.env.AWS_ENDPOINT_URL, { method: 'POST', headers: { 'x-amz-target': 'Invoke' }, body: '{}' });
  return event;
};`;

export function synth(outdir: string, { last: lastName = 'one', minutes = 60, release = 'v1' }: Variation): string {
  const app = new App({ outdir, stackTraces: false });
  const stack = new Stack(app, 'Released');
  const code = lambda.Code.fromInline(CODE);
  const fn = new lambda.Function(stack, 'Fn', { code, handler: 'index.handler', runtime: lambda.Runtime.NODEJS_22_X });
  const definitionBody = sfn.DefinitionBody.fromChainable(new LambdaInvoke(stack, 'Step', { lambdaFunction: fn }));
  const buildSpec = codebuild.BuildSpec.fromObject({ version: '0.2' });
  const vpc = ec2.Vpc.fromVpcAttributes(stack, 'Vpc', {
    vpcId: 'vpc-1',
    availabilityZones: ['a'],
    privateSubnetIds: ['subnet-1'],
    privateSubnetRouteTableIds: ['rtb-1'],
  });
  const cluster = new ecs.Cluster(stack, 'Cluster', { vpc });
  const taskDefinition = new ecs.FargateTaskDefinition(stack, 'Definition');
  for (const name of ['app', 'proxy']) {
    taskDefinition.addContainer(name, { image: ecs.ContainerImage.fromRegistry(name) });
  }

  const declare = (id: string, props: DeployTaskProps): DeployTask =>
    new DeployTask(stack, id, { timeout: Duration.minutes(minutes), ...props });
  const job = Job.lambdaFunction(fn, { payload: { release } });
  const tasks = [
    declare('Function', { job, onDestroy: job, outputs: { release: OutputType.STRING } }),
    declare('Once', { job: Job.lambdaFunction(fn, { payload: JSON.stringify({ release }) }), runs: Runs.ONCE }),
    declare('Workflow', {
      job: Job.stateMachine(new sfn.StateMachine(stack, 'Machine', { definitionBody }), { input: { release } }),
      outputs: { 'Payload.release': OutputType.STRING },
    }),
    declare('Container', { job: Job.ecsTask({ cluster, taskDefinition, command: [release] }), runOnRollback: true }),
    declare('Build', {
      job: Job.codeBuild(new codebuild.Project(stack, 'Project', { buildSpec })),
      rerunOn: [release],
    }),
  ];
  new CfnOutput(stack, 'Function output', { value: tasks[0]?.getAttString('release') ?? '' });
  new CfnOutput(stack, 'Workflow output', { value: tasks[2]?.getAttString('Payload.release') ?? '' });
  const last = new CfnResource(stack, 'Last', { type: 'AWS::SNS::Topic', properties: { DisplayName: lastName } });
  last.node.addDependency(...tasks);
  return app.synth().directory;
}
