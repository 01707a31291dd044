/** `fs` is wrapped for the log, which must not change any other write. */
import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { aFolder, ROOT } from '../../src/support';

const SECRET = 'walnut-ferry-7310';

function run(code: string) {
  const cwd = aFolder({});
  const script = `const fs = require('fs'), secret = '${SECRET}';
    require(${JSON.stringify(join(ROOT, 'lib-node/lambda/shared/masked-output'))}).maskInOutput(secret);
    ${code}`;
  const env = { ...process.env, AWS_LAMBDA_RUNTIME_API: 'unused' };
  return { cwd, ...spawnSync(process.execPath, ['-e', script], { cwd, env, encoding: 'utf8', maxBuffer: 1e8 }) };
}

test('a file keeps the secret', () => {
  const { cwd, stdout } = run(`const fd = fs.openSync('key', 'w');
    fs.writeSync(fd, Buffer.from('a55a0003000000110000000000000000', 'hex'));
    fs.writeSync(fd, secret);
    require('util').promisify(fs.write)(fd, secret).then(({ bytesWritten }) => console.log(String(bytesWritten)));`);

  expect(readFileSync(join(cwd, 'key'), 'utf8').slice(-2 * SECRET.length)).toBe(SECRET.repeat(2));
  expect(Number(stdout)).toBe(SECRET.length);
});

test('a line that is larger than a pipe arrives once, and its writer gets its own length', () => {
  const { stdout, stderr } = run(`process.stderr.write(String(fs.writeSync(1, 'x'.repeat(2e6) + secret)));`);

  expect([stdout.length, stdout.slice(-4), stderr]).toEqual([2e6 + 3, 'x***', String(2e6 + SECRET.length)]);
});

test.each([
  ['a member of an error', `throw Object.assign(new Error('lost'), { input: secret })`, /Error: lost.*input: '\*{3}'/s],
  ['a thrown string', `throw 'lost ' + secret`, /lost \*{3}/],
  ['nothing of an error without a secret', `throw new Error('lost')`, /\^\n+Error: lost.*Node\.js v/s],
])('the report of a crash masks %s', (_, code, report) => {
  const { status, stderr } = run(code);

  expect([status, stderr]).toEqual([1, expect.stringMatching(report)]);
  expect(stderr).not.toContain(SECRET);
});
