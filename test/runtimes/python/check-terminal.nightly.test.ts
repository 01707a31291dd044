/** The question of a check that cannot look. Python provides the pseudo-terminal, which Node.js cannot open. */
import { spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { PYTHON } from './support';
import { skipAllBut } from '../../local/check/support/run';
import { createSchemaApp } from '../../local/cli/support/schema-app';

const CLI = join(__dirname, '..', '..', '..', 'lib-node', 'local', 'cli', 'main.js');
const ONLY_SURVEY = Object.keys(skipAllBut() ?? {}).map((rule) => `--skip=${rule}=to save time`);
const [CTRL_C, CTRL_D] = ['\u0003', '\u0004'];

function check(keys: string, { words = '', schemas = {} } = {}) {
  const cwd = mkdtempSync(join(tmpdir(), 'terminal-'));
  mkdirSync(join(cwd, 'orders'));
  const app = createSchemaApp({ ...schemas, Schema: 'orders' });
  const cli = [process.execPath, CLI, 'check', app, 'Shop', 'Schema', '--env', `FOLDER=${cwd}`, ...ONLY_SURVEY];
  const program = [join(__dirname, 'terminal.py'), keys, '/bin/sh', '-c', `exec "$@" ${words}`, 'sh', ...cli];
  const { status, stdout } = spawnSync(PYTHON, program, { cwd, encoding: 'utf8' });
  const things = ['base', 'orders'].filter((name) => existsSync(join(cwd, name)));
  return { status, things, questions: stdout.split('[y/N]').length - 1, stdout };
}

test.each([
  ['Enter', '\n', 2],
  ['the end of the input', CTRL_D, 2],
  ['Ctrl+C', CTRL_C, 130],
])('%s ends the check before its first request', (_name, keys, status) => {
  const stdout = expect.stringContaining('example 1 (Name "orders")');

  expect(check(keys)).toEqual({ status, things: ['orders'], questions: 1, stdout });
});

test.each([
  ['no', 'n\n', 2, ['orders']],
  ['Ctrl+C', CTRL_C, 130, ['orders']],
  ['yes', 'y\n', 0, ['base']],
])('the only question comes before the Create of a dependency: %s', (_name, keys, status, things) => {
  expect(check(keys, { schemas: { Base: 'base' } })).toMatchObject({ status, things, questions: 1 });
});

test.each(['--yes', '--json', '<&-'])('with %s, the check announces its requests and does not ask', (words) => {
  expect(check('', { words })).toEqual({
    status: 0,
    things: [],
    questions: 0,
    stdout: expect.stringContaining('cannot look'),
  });
});
