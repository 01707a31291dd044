import * as fs from 'fs';
import * as path from 'path';
import {
  DefaultStackSynthesizer,
  Duration,
  FileAssetLocation,
  FileAssetSource,
  LegacyStackSynthesizer,
  PropertyInjectors,
  Stack,
} from 'aws-cdk-lib';
import { Annotations, Match } from 'aws-cdk-lib/assertions';
import * as ec2 from 'aws-cdk-lib/aws-ec2';
import * as iam from 'aws-cdk-lib/aws-iam';
import * as lambda from 'aws-cdk-lib/aws-lambda';
import * as rds from 'aws-cdk-lib/aws-rds';
import * as s3 from 'aws-cdk-lib/aws-s3';
import { Secret } from 'aws-cdk-lib/aws-secretsmanager';
import { CustomResourceConfig } from 'aws-cdk-lib/custom-resources';
import { aFunction, theTask } from './support';
import { toRecord } from '../../../lambda/shared/values';
import { DeployTask, DeployTaskProps, HandlerJobOptions, Job, ProviderHandler } from '../../../src';
import {
  aFolder,
  aHandler,
  anApp,
  aStack,
  getResources,
  removeTemporaryFolders,
  temporaryFolder,
  theOne,
} from '../support';

afterAll(removeTemporaryFolders);

function aTask(stack: Stack, options: HandlerJobOptions = {}, props: DeployTaskProps = {}): DeployTask {
  return new DeployTask(stack, 'Task', { job: Job.fromHandler(aHandler(), options), ...props });
}

const aVpc = (stack: Stack) => new ec2.Vpc(stack, 'Vpc', { maxAzs: 2, restrictDefaultSecurityGroup: false });
const theFunction = (stack: Stack) => theOne(stack, 'AWS::Lambda::Function', /^TaskJobFunction/)[1];
const listWaitedFor = (stack: Stack) => getResources(stack)[theTask(stack)[0]]?.DependsOn ?? [];

test('the code, the handler name and the runtime come from the handler, in any language', () => {
  const stack = aStack();
  const folder = aFolder({ 'migrate.py': 'def run(event, context): pass' });
  const handler = ProviderHandler.fromAsset(folder, 'migrate.run', { runtime: lambda.Runtime.PYTHON_3_13 });

  new DeployTask(stack, 'Task', { job: Job.fromHandler(handler, { payload: { to: 3 } }) });

  expect(theFunction(stack)).toMatchObject({ Handler: 'migrate.run', Runtime: 'python3.13', Timeout: 900 });
  expect(theFunction(stack).Environment).toBeUndefined();
  expect(theTask(stack)[1].job.input).toEqual({ to: 3 });
});

describe('a job in another language is told to set runtime, because a RelayProvider serves no jobs', () => {
  const addTask = (handler: ProviderHandler, options?: HandlerJobOptions): Stack => {
    const stack = aStack();
    new DeployTask(stack, 'Task', { job: Job.fromHandler(handler, options) });
    return stack;
  };

  test.each([
    ['shop.Migrate::run', 'shop/Migrate.class', '"shop.Migrate::run"', lambda.Runtime.JAVA_21],
    ['Shop::Shop.Migrate::Run', 'Shop.dll', '"Shop::Shop.Migrate::Run"', lambda.Runtime.DOTNET_8],
    ['bootstrap', 'bootstrap', '"bootstrap"', lambda.Runtime.PROVIDED_AL2023],
    ['migrate.run', 'migrate.rb', 'migrate.rb', lambda.Runtime.RUBY_3_3],
    ['migrate.run', 'migrate.py', 'migrate.py', lambda.Runtime.PYTHON_3_13],
  ])('the handler %s in %s', (name, file, evidence, runtime) => {
    const handler = ProviderHandler.fromAsset(aFolder({ [file]: '' }), name);

    expect(() => addTask(handler)).toThrow(
      new Error(
        `Stack/Task/Job: ${evidence} is not a Node.js handler, and runtime is not set. Set runtime to the Lambda ` +
          'runtime that the code is written for.',
      ),
    );
    expect(theFunction(addTask(handler, { runtime }))).toMatchObject({ Handler: name, Runtime: runtime.name });
  });

  test('a jar whose handler names only a class', () => {
    const handler = ProviderHandler.fromAsset(path.join(aFolder({ 'shop.jar': '' }), 'shop.jar'), 'shop.Migrate');

    expect(() => addTask(handler)).toThrow('shop.jar is not a Node.js handler, and runtime is not set. Set runtime');
    expect(theFunction(addTask(handler, { runtime: lambda.Runtime.JAVA_21 })).Runtime).toBe('java21');
  });

  test.each([undefined, lambda.Runtime.JAVA_21])('a source file as the entry, with the runtime %s', (runtime) => {
    const handler = ProviderHandler.fromEntry(path.join(aFolder({ 'Migrate.java': '' }), 'Migrate.java'));

    expect(() => addTask(handler, { runtime })).toThrow(
      /\. Pass the built code to ProviderHandler\.fromAsset, and set runtime\.$/,
    );
  });
});

