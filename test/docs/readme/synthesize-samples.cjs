/**
 * Synthesizes each sample that holds statements for a stack's constructor, and prints its errors by file.
 * readme.nightly.test.ts runs this in the project that has compiled them.
 */
const { readdirSync, readFileSync, writeFileSync } = require('node:fs');
const { createRequire } = require('node:module');
const path = require('node:path');
const { compileFunction } = require('node:vm');
const cdk = require('aws-cdk-lib');
const kit = require('cdk-custom-resource-kit');

const { aws_ec2: ec2, aws_ecs: ecs, aws_lambda: lambda, aws_rds: rds } = cdk;

const aFunction = (scope, id) =>
  new lambda.Function(scope, id, {
    runtime: lambda.Runtime.NODEJS_22_X,
    handler: 'index.handler',
    code: lambda.Code.fromAsset('handler'),
  });
const aCall = (scope, id) =>
  new kit.AwsCall(scope, id, { onRead: { service: 'STS', action: 'getCallerIdentity' }, resources: ['*'] });
const OUTPUTS = Object.fromEntries(
  ['clientSecret', 'secretName', 'readerHost'].map((name) => [name, kit.OutputType.STRING]),
);
const aResource = (scope, id) =>
  new kit.TypedCustomResource(scope, id, { provider, resourceType: 'Custom::User', outputs: OUTPUTS });
const WITHOUT_MARK = `exports.handler = require('cdk-custom-resource-kit/runtime').defineNamedHandler({
  hasMark: false, replaceOn: ['name'], find() {}, apply() {}, delete() {} });`;
const aMonitorProvider = (scope) =>
  kit.ResourceProvider.getOrCreate(scope, 'Monitors', {
    handler: kit.ProviderHandler.fromEntry('lib/monitor.handler.ts'),
  });
const aNamedResource = (scope, id) => {
  const handler = kit.ProviderHandler.fromEntry('lib/dns-record.handler.ts');
  const provider = kit.ResourceProvider.getOrCreate(scope, 'Named', { handler });
  return new kit.TypedCustomResource(scope, id, { provider, resourceType: 'Custom::Record', properties: { name: id } });
};

/** The values of the samples' `declare const` lines. Each is a global, and is created when it is first used. */
const DECLARED = {
  alice: aNamedResource,
  apiUrl: (scope, id) => new cdk.CfnParameter(scope, id).valueAsString,
  application: aFunction,
  bob: aNamedResource,
  broker: aFunction,
  bucket: (scope, id) => new cdk.aws_s3.Bucket(scope, id),
  call: aCall,
  client: (scope, id) => {
    const resource = aResource(scope, id);
    return { clientSecret: resource.getAttString('clientSecret'), secretName: resource.getAttString('secretName') };
  },
  createSchedule: aCall,
  database: (scope, id) => new rds.DatabaseInstance(scope, id, { engine: rds.DatabaseInstanceEngine.POSTGRES, vpc }),
  distribution: (scope, id) => {
    const origin = cdk.aws_cloudfront_origins.S3BucketOrigin.withOriginAccessControl(bucket);
    return new cdk.aws_cloudfront.Distribution(scope, id, { defaultBehavior: { origin } });
  },
  fn: aFunction,
  mailer: aFunction,
  membership: (scope, id) => {
    writeFileSync('membership.handler.js', WITHOUT_MARK);
    const handler = kit.ProviderHandler.fromEntry('membership.handler.js');
    const provider = new kit.ResourceProvider(scope, 'Memberships', { handler });
    return new kit.TypedCustomResource(scope, id, { provider, resourceType: 'Custom::Membership' });
  },
  monitor: (scope, id) =>
    new kit.TypedCustomResource(scope, id, { provider: aMonitorProvider(scope), resourceType: 'Custom::Monitor' }),
  nested: (scope, id) => new cdk.NestedStack(scope, id),
  ops: (scope) => new cdk.Stack(scope.node.root, 'Ops'),
  opsProvider: () => aMonitorProvider(ops),
  orders: aNamedResource,
  password: (scope, id) => new cdk.aws_secretsmanager.Secret(scope, id),
  project: (scope, id) =>
    new cdk.aws_codebuild.Project(scope, id, { buildSpec: cdk.aws_codebuild.BuildSpec.fromObject({}) }),
  provider: (scope, id) =>
    new kit.ResourceProvider(scope, id, { handler: kit.ProviderHandler.fromAsset('handler', 'index.handler') }),
  readers: () => ['ann', 'bob'],
  robert: aNamedResource,
  scheduleRole: (scope, id) => new cdk.aws_iam.Role(scope, id, { assumedBy: new cdk.aws_iam.AccountRootPrincipal() }),
  service: () => web.service,
  sessions: aResource,
  shop: (scope) => scope,
  stateMachineArn: () => 'arn:aws:states:eu-west-1:111122223333:stateMachine:backfill',
  store: (scope, id) => {
    aNamedResource(scope, id);
    return aNamedResource(new cdk.Stack(scope.node.root, 'Store'), id).node.scope;
  },
  table: (scope, id) => new cdk.aws_dynamodb.Table(scope, id, { partitionKey: { name: 'id', type: 'S' } }),
  topic: (scope, id) => new cdk.aws_sns.Topic(scope, id),
  upload: (scope, id) => new kit.BucketFolder(scope, id, { bucket, path: 'templates' }),
  user: aResource,
  userFunction: aFunction,
  vpc: (scope, id) => new ec2.Vpc(scope, id),
  web: (scope, id) =>
    new cdk.aws_ecs_patterns.ApplicationLoadBalancedFargateService(scope, id, {
      vpc,
      taskImageOptions: { image: ecs.ContainerImage.fromRegistry('shop:1') },
    }),
};

function declareIn(app) {
  for (const [name, create] of Object.entries(DECLARED)) {
    let value;
    const get = () => (value ??= create(app.node.findChild('Shop'), `Declared-${name}`));
    Object.defineProperty(globalThis, name, { get, configurable: true });
  }
}

function listErrors(file) {
  const app = new cdk.App({ outdir: `cdk.out/${path.basename(file)}` });
  declareIn(app);

  // A sample cannot set a context value in a stack that already has the fixture's bucket.
  const code = `${readFileSync(file, 'utf8').replace(/const bucket = .*/, '')}\nreturn ExampleStack;`;
  const load = compileFunction(code, ['exports', 'require', '__dirname'], { filename: file });
  new (load({}, createRequire(file), path.dirname(file)))(app, 'Shop');

  const messages = app.synth().stacksRecursively.flatMap((stack) => stack.messages);
  return messages.filter(({ level }) => level === 'error').map(({ entry }) => entry.data);
}

const errors = {};
for (const name of readdirSync('lib').filter((one) => /\.md-\d+\.js$/.test(one))) {
  try {
    errors[name] = listErrors(path.resolve('lib', name));
  } catch (error) {
    errors[name] = [error.message];
  }
}
console.log(JSON.stringify(errors));
