/** The job that runs a task in Amazon ECS. */
import { Annotations, ArnFormat, Stack } from 'aws-cdk-lib';
import * as ec2 from 'aws-cdk-lib/aws-ec2';
import * as ecs from 'aws-cdk-lib/aws-ecs';
import * as iam from 'aws-cdk-lib/aws-iam';
import { Construct, IDependable } from 'constructs';
import { BoundJob, checkTarget, JobScope } from './bound-job';
import { checkForeignRevision, hashForeignRevision } from './other-stacks';
import { listEssentialSidecars, warnOfContainers } from './warnings';
import { checkWholeNumber, misuse, spellName } from '../../private/checks';
import { whenComplete } from '../../private/when-complete';
import { createWildcardStatement, explainWildcards } from '../../provider/permissions/permissions';
import { SentLog, SentNetwork } from '../../wire/deploy-task';
import { EcsTaskJobOptions } from '../job-options';

export function bindContainer(where: JobScope, options: EcsTaskJobOptions): BoundJob {
  const { cluster, taskDefinition, command, environment, capacityProviderStrategies, platformVersion } = options;
  checkTarget(where, cluster, { name: 'cluster', member: 'clusterArn', allowed: 'an ECS cluster' });
  const definition = { name: 'taskDefinition', member: 'taskDefinitionArn', allowed: 'a task definition' };
  checkTarget(where, taskDefinition, definition);
  if (!runsOnFargate(taskDefinition)) rejectOptions(where, options, ['assignPublicIp', 'platformVersion'], 'Fargate');

  const { name, container } = chooseContainer(where, options);
  const log = findLog(where, container, options);
  const network = chooseNetwork(where, options);
  const settings = {
    cluster: cluster.clusterArn,
    launchType: capacityProviderStrategies === undefined ? chooseLaunchType(taskDefinition) : undefined,
    capacityProviderStrategy: capacityProviderStrategies,
    platformVersion,
    network: network?.sent,
    log,
  };

  // The ARN has the revision, and each change of a task definition creates a new one.
  const { taskDefinitionArn } = taskDefinition;
  checkForeignRevision(where.task, taskDefinitionArn);
  whenComplete(where.task, () => warnOfContainers(where, taskDefinition, name));

  return {
    sent: { kind: 'container', taskDefinition: taskDefinitionArn, container: name, command, environment, settings },
    listHints: () => ({
      definitionHash: hashForeignRevision(where.task, taskDefinitionArn),
      essentialSidecars: listEssentialSidecars(taskDefinition, name).map(({ Name }) => String(Name)),
    }),
    securityGroups: network?.securityGroups,
    listStatements: () => [...allowTasks(where, options), ...allowLog(where, name, log)],
    listNeeds: () => [
      {
        constructs: [taskDefinition, cluster, network?.connectivity],
        roles: listRoles(taskDefinition),
        securityGroups: network?.securityGroups ?? cluster.connections.securityGroups,
      },
    ],
  };
}

function rejectOptions(
  { task, prop }: JobScope,
  options: EcsTaskJobOptions,
  names: readonly (keyof EcsTaskJobOptions)[],
  required: string,
): void {
  const name = names.find((option) => options[option] !== undefined);
  if (name === undefined) return;
  throw misuse(task, `${prop}.${spellName(name)} requires a task definition for ${required}. Remove the option.`);
}

interface ChosenContainer {
  readonly name: string;
  /** Undefined if the task definition is imported. */
  readonly container?: ecs.ContainerDefinition;
}

