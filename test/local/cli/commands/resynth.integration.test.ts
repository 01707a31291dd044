import { cpSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { writeAssembly } from '../../support/mini-assembly';
import { aTemplate } from '../support/app';
import { records, runCli } from '../support/run-cli';

const LOUD = join(__dirname, '..', 'support', 'handlers', 'loud');

/** Imitates `cdk synth` into an existing folder: it adds the code under its hash, and overwrites the manifests. */
function synthInto(folder: string, hash: string, thing: Record<string, unknown>): void {
  cpSync(LOUD, join(folder, `asset.${hash}`), { recursive: true });
  const template: unknown = JSON.parse(JSON.stringify(aTemplate(thing, {})).replace('loud.zip', `${hash}.zip`));
  writeAssembly({ assets: { [hash]: join(folder, `asset.${hash}`) }, stacks: { Demo: { template } } }, folder);
}

test.each([
  ['synthesized again into the same folder', () => undefined],
  ['synthesized again after its folder was removed', (folder: string) => rmSync(folder, { recursive: true })],
])('an app that was %s updates the stack, and rolls back to the previous code', async (_, prepare) => {
  const folder = mkdtempSync(join(tmpdir(), 'cdk-out-'));
  const state = join(mkdtempSync(join(tmpdir(), 'state-')), 'stacks.json');
  synthInto(folder, 'aaa', {});
  await runCli(['deploy', folder, '--state', state]);
  prepare(folder);

  synthInto(folder, 'bbb', { Do: 'fail' });
  const { code, stdout, stderr } = await runCli(['deploy', folder, '--state', state, '--json']);

  expect({ code, stderr }).toEqual({ code: 1, stderr: '' });
  expect(records(stdout).at(-1)).toMatchObject({ status: 'UPDATE_ROLLBACK_COMPLETE', failed: true });
});
