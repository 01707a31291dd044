/** Version 2 of the AWS SDK ignores `AWS_ENDPOINT_URL`, and its calls still reach the emulator. */
import { mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { CreateBucketCommand, GetObjectCommand } from '@aws-sdk/client-s3';
import { App, Duration, Stack } from 'aws-cdk-lib';
import * as lambda from 'aws-cdk-lib/aws-lambda';
import { buildSync } from 'esbuild';
import { s3 } from './support/emulator';
import { formatAddress, listenOnLoopback } from '../../../local/shared/loopback';
import { PROCESS_PHRASES } from '../../../local/shared/phrases';
import { withCloudFormation } from '../../examples/support';
import { EXPECT_SEAL, SEALED_NETWORK, STOPPED_BY_SEAL } from '../../local/support/sealed-network';

const HANDLER = `${EXPECT_SEAL.node}
  const clients = {
    DynamoDB: require('aws-sdk/clients/dynamodb'),
    Lambda: require('aws-sdk/clients/lambda'),
    Logs: require('aws-sdk/clients/cloudwatchlogs'),
    S3: require('aws-sdk/clients/s3'),
    SecretsManager: require('aws-sdk/clients/secretsmanager'),
    SNS: require('aws-sdk/clients/sns'),
  };
  exports.handler = async ({ client, options, action, parameters }) => {
    const request = new clients[client]({ maxRetries: 0, ...options })[action](parameters);
    const result = await request.promise().catch(({ message }) => ({ message }));
    return { ...result, host: request.httpRequest.endpoint.hostname };
  };`;

const EMULATOR = { AWS_ENDPOINT_URL: process.env.AWS_ENDPOINT_URL ?? '' };
const OWN_KEY = { AWS_ACCESS_KEY_ID: 'AKIAEXAMPLE' };
const LIST_TABLES = { client: 'DynamoDB', action: 'listTables' };

const project = mkdtempSync(join(tmpdir(), 'sdk-v2-'));
const assembly = join(project, 'cdk.out');

/** A service of the user's own, which records the path of each request. */
const paths: unknown[] = [];
const server = createServer((request, response) => {
  paths.push(request.url);
  response.end('{}');
});
const getServerUrl = (): string => `http://${formatAddress(server)}`;

beforeAll(async () => {
  symlinkSync(join(__dirname, 'sdk-v2/node_modules'), join(project, 'node_modules'));
  const entry = join(project, 'index.js');
  writeFileSync(entry, HANDLER);
  buildSync({ entryPoints: [entry], outdir: join(project, 'bundle'), bundle: true, minify: true, platform: 'node' });
  buildSync({ entryPoints: [entry], outdir: join(project, 'plain') });

  const app = new App({ outdir: assembly });
  const stack = new Stack(app, 'SdkV2');
  const addFunction = (functionName: string, runtime: lambda.Runtime, code: lambda.Code): unknown => {
    const props = { functionName, runtime, code, handler: 'index.handler', memorySize: 512 };
    return new lambda.Function(stack, functionName, { ...props, timeout: Duration.minutes(1) });
  };
  addFunction('provided', lambda.Runtime.NODEJS_16_X, lambda.Code.fromAsset(join(project, 'plain')));
  addFunction('bundled', lambda.Runtime.NODEJS_22_X, lambda.Code.fromAsset(join(project, 'bundle')));
  addFunction('callee', lambda.Runtime.NODEJS_22_X, lambda.Code.fromInline('exports.handler = async () => 42;'));
  app.synth();
  await listenOnLoopback(server);
});
beforeEach(() => void paths.splice(0));
afterAll(() => {
  server.close();
  rmSync(project, { recursive: true });
});

async function call(variables: Readonly<Record<string, string>>, event: object, name = 'bundled'): Promise<unknown> {
  let result: unknown;
  await withCloudFormation(
    assembly,
    { lambda: { environment: { ...SEALED_NETWORK, ...variables } } },
    async (local) => {
      await local.deploy();
      ({ payload: result } = await local.lambda.invoke(local.lambda.findFunction(name) ?? '', event));
    },
  );
  return result;
}

describe.each(['provided', 'bundled'])('a %s copy reaches the emulator', (name) => {
  test('with a bucket in the host name', async () => {
    const object = { Bucket: `sdk-v2-${name}`, Key: 'a folder/file.txt' };
    await s3.send(new CreateBucketCommand({ Bucket: object.Bucket }));

    const event = { client: 'S3', action: 'putObject', parameters: { ...object, Body: 'content' } };
    const result = await call(EMULATOR, event, name);

    expect(result).toMatchObject({ host: `${object.Bucket}.s3.amazonaws.com`, ETag: expect.any(String) });
    const { Body } = await s3.send(new GetObjectCommand(object));
    expect(await Body?.transformToString()).toBe('content');
  });

  test('with the query protocol', async () => {
    const result = await call(EMULATOR, { client: 'SNS', action: 'createTopic', parameters: { Name: name } }, name);

    expect(result).toHaveProperty('TopicArn', `arn:aws:sns:us-east-1:000000000000:${name}`);
  });

  test('with the JSON protocol', async () => {
    expect(await call(EMULATOR, LIST_TABLES, name)).toHaveProperty('TableNames');
  });
});

test('a call with a key other than test reaches the emulator, too', async () => {
  expect(await call({ ...EMULATOR, ...OWN_KEY }, LIST_TABLES)).toHaveProperty('TableNames');
});

test('an invocation reaches a local function', async () => {
  const event = { client: 'Lambda', action: 'invoke', parameters: { FunctionName: 'callee' } };

  expect(await call(EMULATOR, event)).toHaveProperty('Payload', '42');
});

test.each([
  ['AWS_ENDPOINT_URL_DYNAMODB', LIST_TABLES],
  ['AWS_ENDPOINT_URL_SECRETS_MANAGER', { client: 'SecretsManager', action: 'listSecrets' }],
  ['AWS_ENDPOINT_URL_CLOUDWATCH_LOGS', { client: 'Logs', action: 'describeLogGroups' }],
])("a service's own variable takes precedence, with its path: %s", async (variable, event) => {
  await call({ ...EMULATOR, [variable]: `${getServerUrl()}/own` }, event);

  expect(paths).toEqual(['/own/']);
});

test("a service's empty variable is ignored", async () => {
  expect(await call({ ...EMULATOR, AWS_ENDPOINT_URL_DYNAMODB: '' }, LIST_TABLES)).toHaveProperty('TableNames');
});

test("a call is rejected if its service's variable is no URL", async () => {
  const result = await call({ ...EMULATOR, AWS_ENDPOINT_URL_DYNAMODB: 'localhost:8000' }, LIST_TABLES);

  expect(result).toHaveProperty('message', expect.stringContaining(PROCESS_PHRASES.bypassedEmulator));
});

test("a client keeps an endpoint that is not AWS's", async () => {
  await call(EMULATOR, { ...LIST_TABLES, options: { endpoint: getServerUrl() } });

  expect(paths).toEqual(['/']);
});

test.each([
  ['a variable names its host', { ...EMULATOR, AWS_ENDPOINT_URL_1: 'https://dynamodb.us-east-1.amazonaws.com' }],
  ['the function has no AWS_ENDPOINT_URL', {}],
])('a call with a key other than test goes to AWS if %s', async (_, variables) => {
  const result = await call({ ...OWN_KEY, ...variables }, LIST_TABLES);

  expect(result).toHaveProperty('message', `${STOPPED_BY_SEAL} dynamodb.us-east-1.amazonaws.com:443.`);
});

test("without AWS_ENDPOINT_URL, a call with the key test is rejected, despite its service's variable", async () => {
  const result = await call({ AWS_ENDPOINT_URL_DYNAMODB: getServerUrl() }, LIST_TABLES);

  expect(result).toHaveProperty('message', expect.stringContaining(PROCESS_PHRASES.noEmulator));
});
