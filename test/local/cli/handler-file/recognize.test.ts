import { dirname, join } from 'node:path';
import { writeFiles } from './write-files';
import { recognizeHandler } from '../../../../local/cli/handler-file/recognize';
import { runCli } from '../support/run-cli';

const CDK_HANDLERS = join(dirname(require.resolve('aws-cdk-lib')), 'custom-resource-handlers', 'dist');

test.each([
  ['aws-logs/log-retention-handler/index.js', 'direct', 'handler', undefined],
  ['aws-s3/auto-delete-objects-handler/index.js', 'direct', 'handler', undefined],
  ['aws-s3/notifications-resource-handler/index.py', 'direct', 'handler', undefined],
  ['aws-s3-deployment/bucket-deployment-handler/index.py', 'direct', 'handler', undefined],
  ['aws-dynamodb/replica-handler/index.js', 'provider', 'onEventHandler', 'isCompleteHandler'],
])("aws-cdk-lib's %s is recognized", (file, style, name, isComplete) => {
  const recognized = recognizeHandler({ file: join(CDK_HANDLERS, file) });

  expect([recognized.style, recognized.handler.name, recognized.isComplete?.name]).toEqual([style, name, isComplete]);
});

test.each<[string, Record<string, string>, object]>([
  ['a BOM and CRLF', { 'a.py': '\uFEFFimport cfnresponse\r\ndef lambda_handler(e, c): pass\r\n' }, { style: 'direct' }],
  [
    'a Python helper that responds',
    { 'a.py': 'from lib import respond\ndef handler(e, c): pass', 'lib/respond.py': 'requests.put(e["ResponseURL"])' },
    { style: 'direct' },
  ],
  [
    'a TypeScript helper that responds',
    {
      'a.ts': "import './b.js'; export const handler = 1",
      'b.ts': "import './a'; fetch(ResponseURL, { method: 'PUT' })",
    },
    { style: 'direct' },
  ],
  [
    'a URL that is only hidden from the log',
    { 'a.mjs': "export async function onEvent(e) { log({ ...e, ResponseURL: '…' }); const isComplete = 1; }" },
    { style: 'provider', isComplete: undefined },
  ],
  ['the Python module', { 'a.py': 'from custom_resource_kit import Handler\nhandler = Handler()' }, { style: 'relay' }],
  [
    'a contract in another file',
    {
      'a.ts': "import 'cdk-custom-resource-kit/runtime'; import './b'; export { handler }",
      'b.ts': "defineResource({ resourceType: 'Custom::User' })",
    },
    { style: 'runtime', resourceType: 'Custom::User' },
  ],
])('a handler with %s is recognized', (_, files, expected) => {
  expect(recognizeHandler({ file: writeFiles(files) })).toMatchObject(expected);
});

const UNCLEAR = { 'a.js': 'exports.handler = async () => ({});' };

test.each<[Record<string, string>, string[], RegExp]>([
  [UNCLEAR, [], /Cannot determine how .* responds[^]*--style provider/],
  [{ 'a.py': 'def main(e, c): pass' }, [], /exports none of .*--handler NAME/],
  [
    {
      'a.py':
        'import cfnresponse\nfrom kinds import NOTE\ndef handler(e, c): e["ResourceType"] in (NOTE, "Custom::Memo")',
      'kinds.py': 'NOTE = "Custom::Note"',
    },
    [],
    /a\.py reads the request's ResourceType and names \[Custom::Memo, Custom::Note\].* Pass --resource-type/,
  ],
  [{ 'a.go': '' }, [], /Cannot check a file of type \.go/],
  [UNCLEAR, ['--style', 'cdk'], /--style must be one of/],
  [UNCLEAR, ['--style', 'relay', '--is-complete', 'poll'], /requires --style provider/],
  [UNCLEAR, ['--is-complete', 'missing.js:poll'], /"missing.js" does not exist/],
  [UNCLEAR, ['--handler', 'index.handler'], /--handler must be the name of a function/],
  [UNCLEAR, ['--resource-type', 'User'], /Custom::Name/],
  [UNCLEAR, ['--parameters', 'A=b'], /has no parameters/],
  [UNCLEAR, ['--delete-dependencies'], /has no dependencies/],
  [UNCLEAR, ['MyStack'], /has no stack or resource/],
])('%j with %j is rejected before it runs', async (files, words, message) => {
  const { code, stderr } = await runCli(['check', writeFiles(files), ...words]);

  expect([code, stderr]).toEqual([2, expect.stringMatching(message)]);
});

test("a handler file's option is rejected with an app", async () => {
  const { code, stderr } = await runCli(['check', 'cdk.out', '--style', 'direct']);

  expect([code, stderr]).toEqual([2, expect.stringContaining('--style applies only to a handler file')]);
});

test("a function's name after the file is rejected with the option that takes it", async () => {
  const { code, stderr } = await runCli(['check', 'index.py:main', '--example', '{}']);

  expect([code, stderr]).toEqual([
    2,
    expect.stringContaining('Pass only the file "index.py", and add --handler main.'),
  ]);
});
