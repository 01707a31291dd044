/** A provider that cannot start here is the user's to fix, and says nothing about the handler. */
import { cpSync, existsSync, mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { App, CustomResource, Stack } from 'aws-cdk-lib';
import * as lambda from 'aws-cdk-lib/aws-lambda';
import { Topic } from 'aws-cdk-lib/aws-sns';
import { LambdaSubscription } from 'aws-cdk-lib/aws-sns-subscriptions';
import { Provider } from 'aws-cdk-lib/custom-resources';
import { RelayProvider } from '../../../../../src';
import { skipAllBut } from '../../../check/support/run';
import { STAND_IN_HOST, useAwsStandIn } from '../../../support/aws-stand-in';
import { writeAssembly } from '../../../support/mini-assembly';
import { writeFiles } from '../../handler-file/write-files';
import { runCli } from '../../support/run-cli';

const RESPOND = `exports.handler = (event, context) => {
  if (process.env.MARK) require('fs').writeFileSync(process.env.MARK, '');
  require('cfn-response').send(event, context, 'SUCCESS', {}, 'thing');
};`;
const NODE = { Runtime: 'nodejs22.x', Handler: 'index.handler', Code: { ZipFile: RESPOND } };
const ASSET = { Handler: 'bootstrap', Code: { S3Bucket: 'assets', S3Key: 'code.zip' } };
const FEW_RULES = Object.keys(skipAllBut() ?? {}).flatMap((rule) => ['--skip', `${rule}=to save time`]);

const aws = useAwsStandIn();

const aFunction = (Properties: object) => ({ Type: 'AWS::Lambda::Function', Properties });
const aResource = (ServiceToken: unknown) => ({ Type: 'Custom::Thing', Properties: { ServiceToken } });
const arnOf = (id: string) => ({ 'Fn::GetAtt': [id, 'Arn'] });

async function checkThing(Resources: object, ...words: string[]) {
  const assets = { code: dirname(writeFiles({ 'a.txt': '' })) };
  const assembly = writeAssembly({ stacks: { App: { template: { Resources } } }, assets });
  return runCli(['check', assembly, 'App', 'Thing', ...FEW_RULES, ...words]);
}

const usageError = (cause: RegExp) => ({ code: 2, stdout: '', stderr: expect.stringMatching(cause) });

/** The start of a Linux program for the processor that this machine does not have. */
const FOREIGN_PROGRAM = '\x7fELF'.padEnd(18, '\0') + (process.arch === 'x64' ? '\xb7\0' : '\x3e\0');

test.each<[string, object, RegExp]>([
  ['Java', { ...ASSET, Runtime: 'java21' }, /"java21" cannot run locally/],
  ['.NET', { ...ASSET, Runtime: 'dotnet8' }, /"dotnet8" cannot run locally/],
  ['Ruby', { ...ASSET, Runtime: 'ruby3.3' }, /"ruby3.3" cannot run locally/],
  ['the runtime for Go', { ...ASSET, Runtime: 'go1.x' }, /"go1.x" cannot run locally/],
  ['Python 2', { ...NODE, Runtime: 'python2.7' }, /"python2.7" cannot run locally.*current version/],
  ['an image', { PackageType: 'Image', Code: { ImageUri: 'image' } }, /container image.*pass its file/],
  ['code in S3', { ...NODE, Code: { S3Bucket: 'other', S3Key: 'other.zip' } }, /Use an asset or inline code/],
  ['a bootstrap from a layer', { ...ASSET, Runtime: 'provided.al2023', Layers: ['a'] }, /no file named bootstrap/],
])("%s is a usage error, before even the resource's dependency gets a request", async (_, properties, cause) => {
  const mark = join(mkdtempSync(join(tmpdir(), 'mark-')), 'invoked');
  const Resources = {
    Node: aFunction(NODE),
    Dependency: aResource(arnOf('Node')),
    Function: aFunction(properties),
    Thing: { ...aResource(arnOf('Function')), DependsOn: 'Dependency' },
  };

  expect(await checkThing(Resources, '--env', `MARK=${mark}`)).toEqual(usageError(cause));
  expect(existsSync(mark)).toBe(false);
});

test('a bootstrap for another processor is a usage error', async () => {
  const folder = dirname(writeFiles({ bootstrap: '' }));
  writeFileSync(join(folder, 'bootstrap'), FOREIGN_PROGRAM, 'latin1');
  const Resources = { Go: aFunction({ ...ASSET, Runtime: 'provided.al2023' }), Thing: aResource(arnOf('Go')) };
  const assembly = writeAssembly({ stacks: { App: { template: { Resources } } }, assets: { code: folder } });

  expect(await runCli(['check', assembly])).toEqual(usageError(/built for Linux on (arm64|x86_64)/));
});

test('a missing Python is a usage error', async () => {
  const Resources = { Function: aFunction({ ...NODE, Runtime: 'python3.13' }), Thing: aResource(arnOf('Function')) };
  const environment = jest.replaceProperty(process, 'env', { ...process.env, PATH: tmpdir(), VIRTUAL_ENV: '' });

  const result = await checkThing(Resources).finally(() => environment.restore());

  expect(result).toEqual(usageError(/requires Python 3.8 or later, but none was found/));
});

test.each<[string, object, number, RegExp]>([
  ['@aws-sdk/client-absent', {}, 2, /npm install --save-dev @aws-sdk\/client-absent/],
  ['aws-sdk', { Runtime: 'nodejs16.x' }, 2, /--install-sdk, or run: npm install --save-dev aws-sdk$/m],
  ['from-a-layer', { Layers: ['layer'] }, 2, /NOT CHECKED[^]*'from-a-layer'/],
  ['@smithy/absent', {}, 1, /Broken rule "create"/],
  ['aws-sdk', {}, 1, /Broken rule "create"/],
])('a function that lacks %s with %j exits with %d, by whether Lambda has it', async (name, more, expected, text) => {
  const Function = aFunction({ ...NODE, Code: { ZipFile: `require('${name}');${RESPOND}` }, ...more });

  const { code, stdout, stderr } = await checkThing({ Function, Thing: aResource(arnOf('Function')) });

  expect([code, stdout + stderr]).toEqual([expected, expect.stringMatching(text)]);
});

test.each([
  ['index.js', 1, /Broken rule "create"/],
  ['addon.node', 2, /NOT CHECKED[^]*'absent'/],
])('a function that lacks a package, and whose loaded layer has %s, exits with %d', async (file, expected, text) => {
  const layer = dirname(writeFiles({ 'a.txt': '', [`nodejs/node_modules/tools/${file}`]: '' }));
  const Resources = {
    Layer: { Type: 'AWS::Lambda::LayerVersion', Properties: { Content: ASSET.Code } },
    Function: aFunction({ ...NODE, Code: { ZipFile: `require('absent');${RESPOND}` }, Layers: [{ Ref: 'Layer' }] }),
    Thing: aResource(arnOf('Function')),
  };
  const assembly = writeAssembly({ stacks: { App: { template: { Resources } } }, assets: { code: layer } });

  const { code, stdout, stderr } = await runCli(['check', assembly, ...FEW_RULES]);

  expect([code, stdout + stderr]).toEqual([expected, expect.stringMatching(text)]);
});

test.each([
  ["require('@aws-sdk/client-absent')", 'npm install --save-dev @aws-sdk/client-absent'],
  [`throw new Error("No module named 'dateutil'")`, 'pip install boto3'],
])('a Delete that lacks a package of Lambda has no verdict: %s', async (statement, command) => {
  const code = `exports.onEvent = async ({ RequestType }) => { if (RequestType === 'Delete') ${statement}; };`;

  const result = await runCli(['check', writeFiles({ 'index.js': code }), ...FEW_RULES]);

  expect([result.code, result.stdout + result.stderr]).toEqual([2, expect.stringContaining(command)]);
});

test('a handler file finds the cfn-response beside it', async () => {
  const file = writeFiles({
    'index.js': "exports.onEvent = async () => require('cfn-response').own();",
    'cfn-response.js': 'exports.own = () => ({});',
  });

  expect(await runCli(['check', file, '--style=provider', ...FEW_RULES])).toMatchObject({ code: 0 });
});

test('a handler that calls AWS without --endpoint has no verdict', async () => {
  const code = `exports.onEvent = () =>
    new Promise((_, reject) => require('net').connect(${aws.port}, '${STAND_IN_HOST}').on('error', reject).on('close', reject));`;
  const file = writeFiles({ 'index.js': code });

  const result = await runCli(['check', file, ...FEW_RULES]);

  expect([result.code, result.stdout]).toEqual([2, expect.stringContaining('Pass --endpoint URL')]);
  expect(aws.connections).toBe(0);
});

test('a handler that asks the local Lambda for an unknown function without --endpoint has no verdict', async () => {
  const code = `exports.onEvent = async () => {
    const response = await fetch(process.env.AWS_ENDPOINT_URL_LAMBDA + '/2015-03-31/functions/other/configuration');
    throw new Error(await response.text());
  };`;

  const result = await runCli(['check', writeFiles({ 'index.js': code }), ...FEW_RULES]);

  expect([result.code, result.stdout]).toEqual([2, expect.stringContaining('Pass --endpoint URL')]);
});

test('a handler file that lacks a package behind a Provider has no verdict', async () => {
  const file = writeFiles({ 'index.js': "require('absent'); exports.onEvent = async () => ({});" });

  const result = await runCli(['check', file, ...FEW_RULES]);

  expect([result.code, result.stdout]).toEqual([
    2,
    expect.stringMatching(/cannot load its code[^]*'absent'[^]*Install/),
  ]);
});

describe("a handler that loads a module of the project's own layer", () => {
  const writeHandler = (name: string, source: string) => {
    const file = writeFiles({ [name]: source, 'layer/nodejs/node_modules/logger/index.js': '' });
    return { file, layer: join(dirname(file), 'layer'), modules: join(dirname(file), 'layer/nodejs/node_modules') };
  };
  const check = async (...words: string[]) => runCli(['check', ...words, ...FEW_RULES]);

  const ZipFile = `require('logger'); ${RESPOND}`;
  const Resources = {
    Function: aFunction({ ...NODE, Code: { ZipFile }, Layers: ['arn'] }),
    Thing: aResource({ 'Fn::GetAtt': ['Function', 'Arn'] }),
  };

  test.each([
    ['index.js', ZipFile],
    ['template.json', JSON.stringify({ Resources })],
  ])('in %s passes with the variable that the error names before npm', async (name, source) => {
    const { file, modules } = writeHandler(name, source);

    const { code, stdout } = await check(file);
    const [, variable] = /--env (\w+)=FOLDER, with an absolute path[^]* npm/.exec(stdout) ?? [];

    expect(code).toBe(2);
    expect(await check(file, '--env', `${variable}=${modules}`)).toMatchObject({ code: 0 });
  });

  test('behind a topic is not blamed, in a file or in a template', async () => {
    const Subscription = [{ Protocol: 'lambda', Endpoint: { 'Fn::GetAtt': ['Function', 'Arn'] } }];
    const behindTopic = {
      Topic: { Type: 'AWS::SNS::Topic', Properties: { Subscription } },
      Thing: aResource({ Ref: 'Topic' }),
    };
    const template = writeHandler('template.json', JSON.stringify({ Resources: { ...Resources, ...behindTopic } }));

    const results = [await check(writeHandler('index.js', ZipFile).file, '--style', 'sns'), await check(template.file)];

    for (const result of results) {
      expect(result).toMatchObject({ code: 2, stdout: expect.stringContaining('NODE_PATH') });
    }
  });

  test('as an ES module passes once it is copied, as the error advises', async () => {
    const { file, modules } = writeHandler('index.mjs', "import 'logger'; export const onEvent = async () => ({});");

    expect(await check(file)).toMatchObject({
      code: 2,
      stdout: expect.stringContaining('copy its module into the node_modules'),
    });
    cpSync(modules, join(dirname(file), 'node_modules'), { recursive: true });
    expect(await check(file)).toMatchObject({ code: 0 });
  });

  test('by its path below /opt is not blamed, and passes after the edit that the error advises', async () => {
    const source = `require("/opt/nodejs/node_modules/logger"); ${RESPOND}`;
    const { file, layer } = writeHandler('index.js', source);

    expect(await check(file)).toMatchObject({ code: 2, stdout: expect.stringContaining('replace /opt with') });
    writeFileSync(file, source.replace('/opt', layer));
    expect(await check(file)).toMatchObject({ code: 0 });
  });
});

test.each([
  ['arn:aws:lambda:us-east-1:123456789012:function:elsewhere', /is in none of the deployed stacks/],
  ['arn:aws:sns:us-east-1:123456789012:elsewhere', /No local function subscribes.*event source mapping/],
])('the provider %s of another app is a usage error', async (token, cause) => {
  expect(await checkThing({ Thing: aResource(token) })).toEqual(usageError(cause));
});

type Route = (stack: Stack, java: lambda.Function, node: lambda.Function) => string;

test.each<[string, Route]>([
  ['the onEvent of a Provider', (stack, java) => new Provider(stack, 'P', { onEventHandler: java }).serviceToken],
  [
    'the isComplete of a Provider',
    (stack, java, node) => new Provider(stack, 'P', { onEventHandler: node, isCompleteHandler: java }).serviceToken,
  ],
  ['the function of a RelayProvider', (stack, java) => new RelayProvider(stack, 'P', { handler: java }).serviceToken],
  [
    'the subscriber of a topic',
    (stack, java) => {
      const topic = new Topic(stack, 'Topic');
      topic.addSubscription(new LambdaSubscription(java));
      return topic.topicArn;
    },
  ],
])('Java as %s is a usage error', async (_, route) => {
  const app = new App({ outdir: mkdtempSync(join(tmpdir(), 'assembly-')) });
  const stack = new Stack(app, 'App');
  const program = { code: lambda.Code.fromAsset(dirname(writeFiles({ 'index.js': '' }))), handler: 'index.handler' };
  const java = new lambda.Function(stack, 'Java', { ...program, runtime: lambda.Runtime.JAVA_21 });
  const node = new lambda.Function(stack, 'Node', { ...program, runtime: lambda.Runtime.NODEJS_22_X });
  new CustomResource(stack, 'Thing', { serviceToken: route(stack, java, node) });

  expect(await runCli(['check', app.synth().directory])).toEqual(usageError(/"java21" cannot run locally/));
});

test('a stack with a Java function and no front is destroyed with --retain-resources after ROLLBACK_FAILED', async () => {
  const app = new App({ outdir: mkdtempSync(join(tmpdir(), 'assembly-')) });
  const stack = new Stack(app, 'App');
  const code = lambda.Code.fromAsset(dirname(writeFiles({ 'Handler.class': '' })));
  const handler = new lambda.Function(stack, 'Java', { code, handler: 'Handler', runtime: lambda.Runtime.JAVA_21 });
  const { serviceToken } = new RelayProvider(stack, 'P', { handler, withoutFront: true });
  new CustomResource(stack, 'Thing', { serviceToken });
  const options = [app.synth().directory, '--state', join(app.outdir, 'local.json')];
  const run = async (command: string, ...words: string[]): Promise<string> => {
    const { stdout, stderr } = await runCli([command, ...options, ...words]);
    return stdout + stderr;
  };
  expect(await run('deploy')).toMatch(/^App: ROLLBACK_FAILED/m);
  expect(await run('destroy')).toMatch(/^App: DELETE_FAILED/m);

  expect(await run('destroy', '--retain-resources', 'Thing')).toMatch(/^App: DELETE_COMPLETE/m);
});

test('a Java function that the handler only knows by its ARN does not stop the check', async () => {
  const { code, stdout } = await checkThing({
    Java: aFunction({ ...ASSET, Runtime: 'java21' }),
    Node: aFunction({ ...NODE, Environment: { Variables: { TARGET: arnOf('Java') } } }),
    Thing: aResource(arnOf('Node')),
  });

  expect([code, stdout]).toEqual([0, expect.stringContaining('breaks no rule')]);
});
