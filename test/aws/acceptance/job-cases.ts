/** A `DeployTask` with each kind of job. The version is in the job's code, and each run writes it to a new object. */
import { writeFileSync } from 'node:fs';
import * as path from 'node:path';
import { CfnOutput, Duration, NestedStack, type Stack } from 'aws-cdk-lib';
import * as codebuild from 'aws-cdk-lib/aws-codebuild';
import * as ec2 from 'aws-cdk-lib/aws-ec2';
import * as ecs from 'aws-cdk-lib/aws-ecs';
import type { IGrantable } from 'aws-cdk-lib/aws-iam';
import type * as lambda from 'aws-cdk-lib/aws-lambda';
import { LogGroup } from 'aws-cdk-lib/aws-logs';
import * as sfn from 'aws-cdk-lib/aws-stepfunctions';
import { LambdaInvoke } from 'aws-cdk-lib/aws-stepfunctions-tasks';
import { type Case, OUTPUT, type Place, RUNS } from './case';
import { createFunction } from './function';
import { DeployTask, type DeployTaskProps, Job, OutputType, ProviderHandler } from 'cdk-custom-resource-kit';

interface JobCode {
  /** The expression for the object's content. By default, it is the version. */
  readonly content?: string;
  /** The statement that follows the write. */
  readonly ending?: string;
}

function renderCode(
  { bucket, prefix, version }: Place,
  { content = `'${version}'`, ending = '' }: JobCode = {},
): string {
  return `const s3 = new (require('@aws-sdk/client-s3').S3)();
exports.handler = async (event) => {
  const Key = '${prefix}' + require('node:crypto').randomUUID();
  await s3.putObject({ Bucket: '${bucket.bucketName}', Key, Body: ${content} });
  ${ending}
};`;
}

function renderCommand({ bucket, prefix, version }: Place): string {
  return `echo ${version} | aws s3 cp - s3://${bucket.bucketName}/${prefix}$(date +%s%N)`;
}

function grantWrite<Grantee extends IGrantable>(grantee: Grantee, { bucket, prefix }: Place): Grantee {
  bucket.grantPut(grantee, `${prefix}*`);
  return grantee;
}

function createJobFunction(stack: Stack, id: string, place: Place, code?: JobCode): lambda.Function {
  return grantWrite(createFunction(stack, id, renderCode(place, code)), place);
}

const timeout = Duration.minutes(10);

function declareTask(stack: Stack, job: Job, props: DeployTaskProps = {}): DeployTask {
  return new DeployTask(stack, 'Task', { job, timeout, ...props });
}

const CHEAP = { minutes: 7, cents: 0.2, expected: RUNS, emulatorLacks: 'destinations' } as const;

export const FUNCTION_JOB: Case = {
  id: 'job-function',
  ...CHEAP,
  define: (stack, place) => declareTask(stack, Job.lambdaFunction(createJobFunction(stack, 'Job', place))),
};

export const JOB_CASES: readonly Case[] = [
  FUNCTION_JOB,
  {
    id: 'job-failure',
    ...CHEAP,
    // A rollback would undo the deployment of most resources, but the run of a second job leaves its object.
    expected: {
      create: ['1', 'after 1'],
      update: ['1', '2', 'after 1', 'after 2'],
      rollback: ['1', '2', '3', 'after 1', 'after 2'],
      delete: ['1', '2', '3', 'after 1', 'after 2'],
    },
    // This stack has both kinds of state machines.
    logsStateMachines: true,
    failsWith: /The function failed: .*Column 3 does not exist/,
    define: (stack, place) => {
      const follower = createJobFunction(stack, 'Follower', place, { content: `'after ${place.version}'` });
      const waiting = new DeployTask(stack, 'Waiting', { job: Job.lambdaFunction(follower), timeout });
      const ending = place.version === '3' ? "throw new Error('Column 3 does not exist');" : '';
      return declareTask(stack, Job.lambdaFunction(createJobFunction(stack, 'Job', place, { ending })), {
        before: [waiting],
      });
    },
  },
  {
    id: 'job-handler',
    ...CHEAP,
    minutes: 10,
    // In a nested stack, a task has to recognize the rollback and the deletion of the root stack.
    expected: { ...RUNS, delete: ['1', '2', '3', 'destroyed 2'] },
    define: (stack, place) => {
      const nested = new NestedStack(stack, 'Nested');
      const entry = path.join(place.folder, 'job.cjs');
      writeFileSync(entry, renderCode(place));
      const handler = ProviderHandler.fromEntry(entry, { externalModules: ['@aws-sdk/*'] });
      const last = createJobFunction(nested, 'Last', place, { content: `'destroyed ${place.version}'` });
      return grantWrite(declareTask(nested, Job.fromHandler(handler), { onDestroy: Job.lambdaFunction(last) }), place);
    },
  },
  {
    id: 'job-state-machine',
    ...CHEAP,
    hasOutput: true,
    define: (stack, place) => {
      // Only the definition changes, so the version travels in the payload.
      const code = { content: 'event.version', ending: 'return event;' };
      const invoke = new LambdaInvoke(stack, 'Invoke', {
        lambdaFunction: createJobFunction(stack, 'Job', place, code),
        payload: sfn.TaskInput.fromObject({ version: place.version }),
      });
      const definitionBody = sfn.DefinitionBody.fromChainable(invoke);
      const job = Job.stateMachine(new sfn.StateMachine(stack, 'Machine', { definitionBody }));
      const task = declareTask(stack, job, { outputs: { 'Payload.version': OutputType.STRING } });
      new CfnOutput(stack, OUTPUT, { value: task.getAttString('Payload.version') });
      return task;
    },
  },
  {
    id: 'job-codebuild',
    // Three builds of a minute, at half a cent each: https://aws.amazon.com/codebuild/pricing/
    ...{ minutes: 10, cents: 2, expected: RUNS, emulatorLacks: 'containers' },
    define: (stack, place) => {
      const phases = { build: { commands: [renderCommand(place)] } };
      const project = new codebuild.Project(stack, 'Project', {
        buildSpec: codebuild.BuildSpec.fromObject({ version: '0.2', phases }),
        logging: { cloudWatch: { logGroup: new LogGroup(stack, 'Logs') } },
      });
      return declareTask(stack, Job.codeBuild(grantWrite(project, place)));
    },
  },
  {
    id: 'job-ecs',
    // Three of the smallest tasks, for a minute each, with a public address: https://aws.amazon.com/fargate/pricing/
    ...{ minutes: 15, cents: 0.5, expected: RUNS, emulatorLacks: 'containers' },
    define: (stack, place) => {
      const subnetType = ec2.SubnetType.PUBLIC;
      // A NAT gateway would cost more than all the rest.
      const vpc = new ec2.Vpc(stack, 'Vpc', { maxAzs: 1, subnetConfiguration: [{ name: 'Public', subnetType }] });
      const taskDefinition = new ecs.FargateTaskDefinition(stack, 'Definition');
      taskDefinition.addContainer('job', {
        image: ecs.ContainerImage.fromRegistry('amazon/aws-cli'),
        entryPoint: ['sh', '-c'],
        command: [renderCommand(place)],
      });
      grantWrite(taskDefinition.taskRole, place);
      const cluster = new ecs.Cluster(stack, 'Cluster', { vpc });
      return declareTask(
        stack,
        Job.ecsTask({ cluster, taskDefinition, vpcSubnets: { subnetType }, assignPublicIp: true }),
      );
    },
  },
];
