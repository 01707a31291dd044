/** The PATH that the gate and `npm run test:integration` share. */
import { spawnSync, type SpawnSyncReturns } from 'node:child_process';
import { mkdtempSync, readdirSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

const SCRIPT = join(__dirname, '..', '..', 'scripts/check/plain-path.sh');

function run(args: readonly string[], env = process.env): SpawnSyncReturns<string> {
  return spawnSync(SCRIPT, args, { env, encoding: 'utf8' });
}

test('a command finds Node.js and git, but not touch', () => {
  const { stdout } = run(['sh', '-c', 'for tool in node git touch; do command -v $tool; done']);

  expect(stdout).toMatch(/^.+\/node\n.+\/git\n$/);
});

test("a command's exit code is passed on, and the links are deleted", () => {
  const TMPDIR = mkdtempSync(join(tmpdir(), 'plain-'));

  const { status } = run(['sh', '-c', 'exit 7'], { ...process.env, TMPDIR });

  expect(status).toBe(7);
  expect(readdirSync(TMPDIR)).toEqual([]);
});

test('--link gives the gate the tools that a command gets', () => {
  const folder = mkdtempSync(join(tmpdir(), 'plain-'));
  const { stdout } = run(['sh', '-c', 'ls "$PATH"']);

  run(['--link', folder]);

  expect(readdirSync(folder).sort()).toEqual(stdout.trim().split('\n').sort());
});

test.each([[[]], [['--link']]])('the arguments %j are rejected', (args) => {
  expect(run(args)).toMatchObject({ status: 2, stderr: expect.stringContaining('Usage:') });
});
