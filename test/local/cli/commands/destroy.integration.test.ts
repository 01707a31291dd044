import { mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { anApp } from '../support/app';
import { records, runCli } from '../support/run-cli';

test('destroy requires --state', async () => {
  const { code, stdout, stderr } = await runCli(['destroy', anApp()]);

  expect([code, stdout]).toEqual([2, '']);
  expect(stderr).toContain("required option '--state <FILE>'");
});

test('destroying a deleted stack succeeds, with text and with JSON output', async () => {
  const words = [anApp(), 'Demo', '--state', join(mkdtempSync(join(tmpdir(), 'state-')), 'stacks.json')];
  await runCli(['deploy', ...words]);
  await runCli(['destroy', ...words]);

  expect(await runCli(['destroy', ...words])).toMatchObject({
    code: 0,
    stdout: '\nDemo is not deployed, so there is nothing to do.\n',
  });
  const { stdout } = await runCli(['destroy', ...words, '--json']);
  expect(records(stdout)).toEqual([
    { record: 'result', stackName: 'Demo', status: 'DELETE_COMPLETE', failed: false, outputs: {} },
  ]);
});

test('--retain-resources skips a resource whose Delete failed', async () => {
  const state = join(mkdtempSync(join(tmpdir(), 'state-')), 'stacks.json');
  const app = anApp({ Do: 'fail-Delete' });
  await runCli(['deploy', app, '--state', state]);

  const early = await runCli(['destroy', app, '--state', state, '--retain-resources', 'Thing']);
  const failed = await runCli(['destroy', app, '--state', state]);
  const retained = await runCli(['destroy', app, '--state', state, '--retain-resources', 'Thing', '--json']);

  expect([early.code, early.stderr.split('\n')[0]]).toEqual([
    2,
    expect.stringMatching(/retainResources.*DELETE_FAILED.*CREATE_COMPLETE/),
  ]);
  expect(failed.code).toBe(1);
  expect(retained.code).toBe(0);
  expect(
    records(retained.stdout)
      .filter(({ logicalId }) => logicalId === 'Thing')
      .map(({ status }) => status),
  ).toEqual(['DELETE_SKIPPED']);
  expect(records(retained.stdout).at(-1)).toMatchObject({ status: 'DELETE_COMPLETE', failed: false });
});
