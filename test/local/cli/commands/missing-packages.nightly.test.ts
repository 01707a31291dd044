/** Deployments in a project that has no package of the AWS SDK, as `cdk init` leaves it. */
import { mkdirSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { dirname, join } from 'node:path';
import { CfnResource, CustomResource, RemovalPolicy, Stack } from 'aws-cdk-lib';
import { OpenIdConnectProvider } from 'aws-cdk-lib/aws-iam';
import * as lambda from 'aws-cdk-lib/aws-lambda';
import { LogRetention, RetentionDays } from 'aws-cdk-lib/aws-logs';
import { Bucket } from 'aws-cdk-lib/aws-s3';
import { AwsCustomResource, AwsCustomResourcePolicy, PhysicalResourceId, Provider } from 'aws-cdk-lib/custom-resources';
import { formatAddress, listenOnLoopback } from '../../../../local/shared/loopback';
import { AwsCall } from '../../../../src';
import { anApp, removeTemporaryFolders, ROOT, temporaryFolder } from '../../../src/support';
import { runCli } from '../support/run-cli';

type Add = (stack: Stack) => unknown;

/** Accepts every call, and records its action. */
const actions: unknown[] = [];
const service = createServer((request, response) => {
  actions.push(request.headers['x-amz-target']);
  request.resume().on('end', () => response.end('{}'));
});
let project: string;

beforeAll(async () => listenOnLoopback(service));
beforeEach(() => {
  project = temporaryFolder();
  actions.length = 0;
  jest.spyOn(process, 'cwd').mockReturnValue(project);
});
afterEach(() => jest.restoreAllMocks());
afterAll(() => {
  service.close();
  removeTemporaryFolders();
});

/** Each function builds a stack of its own. */
function synthesize(...stacks: readonly Add[]): string {
  const app = anApp({ outdir: temporaryFolder() });
  for (const [index, add] of stacks.entries()) add(new Stack(app, `Shop${index}`));
  return app.synth().directory;
}

async function run(command: string, assembly: string, ...options: readonly string[]) {
  const endpoint = `AWS_ENDPOINT_URL=http://${formatAddress(service)}`;
  const state = join(project, 'local.json');
  const { code, stdout } = await runCli([command, assembly, '--state', state, '--env', endpoint, ...options]);
  return { code, stdout, lastHint: stdout.slice(stdout.lastIndexOf('hint: ')) };
}

function install(name: string): void {
  const link = join(project, 'node_modules', name);
  mkdirSync(dirname(link), { recursive: true });
  symlinkSync(join(ROOT, 'node_modules', name), link);
}

const addBucket: Add = (stack) =>
  new Bucket(stack, 'Files', { autoDeleteObjects: true, removalPolicy: RemovalPolicy.DESTROY });

const addRetention =
  (retention: RetentionDays): Add =>
  (stack) =>
    new LogRetention(stack, 'Logs', { logGroupName: '/shop', retention });

function addHandler(file: string, source: string, runtime = lambda.Runtime.NODEJS_22_X): Add {
  return (stack) => {
    const folder = temporaryFolder();
    writeFileSync(join(folder, file), source);
    const code = lambda.Code.fromAsset(folder);
    const onEventHandler = new lambda.Function(stack, 'Handler', { runtime, code, handler: 'index.handler' });
    const { serviceToken } = new Provider(stack, 'Provider', { onEventHandler });
    return new CustomResource(stack, 'Thing', { serviceToken });
  };
}

function addAwsCustomResource(name: string, action: string): Add {
  const onCreate = {
    service: name,
    action,
    parameters: { FunctionName: 'other' },
    physicalResourceId: PhysicalResourceId.of('id'),
  };
  const policy = AwsCustomResourcePolicy.fromSdkCalls({ resources: ['*'] });
  return (stack) => new AwsCustomResource(stack, 'Call', { onCreate, policy, installLatestAwsSdk: false });
}

describe('a helper of aws-cdk-lib', () => {
  test('is a stand-in without its client, and one hint lists the packages of all stacks', async () => {
    const addOidc: Add = (stack) => new OpenIdConnectProvider(stack, 'Oidc', { url: 'https://oidc.invalid' });
    const app = synthesize(addBucket, addRetention(RetentionDays.ONE_DAY), addOidc);

    const { code, stdout, lastHint } = await run('deploy', app);

    expect(code).toBe(0);
    expect(stdout).toContain('here: Using a stand-in. It needs @aws-sdk/client-s3, which Lambda provides.');
    expect(stdout.match(/Install them/g)).toHaveLength(1);
    expect(lastHint).toBe(
      'hint: Functions need packages that Lambda provides, but that are not installed locally. Install them:\n' +
        '  npm install --save-dev @aws-sdk/client-cloudwatch-logs @aws-sdk/client-iam @aws-sdk/client-s3\n' +
        'Or pass --install-sdk, which installs @aws-sdk/client-cloudwatch-logs, @aws-sdk/client-iam, @aws-sdk/client-s3 outside your project.\n' +
        'To replace the stand-ins, run destroy first, and then deploy again.\n',
    );
    expect((await run('destroy', app)).code).toBe(0);
    expect(actions).toEqual([]);
  });

  test('fails with --strict, and its stack rolls back', async () => {
    const { stdout, lastHint } = await run('deploy', synthesize(addBucket), '--strict');

    expect(stdout).toContain('Shop0: ROLLBACK_COMPLETE');
    expect(lastHint).toMatch(/npm install --save-dev @aws-sdk\/client-s3\nOr pass --install-sdk.*\n$/);
  });

  test('lets its stack roll back if another resource fails during its Create', async () => {
    const app = synthesize((stack) => {
      addBucket(stack);
      const resources = stack.node.findAll().filter(CfnResource.isCfnResource);
      const needed = resources.filter(({ cfnResourceType }) => !cfnResourceType.startsWith('Custom::'));
      // This starts together with the helper, and fails at once.
      const properties = { ServiceToken: 'none', ServiceTimeout: 0 };
      new CfnResource(stack, 'Broken', { type: 'Custom::Broken', properties }).node.addDependency(...needed);
    });

    const { stdout } = await run('deploy', app);

    expect(stdout).toMatch(/CREATE_FAILED +\| Custom::Broken .*It needs @aws-sdk\/client-s3/s);
    expect(stdout).toContain('Shop0: ROLLBACK_COMPLETE');
  });

  test('stays a stand-in in an update, and runs in one after its client is installed', async () => {
    await run('deploy', synthesize(addRetention(RetentionDays.ONE_DAY)));

    const without = await run('deploy', synthesize(addRetention(RetentionDays.ONE_WEEK)));
    install('@aws-sdk/client-cloudwatch-logs');
    const installed = await run('deploy', synthesize(addRetention(RetentionDays.ONE_MONTH)));

    expect([without.code, installed.code]).toEqual([0, 0]);
    expect(without.stdout).toContain('Using a stand-in');
    expect(installed.stdout).not.toContain('Using a stand-in');
    expect(actions).toContain('Logs_20140328.PutRetentionPolicy');
  });

  test('that has run cannot be deleted until its client is installed again', async () => {
    const app = synthesize(addRetention(RetentionDays.ONE_DAY));
    install('@aws-sdk/client-cloudwatch-logs');
    await run('deploy', app);
    rmSync(join(project, 'node_modules/@aws-sdk/client-cloudwatch-logs'));

    const { stdout, lastHint } = await run('destroy', app);
    install('@aws-sdk/client-cloudwatch-logs');

    expect(stdout).toContain('Shop0: DELETE_FAILED');
    expect(lastHint).toContain('npm install --save-dev @aws-sdk/client-cloudwatch-logs\n');
    expect((await run('destroy', app)).code).toBe(0);
  });
});

const addCall: Add = (stack) =>
  new AwsCall(stack, 'Call', {
    identity: [],
    onCreate: { service: 'Lambda', action: 'getPolicy', parameters: { FunctionName: 'other' } },
    resources: ['*'],
  });

const addLogsCall: Add = (stack) =>
  new AwsCall(stack, 'Call', {
    identity: [],
    onRead: { service: 'CloudWatchLogs', action: 'describeLogGroups' },
    resources: ['*'],
  });

const importSns = 'import { SNS } from "@aws-sdk/client-sns"; export const handler = async () => void SNS;';
const useLambda = (use: string): Add =>
  addHandler('index.js', `const sdk = require('@aws-sdk/client-lambda'); exports.handler = async () => void (${use});`);

test.each([
  ['an AwsCustomResource', 'secrets-manager', addAwsCustomResource('SecretsManager', 'listSecrets')],
  ['an AwsCustomResource that calls Lambda', 'lambda', addAwsCustomResource('Lambda', 'getPolicy')],
  ['an AwsCall that calls Lambda', 'lambda', addCall],
  ["an AwsCall's lookup", 'cloudwatch-logs', addLogsCall],
  ['an .mjs handler', 'sns', addHandler('index.mjs', importSns)],
  ['a command that the small Lambda client lacks', 'lambda', useLambda('new sdk.GetPolicyCommand({})')],
  ['a method that it lacks', 'lambda', useLambda("await new sdk.Lambda().getPolicy({ FunctionName: 'other' })")],
])('%s fails with the command for its client, which fixes it', async (_, client, add) => {
  const app = synthesize(add);

  const { code, stdout, lastHint } = await run('deploy', app);
  install(`@aws-sdk/client-${client}`);
  const again = await run('deploy', app);

  expect(code).toBe(1);
  expect(stdout).not.toContain('only its asset');
  expect(stdout).not.toContain('There is no package');
  expect(lastHint).toContain(`\n  npm install --save-dev @aws-sdk/client-${client}\n`);
  expect(again.code).toBe(0);
});

test('a handler may import more of the Lambda client than it uses', async () => {
  const source =
    "const { AddPermissionCommand } = require('@aws-sdk/client-lambda'); exports.handler = async () => {};";

  expect((await run('deploy', synthesize(addHandler('index.js', source)))).code).toBe(0);
});

test('a misspelled action of an installed client gets no command', async () => {
  install('@aws-sdk/client-lambda');

  const { code, stdout } = await run('deploy', synthesize(addAwsCustomResource('Lambda', 'getPolisy')));

  expect(code).toBe(1);
  expect(stdout).not.toContain('npm install');
});

describe('version 2 of the AWS SDK', () => {
  const source = "require('aws-sdk/clients/s3'); exports.handler = async () => {};";

  test('gets its command in a runtime that has it', async () => {
    const app = synthesize(addHandler('index.js', source, lambda.Runtime.NODEJS_16_X));

    const { stdout, lastHint } = await run('deploy', app);

    expect(stdout).not.toContain('only its asset');
    expect(lastHint).toMatch(/npm install --save-dev aws-sdk\nOr pass --install-sdk.*\n$/);
  });

  test('is missing from the asset in a later runtime', async () => {
    const { stdout } = await run('deploy', synthesize(addHandler('index.js', source)));

    expect(stdout).not.toContain('npm install');
    expect(stdout).toContain('only its asset');
  });
});
