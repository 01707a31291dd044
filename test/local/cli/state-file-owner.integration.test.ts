/** Two state files, and one emulator. */
import { copyFileSync, mkdtempSync, renameSync, rmSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { runCli } from './support/run-cli';
import { startEmulator } from '../support/fake-emulator';
import { writeAssembly } from '../support/mini-assembly';

const QUEUE = { Type: 'AWS::SQS::Queue' };

function anApp(Jobs: object = QUEUE, stackName = 'Shop'): string {
  return writeAssembly({ stacks: { [stackName]: { template: { Resources: { Jobs } } } } });
}

async function deployFirst(app = anApp()) {
  const { url, stacks, logStreams } = await startEmulator();
  const folder = mkdtempSync(join(tmpdir(), 'états & files-'));
  const [first, second] = [join(folder, 'first.json'), join(folder, 'second.json')];
  const run = async (command: string, state: string, assembly = app, endpoint = url) =>
    runCli([command, assembly, '--state', state, '--endpoint', endpoint]);
  await run('deploy', first);
  return { url, stacks, logStreams, first, second, run };
}

test("a second state file stops at the first one's resource, and its destroy leaves that", async () => {
  const { stacks, first, second, run } = await deployFirst();

  const { code, stdout } = await run('deploy', second);
  await run('destroy', second);

  expect([code, [...stacks.keys()]]).toEqual([1, ['Shop-Jobs']]);
  expect(stdout).toContain(
    `Jobs exists in the emulator, and belongs to the state file ${first}. Pass that file to --state. If you no ` +
      'longer need it, destroy its stacks and remove it. To keep both, use a new state file, a second emulator and other test servers.',
  );
});

test('a given name counts in a stack of another name, also when an update takes it', async () => {
  const named = (QueueName: string, stackName?: string) => anApp({ ...QUEUE, Properties: { QueueName } }, stackName);
  const { stacks, second, run } = await deployFirst(named('jobs'));

  const created = await run('deploy', second, named('jobs', 'Test'));
  const other = await run('deploy', second, named('other', 'Test'));
  const renamed = await run('deploy', second, named('jobs', 'Test'));

  expect([created.code, other.code, renamed.code]).toEqual([1, 0, 1]);
  expect(stacks.get('Test-Jobs')?.Resources.Resource.Properties).toEqual({ QueueName: 'other' });
});

test('a copy of a state file stops before it changes anything', async () => {
  const { stacks, first, second, run } = await deployFirst();
  copyFileSync(first, second);

  const { code, stdout, stderr } = await run('destroy', second);

  expect([code, stdout, stderr, stacks.size]).toEqual([2, '', expect.stringContaining(first), 1]);
});

describe("the error's advice", () => {
  test('to pass the other file works', async () => {
    const { stacks, first, second, run } = await deployFirst();
    await run('deploy', second);

    const { code } = await run('deploy', first, anApp({ ...QUEUE, Properties: { DelaySeconds: 5 } }));

    expect([code, stacks.get('Shop-Jobs')?.Resources.Resource.Properties]).toEqual([0, { DelaySeconds: 5 }]);
  });

  test.each(['Delete', 'Retain'])('to destroy and remove it works, with the policy %s', async (DeletionPolicy) => {
    const { stacks, first, second, run } = await deployFirst(anApp({ ...QUEUE, DeletionPolicy }));
    await run('deploy', second);

    await run('destroy', first);
    rmSync(first);
    const { code } = await run('deploy', second);

    expect([code, stacks.size]).toEqual([0, 1]);
    expect((await run('deploy', first)).stdout).toContain(second);
  });

  test('to use a second emulator works', async () => {
    const { stacks, second, run } = await deployFirst();
    await run('deploy', second);
    const other = await startEmulator();

    const { code } = await run('deploy', `${second}.new`, anApp(), other.url);

    expect([code, stacks.size, other.stacks.size]).toEqual([0, 1, 1]);
  });
});

test.each([
  ['moved', renameSync],
  ['linked', symlinkSync],
])('a state file that is %s still destroys its resources', async (_, relocate) => {
  const { stacks, first, second, run } = await deployFirst();
  relocate(first, second);

  const { code } = await run('destroy', second);

  expect([code, stacks.size]).toEqual([0, 0]);
});

describe('what a destroyed stack has retained', () => {
  const aRetained = (Type: string) => anApp({ Type, DeletionPolicy: 'Retain' });

  test.each(['AWS::Logs::LogGroup', 'AWS::IAM::Role'])('does not block a new state file: an empty %s', async (type) => {
    const { first, second, run } = await deployFirst(aRetained(type));
    const blocked = await run('deploy', second);

    await run('destroy', first);

    expect([blocked.code, (await run('deploy', second)).code]).toEqual([1, 0]);
  });

  test.each(['AWS::Logs::LogGroup', 'AWS::SQS::Queue'])(
    'stays untouched until its file is removed, if it may hold data: %s',
    async (type) => {
      const { stacks, logStreams, first, second, run } = await deployFirst(aRetained(type));
      logStreams.push({ logStreamName: 'audit' });
      await run('destroy', first);
      const before = stacks.get('Shop-Jobs');

      // Another type would replace it.
      const { stdout } = await run('deploy', second, aRetained('AWS::IAM::Role'));

      expect(stdout).toContain(
        `Jobs exists in the emulator, and may hold data. The state file ${first} has retained it. ` +
          'To take it over, remove that file. To start without it, restart the emulator.',
      );
      expect(stacks.get('Shop-Jobs')).toBe(before);
      rmSync(first);
      expect(await run('deploy', second)).toMatchObject({ code: 0 });
    },
  );

  test('does not block a new state file after a rolled-back creation either', async () => {
    const { url, first, second, run } = await deployFirst(aRetained('AWS::Logs::LogGroup'));
    await run('destroy', first);
    await runCli(['deploy', aRetained('AWS::Logs::LogGroup'), '--state', first, '--endpoint', url, '--force-rollback']);

    expect(await run('deploy', second)).toMatchObject({ code: 0 });
  });
});

test('a state file gets back what it has retained', async () => {
  const { first, run } = await deployFirst(anApp({ ...QUEUE, DeletionPolicy: 'Retain' }));
  await run('destroy', first);

  expect(await run('deploy', first)).toMatchObject({ code: 0 });
});

test('a run without a state file shares the resource, which keeps its owner', async () => {
  const { url, second, run } = await deployFirst();

  const without = await runCli(['deploy', anApp(), '--endpoint', url]);

  expect([without.code, (await run('deploy', second)).code]).toEqual([0, 1]);
});
