/** What jobs assume about ECS and Secrets Manager. */
import { randomUUID } from 'node:crypto';
import { ECS } from '@aws-sdk/client-ecs';
import { SecretsManager } from '@aws-sdk/client-secrets-manager';
import type { ProbeStack } from './probe';
import { type Answer, GAPS, type Question } from './question';
import { buildFunction, buildRoleAndLogs, trust } from './templates';

/** Far longer than the pause between the end of a deployment and the next call. */
const ROTATION_SECONDS = 60;

/** Changes the secret to `rotated`. Secrets Manager invokes it once for each step. */
const ROTATE = `const secrets = new (require('@aws-sdk/client-secrets-manager').SecretsManager)();
exports.handler = async ({ SecretId, ClientRequestToken, Step }) => {
  if (Step === 'createSecret')
    await secrets.putSecretValue({ SecretId, ClientRequestToken, SecretString: 'rotated', VersionStages: ['AWSPENDING'] });
  if (Step === 'setSecret') await new Promise((resolve) => setTimeout(resolve, ${ROTATION_SECONDS * 1000}));
  if (Step === 'finishSecret') {
    const { VersionId } = await secrets.getSecretValue({ SecretId });
    const move = { MoveToVersionId: ClientRequestToken, RemoveFromVersionId: VersionId };
    await secrets.updateSecretVersionStage({ SecretId, VersionStage: 'AWSCURRENT', ...move });
  }
};`;

export const SERVICE_QUESTIONS: readonly Question[] = [
  {
    id: 'declinedToken',
    question: 'ECS could not place a task. Does it decline the same clientToken again, once it can place one?',
    readings: { declined: 'yes', started: 'no: it starts the task' },
    // A request that is delivered twice could then run the job twice.
    refutedBy: ['started'],
    emulatorLacks: GAPS.containers,
    // One of the smallest instances, with its disk and a public address.
    minutes: 10,
    cents: 0.5,
    ask: repeatDeclinedToken,
  },
  {
    id: 'firstRotation',
    question: "Does CloudFormation complete a secret's rotation schedule only after the first rotation?",
    readings: { waits: 'yes', races: 'no: a job that depends on the schedule may read the old password' },
    // A task does not wait for a schedule by itself, and the manual does not advise that it should.
    refutedBy: [],
    emulatorLacks: GAPS.rotation,
    ask: async (stack) => {
      const { SecretId } = await stack.deployTemplate(buildRotatedSecret());
      const client = new SecretsManager();
      const isRotated = async () => (await client.getSecretValue({ SecretId })).SecretString === 'rotated';
      if (await isRotated()) return { did: 'completed the stack after the rotation', reading: 'waits' };
      await stack.account.waitFor('the rotation', async () => (await isRotated()) || undefined);
      return { did: 'completed the stack before the rotation', reading: 'races' };
    },
  },
];

/** The task needs an attribute that the cluster's only instance gets after the first attempt. */
async function repeatDeclinedToken(stack: ProbeStack): Promise<Answer> {
  const { account } = stack;
  const { Cluster: cluster, Definition: taskDefinition } = await stack.deployTemplate(buildCluster());
  const ecs = new ECS();
  const targetId = await account.waitFor('the instance to join the cluster', async () =>
    (await ecs.listContainerInstances({ cluster })).containerInstanceArns?.at(0),
  );
  const start = async (clientToken: string) => {
    const placementConstraints = [{ type: 'memberOf' as const, expression: 'attribute:ready == yes' }];
    const request = { cluster, taskDefinition, launchType: 'EC2' as const, placementConstraints, clientToken };
    return (await ecs.runTask(request)).tasks?.at(0)?.taskArn;
  };

  const token = randomUUID();
  if ((await start(token)) !== undefined) return { did: 'ignored the placement constraint' };
  const attribute = { name: 'ready', value: 'yes', targetType: 'container-instance' as const, targetId };
  await ecs.putAttributes({ cluster, attributes: [attribute] });
  const control = await account.waitFor('a task to start with a new token', async () => start(randomUUID()));
  const repeated = await start(token);

  // A cluster with active tasks or a registered instance cannot be deleted.
  await account.waitFor('the tasks to end', async () => {
    const { tasks = [] } = await ecs.describeTasks({ cluster, tasks: [control, repeated ?? []].flat() });
    return tasks.every(({ lastStatus }) => lastStatus === 'STOPPED') || undefined;
  });
  await ecs.deregisterContainerInstance({ cluster, containerInstance: targetId, force: true });
  if (repeated !== undefined) return { did: 'started a task for the repeated token', reading: 'started' };
  return { did: 'started a task only for a new token', reading: 'declined' };
}

