/** A local deployment neither takes over nor deletes what the emulator already has. */
import { DynamoDB } from '@aws-sdk/client-dynamodb';
import { LocalCloudFormation, StackResult, succeeded } from '../../../local';
import { findTakenName } from '../../../local/cloudformation/resources/emulator/emulated-names';
import { Emulator } from '../../../local/cloudformation/resources/emulator/emulator';
import { ValueObject } from '../../../local/cloudformation/template/value';
import { writeAssembly } from '../../local/support/mini-assembly';

const emulator = process.env.AWS_ENDPOINT_URL ?? '';
const client = new Emulator(emulator, new AbortController().signal);
const dynamodb = new DynamoDB();

const opened: LocalCloudFormation[] = [];
afterEach(async () => Promise.all(opened.splice(0).map(async (cloudFormation) => cloudFormation.close())));

const anApp = (name: string, Resources: object, nested = {}): string =>
  writeAssembly({ stacks: { [name]: { template: { Resources } } }, nested });

/** Each has its own state, like a command without `--state`. */
function open(assembly: string): LocalCloudFormation {
  const cloudFormation = new LocalCloudFormation(assembly, { emulator });
  opened.push(cloudFormation);
  return cloudFormation;
}

const findId = ({ events }: StackResult, id: string): string =>
  events.find((event) => event.logicalId === id && event.physicalId)?.physicalId ?? '';

const NAME = `adopt${process.pid}`;
const ROLE = 'arn:aws:iam::000000000000:role/any';
const QUEUE = 'arn:aws:sqs:us-east-1:000000000000:any';
const POLICY = { Version: '2012-10-17', Statement: [{ Effect: 'Allow', Action: 's3:GetObject', Resource: '*' }] };
const KEYS = {
  KeySchema: [{ AttributeName: 'id', KeyType: 'HASH' as const }],
  AttributeDefinitions: [{ AttributeName: 'id', AttributeType: 'S' as const }],
  BillingMode: 'PAY_PER_REQUEST' as const,
};

/** What the kinds belong to. A property with the value `@Id` gets the physical ID of that parent. */
const PARENTS = {
  Api: { Type: 'AWS::ApiGateway::RestApi', Properties: { Name: NAME } },
  Path: {
    Type: 'AWS::ApiGateway::Resource',
    Properties: { RestApiId: { Ref: 'Api' }, ParentId: { 'Fn::GetAtt': ['Api', 'RootResourceId'] }, PathPart: 'a' },
  },
  HttpApi: { Type: 'AWS::ApiGatewayV2::Api', Properties: { Name: NAME, ProtocolType: 'HTTP' } },
  Graph: { Type: 'AWS::AppSync::GraphQLApi', Properties: { Name: NAME, AuthenticationType: 'API_KEY' } },
  Bucket: { Type: 'AWS::S3::Bucket' },
  Key: { Type: 'AWS::KMS::Key', Properties: { KeyPolicy: POLICY } },
  Logs: { Type: 'AWS::Logs::LogGroup' },
  Pool: { Type: 'AWS::Cognito::UserPool' },
  Routes: { Type: 'AWS::EC2::RouteTable', Properties: { VpcId: 'vpc-00000001' } },
  Tables: { Type: 'AWS::S3Tables::TableBucket', Properties: { TableBucketName: `${NAME}-parent` } },
};

