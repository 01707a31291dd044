/** The command of the Python wheel. test/package/consumers runs the installed one. */
import { execFileSync, spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { PYTHON } from './support';

const COMMAND = join(__dirname, '..', '..', '..', 'scripts', 'build', 'wheel-command.py');

/** On Windows, `os.execv` starts a process, and exits with 0. The imports read the real platform. */
const AS_ON_WINDOWS = `
import os, runpy, shutil, subprocess, sys, tarfile, tempfile
sys.platform = "win32"
os.execv = lambda _, command: (subprocess.Popen(command), os._exit(0))
shutil.which = lambda _: os.environ["JSII_NODE"]
runpy.run_path(${JSON.stringify(COMMAND)}, run_name="__main__")`;

/** Runs the command of a wheel whose CLI is `code`, and returns its exit code. */
function runOnWindows(code: string): number | null {
  const cwd = mkdtempSync(join(tmpdir(), 'wheel-'));
  const [cli, module] = [join(cwd, 'package/lib-node/local/cli'), join(cwd, 'cdk_custom_resource_kit')];
  for (const folder of [cli, join(module, '_jsii')]) mkdirSync(folder, { recursive: true });
  writeFileSync(join(cli, 'main.js'), code);
  writeFileSync(join(module, '__init__.py'), '');
  execFileSync(PYTHON, ['-m', 'tarfile', '-c', join(module, '_jsii/kit.jsii.tgz'), 'package'], { cwd });
  const env = { ...process.env, XDG_CACHE_HOME: cwd, JSII_NODE: process.execPath };
  const { status } = spawnSync(PYTHON, ['-c', AS_ON_WINDOWS], { cwd, env });
  rmSync(cwd, { recursive: true });
  return status;
}

test("on Windows, the command exits with the CLI's exit code", () => {
  expect(runOnWindows('process.exit(2);')).toBe(2);
});

test('on Windows, Ctrl+C leaves the CLI time to roll back', () => {
  expect(runOnWindows("process.kill(process.ppid, 'SIGINT'); setTimeout(() => process.exit(130), 1000);")).toBe(130);
});
