/**
 * Every code sample in README.md and docs/ compiles as printed, and those for a stack synthesize.
 * docs/start/getting-started.md and the unit tests of docs/test/unit-tests.md also run, as their reader would run them.
 * quick-start.nightly.test.ts runs the README's.
 */
import { readdirSync, readFileSync } from 'node:fs';
import * as path from 'node:path';
import { parseCodeBlocks, parseFileName, wrapInFixture } from './code-blocks';
import { SecretsService } from './secrets-service';
import { UserProject } from './user-project';
import { drawRollback, PICTURE } from '../../../scripts/generate/rollback-picture';
import { runCli } from '../../local/cli/support/run-cli';
import { Postgres } from '../../support/postgres';

const ROOT = path.join(__dirname, '..', '..', '..');
const TSC = path.join(ROOT, 'node_modules', 'typescript-7', 'bin', 'tsc');
const JEST = path.join(ROOT, 'node_modules', 'jest', 'bin', 'jest.js');
const DOCUMENTS = [
  'README.md',
  ...readdirSync(path.join(ROOT, 'docs'), { recursive: true, encoding: 'utf8' })
    .filter((name) => name.endsWith('.md') && !name.startsWith('reference'))
    .map((name) => `docs/${name}`),
];
const FIXTURE = readFileSync(path.join(ROOT, 'rosetta', 'default.ts-fixture'), 'utf8');

/** The modules that the sample handlers import, and that their readers would write. */
const USER_MODULES = {
  'oauth-api.ts': `
    type Client = { readonly clientId: string; readonly clientSecret: string; readonly description: string; readonly redirectUri: string };
    export declare function listClients(): Promise<Client[]>;
    export declare function createClient(properties: { readonly redirectUri: string }, description: string): Promise<Client>;
    export declare function updateClient(clientId: string, properties: { readonly redirectUri: string }, description: string): Promise<Client>;
    export declare function findClient(clientId: string): Promise<Client | undefined>;
    export declare function grant(clientId: string, scope: string): Promise<void>;
    export declare function deleteClient(clientId: string): Promise<void>;`,
  'cache-api.ts': `
    export declare function putCache(name: string, megabytes: number): Promise<{ readonly host: string; readonly port: number }>;
    export declare function deleteCache(name: string): Promise<void>;`,
  'dns-api.ts': `
    type DnsRecord = { readonly value: string; readonly comment: string };
    export declare function findRecord(name: string): Promise<DnsRecord | undefined>;
    export declare function putRecord(name: string, record: DnsRecord): Promise<void>;
    export declare function deleteRecord(name: string): Promise<void>;`,
  'broker-api.ts': `
    type User = { readonly role: string; readonly password: string; readonly comment: string };
    export declare function findUser(name: string): Promise<User | undefined>;
    export declare function putUser(name: string, user: User): Promise<void>;
    export declare function deleteUser(name: string): Promise<void>;
    export declare function findTopic(name: string): Promise<{ readonly days: number } | undefined>;
    export declare function createTopic(name: string): Promise<void>;
    export declare function setRetention(name: string, days: number): Promise<void>;
    export declare function deleteTopic(name: string): Promise<void>;`,
  'restored-databases.ts': `
    export declare function restore(id: string, snapshot: string, size: number): Promise<void>;
    export declare function find(id: string): Promise<{ readonly status: string; readonly host: string; readonly size: number } | undefined>;
    export declare function resize(id: string, size: number): Promise<void>;
    export declare function drop(id: string): Promise<void>;`,
};

/** The files that samples for a stack name, and that the manual does not print as `ts`. */
const JOBS = ['add-admin', 'backup', 'import', 'migrate', 'seed', 'smoke-test'].map((name) => `lib/${name}.ts`);
const HANDLERS = ['lib/user.handler.ts', 'handler/index.js'];
const ASSETS = [
  ...['site/dist/index.html', 'site/dist/assets/app.js', 'site/dist/app.js.map', 'site/dist/terms.pdf'],
  ...['build/model.bin', 'build/reference/api.html', 'templates/mail.html', 'videos/intro.mp4'],
  ...['lib/migrations/1.sql', 'certs/ca.pem', 'openapi.json'],
];

