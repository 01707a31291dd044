/** `--state` keeps stacks between commands. */
import { spawnSync } from 'node:child_process';
import { existsSync, lstatSync, mkdtempSync, readdirSync, statSync, symlinkSync, writeFileSync } from 'node:fs';
import { hostname, tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { writeAssembly } from '../../support/mini-assembly';
import { anApp } from '../support/app';
import { records, runCli, runProcess } from '../support/run-cli';

function aStateFile(): string {
  return join(mkdtempSync(join(tmpdir(), 'state-')), 'stacks.json');
}

/** Returns the statuses that a command printed for the custom resource. */
function listStatuses(stdout: string): readonly unknown[] {
  return records(stdout)
    .filter(({ record, logicalId }) => record === 'event' && logicalId === 'Thing')
    .map(({ status }) => status);
}

test('successive commands create a stack, find it unchanged, update it and destroy it', async () => {
  const state = aStateFile();
  const app = anApp();

  const created = await runCli(['deploy', app, '--state', state, '--parameters', 'Size=big', '--json']);
  const unchanged = await runCli(['deploy', app, '--state', state]);
  const updated = await runCli(['deploy', app, '--state', state, '--parameters', 'Size=small', '--json']);
  const destroyed = await runCli(['destroy', app, '--state', state, '--json']);

  expect([created.code, unchanged.code, updated.code, destroyed.code]).toEqual([0, 0, 0, 0]);
  expect(listStatuses(created.stdout).at(-1)).toBe('CREATE_COMPLETE');
  expect(unchanged.stdout).toMatch(/\nDemo: CREATE_COMPLETE, nothing to do\n$/);
  expect(listStatuses(updated.stdout)).toEqual(['UPDATE_IN_PROGRESS', 'UPDATE_COMPLETE']);
  expect(records(updated.stdout).at(-1)).toMatchObject({
    status: 'UPDATE_COMPLETE',
    outputs: { Arn: 'arn:thing-small' },
  });
  expect(listStatuses(destroyed.stdout)).toEqual(['DELETE_IN_PROGRESS', 'DELETE_COMPLETE']);
  expect((statSync(state).mode % 0o1000).toString(8)).toBe('600');
});

test('a failed stack is saved, and the next deployment deletes it first', async () => {
  const state = aStateFile();

  const failed = await runCli(['deploy', anApp({ Do: 'fail' }), '--state', state]);
  const again = await runCli(['deploy', anApp(), '--state', state, '--json']);

  expect([failed.code, again.code]).toEqual([1, 0]);
  expect(records(again.stdout)[0]).toMatchObject({ logicalId: 'Demo', status: 'DELETE_IN_PROGRESS' });
});

test('a function is invoked as it was deployed', async () => {
  const state = aStateFile();
  const app = anApp();
  await runCli(['deploy', app, '--state', state]);

  const { code, stdout } = await runCli(
    ['invoke', app, 'Demo', 'Provider', '--state', state, '--event', '-', '--json'],
    { stdin: '{}' },
  );

  expect(code).toBe(0);
  expect(records(stdout).at(-1)).toMatchObject({ payload: { echo: {}, table: 'things' } });
});

test("a symbolic link to a state file is preserved, and only the functions' code is stored next to the file", async () => {
  const state = aStateFile();
  const link = join(mkdtempSync(join(tmpdir(), 'link-')), 'stacks.json');
  const app = anApp();
  await runCli(['deploy', app, '--state', state]);
  symlinkSync(state, link);

  const { stdout } = await runCli(['deploy', app, '--state', link]);

  expect(stdout).toContain('nothing to do');
  expect(lstatSync(link).isSymbolicLink()).toBe(true);
  expect(readdirSync(dirname(state))).toEqual(['stacks.json', 'stacks.json.code']);
  expect(readdirSync(`${state}.code`)).toEqual(['asset.loud']);
});

test('list shows the stacks in a state file', async () => {
  const state = aStateFile();
  const app = anApp();
  await runCli(['deploy', app, '--state', state]);

  const deployed = await runCli(['list', '--state', state]);
  const asJson = await runCli(['list', '--state', state, '--json']);
  await runCli(['destroy', app, '--state', state]);
  const destroyed = await runCli(['list', '--state', state]);

  expect(deployed.stdout).toMatch(/^Demo: CREATE_COMPLETE\n/);
  expect(deployed.stdout).toMatch(/\n {2}Thing +Custom::Thing +thing-small\n/);
  expect(records(asJson.stdout)).toEqual([
    expect.objectContaining({ record: 'stack', stackName: 'Demo', status: 'CREATE_COMPLETE' }),
  ]);
  expect(destroyed).toEqual({ code: 0, stdout: 'The state file has no stacks.\n', stderr: '' });
  expect(existsSync(`${state}.code`)).toBe(false);
});

test('destroy warns of a stack that the app has renamed, and deletes it by its old name', async () => {
  const state = aStateFile();
  await runCli(['deploy', anApp(), '--state', state]);
  const template = { Resources: { Topic: { Type: 'AWS::SNS::Topic' } } };
  const renamed = writeAssembly({ assets: {}, stacks: { Renamed: { template } } });

  const all = await runCli(['destroy', renamed, '--state', state]);
  const named = await runCli(['destroy', renamed, 'Demo', '--state', state]);

  expect(all).toMatchObject({
    code: 0,
    stderr: 'Demo was not deleted, because the app no longer has it. Pass its name to destroy.\n',
  });
  expect(named).toMatchObject({ code: 0, stdout: expect.stringContaining('Demo: DELETE_COMPLETE') });
  expect(await runCli(['list', '--state', state, '--json'])).toMatchObject({ code: 0, stdout: '' });
});

test('Ctrl+C rolls back, including a resource that is being created', async () => {
  const state = aStateFile();
  const hanging = { ServiceToken: { 'Fn::GetAtt': ['Provider', 'Arn'] }, Do: 'silent-Create' };
  const app = anApp({}, { Hanging: { Type: 'Custom::Thing', DependsOn: 'Thing', Properties: hanging } });

  const ended = await runProcess(['deploy', app, '--state', state, '--json'], { interruptedAfter: 'Hanging' });

  expect(ended).toMatchObject({ code: 130, stderr: expect.stringContaining('Rolling back. Press Ctrl+C again') });
  expect(listStatuses(ended.stdout)).toContain('DELETE_COMPLETE');
  expect((await runCli(['list', '--state', state])).stdout).toMatch(/^Demo: ROLLBACK_COMPLETE\n/);
});

test('Ctrl+C rolls back an update that is in progress', async () => {
  const state = aStateFile();
  await runCli(['deploy', anApp(), '--state', state]);

  const update = ['deploy', anApp({ Do: 'silent' }), '--state', state, '--json'];
  const ended = await runProcess(update, { interruptedAfter: 'Custom::Thing' });

  expect(ended.code).toBe(130);
  expect(records(ended.stdout)).toContainEqual(
    expect.objectContaining({ logicalId: 'Thing', status: 'UPDATE_COMPLETE' }),
  );
  expect((await runCli(['list', '--state', state])).stdout).toMatch(/^Demo: UPDATE_ROLLBACK_COMPLETE\n/);
});

test('a second Ctrl+C exits immediately, and saves what was created so far', async () => {
  const state = aStateFile();
  const app = anApp(
    {},
    {
      Hanging: {
        Type: 'Custom::Thing',
        DependsOn: 'Thing',
        Properties: { ServiceToken: { 'Fn::GetAtt': ['Provider', 'Arn'] }, Do: 'silent' },
      },
    },
  );
  const ended = runProcess(['deploy', app, '--state', state, '--verbose'], {
    interruptedAfter: 'Hanging',
    isImpatient: true,
  });

  expect((await ended).code).toBe(130);
  expect((await runCli(['list', '--state', state])).stdout).toMatch(
    /^Demo: ROLLBACK_FAILED\n[^]* Thing +Custom::Thing +thing-small\n/,
  );
  expect(existsSync(`${state}.lock`)).toBe(false);
});

describe('while another command has locked the state file', () => {
  const locked = (holder: object): string => {
    const state = aStateFile();
    writeFileSync(`${state}.lock`, JSON.stringify(holder));
    return state;
  };

  test.each([
    ['on this machine', { process: process.pid, host: hostname() }],
    ['on another machine', { process: 1, host: 'elsewhere' }],
  ])('%s, nothing is deployed', async (_, holder) => {
    const state = locked(holder);

    const { code, stderr } = await runCli(['deploy', anApp(), '--state', state]);

    expect(code).toBe(2);
    for (const detail of [state, String(holder.process), holder.host]) expect(stderr).toContain(detail);
    expect(existsSync(state)).toBe(false);
  });

  test('the lock is taken over if that command has died', async () => {
    const state = locked({ process: spawnSync(process.execPath, ['--version']).pid, host: hostname() });

    expect(await runCli(['deploy', anApp(), '--state', state])).toMatchObject({ code: 0 });
    expect(existsSync(`${state}.lock`)).toBe(false);
  });
});

describe('an unusable state file exits with 2', () => {
  const gone = join(mkdtempSync(join(tmpdir(), 'gone-')), 'no', 'state.json');

  test.each<[string, readonly string[], unknown]>([
    [
      'in a missing folder',
      ['deploy', anApp(), '--state', gone],
      expect.stringContaining(`--state is in the folder "${join(gone, '..')}"`),
    ],
    [
      'missing, for destroy',
      ['destroy', anApp(), '--state', '/tmp/no-such-state.json'],
      expect.stringContaining('--state: The file "/tmp/no-such-state.json"'),
    ],
    [
      'missing, for invoke',
      ['invoke', anApp(), 'Demo', 'Provider', '--event', '-', '--state', '/tmp/no-such-state.json'],
      expect.stringContaining('--state: The file "/tmp/no-such-state.json"'),
    ],
    [
      'with parameters',
      ['invoke', anApp(), 'Demo', 'Provider', '--event', '-', '--state', 'x.json', '--parameters', 'A=1'],
      'cdk-custom-resource-kit: --parameters conflicts with --state, whose stack already has parameters. Pass only one of them.',
    ],
  ])('%s', async (_, words, message) => {
    const { code, stdout, stderr } = await runCli(words, { stdin: '{}' });
    expect({ code, stdout, first: stderr.split('\n')[0] }).toEqual({
      code: 2,
      stdout: '',
      first: message,
    });
  });

  test('with other contents', async () => {
    const state = aStateFile();
    writeFileSync(state, '{}');

    const { code, stderr } = await runCli(['deploy', anApp(), '--state', state]);

    expect(code).toBe(2);
    expect(stderr).toContain(`--state: "${state}"`);
  });
});
