/**
 * Looks up the name that a template gives to a resource. Emulators often adopt an existing resource where AWS would
 * fail, and then delete it with the stack: moto 5.2 does so for queues and secrets, and ministack 1.5 also for tables.
 *
 * A type needs a lookup if the emulator accepts a name that is taken (test/emulators/ministack/adoption.e2e.ts).
 */
import { Emulator } from './emulator';
import { Declaration } from './emulator-stack';
import { isList, ValueObject } from '../../template/value';

interface LookUp {
  /** The property that holds the name. */
  readonly property: string;
  /** Returns where the name is unique, such as a rule's bus. */
  readonly locate?: ToInput;
  /** @returns the body of the emulator's response */
  ask(emulator: Emulator, region: string, name: string, properties: ValueObject): Promise<string>;
}

type ToInput = (name: string, properties: ValueObject) => object;

const json = (property: string, service: string, target: string, toInput: ToInput): LookUp => ({
  property,
  locate: toInput,
  ask: async (emulator, region, name, properties) =>
    JSON.stringify((await emulator.ask(service, region, target, toInput(name, properties))) ?? ''),
});

/** @param parent the property whose value `parameter` gets */
function query(
  property: string,
  service: string,
  Version: string,
  Action: string,
  parameter?: string,
  parent = property,
): LookUp {
  const locate = (_name: string, properties: ValueObject) =>
    parameter ? { [parameter]: String(properties[parent]) } : {};
  return {
    property,
    locate,
    ask: async (emulator, region, name, properties) =>
      emulator.query(service, region, { Action, Version, ...locate(name, properties) }),
  };
}

/** @param path has the values of properties in braces */
function rest(property: string, service: string, path: string): LookUp {
  const fill = (properties: ValueObject): string =>
    path.replace(/\{(\w+)\}/g, (_, key: string) => encodeURIComponent(String(properties[key] ?? 'default')));
  return {
    property,
    locate: (_name, properties) => [fill(properties)],
    ask: async (emulator, region, _name, properties) => emulator.get(service, region, fill(properties)),
  };
}

const ERROR = /"__type"|<Errors?>/;

const iam = (kind: string): LookUp => query(`${kind}Name`, 'iam', '2010-05-08', `Get${kind}`, `${kind}Name`);

const rds = (property: string, Action: string): LookUp => query(property, 'rds', '2014-10-31', Action, property);

const autoScaling = (kind: string): LookUp =>
  query(`${kind}Name`, 'autoscaling', '2011-01-01', `Describe${kind}s`, `${kind}Names.member.1`);

const inLogGroup = (property: string, action: string): LookUp =>
  json(property, 'logs', `Logs_20140328.${action}`, (_, { LogGroupName }) => ({ logGroupName: LogGroupName }));

const inUserPool = (property: string, action: string): LookUp =>
  json(property, 'cognito-idp', `AWSCognitoIdentityProviderService.${action}`, (name, { UserPoolId }) => ({
    [property]: name,
    UserPoolId,
  }));

