import { mkdtempSync, readFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Warnings } from '../../../../local/cli/diagnosis/warnings';
import { oneResource } from '../../support/one-resource';
import { runCli } from '../support/run-cli';

function observe(message: string): string | undefined {
  const line = { functionName: 'f', logStreamName: 's', stream: 'stdout', requestId: 'r', time: new Date() } as const;
  return new Warnings().observe({ ...line, message })?.message;
}

test.each([
  '{"message":"careful","level":"warn"}',
  '{"level":"WARN","message":"careful","service":"powertools"}',
  '{"level":"WARNING","location":"handler:3","message":"careful"}',
  '2026-01-01T00:00:00.000Z\tundefined\tWARN\tcareful',
  '[WARNING]\t2026-01-01T00:00:00.000Z\t\tcareful\n',
])('%j is a warning', (line) => {
  expect(observe(line)).toBe('careful');
});

test.each(['{"message":"warn","level":"info"}', '2026-01-01T00:00:00.000Z\tid\tINFO\tWARN\tcareful', 'WARN'])(
  '%j is no warning',
  (line) => {
    expect(observe(line)).toBeUndefined();
  },
);

test('the default output and the report show each warning once, as text and without the ResponseURL', async () => {
  const report = join(mkdtempSync(join(tmpdir(), 'warnings-')), 'report.html');
  const code = `exports.handler = (event, context) => {
    console.log('chatter');
    for (const _ of [1, 2]) console.warn('<careful>', event.ResponseURL);
    require('cfn-response').send(event, context, 'SUCCESS', { Sent: 'yes' }, 'thing');
  };`;

  const { stdout } = await runCli(['deploy', oneResource(code), '--report', report]);

  expect(stdout.match(/warning: .*/g)).toEqual(['warning: <careful> [signed URL]']);
  const page = readFileSync(report, 'utf8');
  expect(page).toMatch(/<h2>Warnings<.*logged 2 times.*&lt;careful&gt; \[signed URL\]/s);
  expect(stdout + page).not.toContain('chatter');
});