test("the function ends with the task's timeout, because Lambda cannot stop it", () => {
  const stack = aStack();

  aTask(stack, {}, { timeout: Duration.minutes(2) });

  expect(theFunction(stack).Timeout).toBe(120);
});

test('the function runs for longer than 15 minutes only if the job asks for that', () => {
  const [asking, silent] = [aStack(), aStack()];

  aTask(asking, { timeout: Duration.minutes(30) });
  aTask(silent, {}, { timeout: Duration.minutes(30) });

  expect([asking, silent].map((stack) => theFunction(stack).Timeout)).toEqual([1800, 900]);
});

class SaltingSynthesizer extends DefaultStackSynthesizer {
  public override addFileAsset(asset: FileAssetSource): FileAssetLocation {
    return super.addFileAsset({ ...asset, sourceHash: asset.sourceHash.slice(1) });
  }
}

test.each([
  [DefaultStackSynthesizer, true],
  [SaltingSynthesizer, false],
  [LegacyStackSynthesizer, false],
])('the asset has unfrozen code of this library only if that cannot run the job again: %p', (Synthesizer, hasCode) => {
  const app = anApp({ outdir: temporaryFolder() });
  const entry = path.join(aFolder({ 'job.ts': 'export const handler = async () => 1;' }), 'job.ts');
  const job = Job.fromHandler(ProviderHandler.fromEntry(entry));

  new DeployTask(new Stack(app, 'Stack', { synthesizer: new Synthesizer() }), 'Task', { job });

  const { directory } = app.synth();
  const jobs = fs
    .readdirSync(directory, { recursive: true, encoding: 'utf8' })
    .filter((file) => path.basename(file) === 'index.js')
    .map((file) => fs.readFileSync(path.join(directory, file), 'utf8'))
    .filter((code) => code.length < 10_000);
  expect(jobs.map((code) => code.includes('errorType'))).toEqual([hasCode]);
});

test('the job runs again after a change of its code, files or environment, but not of a comment or its memory', () => {
  const folder = aFolder({ 'migrate.ts': 'export const handler = async () => 1;', 'sql/1.sql': 'SELECT 1' });
  const findVersion = (options: HandlerJobOptions = {}): string => {
    const stack = aStack();
    const handler = ProviderHandler.fromEntry(path.join(folder, 'migrate.ts'), { files: ['sql'] });
    new DeployTask(stack, 'Task', { job: Job.fromHandler(handler, options) });
    return theTask(stack)[1].version;
  };
  const versions = [findVersion(), findVersion({ environment: { STAGE: 'test' } })];

  fs.writeFileSync(path.join(folder, 'migrate.ts'), '// A comment\nexport const handler = async () => 1;');
  expect(findVersion({ memorySize: 1024 })).toBe(versions[0]);
  fs.writeFileSync(path.join(folder, 'sql/2.sql'), 'SELECT 2');
  versions.push(findVersion());
  fs.writeFileSync(path.join(folder, 'migrate.ts'), 'export const handler = async () => 2;');
  versions.push(findVersion());

  expect(new Set(versions).size).toBe(4);
});

