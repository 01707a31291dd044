/** A template whose function names a local folder. test/runtimes/python has the same for Python. */
import { execSync } from 'node:child_process';
import { readdirSync } from 'node:fs';
import { dirname } from 'node:path';
import { skipAllBut } from '../../../check/support/run';
import { writeFiles } from '../../handler-file/write-files';
import { runCli } from '../../support/run-cli';

const FEW_RULES = Object.keys(skipAllBut('delete') ?? {}).flatMap((rule) => ['--skip', `${rule}=to save time`]);

const RESPOND = `
  const { StackId, RequestId, LogicalResourceId, ResponseURL } = event;
  const body = JSON.stringify({ Status: 'SUCCESS', StackId, RequestId, LogicalResourceId, PhysicalResourceId: 'a' });
  await fetch(ResponseURL, { method: 'PUT', body });`;

function writeApp(files: Readonly<Record<string, string>>): string {
  const Properties = { Handler: 'app.run', Environment: { Variables: { STACK: { Ref: 'AWS::StackName' } } } };
  const template = {
    Globals: { Function: { CodeUri: 'src/', Runtime: 'nodejs22.x', Timeout: 30 } },
    Resources: {
      Function: { Type: 'AWS::Serverless::Function', Properties },
      Seed: { Type: 'Custom::Seed', Properties: { ServiceToken: { 'Fn::GetAtt': ['Function', 'Arn'] } } },
    },
  };
  return writeFiles({ 'template.json': JSON.stringify(template), ...files });
}

const check = async (file: string) => runCli(['check', file, ...FEW_RULES]);

test("the handler gets the template's variables, and a copy of its folder without those of tools", async () => {
  const file = writeApp({
    'src/app.js': `const fs = require('node:fs');
      require('node:assert').deepEqual([process.env.STACK, fs.existsSync('.git'), fs.existsSync('env')], ['template', false, false]);
      exports.run = async (event) => { fs.writeFileSync('scratch', ''); ${RESPOND} };`,
    'src/.git/HEAD': '',
    'src/env/pyvenv.cfg': '',
  });

  expect(await check(file)).toMatchObject({ code: 0 });
  expect(readdirSync(`${dirname(file)}/src`)).toEqual(['.git', 'app.js', 'env']);
}, 60_000);

test.each([
  ['CommonJS', 'app.js', `require('greeter'); exports.run = async (event) => { ${RESPOND} };`],
  ['an ES module', 'app.mjs', `import 'greeter'; export const run = async (event) => { ${RESPOND} };`],
  [
    'only a Delete',
    'app.js',
    `exports.run = async (event) => { if (event.RequestType === 'Delete') require('greeter'); ${RESPOND} };`,
  ],
])(
  'a package that %s lacks is an obstacle, and its remedy leads to a verdict',
  async (_, name, source) => {
    const file = writeApp({
      [`src/${name}`]: source,
      'src/package.json': JSON.stringify({ dependencies: { greeter: 'file:../greeter' } }),
      'greeter/package.json': JSON.stringify({ name: 'greeter', version: '1.0.0' }),
      'greeter/index.js': '',
    });

    const { code, stdout } = await check(file);

    expect([code, stdout]).toEqual([2, expect.stringMatching(/'greeter'[^]*with npm in the handler's folder/)]);
    expect(stdout).not.toContain('STUCK');
    execSync('npm install --offline --no-audit', { cwd: `${dirname(file)}/src` });
    expect(await check(file)).toMatchObject({ code: 0 });
  },
  60_000,
);

test('a handler that sends no response keeps its verdict', async () => {
  const { code, stdout } = await check(writeApp({ 'src/app.js': 'exports.run = async () => {};' }));

  expect([code, stdout]).toEqual([1, expect.stringContaining('STUCK')]);
}, 60_000);
