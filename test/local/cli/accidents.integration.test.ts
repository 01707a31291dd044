/** What signals and failing writes do to the state file. */
import { ChildProcessWithoutNullStreams, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readdirSync } from 'node:fs';
import { createServer } from 'node:http';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { anApp } from './support/app';
import { Finished, runCli } from './support/run-cli';
import { formatAddress, listenOnLoopback } from '../../../local/shared/loopback';
import { writeAssembly } from '../support/mini-assembly';

/** The built CLI, because tsx could not write its cache under a limit on the size of files. */
const MAIN = join(__dirname, '..', '..', '..', 'lib-node', 'local', 'cli', 'main.js');

const HANGING = {
  Type: 'Custom::Thing',
  DependsOn: 'Thing',
  Properties: { ServiceToken: { 'Fn::GetAtt': ['Provider', 'Arn'] }, Do: 'silent-Create' },
};

interface Deployment {
  readonly child: ChildProcessWithoutNullStreams;
  readonly ended: Promise<Finished>;
  waitFor(output: string): Promise<void>;
}

let state: string;
beforeEach(() => {
  state = join(mkdtempSync(join(tmpdir(), 'state-')), 'stacks.json');
});

/** @param setup a shell command that runs first, in the same process */
function startDeployment(args: readonly string[], setup = ':'): Deployment {
  const command = [process.execPath, MAIN, 'deploy', ...args, '--state', state, '--verbose'];
  const child = spawn('sh', ['-c', `${setup} && exec "$@"`, 'sh', ...command]);
  const printed = { stdout: '', stderr: '' };
  child.stdout.on('data', (data) => (printed.stdout += String(data)));
  child.stderr.on('data', (data) => (printed.stderr += String(data)));

  return {
    child,
    ended: once(child, 'close').then(() => ({ code: child.exitCode, ...printed })),
    waitFor: async (output) => {
      while (!printed.stdout.includes(output)) await once(child.stdout, 'data');
    },
  };
}

test.each<NodeJS.Signals>(['SIGTERM', 'SIGHUP'])('after %s, destroy deletes what was created', async (signal) => {
  const app = anApp({}, { Hanging: HANGING });
  const { child, ended, waitFor } = startDeployment([app]);
  await waitFor('Hanging');

  child.kill(signal);

  expect(await ended).toMatchObject({
    code: 130,
    stderr: `Exiting on ${signal}. What is being created may be orphaned.\n`,
  });
  expect(await runCli(['destroy', app, '--state', state])).toEqual({
    code: 0,
    stdout: expect.stringMatching(/DELETE_COMPLETE .*\| Thing/),
    stderr: '',
  });
});

test('SIGTERM ends a command whose emulator never responds, and leaves no lock', async () => {
  const emulator = createServer();
  await listenOnLoopback(emulator);
  const { child, ended } = startDeployment([anApp(), '--endpoint', `http://${formatAddress(emulator)}`]);
  await once(emulator, 'request');

  child.kill('SIGTERM');
  const { code } = await ended;
  emulator.close();

  expect(code).toBe(130);
  expect(readdirSync(dirname(state))).toEqual([]);
});

test('Ctrl+C rolls back although it has also ended the reader of both streams', async () => {
  const { child, ended, waitFor } = startDeployment([anApp({}, { Hanging: HANGING })], 'exec 2>&1');
  await waitFor('Hanging');

  await once(child.stdout.destroy(), 'close');
  child.kill('SIGINT');

  expect((await ended).code).toBe(130);
  expect((await runCli(['list', '--state', state])).stdout).toContain('Demo: ROLLBACK_COMPLETE');
});

test('a deployment whose output cannot be written finishes, is saved, and exits with 1', async () => {
  const { code, stderr } = await startDeployment([anApp()], 'exec 1</dev/null').ended;

  expect([code, stderr]).toEqual([1, expect.stringContaining('its output is incomplete (EBADF')]);
  expect((await runCli(['list', '--state', state])).stdout).toContain('Demo: CREATE_COMPLETE');
});

test('after SIGKILL, only the next command warns that things may be orphaned', async () => {
  const { child, ended, waitFor } = startDeployment([anApp({}, { Hanging: HANGING })]);
  await waitFor('Hanging');
  child.kill('SIGKILL');
  await ended;

  const next = await runCli(['deploy', anApp(), '--state', state]);
  const later = await runCli(['deploy', anApp(), '--state', state]);

  expect(next.stderr).toBe(
    `warning: Process ${child.pid} died while it was using "${state}". ` +
      'The file may be missing its last changes, so things that it created may be orphaned.\n',
  );
  expect([next.code, later.stderr]).toEqual([0, '']);
});

// A limit on the size of files takes the place of a full disk.
test.each([
  { part: 'lock', blocks: 0, code: 2, consequence: 'Nothing was changed.' },
  {
    part: 'state',
    blocks: 1,
    code: 1,
    consequence: 'The latest changes are not saved, so new things may be orphaned.',
  },
])('a disk without room for the $part is named, and the command works once it has room', async (row) => {
  const aShop = (QueueName: string): string => {
    const Queue = { Type: 'AWS::SQS::Queue', Properties: { QueueName } };
    return writeAssembly({ stacks: { Shop: { template: { Resources: { Queue } } } } });
  };
  await runCli(['deploy', aShop('old'), '--state', state]);

  const full = await startDeployment([aShop('new')], `ulimit -f ${row.blocks}`).ended;
  const files = readdirSync(dirname(state));
  const again = await runCli(['deploy', aShop('new'), '--state', state]);

  expect(full).toMatchObject({ code: row.code, stderr: expect.stringContaining(`Cannot write "${state}`) });
  expect(full.stderr).toContain(`${row.consequence} Free some disk space, and try again.`);
  expect(files).toEqual(['stacks.json']);
  expect(again).toEqual({ code: 0, stdout: expect.stringContaining('Shop: UPDATE_COMPLETE'), stderr: '' });
});