test('a job reaches a database in another stack and its secret, and waits for the rule and the permission', () => {
  const app = anApp();
  const [data, stack] = [new Stack(app, 'Data'), new Stack(app, 'Service')];
  const vpc = aVpc(data);
  const database = new rds.DatabaseInstance(data, 'Database', { engine: rds.DatabaseInstanceEngine.POSTGRES, vpc });

  aTask(stack, { vpc, secretArns: { DATABASE: database.secret! }, connectsTo: [database] });

  const [rule] = theOne(stack, 'AWS::EC2::SecurityGroupIngress');
  const [policy, { PolicyDocument }] = theOne(stack, 'AWS::IAM::Policy', /^TaskJobRoleDefaultPolicy/);
  expect(listWaitedFor(stack)).toEqual(expect.arrayContaining([rule, policy]));
  expect(PolicyDocument).toMatchObject({
    Statement: [
      {
        Action: expect.arrayContaining(['secretsmanager:GetSecretValue']),
        Resource: toRecord(toRecord(theFunction(stack).Environment).Variables).DATABASE,
      },
    ],
  });
});

test('the variable of a secret that is imported by name holds the name, because its ARN is partial', () => {
  const stack = aStack();

  aTask(stack, { secretArns: { KEY: Secret.fromSecretNameV2(stack, 'Key', 'shop-secret') } });

  expect(theFunction(stack).Environment).toEqual({ Variables: { KEY: 'shop-secret' } });
});

test('a name that ends like the suffix of an ARN is cut in a partial ARN, but not by name or in a complete ARN', () => {
  const stack = new Stack(anApp(), 'Stack', { env: { account: '111111111111', region: 'us-east-1' } });
  const arn = 'arn:aws:secretsmanager:us-east-1:111111111111:secret:prod/db-secret';
  const secretArns = {
    PARTIAL: Secret.fromSecretPartialArn(stack, 'Partial', arn),
    NAME: Secret.fromSecretNameV2(stack, 'Name', 'prod/db-secret'),
    COMPLETE: Secret.fromSecretCompleteArn(stack, 'Complete', `${arn}-Ab12Cd`),
  };

  aTask(stack, { secretArns });

  const Variables = { PARTIAL: 'prod/db', NAME: 'prod/db-secret', COMPLETE: `${arn}-Ab12Cd` };
  expect(theFunction(stack).Environment).toEqual({ Variables });
});

test.each([
  ['account', 'arn:aws:secretsmanager:us-east-1:222222222222:secret:shop'],
  ['region', 'arn:aws:secretsmanager:eu-west-1:111111111111:secret:shop'],
])('the variable of a secret in another %s holds its partial ARN, because a name would not reach it', (_what, arn) => {
  const stack = new Stack(anApp(), 'Stack', { env: { account: '111111111111', region: 'us-east-1' } });

  aTask(stack, { secretArns: { KEY: Secret.fromSecretPartialArn(stack, 'Key', arn) } });

  expect(theFunction(stack).Environment).toEqual({ Variables: { KEY: arn } });
});

test('connectsTo causes no warning about an ignored egress rule', () => {
  const stack = aStack();
  const vpc = aVpc(stack);
  const securityGroups = [new ec2.SecurityGroup(stack, 'Database', { vpc })];

  aTask(stack, { vpc, connectsTo: [new ec2.Connections({ securityGroups, defaultPort: ec2.Port.POSTGRES })] });

  theOne(stack, 'AWS::EC2::SecurityGroupIngress', /Database/);
  Annotations.fromStack(stack).hasNoWarning('*', Match.stringLikeRegexp('Egress'));
});

test('a grant to the task reaches the functions of job and onDestroy, and not the shared function', () => {
  const stack = aStack();
  const task = aTask(stack, {}, { onDestroy: Job.fromHandler(aHandler()) });

  new s3.Bucket(stack, 'Seeds').grantRead(task);

  const holders = Object.entries(getResources(stack)).filter(([, one]) => /s3:GetObject/.test(JSON.stringify(one)));
  expect(holders.map(([id]) => id)).toEqual([expect.stringMatching(/^TaskJobRoleDefaultPolicy/)]);
  expect(theOne(stack, 'AWS::Lambda::Function', /^TaskOnDestroyJob/)[1].Role).toEqual(theFunction(stack).Role);
  expect(theOne(stack, 'AWS::IAM::Role', /^TaskJobRole/)[1].ManagedPolicyArns).toBeUndefined();
});

