/** A small app for each error of synthesis, and for each of its harmless variants. */
import * as path from 'node:path';
import * as cdk from 'aws-cdk-lib';
import { aws_ec2 as ec2, aws_ecs as ecs, aws_lambda as lambda, aws_rds as rds, aws_s3 as s3 } from 'aws-cdk-lib';
import { BucketDeployment, Source } from 'aws-cdk-lib/aws-s3-deployment';
import { PhysicalResourceId } from 'aws-cdk-lib/custom-resources';
import { Construct } from 'constructs';
import * as z from 'zod';
import * as kit from '../../../src';
import { defineResource } from '../../../src/contract';
import type { ErrorId } from '../../../src/private/warnings';
import { defineConstruct } from '../../../src/typed';
import { aFargateTask, aFunction } from '../deploy-task/support';
import { aFolder, aHandler, aProvider } from '../support';

/** It gets the stack `Shop`, and may add others. */
export type Declare = (stack: cdk.Stack) => unknown;

export const ENV = { account: '111122223333', region: 'eu-west-1' };

/** The app is synthesized several times, and must give the same template. */
const NOW = String(Date.now());
const SITE = aFolder({ 'index.html': 'hi' });
const JOB = 'exports.handler = async () => {};';
const WITHOUT_READ = `exports.handler = require('cdk-custom-resource-kit/runtime').defineHandler({
  create() {}, update: 'replace', delete() {} });`;
const NAMED = `exports.handler = require('cdk-custom-resource-kit/runtime').defineNamedHandler({
  replaceOn: ['name'], find() {}, apply() {}, delete() {} });`;
const CONFIGURATION = "module.exports = { migrations: { directory: './migrations' } };";

const secret = (action: string, more: Partial<kit.AwsStateCall & kit.AwsChangeCall> = {}) => ({
  service: 'SecretsManager',
  action,
  parameters: { SecretId: 'db' },
  ...more,
});
const UPSERT = { onUpdate: secret('updateSecret'), onDelete: secret('deleteSecret') };
const addCall = (stack: cdk.Stack, props: kit.AwsCallProps) =>
  new kit.AwsCall(stack, 'Call', { resources: ['*'], ...props });
const addTask = (stack: cdk.Stack, job: kit.Job, props: kit.DeployTaskProps = {}) =>
  new kit.DeployTask(stack, 'Task', { job, ...props });
const addStack = ({ node }: cdk.Stack, region = ENV.region) =>
  new cdk.Stack(node.root, 'Other', { env: { ...ENV, region }, crossRegionReferences: true });
const addReader = (stack: cdk.Stack, value: unknown) =>
  new cdk.CfnResource(stack, 'Reader', { type: 'Acme::Any::Reader', properties: { value } });

function fromEntry(files: Record<string, string>, options: kit.EntryHandlerOptions = {}): kit.ProviderHandler {
  return kit.ProviderHandler.fromEntry(path.join(aFolder({ 'package.json': '{}', ...files }), 'main.js'), options);
}

const addThing = (stack: cdk.Stack, handler = aHandler(), removalPolicy?: cdk.RemovalPolicy) =>
  new kit.TypedCustomResource(stack, 'Thing', {
    provider: aProvider(stack, { handler }),
    resourceType: 'Custom::Thing',
    removalPolicy,
  });

/** Reads a field of a response. */
const read =
  (service: string, action: string, parameters: object, field: string, props: kit.AwsCallProps = {}): Declare =>
  (stack) =>
    addReader(stack, addCall(stack, { onCreate: { service, action, parameters }, ...props }).getResponseField(field));

/** A job that waits for an upload. */
const waitForUpload =
  (isRead: boolean): Declare =>
  (stack) => {
    const bucket = new s3.Bucket(stack, 'Bucket');
    const fn = aFunction(stack, 'Fn', { environment: isRead ? { BUCKET: bucket.bucketName } : {} });
    addTask(stack, kit.Job.lambdaFunction(fn), {
      after: [new kit.BucketFolder(stack, 'Site', { bucket, path: SITE })],
    });
  };

/** A job that imports a configuration with the path of the migrations, but lacks them. */
const useConfiguration =
  (code: string): Declare =>
  (stack) => {
    const files = { 'main.js': "exports.handler = require('./run');", 'run.js': code, 'config.js': CONFIGURATION };
    addTask(stack, kit.Job.fromHandler(fromEntry({ ...files, 'migrations/1.js': '' })));
  };

/** As python/custom_resource_kit/cdk.py does it. test/package/consumers runs that. */
const warnFromPython =
  (id: ErrorId): Declare =>
  (stack) => {
    const props = { provider: aProvider(stack), resourceType: 'Custom::Thing' };
    cdk.Annotations.of(new kit.TypedCustomResource(stack, 'Thing', props)).addWarningV2(
      `cdk-custom-resource-kit:${id}`,
      'A.',
    );
  };

