/** Checks Python files without an app. */
import { mkdirSync, readdirSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { PYTHON } from './support';
import { parseCodeBlocks } from '../../docs/readme/code-blocks';
import { skipAllBut } from '../../local/check/support/run';
import { checkUpdates } from '../../local/cli/handler-file/check-files';
import { writeFiles } from '../../local/cli/handler-file/write-files';
import { records, runCli } from '../../local/cli/support/run-cli';

const NOTES = `
import os
from pathlib import Path

def write(properties):
    Path(os.environ["FOLDER"], properties["Name"]).write_text(properties["Config"]["Text"])
    return properties["Name"]

def remove(name):
    Path(os.environ["FOLDER"], name).unlink(missing_ok=True)
`;

const CRHELPER = `
import notes
from crhelper import CfnResource
helper = CfnResource()

@helper.create
@helper.update
def write(event, context):
    return notes.write(event["ResourceProperties"])

@helper.delete
def remove(event, context):
    notes.remove(event["PhysicalResourceId"])

def lambda_handler(event, context):
    helper(event, context)
`;

const MODULE = `
import notes
from custom_resource_kit import Handler, Result
handler = Handler()

@handler.apply
def apply(request):
    return Result(physical_resource_id=notes.write(request.properties))

@handler.delete
def delete(request):
    notes.remove(request.physical_resource_id)
`;

test('a password that every apply generates gets a warning without its value', async () => {
  const outputs = 'outputs={"password": "pw-" + os.urandom(8).hex(), "revision": os.urandom(8).hex()}, no_echo=True';
  const source = `import os${MODULE.replace('Result(', `Result(${outputs}, `)}`;
  const file = writeFiles({ 'user.py': source, 'notes.py': NOTES });
  const skips = Object.keys(skipAllBut('failed-update') ?? {}).flatMap((rule) => ['--skip', `${rule}=to save time`]);

  const { code, stdout } = await runCli([
    ...['check', file, '--python', PYTHON, '--env', `FOLDER=${dirname(file)}`, ...skips],
    ...['--example', '{"Name":"note","Config":{"Text":"a"}}', '--example', '{"Config.Text":"b"}'],
  ]);

  expect([code, stdout.match(/secret output "\w+"/g)]).toEqual([0, ['secret output "password"']]);
  expect(stdout).not.toContain('pw-');
}, 110_000);

// crhelper sleeps only in a function with more than 135 seconds left. One such sleep exceeds the test's timeout.
test.each([
  ['crhelper, without its sleep', CRHELPER, 'responds to CloudFormation itself', 'has no `read` method'],
  ["this package's module", MODULE, 'behind a RelayProvider', 'cannot call a `read` method in Python'],
])(
  'a handler with %s passes unedited',
  async (_, source, style, read) => {
    const file = writeFiles({ 'my-note.handler.py': source, 'notes.py': NOTES });

    const result = await checkUpdates(file, '--python', PYTHON, '--timeout', '300');

    expect(result).toEqual({ code: 0, output: expect.stringContaining(style), things: [] });
    expect(result.output).toContain(read);
    expect(readdirSync(dirname(file)).sort()).toEqual(['my-note.handler.py', 'notes.py']);
  },
  110_000,
);

const WITH_LOGGER = `
import cfnresponse
import logger

def handler(event, context):
    cfnresponse.send(event, context, cfnresponse.SUCCESS, {}, logger.NAME)
`;
const LAYERED_FUNCTION = {
  Type: 'AWS::Lambda::Function',
  Properties: {
    Runtime: 'python3.13',
    Handler: 'index.handler',
    Timeout: 30,
    Layers: ['arn'],
    Code: { ZipFile: WITH_LOGGER },
  },
};
const THING = { Type: 'Custom::Thing', Properties: { ServiceToken: { 'Fn::GetAtt': ['Function', 'Arn'] } } };

test.each([
  ['register.py', WITH_LOGGER],
  ['template.json', JSON.stringify({ Resources: { Function: LAYERED_FUNCTION, Thing: THING } })],
])(
  "%s gets the module of the project's layer through the variable that the error names before pip",
  async (name, source) => {
    const file = writeFiles({ [name]: source, 'layer/logger.py': 'NAME = "shop"' });
    const skips = Object.keys(skipAllBut() ?? {}).flatMap((rule) => ['--skip', `${rule}=to save time`]);
    const words = ['check', file, '--python', PYTHON, ...skips];

    const { code, stdout } = await runCli(words);
    const [, variable] = /--env (PYTHONPATH)=FOLDER.* absolute path[^]* pip/.exec(stdout) ?? [];

    expect(code).toBe(2);
    expect(await runCli([...words, '--env', `${variable}=${join(dirname(file), 'layer')}`])).toMatchObject({ code: 0 });
  },
  110_000,
);

test("a handler behind a topic loses its thing if the ID is the log stream's name", async () => {
  const source = `
import json
import cfnresponse
import notes

def handler(event, context):
    request = json.loads(event["Records"][0]["Sns"]["Message"])
    properties = request["ResourceProperties"]
    if request["RequestType"] == "Delete":
        notes.remove(properties["Name"])
    else:
        notes.write(properties)
    cfnresponse.send(request, context, cfnresponse.SUCCESS, {})
`;
  const file = writeFiles({ 'register.py': source, 'notes.py': NOTES });

  const { code, stdout } = await runCli([
    ...['check', file, '--style', 'sns', '--python', PYTHON, '--env', `FOLDER=${dirname(file)}`],
    ...['--example', '{"Name":"note","Config":{"Text":"a"}}', '--example', '{"Config.Text":"b"}'],
    ...['--observe', 'cat "$FOLDER/note"'],
    ...Object.keys(skipAllBut('update') ?? {}).flatMap((rule) => ['--skip', `${rule}=to save time`]),
  ]);

  expect(stdout).toMatch(/behind an SNS topic[^]*LOSES DATA[^]*log stream/);
  expect(code).toBe(1);
}, 110_000);

test('the cfnresponse handler of docs/test/check.md has the bugs that the page names', async () => {
  const blocks = parseCodeBlocks(readFileSync(join(__dirname, '../../../docs/test/check.md'), 'utf8'));
  const sample = blocks.find(({ code }) => code.startsWith('# note.py'));
  const command = blocks.find(({ code }) => code.includes('check note.py'));
  const file = writeFiles({ 'note.py': sample?.code ?? '' });
  const notes = join(dirname(file), 'notes');
  mkdirSync(notes);
  const examples = [...(command?.code ?? '').matchAll(/--example '(.*)'/g)].map(([, json]) => `--example=${json}`);
  const skipped = Object.keys(skipAllBut('update', 'ownership') ?? {}).map((rule) => `--skip=${rule}=to save time`);

  const { stdout } = await runCli([
    ...['check', file, '--python', PYTHON, '--json', '--env', 'FOLDER=notes', ...examples, ...skipped],
    ...['--observe', `cat "${notes}/$PHYSICAL_ID"`],
  ]);

  const warnings = [expect.stringContaining('--require ownership')];
  expect(records(stdout)).toMatchObject([{ broken: [{ rule: 'update' }], warnings }]);
}, 110_000);

const CFNRESPONSE = `
import logging
import cfnresponse
import notes

def handler(event, context):
    name = event["ResourceProperties"]["Name"]
    try:
        if event["RequestType"] == "Update":
            raise RuntimeError("the note is locked")
        notes.remove(name) if event["RequestType"] == "Delete" else notes.write(event["ResourceProperties"])
        cfnresponse.send(event, context, cfnresponse.SUCCESS, {}, name)
    except Exception as error:
        logging.exception(error)
        cfnresponse.send(event, context, cfnresponse.FAILED, {}, name)
`;

test("a finding shows the error that a cfnresponse handler has logged, and none of the module's names", async () => {
  const { output } = await checkUpdates(writeFiles({ 'index.py': CFNRESPONSE, 'notes.py': NOTES }), '--python', PYTHON);

  expect(output).toContain('-> FAILED: The handler logged: RuntimeError: the note is locked\n');
  expect(output).not.toMatch(/@handler|Traceback/);
}, 110_000);

test.each([
  ["this package's module", MODULE, [], '`request.owns`'],
  ['crhelper, if the user asks for it', CRHELPER, ['--require', 'ownership'], "Build it from the stack's ID"],
])(
  'a second owner breaks a rule for %s',
  async (_, source, words, fix) => {
    const file = writeFiles({ 'index.py': source, 'notes.py': NOTES });
    const notes = join(dirname(file), 'notes');
    mkdirSync(notes);

    const { code, stdout } = await runCli([
      ...['check', file, '--python', PYTHON, '--env', `FOLDER=${notes}`, '--observe', 'cat "$FOLDER/$PHYSICAL_ID"'],
      ...['--example', '{"Name":"note","Config":{"Text":"a"}}', ...words],
      ...Object.keys(skipAllBut('ownership') ?? {}).map((rule) => `--skip=${rule}=to save time`),
    ]);

    expect([code, stdout]).toEqual([1, expect.stringContaining(fix)]);
  },
  110_000,
);

const WITH_UPDATE = `
import os
import notes
from custom_resource_kit import Handler, Result
handler = Handler()

def exists(request):
    return request.physical_resource_id in os.listdir(os.environ["FOLDER"])

@handler.create
def create(request):
    return Result(physical_resource_id=notes.write(request.properties))

@handler.update
def update(request):
    if not exists(request):
        raise LookupError("404")
    notes.write(request.properties)

@handler.delete
def delete(request):
    notes.remove(request.physical_resource_id)
`;

const READ = `
@handler.read
def read(request):
    return Result() if exists(request) else None
`;

test('the warning of a stuck rollback after a manual deletion ends with the `read` that it advises', async () => {
  const checkMissingThing = async (source: string): Promise<string> => {
    const file = writeFiles({ 'index.py': source, 'notes.py': NOTES });
    const notes = join(dirname(file), 'notes');
    mkdirSync(notes);

    const { code, stdout, stderr } = await runCli([
      ...['check', file, '--python', PYTHON, '--env', `FOLDER=${notes}`, '--observe', 'cat "$FOLDER/$PHYSICAL_ID"'],
      ...['--example', '{"Name":"note","Config":{"Text":"a"}}', '--example', '{"Config.Text":"b"}'],
      ...Object.keys(skipAllBut('missing-thing') ?? {}).map((rule) => `--skip=${rule}=to save time`),
    ]);

    expect({ code, stdout, stderr }).toMatchObject({ code: 0 });
    return (stdout + stderr).replace(/\s+/g, ' ');
  };

  expect(await checkMissingThing(WITH_UPDATE)).toContain('UPDATE_ROLLBACK_FAILED. Add `@handler.read`');
  expect(await checkMissingThing(WITH_UPDATE + READ)).not.toContain('UPDATE_ROLLBACK_FAILED');
}, 110_000);
