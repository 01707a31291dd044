/** Linux and macOS, where signals control a function's process group. */
import { ChildProcess, spawn } from 'node:child_process';
import { OperatingSystem } from './operating-system';
import { isRecord } from '../shared/json';

const WATCHDOG = `trap '' INT TERM HUP
pids=
while read -r line; do pids=$line; done
for pid in $pids; do kill -s KILL -- "-$pid"; done
command -p rm -rf -- "$1"`;

export const POSIX: OperatingSystem = {
  // In its own process group, it can be frozen, resumed and killed with its children, and Ctrl+C does not reach it.
  functionOptions: { detached: true, stdio: ['ignore', 'pipe', 'pipe'] },
  preloads: { node: [], python: [] },
  watchdog: { command: '/bin/sh', args: ['-c', WATCHDOG, 'watchdog'] },
  venvPrograms: 'bin',
  startsScripts: true,
  linuxArchitecture: process.platform === 'linux' ? process.arch.replace('x64', 'x86_64') : undefined,
  createEnvironment: (temporaryFolder) => ({ LANG: 'en_US.UTF-8', TZ: ':UTC', TMPDIR: temporaryFolder }),
  freeze: (child) => signalGroup(child, 'SIGSTOP'),
  thaw: (child) => signalGroup(child, 'SIGCONT'),
  kill: (child) => signalGroup(child, 'SIGKILL'),
  spawnNpx: (args, options) => spawn('npx', args, options),
  correctVariable: () => undefined,
};

function signalGroup({ pid }: ChildProcess, signal: NodeJS.Signals): void {
  if (pid === undefined) return;
  try {
    process.kill(-pid, signal);
  } catch (error) {
    // ESRCH means that all processes are gone. macOS reports EPERM if only zombies are left.
    if (!isRecord(error) || (error.code !== 'ESRCH' && error.code !== 'EPERM')) throw error;
  }
}