const Key = defineConstruct(
  defineResource({
    resourceType: 'Custom::Key',
    properties: z.object({}),
    outputs: { value: 'string' },
    secretOutputs: ['value'],
  }),
);

/** provider/two-copies.test.ts has `functionOfOtherCopy`, and test/runtimes/python/indexes.test.ts has `pythonIndex`. */
export const WRONG: Readonly<Record<Exclude<ErrorId, 'functionOfOtherCopy' | 'pythonIndex'>, Declare>> = {
  arrivesAsOtherClass: warnFromPython('arrivesAsOtherClass'),
  callsInOtherPlaces: (stack) =>
    addCall(stack, {
      identity: ['db'],
      overwrite: true,
      onUpdate: secret('updateSecret', { region: 'us-west-2' }),
      onDelete: secret('deleteSecret'),
    }),
  changingPhysicalResourceId: (stack) => addCall(stack, { ...UPSERT, identity: [NOW], overwrite: true }),
  codeChangeNotDetected: (stack) => {
    const other = addStack(stack);
    const taskDefinition = new ecs.FargateTaskDefinition(other, 'Definition');
    const image = ecs.ContainerImage.fromRegistry(new cdk.CfnParameter(other, 'Image').valueAsString);
    taskDefinition.addContainer('app', { image });
    addTask(stack, kit.Job.ecsTask({ cluster: aFargateTask(stack).cluster, taskDefinition }));
  },
  codeIsNotBundled: (stack) => {
    const bundling = { image: cdk.DockerImage.fromRegistry('unused') };
    const fn = aFunction(new cdk.Stack(stack.node.root, 'Unselected', { env: ENV }), 'Fn', {
      code: lambda.Code.fromAsset(SITE, { assetHashType: cdk.AssetHashType.OUTPUT, bundling }),
    });
    addTask(stack, kit.Job.lambdaFunction(fn));
  },
  encodedInput: (stack) => {
    const arn = 'arn:aws:states:eu-west-1:111122223333:stateMachine:seed';
    const machine = cdk.aws_stepfunctions.StateMachine.fromStateMachineArn(stack, 'Machine', arn);
    addTask(stack, kit.Job.stateMachine(machine, { input: '{"a":1}' }));
  },
  fileNotDeployed: useConfiguration(
    "module.exports = async () => globalThis.knex(require('./config')).migrate.latest();",
  ),
  files: (stack) => {
    const folder = aFolder({ 'index.py': 'def handler(event, context): pass', 'cdk.json': '{}' });
    addTask(stack, kit.Job.fromHandler(kit.ProviderHandler.fromPython(path.join(folder, 'index.py'))));
  },
  filesExpire: (stack) => {
    const bucket = new s3.Bucket(stack, 'Bucket', { lifecycleRules: [{ expiration: cdk.Duration.days(7) }] });
    new kit.BucketFolder(stack, 'Site', { bucket, path: SITE });
  },
  handler: (stack) => {
    const code = WITHOUT_READ.replace("update: 'replace'", "update() {}, replaceOn: ['name']");
    aProvider(stack, { handler: fromEntry({ 'main.js': code }) });
  },
  identityIsMissing: (stack) => addCall(stack, { ...UPSERT, overwrite: true }),
  jobIsRestarted: (stack) => {
    const taskDefinition = new ecs.FargateTaskDefinition(stack, 'Restarted');
    taskDefinition.addContainer('app', { image: ecs.ContainerImage.fromRegistry('shop'), enableRestartPolicy: true });
    addTask(stack, kit.Job.ecsTask({ cluster: aFargateTask(stack).cluster, taskDefinition }));
  },
  mayTakeOver: (stack) => addCall(stack, { ...UPSERT, identity: ['db'] }),
  migrationsNotDeployed: (stack) => {
    const vpc = new ec2.Vpc(stack, 'Vpc', { maxAzs: 2, restrictDefaultSecurityGroup: false });
    const instance = new rds.DatabaseInstance(stack, 'Database', { engine: rds.DatabaseInstanceEngine.POSTGRES, vpc });
    const handler = fromEntry({
      'main.js': 'exports.handler = async () => globalThis.migrate();',
      'migrations/1.js': '',
    });
    addTask(stack, kit.Job.fromHandler(handler, { vpc, database: kit.JobDatabase.fromInstance(instance) }));
  },
  notKept: (stack) => kit.Things.of(new cdk.aws_sns.Topic(stack, 'Events', { fifo: true })).keepLogicalIds('Old'),
  notMoved: (stack) => kit.Things.of(addThing(stack)).movedFrom({ path: 'Old' }),
  notRerun: (stack) => (addThing(stack), kit.Things.of(stack).rerunOn([1])),
  objectsArePruned: (stack) => {
    const bucket = new s3.Bucket(stack, 'Bucket');
    new BucketDeployment(stack, 'Files', { destinationBucket: bucket, sources: [Source.asset(SITE)] });
    new kit.BucketObject(stack, 'Banner', { bucket, key: 'banner', source: kit.ObjectSource.string('sale') });
  },
  objectsGoBeforeJob: (stack) => {
    const bucket = new s3.Bucket(stack, 'Bucket');
    new kit.BucketFolder(stack, 'Site', { bucket, path: SITE });
    const fn = aFunction(stack, 'Fn', { environment: { BUCKET: bucket.bucketName } });
    new kit.DeployTask(stack, 'Task', { onDestroy: kit.Job.lambdaFunction(fn) });
  },
  outputLostInMigration: read('SecretsManager', 'createSecret', { Name: 'db' }, 'ARN', {
    migratedFromAwsCustomResource: true,
  }),
  partRunsBeforeJob: (stack) => {
    const backend = new Construct(stack, 'Backend');
    aFunction(backend, 'Worker');
    aFunction(backend, 'Api').grantInvoke(addTask(stack, kit.Job.fromHandler(aHandler()), { before: [backend] }));
  },
  propertiesAreStrings: (stack) => {
    cdk.Annotations.of(stack).acknowledgeWarning('cdk-custom-resource-kit:handler');
    aProvider(stack, { handler: fromEntry({ 'main.js': WITHOUT_READ }) });
  },
  relayedContract: (stack) =>
    new Key(stack, 'Key', { provider: new kit.RelayProvider(stack, 'Provider', { handler: aFunction(stack) }) }),
  rerunOnOtherStack: (stack) => {
    const { queueUrl } = new cdk.aws_sqs.Queue(addStack(stack), 'Queue');
    addTask(stack, kit.Job.lambdaFunction(aFunction(stack)), { rerunOn: [queueUrl] });
  },
  rollbackDeletesRetained: (stack) =>
    addThing(stack, fromEntry({ 'main.js': NAMED }), cdk.RemovalPolicy.RETAIN_ON_UPDATE_OR_DELETE),
  sameThing: (stack) => {
    const props = { provider: aProvider(stack), resourceType: 'Custom::User', properties: { name: 'bob' } };
    for (const id of ['Bob', 'Owner']) new kit.TypedCustomResource(stack, id, { ...props, namedBy: ['name'] });
  },
  secretCrossesRegions: (stack) =>
    addReader(addStack(stack, 'us-east-1'), new Key(stack, 'Key', { provider: aProvider(stack) }).value),
  secretFile: (stack) =>
    addTask(stack, kit.Job.fromHandler(fromEntry({ 'main.js': JOB, 'config/.env': '' }, { files: ['config'] }))),
  secretInExecution: (stack) =>
    addCall(stack, {
      onCreate: secret('rotateSecret', { waitFor: secret('describeSecret') }),
      onRead: secret('getSecretValue'),
      outputs: { SecretString: kit.OutputType.STRING },
      secretOutputs: ['SecretString'],
      vpc: new cdk.aws_ec2.Vpc(stack, 'Vpc'),
    }),
  secretInJobInput: (stack) => {
    const { value } = new Key(stack, 'Key', { provider: aProvider(stack) });
    addTask(stack, kit.Job.lambdaFunction(aFunction(stack), { payload: { key: value } }));
  },
  secretInTemplate: warnFromPython('secretInTemplate'),
  tokenIsLost: (stack) =>
    addCall(stack, { onUpdate: secret('updateSecret', { parameters: { SecretId: 'port--1.8881545897087626E289' } }) }),
  topicHasOtherProvider: (stack) => {
    const transport = kit.ProviderTransport.snsTopic({ topic: new cdk.aws_sns.Topic(stack, 'Topic') });
    for (const id of ['First', 'Second']) new kit.ResourceProvider(stack, id, { handler: aHandler(), transport });
  },
  unfitHandler: (stack) => kit.Things.of(addThing(stack)).adopt(),
  unmaskedOutput: read('IAM', 'createAccessKey', { UserName: 'mailer' }, 'AccessKey.SecretAccessKey'),
  unmaskedProperty: (stack) =>
    new kit.TypedCustomResource(stack, 'User', {
      provider: aProvider(stack),
      resourceType: 'Custom::User',
      properties: { key: new cdk.aws_iam.CfnAccessKey(stack, 'Key', { userName: 'bob' }).attrSecretAccessKey },
      outputs: { arn: kit.OutputType.STRING },
    }),
  uploadIsNotWatched: waitForUpload(true),
  valueNotMoved: (stack) => {
    const handler = kit.ProviderHandler.fromEntry(path.join(aFolder({ 'package.json': '{}', 'a.js': NAMED }), 'a.js'));
    const properties = { name: 'bob', password: new cdk.aws_secretsmanager.Secret(stack, 'Password').secretArn };
    const provider = aProvider(stack, { handler });
    new kit.TypedCustomResource(stack, 'Bob', { provider, resourceType: 'Custom::User', properties });
    kit.Things.of(stack).movedFrom({ stackName: 'Old' });
  },
  wrongPredecessor: (stack) => {
    const provider = aProvider(stack, { handler: fromEntry({ 'main.js': NAMED }) });
    for (const name of ['bob', 'eve']) {
      const user = new kit.TypedCustomResource(stack, name, {
        provider,
        resourceType: 'Custom::User',
        properties: { name },
      });
      kit.Things.of(user).movedFrom({ stackName: 'Old', path: 'User' });
    }
  },
};

