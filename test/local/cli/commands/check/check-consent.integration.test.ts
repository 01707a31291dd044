/**
 * `check` beside a local deployment. test/runtimes/python/check-terminal.nightly.test.ts answers its question on a terminal.
 */
import { existsSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { skipAllBut } from '../../../check/support/run';
import { records, runCli } from '../../support/run-cli';
import { createSchemaApp, SCHEMA_HANDLER } from '../../support/schema-app';

const ONLY_SURVEY = Object.keys(skipAllBut() ?? {}).map((rule) => `--skip=${rule}=to save time`);
const project = process.cwd();

let folder: string;
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'consent-'));
  process.chdir(folder);
});
afterEach(() => {
  process.chdir(project);
  rmSync(folder, { recursive: true });
});

const run = async (...words: string[]) => runCli([...words, '--env', `FOLDER=${folder}`]);

async function deploy(app: string): Promise<void> {
  expect(await run('deploy', app, '--state', 'local.json')).toMatchObject({ code: 0 });
  writeFileSync('orders/rows', 'precious');
}

test('a state file stops every check that would meet its thing, until the stack is destroyed', async () => {
  const app = createSchemaApp({ Schema: 'orders' });
  await deploy(app);
  writeFileSync('index.js', SCHEMA_HANDLER);

  const stopped = [
    await run('check', app),
    await run('check', createSchemaApp({ Renamed: 'orders' })),
    await run('check', createSchemaApp({ Schema: 'orders', Other: 'other' }), 'Shop', 'Other', '--delete-dependencies'),
    await run('check', 'index.js', '--example', '{"Name":"orders"}'),
  ];

  const stop = { code: 2, stderr: expect.stringMatching(/local\.json, Schema of Shop is deployed[^]*destroy.*--yes/) };
  expect([stopped, existsSync('orders/rows')]).toMatchObject([Array(4).fill(stop), true]);
  await run('destroy', app, '--state', 'local.json');
  expect(await run('check', app, ...ONLY_SURVEY)).toMatchObject({
    code: 0,
    stdout: expect.stringMatching(/cannot look for existing things.*\n {2}example 1 \(Name "orders"\)/),
  });
}, 120_000);

test('a resource in a nested stack stops the check, unless it gets --yes and cannot see the thing', async () => {
  const app = createSchemaApp({ Schema: 'orders' }, { isNested: true });
  await deploy(app);
  const changed = createSchemaApp({ Schema: 'other' }, { isNested: true });

  const stopped = await run('check', changed, 'Shop', 'Schema');
  const seen = await run('check', app, 'Shop', 'Schema', '--yes', '--observe', 'ls "$FOLDER/$PHYSICAL_ID"');
  const agreed = await run('check', changed, 'Shop', 'Schema', '--yes', '--json', ...ONLY_SURVEY);

  expect(stopped).toMatchObject({ code: 2, stderr: expect.stringContaining('Schema of Shop is deployed') });
  expect(seen).toMatchObject({ code: 2, stderr: expect.stringContaining('already exists') });
  expect(agreed).toMatchObject({ code: 0, stderr: expect.stringContaining('cannot look') });
  expect([records(agreed.stdout), existsSync('orders/rows')]).toMatchObject([[{ record: 'result' }], true]);
}, 120_000);