/** Each app is a sample, with a change that its page proposes: `to` replaces `from` in the file `stack`. */
const APPS = {
  bob: { stack: 'lib/app-stack', from: "name: 'bob'", to: "name: 'bob'" },
  connections: { stack: 'lib/app-stack', from: "name: 'bob'", to: "name: 'bob', connections: 10" },
  alice: { stack: 'lib/app-stack', from: "name: 'bob'", to: "name: 'alice'" },
  taken: { stack: 'lib/app-stack', from: "name: 'bob'", to: "name: 'postgres'" },
};
const SYNTH = `
  const { readFileSync, writeFileSync } = require('node:fs');
  const { App } = require('aws-cdk-lib');
  for (const [name, { stack, from, to }] of Object.entries(${JSON.stringify(APPS)})) {
    writeFileSync(stack + '-' + name + '.js', readFileSync(stack + '.js', 'utf8').replace(from, to));
    const app = new App({ outdir: name });
    new (require('./' + stack + '-' + name).AppStack)(app, 'AppStack');
    app.synth();
  }
`;

const COMMON = "{ host: '127.0.0.1', port: 5433, adminSecret: 'shop/admin', passwordSecret: 'shop/bob' }";

/** docs/test/unit-tests.md promises that `checkHandler` and `LocalResource` work with any test runner. */
const WITH_NODE_RUNNER = `
  import * as assert from 'node:assert/strict';
  import { test } from 'node:test';
  import { checkHandler, LocalResource } from 'cdk-custom-resource-kit/local';
  import { handler } from './database-user.handler';
  test('the handler is safe', async () => {
    const { passed } = await checkHandler(handler, { examples: [{ ...${COMMON}, name: 'gus' }] });
    assert.ok(passed.includes('ownership'));
  });
  test('the login is an output', async () => {
    const user = new LocalResource(handler);
    const { status, reason, outputs } = await user.create({ ...${COMMON}, name: 'bob' });
    assert.equal(status, 'SUCCESS', reason);
    assert.equal(outputs.login, 'bob@127.0.0.1');
    await user.delete();
  });
`;

const WITHOUT_RUNNER = `
  import { LocalResource } from 'cdk-custom-resource-kit/local';
  import { handler } from './database-user.handler';
  const hanging = new LocalResource(async () => new Promise<void>(() => {}), { timeout: 0.1 });
  const exiting = new LocalResource(async () => process.exit(1));
  const user = new LocalResource(handler);
  void (async () => {
    const results = [await user.create({ ...${COMMON}, name: 'dora' }), await user.delete(), await hanging.create(), await exiting.create()];
    console.log(JSON.stringify(results.map(({ status, reason }) => [status, reason])));
  })();
`;

const secrets = new SecretsService();
let project: UserProject;
let database: Postgres;

beforeAll(async () => {
  project = new UserProject();
  database = await Postgres.start();
  await secrets.start();
  for (const document of DOCUMENTS) writeCodeBlocks(document);
  for (const [name, code] of Object.entries(USER_MODULES)) project.write(`lib/${name}`, code);
  project.write('lib/database-user.node-test.ts', useTestPort(WITH_NODE_RUNNER));
  project.write('lib/plain.ts', useTestPort(WITHOUT_RUNNER));
  project.write('synth.cjs', SYNTH);
  for (const args of [[TSC, '-p', '.'], ['synth.cjs']]) {
    expect(await project.run(args)).toMatchObject({ status: 0, stdout: '' });
  }
  // The compiler and the CDK read all of aws-cdk-lib, on a machine that may be busy.
}, 180_000);

afterAll(async () => {
  await database.stop();
  await secrets.close();
  project.remove();
});

/** A block that names its file becomes that file. Any other `ts` block holds statements for a stack's constructor. */
function writeCodeBlocks(document: string): void {
  const blocks = parseCodeBlocks(readFileSync(path.join(ROOT, document), 'utf8'));
  for (const [index, block] of blocks.entries()) {
    // The README and the tutorial each have a `lib/app-stack.ts`. check.md has the test of the README's handler.
    const app = document === 'README.md' || block.code.startsWith('// test/tenant.test.ts') ? 'readme' : '.';
    if (block.language === 'mts' || (block.language === 'ts' && block.code.startsWith('//'))) {
      project.write(path.join(app, toProjectPath(parseFileName(block))), useTestPort(block.code));
    } else if (block.language === 'ts') {
      project.write(`lib/${document.replaceAll('/', '-')}-${index}.ts`, wrapInFixture(FIXTURE, block.code));
    }
  }
}

function useTestPort(code: string): string {
  return code.replaceAll('port: 5433', `port: ${database.port}`);
}