export const HARMLESS: readonly (readonly [string, ErrorId, Declare])[] = [
  [
    'a value for DNS',
    'unmaskedOutput',
    read('SES', 'verifyDomainIdentity', { Domain: 'a.example' }, 'VerificationToken'),
  ],
  ['the token of a creation', 'unmaskedOutput', read('EFS', 'createFileSystem', {}, 'CreationToken')],
  ['an encrypted key', 'unmaskedOutput', read('KMS', 'generateDataKeyPair', {}, 'PrivateKeyCiphertextBlob')],
  ['the token for the next request', 'unmaskedOutput', read('CloudWatchLogs', 'putLogEvents', {}, 'nextSequenceToken')],
  [
    'a time in the ID of a call that runs once',
    'changingPhysicalResourceId',
    (stack) => addCall(stack, { onCreate: secret('rotateSecret', { physicalResourceId: PhysicalResourceId.of(NOW) }) }),
  ],
  ['a job that only waits for an upload', 'uploadIsNotWatched', waitForUpload(false)],
  [
    'a seed that shares the configuration of migrations',
    'fileNotDeployed',
    useConfiguration("module.exports = async () => globalThis.knex(require('./config')).seed.run();"),
  ],
];

export const SECRET_FIELDS: readonly (readonly [string, Declare])[] = [
  ['a key of API Gateway', read('APIGateway', 'createApiKey', { name: 'shop' }, 'value')],
  ['a key of a usage plan', read('api-gateway', 'CreateUsagePlanKey', { usagePlanId: 'a', keyId: 'b' }, 'value')],
  ['a key of AppSync', read('AppSync', 'create_api_key', { apiId: 'shop' }, 'apiKey.id')],
  ['a key of Location', read('Location', 'createKey', { KeyName: 'shop' }, 'Key')],
  ['a token of Grafana', read('Grafana', 'createWorkspaceServiceAccountToken', {}, 'serviceAccountToken.key')],
  ['a stream key', read('IVS', 'createStreamKey', { channelArn: 'arn' }, 'streamKey.value')],
  ["a VPN's keys", read('EC2', 'createVpnConnection', {}, 'VpnConnection.CustomerGatewayConfiguration')],
  ['an activation code', read('SSM', 'createActivation', { IamRole: 'shop' }, 'ActivationCode')],
  [
    'a decrypted parameter that is the physical ID',
    (stack) => {
      const physicalResourceId = PhysicalResourceId.fromResponse('Parameter.Value');
      const parameters = { Name: 'db', WithDecryption: true };
      addCall(stack, { onUpdate: { service: 'SSM', action: 'getParameter', parameters, physicalResourceId } });
    },
  ],
  [
    'a key in a moved call',
    read('AppSync', 'createApiKey', { apiId: 'shop' }, 'apiKey.id', {
      onUpdate: { service: 'AppSync', action: 'createApiKey', parameters: { apiId: 'shop' } },
      migratedFromAwsCustomResource: true,
    }),
  ],
  [
    'a key that is the physical ID of a moved call',
    (stack) => {
      const physicalResourceId = PhysicalResourceId.fromResponse('apiKey.id');
      const onCreate = {
        service: 'AppSync',
        action: 'createApiKey',
        parameters: { apiId: 'shop' },
        physicalResourceId,
      };
      addCall(stack, { onCreate, migratedFromAwsCustomResource: true });
    },
  ],
  ...['password', 'api_key', 'secret-key', 'connectionString', 'DATABASE_URL'].map((name): [string, Declare] => [
    `a job's ${name}`,
    (stack) => addTask(stack, kit.Job.lambdaFunction(aFunction(stack)), { outputs: { [name]: kit.OutputType.STRING } }),
  ]),
];
