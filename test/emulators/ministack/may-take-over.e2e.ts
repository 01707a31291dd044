/** Follows each remedy of the error `mayTakeOver` for a deployed resource, and judges by what the emulator has. */
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { DynamoDB } from '@aws-sdk/client-dynamodb';
import { EC2 } from '@aws-sdk/client-ec2';
import { S3 } from '@aws-sdk/client-s3';
import { SecretsManager } from '@aws-sdk/client-secrets-manager';
import { Aws, NestedStack, RemovalPolicy, Stack } from 'aws-cdk-lib';
import { Table } from 'aws-cdk-lib/aws-dynamodb';
import { PhysicalResourceId, PhysicalResourceIdReference } from 'aws-cdk-lib/custom-resources';
import { readPage } from '../../docs/readme/in-process-stack';
import { findSample, runSample } from '../../docs/readme/run-sample';
import { UserProject } from '../../docs/readme/user-project';
import { synthesize } from '../../examples/support';
import { acknowledge } from '../../support/acknowledge';
import * as kit from 'cdk-custom-resource-kit';
import { LocalCloudFormation, succeeded } from 'cdk-custom-resource-kit/local';

const [dynamodb, ec2, secrets] = [new DynamoDB(), new EC2(), new SecretsManager()];
const s3 = new S3({ forcePathStyle: true });

/** It has the client for SSM. */
const NODE_PATH = join(__dirname, 'cdk', 'node_modules');
const ssm = new (createRequire(NODE_PATH)('@aws-sdk/client-ssm').SSM)();

/** The name of the table and the bucket, which no stack has. */
const NAME = `take-over-${process.pid}`;

const project = new UserProject();
const FILES = join(project.folder, 'things');

beforeAll(async () => {
  mkdirSync(FILES);
  await s3.createBucket({ Bucket: NAME });
  await dynamodb.createTable({
    TableName: NAME,
    KeySchema: [{ AttributeName: 'id', KeyType: 'HASH' }],
    AttributeDefinitions: [{ AttributeName: 'id', AttributeType: 'S' }],
    BillingMode: 'PAY_PER_REQUEST',
  });
});
afterAll(() => project.remove());

let cloud: LocalCloudFormation | undefined;
afterEach(async () => {
  await cloud?.close();
  cloud = undefined;
});

async function deploy(declare: (stack: Stack) => unknown, { name = 'Shop', forceRollback = false } = {}) {
  const assembly = synthesize((app) => void declare(new Stack(app, name)));
  const options = { emulator: process.env.AWS_ENDPOINT_URL, lambda: { environment: { NODE_PATH } }, pauseScale: 0.02 };
  cloud ??= new LocalCloudFormation(assembly, options);
  return cloud.deploy(name, { assembly, forceRollback });
}

interface Thing {
  /** Returns its value, or undefined if it is gone. */
  read(): Promise<string | undefined>;
  write(value: string): Promise<unknown>;
}

interface Remedy {
  readonly thing: Thing;
  /** What the error says. */
  readonly advice: string;
  declare(scope: Stack, isFollowed: boolean): unknown;
}

const aRow = (id: string): Thing => ({
  read: async () => (await dynamodb.getItem({ TableName: NAME, Key: { id: { S: id } } })).Item?.plan?.S,
  write: async (plan) => dynamodb.putItem({ TableName: NAME, Item: { id: { S: id }, plan: { S: plan } } }),
});

const aSecret = (SecretId: string): Thing => ({
  read: async () => (await secrets.getSecretValue({ SecretId }).catch(() => undefined))?.SecretString,
  write: async (SecretString) => secrets.putSecretValue({ SecretId, SecretString }),
});

/** With a second address, it has both values. */
function anAddress(): Thing {
  const list = async () =>
    ((await ec2.describeAddresses()).Addresses ?? []).flatMap(({ AllocationId = '', Tags = [] }) =>
      Tags.filter(({ Key }) => Key === NAME).map(({ Value }) => ({ AllocationId, Value })),
    );
  return {
    read: async () => (await list()).map(({ Value }) => Value).join() || undefined,
    write: async (Value) =>
      ec2.createTags({ Resources: (await list()).map((one) => one.AllocationId), Tags: [{ Key: NAME, Value }] }),
  };
}

