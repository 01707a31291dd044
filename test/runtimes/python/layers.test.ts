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
): Promise<string> {
  const ZipFile = [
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
  return (await runCli(['deploy', assembly, '--python', PYTHON])).stdout;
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

test("an installed package takes the place of a layer's, which may be compiled for Lambda", async () => {
  const output = await deploy('requests', { 'python/requests/__init__.py': 'from . import compiled' });

  expect(output).toContain('Word = installed');
  expect(output).not.toContain('warning');
});

test('the hint names a layer that is not an asset', async () => {
  const arn = 'arn:aws:lambda:us-east-1:111122223333:layer:tools:7';

  expect(await deploy('greeting', {}, arn)).toContain(`is an asset of the app, so the function lacks ${arn}.`);
});
