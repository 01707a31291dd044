/** The README's contract, handler, stack and check run as printed, and its report is the real one. */
import { execSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import * as path from 'node:path';
import { transformSync } from 'esbuild';
import { parseCodeBlocks } from './code-blocks';
import { UserProject } from './user-project';
import { runCli } from '../../local/cli/support/run-cli';
import { DynamoDb } from '../../support/fakes/dynamodb';

const ROOT = path.join(__dirname, '..', '..', '..');

/** Runs the sample test without a test runner, and prints its failure. */
const RUNNER = `
  globalThis.test = (_name, body) => body().then(() => console.log('passed'), (error) => console.log(error.message));
  require('./test/tenant.test.js');`;

const project = new UserProject();
const dynamoDb = new DynamoDb();
let environment: Record<string, string>;

beforeAll(async () => {
  await dynamoDb.start();
  const credentials = { AWS_ACCESS_KEY_ID: 'test', AWS_SECRET_ACCESS_KEY: 'test' };
  environment = { AWS_ENDPOINT_URL: dynamoDb.url, AWS_REGION: 'us-east-1', ...credentials };
});

afterAll(async () => {
  await dynamoDb.close();
  project.remove();
});

function findBlock(words: string, page = 'README.md'): string {
  const block = parseCodeBlocks(readFileSync(path.join(ROOT, page), 'utf8')).find(({ code }) => code.includes(words));
  if (block === undefined) throw new Error(`${page} has no code block with "${words}".`);
  return block.code;
}

function runInProject(command: string): string {
  return execSync(command, { cwd: project.folder, encoding: 'utf8' });
}

function writeCompiled(name: string, code: string): void {
  project.write(name, transformSync(code, { loader: 'ts', format: 'cjs' }).code);
}

async function synthesize(stack: string): Promise<void> {
  writeCompiled('lib/app.js', `${stack}\nnew AppStack(new (require('aws-cdk-lib').App)(), 'AppStack');`);
  expect(await project.run(['lib/app.js'], { CDK_OUTDIR: 'cdk.out' })).toMatchObject({ status: 0 });
}

async function check(handler: string): Promise<string> {
  writeCompiled('lib/tenant.contract.js', findBlock('// lib/tenant.contract.ts'));
  writeCompiled('lib/tenant.handler.js', handler);
  // The README shows only the call, which must be a line of the guide's test.
  writeCompiled('test/tenant.test.js', findBlock(findBlock('checkHandler('), 'docs/test/check.md'));
  const { stdout, stderr } = await project.run(['-e', RUNNER], environment);
  return stderr + stdout;
}

test('the stack creates its tenant, shows the output, rolls an update back, and deletes the tenant', async () => {
  for (const name of ['lib/tenant.contract.ts', 'lib/tenant.handler.ts']) project.write(name, findBlock(`// ${name}`));
  writeCompiled('lib/tenant.contract.js', findBlock('// lib/tenant.contract.ts'));
  await synthesize(findBlock('// lib/app-stack.ts'));
  const variables = Object.entries(environment).filter(([name]) => name !== 'AWS_REGION');
  const options = [
    ...[path.join(project.folder, 'cdk.out'), '--state', path.join(project.folder, 'local.json')],
    ...variables.flatMap(([name, value]) => ['--env', `${name}=${value}`]),
  ];

  // It does not end with a line break.
  project.write('.gitignore', 'node_modules');
  runInProject(`git init --quiet && ${findBlock('.gitignore').split('\n')[0]}`);

  const { stdout } = await runCli(['deploy', ...options]);

  const ignored = runInProject('git ls-files --others --ignored --exclude-standard --directory "local.json*"');
  expect(ignored).toBe('local.json\nlocal.json.code/\n');
  expect(stdout).toContain(findBlock('Outputs:'));
  expect(stdout).not.toContain('warning');
  const owner = { S: expect.stringMatching(/-stack\/AppStack\//) };
  expect([...dynamoDb.items.values()]).toEqual([{ id: { S: 'Acme' }, seats: { N: '10' }, owner }]);

  await synthesize(findBlock('// lib/app-stack.ts').replace('seats: 10', 'seats: 20'));
  const rollback = await runCli(['deploy', ...options, '--force-rollback']);

  expect(rollback.stdout).toContain('UPDATE_ROLLBACK_COMPLETE');
  expect([...dynamoDb.items.values()]).toMatchObject([{ id: { S: 'Acme' }, seats: { N: '10' } }]);

  await runCli(['destroy', ...options]);

  expect(dynamoDb.items.size).toBe(0);
});

test.each(['getting-started.md', 'getting-started-python.md'])('%s ignores the state in the same way', (page) => {
  const [command] = findBlock('.gitignore').split('\n');

  expect(findBlock('.gitignore', `docs/start/${page}`).split('\n')).toContain(command);
});

test('the handler passes the check, without a warning', async () => {
  expect(await check(findBlock('// lib/tenant.handler.ts'))).toBe('passed\n');
});

test('without the mark, the check prints the finding that the README shows', async () => {
  const handler = findBlock('// lib/tenant.handler.ts').replace(', owner: { S: owner }', '');

  expect(await check(handler)).toContain(findBlock('GETS A STACK STUCK'));
});
