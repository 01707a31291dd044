import { mkdtempSync, readFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { anApp } from '../support/app';
import { records, runCli, runProcess } from '../support/run-cli';

const FOLDER = mkdtempSync(join(tmpdir(), 'deploy-'));
const SECRET = /X-Amz-Signature=(?!\*\*\*)|cloudformation-custom-resource-response/;

test('a successful deployment exits with 0 and prints events and outputs, which depend on parameters and variables', async () => {
  const { code, stdout, stderr } = await runProcess([
    'deploy',
    anApp(),
    '--parameters',
    'Size=big',
    '--env',
    'AWS_ENDPOINT_URL=http://localhost:4566',
  ]);

  expect({ code, stderr }).toEqual({ code: 0, stderr: '' });
  expect(stdout).toMatch(/CREATE_COMPLETE +\| Custom::Thing +\| Thing \([\d.]+ s\)\n/);
  expect(
    stdout.endsWith(
      '\nOutputs:\nDemo.Arn = arn:thing-big\nDemo.Endpoint = http://localhost:4566\n\nDemo: CREATE_COMPLETE\n',
    ),
  ).toBe(true);
  expect(stdout).not.toMatch(/INFO|\u001b/);
});

test("a deployment that rolls back exits with 1, and shows the handler's message at the end and in the report", async () => {
  const report = join(FOLDER, 'report.html');

  const { code, stdout, stderr } = await runCli([
    'deploy',
    anApp({ Do: 'fail' }),
    'Demo',
    '--logs',
    '--report',
    report,
  ]);

  expect({ code, stderr }).toEqual({ code: 1, stderr: '' });
  expect(stdout).toMatch(/\nDemo: ROLLBACK_COMPLETE, failed: no <room> & \[signed URL\]\n$/);
  expect(stdout).not.toContain('Outputs:');
  const page = readFileSync(report, 'utf8');
  expect(page).toContain('<title>Demo: ROLLBACK_COMPLETE</title>');
  expect(page).toContain('no &lt;room&gt; &amp; [signed URL]');
  expect(`${stdout}${page}`).not.toMatch(SECRET);
});

test('--timeout ends the wait for a response, and exits with 1', async () => {
  const { code, stdout } = await runCli(['deploy', anApp({ Do: 'silent' }), '--timeout', '1']);

  expect(code).toBe(1);
  expect(stdout).toMatch(/\nDemo: \w+, failed: CloudFormation did not receive a response from your Custom Resource\./);
});

test('--logs prints what functions write, without the ResponseURL that this one logs', async () => {
  const { stdout } = await runCli(['deploy', anApp(), '--logs']);

  expect(stdout).toMatch(/\| Demo-Provider-\w+ \| {3}ResponseURL: '\[signed URL\]'\n/);
  expect(stdout).not.toMatch(SECRET);
});

test('--json prints events, logs and the result as JSON lines', async () => {
  const { code, stdout } = await runCli(['deploy', anApp({ Do: 'fail' }), '--json', '--logs']);

  const lines = records(stdout);
  expect(code).toBe(1);
  expect(lines[0]).toMatchObject({
    record: 'event',
    logicalId: 'Demo',
    status: 'CREATE_IN_PROGRESS',
    timestamp: expect.stringMatching(/^\d{4}-.*Z$/),
  });
  expect(
    lines.some(({ record, functionName }) => record === 'log' && String(functionName).startsWith('Demo-Provider-')),
  ).toBe(true);
  expect(lines.at(-1)).toEqual({
    record: 'result',
    stackName: 'Demo',
    status: 'ROLLBACK_COMPLETE',
    failed: true,
    reason: expect.stringContaining('no <room>'),
    outputs: {},
  });
  expect(stdout).not.toMatch(SECRET);
});

test('region, account and environment reach the functions, which the given Node.js runs', async () => {
  const { stdout } = await runCli([
    'deploy',
    anApp(),
    '--node',
    process.execPath,
    '--region',
    'eu-west-1',
    '--account',
    '111122223333',
    '--env',
    'AWS_ENDPOINT_URL=http://a',
    '--json',
  ]);

  expect(records(stdout)[0]?.stackId).toMatch(/^arn:aws:cloudformation:eu-west-1:111122223333:\w{8}-stack\/Demo\//);
  expect(records(stdout).at(-1)).toMatchObject({ outputs: { Endpoint: 'http://a' } });
});

test('the deployment finishes even if the reader closes the pipe', async () => {
  const report = join(FOLDER, 'unread.html');

  const { code, stderr } = await runProcess(['deploy', anApp(), '--report', report], { readsLittle: true });

  expect({ code, stderr }).toEqual({ code: 0, stderr: '' });
  expect(readFileSync(report, 'utf8')).toContain('Demo: CREATE_COMPLETE');
});
