/** Checks a named handler in Node.js. test/runtimes/python/check-named.nightly.test.ts is the twin. */
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { RULE_NAMES } from '../../../../../local/check/model/rule-book';
import { ProviderHandler } from '../../../../../src';
import { skipAllBut } from '../../../check/support/run';
import { synthesizeNotes, writeNamedHandler } from '../../support/named-app';
import { records, runCli } from '../../support/run-cli';

const OBSERVE = ['--observe', 'cat "$FOLDER/$PHYSICAL_ID"'];
const ONLY_UPDATE = Object.keys(skipAllBut('update') ?? {}).map((rule) => `--skip=${rule}=to save time`);

let file: string;
let folder: string;
beforeEach(() => {
  file = writeNamedHandler();
  folder = join(dirname(file), 'notes');
});

async function checkFile(...words: readonly string[]) {
  const examples = ['--example={"name":"todo","text":"a"}', '--example={"text":"b"}'];
  return runCli(['check', file, '--env', `FOLDER=${folder}`, ...examples, ...words]);
}

test("an app's sound handler passes every rule, and leaves nothing", async () => {
  const assembly = synthesizeNotes(ProviderHandler.fromEntry(file), { Note: { name: 'todo', text: 'a' } });

  const { stdout } = await runCli([
    ...['check', assembly, 'Shop', 'Note', '--json', '--env', `FOLDER=${folder}`, ...OBSERVE],
    ...['--example={"text":"b"}', '--example={"name":"done"}'],
  ]);

  expect(records(stdout)).toMatchObject([{ verdict: 'no-bug', passed: RULE_NAMES, warnings: [] }]);
  expect(readdirSync(folder)).toEqual([]);
}, 240_000);

test.each([
  ['forgets the mark', ['--env=BUG=forgets'], 1, 'In `apply`, store `owner` or `shortOwner`'],
  ['overwrites the mark', ['--env=BUG=overwrites'], 1, 'In `apply`, keep `owner` or `shortOwner`'],
  ['ignores a change', ['--env=BUG=ignores', ...OBSERVE], 1, 'In `apply`, even if the thing was found'],
  ['throws for a missing thing', ['--env=BUG=throws', ...OBSERVE], 2, 'let `find` return undefined'],
])(
  'a file that %s gets advice for its own methods',
  async (_, words, exitCode, fix) => {
    const { code, stdout } = await checkFile(...words, ...ONLY_UPDATE);

    expect([code, stdout]).toEqual([exitCode, expect.stringContaining(fix)]);
    expect(stdout).not.toMatch(/`read`|`delete`|"delete" first|fix "delete"/);
  },
  120_000,
);

test.each([
  ['with --observe', OBSERVE, 'The thing "todo" of example 1 already exists'],
  ['without --observe', [], '"todo" already exists, and has no ownership mark'],
])(
  'an existing thing stays as it is %s',
  async (_, words, reason) => {
    writeFileSync(join(folder, 'todo'), '{"text":"precious"}');

    const { code, stdout, stderr } = await checkFile(...words);

    expect([code, stdout + stderr]).toEqual([2, expect.stringContaining(reason)]);
    expect(readFileSync(join(folder, 'todo'), 'utf8')).toBe('{"text":"precious"}');
  },
  120_000,
);
