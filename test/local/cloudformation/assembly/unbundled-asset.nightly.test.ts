/** Apps that were synthesized without bundling, as by `cdk ls`. */
import { execSync } from 'node:child_process';
import { readdirSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { App, CfnResource, CustomResource, DockerImage, Duration, NestedStack, Stack } from 'aws-cdk-lib';
import * as lambda from 'aws-cdk-lib/aws-lambda';
import { Asset } from 'aws-cdk-lib/aws-s3-assets';
import { findStack } from '../../../../local/cloudformation/assembly/cloud-assembly';
import { publishAssets } from '../../../../local/cloudformation/assembly/publish-assets';
import { FakeS3 } from '../../../support/fakes/s3';
import { skipAllBut } from '../../check/support/run';
import { writeFiles } from '../../cli/handler-file/write-files';
import { runCli } from '../../cli/support/run-cli';

const FEW_RULES = Object.keys(skipAllBut() ?? {}).flatMap((rule) => ['--skip', `${rule}=to save time`]);
const BUNDLING = { bundling: { image: DockerImage.fromRegistry('unused') } };

const HANDLER = `require('greeter');
exports.handler = async ({ StackId, RequestId, LogicalResourceId, ResponseURL }) => {
  const body = JSON.stringify({ Status: 'SUCCESS', StackId, RequestId, LogicalResourceId, PhysicalResourceId: 'a' });
  await fetch(ResponseURL, { method: 'PUT', body });
};`;

const INSTALLED = { 'function/index.js': HANDLER, 'function/node_modules/greeter/index.js': '' };

const writeProject = (files: Readonly<Record<string, string>>): string =>
  dirname(writeFiles({ 'cdk.json': '{}', ...files }));

interface Options {
  readonly code?: lambda.Code;
  readonly handler?: string;
  readonly layer?: lambda.Code;
  readonly version?: number;
}

function synthesize(project: string, { code, handler = 'index.handler', layer, version = 1 }: Options = {}): string {
  const app = new App({ outdir: join(project, 'cdk.out'), postCliContext: { 'aws:cdk:bundling-stacks': [] } });
  const stack = new Stack(app, 'Shop');
  const nested = new NestedStack(stack, 'Providers');
  const { functionArn } = new lambda.Function(nested, 'Function', {
    code: code ?? lambda.Code.fromAsset(join(project, 'function'), BUNDLING),
    handler,
    layers: layer && [new lambda.LayerVersion(nested, 'Layer', { code: layer })],
    runtime: lambda.Runtime.NODEJS_22_X,
    timeout: Duration.seconds(30),
    retryAttempts: 0,
  });
  new CustomResource(stack, 'Thing', { serviceToken: functionArn, properties: { version } });
  return app.synth().directory;
}

test('a source folder runs through a deployment, a rollback and destroy', async () => {
  const project = writeProject(INSTALLED);
  const state = ['--state', join(project, 'local.json')];

  const created = await runCli(['deploy', synthesize(project), ...state]);
  const assembly = synthesize(project, { version: 2 });
  const rolledBack = await runCli(['deploy', assembly, ...state, '--force-rollback']);
  const destroyed = await runCli(['destroy', assembly, ...state]);

  expect([created.code, destroyed.code]).toEqual([0, 0]);
  expect(created.stdout.match(/function" is running without a build/g)).toHaveLength(1);
  expect(rolledBack.stdout).toContain('Shop: UPDATE_ROLLBACK_COMPLETE');
}, 60_000);

test('a source folder is not copied beside the state file, and still runs after the assembly has changed', async () => {
  const project = writeProject({ ...INSTALLED, 'function/.env': 'PASSWORD=secret' });
  const state = ['--state', join(project, 'local.json')];
  await runCli(['deploy', synthesize(project), ...state]);
  const kept = readdirSync(join(project, 'local.json.code'), { recursive: true });

  const destroyed = await runCli(['destroy', synthesize(project, { code: lambda.Code.fromInline('//') }), ...state]);

  expect(kept).toEqual([expect.stringMatching(/^asset\.\w+\.source$/)]);
  expect(destroyed.code).toBe(0);
}, 60_000);

test('after its project has moved, a stack is still saved, and a new synthesis lets destroy succeed', async () => {
  const project = writeProject(INSTALLED);
  const moved = `${project}-moved`;
  await runCli(['deploy', synthesize(project), '--state', join(project, 'local.json')]);
  renameSync(project, moved);
  const state = ['--state', join(moved, 'local.json')];

  const { stdout, stderr } = await runCli(['destroy', join(moved, 'cdk.out'), ...state]);

  expect(stdout + stderr).toContain('synthesize the deployed code again');
  expect(stdout + stderr).not.toContain('Cannot write');
  expect(await runCli(['destroy', synthesize(moved), ...state])).toMatchObject({ code: 0 });
}, 60_000);

test('a function and a layer that were deployed bundled keep their code after a synthesis without bundling', async () => {
  const project = writeProject({ 'function/index.js': HANDLER, 'layer/nodejs/node_modules/greeter/index.js': '' });
  const state = ['--state', join(project, 'local.json')];
  const toCode = (folder: string, options = {}) => lambda.Code.fromAsset(join(project, folder), options);
  await runCli(['deploy', synthesize(project, { code: toCode('function'), layer: toCode('layer') }), ...state]);
  rmSync(join(project, 'cdk.out'), { recursive: true });

  const destroyed = await runCli(['destroy', synthesize(project, { layer: toCode('layer', BUNDLING) }), ...state]);

  expect(destroyed).toMatchObject({ code: 0, stdout: expect.not.stringContaining('without a build') });
}, 60_000);

test('a source folder may be the whole project, with the assembly and the state file', async () => {
  const project = writeProject(INSTALLED);
  const code = lambda.Code.fromAsset(project, BUNDLING);
  const assembly = synthesize(project, { code, handler: 'function/index.handler' });

  expect(await runCli(['deploy', assembly, '--state', join(project, 'local.json')])).toMatchObject({ code: 0 });
}, 60_000);

test('a missing package gets no verdict, and the remedy leads to one', async () => {
  const project = writeProject({
    'function/index.js': HANDLER,
    'function/package.json': JSON.stringify({ dependencies: { greeter: 'file:../greeter' } }),
    'greeter/package.json': JSON.stringify({ name: 'greeter', version: '1.0.0' }),
    'greeter/index.js': '',
  });
  const assembly = synthesize(project);

  const deployed = await runCli(['deploy', assembly]);
  const { code, stdout } = await runCli(['check', assembly, ...FEW_RULES]);

  expect(deployed.stdout).toMatch(/hint: .*Install a package yourself .*not bundled/);
  expect([code, stdout]).toEqual([2, expect.stringContaining("with npm in the handler's folder")]);
  execSync('npm install --offline --no-audit', { cwd: join(project, 'function') });
  expect(await runCli(['check', assembly, ...FEW_RULES])).toMatchObject({ code: 0 });
}, 60_000);

test.each<[string, Record<string, string>, RegExp]>([
  ['TypeScript', { 'function/index.ts': '' }, /not bundled.*without-docker/],
  ['a handler that the bundling would write', { 'function/src/main.js': '' }, /not bundled.*without-docker/],
  ['a file that the bundling would add', { 'function/index.js': "require('./generated');" }, /needs a build/],
  ['syntax that the bundling would compile', { 'function/index.js': 'const page = <p />;' }, /needs a build/],
])(
  '%s gets no verdict',
  async (_, files, message) => {
    const { code, stdout, stderr } = await runCli(['check', synthesize(writeProject(files)), ...FEW_RULES]);

    expect([code, stdout + stderr]).toEqual([2, expect.stringMatching(message)]);
  },
  60_000,
);

test('a package of a layer that was not bundled gets no verdict', async () => {
  const project = writeProject({ 'layer/package.json': '{}' });
  const layer = lambda.Code.fromAsset(join(project, 'layer'), BUNDLING);
  const assembly = synthesize(project, { code: lambda.Code.fromInline(HANDLER), layer });

  const { code, stdout } = await runCli(['check', assembly, ...FEW_RULES]);

  expect([code, stdout]).toEqual([2, expect.stringMatching(/cannot load its code[^]*'greeter'/)]);
}, 60_000);

test('the emulator gets the current content of a source folder, although its key stays the same', async () => {
  const project = writeProject({ 'site/index.html': 'first page' });
  const app = new App({ outdir: join(project, 'cdk.out'), postCliContext: { 'aws:cdk:bundling-stacks': [] } });
  const stack = new Stack(app, 'Shop');
  const { s3ObjectKey } = new Asset(stack, 'Site', { path: join(project, 'site'), ...BUNDLING });
  new CfnResource(stack, 'Reader', { type: 'Custom::Reader', properties: { s3ObjectKey } });
  const deployed = findStack(app.synth(), 'Shop');
  const s3 = await FakeS3.start();
  const environment = { region: 'us-east-1', accountId: '123456789012', signal: new AbortController().signal };

  await publishAssets(deployed, { emulator: s3.endpoint, ...environment });
  writeFileSync(join(project, 'site/index.html'), 'second page');
  await publishAssets(deployed, { emulator: s3.endpoint, ...environment });
  await s3.close();

  const contents = [...s3.objects.values()].map(({ bytes }) => String(bytes));
  expect(contents).toContainEqual(expect.stringContaining('second page'));
});