/** ministack 1.5 would accept each of these twice. */
const ADOPTED: Readonly<Record<string, ValueObject>> = {
  'ApiGateway::DomainName': { DomainName: `${NAME}.example.com` },
  'ApiGateway::Method': { RestApiId: '@Api', ResourceId: '@Path', HttpMethod: 'GET', AuthorizationType: 'NONE' },
  'ApiGateway::Stage': { RestApiId: '@Api', StageName: NAME },
  'ApiGatewayV2::Stage': { ApiId: '@HttpApi', StageName: NAME },
  'AppSync::DataSource': { ApiId: '@Graph', Name: NAME, Type: 'NONE' },
  'AppSync::Resolver': { ApiId: '@Graph', TypeName: 'Query', FieldName: NAME },
  'AutoScaling::AutoScalingGroup': { AutoScalingGroupName: NAME, MinSize: '0', MaxSize: '0' },
  'AutoScaling::LaunchConfiguration': { LaunchConfigurationName: NAME },
  'AutoScaling::LifecycleHook': { AutoScalingGroupName: NAME, LifecycleHookName: `${NAME}-hook` },
  'Backup::BackupVault': { BackupVaultName: NAME },
  'CloudFront::KeyValueStore': { Name: NAME },
  'CloudWatch::Alarm': {
    AlarmName: NAME,
    MetricName: 'Errors',
    Namespace: 'Shop',
    ComparisonOperator: 'GreaterThanThreshold',
    EvaluationPeriods: 1,
    Threshold: 1,
  },
  'CloudWatch::Dashboard': { DashboardName: NAME, DashboardBody: '{"widgets":[]}' },
  'Cognito::UserPoolDomain': { UserPoolId: '@Pool', Domain: NAME },
  'Cognito::UserPoolGroup': { UserPoolId: '@Pool', GroupName: NAME },
  'Cognito::UserPoolResourceServer': { UserPoolId: '@Pool', Identifier: NAME, Name: 'Api' },
  'DynamoDB::GlobalTable': { TableName: `${NAME}-global`, ...KEYS },
  'DynamoDB::Table': { TableName: NAME, ...KEYS },
  'EC2::Route': { RouteTableId: '@Routes', DestinationCidrBlock: '10.9.0.0/16', GatewayId: 'igw-00000001' },
  'ECR::Repository': { RepositoryName: NAME },
  'ECS::Cluster': { ClusterName: NAME },
  'Events::Rule': { Name: NAME, EventPattern: { source: ['shop'] } },
  'IAM::ManagedPolicy': { ManagedPolicyName: NAME, PolicyDocument: POLICY },
  'IAM::Role': { RoleName: NAME, AssumeRolePolicyDocument: POLICY },
  'IoT::ThingType': { ThingTypeName: NAME },
  'IoT::TopicRule': { RuleName: NAME, TopicRulePayload: { Sql: "SELECT * FROM 'a'", Actions: [] } },
  'Kinesis::Stream': { Name: NAME, ShardCount: 1 },
  'KMS::Alias': { AliasName: `alias/${NAME}`, TargetKeyId: '@Key' },
  'Logs::LogGroup': { LogGroupName: NAME },
  'Logs::MetricFilter': {
    LogGroupName: '@Logs',
    FilterName: NAME,
    FilterPattern: 'ERROR',
    MetricTransformations: [{ MetricName: 'Errors', MetricNamespace: 'Shop', MetricValue: '1' }],
  },
  'Logs::ResourcePolicy': { PolicyName: NAME, PolicyDocument: JSON.stringify(POLICY) },
  'Logs::SubscriptionFilter': { LogGroupName: '@Logs', FilterName: NAME, FilterPattern: '', DestinationArn: QUEUE },
  'Pipes::Pipe': { Name: NAME, RoleArn: ROLE, Source: QUEUE, Target: QUEUE },
  'RDS::DBCluster': { DBClusterIdentifier: NAME, Engine: 'aurora-postgresql' },
  'RDS::DBInstance': { DBInstanceIdentifier: NAME, Engine: 'postgres' },
  'S3::BucketPolicy': { Bucket: '@Bucket', PolicyDocument: POLICY },
  'S3::MultiRegionAccessPoint': { Name: NAME, Regions: [] },
  'S3Tables::Namespace': { TableBucketARN: '@Tables', Namespace: NAME },
  'S3Tables::TableBucket': { TableBucketName: `${NAME}-tables` },
  'Scheduler::Schedule': { Name: NAME, ScheduleExpression: 'rate(9 days)', Target: { Arn: QUEUE, RoleArn: ROLE } },
  'Scheduler::ScheduleGroup': { Name: NAME },
  'SecretsManager::Secret': { Name: NAME },
  'SES::ConfigurationSet': { Name: NAME },
  'SES::EmailIdentity': { EmailIdentity: `${NAME}.example.com` },
  'SNS::Topic': { TopicName: NAME },
  'SQS::Queue': { QueueName: NAME },
};

/** It rejects these itself, each in other words. */
const REJECTED: Readonly<Record<string, ValueObject>> = {
  'Athena::WorkGroup': { Name: NAME },
  'ECS::Service': { ServiceName: NAME, DesiredCount: 0 },
  'Glue::Database': { DatabaseInput: { Name: NAME } },
  'KinesisFirehose::DeliveryStream': { DeliveryStreamName: NAME },
  'Location::Tracker': { TrackerName: NAME },
  'S3::Bucket': { BucketName: NAME },
  'SSM::Parameter': { Name: NAME, Type: 'String', Value: 'a' },
};

let parents: StackResult;
beforeAll(async () => {
  parents = succeeded(await open(anApp('AdoptionParents', PARENTS)).deploy());
});

