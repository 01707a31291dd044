/** A small app for each of many constructs of aws-cdk-lib. */
import * as cdk from 'aws-cdk-lib';
import {
  aws_apigateway as apigateway,
  aws_apigatewayv2 as apigatewayv2,
  aws_appconfig as appconfig,
  aws_autoscaling as autoscaling,
  aws_backup as backup,
  aws_cloudfront as cloudfront,
  aws_cloudwatch as cloudwatch,
  aws_codebuild as codebuild,
  aws_cognito as cognito,
  aws_dynamodb as dynamodb,
  aws_ec2 as ec2,
  aws_ecs as ecs,
  aws_elasticloadbalancingv2 as elb,
  aws_events as events,
  aws_iam as iam,
  aws_kms as kms,
  aws_logs as logs,
  aws_rds as rds,
  aws_route53 as route53,
  aws_s3 as s3,
  aws_secretsmanager as secretsmanager,
  aws_sns as sns,
  aws_sqs as sqs,
  aws_stepfunctions as sfn,
  aws_lambda_event_sources as sources,
  aws_events_targets as targets,
} from 'aws-cdk-lib';
import type { Construct } from 'constructs';
import { aFunction } from '../../deploy-task/support';

export const ENV = { account: '111122223333', region: 'eu-west-1' };

/** Declares constructs in the scope that is renamed, and may add others beside it. */
export type Declare = (scope: Construct) => unknown;

const beside = (scope: Construct): cdk.Stack => cdk.Stack.of(scope);
const inOtherStack = ({ node }: Construct): cdk.Stack => new cdk.Stack(node.root, 'Other', { env: ENV });

function importVpc(scope: Construct): ec2.IVpc {
  const subnets = { availabilityZones: ['a', 'b'], privateSubnetIds: ['subnet-1', 'subnet-2'] };
  return ec2.Vpc.fromVpcAttributes(beside(scope), 'Vpc', { vpcId: 'vpc-1', vpcCidrBlock: '10.0.0.0/16', ...subnets });
}

const aServer = (scope: Construct) => ({
  vpc: importVpc(scope),
  instanceType: new ec2.InstanceType('t3.micro'),
  machineImage: ec2.MachineImage.latestAmazonLinux2023(),
});

function aTaskDefinition(scope: Construct): ecs.FargateTaskDefinition {
  const definition = new ecs.FargateTaskDefinition(scope, 'Definition');
  definition.addContainer('app', { image: ecs.ContainerImage.fromRegistry('shop:1') });
  return definition;
}

const partitionKey = { name: 'id', type: dynamodb.AttributeType.STRING };
const schedule = events.Schedule.rate(cdk.Duration.hours(1));
const metric = new cloudwatch.Metric({ namespace: 'Shop', metricName: 'Orders' });
const assumedBy = new iam.AccountRootPrincipal();
const engine = rds.DatabaseInstanceEngine.POSTGRES;

