/** The README's handler, stack and check run as printed, and its report is the real one. */
import { readFileSync } from 'node:fs';
import * as path from 'node:path';
import { transformSync } from 'esbuild';
import { parseCodeBlocks, wrapInFixture } from './code-blocks';
import { UserProject } from './user-project';
import { DynamoDb } from '../fakes/dynamodb';
import { runCli } from '../local/cli/support/run-cli';

const ROOT = path.join(__dirname, '..', '..');
const BLOCKS = parseCodeBlocks(readFileSync(path.join(ROOT, 'README.md'), 'utf8'));
const FIXTURE = readFileSync(path.join(ROOT, 'rosetta', 'default.ts-fixture'), 'utf8');

/** Runs the sample test without a test runner, and prints its failure. */
const RUNNER = `
  globalThis.test = (_name, body) => body().then(() => console.log('passed'), (error) => console.log(error.message));
  require('./test/setting.test.js');`;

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

function findBlock(words: string): string {
  const block = BLOCKS.find(({ code }) => code.includes(words));
  if (block === undefined) throw new Error(`README.md has no code block with "${words}".`);
  return block.code;
}

function writeCompiled(name: string, code: string): void {
  project.write(name, transformSync(code, { loader: 'ts', format: 'cjs' }).code);
}

async function check(handler: string): Promise<string> {
  writeCompiled('lib/setting.handler.js', handler);
  writeCompiled('test/setting.test.js', findBlock('// test/setting.test.ts'));
  return (await project.run(['-e', RUNNER], environment)).stdout;
}

test('the stack writes its setting', async () => {
  project.write('lib/setting.handler.ts', findBlock('// lib/setting.handler.ts'));
  const stack = wrapInFixture(FIXTURE, findBlock('new ResourceProvider'));
  writeCompiled('app.js', `${stack}\nnew ExampleStack(new (require('aws-cdk-lib').App)(), 'AppStack');`);
  expect(await project.run(['app.js'], { CDK_OUTDIR: 'cdk.out' })).toMatchObject({ status: 0 });

  const variables = Object.entries(environment).filter(([name]) => name !== 'AWS_REGION');
  const options = variables.flatMap(([name, value]) => ['--env', `${name}=${value}`]);
  const { stdout } = await runCli(['deploy', path.join(project.folder, 'cdk.out'), ...options]);

  expect(stdout).toContain('AppStack: CREATE_COMPLETE');
  expect([...dynamoDb.items.values()]).toEqual([{ id: { S: 'theme' }, value: { S: 'dark' } }]);
});

test('the handler passes the check', async () => {
  expect(await check(findBlock('// lib/setting.handler.ts'))).toMatch(/^passed$/m);
});

// The items are not cleared in between, because a reader's emulator also keeps what the passing check has written.
test('with the delete method, the check prints the report that the README shows', async () => {
  const handler = findBlock('// lib/setting.handler.ts').replace(/\}\);\n$/, `${findBlock('  delete: (')}});`);
  const hideIds = (text: string): string => text.replace(/Resource-[0-9a-f]{16}/g, 'Resource-ID');

  const report = hideIds(await check(handler));

  for (const part of findBlock('The handler breaks').split('…\n')) expect(report).toContain(hideIds(part));
});
