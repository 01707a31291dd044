import { Stack, Stage } from 'aws-cdk-lib';
import * as ec2 from 'aws-cdk-lib/aws-ec2';
import * as ecs from 'aws-cdk-lib/aws-ecs';
import * as lambda from 'aws-cdk-lib/aws-lambda';
import { EcsFargateLaunchTarget, EcsRunTask } from 'aws-cdk-lib/aws-stepfunctions-tasks';
import type { Construct } from 'constructs';
import { toRecord } from '../../../lambda/shared/values';
import { getResources, theOne } from '../support';

export function aFunction(scope: Construct, id = 'Fn', props: Partial<lambda.FunctionProps> = {}): lambda.Function {
  const code = lambda.Code.fromInline('exports.handler = async () => 1');
  return new lambda.Function(scope, id, {
    runtime: lambda.Runtime.NODEJS_22_X,
    handler: 'index.handler',
    code,
    ...props,
  });
}

export function aFargateTask(stack: Stack, vpcProps: ec2.VpcProps = {}) {
  const vpc = new ec2.Vpc(stack, 'Vpc', { maxAzs: 1, restrictDefaultSecurityGroup: false, ...vpcProps });
  const cluster = new ecs.Cluster(stack, 'Cluster', { vpc });
  const taskDefinition = new ecs.FargateTaskDefinition(stack, 'Definition');
  taskDefinition.addContainer('app', {
    image: ecs.ContainerImage.fromRegistry('shop:1'),
    logging: ecs.LogDrivers.awsLogs({ streamPrefix: 'shop' }),
  });
  return { cluster, taskDefinition };
}

/** A step of a state machine that runs this image. */
export function aRunTask(stack: Stack, vpc: ec2.IVpc, image: string): EcsRunTask {
  const taskDefinition = new ecs.FargateTaskDefinition(stack, 'Definition');
  taskDefinition.addContainer('app', { image: ecs.ContainerImage.fromRegistry(image) });
  const cluster = new ecs.Cluster(stack, 'Cluster', { vpc });
  return new EcsRunTask(stack, 'Run', { cluster, taskDefinition, launchTarget: new EcsFargateLaunchTarget() });
}

/** The logical ID and the properties of the task with this construct ID. */
export function theTask(stack: Stack, id = 'Task'): [string, Record<string, any>] {
  return theOne(stack, 'Custom::DeployTask', new RegExp(`^${id}[0-9A-F]{8}$`));
}

/** The statements that the tasks have granted to their function. */
export function listGranted(stack: Stack): Record<string, any>[] {
  return Object.entries(getResources(stack))
    .filter(([id]) => id.startsWith('ResourceProviderAwsCallRights'))
    .flatMap(([, { Properties }]) => toRecord(Properties.PolicyDocument).Statement)
    .map(toRecord);
}

/** Synthesizes the task's app, and returns the warnings of this library about the task. */
export function listWarnings(task: Construct): string[] {
  Stage.of(task)?.synth();
  return task.node.metadata
    .filter(({ type, data }) => type === 'aws:cdk:warning' && String(data).includes('cdk-custom-resource-kit:'))
    .map(({ data }) => String(data));
}
