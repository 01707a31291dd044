/** The state file remembers the emulator. */
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { createServer, Server } from 'node:http';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { anApp } from './support/app';
import { records, runCli } from './support/run-cli';
import { formatAddress, listenOnLoopback } from '../../../local/shared/loopback';
import { writeAssembly } from '../support/mini-assembly';

const servers: Server[] = [];
afterEach(() => servers.splice(0).forEach((server) => server.close().closeAllConnections()));

/** Starts an emulator that keeps only the names of its stacks. While it is stopped, it drops every connection. */
async function startEmulator(stacks = new Set<string>()) {
  const server = createServer(async (request, response) => {
    if (emulator.isStopped) return request.socket.destroy();
    const { Action, StackName = '' } = Object.fromEntries(new URLSearchParams(await text(request)));
    if (Action === 'CreateStack') stacks.add(StackName);
    if (Action === 'DeleteStack' && emulator.rejectsDeletes) {
      return response.end('<ErrorResponse><Message>It is in use.</Message></ErrorResponse>');
    }
    if (Action === 'DeleteStack') stacks.delete(StackName);
    if (Action !== 'DescribeStacks') return response.end(`<${Action}Response/>`);
    const output = `<member><OutputKey>Ref</OutputKey><OutputValue>${StackName}</OutputValue></member>`;
    return response.end(stacks.has(StackName) ? `<StackStatus>CREATE_COMPLETE</StackStatus>${output}` : '');
  });
  servers.push(server);
  await listenOnLoopback(server);
  const emulator = { url: `http://${formatAddress(server)}`, stacks, isStopped: false, rejectsDeletes: false };
  return emulator;
}

function aShop(...queues: string[]): string {
  const Resources = Object.fromEntries(queues.map((id) => [id, { Type: 'AWS::SQS::Queue' }]));
  return writeAssembly({ stacks: { Shop: { template: { Resources } } } });
}

function aStateFile() {
  const state = join(mkdtempSync(join(tmpdir(), 'state-')), 'stacks.json');
  return { state, run: async (...words: string[]) => runCli([...words, '--state', state]) };
}

async function deployShop(query = '') {
  const emulator = await startEmulator();
  const { state, run } = aStateFile();
  const app = aShop('Orders');
  await run('deploy', app, '--endpoint', emulator.url + query);
  return { emulator, state, run, app };
}

test('later commands use the emulator, and report that', async () => {
  const { emulator, state, run, app } = await deployShop();

  await run('deploy', aShop('Orders', 'Returns'));
  expect([...emulator.stacks]).toEqual(['Shop-Orders', 'Shop-Returns']);
  const { code, stderr } = await run('destroy', app);

  expect([code, stderr]).toEqual([0, `Using the emulator at ${emulator.url}, which ${state} remembers.\n`]);
  expect([...emulator.stacks]).toEqual([]);
});

test('the functions of later commands call the emulator', async () => {
  const { url } = await startEmulator();
  const { state, run } = aStateFile();
  await run('deploy', anApp(), '--endpoint', url);

  const updated = await run('deploy', anApp({ Size: 'big' }), '--json');
  const invoked = await runCli(['invoke', anApp(), 'Demo', 'Provider', '--event', '-', '--json', '--state', state], {
    stdin: '{ "RequestType": "Create" }',
  });

  expect(records(updated.stdout).at(-1)).toMatchObject({ outputs: { Endpoint: url } });
  expect(records(invoked.stdout).at(-1)).toMatchObject({ response: { Data: { Endpoint: url } } });
});

test('a command stops while the emulator does not respond, and works once it is started', async () => {
  const { emulator, run, app } = await deployShop();

  emulator.isStopped = true;
  const stopped = await run('destroy', app);
  emulator.isStopped = false;
  await run('destroy', app);

  expect([stopped.code, stopped.stdout]).toEqual([2, '']);
  expect(stopped.stderr).toContain('which does not respond. Start it, or pass its current URL with --endpoint.');
  expect([...emulator.stacks]).toEqual([]);
});

test('the new URL of an emulator that has moved is remembered', async () => {
  const { emulator, run, app } = await deployShop();
  emulator.isStopped = true;
  const moved = await startEmulator(emulator.stacks);

  const { stderr } = await run('deploy', app, '--endpoint', moved.url);
  await run('destroy', app);

  expect(stderr).toBe(`Using the emulator at ${moved.url} from now on, instead of ${emulator.url}.\n`);
  expect([...moved.stacks]).toEqual([]);
});

