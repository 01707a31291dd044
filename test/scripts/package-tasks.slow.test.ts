/** The tasks that package a language, on a machine that lacks tools. */
import { execFileSync, spawnSync, type SpawnSyncReturns } from 'node:child_process';
import { cpSync, mkdirSync, mkdtempSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

const ROOT = join(__dirname, '..', '..');

/**
 * Runs a task in a project whose build and packaging only report that they have started.
 *
 * @param tools the exit code of each program in PATH, besides Node.js and the shell
 */
function runTask(task: string, tools: Readonly<Record<string, number>>): SpawnSyncReturns<string> {
  const cwd = mkdtempSync(join(tmpdir(), 'package-'));
  const writeScript = (file: string, code: string): void =>
    writeFileSync(join(cwd, file), `#!/bin/sh\n${code}\n`, { mode: 0o755 });
  for (const folder of ['bin', '.projen']) mkdirSync(join(cwd, folder));

  const { tasks } = JSON.parse(readFileSync(join(ROOT, '.projen/tasks.json'), 'utf8'));
  tasks['build:all'].steps = [{ exec: 'echo built' }];
  writeFileSync(join(cwd, '.projen/tasks.json'), JSON.stringify({ tasks }));
  cpSync(join(ROOT, 'scripts/build'), join(cwd, 'scripts/build'), { recursive: true });
  writeScript('scripts/build/package.sh', 'echo "packaged $*"');

  for (const name of ['node', 'bash']) {
    symlinkSync(execFileSync('sh', ['-c', `command -v ${name}`], { encoding: 'utf8' }).trim(), join(cwd, 'bin', name));
  }
  for (const [name, status] of Object.entries(tools)) writeScript(`bin/${name}`, `exit ${status}`);
  const env = { PATH: join(cwd, 'bin') };
  return spawnSync(process.execPath, [require.resolve('projen/bin/projen'), task], { cwd, env, encoding: 'utf8' });
}

test.each([
  ['package:python', {}, 'package:python needs Python 3.10 or later'],
  ['package:python', { python3: 1 }, 'python3-venv'],
  ['package:java', { mvn: 0 }, 'package:java needs a JDK'],
  ['package:java', { javac: 0 }, 'package:java needs Maven'],
  ['package', { python3: 0 }, 'To build only one language, run npm run package:LANGUAGE'],
])('%s with the tools %j names what is missing, and builds nothing', (task, tools, message) => {
  expect(runTask(task, tools)).toMatchObject({ status: 1, stdout: '', stderr: expect.stringContaining(message) });
});

test.each([
  ['package:python', { python3: 0 }, 'python'],
  ['package:java', { javac: 0, mvn: 0 }, 'java'],
  ['package:go', {}, 'go'],
  ['package:dotnet', {}, 'dotnet'],
  ['package', { python3: 0, javac: 0, mvn: 0 }, 'python java go dotnet'],
])('%s needs only the tools %j, and packages %s', (task, tools, languages) => {
  expect(runTask(task, tools)).toMatchObject({ status: 0, stdout: `built\npackaged ${languages}\n` });
});
