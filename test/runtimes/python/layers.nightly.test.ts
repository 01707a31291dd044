/** Layers of Python functions. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { PYTHON } from './support';
import { runCli } from '../../local/cli/support/run-cli';
import { writeAssembly } from '../../local/support/mini-assembly';
import { aFolder, removeTemporaryFolders, temporaryFolder } from '../../src/support';
import { aZip } from '../../support/fakes/zip';

afterAll(removeTemporaryFolders);

/** Deploys a function that imports the module, and responds with its `WORD`. */
async function deploy(
  module: string,
  files: Record<string, string> | string,
  layer: unknown = { Ref: 'Layer' },
  ...options: readonly string[]
): Promise<string> {
  const ZipFile = [
    'import sys',
    'sys.path.append("/opt/vendor")',
    `import cfnresponse, ${module}`,
    'def handler(event, context):',
    `    cfnresponse.send(event, context, "SUCCESS", {"Word": getattr(${module}, "WORD", "installed")})`,
  ].join('\n');
  const Properties = {
    Code: { ZipFile },
    Handler: 'index.handler',
    Runtime: 'python3.13',
    Timeout: 20,
    Layers: [layer],
  };
  const Resources = {
    Layer: { Type: 'AWS::Lambda::LayerVersion', Properties: { Content: { S3Bucket: 'assets', S3Key: 'layer.zip' } } },
    Handler: { Type: 'AWS::Lambda::Function', Properties },
    Thing: { Type: 'Custom::Thing', Properties: { ServiceToken: { 'Fn::GetAtt': ['Handler', 'Arn'] } } },
  };
  const template = { Resources, Outputs: { Word: { Value: { 'Fn::GetAtt': ['Thing', 'Word'] } } } };
  const assembly = writeAssembly({
    stacks: { Demo: { template } },
    assets: { layer: typeof files === 'string' ? files : aFolder(files) },
  });
  return (await runCli(['deploy', assembly, '--python', PYTHON, ...options])).stdout;
}

test.each(['python', 'python/lib/python3.13/site-packages'])(
  'a module in %s is imported without a warning',
  async (folder) => {
    const output = await deploy('greeting', { [`${folder}/greeting.py`]: 'WORD = "hello"' });

    expect(output).toContain('Word = hello');
    expect(output).not.toContain('warning');
  },
);

test('of an archive, only the folder with modules is unpacked', async () => {
  const archive = join(temporaryFolder(), 'layer.zip');
  const greeting = 'import os\nWORD = " ".join(os.listdir(os.path.dirname(os.path.dirname(__file__))))';
  writeFileSync(archive, aZip({ 'awscli/aws': '', './python/greeting.py': greeting }));

  expect(await deploy('greeting', archive)).toContain('Word = python\n');
});

test('a module for another runtime is missing, as in Lambda', async () => {
  const output = await deploy('greeting', { 'python/lib/python3.9/site-packages/greeting.py': '' });

  expect(output).toContain("No module named 'greeting'");
});

test("a layer's package precedes an installed one", async () => {
  expect(await deploy('requests', { 'python/requests/__init__.py': 'WORD = "layer"' })).toContain('Word = layer');
});

test.each([
  ["the function's code", 'requests', { 'python/greeting.py': '' }],
  ["a layer's module", 'greeting', { 'python/greeting.py': 'import requests' }],
  ['a module in an added folder', 'greeting', { 'vendor/greeting.py': 'import requests' }],
  ['a function with a native layer', 'requests', { 'python/compiled.abi3.so': '' }],
])('%s cannot import a package that is only installed', async (_, module, files) => {
  expect(await deploy(module, files)).toContain("No module named 'requests'");
});

test("an optional import of a layer's package causes no warning", async () => {
  const output = await deploy('greeting', {
    'python/greeting.py': 'WORD = "hello"\ntry: import requests\nexcept ImportError: pass',
    'python/greeting-1.0.dist-info/RECORD': 'greeting.py,,',
  });

  expect(output).toContain('Word = hello');
  expect(output).not.toContain('warning');
});

test.each([
  ['comes first if it reads', 'NAME = "AWS_ENDPOINT_URL"', 'layer'],
  ['is replaced if it ignores', '', 'installed'],
])("a layer's AWS SDK %s AWS_ENDPOINT_URL", async (_, configProvider, expected) => {
  const output = await deploy('boto3', {
    'python/boto3/__init__.py': 'from botocore import WORD',
    'python/botocore/__init__.py': 'WORD = "layer"',
    'python/botocore/configprovider.py': configProvider,
  });

  expect(output).toContain(`Word = ${expected}`);
});

test("PYTHONPATH supplies a layer's folder that Lambda does not search by default", async () => {
  const folder = aFolder({ 'greeting.py': 'WORD = "hello"' });

  expect(await deploy('greeting', folder, undefined, '--env', `PYTHONPATH=${folder}`)).toContain('Word = hello');
});

test("an installed package takes the place of a layer's, if that layer has native code", async () => {
  const output = await deploy('requests', {
    'python/requests/__init__.py': 'import compiled',
    'python/compiled.abi3.so': '',
  });

  expect(output).toContain('Word = installed');
  expect(output).not.toContain('warning');
});

test('the module of a layer that is not an asset gets the hint to install it', async () => {
  const arn = 'arn:aws:lambda:us-east-1:111122223333:layer:tools:7';

  expect(await deploy('greeting', {}, arn)).toContain('Install a package yourself if it is in another layer');
});

test.each(['greeting', 'requests'])(
  '%s comes from a folder below /opt that the function adds to sys.path',
  async (name) => {
    expect(await deploy(name, { [`vendor/${name}/__init__.py`]: 'WORD = "layer"' })).toContain('Word = layer');
  },
);

test('PYTHONPATH=/opt finds a module in the root of a layer', async () => {
  const output = await deploy('greeting', { 'greeting.py': 'WORD = "layer"' }, undefined, '--env', 'PYTHONPATH=/opt');

  expect(output).toContain('Word = layer');
});
