/**
 * Windows has neither signals nor process groups. Instead, Node.js puts its children in a job object, which kills them
 * when their parent ends. So functions end with the host, and the children of a Node.js function end with it.
 *
 * @see https://learn.microsoft.com/windows/win32/procthread/job-objects
 */
import { spawn } from 'node:child_process';
import { join } from 'node:path';
import { Writable } from 'node:stream';
import { correctVariable, quoteArgument } from './cmd';
import { OperatingSystem } from '../operating-system';

/** The file descriptor that freeze.cjs waits on. */
const THAW_FD = 3;

/** The functions end by themselves, but their folders stay locked for a moment. */
const WATCHDOG = `process.stdin.resume().on('close', () =>
  fs.promises.rm(process.argv[1], { recursive: true, force: true, maxRetries: 5 }))`;

export const WINDOWS: OperatingSystem = {
  // A detached child would not be in the job object. A hidden one has its own console, which Ctrl+C does not reach.
  functionOptions: { windowsHide: true, stdio: ['ignore', 'pipe', 'pipe', 'pipe'] },
  preloads: { node: [join(__dirname, 'freeze.cjs')], python: [join(__dirname, 'prepare.py')] },
  watchdog: { command: process.execPath, args: ['-e', WATCHDOG] },
  venvPrograms: 'Scripts',
  startsScripts: false,
  createEnvironment: (temporaryFolder) => ({
    LANG: 'en_US.UTF-8',
    // On Windows, Python ignores LANG.
    PYTHONUTF8: '1',
    TZ: 'UTC',
    TMPDIR: temporaryFolder,
    TEMP: temporaryFolder,
    TMP: temporaryFolder,
  }),
  // A Node.js function freezes itself, and a Python function keeps running.
  freeze: () => undefined,
  thaw: ({ stdio }) => {
    const pipe = stdio[THAW_FD];
    if (!(pipe instanceof Writable)) return;
    // The write fails if the function has just exited, which its invocation reports.
    if (pipe.listenerCount('error') === 0) pipe.on('error', () => undefined);
    pipe.write('.');
  },
  kill: (child) => void child.kill('SIGKILL'),
  // npx is a batch file, which only a shell can start.
  spawnNpx: (args, options) => spawn(['npx', ...args.map(quoteArgument)].join(' '), { ...options, shell: true }),
  correctVariable,
};