test('another emulator is rejected while the saved one has the resources', async () => {
  const { emulator, run, app } = await deployShop();
  const other = await startEmulator();

  const rejected = await run('destroy', app, '--endpoint', other.url);
  const separate = await aStateFile().run('deploy', app, '--endpoint', other.url);
  await run('destroy', app);

  expect([rejected.code, separate.code]).toEqual([2, 0]);
  expect(rejected.stderr).toContain('which still has their resources. Omit --endpoint, or pass another --state.');
  expect([emulator.stacks.size, other.stacks.size]).toEqual([0, 1]);
});

test.each(['with', 'without'])('%s --endpoint, a restart is reported, and a new state file recovers', async (form) => {
  const { emulator, state, run, app } = await deployShop();
  emulator.stacks.clear();

  const { stderr } = await run('deploy', app, ...(form === 'with' ? ['--endpoint', emulator.url] : []));
  rmSync(state);
  await run('deploy', app, '--endpoint', emulator.url);

  expect(stderr).toContain(`none of the stacks' resources. If it was restarted, remove ${state} to start again.`);
  expect([...emulator.stacks]).toEqual(['Shop-Orders']);
});

test('no restart is reported while the emulator has the resources, is stopped, or needs to have none', async () => {
  const { emulator, run, app } = await deployShop();

  const running = await run('deploy', app, '--endpoint', emulator.url);
  emulator.isStopped = true;
  const stopped = await run('deploy', app, '--endpoint', emulator.url);
  emulator.isStopped = false;
  await run('destroy', app);
  const destroyed = await run('deploy', app, '--endpoint', emulator.url);

  expect([running.stderr, stopped.stderr, destroyed.stderr]).toEqual(['', '', '']);
});

test('the retry of a first deployment that was rolled back uses the emulator', async () => {
  const emulator = await startEmulator();
  const { run } = aStateFile();
  await run('deploy', aShop('Orders'), '--endpoint', emulator.url, '--force-rollback');
  expect([...emulator.stacks]).toEqual([]);

  await run('deploy', aShop('Orders'));

  expect([...emulator.stacks]).toEqual(['Shop-Orders']);
});

test('a deployment after destroy uses the emulator', async () => {
  const { emulator, run, app } = await deployShop();
  await run('destroy', app);
  expect([...emulator.stacks]).toEqual([]);

  await run('deploy', app);

  expect([...emulator.stacks]).toEqual(['Shop-Orders']);
});

test('a URL that has never responded is not remembered, and its password is not shown', async () => {
  const emulator = await startEmulator();
  emulator.isStopped = true;
  const { run } = aStateFile();
  await run('deploy', aShop('Orders'));

  const failed = await run(
    'deploy',
    aShop('Orders', 'Returns'),
    '--endpoint',
    emulator.url.replace('//', '//me:s3cret@'),
  );

  expect(failed.stdout).toContain(`No emulator responds at ${emulator.url.replace('//', '//***@')}.`);
  expect(await run('deploy', aShop('Orders', 'Returns'))).toMatchObject({ code: 0, stderr: '' });
});

test('credentials in the URL are not saved, so later commands ask for it', async () => {
  const { emulator, state, run, app } = await deployShop('/?token=s3cret');
  expect(readFileSync(state, 'utf8')).not.toContain('s3cret');

  const { code, stderr } = await run('destroy', app);
  await run('destroy', app, '--endpoint', `${emulator.url}/?token=s3cret`);

  expect([code, stderr]).toEqual([2, expect.stringContaining('pass the whole URL with --endpoint')]);
  expect([...emulator.stacks]).toEqual([]);
});

test('a deletion that the emulator rejects fails with --strict, and otherwise names the orphan', async () => {
  const { emulator, run, app } = await deployShop();
  emulator.rejectsDeletes = true;

  const strict = await run('destroy', app, '--strict');
  const lenient = await run('destroy', app);

  expect([strict.code, lenient.code]).toEqual([1, 0]);
  expect(lenient.stdout).toContain('"Shop-Orders" may be orphaned. The emulator rejected the deletion: It is in use.');
});
