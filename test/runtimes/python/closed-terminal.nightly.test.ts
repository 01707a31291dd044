/** This test is here because Python can open a terminal, and Node.js cannot. */
import { execFileSync } from 'node:child_process';
import { mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { PYTHON } from './support';
import { anApp } from '../../local/cli/support/app';
import { runCli } from '../../local/cli/support/run-cli';

const MAIN = join(__dirname, '..', '..', '..', 'lib-node', 'local', 'cli', 'main.js');

/** Runs a command, closes its terminal during the Create, and prints its exit code. */
const CLOSE_TERMINAL = `
import os, pty, sys
pid, terminal = pty.fork()
if pid == 0:
    os.execv(sys.argv[1], sys.argv[1:])
output = b""
while b"Thing" not in output:
    output += os.read(terminal, 4096)
os.close(terminal)
print(os.waitstatus_to_exitcode(os.waitpid(pid, 0)[1]))`;

test('a deployment whose terminal is closed saves its state, and does not crash', async () => {
  const state = join(mkdtempSync(join(tmpdir(), 'state-')), 'stacks.json');
  const command = [process.execPath, MAIN, 'deploy', anApp({ Do: 'silent' }), '--state', state];

  const code = execFileSync(PYTHON, ['-c', CLOSE_TERMINAL, ...command], { encoding: 'utf8', timeout: 60_000 });

  expect(code).toBe('130\n');
  expect((await runCli(['list', '--state', state])).stdout).toMatch(/^Demo: ROLLBACK_FAILED\n/);
});
