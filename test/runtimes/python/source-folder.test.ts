/** Checks a SAM template whose function names a folder of Python. */
import { execFileSync, spawnSync } from 'node:child_process';
import { readdirSync } from 'node:fs';
import { delimiter, dirname, join } from 'node:path';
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

  const { status, stderr } = check();
  const [, requirements = ''] = /"shared".*run: pip install -r "(.*)"/.exec(stderr) ?? [];

  expect([status, requirements]).toEqual([2, 'my code/requirements.txt']);

  const pip = ['-m', 'pip', '--python', VIRTUAL_ENV];
  execFileSync(PYTHON, [...pip, 'install', '--no-index', '--find-links', cwd, '-r', requirements], { cwd });

  expect(check('--logs')).toMatchObject({ status: 0, stdout: expect.not.stringContaining('ProviderHandler') });
  expect(readdirSync(join(cwd, 'my code/seed'))).toEqual(['app.py']);
}, 60_000);
