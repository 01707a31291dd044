/** Local functions run with their own roles, in an emulator that enforces permissions. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { DynamoDB } from '@aws-sdk/client-dynamodb';
import { CustomResource, Duration, RemovalPolicy, Stack } from 'aws-cdk-lib';
import { AttributeType, Table } from 'aws-cdk-lib/aws-dynamodb';
import { type IGrantable, Role } from 'aws-cdk-lib/aws-iam';
import * as lambda from 'aws-cdk-lib/aws-lambda';
import { type AuthorizingEmulator, ROOT_CREDENTIALS, startAuthorizingEmulator } from './support/authorizing-emulator';
import { LocalCloudFormation } from '../../../local';
import { parseCodeBlocks } from '../../docs/readme/code-blocks';
import { UserProject } from '../../docs/readme/user-project';
import { synthesize, withCloudFormation } from '../../examples/support';
import { records, runCli } from '../../local/cli/support/run-cli';
import { STAND_IN_HOST, useAwsStandIn } from '../../local/support/aws-stand-in';
import { ProviderHandler, ResourceProvider, TypedCustomResource } from 'cdk-custom-resource-kit';

const PYTHON = join(__dirname, '.venv/bin/python');

/** The README's handler. The emulator's environment has botocore, which is the core of boto3. */
const PYTHON_HANDLER = `
from dataclasses import dataclass
from botocore.session import Session
from custom_resource_kit import Found, NamedHandler

dynamodb = Session().create_client("dynamodb")

@dataclass
class Tenant:
    table: str
    name: str
    seats: int

handler = NamedHandler(Tenant, replace_on=["table", "name"])

@handler.find
def find(request):
    tenant = request.properties
    item = dynamodb.get_item(TableName=tenant.table, Key={"id": {"S": tenant.name}}, ConsistentRead=True).get("Item")
    return item and Found(mark=item.get("owner", {}).get("S"))

@handler.apply
def apply(request, found):
    tenant = request.properties
    item = {"id": {"S": tenant.name}, "seats": {"N": str(tenant.seats)}, "owner": {"S": request.owner}}
    request.retry_while_denied(lambda: dynamodb.put_item(TableName=tenant.table, Item=item))

@handler.delete
def delete(request, found):
    dynamodb.delete_item(TableName=request.properties.table, Key={"id": {"S": request.properties.name}})
`;

type Grant = (table: Table, provider: IGrantable) => unknown;

const aws = useAwsStandIn();
const project = new UserProject();
let emulator: AuthorizingEmulator;
let dynamodb: DynamoDB;
let stacks = 0;

beforeAll(async () => {
  emulator = await startAuthorizingEmulator();
  dynamodb = new DynamoDB({ endpoint: emulator.endpoint, credentials: ROOT_CREDENTIALS });
  const blocks = parseCodeBlocks(readFileSync(join(__dirname, '../../../README.md'), 'utf8'));
  for (const name of ['lib/tenant.contract.ts', 'lib/tenant.handler.ts']) {
    project.write(name, blocks.find(({ code }) => code.startsWith(`// ${name}`))?.code ?? '');
  }
  project.write('handler/tenant.py', PYTHON_HANDLER);
});

afterAll(async () => {
  await emulator.stop();
  project.remove();
});

/** The README's stack, under a new name, which is also that of its table. */
function aTenantStack(createHandler: () => ProviderHandler, grant: Grant, roleArn?: string) {
  stacks += 1;
  const name = `Tenants${stacks}`;
  const define = (stack: Stack, seats: number): void => {
    const partitionKey = { name: 'id', type: AttributeType.STRING };
    const table = new Table(stack, 'Tenants', { tableName: name, partitionKey, removalPolicy: RemovalPolicy.DESTROY });
    const role = roleArn === undefined ? undefined : Role.fromRoleArn(stack, 'Role', roleArn, { mutable: false });
    const provider = new ResourceProvider(stack, 'Provider', {
      handler: createHandler(),
      role,
      roleHasPermissions: role && true,
    });
    grant(table, provider);
    const properties = { table: table.tableName, name: 'Acme', seats };
    new TypedCustomResource(stack, 'Acme', { provider, resourceType: 'Custom::Tenant', properties });
  };
  const options = [
    '--state',
    join(project.folder, `${name}.json`),
    '--endpoint',
    emulator.endpoint,
    '--python',
    PYTHON,
  ];
  const assemblies = new Map<number, string>();
  return {
    run: async (command: string, seats: number, ...more: readonly string[]): Promise<string> => {
      const assembly = assemblies.get(seats) ?? synthesize((app) => define(new Stack(app, name), seats));
      assemblies.set(seats, assembly);
      const { stdout, stderr } = await runCli([command, assembly, ...options, ...more]);
      return stdout + stderr;
    },
    listSeats: async () => (await dynamodb.scan({ TableName: name })).Items?.map(({ seats }) => seats?.N),
    hasTable: async () => (await dynamodb.listTables({})).TableNames?.includes(name),
  };
}

