/** Runs the CLI's `check` against the emulator: beside resources that exist, and with aws-cdk-lib's own handlers. */
import { execFile } from 'node:child_process';
import { mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { paginateDescribeStacks } from '@aws-sdk/client-cloudformation';
import { CloudWatchLogsClient, DescribeLogGroupsCommand } from '@aws-sdk/client-cloudwatch-logs';
import { DescribeTableCommand, DynamoDBClient } from '@aws-sdk/client-dynamodb';
import { GetRoleCommand, IAMClient } from '@aws-sdk/client-iam';
import { GetObjectCommand, HeadBucketCommand, PutObjectCommand } from '@aws-sdk/client-s3';
import { GetSecretValueCommand, SecretsManagerClient } from '@aws-sdk/client-secrets-manager';
import { GetTopicAttributesCommand, SNSClient } from '@aws-sdk/client-sns';
import { App, CfnOutput, RemovalPolicy, Stack } from 'aws-cdk-lib';
import { LogRetention } from 'aws-cdk-lib/aws-logs';
import { Queue } from 'aws-cdk-lib/aws-sqs';
import * as fc from 'fast-check';
import { cloudFormation, s3 } from './support/emulator';
import { readPages } from './support/pages';
import { installClients } from './support/sdk-clients';
import { LocalCloudFormation, succeeded } from '../../../local';
import { findTakenName } from '../../../local/cloudformation/resources/emulator/emulated-names';
import { Emulator } from '../../../local/cloudformation/resources/emulator/emulator';
import { ValueObject } from '../../../local/cloudformation/template/value';
import { skipAllBut } from '../../local/check/support/run';
import { runCli, stripProgress } from '../../local/cli/support/run-cli';
import { writeAssembly } from '../../local/support/mini-assembly';
import { RUNS, SEED } from '../../support/fuzz';

const run = promisify(execFile);
const CLI = join(__dirname, '../../../lib-node/local/cli/main.js');
const emulator = process.env.AWS_ENDPOINT_URL ?? '';
const ONLY_SURVEY = Object.keys(skipAllBut() ?? {}).flatMap((rule) => ['--skip', `${rule}=to save time`]);

interface Kind {
  readonly Type: string;
  readonly nameProperty: string;
  readonly Properties?: object;
  /** Reads what would show a change, a deletion or a new creation. */
  read(id: string): Promise<unknown>;
}

const KINDS: Readonly<Record<string, Kind>> = {
  Bucket: {
    Type: 'AWS::S3::Bucket',
    nameProperty: 'BucketName',
    read: async (Bucket) => (await s3.send(new GetObjectCommand({ Bucket, Key: 'data' }))).Body?.transformToString(),
  },
  Table: {
    Type: 'AWS::DynamoDB::Table',
    nameProperty: 'TableName',
    Properties: {
      BillingMode: 'PAY_PER_REQUEST',
      KeySchema: [{ AttributeName: 'id', KeyType: 'HASH' }],
      AttributeDefinitions: [{ AttributeName: 'id', AttributeType: 'S' }],
    },
    read: async (TableName) => (await new DynamoDBClient().send(new DescribeTableCommand({ TableName }))).Table,
  },
  Logs: {
    Type: 'AWS::Logs::LogGroup',
    nameProperty: 'LogGroupName',
    read: async (logGroupNamePrefix) =>
      (await new CloudWatchLogsClient().send(new DescribeLogGroupsCommand({ logGroupNamePrefix }))).logGroups,
  },
  Secret: {
    Type: 'AWS::SecretsManager::Secret',
    nameProperty: 'Name',
    Properties: { GenerateSecretString: {} },
    read: async (SecretId) =>
      (await new SecretsManagerClient().send(new GetSecretValueCommand({ SecretId }))).SecretString,
  },
  Role: {
    Type: 'AWS::IAM::Role',
    nameProperty: 'RoleName',
    Properties: { AssumeRolePolicyDocument: { Version: '2012-10-17', Statement: [] } },
    read: async (RoleName) => (await new IAMClient().send(new GetRoleCommand({ RoleName }))).Role,
  },
  Topic: {
    Type: 'AWS::SNS::Topic',
    nameProperty: 'TopicName',
    read: async (TopicArn) => (await new SNSClient().send(new GetTopicAttributesCommand({ TopicArn }))).Attributes,
  },
};

/** Writes an object into the bucket that it is given, if any. */
const HANDLER = `
  const response = require('cfn-response');
  exports.handler = (event, context) => {
    const { Bucket } = event.ResourceProperties;
    const written = Bucket && fetch(process.env.AWS_ENDPOINT_URL + '/' + Bucket + '/a b', { method: 'PUT', body: 'new' });
    Promise.resolve(written).then(() => response.send(event, context, response.SUCCESS, {}, 'constant'));
  };`;

function createApp(stackName: string, resources: object, properties: object = {}, ZipFile = HANDLER): string {
  const Resources = {
    ...resources,
    Function: {
      Type: 'AWS::Lambda::Function',
      Properties: { Code: { ZipFile }, Handler: 'index.handler', Runtime: 'nodejs22.x', Timeout: 30 },
    },
    Checked: {
      Type: 'Custom::Thing',
      Properties: { ServiceToken: { 'Fn::GetAtt': ['Function', 'Arn'] }, ...properties },
    },
  };
  return writeAssembly({ stacks: { [stackName]: { template: { Resources } } } });
}

async function listStacks(prefix: string): Promise<readonly unknown[]> {
  const pages = await readPages(paginateDescribeStacks({ client: cloudFormation }, {}));
  const stacks = pages.flatMap(({ Stacks = [] }) => Stacks);
  return stacks.filter(
    ({ StackName, StackStatus }) => StackName?.startsWith(prefix) && StackStatus !== 'DELETE_COMPLETE',
  );
}

test("a deployed stack's resources are unchanged after a check, which stops if it would meet one", async () => {
  const aResource = fc.record({
    kind: fc.constantFrom(...Object.entries(KINDS)),
    isNamed: fc.boolean(),
    isRetained: fc.boolean(),
  });
  const someResources = fc.uniqueArray(aResource, { minLength: 1, maxLength: 3, selector: ({ kind: [id] }) => id });
  let count = 0;
  const property = fc.asyncProperty(someResources, fc.boolean(), async (chosen, isSameStack) => {
    const prefix = `Beside${process.pid}x${(count += 1)}x`;
    const entries = chosen.map(({ kind: [id, { Type, nameProperty, Properties }], isNamed, isRetained }) => {
      const name = isNamed && { [nameProperty]: prefix.toLowerCase() };
      return [id, { Type, Properties: { ...Properties, ...name }, DeletionPolicy: isRetained ? 'Retain' : 'Delete' }];
    });
    const Resources = Object.fromEntries(entries);
    const deployed = new LocalCloudFormation(
      writeAssembly({ stacks: { [`${prefix}Dev`]: { template: { Resources } } } }),
      { emulator, strict: true },
    );
    const { events } = succeeded(await deployed.deploy().finally(async () => deployed.close()));
    const getId = (id: string) => events.find((one) => one.logicalId === id && one.physicalId)?.physicalId ?? '';
    if ('Bucket' in Resources) {
      await s3.send(new PutObjectCommand({ Bucket: getId('Bucket'), Key: 'data', Body: 'old' }));
    }
    const readAll = async () =>
      Promise.all([listStacks(prefix), ...chosen.map(async ({ kind: [id, { read }] }) => read(getId(id)))]);
    const before = await readAll();

    const app = createApp(`${prefix}${isSameStack ? 'Dev' : 'Test'}`, Resources);
    const { code, stderr } = await runCli(['check', app, '--endpoint', emulator, ...ONLY_SURVEY]);

    const meets = isSameStack || chosen.some(({ isNamed }) => isNamed);
    expect([code, stripProgress(stderr)]).toEqual(
      meets ? [2, expect.stringMatching(/\w+ \(AWS::.*\) already exists/)] : [0, ''],
    );
    expect(await readAll()).toEqual(before);
  });

  await fc.assert(property, { seed: SEED, numRuns: Math.ceil(RUNS / 80), endOnFailure: true });
});

test('a name is taken once a resource has it, also within a bus or a role', async () => {
  const name = `taken${process.pid}`;
  const PolicyDocument = {
    Version: '2012-10-17',
    Statement: [{ Effect: 'Allow', Action: 's3:GetObject', Resource: '*' }],
  };
  const parents = {
    Bus: { Type: 'AWS::Events::EventBus', Properties: { Name: name } },
    Role: { Type: 'AWS::IAM::Role', Properties: { ...KINDS.Role?.Properties, RoleName: name } },
    Key: { Type: 'AWS::KMS::Key', Properties: { KeyPolicy: PolicyDocument } },
  };
  const deploy = async (stackName: string, Resources: object) => {
    const assembly = writeAssembly({ stacks: { [stackName]: { template: { Resources } } } });
    const deployed = new LocalCloudFormation(assembly, { emulator, strict: true });
    return succeeded(await deployed.deploy().finally(async () => deployed.close()));
  };
  const { events } = await deploy(`${name}Parents`, parents);
  const TargetKeyId = events.find((one) => one.logicalId === 'Key' && one.physicalId)?.physicalId ?? '';
  const kinds = Object.entries<ValueObject>({
    'AWS::Events::Rule': { Name: name, EventBusName: name, EventPattern: { source: ['shop'] } },
    'AWS::IAM::Policy': { PolicyName: name, Roles: [name], PolicyDocument },
    'AWS::CloudWatch::Dashboard': { DashboardName: name, DashboardBody: '{"widgets":[]}' },
    'AWS::KMS::Alias': { AliasName: `alias/${name}`, TargetKeyId },
    'AWS::Logs::ResourcePolicy': { PolicyName: name, PolicyDocument: JSON.stringify(PolicyDocument) },
    'AWS::IAM::ManagedPolicy': { ManagedPolicyName: name, PolicyDocument },
  });
  const client = new Emulator(emulator, new AbortController().signal);
  const findAll = async () =>
    Promise.all(kinds.map(async ([type, properties]) => findTakenName(client, 'us-east-1', { type, properties })));
  const before = await findAll();

  await deploy(name, Object.fromEntries(kinds.map(([Type, Properties], index) => [`R${index}`, { Type, Properties }])));

  expect([before, await findAll()]).toEqual([
    kinds.map(() => undefined),
    [name, name, name, `alias/${name}`, name, name],
  ]);
});

test('a retained bucket that the check has created and filled is deleted, so that the check can run again', async () => {
  const Properties = { BucketName: 'checked-twice', VersioningConfiguration: { Status: 'Enabled' } };
  const Bucket = { Type: 'AWS::S3::Bucket', Properties, DeletionPolicy: 'Retain' };
  const app = createApp('Twice', { Bucket }, { Bucket: { Ref: 'Bucket' } });
  const check = async () => runCli(['check', app, '--endpoint', emulator, ...ONLY_SURVEY]);

  expect([await check(), await check()]).toMatchObject(Array(2).fill({ code: 0, stderr: 'checking: create\n' }));
  await expect(s3.send(new HeadBucketCommand({ Bucket: 'checked-twice' }))).rejects.toMatchObject({ name: 'NotFound' });
});

test('the report does not ask the user to delete what is in a table that the check deletes', async () => {
  const Table = { Type: KINDS.Table?.Type, Properties: { ...KINDS.Table?.Properties, TableName: 'left-rows' } };
  const rowHandler = `
    const response = require('cfn-response');
    exports.handler = (event, context) => {
      const headers = { 'X-Amz-Target': 'DynamoDB_20120810.PutItem', 'Content-Type': 'application/x-amz-json-1.0' };
      const body = JSON.stringify({ TableName: event.ResourceProperties.Table, Item: { id: { S: 'row' } } });
      const status = event.RequestType === 'Delete' ? response.FAILED : response.SUCCESS;
      fetch(process.env.AWS_ENDPOINT_URL, { method: 'POST', headers, body })
        .then(() => response.send(event, context, status, {}, 'row'));
    };`;
  const check = async (resources: object, name: unknown) =>
    runCli(['check', createApp('Rows', resources, { Table: name }, rowHandler), '--endpoint', emulator]);

  const own = await check({ Table }, { Ref: 'Table' });
  const foreign = await check({}, 'left-rows');

  expect([own.code, own.stdout]).toEqual([
    1,
    expect.stringContaining('The handler did not delete these things:\n  "row"'),
  ]);
  expect(own.stdout).toContain('hint: The check now deletes Table (AWS::DynamoDB::Table) from the emulator');
  expect(own.stdout).not.toContain('Delete them manually');
  await expect(KINDS.Table?.read('left-rows')).rejects.toMatchObject({ name: 'ResourceNotFoundException' });
  expect([foreign.code, foreign.stdout]).toEqual([1, expect.stringContaining('Delete them manually')]);
});

describe("aws-cdk-lib's own handlers", () => {
  const project = mkdtempSync(join(tmpdir(), 'project-'));
  beforeAll(async () => installClients(project, ['cloudwatch-logs', 'ssm']));

  /** A command that calls a service with the JSON protocol, and prints the response if it contains `member`. */
  const call = (region: string, service: string, target: string, input: string, member: string): string =>
    `curl --silent ${emulator} --header 'X-Amz-Target: ${target}' --header 'Content-Type: application/x-amz-json-1.1' ` +
    `--header 'Authorization: AWS4-HMAC-SHA256 Credential=test/20260101/${region}/${service}/aws4_request' ` +
    `--data "${input.replaceAll('"', '\\"')}" | grep '"${member}"'`;

  async function check(...args: readonly string[]): Promise<{ headings: readonly string[]; lines: readonly string[] }> {
    const command = [CLI, 'check', 'cdk.out', ...args, '--endpoint', emulator, '--require', 'ownership'];
    const { stdout, stderr } = await run(process.execPath, command, { cwd: project }).catch(
      (error: { stdout: string; stderr: string }) => error,
    );
    expect(stripProgress(stderr)).toBe('');
    const lines = stdout.trimEnd().split('\n');
    return { headings: lines.filter((line) => /^[A-Z ]+: /.test(line)), lines };
  }

  test('the first finding for the cross-region export writer is that a changed value is never written', async () => {
    const app = new App({ outdir: join(project, 'cdk.out') });
    const createStack = (id: string, region: string) =>
      new Stack(app, id, { env: { account: '000000000000', region }, crossRegionReferences: true });
    const [producer, consumer] = [createStack('Producer', 'us-east-1'), createStack('Consumer', 'us-east-2')];
    new CfnOutput(consumer, 'Name', { value: new Queue(producer, 'Queue').queueName });
    const { template } = app.synth().getStackByName('Producer');
    const [name] = /\/cdk\/exports\/[^"]+/.exec(JSON.stringify(template)) ?? [];

    const { headings, lines } = await check(
      ...['Producer', '--example', JSON.stringify({ [`WriterProps.exports.${name}`]: 'changed' })],
      ...['--observe', call('us-east-2', 'ssm', 'AmazonSSM.GetParameter', `{"Name":"${name}"}`, 'Value')],
    );

    expect(headings).toEqual([expect.stringContaining('never written'), expect.stringContaining('SECOND OWNER')]);
    expect(lines.length).toBeLessThanOrEqual(40);
  });

  test('LogRetention has one finding', async () => {
    const app = new App({ outdir: join(project, 'cdk.out') });
    const properties = { logGroupName: 'retained-a-week', retention: 7, removalPolicy: RemovalPolicy.DESTROY };
    new LogRetention(new Stack(app, 'Logs'), 'Retention', properties);
    app.synth();
    const input = '{"logGroupNamePrefix":"$PHYSICAL_ID"}';

    const { headings, lines } = await check(
      ...['Logs', '--example', '{"RetentionInDays":14}'],
      ...['--observe', call('us-east-1', 'logs', 'Logs_20140328.DescribeLogGroups', input, 'logGroupName')],
    );

    expect(headings).toEqual([expect.stringContaining('SECOND OWNER')]);
    expect(lines.length).toBeLessThanOrEqual(40);
  });
});