/** The instance reaches ECS through a public address. The VPC's default security group lets nothing in from outside. */
function buildCluster() {
  const build = (type: string, Properties: object = {}, DependsOn?: readonly string[]) => ({
    Type: `AWS::${type}`,
    Properties,
    DependsOn,
  });
  const [VpcId, SubnetId, RouteTableId, gateway] = ['Vpc', 'Subnet', 'Routes', 'Gateway'].map((Ref) => ({ Ref }));
  const [CidrBlock, AvailabilityZone] = ['10.0.0.0/24', { 'Fn::Select': [0, { 'Fn::GetAZs': '' }] }];
  const policy = 'arn:${AWS::Partition}:iam::aws:policy/service-role/AmazonEC2ContainerServiceforEC2Role';
  const instance = {
    ImageId: { Ref: 'Image' },
    InstanceType: 't3.micro',
    IamInstanceProfile: { Ref: 'Profile' },
    SubnetId,
    UserData: { 'Fn::Base64': { 'Fn::Sub': '#!/bin/sh\necho ECS_CLUSTER=${Cluster} >>/etc/ecs/ecs.config\n' } },
  };
  const container = { Name: 'job', Image: 'public.ecr.aws/docker/library/busybox', Command: ['true'], Memory: 32 };
  const Default = '/aws/service/ecs/optimized-ami/amazon-linux-2023/recommended/image_id';
  return {
    Parameters: { Image: { Type: 'AWS::SSM::Parameter::Value<AWS::EC2::Image::Id>', Default } },
    Resources: {
      Vpc: build('EC2::VPC', { CidrBlock }),
      Subnet: build('EC2::Subnet', { VpcId, CidrBlock, AvailabilityZone, MapPublicIpOnLaunch: true }),
      Gateway: build('EC2::InternetGateway'),
      Attachment: build('EC2::VPCGatewayAttachment', { VpcId, InternetGatewayId: gateway }),
      Routes: build('EC2::RouteTable', { VpcId }),
      Route: build('EC2::Route', { RouteTableId, DestinationCidrBlock: '0.0.0.0/0', GatewayId: gateway }, [
        'Attachment',
      ]),
      Association: build('EC2::SubnetRouteTableAssociation', { SubnetId, RouteTableId }),
      Role: build('IAM::Role', {
        AssumeRolePolicyDocument: trust('ec2.amazonaws.com'),
        ManagedPolicyArns: [{ 'Fn::Sub': policy }],
      }),
      Profile: build('IAM::InstanceProfile', { Roles: [{ Ref: 'Role' }] }),
      Instance: build('EC2::Instance', instance, ['Route', 'Association']),
      Cluster: build('ECS::Cluster'),
      Definition: build('ECS::TaskDefinition', { ContainerDefinitions: [container] }),
    },
    Outputs: { Cluster: { Value: { Ref: 'Cluster' } }, Definition: { Value: { Ref: 'Definition' } } },
  };
}

function buildRotatedSecret() {
  const [SecretId, RotationLambdaARN] = [{ Ref: 'Secret' }, { 'Fn::GetAtt': ['Function', 'Arn'] }];
  const actions = ['GetSecretValue', 'PutSecretValue', 'UpdateSecretVersionStage'];
  const invoker = { Principal: 'secretsmanager.amazonaws.com', SourceAccount: { Ref: 'AWS::AccountId' } };
  return {
    Resources: {
      Secret: { Type: 'AWS::SecretsManager::Secret', Properties: { GenerateSecretString: {} } },
      ...buildRoleAndLogs({ Action: actions.map((action) => `secretsmanager:${action}`), Resource: SecretId }),
      Function: buildFunction({ Code: { ZipFile: ROTATE }, Timeout: ROTATION_SECONDS + 30 }),
      Permission: {
        Type: 'AWS::Lambda::Permission',
        Properties: { Action: 'lambda:InvokeFunction', FunctionName: { Ref: 'Function' }, ...invoker },
      },
      Schedule: {
        Type: 'AWS::SecretsManager::RotationSchedule',
        DependsOn: 'Permission',
        Properties: { SecretId, RotationLambdaARN, RotationRules: { AutomaticallyAfterDays: 30 } },
      },
    },
    Outputs: { SecretId: { Value: SecretId } },
  };
}