function chooseContainer({ task, prop }: JobScope, options: EcsTaskJobOptions): ChosenContainer {
  const { taskDefinition, containerName } = options;
  const option = `${prop}.${spellName('containerName')}`;
  if (!(taskDefinition instanceof ecs.TaskDefinition)) {
    if (containerName !== undefined) return { name: containerName };
    throw misuse(task, `${option} is required for an imported task definition. Name the container that does the work.`);
  }

  const container =
    containerName === undefined ? taskDefinition.defaultContainer : taskDefinition.findContainer(containerName);
  if (container === undefined) {
    const wanted = containerName === undefined ? 'essential container' : `container "${containerName}"`;
    throw misuse(task, `${taskDefinition.node.path} has no ${wanted}. Add it before you create the task.`);
  }

  if (container.essential) return { name: container.containerName, container };
  throw misuse(
    task,
    `${option} must be an essential container, because the task would not stop when "${containerName}" exits. ` +
      'Give the job its own task definition.',
  );
}

/** `TaskDefinition.fromTaskDefinitionAttributes` claims to be compatible with Fargate, whatever its network mode. */
function runsOnFargate(taskDefinition: ecs.ITaskDefinition): boolean {
  const { AWS_VPC } = ecs.NetworkMode;
  return taskDefinition.isFargateCompatible && (findNetworkMode(taskDefinition) ?? AWS_VPC) === AWS_VPC;
}

function findNetworkMode(taskDefinition: ecs.ITaskDefinition): ecs.NetworkMode | undefined {
  return readIfKnown(() => taskDefinition.networkMode);
}

/** An imported task definition throws for an attribute that was not passed to it. */
function readIfKnown<T>(read: () => T): T | undefined {
  try {
    return read();
  } catch {
    return undefined;
  }
}

/** Without a launch type, ECS uses the cluster's default capacity providers, or else its instances. */
function chooseLaunchType(taskDefinition: ecs.ITaskDefinition): 'FARGATE' | 'EXTERNAL' | undefined {
  if (runsOnFargate(taskDefinition)) return 'FARGATE';
  return taskDefinition.isExternalCompatible && !taskDefinition.isEc2Compatible ? 'EXTERNAL' : undefined;
}

function findLog(
  { task, prop }: JobScope,
  container: ecs.ContainerDefinition | undefined,
  { logLinesInReason: lines }: EcsTaskJobOptions,
): SentLog | undefined {
  const name = `${prop}.${spellName('logLinesInReason')}`;
  checkWholeNumber(task, lines, { name, min: 1, max: 20, fix: 'A reason has little room, and links to the log' });
  const { logDriver, options = {} } = container?.logDriverConfig ?? {};
  const { 'awslogs-group': group, 'awslogs-stream-prefix': streamPrefix, 'awslogs-region': region } = options;
  if (logDriver === 'awslogs' && group && streamPrefix && region) return { group, streamPrefix, region, lines };
  if (lines === undefined) return undefined;
  throw misuse(task, `${name} requires a container of this app that uses the awslogs driver. Set its logging.`);
}

interface Network {
  readonly sent: SentNetwork;
  readonly securityGroups: readonly ec2.ISecurityGroup[];
  /** The routes that the task needs to pull its image. */
  readonly connectivity: IDependable;
}

function chooseNetwork(where: JobScope, options: EcsTaskJobOptions): Network | undefined {
  const { cluster, taskDefinition } = options;
  const isFargate = runsOnFargate(taskDefinition);
  if (!isFargate && findNetworkMode(taskDefinition) !== ecs.NetworkMode.AWS_VPC) {
    rejectOptions(where, options, ['vpcSubnets', 'securityGroups'], 'the awsvpc network mode');
    return undefined;
  }

  const { vpc } = cluster;
  // The CDK's own default prefers isolated subnets to public ones, although a task cannot pull its image there.
  const needsPublic = isFargate && vpc.privateSubnets.length === 0 && vpc.publicSubnets.length > 0;
  const byDefault = (options.assignPublicIp ?? needsPublic) ? { subnetType: ec2.SubnetType.PUBLIC } : {};
  const subnets = vpc.selectSubnets(options.vpcSubnets ?? byDefault);
  const { assignPublicIp = isFargate && subnets.hasPublic, securityGroups = [createSecurityGroup(where, vpc)] } =
    options;

  return {
    sent: {
      subnets: subnets.subnetIds,
      securityGroups: securityGroups.map(({ securityGroupId }) => securityGroupId),
      assignPublicIp: assignPublicIp ? 'ENABLED' : 'DISABLED',
    },
    securityGroups,
    connectivity: subnets.internetConnectivityEstablished,
  };
}