export const APPS: Readonly<Record<string, Declare>> = {
  alarm: (scope) => metric.createAlarm(scope, 'Alarm', { threshold: 1, evaluationPeriods: 1 }),
  'alarm, composite': (scope) =>
    new cloudwatch.CompositeAlarm(scope, 'Alarm', { alarmRule: cloudwatch.AlarmRule.fromBoolean(true) }),
  'AppConfig application': (scope) => new appconfig.Application(scope, 'Settings'),
  'Auto Scaling group': (scope) => new autoscaling.AutoScalingGroup(scope, 'Fleet', aServer(scope)),
  'backup plan': (scope) => backup.BackupPlan.daily35DayRetention(scope, 'Plan'),
  'backup vault': (scope) => new backup.BackupVault(scope, 'Vault'),
  bucket: (scope) =>
    new s3.Bucket(scope, 'Bucket', { autoDeleteObjects: true, removalPolicy: cdk.RemovalPolicy.DESTROY }),
  'bucket with a generated name': (scope) => {
    const bucket = new s3.Bucket(scope, 'Bucket', { bucketName: cdk.PhysicalName.GENERATE_IF_NEEDED });
    const other = new cdk.Stack(scope.node.root, 'Other', { env: { ...ENV, account: '444455556666' } });
    aFunction(other, 'Reader', { environment: { BUCKET: bucket.bucketName } });
  },
  'bucket with a notification': (scope) =>
    new s3.Bucket(scope, 'Bucket').addObjectCreatedNotification(
      new cdk.aws_s3_notifications.LambdaDestination(aFunction(scope)),
    ),
  'cache policy': (scope) => new cloudfront.CachePolicy(scope, 'Cache'),
  certificate: (scope) => new cdk.aws_certificatemanager.Certificate(scope, 'Tls', { domainName: 'example.com' }),
  'CloudFront function': (scope) =>
    new cloudfront.Function(scope, 'Edge', { code: cloudfront.FunctionCode.fromInline('function handler() {}') }),
  'CodeBuild project': (scope) =>
    new codebuild.Project(scope, 'Build', { buildSpec: codebuild.BuildSpec.fromObject({ version: '0.2' }) }),
  dashboard: (scope) =>
    new cloudwatch.Dashboard(scope, 'Board', { widgets: [[new cloudwatch.GraphWidget({ left: [metric] })]] }),
  'database cluster': (scope) =>
    new rds.DatabaseCluster(scope, 'Db', {
      vpc: importVpc(scope),
      engine: rds.DatabaseClusterEngine.AURORA_POSTGRESQL,
      parameterGroup: rds.ParameterGroup.fromParameterGroupName(scope, 'Parameters', 'default'),
      writer: rds.ClusterInstance.serverlessV2('Writer'),
    }),
  'database instance': (scope) => {
    const credentials = rds.Credentials.fromGeneratedSecret('shop');
    new rds.DatabaseInstance(scope, 'Db', { vpc: importVpc(scope), engine, credentials });
  },
  distribution: (scope) => {
    const origin = cdk.aws_cloudfront_origins.S3BucketOrigin.withOriginAccessControl(new s3.Bucket(scope, 'Site'));
    new cloudfront.Distribution(scope, 'Cdn', { defaultBehavior: { origin } });
  },
  'ECS service': (scope) => {
    const cluster = new ecs.Cluster(scope, 'Cluster', { vpc: importVpc(scope) });
    new ecs.FargateService(scope, 'Service', { cluster, taskDefinition: aTaskDefinition(scope) });
  },
  'event bus': (scope) => new events.EventBus(scope, 'Bus'),
  'event source': (scope) => aFunction(scope).addEventSource(new sources.SqsEventSource(new sqs.Queue(scope, 'Jobs'))),
  'event source in a nested stack': (scope) =>
    aFunction(new cdk.NestedStack(beside(scope), 'Nested')).addEventSource(
      new sources.SqsEventSource(new sqs.Queue(scope, 'Jobs')),
    ),
  'event source in another stack': (scope) =>
    aFunction(inOtherStack(scope)).addEventSource(new sources.SqsEventSource(new sqs.Queue(scope, 'Jobs'))),
  'file system': (scope) => new cdk.aws_efs.FileSystem(scope, 'Files', { vpc: importVpc(scope) }),
  function: (scope) => aFunction(scope).addFunctionUrl(),
  'function in a VPC': (scope) => aFunction(scope, 'Fn', { vpc: importVpc(scope) }),
  'function with an alias': (scope) => aFunction(scope).addAlias('live'),
  'hosted zone': (scope) => {
    const zone = new route53.PublicHostedZone(scope, 'Zone', { zoneName: 'example.com' });
    new route53.TxtRecord(scope, 'Record', { zone, values: ['shop'] });
  },
  'HTTP API': (scope) => {
    const integration = new cdk.aws_apigatewayv2_integrations.HttpLambdaIntegration('Orders', aFunction(scope));
    new apigatewayv2.HttpApi(scope, 'Api').addRoutes({ path: '/orders', integration });
  },
  instance: (scope) => new ec2.Instance(scope, 'Server', aServer(scope)),
  key: (scope) => new kms.Key(scope, 'Key').addAlias('alias/shop'),
  'launch template': (scope) => new ec2.LaunchTemplate(scope, 'Template'),
  'load balancer': (scope) =>
    new elb.ApplicationLoadBalancer(scope, 'Balancer', { vpc: importVpc(scope) }).addListener('Http', {
      port: 80,
      defaultAction: elb.ListenerAction.fixedResponse(200),
    }),
  'log group': (scope) => new logs.LogGroup(scope, 'Logs').extractMetric('$.orders', 'Shop', 'Orders'),
  'nested stack': (scope) => {
    const nested = new cdk.NestedStack(scope, 'Nested');
    const queue = new sqs.Queue(nested, 'Jobs', { encryptionMasterKey: new kms.Key(scope, 'Key') });
    new sns.Topic(nested, 'Events', { fifo: true });
    aFunction(scope, 'Fn', { environment: { QUEUE: queue.queueUrl } });
    aFunction(inOtherStack(scope), 'Fn', { environment: { QUEUE: queue.queueArn } });
  },
  'OpenSearch domain': (scope) =>
    new cdk.aws_opensearchservice.Domain(scope, 'Search', {
      version: cdk.aws_opensearchservice.EngineVersion.OPENSEARCH_2_11,
      capacity: { multiAzWithStandbyEnabled: false },
      logging: { appLogEnabled: true },
    }),
  parameter: (scope) => new cdk.aws_ssm.StringParameter(scope, 'Parameter', { stringValue: 'a' }),
  queue: (scope) => new sqs.Queue(scope, 'Jobs', { enforceSSL: true }),
  'queue that another stack reads': (scope) =>
    new sqs.Queue(scope, 'Jobs').grantSendMessages(aFunction(inOtherStack(scope))),
  repository: (scope) => new cdk.aws_ecr.Repository(scope, 'Images'),
  'REST API': (scope) => new apigateway.LambdaRestApi(scope, 'Api', { handler: aFunction(scope) }),
  'REST API with a key': (scope) => {
    const api = new apigateway.RestApi(scope, 'Api');
    api.root.addMethod('GET');
    api.addUsagePlan('Plan').addApiKey(api.addApiKey('Key'));
  },
  role: (scope) => new s3.Bucket(scope, 'Bucket').grantRead(new iam.Role(scope, 'Role', { assumedBy })),
  'role, imported': (scope) => new s3.Bucket(scope, 'Bucket').grantRead(iam.Role.fromRoleName(scope, 'Role', 'reader')),
  rule: (scope) =>
    new events.Rule(scope, 'Rule', { schedule, targets: [new targets.LambdaFunction(aFunction(scope))] }),
  secret: (scope) => new secretsmanager.Secret(scope, 'Secret'),
  'security group': (scope) => {
    const vpc = importVpc(scope);
    const outside = new ec2.SecurityGroup(beside(scope), 'Outside', { vpc });
    outside.connections.allowFrom(new ec2.SecurityGroup(scope, 'Group', { vpc }), ec2.Port.tcp(443));
  },
  'state machine': (scope) =>
    new sfn.StateMachine(scope, 'Machine', {
      definitionBody: sfn.DefinitionBody.fromChainable(new sfn.Pass(scope, 'Start')),
    }),
  stream: (scope) => new cdk.aws_kinesis.Stream(scope, 'Stream'),
  subscription: (scope) =>
    new sns.Topic(scope, 'Events').addSubscription(
      new cdk.aws_sns_subscriptions.SqsSubscription(new sqs.Queue(beside(scope), 'Jobs')),
    ),
  table: (scope) => new dynamodb.TableV2(scope, 'Table', { partitionKey }),
  'table that scales': (scope) =>
    new dynamodb.Table(scope, 'Table', { partitionKey })
      .autoScaleReadCapacity({ minCapacity: 1, maxCapacity: 5 })
      .scaleOnUtilization({ targetUtilizationPercent: 50 }),
  'task definition': aTaskDefinition,
  'topic, FIFO': (scope) => new sns.Topic(scope, 'Events', { fifo: true }),
  trail: (scope) => new cdk.aws_cloudtrail.Trail(scope, 'Trail'),
  user: (scope) => new iam.User(scope, 'User', { groups: [new iam.Group(scope, 'Group')] }),
  'user pool': (scope) => new cognito.UserPool(scope, 'Users').addClient('Web'),
  'user pool with SMS': (scope) => new cognito.UserPool(scope, 'Users', { enableSmsRole: true }),
  VPC: (scope) => new ec2.Vpc(scope, 'Network', { availabilityZones: ['dummy1a'] }),
};
