/** The twin of test/local/cli/commands/check/check-named.nightly.test.ts. */
import { mkdirSync, readdirSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { PYTHON } from './support';
import { HAS_NO_MARK } from '../../../lambda/shared/phrases';
import { RULE_NAMES } from '../../../local/check/model/rule-book';
import { ProviderHandler } from '../../../src';
import { skipAllBut } from '../../local/check/support/run';
import { writeFiles } from '../../local/cli/handler-file/write-files';
import { synthesizeNotes } from '../../local/cli/support/named-app';
import { records, runCli } from '../../local/cli/support/run-cli';

/** `$BUG` plants a bug. Without it, the handler has followed every fix. */
const HANDLER = `
import json
import os
from pathlib import Path
from custom_resource_kit import Found, NamedHandler

BUG = os.environ.get("BUG")
handler = NamedHandler(replace_on=["name", "text"] if BUG == "lists the text" else ["name"])

def locate(request):
    return Path(os.environ["FOLDER"], request.properties["name"])

@handler.find
def find(request):
    if BUG == "finds nothing" or (BUG != "throws" and not locate(request).exists()):
        return None
    mark = json.loads(locate(request).read_text())["mark"]
    return mark if BUG == "returns only the mark" else Found(mark=mark)

@handler.apply
def apply(request, found):
    if found and BUG == "ignores a change":
        return
    if not found and "text" in request.changed and BUG == "needs the thing":
        raise LookupError("no such note")
    drops_mark = BUG == "forgets the mark" or (found and BUG == "overwrites the mark")
    note = {"text": request.properties["text"], "mark": None if drops_mark else request.owner}
    locate(request).write_text(json.dumps(note))

@handler.delete
def delete(request, found):
    if BUG != "deletes nothing":
        locate(request).unlink()
`;

const WITHOUT_MARK = `
import os
from pathlib import Path
from custom_resource_kit import NamedHandler

handler = NamedHandler(replace_on=["name"], has_mark=False)

def locate(request):
    return Path(os.environ["FOLDER"], request.properties["name"])

@handler.find
def find(request):
    return locate(request) if os.environ["BUG"] != "finds nothing" and locate(request).exists() else None

@handler.apply
def apply(request, found):
    locate(request).write_text(request.properties["text"])

@handler.delete
def delete(request, found):
    found.unlink()
`;

const FOREIGN = /@handler\.(?:read|create|update)|`read`|owns|checkpoint|replaceOn|shortOwner|undefined|[{]\w/;

let file: string;
let folder: string;
let options: readonly string[];
beforeEach(() => {
  file = writeFiles({ 'code/note.py': HANDLER });
  folder = join(dirname(file), '..', 'notes');
  mkdirSync(folder);
  options = ['--python', PYTHON, '--env', `FOLDER=${folder}`];
});

test("an app's sound handler passes every rule that applies to Python, and leaves nothing", async () => {
  const assembly = synthesizeNotes(ProviderHandler.fromPython(file), { Note: { name: 'todo', text: 'a' } });
  const observe = ['--observe', 'cat "$FOLDER/$PHYSICAL_ID"'];
  const examples = ['--example={"text":"b"}', '--example={"name":"done"}'];

  const { stdout } = await runCli(['check', assembly, 'Shop', 'Note', '--json', ...options, ...observe, ...examples]);

  const passed = RULE_NAMES.filter((rule) => rule !== 'await');
  expect(records(stdout)).toMatchObject([{ verdict: 'no-bug', passed, warnings: [] }]);
  expect(readdirSync(folder)).toEqual([]);
}, 240_000);

test('the check deletes a marked dependency that it has created', async () => {
  const notes = { Parent: { name: 'parent', text: 'a' }, Note: { name: 'todo', text: 'a' } };
  const assembly = synthesizeNotes(ProviderHandler.fromPython(file), notes, { isChain: true });
  const skipped = Object.keys(skipAllBut() ?? {}).map((rule) => `--skip=${rule}=to save time`);

  const { code, stdout } = await runCli(['check', assembly, 'Shop', 'Note', ...options, ...skipped]);

  expect(stdout).toContain('Parent');
  expect([code, readdirSync(folder)]).toEqual([0, []]);
}, 120_000);

test.each([
  ['forgets the mark', 1, 'In `apply`, store `request.owner` or `request.short_owner`'],
  ['overwrites the mark', 1, 'In `apply`, keep `request.owner` or `request.short_owner`'],
  ['ignores a change', 1, 'list the property in `replace_on`, and use it in `find`'],
  ['finds nothing', 1, 'Do not hide an error of `find`.'],
  ['returns only the mark', 1, 'let `find` return the thing with that value as `mark`'],
  ['throws', 2, 'let `find` return None for it'],
  ['deletes nothing', 1, 'In `delete`, remove everything that `apply` has created.'],
  ['lists the text', 1, 'In `replace_on`, list only the properties that `find` looks up.'],
  ['needs the thing', 0, 'In `apply`, create the thing whenever `find` has returned None.'],
])(
  'a file that %s gets advice for its own functions',
  async (bug, exitCode, fix) => {
    const { code, stdout } = await runCli([
      ...['check', file, ...options, '--observe', 'cat "$FOLDER/todo"', '--env', `BUG=${bug}`],
      ...['--example={"name":"todo","text":"a"}', '--example={"text":"b"}'],
      ...Object.keys(skipAllBut('update', 'missing-thing') ?? {}).map((rule) => `--skip=${rule}=to save time`),
    ]);

    expect([code, stdout]).toEqual([exitCode, expect.stringContaining(fix)]);
    expect(stdout).not.toMatch(FOREIGN);
    // The hints of `deploy` recognize these words, too.
    expect(stdout.includes(HAS_NO_MARK)).toBe(bug === 'forgets the mark');
  },
  110_000,
);

describe('with has_mark=False', () => {
  const checkUnmarked = async (bug: string) => {
    const unmarked = writeFiles({ 'code/note.py': WITHOUT_MARK });
    const { stdout } = await runCli([
      ...['check', unmarked, '--json', ...options, '--observe', 'cat "$FOLDER/$PHYSICAL_ID"', '--env', `BUG=${bug}`],
      ...['--example={"name":"todo","text":"a"}', '--example={"text":"b"}', '--example={"name":"done"}'],
    ]);
    return records(stdout);
  };

  test('a sound handler passes without an opt-out, and leaves nothing', async () => {
    const passed = expect.arrayContaining(['update', 'rollback', 'cancelled-create', 'ownership']);

    expect(await checkUnmarked('none')).toMatchObject([{ verdict: 'no-bug', passed, warnings: [] }]);
    expect(readdirSync(folder)).toEqual([]);
  }, 240_000);

  test('one that would take over every thing fails, because its find shows none', async () => {
    const findings = [{ fix: expect.stringContaining('In `find`, look the thing up as `apply` names it') }];

    expect(await checkUnmarked('finds nothing')).toMatchObject([{ verdict: 'bug', findings }]);
  }, 240_000);
});
