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
