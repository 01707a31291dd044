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
import { LocalCloudFormation } from '../../../local';
import { formatAddress, listenOnLoopback } from '../../../local/shared/loopback';
import { PROCESS_PHRASES } from '../../../local/shared/phrases';
import { NO_METADATA, STAND_IN_HOST, useAwsStandIn } from '../../local/support/aws-stand-in';

const HANDLER = `const clients = {
    DynamoDB: require('aws-sdk/clients/dynamodb'),
    Lambda: require('aws-sdk/clients/lambda'),
    Logs: require('aws-sdk/clients/cloudwatchlogs'),
    S3: require('aws-sdk/clients/s3'),
    SecretsManager: require('aws-sdk/clients/secretsmanager'),
    SNS: require('aws-sdk/clients/sns'),
  };
  // Not every system resolves a name below localhost, such as a bucket's, without asking DNS.
  const lookup = (_, options, callback) => require('node:dns').lookup('127.0.0.1', options, callback);
  exports.handler = async ({ client, endpoint, action, parameters }) => {
    const agent = new (endpoint.startsWith('https:') ? require('node:https') : require('node:http')).Agent({ lookup });
    const request = new clients[client]({ endpoint, maxRetries: 0, httpOptions: { agent } })[action](parameters);
    const result = await request.promise().catch(({ message }) => ({ message }));
    return { ...result, host: request.httpRequest.endpoint.hostname };
  };`;

const EMULATOR = { AWS_ENDPOINT_URL: process.env.AWS_ENDPOINT_URL ?? '' };
const OWN_KEY = { AWS_ACCESS_KEY_ID: 'AKIAEXAMPLE' };
const LIST_TABLES = { client: 'DynamoDB', action: 'listTables' };

const aws = useAwsStandIn();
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

/** The client's endpoint is the stand-in for AWS, unless the event has another. */
async function call(variables: Readonly<Record<string, string>>, event: object, name = 'bundled'): Promise<unknown> {
  const local = new LocalCloudFormation(assembly, { lambda: { environment: { ...NO_METADATA, ...variables } } });
  try {
    await local.deploy();
    const arn = local.lambda.findFunction(name) ?? '';
    return (await local.lambda.invoke(arn, { endpoint: aws.url, ...event })).payload;
  } finally {
    await local.close();
  }
}

describe.each(['provided', 'bundled'])('a %s copy reaches the emulator', (name) => {
  test('with a bucket in the host name', async () => {
    const object = { Bucket: `sdk-v2-${name}`, Key: 'a folder/file.txt' };
    await s3.send(new CreateBucketCommand({ Bucket: object.Bucket }));

    const event = { client: 'S3', action: 'putObject', parameters: { ...object, Body: 'content' } };
    const result = await call(EMULATOR, event, name);

    expect(result).toMatchObject({ host: `${object.Bucket}.${STAND_IN_HOST}`, ETag: expect.any(String) });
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
  expect(aws.connections).toBe(0);
});

test("a client keeps an endpoint that is not AWS's", async () => {
  await call(EMULATOR, { ...LIST_TABLES, endpoint: getServerUrl() });

  expect(paths).toEqual(['/']);
});

test.each([
  ['a variable names its host', { ...EMULATOR, AWS_ENDPOINT_URL_1: `https://${STAND_IN_HOST}` }],
  ['the function has no AWS_ENDPOINT_URL', {}],
])('a call with a key other than test goes to AWS if %s', async (_, variables) => {
  await call({ ...OWN_KEY, ...variables }, LIST_TABLES);

  expect(aws.connections).toBe(1);
});

test("without AWS_ENDPOINT_URL, a call with the key test is rejected, despite its service's variable", async () => {
  const result = await call({ AWS_ENDPOINT_URL_DYNAMODB: getServerUrl() }, LIST_TABLES);

  expect(result).toHaveProperty('message', expect.stringContaining(PROCESS_PHRASES.noEmulator));
  expect(aws.connections).toBe(0);
});
