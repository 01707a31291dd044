/** test/local/check/report/verdict.test.ts covers the verdicts. These tests cover what only the CLI knows. */
import { createServer } from 'node:http';
import { getPort } from '../../../../support/port';
import { skipAllBut } from '../../../check/support/run';
import { startEmulator } from '../../../support/fake-emulator';
import { writeFiles } from '../../handler-file/write-files';
import { runCli } from '../../support/run-cli';

const FEW_RULES = Object.keys(skipAllBut() ?? {}).flatMap((rule) => ['--skip', `${rule}=to save time`]);

async function checkTemplate(Function: object, Seed: object, more: object, ...words: readonly string[]) {
  const Resources = {
    ...more,
    Function: {
      Type: 'AWS::Lambda::Function',
      Properties: { Handler: 'index.handler', Role: 'arn:aws:iam::123456789012:role/a', Timeout: 30, ...Function },
    },
    Seed: { Type: 'Custom::Seed', Properties: { ServiceToken: { 'Fn::GetAtt': ['Function', 'Arn'] } }, ...Seed },
  };
  return runCli(['check', writeFiles({ 'template.json': JSON.stringify({ Resources }) }), ...FEW_RULES, ...words]);
}

test("the notice of another version of Node.js is not quoted as the handler's log", async () => {
  const ZipFile = "exports.handler = (event, context) => require('cfn-response').send(event, context, 'FAILED');";

  const { code, stdout } = await checkTemplate({ Runtime: 'nodejs18.x', Code: { ZipFile } }, {}, {});

  expect([code, stdout]).toEqual([2, expect.stringContaining('-> FAILED')]);
  expect(stdout).not.toContain('The handler logged');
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
