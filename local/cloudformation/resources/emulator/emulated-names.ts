/**
 * Looks up the name that a template gives to a resource. Emulators often adopt an existing resource where AWS would
 * fail, and then delete it with the stack: moto 5.2 does so for queues and secrets, and ministack 1.5 also for tables.
 */
import { Emulator } from './emulator';
import { isList, ValueObject } from '../../template/value';

interface LookUp {
  /** The property that holds the name. */
  readonly property: string;
  /** @returns the body of the emulator's response */
  ask(emulator: Emulator, region: string, name: string, properties: ValueObject): Promise<string>;
}

type ToInput = (name: string, properties: ValueObject) => object;

const json = (property: string, service: string, target: string, toInput: ToInput): LookUp => ({
  property,
  ask: async (emulator, region, name, properties) =>
    JSON.stringify((await emulator.ask(service, region, target, toInput(name, properties))) ?? ''),
});

const query = (property: string, service: string, Version: string, Action: string, parameter?: string): LookUp => ({
  property,
  ask: async (emulator, region, name) =>
    emulator.query(service, region, { Action, Version, ...(parameter && { [parameter]: name }) }),
});

const ERROR = /"__type"|<Errors?>/;

const iam = (kind: string): LookUp => query(`${kind}Name`, 'iam', '2010-05-08', `Get${kind}`, `${kind}Name`);

const LOOK_UPS: Readonly<Partial<Record<string, LookUp>>> = {
  'AWS::CloudWatch::Alarm': query('AlarmName', 'monitoring', '2010-08-01', 'DescribeAlarms', 'AlarmNames.member.1'),
  'AWS::CloudWatch::Dashboard': query('DashboardName', 'monitoring', '2010-08-01', 'GetDashboard', 'DashboardName'),
  'AWS::DynamoDB::GlobalTable': json('TableName', 'dynamodb', 'DynamoDB_20120810.DescribeTable', (TableName) => ({
    TableName,
  })),
  'AWS::DynamoDB::Table': json('TableName', 'dynamodb', 'DynamoDB_20120810.DescribeTable', (TableName) => ({
    TableName,
  })),
  'AWS::EC2::KeyPair': query('KeyName', 'ec2', '2016-11-15', 'DescribeKeyPairs', 'KeyName.1'),
  'AWS::ECR::Repository': json(
    'RepositoryName',
    'ecr',
    'AmazonEC2ContainerRegistry_V20150921.DescribeRepositories',
    (name) => ({ repositoryNames: [name] }),
  ),
  'AWS::ECS::Cluster': {
    property: 'ClusterName',
    // A missing cluster is among the failures, and a deleted one stays for a while as INACTIVE.
    ask: async (emulator, region, name) => {
      const target = 'AmazonEC2ContainerServiceV20141113.DescribeClusters';
      const response = JSON.stringify(await emulator.ask('ecs', region, target, { clusters: [name] }));
      return /"ACTIVE"/.test(response) ? response : '';
    },
  },
  'AWS::Events::EventBus': json('Name', 'events', 'AWSEvents.DescribeEventBus', (Name) => ({ Name })),
  'AWS::Events::Rule': json('Name', 'events', 'AWSEvents.DescribeRule', (Name, { EventBusName }) => ({
    Name,
    EventBusName,
  })),
  'AWS::IAM::Group': iam('Group'),
  'AWS::IAM::ManagedPolicy': {
    property: 'ManagedPolicyName',
    ask: async (emulator, region) =>
      emulator.query('iam', region, {
        Action: 'ListPolicies',
        Version: '2010-05-08',
        Scope: 'Local',
        MaxItems: '1000',
      }),
  },
  'AWS::IAM::Policy': {
    property: 'PolicyName',
    // The CDK attaches such a policy to an imported role, too.
    ask: async (emulator, region, _name, { Roles = [] }) => {
      const list = async (role: unknown): Promise<string> =>
        emulator.query('iam', region, { Action: 'ListRolePolicies', Version: '2010-05-08', RoleName: String(role) });
      const responses = await Promise.all((isList(Roles) ? Roles : []).map(list));
      return responses.filter((response) => !ERROR.test(response)).join();
    },
  },
  'AWS::IAM::Role': iam('Role'),
  'AWS::IAM::User': iam('User'),
  'AWS::Kinesis::Stream': json('Name', 'kinesis', 'Kinesis_20131202.DescribeStreamSummary', (StreamName) => ({
    StreamName,
  })),
  'AWS::KMS::Alias': json('AliasName', 'kms', 'TrentService.ListAliases', () => ({})),
  'AWS::Logs::LogGroup': json('LogGroupName', 'logs', 'Logs_20140328.DescribeLogGroups', (logGroupNamePrefix) => ({
    logGroupNamePrefix,
  })),
  'AWS::Logs::ResourcePolicy': json('PolicyName', 'logs', 'Logs_20140328.DescribeResourcePolicies', () => ({})),
  'AWS::S3::Bucket': {
    property: 'BucketName',
    ask: async (emulator, region, name) => emulator.callS3('GET', region, `${name}?max-keys=1`),
  },
  'AWS::SecretsManager::Secret': json('Name', 'secretsmanager', 'secretsmanager.DescribeSecret', (SecretId) => ({
    SecretId,
  })),
  'AWS::SNS::Topic': query('TopicName', 'sns', '2010-03-31', 'ListTopics'),
  'AWS::SQS::Queue': json('QueueName', 'sqs', 'AmazonSQS.GetQueueUrl', (QueueName) => ({ QueueName })),
  'AWS::SSM::Parameter': json('Name', 'ssm', 'AmazonSSM.GetParameter', (Name) => ({ Name })),
};

/** @returns the resource's given name, if the emulator already has a resource of that type with it */
export async function findTakenName(
  emulator: Emulator,
  region: string,
  { type, properties }: { readonly type: string; readonly properties: ValueObject },
): Promise<string | undefined> {
  const lookUp = LOOK_UPS[type];
  const name = lookUp && properties[lookUp.property];
  if (lookUp === undefined || typeof name !== 'string') return undefined;

  const response = await lookUp.ask(emulator, region, name, properties);
  if (ERROR.test(response)) return undefined;

  // The name is a whole value, or the end of an ARN or a queue's URL.
  const beginnings = type === 'AWS::SQS::Queue' ? ['/'] : type === 'AWS::SNS::Topic' ? [':'] : ['"', '>'];
  const isListed = beginnings.some((start) => ['"', '<'].some((end) => response.includes(`${start}${name}${end}`)));
  return isListed ? name : undefined;
}
