/** Runs a folder of Python that no build has completed: that of a SAM template, or of an app without Docker. */
import { execFileSync, spawnSync } from 'node:child_process';
import { readdirSync, readFileSync } from 'node:fs';
import { delimiter, dirname, join } from 'node:path';
import { App, CustomResource, DockerImage, Duration, Stack } from 'aws-cdk-lib';
import * as lambda from 'aws-cdk-lib/aws-lambda';
import { buildWheel, PYTHON } from './support';
import { skipAllBut } from '../../local/check/support/run';
import { writeFiles } from '../../local/cli/handler-file/write-files';

const CLI = join(__dirname, '../../../lib-node/local/cli/main.js');
const FEW_RULES = Object.keys(skipAllBut() ?? {}).flatMap((rule) => ['--skip', `${rule}=to save time`]);

const TEMPLATE = `
Transform: AWS::Serverless-2016-10-31
Resources:
  Function:
    Type: AWS::Serverless::Function
    Properties: { CodeUri: my code, Handler: seed.app.run, Runtime: python3.13, Timeout: 30 }
  Seed:
    Type: Custom::Seed
    Properties: { ServiceToken: !GetAtt Function.Arn }
`;

const HANDLER = `
import json, urllib.request
import shared

def run(event, context):
    response = {name: event[name] for name in ("StackId", "RequestId", "LogicalResourceId")}
    body = json.dumps({**response, "Status": "SUCCESS", "PhysicalResourceId": "a"}).encode()
    urllib.request.urlopen(urllib.request.Request(event["ResponseURL"], body, method="PUT"))
`;

test('a missing package is an obstacle, and its remedy leads to a verdict', () => {
  const files = { 'template.yaml': TEMPLATE, 'my code/seed/app.py': HANDLER, 'my code/requirements.txt': 'shared' };
  const cwd = dirname(writeFiles(files));
  buildWheel(cwd);
  const VIRTUAL_ENV = join(cwd, 'env');
  execFileSync(PYTHON, ['-m', 'venv', '--without-pip', VIRTUAL_ENV]);
  const env = { ...process.env, VIRTUAL_ENV, PATH: join(VIRTUAL_ENV, 'bin') + delimiter + process.env.PATH };
  const check = (...words: string[]) =>
    spawnSync(process.execPath, [CLI, 'check', 'template.yaml', ...FEW_RULES, ...words], {
      cwd,
      env,
      encoding: 'utf8',
    });

  const { status, stdout } = check();

  expect([status, stdout]).toEqual([2, expect.stringMatching(/'shared'[^]*pip in the active virtual environment/)]);

  const requirements = 'my code/requirements.txt';
  const pip = ['-m', 'pip', '--python', VIRTUAL_ENV];
  execFileSync(PYTHON, [...pip, 'install', '--no-index', '--find-links', cwd, '-r', requirements], { cwd });

  expect(check('--logs')).toMatchObject({ status: 0, stdout: expect.not.stringContaining('ProviderHandler') });
  expect(readdirSync(join(cwd, 'my code/seed'))).toEqual(['app.py']);
}, 60_000);

// Without bundling, `PythonFunction` passes its folder as an ordinary asset.
test.each([
  ['an asset whose bundling was skipped', { bundling: { image: DockerImage.fromRegistry('unused') } }],
  ['the asset of a PythonFunction', {}],
])(
  "%s deploys with the guide's commands",
  (_, options) => {
    const files = { 'cdk.json': '{}', 'function/app.py': HANDLER, 'function/requirements.txt': 'shared' };
    const cwd = dirname(writeFiles(files));
    buildWheel(cwd);
    const app = new App({ outdir: join(cwd, 'cdk.out'), postCliContext: { 'aws:cdk:bundling-stacks': [] } });
    const stack = new Stack(app, 'Shop');
    const { functionArn } = new lambda.Function(stack, 'Function', {
      code: lambda.Code.fromAsset(join(cwd, 'function'), options),
      handler: 'app.run',
      runtime: lambda.Runtime.PYTHON_3_13,
      timeout: Duration.seconds(30),
    });
    new CustomResource(stack, 'Seed', { serviceToken: functionArn });
    app.synth();

    const guide = readFileSync(join(__dirname, '../../../docs/test/local-deployments.md'), 'utf8');
    const [, install, deploy] = /^npx cdk ls\npip (.*)\nnpx cdk-custom-resource-kit (.*)$/m.exec(guide) ?? [];
    const script = `"$1" -m pip ${install} --no-index --find-links . && "$2" "$3" ${deploy}`;
    const output = execFileSync('sh', ['-c', script, 'sh', PYTHON, process.execPath, CLI], { cwd, encoding: 'utf8' });

    expect(output).toContain('Shop: CREATE_COMPLETE');
  },
  60_000,
);
