import { mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { anApp } from '../support/app';
import { records, runCli, runProcess } from '../support/run-cli';

const FILE = join(mkdtempSync(join(tmpdir(), 'invoke-')), 'event.json');
const CREATE = {
  RequestType: 'Create',
  RequestId: 'r-1',
  StackId: 'arn:stack',
  LogicalResourceId: 'Thing',
  ResponseURL: 'https://real.example/key?X-Amz-Signature=abc',
};

test('the function gets the unchanged event and its environment, and no custom resource is called', async () => {
  writeFileSync(FILE, '{"a":[1,"b"]}');

  const { code, stdout, stderr } = await runCli([
    'invoke',
    anApp({ Do: 'throw' }),
    'Demo',
    'Provider',
    '--event',
    FILE,
    '--env',
    'GREETING=hi',
    '--json',
  ]);

  expect({ code, stderr }).toEqual({ code: 0, stderr: '' });
  const lines = records(stdout);
  expect(lines.filter(({ functionName }) => functionName !== undefined)).toHaveLength(2);
  expect(lines.at(-1)).toEqual({
    record: 'result',
    payload: {
      echo: { a: [1, 'b'] },
      table: 'things',
      peer: 'arn:aws:lambda:us-east-1:123456789012:function:other',
      greeting: 'hi',
    },
    refused: [],
  });
});

test.each([FILE, '-'])('an event that PowerShell wrote as UTF-16 reaches the function (%#)', async (source) => {
  const stdin = Buffer.from('\uFEFF{"a":"Köln"}\r\n', 'utf16le');
  writeFileSync(FILE, stdin);

  const { stdout } = await runProcess(['invoke', anApp(), 'Demo', 'Provider', '--event', source, '--json'], { stdin });

  expect(records(stdout).at(-1)).toMatchObject({ payload: { echo: { a: 'Köln' } } });
});

test('standard input in Windows-1252 is a usage error', async () => {
  const stdin = Buffer.from('{"a":"Köln"}', 'latin1');

  const { code, stderr } = await runProcess(['invoke', anApp(), 'Demo', 'Provider', '--event', '-'], { stdin });

  expect({ code, stderr }).toEqual({ code: 2, stderr: expect.stringContaining('input: It is not valid UTF-8.') });
});

test('the response goes to a local URL, never to the ResponseURL in the event', async () => {
  const { code, stdout } = await runCli(['invoke', anApp(), 'Demo', 'Provider', '--event', '-'], {
    stdin: JSON.stringify({ ...CREATE, ResourceProperties: { Size: 'big' } }),
  });

  expect(code).toBe(0);
  expect(stdout).toContain('\nReturned:\nnull\n\nSent to the ResponseURL:\n{\n  "RequestId": "r-1",\n');
  expect(stdout).toContain('"PhysicalResourceId": "thing-big"');
  expect(stdout).toContain("ResponseURL: '[signed URL]'");
  expect(stdout).not.toMatch(/real\.example|cloudformation-custom-resource-response/);
});

test('the response to a request in an SNS message also goes to a local URL', async () => {
  const event = {
    Records: [{ Sns: { Message: JSON.stringify({ ...CREATE, ResourceProperties: { Size: 'small' } }) } }],
  };

  const { code, stdout } = await runCli(['invoke', anApp(), 'Demo', 'Provider', '--event', '-', '--json'], {
    stdin: JSON.stringify(event),
  });

  expect(code).toBe(0);
  expect(records(stdout).at(-1)).toMatchObject({ response: { Status: 'SUCCESS', PhysicalResourceId: 'thing-small' } });
});

test('a FAILED response exits with 1', async () => {
  const { code, stdout } = await runCli(['invoke', anApp(), 'Demo', 'Provider', '--event', '-'], {
    stdin: JSON.stringify({ ...CREATE, ResourceProperties: { Do: 'fail' } }),
  });

  expect(code).toBe(1);
  expect(stdout).toContain('"Reason": "no <room> & [signed URL]"');
});

test('a function that throws exits with 1', async () => {
  const { code, stdout } = await runCli(['invoke', anApp(), 'Demo', 'Provider', '--event', '-'], {
    stdin: JSON.stringify({ ...CREATE, ResourceProperties: { Do: 'throw' } }),
  });

  expect(code).toBe(1);
  expect(stdout).toContain(
    '\nFunction error:\n{\n  "errorType": "Error",\n  "errorMessage": "thrown by the handler",\n',
  );
});
