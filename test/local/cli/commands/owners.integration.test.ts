/** Each state is another owner, so local stacks with one name cannot delete each other's things on a shared server. */
import { copyFileSync, existsSync, readdirSync, readFileSync, rmSync, watch, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { ProviderHandler } from '../../../../src';
import { synthesizeNotes, writeNamedHandler } from '../support/named-app';
import { runCli } from '../support/run-cli';

let folder: string;
let assembly: string;
beforeEach(() => {
  const file = writeNamedHandler();
  folder = dirname(file);
  assembly = synthesizeNotes(ProviderHandler.fromEntry(file), { Note: { name: 'todo', text: 'milk' } });
});

const run = async (command: string, ...options: readonly string[]) =>
  runCli([command, assembly, '--env', `FOLDER=${join(folder, 'notes')}`, ...options]);
const stateOf = (developer: string): readonly string[] => ['--state', join(folder, `${developer}.json`)];
const listNotes = (): readonly string[] => readdirSync(join(folder, 'notes'));

test("a second state file neither takes nor deletes the first one's thing, and the first one still does", async () => {
  await run('deploy', ...stateOf('ann'));

  const { code, stdout } = await run('deploy', ...stateOf('ben'));
  await run('destroy', ...stateOf('ben'));

  expect([code, listNotes()]).toEqual([1, ['todo']]);
  expect(stdout).toMatch(/that of Note in the stack Shop .* each state file is another owner.* Pass the --state/);

  expect((await run('deploy', ...stateOf('ann'))).code).toBe(0);
  await run('destroy', ...stateOf('ann'));
  expect(listNotes()).toEqual([]);
}, 60_000);

test("without a state file, a rollback keeps an earlier run's thing, and a reset service takes a state file", async () => {
  await run('deploy');

  const { stdout } = await run('deploy', '--force-rollback');

  expect(stdout).toContain('reset your test service, and always pass --state');
  expect(listNotes()).toEqual(['todo']);

  rmSync(join(folder, 'notes', 'todo'));
  expect((await run('deploy', ...stateOf('ann'))).code).toBe(0);
}, 60_000);

test('a first deployment that is killed stays the owner of its thing', async () => {
  const [file, copy] = [join(folder, 'ann.json'), join(folder, 'killed.json')];
  // What the file has once the thing exists is all that SIGKILL would leave.
  const watcher = watch(join(folder, 'notes'), () => existsSync(copy) || copyFileSync(file, copy));
  await run('deploy', ...stateOf('ann')).finally(() => watcher.close());
  expect(readFileSync(copy, 'utf8')).not.toContain('CREATE_COMPLETE');

  const { code } = await run('deploy', ...stateOf('killed'));
  await run('destroy', ...stateOf('killed'));

  expect([code, listNotes()]).toEqual([0, []]);
}, 60_000);

test.each([
  ['stays the same owner', /-stack\//, (json: string) => json],
  [
    'of an earlier version keeps the marks of AWS',
    /:stack\//,
    (json: string) => json.replace(/\w{8}-stack\//g, 'stack/'),
  ],
])(
  'after a destroy, a state file %s',
  async (_, form, edit) => {
    const [file, note] = [join(folder, 'ann.json'), join(folder, 'notes', 'todo')];
    await run('deploy', ...stateOf('ann'));
    const retained = edit(readFileSync(note, 'utf8'));
    await run('destroy', ...stateOf('ann'));
    writeFileSync(file, edit(readFileSync(file, 'utf8')));
    writeFileSync(note, retained);

    const { code } = await run('deploy', ...stateOf('ann'));

    expect([code, readFileSync(note, 'utf8')]).toEqual([0, expect.stringMatching(form)]);
  },
  60_000,
);