test('a grant to a task with another kind of job is rejected', () => {
  const stack = aStack();
  const task = new DeployTask(stack, 'Task', { job: Job.lambdaFunction(aFunction(stack)) });

  expect(() => new s3.Bucket(stack, 'Seeds').grantRead(task)).toThrow("Grant them to the job's own function");
});

test("the task's connections are those of the function", () => {
  const stack = aStack();
  const vpc = aVpc(stack);
  const cache = new ec2.SecurityGroup(stack, 'Cache', { vpc });

  aTask(stack, { vpc }).connections.allowTo(cache, ec2.Port.tcp(6379));

  const [, { SourceSecurityGroupId }] = theOne(stack, 'AWS::EC2::SecurityGroupIngress');
  expect(toRecord(theFunction(stack).VpcConfig).SecurityGroupIds).toEqual([SourceSecurityGroupId]);
});

test('blueprints and CustomResourceConfig reach the function and its log group', () => {
  const stack = aStack();
  const vpc = aVpc(stack);
  const defaults = { vpc, tracing: lambda.Tracing.ACTIVE, architecture: lambda.Architecture.ARM_64, retryAttempts: 1 };
  PropertyInjectors.of(stack).add({
    constructUniqueId: lambda.Function.PROPERTY_INJECTION_ID,
    inject: (props) => ({ ...defaults, ...props }),
  });
  CustomResourceConfig.of(stack).addLogRetentionLifetime(365);

  aTask(stack);

  expect(theFunction(stack)).toMatchObject({ Architectures: ['arm64'], TracingConfig: { Mode: 'Active' } });
  expect(JSON.stringify(theOne(stack, 'AWS::IAM::Policy', /^TaskJobPolicy/))).toContain('xray:PutTraceSegments');
  expect(JSON.stringify(theOne(stack, 'AWS::IAM::Policy', /^TaskJobNetwork/))).toContain('ec2:CreateNetworkInterface');
  expect(theOne(stack, 'AWS::Logs::LogGroup', /^TaskJob/)[1].RetentionInDays).toBe(365);
  Annotations.fromStack(stack).hasInfo('/Stack/Task/Job', Match.stringLikeRegexp('retryAttempts.*only a deployment'));
});

test('a role in functionOptions gets the permissions, and no role is created', () => {
  const stack = aStack();
  const role = iam.Role.fromRoleName(stack, 'Role', 'migrations');

  aTask(stack, { functionOptions: { role } });

  expect(theOne(stack, 'AWS::IAM::Policy', /^TaskJobPolicy/)[1].Roles).toEqual(['migrations']);
  expect(Object.keys(getResources(stack)).filter((id) => id.startsWith('TaskJobRole'))).toEqual([]);
});

test.each<[string, (stack: Stack) => object]>([
  ['timeout must be a whole number of seconds from 1 second to 30 minutes', () => ({ timeout: Duration.minutes(31) })],
  ['secretArns must have a secret for DB, but it has undefined', () => ({ secretArns: { DB: undefined } })],
  ['DB is in both', (stack) => ({ environment: { DB: 'a' }, secretArns: { DB: new Secret(stack, 'Secret') } })],
  ['connectsTo requires vpc', () => ({ connectsTo: [new ec2.Connections({ defaultPort: ec2.Port.tcp(1) })] })],
  ['which has no default port', (stack) => ({ vpc: aVpc(stack), connectsTo: [ec2.Peer.anyIpv4()] })],
  ['must not contain timeout. Set it directly on the job', () => ({ functionOptions: { timeout: Duration.days(1) } })],
  ['must not contain retryAttempts, because', () => ({ functionOptions: { retryAttempts: 1 } })],
])('synthesis fails with "%s"', (message, createOptions) => {
  const stack = aStack();

  expect(() => aTask(stack, createOptions(stack))).toThrow(new RegExp(`^Stack/Task/Job: .*${message}`));
});

test('aws-cdk-lib rejects vpcSubnets without vpc', () => {
  expect(() => aTask(aStack(), { vpcSubnets: {} })).toThrow(/vpcSubnets.* VPC/);
});
