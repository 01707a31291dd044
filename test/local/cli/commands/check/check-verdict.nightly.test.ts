/** test/local/check/report/verdict.test.ts covers the verdicts. These tests cover what only the CLI knows. */
import { mkdtempSync } from 'node:fs';
import { createServer } from 'node:http';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { App, CfnOutput, CustomResource, Duration, Stack } from 'aws-cdk-lib';
import * as lambda from 'aws-cdk-lib/aws-lambda';
import { Provider } from 'aws-cdk-lib/custom-resources';
import type { RuleName } from '../../../../../local';
import { getPort } from '../../../../support/port';
import { skipAllBut } from '../../../check/support/run';
import { startEmulator } from '../../../support/fake-emulator';
import { writeFiles } from '../../handler-file/write-files';
import { records, runCli } from '../../support/run-cli';

const skipOthers = (...rules: RuleName[]) =>
  Object.keys(skipAllBut(...rules) ?? {}).flatMap((rule) => ['--skip', `${rule}=to save time`]);
const FEW_RULES = skipOthers();

function writeTemplate(Function: object, Seed: object, more: object): string {
  const Resources = {
    ...more,
    Function: {
      Type: 'AWS::Lambda::Function',
      Properties: { Handler: 'index.handler', Role: 'arn:aws:iam::123456789012:role/a', Timeout: 30, ...Function },
    },
    Seed: { Type: 'Custom::Seed', Properties: { ServiceToken: { 'Fn::GetAtt': ['Function', 'Arn'] } }, ...Seed },
  };
  return writeFiles({ 'template.json': JSON.stringify({ Resources }) });
}

async function checkTemplate(Function: object, Seed: object, more: object, ...words: readonly string[]) {
  return runCli(['check', writeTemplate(Function, Seed, more), ...FEW_RULES, ...words]);
}

test("the notice of another version of Node.js is not quoted as the handler's log", async () => {
  const ZipFile = "exports.handler = (event, context) => require('cfn-response').send(event, context, 'FAILED');";

  const { code, stdout } = await checkTemplate({ Runtime: 'nodejs18.x', Code: { ZipFile } }, {}, {});

  expect([code, stdout]).toEqual([2, expect.stringContaining('-> FAILED')]);
  expect(stdout).not.toContain('The handler logged');
}, 60_000);

test('a template that deploy rejects passes the check that the error names', async () => {
  const ZipFile =
    "exports.handler = (event, context) => require('cfn-response').send(event, context, 'SUCCESS', {}, 'a');";
  const file = writeTemplate({ Runtime: 'nodejs22.x', Code: { ZipFile } }, {}, {});

  const { code, stderr } = await runCli(['deploy', file]);
  const [, command = '', argument = ''] = /use the command: (\w+) (.*)/.exec(stderr) ?? [];

  expect(code).toBe(2);
  expect(await runCli([command, argument, ...FEW_RULES])).toMatchObject({ code: 0 });
}, 60_000);

test("a SAM function with a BuildMethod names the handler's file, which passes", async () => {
  const Resources = {
    Function: {
      Type: 'AWS::Serverless::Function',
      Metadata: { BuildMethod: 'esbuild' },
      Properties: { Handler: 'seed/app.run', Runtime: 'nodejs22.x' },
    },
    Seed: { Type: 'Custom::Seed', Properties: { ServiceToken: { 'Fn::GetAtt': ['Function', 'Arn'] } } },
  };
  const file = writeFiles({
    'template.json': JSON.stringify({ Globals: { Function: { CodeUri: 'src/' } }, Resources }),
    'src/seed/app.js':
      "exports.run = (event, context) => require('cfn-response').send(event, context, 'SUCCESS', {}, 'a');",
  });

  const { code, stderr } = await runCli(['check', file]);
  const advised = /check "(.+)" (--handler) (\w+) (--example) '(.+)'/.exec(stderr)?.slice(1) ?? [];

  expect(code).toBe(2);
  expect(await runCli(['check', ...advised, ...FEW_RULES])).toMatchObject({ code: 0 });
}, 60_000);

test('a resource that the emulator skips is named', async () => {
  const { url } = await startEmulator(() => ({}));
  const ZipFile = "exports.handler = (event, context) => require('cfn-response').send(event, context, 'FAILED');";
  const [Function, Key] = [{ Runtime: 'nodejs22.x', Code: { ZipFile } }, { Type: 'AWS::KMS::Key' }];

  const { stdout } = await checkTemplate(Function, { DependsOn: 'Key' }, { Key }, '--endpoint', url);

  expect(stdout).toMatch(/stand-in for Key .*skips the type/);
}, 60_000);