function toProjectPath(name: string): string {
  return name.includes('/') ? name : `lib/${name}`;
}

/** Returns the command output that a page shows. */
function readPrintedOutput(document: string): string | undefined {
  return parseCodeBlocks(readFileSync(path.join(ROOT, document), 'utf8')).find(({ language }) => language === 'text')
    ?.code;
}

async function run(command: 'deploy' | 'destroy', app: keyof typeof APPS, { isTTY = false } = {}): Promise<string> {
  const state = path.join(project.folder, `${path.dirname(APPS[app].stack).replace('/', '-')}.json`);
  const { stdout } = await runCli([command, path.join(project.folder, app), '--state', state, ...secrets.options], {
    isTTY,
  });
  return stdout;
}

test('the database user of docs/start/getting-started.md is created, changed, replaced, kept when an update fails, and deleted', async () => {
  expect(await run('deploy', 'bob')).toContain(readPrintedOutput('docs/start/getting-started.md'));
  expect(await database.users()).toEqual(['bob 5']);

  expect(await run('deploy', 'connections')).toContain('UPDATE_COMPLETE');
  expect(await database.users()).toEqual(['bob 10']);

  expect(await run('deploy', 'alice')).toContain('AppStack.Login = alice@127.0.0.1');
  expect(await database.users()).toEqual(['alice 5']);

  delete process.env.NO_COLOR;
  const rollback = await run('deploy', 'taken', { isTTY: true });
  expect(rollback).toMatch(
    /\nAppStack: UPDATE_ROLLBACK_COMPLETE, failed: "postgres" already exists, and has no ownership mark\./,
  );
  // To redraw the README's picture, run: npm run build:all && npx tsx scripts/generate/rollback-picture.ts
  expect(drawRollback(rollback)).toBe(readFileSync(PICTURE, 'utf8'));
  expect(await database.users()).toEqual(['alice 5']);

  expect(await run('destroy', 'bob')).toContain('AppStack: DELETE_COMPLETE\n');
  expect(await database.users()).toEqual([]);
});

test('every sample for a stack synthesizes without an error', async () => {
  const script = 'synthesize-samples.cjs';
  project.write(script, readFileSync(path.join(__dirname, script), 'utf8'));
  for (const name of [...JOBS, ...HANDLERS]) project.write(name, 'exports.handler = async () => {};');
  for (const name of ASSETS) project.write(name, name);
  project.write('lib/tenant.handler.ts', "export * from '../readme/lib/tenant.handler';");
  for (const [name, code] of Object.entries(USER_MODULES)) {
    project.write(`lib/${name}`, code.replace(/declare (function .*);$/gm, '$1 {}'));
  }

  const { stdout, stderr } = await project.run([script]);

  const errors = Object.entries<string[]>(JSON.parse(stdout || stderr));
  expect(errors).not.toEqual([]);
  expect(errors.filter(([, messages]) => messages.length > 0)).toEqual([]);
}, 300_000);

describe('the tests of the tutorial, docs/test/unit-tests.md and docs/test/check.md run', () => {
  const node = async (...args: readonly string[]) =>
    project.run(args, { ...secrets.environment, AWS_REGION: 'us-east-1', NODE_NO_WARNINGS: '1' });

  test('with Jest', async () => {
    const config = JSON.stringify({
      rootDir: project.folder,
      testMatch: ['**/{database-user,by-hand,safety}.test.js'],
      transform: {},
    });

    const { status, stderr } = await node(JEST, '--ci', '--runInBand', '--config', config);

    expect(stderr).toMatch(/^Tests: +5 passed, 5 total$/m);
    expect(status).toBe(0);
  }, 300_000);

  test("with Node's test runner", async () => {
    const { status, stdout } = await node('--test', '--test-reporter=tap', 'lib/database-user.node-test.js');

    expect(stdout).toMatch(/^# pass 2$/m);
    expect(status).toBe(0);
  });

  test('without a test runner, and the process exits afterwards', async () => {
    const { status, stdout, stderr } = await node('lib/plain.js');

    expect(stderr).toBe('');
    expect(JSON.parse(stdout)).toEqual([
      ['SUCCESS', null],
      ['SUCCESS', null],
      ['FAILED', expect.stringContaining('0.1 s')],
      ['FAILED', expect.stringContaining('status 1')],
    ]);
    expect(status).toBe(0);
  });
});
