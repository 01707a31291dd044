import { mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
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

test('--force-rollback undoes an update that has succeeded, so the next deployment sends it again', async () => {
  const state = join(mkdtempSync(join(tmpdir(), 'state-')), 'stacks.json');
  const changed = anApp({ More: 'x' });
  await runCli(['deploy', anApp(), '--state', state]);

  const forced = await runCli(['deploy', changed, '--state', state, '--force-rollback']);
  const next = await runCli(['deploy', changed, '--state', state]);

  expect(forced.stdout).toContain(
    'Demo: UPDATE_ROLLBACK_COMPLETE, failed: All resources succeeded, and the rollback was forced.\n',
  );
  expect([forced.code, next.code]).toEqual([1, 0]);
  expect(next.stdout).toContain('Demo: UPDATE_COMPLETE\n');
}, 30_000);