function createSecurityGroup({ task, idPrefix }: JobScope, vpc: ec2.IVpc): ec2.SecurityGroup {
  const group = new ec2.SecurityGroup(task, `${idPrefix}SecurityGroup`, { vpc });
  // `connections.allowTo` would recommend a prop of this group, which the app cannot set. Older versions of
  // aws-cdk-lib accept the acknowledgement only from a scope above the group.
  Annotations.of(task).acknowledgeWarning('@aws-cdk/aws-ec2:ipv4IgnoreEgressRule');
  return group;
}

function listRoles(taskDefinition: ecs.ITaskDefinition): iam.IRole[] {
  return (['taskRole', 'executionRole'] as const).flatMap((name) => readIfKnown(() => taskDefinition[name]) ?? []);
}

/** @see https://docs.aws.amazon.com/service-authorization/latest/reference/list_amazonelasticcontainerservice.html */
function allowTasks({ task, prop }: JobScope, { cluster, taskDefinition }: EcsTaskJobOptions): iam.PolicyStatement[] {
  const conditions = { ArnEquals: { 'ecs:cluster': cluster.clusterArn } };
  const roles = listRoles(taskDefinition).map(({ roleArn }) => roleArn);
  if (roles.length === 0) {
    throw misuse(
      task,
      `${prop} needs permission to pass the roles of ${taskDefinition.node.path}, which are unknown. Import it with ` +
        'its task role and its execution role.',
    );
  }

  return [
    explainWildcards(task, 'each image is a new revision, and a new policy for it would take time to propagate', {
      actions: ['ecs:RunTask'],
      resources: [formatRevisions(task, taskDefinition)],
      conditions,
    }),
    createWildcardStatement('the ID of a task is chosen at deployment, so a condition names the cluster', {
      actions: ['ecs:DescribeTasks', 'ecs:ListTasks', 'ecs:StopTask'],
      conditions,
    }),
    // https://docs.aws.amazon.com/AmazonECS/latest/developerguide/supported-iam-actions-tagging.html
    explainWildcards(task, 'the ID of a task is chosen at deployment, so a condition allows only tags at its start', {
      actions: ['ecs:TagResource'],
      resources: [Stack.of(task).formatArn({ service: 'ecs', resource: 'task', resourceName: '*' })],
      conditions: { StringEquals: { 'ecs:CreateAction': 'RunTask' } },
    }),
    new iam.PolicyStatement({
      actions: ['iam:PassRole'],
      resources: roles,
      conditions: { StringEquals: { 'iam:PassedToService': 'ecs-tasks.amazonaws.com' } },
    }),
  ];
}

/** IAM is asked about the ARN of a revision, also if the task is started by its family. */
function formatRevisions(task: Construct, taskDefinition: ecs.ITaskDefinition): string {
  if (taskDefinition instanceof ecs.TaskDefinition) {
    const resourceName = `${taskDefinition.family}:*`;
    return Stack.of(task).formatArn({ service: 'ecs', resource: 'task-definition', resourceName });
  }
  const { taskDefinitionArn: arn } = taskDefinition;
  return /task-definition\/[\w-]+$/.test(arn) ? `${arn}:*` : arn;
}

function allowLog({ task }: JobScope, container: string, log: SentLog | undefined): iam.PolicyStatement[] {
  if (log?.lines === undefined) return [];

  const streams = Stack.of(task).formatArn({
    service: 'logs',
    region: log.region,
    resource: 'log-group',
    resourceName: `${log.group}:log-stream:${log.streamPrefix}/${container}/*`,
    arnFormat: ArnFormat.COLON_RESOURCE_NAME,
  });
  const why = "a log stream is named after the task's ID";
  return [explainWildcards(task, why, { actions: ['logs:GetLogEvents'], resources: [streams] })];
}
