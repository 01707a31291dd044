import { spawnSync } from 'node:child_process';
import { copyFileSync } from 'node:fs';
import { join } from 'node:path';
import { describeWrapper } from './scenarios';
import { DATABASE_VARIABLES, DATABASE_WRAPPER } from '../../../src/wire/deploy-task';
import { aProject, ROOT } from '../../src/support';

function createCommand(files: Record<string, string>, remainingMs: number) {
  const cwd = aProject(files);
  copyFileSync(join(ROOT, 'assets/database/wrapper.cjs'), join(cwd, `${DATABASE_WRAPPER}.cjs`));
  const context = `{ getRemainingTimeInMillis: () => ${remainingMs} }`;
  const script = `require('./${DATABASE_WRAPPER}.cjs').handler({}, ${context}).then((result) => console.log(JSON.stringify(result)))`;
  return { command: process.execPath, args: ['--no-warnings', '-e', script], cwd };
}

const BEHAVIORS = {
  return: 'return [url, process.env.PGSSLMODE]',
  throw: `const password = decodeURIComponent(new URL(url).password);
    const sql = require(${JSON.stringify(require.resolve('pg'))}).escapeLiteral(password);
    throw Object.assign(new TypeError('Invalid ' + url + ' with ' + password + sql), { input: url })`,
};

describeWrapper({
  tls: ['?sslmode=verify-full', 'verify-full'],
  prepare: (behavior, remainingMs) => {
    const code = `const url = process.env.DATABASE_URL; exports.handler = async () => { ${BEHAVIORS[behavior]} };`;
    return createCommand({ 'index.js': code }, remainingMs);
  },
});

test.each([
  ['an ES module is loaded, too', { 'index.mjs': 'await 0; export const run = async () => "done";' }, /^"done"/],
  ['a handler that does not return a promise fails', { 'index.js': 'exports.run = () => {};' }, /Make it async/],
])('%s', (_, files, output) => {
  const { command, args, cwd } = createCommand(files, 30_000);
  const env = { ...process.env, DATABASE_URL: 'postgresql://local', [DATABASE_VARIABLES.handler]: 'index.run' };

  const { stdout, stderr } = spawnSync(command, args, { cwd, env, encoding: 'utf8' });

  expect(stdout + stderr).toMatch(output);
});
