/** The CLI's check tests `failsIfExists` in both languages. Each thing is a file, which has no place for a mark. */
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { App, Stack } from 'aws-cdk-lib';
import { PYTHON } from './support';
import { ProviderHandler, ResourceProvider, TypedCustomResource } from '../../../src';
import { records, runCli } from '../../local/cli/support/run-cli';
import { aProject, removeTemporaryFolders, temporaryFolder } from '../../src/support';

afterAll(removeTemporaryFolders);

/** The mode `x` fails for a file that exists, and `w` takes it over. */
type Mode = 'x' | 'w';

const inTypeScript = (mode: Mode) => `
import * as fs from 'node:fs';
import { defineHandler } from 'cdk-custom-resource-kit/runtime';

const locate = (name) => process.env.FOLDER + '/' + name;

export const handler = defineHandler({
  replaceOn: ['name'],
  create: ({ properties: { name, text } }) => {
    fs.writeFileSync(locate(name), text, { flag: '${mode === 'x' ? 'wx' : 'w'}' });
    return { physicalResourceId: name };
  },
  update: ({ physicalResourceId: name, properties }) => fs.writeFileSync(locate(name), properties.text),
  read: ({ physicalResourceId: name }) => (fs.existsSync(locate(name)) ? { properties: { name } } : undefined),
  delete: ({ physicalResourceId: name }) => fs.rmSync(locate(name), { force: true }),
});`;

const inPython = (mode: Mode) => `
import os
from pathlib import Path
from custom_resource_kit import Handler, ReadResult, Result

handler = Handler(replace_on=["name"])

def locate(name):
    return Path(os.environ["FOLDER"], name)

@handler.create
def create(request):
    with locate(request.properties["name"]).open("${mode}") as file:
        file.write(request.properties["text"])
    return Result(physical_resource_id=request.properties["name"])

@handler.update
def update(request):
    locate(request.physical_resource_id).write_text(request.properties["text"])

@handler.read
def read(request):
    name = request.physical_resource_id
    return ReadResult(properties={"name": name}) if locate(name).exists() else None

@handler.delete
def delete(request):
    locate(request.physical_resource_id).unlink(missing_ok=True)
`;

describe.each([
  {
    language: 'TypeScript',
    spelled: 'failsIfExists',
    createHandler: (mode: Mode) =>
      ProviderHandler.fromEntry(join(aProject({ 'note.ts': inTypeScript(mode) }), 'note.ts')),
  },
  {
    language: 'Python',
    spelled: 'fails_if_exists',
    createHandler: (mode: Mode) => ProviderHandler.fromPython(join(aProject({ 'note.py': inPython(mode) }), 'note.py')),
  },
])('in $language', ({ spelled, createHandler }) => {
  async function check(mode: Mode, ...options: readonly string[]) {
    const app = new App({ outdir: temporaryFolder() });
    const stack = new Stack(app, 'Notes');
    new TypedCustomResource(stack, 'Note', {
      provider: new ResourceProvider(stack, 'Provider', { handler: createHandler(mode) }),
      resourceType: 'Custom::Note',
      properties: { name: 'todo', text: 'milk' },
      failsIfExists: true,
    });

    const folder = temporaryFolder();
    const { code, stdout, stderr } = await runCli([
      ...['check', app.synth().directory, '--python', PYTHON, '--json', '--env', `FOLDER=${folder}`],
      ...['--observe', 'cat "$FOLDER/$PHYSICAL_ID"', '--example={"name":"done"}', ...options],
      ...['update', 'rollback', 'failed-update', 'missing-thing'].map((rule) => `--skip=${rule}=to save time`),
    ]);
    if (stdout === '') throw new Error(stderr);
    return { code, result: records(stdout).at(-1), left: readdirSync(folder) };
  }

  const OPT_OUT = ['--skip', 'late-delete=a file has no mark'];

  test('a true failsIfExists passes with the advised opt-out, which keeps ownership', async () => {
    const advised = await check('x');
    const followed = await check('x', ...OPT_OUT);

    const fix = expect.stringContaining(`declare \`${spelled}\`, and opt out of "late-delete"`);
    const findings = expect.arrayContaining([expect.objectContaining({ fix, optOut: 'late-delete' })]);
    expect(advised).toMatchObject({ code: 1, result: { findings } });
    expect(followed).toMatchObject({ code: 0, result: { passed: expect.arrayContaining(['ownership']) }, left: [] });
  }, 240_000);

  test('a false failsIfExists breaks ownership, despite that opt-out', async () => {
    const broken = expect.arrayContaining([expect.objectContaining({ rule: 'ownership' })]);

    expect(await check('w', ...OPT_OUT)).toMatchObject({ code: 1, result: { broken } });
  }, 240_000);
});