const inTypeScript = () => ProviderHandler.fromEntry(join(project.folder, 'lib/tenant.handler.ts'));
const inPython = () => ProviderHandler.fromPython(join(project.folder, 'handler/tenant.py'));

describe.each([
  ['TypeScript', inTypeScript],
  ['Python', inPython],
])("the README's handler in %s", (_, createHandler) => {
  test('with its grant, is created, updated, rolled back and destroyed', async () => {
    const stack = aTenantStack(createHandler, (table, provider) => table.grantReadWriteData(provider));

    const created = await stack.run('deploy', 10);
    expect(created).toMatch(/: CREATE_COMPLETE$/m);
    expect(created).not.toContain('unrestricted');
    expect(await stack.run('deploy', 20)).toMatch(/: UPDATE_COMPLETE$/m);
    expect(await stack.listSeats()).toEqual(['20']);

    expect(await stack.run('deploy', 10, '--force-rollback')).toContain(': UPDATE_ROLLBACK_COMPLETE');
    expect(await stack.listSeats()).toEqual(['20']);

    expect(await stack.run('destroy', 20)).toMatch(/: DELETE_COMPLETE$/m);
    expect(await stack.hasTable()).toBe(false);
  });

  test.each<[string, string, Grant]>([
    ['missing', 'GetItem', () => undefined],
    ['read-only', 'PutItem', (table, provider) => table.grantReadData(provider)],
  ])('with a grant that is %s, fails without retries, and names %s', async (_grant, action, grant) => {
    const output = await aTenantStack(createHandler, grant).run('deploy', 10);

    expect(output).toMatch(new RegExp(`: ROLLBACK_COMPLETE, failed: .*not authorized to perform: dynamodb:${action}`));
    expect(output).not.toContain('Retrying');
    expect(output).toContain('If it denies a call wrongly');
  });

  test('without the grant for its Delete, fails in destroy, which succeeds with the hinted option', async () => {
    const grant: Grant = (table, provider) => table.grant(provider, 'dynamodb:GetItem', 'dynamodb:PutItem');
    const stack = aTenantStack(createHandler, grant);
    await stack.run('deploy', 10);

    const output = await stack.run('destroy', 10);

    expect(output).toMatch(/DELETE_FAILED .* Acme.*\n.*not authorized to perform: dynamodb:DeleteItem/);
    expect(await stack.listSeats()).toEqual(['10']);
    const [, ...option] = /add (--env) (\S+), which turns enforcement off/.exec(output) ?? [];
    expect(await stack.run('destroy', 10, ...option)).toMatch(/: DELETE_COMPLETE$/m);
    expect(await stack.hasTable()).toBe(false);
  });
});

test('one line reports that functions run with their roles, and with --json it precedes the result', async () => {
  const stack = aTenantStack(inTypeScript, (table, provider) => table.grantReadWriteData(provider));

  expect((await stack.run('deploy', 10)).match(/Functions run with their roles/g)).toHaveLength(1);
  const printed = records(await stack.run('deploy', 20, '--json'));
  expect(printed).toContainEqual({
    record: 'log',
    time: expect.any(String),
    message: expect.stringContaining('roles'),
  });
  expect(printed.at(-1)).toMatchObject({ record: 'result', failed: false });
  expect(await stack.run('deploy', 20)).not.toContain('roles');
  expect(await stack.run('deploy', 10, '--env', 'AWS_ACCESS_KEY_ID=test')).not.toContain('roles');
});

