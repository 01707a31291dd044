import { mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { writeAssembly } from '../../support/mini-assembly';
import { anApp } from '../support/app';
import { runCli } from '../support/run-cli';

test('--no-rollback pauses a stack in the state file, for a retry or for rollback', async () => {
  const state = join(mkdtempSync(join(tmpdir(), 'state-')), 'stacks.json');
  const cli = async (...words: string[]) => runCli([...words, '--state', state]);
  const [good, bad] = [anApp(), anApp({ Do: 'fail' })];

  const created = await cli('deploy', bad, '--no-rollback');
  const rejected = await cli('deploy', good);
  const retried = await cli('deploy', good, '--no-rollback');
  const updated = await cli('deploy', bad, '--no-rollback');
  const rolledBack = await cli('rollback', good);

  expect([created, rejected, retried, updated, rolledBack].map(({ code }) => code)).toEqual([1, 2, 0, 1, 0]);
  expect(created.stdout).toContain('hint: Run deploy --no-rollback to retry');
  expect(created.stdout).toContain('Demo: CREATE_FAILED, failed');
  expect(retried.stdout).toContain('Demo: UPDATE_COMPLETE\n');
  expect(updated.stdout).toContain('Demo: UPDATE_FAILED, failed');
  expect(rolledBack.stdout).toContain('Demo: UPDATE_ROLLBACK_COMPLETE\n');
}, 30_000);

test.each([
  [['rollback'], /DELETE_COMPLETE .* Added/],
  [['deploy', '--no-rollback'], /^(?![^]*DELETE_\w+ .* Added)[^]*Demo: UPDATE_COMPLETE/],
])(
  'a hint names the new retained resources, and is right about %j',
  async (next, output) => {
    const state = join(mkdtempSync(join(tmpdir(), 'state-')), 'stacks.json');
    const cli = async (...words: string[]) => runCli([...words, '--state', state]);
    const Properties = { ServiceToken: { 'Fn::GetAtt': ['Provider', 'Arn'] } };
    const added = { Added: { Type: 'Custom::Thing', DeletionPolicy: 'Retain', Properties } };
    await cli('deploy', anApp());

    const paused = await cli('deploy', anApp({ Do: 'fail' }, added), '--no-rollback');
    const { stdout, code } = await cli(...next, anApp({}, added));

    expect(paused.stdout).toContain(
      'hint: Despite RETAIN, rollback and cdk rollback delete the new resources [Added]. ' +
        'To keep them, retry with --no-rollback instead.\n',
    );
    expect(stdout).toMatch(output);
    expect(stdout).not.toContain('RETAIN');
    expect(code).toBe(0);
  },
  30_000,
);

test('--force-rollback undoes an update that has succeeded, so the next deployment sends it again', async () => {
  const state = join(mkdtempSync(join(tmpdir(), 'state-')), 'stacks.json');
  const changed = anApp({ More: 'x' });
  await runCli(['deploy', anApp(), '--state', state]);

  const forced = await runCli(['deploy', changed, '--state', state, '--force-rollback']);
  const next = await runCli(['deploy', changed, '--state', state]);

  expect(forced.stdout).toContain('Demo: UPDATE_ROLLBACK_COMPLETE, the forced rollback succeeded\n');
  expect(forced.stdout).not.toMatch(/failed|hint/);
  expect(forced.stderr).toBe('');
  expect([forced.code, next.code]).toEqual([1, 0]);
  expect(next.stdout).toContain('Demo: UPDATE_COMPLETE\n');
}, 30_000);

test('--force-rollback names the resource whose rollback fails, and a failure of the deployment itself', async () => {
  const [stuck, failed] = await Promise.all(
    ['fail-Delete', 'fail'].map(async (Do) => runCli(['deploy', anApp({ Do, Reason: 'busy' }), '--force-rollback'])),
  );

  expect(stuck?.stdout).toContain('Demo: ROLLBACK_FAILED, the forced rollback failed at Thing: busy\n');
  expect(failed?.stdout).toContain('Demo: ROLLBACK_COMPLETE, failed: busy\n');
  expect([stuck?.code, failed?.code]).toEqual([1, 1]);
}, 30_000);

test('a forced rollback that completes is not clean if its cleanup leaves a thing', async () => {
  const state = join(mkdtempSync(join(tmpdir(), 'state-')), 'stacks.json');
  const Properties = { ServiceToken: { 'Fn::GetAtt': ['Provider', 'Arn'] }, Do: 'fail-Delete', Reason: 'busy' };
  const changed = anApp({}, { Added: { Type: 'Custom::Thing', Properties } });
  await runCli(['deploy', anApp(), '--state', state]);

  const { stdout } = await runCli(['deploy', changed, '--state', state, '--force-rollback']);

  expect(stdout).toContain('Demo: UPDATE_ROLLBACK_COMPLETE, the forced rollback failed at Added: busy\n');
}, 30_000);

test('--force-rollback names the stacks that it did not reach, and rolls one back that is passed by name', async () => {
  const state = join(mkdtempSync(join(tmpdir(), 'state-')), 'stacks.json');
  const template = { Resources: { Queue: { Type: 'AWS::SQS::Queue' } } };
  const app = writeAssembly({
    stacks: {
      Network: { template },
      Data: { template, dependencies: ['Network'] },
      Shop: { template, dependencies: ['Data'] },
    },
  });
  const deploy = async (...words: string[]) => runCli(['deploy', app, ...words, '--state', state]);

  const first = await deploy('--force-rollback');
  await deploy('Network');
  const second = await deploy('--force-rollback');
  const named = await deploy('Data', '--force-rollback');

  expect(first.stderr).toMatch(/^Not reached: Data, Shop\. /);
  expect(second.stderr).toMatch(/^Not reached: Shop\. /);
  expect(named).toMatchObject({ code: 1, stderr: '' });
  expect(named.stdout).toContain('Data: ROLLBACK_COMPLETE, the forced rollback succeeded\n');
});