test('the hints lead from a table that the emulator lacks to a verdict', async () => {
  let hasTable = false;
  const emulator = createServer(({ url }, response) => {
    if (url === '/themes') response.writeHead(hasTable ? 200 : 404).end();
    else response.writeHead(400).end('<ErrorResponse><Message>Not supported</Message></ErrorResponse>');
  }).unref();
  await new Promise<void>((resolve) => emulator.listen(0, '127.0.0.1', resolve));
  const endpoint = ['--endpoint', `http://127.0.0.1:${getPort(emulator)}`];
  const ZipFile = `exports.handler = (event, context) => void fetch(process.env.AWS_ENDPOINT_URL + '/themes').then(({ ok }) => {
    if (!ok) console.error('Error: the table does not exist');
    require('cfn-response').send(event, context, ok ? 'SUCCESS' : 'FAILED', {}, 'seed');
  });`;
  const Function = { Runtime: 'nodejs22.x', Code: { ZipFile } };
  const Themes = { Type: 'AWS::DynamoDB::GlobalTable' };

  const unrelated = await checkTemplate(Function, {}, { Themes }, ...endpoint);
  const rejected = await checkTemplate(Function, { DependsOn: 'Themes' }, { Themes }, ...endpoint);
  hasTable = true;
  const supplied = await checkTemplate(Function, {}, {}, ...endpoint);
  emulator.close();

  expect([unrelated, rejected, supplied]).toMatchObject([
    { code: 2, stdout: expect.stringContaining('DependsOn') },
    { code: 2, stdout: expect.stringMatching(/stand-in for Themes .*Not supported\n.*in the emulator yourself/) },
    { code: 0 },
  ]);
}, 60_000);

test.each(['template', 'file'])(
  'a failure in a %s shows the line that threw',
  async (kind) => {
    const ZipFile = `const response = require('cfn-response');
exports.handler = (event, context) => {
  try { event.no.member; } catch (error) { console.log(error); response.send(event, context, 'FAILED'); }
};`;

    const { stdout } = await (kind === 'file'
      ? runCli(['check', writeFiles({ 'index.js': ZipFile }), '--example', '{"A":"b"}', ...FEW_RULES])
      : checkTemplate({ Runtime: 'nodejs22.x', Code: { ZipFile } }, {}, {}));

    expect(stdout).toMatch(/-> FAILED: .*'member'.*\n +Thrown at \S+ \(index.js:3:\d+\)\./);
  },
  60_000,
);

describe('a Create without an attribute that the template reads', () => {
  const ZipFile = `exports.handler = (event, context) => {
    const data = event.ResourceProperties.Empty ? {} : { queueUrl: 'orders', Arn: 'arn', Unset: null };
    require('cfn-response').send(event, context, 'SUCCESS', data, 'lookup');
  };`;
  const Function = { Runtime: 'nodejs22.x', Code: { ZipFile } };
  const aReader = (name: string) => ({
    Reader: { Type: 'AWS::SSM::Parameter', Properties: { Value: { 'Fn::Sub': `\${Seed.${name}}` } } },
  });

  test('has no verdict, and passes with the --ignore that the report names', async () => {
    const { code, stdout } = await checkTemplate(Function, {}, aReader('QueueUrl'));
    const excuse = /--ignore \w+/.exec(stdout)?.[0].split(' ') ?? [];

    expect(code).toBe(2);
    expect(stdout).toMatch(/NOT CHECKED: The Create does not return QueueUrl,[^]*only queueUrl, Arn\.\n.*--logs/);
    expect(await checkTemplate(Function, {}, aReader('QueueUrl'), ...excuse)).toMatchObject({ code: 0 });
  }, 60_000);

  test('includes one whose value is null', async () => {
    expect(await checkTemplate(Function, {}, aReader('Unset'))).toMatchObject({ code: 2 });
  }, 60_000);

  test("counts only for the stack's own properties", async () => {
    const result = await checkTemplate(Function, {}, aReader('Arn'), '--example', '{"Empty":"yes"}');

    expect(result).toMatchObject({ code: 0 });
  }, 60_000);

  test('does not count under a Condition', async () => {
    const Reader = { ...aReader('QueueUrl').Reader, Condition: 'IsProduction' };

    expect(await checkTemplate(Function, {}, { Reader })).toMatchObject({ code: 0 });
  }, 60_000);

  test("is reported after a Status that aws-cdk-lib's Provider ignores, and the other rules still run", async () => {
    const app = new App({ outdir: mkdtempSync(join(tmpdir(), 'app-')) });
    const stack = new Stack(app, 'Shop');
    const code = lambda.Code.fromInline(`exports.handler = async () => {
      console.error(new Error('no such queue'));
      return { PhysicalResourceId: 'lookup', Status: 'FAILED' };
    };`);
    const onEventHandler = new lambda.Function(stack, 'OnEvent', {
      code,
      handler: 'index.handler',
      runtime: lambda.Runtime.NODEJS_22_X,
      timeout: Duration.seconds(30),
    });
    const { serviceToken } = new Provider(stack, 'Provider', { onEventHandler });
    const lookup = new CustomResource(stack, 'Lookup', { serviceToken });
    new CfnOutput(stack, 'Address', { value: lookup.getAttString('QueueUrl') });

    const result = await runCli(['check', app.synth().directory, '--json', ...skipOthers('repeated-delete')]);

    expect(result.code).toBe(2);
    expect(records(result.stdout).at(-1)).toMatchObject({
      verdict: 'unchecked',
      passed: ['create', 'repeated-delete'],
      obstacles: [{ steps: [expect.stringMatching(/SUCCESS.*\nIt returned no attributes\.\n.*no such queue/)] }],
    });
  }, 120_000);
});