const LOOK_UPS: Readonly<Partial<Record<string, LookUp>>> = {
  'AWS::ApiGateway::DomainName': rest('DomainName', 'apigateway', 'domainnames/{DomainName}'),
  'AWS::ApiGateway::Method': rest(
    'HttpMethod',
    'apigateway',
    'restapis/{RestApiId}/resources/{ResourceId}/methods/{HttpMethod}',
  ),
  'AWS::ApiGateway::Stage': rest('StageName', 'apigateway', 'restapis/{RestApiId}/stages/{StageName}'),
  'AWS::ApiGatewayV2::Stage': rest('StageName', 'apigateway', 'v2/apis/{ApiId}/stages/{StageName}'),
  'AWS::AppSync::DataSource': rest('Name', 'appsync', 'v1/apis/{ApiId}/datasources/{Name}'),
  'AWS::AppSync::Resolver': rest('FieldName', 'appsync', 'v1/apis/{ApiId}/types/{TypeName}/resolvers/{FieldName}'),
  'AWS::AutoScaling::AutoScalingGroup': autoScaling('AutoScalingGroup'),
  'AWS::AutoScaling::LaunchConfiguration': autoScaling('LaunchConfiguration'),
  'AWS::AutoScaling::LifecycleHook': query(
    'LifecycleHookName',
    'autoscaling',
    '2011-01-01',
    'DescribeLifecycleHooks',
    'AutoScalingGroupName',
    'AutoScalingGroupName',
  ),
  'AWS::Backup::BackupVault': rest('BackupVaultName', 'backup', 'backup-vaults/{BackupVaultName}'),
  'AWS::CloudFront::KeyValueStore': rest('Name', 'cloudfront', '2020-05-31/key-value-store/{Name}'),
  'AWS::CloudWatch::Alarm': query('AlarmName', 'monitoring', '2010-08-01', 'DescribeAlarms', 'AlarmNames.member.1'),
  'AWS::CloudWatch::Dashboard': query('DashboardName', 'monitoring', '2010-08-01', 'GetDashboard', 'DashboardName'),
  'AWS::Cognito::UserPoolDomain': inUserPool('Domain', 'DescribeUserPoolDomain'),
  'AWS::Cognito::UserPoolGroup': inUserPool('GroupName', 'GetGroup'),
  'AWS::Cognito::UserPoolResourceServer': inUserPool('Identifier', 'DescribeResourceServer'),
  'AWS::DynamoDB::GlobalTable': json('TableName', 'dynamodb', 'DynamoDB_20120810.DescribeTable', (TableName) => ({
    TableName,
  })),
  'AWS::DynamoDB::Table': json('TableName', 'dynamodb', 'DynamoDB_20120810.DescribeTable', (TableName) => ({
    TableName,
  })),
  'AWS::EC2::KeyPair': query('KeyName', 'ec2', '2016-11-15', 'DescribeKeyPairs', 'KeyName.1'),
  'AWS::EC2::Route': query(
    'DestinationCidrBlock',
    'ec2',
    '2016-11-15',
    'DescribeRouteTables',
    'RouteTableId.1',
    'RouteTableId',
  ),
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
  'AWS::IoT::ThingType': rest('ThingTypeName', 'iot', 'thing-types/{ThingTypeName}'),
  'AWS::IoT::TopicRule': rest('RuleName', 'iot', 'rules/{RuleName}'),
  'AWS::Kinesis::Stream': json('Name', 'kinesis', 'Kinesis_20131202.DescribeStreamSummary', (StreamName) => ({
    StreamName,
  })),
  'AWS::KMS::Alias': json('AliasName', 'kms', 'TrentService.ListAliases', () => ({})),
  'AWS::Logs::LogGroup': json('LogGroupName', 'logs', 'Logs_20140328.DescribeLogGroups', (logGroupNamePrefix) => ({
    logGroupNamePrefix,
  })),
  'AWS::Logs::MetricFilter': inLogGroup('FilterName', 'DescribeMetricFilters'),
  'AWS::Logs::ResourcePolicy': json('PolicyName', 'logs', 'Logs_20140328.DescribeResourcePolicies', () => ({})),
  'AWS::Logs::SubscriptionFilter': inLogGroup('FilterName', 'DescribeSubscriptionFilters'),
  'AWS::Pipes::Pipe': rest('Name', 'pipes', 'v1/pipes/{Name}'),
  'AWS::RDS::DBCluster': rds('DBClusterIdentifier', 'DescribeDBClusters'),
  'AWS::RDS::DBInstance': rds('DBInstanceIdentifier', 'DescribeDBInstances'),
  'AWS::S3::Bucket': {
    property: 'BucketName',
    ask: async (emulator, region, name) => emulator.callS3('GET', region, `${name}?max-keys=1`),
  },
  'AWS::S3::BucketPolicy': {
    property: 'Bucket',
    // A policy has no name of its own.
    ask: async (emulator, region, name) =>
      (await emulator.callS3('GET', region, `${name}?policy`)).includes('"Statement"') ? `"${name}"` : '',
  },
  'AWS::S3::MultiRegionAccessPoint': {
    property: 'Name',
    // Only this Region has their API.
    ask: async (emulator, _region, name) => emulator.get('s3', 'us-west-2', `v20180820/mrap/instances/${name}`),
  },
  'AWS::S3Tables::Namespace': rest('Namespace', 's3tables', 'namespaces/{TableBucketARN}/{Namespace}'),
  'AWS::S3Tables::TableBucket': rest('TableBucketName', 's3tables', 'buckets'),
  'AWS::Scheduler::Schedule': rest('Name', 'scheduler', 'schedules/{Name}?groupName={GroupName}'),
  'AWS::Scheduler::ScheduleGroup': rest('Name', 'scheduler', 'schedule-groups/{Name}'),
  'AWS::SecretsManager::Secret': json('Name', 'secretsmanager', 'secretsmanager.DescribeSecret', (SecretId) => ({
    SecretId,
  })),
  'AWS::SES::ConfigurationSet': query('Name', 'ses', '2010-12-01', 'ListConfigurationSets'),
  'AWS::SES::EmailIdentity': query('EmailIdentity', 'ses', '2010-12-01', 'ListIdentities'),
  'AWS::SNS::Topic': query('TopicName', 'sns', '2010-03-31', 'ListTopics'),
  'AWS::SQS::Queue': json('QueueName', 'sqs', 'AmazonSQS.GetQueueUrl', (QueueName) => ({ QueueName })),
  'AWS::SSM::Parameter': json('Name', 'ssm', 'AmazonSSM.GetParameter', (Name) => ({ Name })),
};

/** Returns a string that two resources share if they name the same thing. */
export function identify(resource: Declaration | undefined): string | undefined {
  const lookUp = resource && LOOK_UPS[resource.Type];
  if (resource === undefined || lookUp === undefined) return undefined;

  const name = String(resource.Properties[lookUp.property]);
  return JSON.stringify([resource.Type, name, lookUp.locate?.(name, resource.Properties)]);
}

/** Whether the emulator itself reports that a name does not exist. A list with others may be incomplete. */
export async function isReportedMissing(emulator: Emulator, region: string, resource: Declaration): Promise<boolean> {
  const lookUp = LOOK_UPS[resource.Type];
  const name = lookUp && resource.Properties[lookUp.property];
  if (lookUp === undefined || typeof name !== 'string') return false;

  const response = await lookUp.ask(emulator, region, name, resource.Properties);
  const isEmptyList = /^\{"\w+":\[\]\}$/.test(response);
  return isEmptyList || (ERROR.test(response) && /NotFound|NoSuch|NotExist|NonExistent/.test(response));
}

/** What precedes the name in a response, if a quote or a tag is not exact enough. */
const BEGINNINGS: Readonly<Partial<Record<string, readonly string[]>>> = {
  'AWS::Logs::MetricFilter': ['"filterName":"'],
  'AWS::SNS::Topic': [':'],
  'AWS::SQS::Queue': ['/'],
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
  const beginnings = BEGINNINGS[type] ?? ['"', '>'];
  const isListed = beginnings.some((start) => ['"', '<'].some((end) => response.includes(`${start}${name}${end}`)));
  return isListed ? name : undefined;
}