test('a function whose role the emulator lacks runs unrestricted, and the output reports that once', async () => {
  const stack = aTenantStack(inTypeScript, () => undefined, 'arn:aws:iam::000000000000:role/imported');

  const output = await stack.run('deploy', 10);

  expect(output.match(/runs unrestricted, .*: arn:aws:iam::000000000000:role\/imported/g)).toHaveLength(1);
  expect(output).not.toContain('run with their roles');
  expect(await stack.listSeats()).toEqual(['10']);
});

function addFunction(stack: Stack, id: string, runtime: lambda.Runtime, code: string): lambda.Function {
  const props = { runtime, handler: 'index.handler', timeout: Duration.minutes(1), memorySize: 512 };
  return new lambda.Function(stack, id, { ...props, functionName: id, code: lambda.Code.fromInline(code) });
}

test('if a handler only logs its denial, as with cfnresponse, the output names the action', async () => {
  const code = `import cfnresponse, botocore.session
def handler(event, context):
    try:
        botocore.session.Session().create_client("sqs").list_queues()
    except Exception as error:
        print(error)
        cfnresponse.send(event, context, cfnresponse.FAILED, {})`;
  const assembly = synthesize((app) => {
    const stack = new Stack(app, 'Logged');
    const { functionArn } = addFunction(stack, 'Logging', lambda.Runtime.PYTHON_3_13, code);
    new CustomResource(stack, 'Thing', { serviceToken: functionArn });
  });

  const { stdout } = await runCli(['deploy', assembly, '--endpoint', emulator.endpoint, '--python', PYTHON]);

  expect(stdout).toMatch(/is not authorized to perform: sqs:ListQueues/i);
});

test('only a function with the grant can invoke another local function', async () => {
  const caller = `exports.handler = async () => {
    const { Payload } = await new (require('@aws-sdk/client-lambda').Lambda)().invoke({ FunctionName: 'Callee' });
    return JSON.parse(Buffer.from(Payload));
  };`;
  const assembly = synthesize((app) => {
    const stack = new Stack(app, 'Invocations');
    const callee = addFunction(stack, 'Callee', lambda.Runtime.NODEJS_22_X, "exports.handler = async () => 'called';");
    callee.grantInvoke(addFunction(stack, 'Allowed', lambda.Runtime.NODEJS_22_X, caller));
    addFunction(stack, 'Denied', lambda.Runtime.NODEJS_22_X, caller);
  });

  await withCloudFormation(assembly, { emulator: emulator.endpoint }, async (local) => {
    await local.deploy();
    const invoke = async (name: string) =>
      (await local.lambda.invoke(local.lambda.findFunction(name) ?? '', {})).payload;

    expect(await invoke('Allowed')).toBe('called');
    expect(await invoke('Denied')).toHaveProperty('errorMessage', expect.stringContaining('lambda:InvokeFunction'));
  });
});

test.each([
  [
    'Node',
    lambda.Runtime.NODEJS_22_X,
    `exports.handler = ({ host, port }) => new Promise((resolve) => {
      const socket = require('node:net').connect({ host, port }).on('close', resolve);
      socket.on('error', ({ message }) => resolve([process.env.AWS_ACCESS_KEY_ID, message]));
    });`,
  ],
  [
    'Python',
    lambda.Runtime.PYTHON_3_13,
    `import os, socket
def handler(event, context):
    try:
        socket.create_connection((event["host"], event["port"]))
    except Exception as error:
        return [os.environ["AWS_ACCESS_KEY_ID"], str(error)]`,
  ],
])("with a role's keys, a function in %s cannot call AWS", async (name, runtime, code) => {
  const assembly = synthesize((app) => addFunction(new Stack(app, `Guard${name}`), name, runtime, code));
  const local = new LocalCloudFormation(assembly, { emulator: emulator.endpoint, lambda: { python: PYTHON } });
  const event = { host: STAND_IN_HOST, port: aws.port };

  try {
    await local.deploy();
    const { payload } = await local.lambda.invoke(local.lambda.findFunction(name) ?? '', event);

    expect(payload).toEqual([
      expect.stringMatching(/^ASIA/),
      expect.stringContaining(`The function called ${STAND_IN_HOST} instead of the emulator`),
    ]);
    expect(aws.connections).toBe(0);
  } finally {
    await local.close();
  }
});
