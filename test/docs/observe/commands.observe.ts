/** Runs the commands of docs/test/observe-commands.md as they are printed: with the built CLI, the AWS CLI, moto, psql and PostgreSQL. */
import { execFile } from 'node:child_process';
import { mkdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { RECIPES } from './recipes';
import { startWarmAws, type WarmAws } from './warm-aws';
import { skipAllBut } from '../../local/check/support/run';
import { writeFiles } from '../../local/cli/handler-file/write-files';
import { type Moto, startMoto } from '../../support/moto';
import { Postgres } from '../../support/postgres';
import { parseCodeBlocks } from '../readme/code-blocks';

const ROOT = join(__dirname, '..', '..', '..');
const PAGE = readFileSync(join(ROOT, 'docs/test/observe-commands.md'), 'utf8');
const SECTIONS = PAGE.split(/^## /m);

const ONLY_UPDATE = Object.keys(skipAllBut('update') ?? {}).flatMap((rule) => ['--skip', `${rule}=to save time`]);

let moto: Moto;
let postgres: Postgres;
let aws: WarmAws;
beforeAll(async () => {
  [moto, postgres, aws] = await Promise.all([startMoto(), Postgres.start(), startWarmAws()]);
});
afterAll(async () => {
  moto.stop();
  aws.stop();
  await postgres.stop();
});

async function runShell(script: string, args: readonly string[], cwd: string, variables: object = {}) {
  return new Promise<{ code: unknown; output: string }>((resolve) => {
    const options = { cwd, env: { ...process.env, PATH: aws.PATH, ...variables } };
    execFile('sh', ['-c', script, 'sh', ...args], options, (error, stdout, stderr) =>
      resolve({ code: error?.code ?? 0, output: stdout + stderr }),
    );
  });
}

test('each command of the page has a recipe', () => {
  const headings = SECTIONS.filter((section) => section.includes('```sh')).map((section) => section.split('\n')[0]);

  expect(headings).toEqual(RECIPES.map(({ heading }) => heading));
});

describe.each(RECIPES)('$heading', ({ heading, files, existing: [property, name], ...service }) => {
  const blocks = parseCodeBlocks(SECTIONS.find((section) => section.startsWith(heading)) ?? '');
  const findCode = (language: string): string => blocks.find((block) => block.language === language)?.code ?? '';
  let project: string;

  /** Only the ports differ from the page. The shell has no AWS variables, so the check must supply them. */
  const check = async (args: readonly string[], PATH = aws.PATH) => {
    const command = findCode('sh').replace('http://127.0.0.1:4566', moto.endpoint).replace('5432', `${postgres.port}`);
    return runShell(`${command.trim()} --python "$TEST_PYTHON" "$@"`, args, project, {
      PATH,
      npm_config_offline: 'true',
    });
  };

  const callService = async (script: string): Promise<string> => {
    const { code, output } = await runShell(script, [], project, {
      ...{ AWS_ACCESS_KEY_ID: 'test', AWS_SECRET_ACCESS_KEY: 'test', AWS_DEFAULT_REGION: 'us-east-1' },
      ...{ AWS_ENDPOINT_URL: moto.endpoint, NAME: name },
      DATABASE_URL: `postgresql://postgres@127.0.0.1:${postgres.port}/postgres`,
    });
    if (code !== 0) throw new Error(output);
    return output;
  };

  beforeAll(async () => {
    project = dirname(writeFiles({ ...files, 'package.json': '{}' }));
    writeFileSync(join(project, 'observe.sql'), findCode('sql'));
    const modules = join(project, 'node_modules');
    mkdirSync(join(modules, '.bin'), { recursive: true });
    symlinkSync(join(ROOT, 'lib-node/local/cli/main.js'), join(modules, '.bin', 'cdk-custom-resource-kit'));
    symlinkSync(join(ROOT, 'node_modules', 'pg'), join(modules, 'pg'));
    await callService(service.prepare);
  });
  afterAll(() => rmSync(project, { recursive: true }));

  test('an existing thing stops the check, and is not touched', async () => {
    await callService(service.create);
    const before = await callService(service.list);

    // This test has few calls, so it starts the AWS CLI as users do.
    const { code, output } = await check(['--example', JSON.stringify({ [property]: name })], process.env.PATH);

    const after = await callService(service.list);
    await callService(service.remove);
    expect(output).toContain('of example 4 already exists');
    expect(code).not.toBe(0);
    expect(after).toBe(before);
  });

  test('a handler that ignores an Update is caught', async () => {
    const result = await check(['--env', 'BUG=1', ...ONLY_UPDATE]);

    expect(result).toEqual({ code: 1, output: expect.stringMatching(/IGNORES A CHANGE[^]*Broken rule "update"/) });
  });

  test('a correct handler passes, and leaves nothing', async () => {
    const before = await callService(service.list);

    const result = await check([]);

    expect(result).toEqual({ code: 0, output: expect.stringContaining('breaks no rule') });
    expect(result.output).toContain('Checked 11 of 15 rules. To check 2 more, use --require ownership. 2 are');
    expect(await callService(service.list)).toBe(before);
  });
});