/** The file's name may continue with a hash. */
function aFile(name: string): Thing {
  const list = (): string[] => readdirSync(FILES).filter((file) => file.startsWith(name));
  return {
    read: async () =>
      list()
        .map((file) => readFileSync(join(FILES, file), 'utf8'))
        .join() || undefined,
    write: async (value) => list().forEach((file) => writeFileSync(join(FILES, file), value)),
  };
}

interface Sample {
  readonly tenant: string;
  readonly edit?: (code: string) => string;
}

/** The manual's first example, for a table that the stack imports. */
function addTenant(scope: Stack, { tenant, edit = (code) => code }: Sample): void {
  runSample(scope, 'ready-made/aws-call.md', "'Tenant'", {
    declared: { built: kit, table: Table.fromTableName(scope, `Table-${tenant}`, NAME) },
    edit: (code) =>
      edit(code)
        .replace(/const table = .*/, '')
        .replace(/import \{ AwsCall.*/, 'const { AwsCall } = built;')
        .replace("'Tenant'", `'Tenant-${tenant}'`)
        .replace("'blue'", `'${tenant}'`),
  });
}

const withoutOnCreate = (code: string): string => code.replace(/ {2}onCreate: \{\n.*?\n {2}\},\n/s, '');
const withoutOnUpdate = (code: string): string => code.replace(/ {2}onUpdate: .*\n/, '');
const withoutCondition = (code: string): string => code.replace(/^ *\w*Expression\w*: .*\n/gm, '');
const withProp = (prop: string) => (code: string) => code.replace('resources:', `${prop}, resources:`);

function addHandler(
  scope: Stack,
  name: string,
  call: string,
  { nameIn = 'properties.name', failsIfExists = false },
): void {
  project.write(
    `${name}.js`,
    `const fs = require('node:fs');
    const locate = (request) => ${JSON.stringify(FILES)} + '/' + request.${nameIn};
    const find = (request) => fs.existsSync(locate(request));
    const write = (request) => fs.writeFileSync(locate(request), 'deployed');
    const create = (request) => fs.writeFileSync(locate(request), 'deployed', { flag: 'wx' });
    const remove = (request) => fs.rmSync(locate(request), { force: true });
    exports.handler = require('cdk-custom-resource-kit/runtime').${call};`,
  );
  const handler = kit.ProviderHandler.fromEntry(join(project.folder, `${name}.js`));
  const provider = new kit.ResourceProvider(scope, `Provider-${name}`, { handler });
  new kit.TypedCustomResource(scope, name, {
    provider,
    resourceType: `Custom::${name}`,
    properties: { name },
    failsIfExists,
  });
}

const REMEDIES: readonly Remedy[] = [
  {
    thing: aRow('added'),
    advice: 'keep onUpdate as it is, and add an onCreate that sends the same call with the ConditionExpression',
    declare: (scope, isFollowed) =>
      addTenant(scope, { tenant: 'added', edit: isFollowed ? undefined : withoutOnCreate }),
  },
  {
    thing: aRow('edited'),
    advice: 'send onCreate with the ConditionExpression',
    declare: (scope, isFollowed) =>
      addTenant(scope, {
        tenant: 'edited',
        edit: (code) => withoutOnUpdate(isFollowed ? code : withoutCondition(code)),
      }),
  },
  {
    thing: {
      read: async () =>
        (await s3.getObject({ Bucket: NAME, Key: 'key-aws' }).catch(() => undefined))?.Body?.transformToString(),
      write: async (Body) => s3.putObject({ Bucket: NAME, Key: 'key-aws', Body }),
    },
    advice: 'add an onCreate that sends the same call with IfNoneMatch',
    declare: (scope, isFollowed) => {
      const place = { Bucket: NAME, Key: `key-${Aws.PARTITION}` };
      const onUpdate = { service: 'S3', action: 'putObject', parameters: { ...place, Body: 'deployed' } };
      const onCreate = { ...onUpdate, parameters: { ...onUpdate.parameters, IfNoneMatch: '*' } };
      const onDelete = { service: 'S3', action: 'deleteObject', parameters: place };
      const props = { identity: [place.Key], onUpdate, onDelete, resources: ['*'] };
      new kit.AwsCall(scope, 'Object', { ...props, ...(isFollowed && { onCreate }) });
    },
  },
  {
    thing: {
      read: async () => (await ssm.getParameter({ Name: NAME }).catch(() => undefined))?.Parameter.Value,
      write: async (Value) => ssm.putParameter({ Name: NAME, Value, Type: 'String', Overwrite: true }),
    },
    advice: 'add an onCreate that sends the same call without Overwrite',
    declare: (scope, isFollowed) => {
      const parameters = { Name: NAME, Value: 'deployed', Type: 'String' };
      const onCreate = { service: 'SSM', action: 'putParameter', parameters };
      const onUpdate = { ...onCreate, parameters: { ...parameters, Overwrite: true } };
      const onDelete = { service: 'SSM', action: 'deleteParameter', parameters: { Name: NAME } };
      const props = { identity: [NAME], onUpdate, onDelete, resources: ['*'] };
      new kit.AwsCall(scope, 'Parameter', { ...props, ...(isFollowed && { onCreate }) });
    },
  },
  {
    thing: aSecret(NAME),
    advice: 'send onCreate without ignoreErrorCodesMatching',
    declare: (scope, isFollowed) => {
      const call = (action: string, parameters: object) => ({ service: 'SecretsManager', action, parameters });
      const onCreate = call('createSecret', { Name: NAME, SecretString: 'deployed' });
      new kit.AwsCall(scope, 'Secret', {
        identity: [NAME],
        onCreate: isFollowed ? onCreate : { ...onCreate, ignoreErrorCodesMatching: 'ResourceExistsException' },
        onDelete: call('deleteSecret', { SecretId: NAME, ForceDeleteWithoutRecovery: true }),
        resources: ['*'],
      });
    },
  },
  {
    thing: aRow('batch'),
    advice: 'If it overwrites a setting, declare overwrite',
    declare: (scope, overwrite) => {
      const call = (request: object) => ({
        service: 'DynamoDB',
        action: 'batchWriteItem',
        parameters: { RequestItems: { [NAME]: [request] } },
      });
      const Key = { id: { S: 'batch' } };
      const [onUpdate, onDelete] = [
        call({ PutRequest: { Item: { ...Key, plan: { S: 'small' } } } }),
        call({ DeleteRequest: { Key } }),
      ];
      new kit.AwsCall(scope, 'Batch', { identity: [], overwrite, onUpdate, onDelete, resources: ['*'] });
    },
  },
  {
    thing: anAddress(),
    advice: 'declare neverShared',
    declare: (scope, neverShared) => {
      const TagSpecifications = [{ ResourceType: 'elastic-ip', Tags: [{ Key: NAME, Value: 'deployed' }] }];
      const physicalResourceId = PhysicalResourceId.fromResponse('AllocationId');
      const AllocationId = new PhysicalResourceIdReference();
      new kit.AwsCall(scope, 'Address', {
        identity: [],
        neverShared,
        onCreate: { service: 'EC2', action: 'allocateAddress', parameters: { TagSpecifications }, physicalResourceId },
        onDelete: { service: 'EC2', action: 'releaseAddress', parameters: { AllocationId } },
        resources: ['*'],
      });
    },
  },
  {
    thing: aFile('Split'),
    advice: 'follow docs/write/changing-a-handler.md#fail-for-a-name-that-is-taken',
    declare: (scope, isFollowed) => {
      const edit = findSample('write/changing-a-handler.md', 'diff', 'The name is taken');
      const methods = edit.replace(isFollowed ? /^-.*|^\+/gm : /^\+.*|^-/gm, '');
      addHandler(scope, 'Split', `defineHandler({ ${methods} delete: remove })`, { failsIfExists: isFollowed });
    },
  },
  {
    thing: aFile('Own'),
    advice: 'declare neverShared',
    declare: (scope, isFollowed) =>
      addHandler(scope, 'Own', `defineHandler({ neverShared: ${isFollowed}, apply: write, delete: remove })`, {
        nameIn: 'physicalResourceId',
      }),
  },
  {
    thing: aFile('Strict'),
    advice: 'If the creation already fails, declare failsIfExists',
    declare: (scope, failsIfExists) =>
      addHandler(scope, 'Strict', 'defineHandler({ create, update: write, delete: remove })', { failsIfExists }),
  },
];

describe.each<[string, (stack: Stack) => Stack]>([
  ['a stack', (stack) => stack],
  ['a nested stack', (stack) => new NestedStack(stack, 'Nested')],
])('in %s', (_, findScope) => {
  const declareAll = (isFollowed: boolean) => (stack: Stack) => {
    const scope = findScope(stack);
    for (const { declare } of REMEDIES) declare(scope, isFollowed);
  };
  const readAll = async () => Promise.all(REMEDIES.map(async ({ thing }) => thing.read()));

  test('no remedy writes to its deployed thing, not even in a rollback, and destroying the stack deletes each', async () => {
    const error = await deploy(declareAll(false)).then(() => 'There is no error.', String);
    expect(REMEDIES.map(({ advice }) => advice).filter((advice) => !error.includes(advice))).toEqual([]);

    succeeded(await deploy((stack) => (acknowledge(stack, 'mayTakeOver'), declareAll(false)(stack))));
    await Promise.all(REMEDIES.map(async ({ thing }) => thing.write('edited')));
    const edited = REMEDIES.map(() => 'edited');

    const { status } = await deploy(declareAll(true), { forceRollback: true });
    expect([status, await readAll()]).toEqual(['UPDATE_ROLLBACK_COMPLETE', edited]);

    succeeded(await deploy(declareAll(true)));
    expect(await readAll()).toEqual(edited);

    succeeded(await cloud!.destroy('Shop'));
    expect(await readAll()).toEqual(REMEDIES.map(() => undefined));
  });
});

describe("the manual's first example", () => {
  test('fails for a row that exists, and its rollback keeps that row', async () => {
    await aRow('taken').write('enterprise');

    const { status } = await deploy((stack) => addTenant(stack, { tenant: 'taken' }));

    expect([status, await aRow('taken').read()]).toEqual(['ROLLBACK_COMPLETE', 'enterprise']);
  });

  test('fails in a second stack, and moves there in the steps of the manual', async () => {
    const add = (edit?: Sample['edit']) => (stack: Stack) => addTenant(stack, { tenant: 'moved', edit });
    const retain = withProp(`removalPolicy: '${RemovalPolicy.RETAIN}'`);
    const accept = (code: string): string =>
      code.replace(
        'onCreate: {',
        `$& ${/ignoreErrorCodesMatching: '\w+'/.exec(readPage('operate/renaming.md'))?.[0]},`,
      );
    const row = aRow('moved');
    succeeded(await deploy(add()));
    await row.write('edited');

    const { status } = await deploy(add(), { name: 'Data' });
    expect([status, await row.read()]).toEqual(['ROLLBACK_COMPLETE', 'edited']);
    succeeded(await cloud!.destroy('Data'));

    const assembly = synthesize((app) => {
      add(retain)(new Stack(app, 'Shop'));
      const data = new Stack(app, 'Data');
      add(accept)(data);
      kit.Things.of(data).movedFrom({ stackName: 'Shop' });
    });
    succeeded(await cloud!.deploy('Shop', { assembly }));
    await cloud!.deploy('Data', { assembly, forceRollback: true });
    succeeded(await cloud!.deploy('Data', { assembly }));
    succeeded(await cloud!.destroy('Shop'));
    succeeded(await deploy(add(), { name: 'Data' }));
    expect(await row.read()).toBe('edited');

    succeeded(await cloud!.destroy('Data'));
    expect(await row.read()).toBeUndefined();
  });
});