test.each(Object.entries({ ...ADOPTED, ...REJECTED }))('only its own stack gets a named %s', async (kind, given) => {
  const type = `AWS::${kind}`;
  const toId = (_: string, id: string): string => findId(parents, id).replace(/.*:apis\//, '');
  const properties: ValueObject = JSON.parse(JSON.stringify(given).replace(/@(\w+)/g, toId));
  const openStack = (name: string) =>
    open(anApp(name + kind.replace('::', ''), { It: { Type: type, Properties: properties } }));
  const created = succeeded(await openStack('Owner').deploy());

  const other = await openStack('Other').deploy(undefined, { forceRollback: true });

  expect(created.events.map(({ reason }) => reason).join()).not.toContain('stand-in');
  expect([other.status, other.reason]).toEqual(['ROLLBACK_COMPLETE', expect.stringContaining('already exists in')]);
  const isKept = (await findTakenName(client, 'us-east-1', { type, properties })) !== undefined;
  expect(isKept || kind in REJECTED).toBe(true);

  const owner = openStack('Owner');
  succeeded(await owner.deploy());
  succeeded(await owner.destroy());
  succeeded(await openStack('Other').deploy());
});

test.each([
  ['AWS::Logs::LogGroup', 'LogGroupName', 'logs', 'Logs_20140328.DeleteLogGroup', 'logGroupName'],
  [
    'AWS::ECR::Repository',
    'RepositoryName',
    'ecr',
    'AmazonEC2ContainerRegistry_V20150921.DeleteRepository',
    'repositoryName',
  ],
  ['AWS::Kinesis::Stream', 'Name', 'kinesis', 'Kinesis_20131202.DeleteStream', 'StreamName'],
])('a retained %s that is deleted by hand is created again', async (type, property, service, action, parameter) => {
  const name = `${NAME}-gone`;
  const properties = { [property]: name };
  const find = async () => findTakenName(client, 'us-east-1', { type, properties });
  const cloudFormation = open(
    anApp(`Gone${service}`, { It: { Type: type, Properties: properties, DeletionPolicy: 'Retain' } }),
  );
  await cloudFormation.deploy();
  await cloudFormation.destroy();
  await client.ask(service, 'us-east-1', action, { [parameter]: name });
  expect(await find()).toBeUndefined();

  succeeded(await cloudFormation.deploy());

  expect(await find()).toBe(name);
});

describe('a table', () => {
  const aTable = (TableName: string, more = {}) => ({
    It: { Type: 'AWS::DynamoDB::Table', Properties: { TableName, ...KEYS }, ...more },
  });
  const fill = async (TableName: string) => dynamodb.putItem({ TableName, Item: { id: { S: '1' } } });
  const count = async (TableName: string) => (await dynamodb.scan({ TableName })).Count;

  test.each([true, false])("does not change to a user's name until it is free, with state: %s", async (hasState) => {
    const [stack, own, theirs] = [`Move${hasState}`, `${NAME}-own-${hasState}`, `${NAME}-theirs-${hasState}`];
    await dynamodb.createTable({ TableName: theirs, ...KEYS });
    const first = open(anApp(stack, aTable(own)));
    await first.deploy();
    await Promise.all([fill(own), fill(theirs)]);
    const assembly = anApp(stack, aTable(theirs));
    const second = hasState ? first : open(assembly);

    const { status } = await second.deploy(stack, { assembly });

    expect([status, await count(own), await count(theirs)]).toEqual([
      `${hasState ? 'UPDATE_' : ''}ROLLBACK_COMPLETE`,
      1,
      1,
    ]);
    await dynamodb.deleteTable({ TableName: theirs });
    await dynamodb.deleteItem({ TableName: own, Key: { id: { S: '1' } } });
    succeeded(await second.deploy(stack, { assembly }));
  });

  test('that was retained, and then deleted by hand, is created again', async () => {
    const name = `${NAME}-again`;
    const cloudFormation = open(anApp('Again', aTable(name, { DeletionPolicy: 'Retain' })));
    await cloudFormation.deploy();
    await cloudFormation.destroy();
    await dynamodb.deleteTable({ TableName: name });

    succeeded(await cloudFormation.deploy());

    expect(await count(name)).toBe(0);
  });

  test('that is retained survives a new name without state', async () => {
    const retained = (name: string) => anApp('Renames', aTable(`${NAME}-${name}`, { UpdateReplacePolicy: 'Retain' }));
    await open(retained('first')).deploy();

    succeeded(await open(retained('second')).deploy());

    expect([await count(`${NAME}-first`), await count(`${NAME}-second`)]).toEqual([0, 0]);
  });

  test('that its replacement has retained returns in the rollback', async () => {
    const retained = (name: string) => anApp('Retains', aTable(`${NAME}-${name}`, { UpdateReplacePolicy: 'Retain' }));
    const cloudFormation = open(retained('old'));
    await cloudFormation.deploy();

    const result = await cloudFormation.deploy('Retains', { assembly: retained('new'), forceRollback: true });

    expect([result.status, await count(`${NAME}-old`)]).toEqual(['UPDATE_ROLLBACK_COMPLETE', 0]);
  });

  test.each([1, 95, 110, 128])(
    'in a nested stack whose ID has %i characters deploys again without state',
    async (length) => {
      const name = `${NAME}-nested-${length}`;
      const Database = { Type: 'AWS::Glue::Database', Properties: { DatabaseInput: { Name: name } } };
      const Nested = { Type: 'AWS::CloudFormation::Stack', Properties: { TemplateURL: 'https://assets/inner.json' } };
      const inner = { Resources: { ...aTable(name), Database } };
      const assembly = anApp(`Nest${length}`, { ['n'.repeat(length)]: Nested }, { inner });
      succeeded(await open(assembly).deploy());

      expect(await open(assembly).deploy()).toMatchObject({ status: 'CREATE_COMPLETE' });
    },
  );
});
