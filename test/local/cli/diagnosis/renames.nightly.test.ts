/** The hints for a renamed construct with a named handler. */
import { existsSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { ProviderHandler } from '../../../../src';
import { synthesizeNotes, writeNamedHandler } from '../support/named-app';
import { runCli } from '../support/run-cli';

const TODO = { name: 'todo', text: 'a' };

let file: string;
let folder: string;
beforeEach(async () => {
  file = writeNamedHandler();
  folder = join(dirname(file), 'notes');
  await deploy({ Note: TODO });
}, 120_000);

async function deploy(notes: Parameters<typeof synthesizeNotes>[1], oldPath?: string): Promise<string> {
  const assembly = synthesizeNotes(ProviderHandler.fromEntry(file), notes, { oldPath });
  const state = join(dirname(file), 'state.json');
  const { stdout } = await runCli(['deploy', assembly, '--state', state, '--env', `FOLDER=${folder}`]);
  return stdout;
}

test("only a name with another owner's mark suggests a renamed construct", async () => {
  writeFileSync(join(folder, 'theirs'), '{}');

  const renamed = await deploy({ Renamed: TODO });
  const taken = await deploy({ Note: TODO, Other: { name: 'theirs' } });

  expect(renamed).toContain('keepLogicalIds');
  expect(taken).toMatch(/has no ownership mark[^]*UPDATE_ROLLBACK_COMPLETE/);
  expect(taken).not.toMatch(/keepLogicalIds|--stand-in/);
}, 120_000);

test('a move within one stack keeps the thing, and gets no hint', async () => {
  const moved = await deploy({ Renamed: TODO }, 'Note');

  expect(moved).toMatch(/DELETE_COMPLETE[^]*Shop: UPDATE_COMPLETE/);
  expect(moved).not.toContain('hint:');
  expect(existsSync(join(folder, 'todo'))).toBe(true);
}, 120_000);
