/** Layers of Node.js functions, in apps that the CDK has synthesized. */
import { rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { CfnOutput, CustomResource, Stack } from 'aws-cdk-lib';
import * as lambda from 'aws-cdk-lib/aws-lambda';
import { Provider } from 'aws-cdk-lib/custom-resources';
import { aFolder, anApp, removeTemporaryFolders, temporaryFolder } from '../../src/support';
import { aZip } from '../../support/fakes/zip';
import { runCli } from '../cli/support/run-cli';

const FOREIGN = 'arn:aws:lambda:us-east-1:111122223333:layer:tools:7';

type Files = Record<string, string>;
type AddLayers = (stack: Stack) => lambda.ILayerVersion[];

afterEach(() => jest.restoreAllMocks());
afterAll(removeTemporaryFolders);

const aLayer = (stack: Stack, id: string, path: string): lambda.LayerVersion =>
  new lambda.LayerVersion(stack, id, { code: lambda.Code.fromAsset(path), layerVersionName: 'shared' });
const withFiles =
  (...layers: readonly Files[]): AddLayers =>
  (stack) =>
    layers.map((files, index) => aLayer(stack, `Layer${index}`, aFolder(files)));
const withForeign: AddLayers = (stack) => [lambda.LayerVersion.fromLayerVersionArn(stack, 'Layer', FOREIGN)];

/** The output `Word` has what the handler's module exports under that name. */
function synthesize(code: Files, addLayers: AddLayers, revision = 1): string {
  const app = anApp({ outdir: temporaryFolder() });
  const stack = new Stack(app, 'Shop');
  const onEventHandler = new lambda.Function(stack, 'Handler', {
    runtime: lambda.Runtime.NODEJS_22_X,
    handler: 'index.handler',
    code: lambda.Code.fromAsset(aFolder(code)),
    layers: addLayers(stack),
  });
  const { serviceToken } = new Provider(stack, 'Provider', { onEventHandler });
  const thing = new CustomResource(stack, 'Thing', { serviceToken, properties: { revision } });
  new CfnOutput(stack, 'Word', { value: thing.getAttString('word') });
  return app.synth().directory;
}

const HANDLER = 'async () => ({ Data: { word } })';
const requiring = (name: string): Files => ({
  'index.js': `const { word } = require('${name}'); exports.handler = ${HANDLER};`,
});
const importing = (name: string): Files => ({
  'index.mjs': `import { word } from '${name}'; export const handler = ${HANDLER};`,
});
const exporting = (word: string): string => `exports.word = '${word}';`;
const aPackage = (word: string): Files => ({ 'nodejs/node_modules/greeting/index.js': exporting(word) });

const deploy = async (...words: readonly string[]): Promise<string> => (await runCli(['deploy', ...words])).stdout;

test.each([
  ['a package', requiring('greeting'), 'nodejs/node_modules/greeting/index.js'],
  ['a package, in an ES module', importing('greeting'), 'nodejs/node_modules/greeting/index.js'],
  ["a package for the function's runtime", requiring('greeting'), 'nodejs/node22/node_modules/greeting/index.js'],
  ['a file below /opt', requiring('/opt/nodejs/greeting'), 'nodejs/greeting.js'],
  ['a file below /opt, in an ES module', importing('/opt/nodejs/greeting.js'), 'nodejs/greeting.js'],
])("a function imports %s from its layer's asset", async (_, code, file) => {
  expect(await deploy(synthesize(code, withFiles({ [file]: exporting('hello') })))).toContain('Word = hello');
});

test("a layer's module has the AWS SDK", async () => {
  const layer = { 'nodejs/greeting.js': "exports.word = require('@aws-sdk/client-sns').SNS.name;" };

  expect(await deploy(synthesize(requiring('/opt/nodejs/greeting'), withFiles(layer)))).toContain('Word = SNS');
});

test('a later layer overwrites an earlier one, even if both have the same name', async () => {
  const layers = withFiles({ ...aPackage('first'), 'nodejs/a.js': '' }, aPackage('second'));
  const code = { 'index.js': `require('/opt/nodejs/a'); ${requiring('greeting')['index.js']}` };

  expect(await deploy(synthesize(code, layers))).toContain('Word = second');
});

test('a layer may be a zip archive of another stack, and a later command has it without the assembly', async () => {
  const archive = join(temporaryFolder(), 'layer.zip');
  writeFileSync(archive, aZip(aPackage('hello')));
  const app = synthesize(requiring('greeting'), (stack) => [
    aLayer(new Stack(stack.node.root, 'Base'), 'Layer', archive),
  ]);
  const state = ['--state', join(temporaryFolder(), 'local.json')];

  expect(await deploy(app, ...state)).toContain('Word = hello');
  rmSync(app, { recursive: true });
  const other = synthesize(requiring('greeting'), () => []);
  expect((await runCli(['destroy', other, 'Shop', ...state])).stdout).toContain('Shop: DELETE_COMPLETE');
});

test('a changed layer reaches its function, and a rollback restores the old one', async () => {
  const state = ['--state', join(temporaryFolder(), 'local.json')];
  const code = {
    'index.js': `const { word } = require('greeting'); console.log('has', word); exports.handler = ${HANDLER};`,
  };
  const first = synthesize(code, withFiles(aPackage('old')));
  await deploy(first, ...state);
  rmSync(first, { recursive: true });

  const output = await deploy(synthesize(code, withFiles(aPackage('new')), 2), ...state, '--force-rollback', '--logs');

  expect(output.match(/\thas \w+/g)).toEqual(['\thas new', '\thas old']);
  expect(output).toContain('Shop: UPDATE_ROLLBACK_COMPLETE');
});

test.each([
  ['is not an asset', withForeign],
  [
    'has a package that does not load here',
    withFiles({
      'nodejs/node_modules/greeting/index.js': "require('greeting-darwin-arm64');",
      'nodejs/node_modules/greeting-linux-arm64/program': '',
    }),
  ],
])('if a layer %s, the hint is to install the package, which fixes it', async (_, layers) => {
  const app = synthesize(requiring('greeting'), layers);

  const output = await deploy(app);
  jest.spyOn(process, 'cwd').mockReturnValue(aFolder({ 'node_modules/greeting/index.js': exporting('installed') }));

  expect(output).toContain('Install a package yourself if it is in another layer, has native code');
  expect(await deploy(app)).toContain('Word = installed');
});

test('a package that only the project has is missing, until it is added to a layer', async () => {
  jest.spyOn(process, 'cwd').mockReturnValue(aFolder({ 'node_modules/greeting/index.js': exporting('installed') }));

  const without = await deploy(synthesize(requiring('greeting'), withFiles({ 'nodejs/other.js': '' })));
  const added = await deploy(synthesize(requiring('greeting'), withFiles(aPackage('hello'))));

  expect(without).toContain('add what is missing to those');
  expect(added).toContain('Word = hello');
});

test("NODE_PATH supplies a layer's folder that Lambda does not search by default", async () => {
  const folder = aFolder({ 'greeting.js': exporting('hello') });
  const app = synthesize(requiring('greeting'), (stack) => [aLayer(stack, 'Layer', folder)]);

  expect(await deploy(app, '--env', `NODE_PATH=${folder}`)).toContain('Word = hello');
});

describe('an ES import below /opt', () => {
  const FILE = '/opt/nodejs/greeting.js';
  const IMPORT = `import { word } from '${FILE}'; export const handler = ${HANDLER};`;
  const LATE_IMPORT = `async () => ({ Data: { word: (await import('${FILE}')).word } })`;
  const layers = withFiles({ 'nodejs/greeting.js': exporting('hello') });

  test.each<[string, Files, Files]>([
    [
      'a .js handler of a package with "type": "module"',
      { 'package.json': '{ "type": "module" }', 'index.js': IMPORT },
      { 'package.json': '{ "type": "module" }', 'index.mjs': IMPORT },
    ],
    [
      'a CommonJS handler',
      { 'index.js': `exports.handler = ${LATE_IMPORT};` },
      { 'index.mjs': `export const handler = ${LATE_IMPORT};` },
    ],
  ])('fails in %s, and works in an .mjs handler', async (_, code, fixed) => {
    const output = await deploy(synthesize(code, layers));

    expect(output).toContain('Cannot find module');
    expect(await deploy(synthesize(fixed, layers))).toContain('Word = hello');
  });

  test('of a file that no layer has gets the hint to add it', async () => {
    const output = await deploy(synthesize(importing('/opt/nodejs/other.js'), layers));

    expect(output).toContain('add what is missing to those');
  });
});
