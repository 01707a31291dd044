/**
 * The compiled package loads its modules at their first use (scripts/build/defer-imports.ts). Other tests run the
 * source.
 */
import { execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import * as path from 'node:path';
import type * as Cdk from 'aws-cdk-lib';
import { buildSync } from 'esbuild';
import * as ts from 'typescript';
import type * as Kit from '../../../src';

const ROOT = path.join(__dirname, '../../..');
const LIB = path.join(ROOT, 'lib');

const DEFERRAL = /^let (\w+) = .* : new Proxy/gm;

let project = '';

beforeAll(() => {
  project = mkdtempSync(path.join(tmpdir(), 'deferred-imports-'));
  const link = (name: string, target: string): void => symlinkSync(target, path.join(project, 'node_modules', name));
  mkdirSync(path.join(project, 'node_modules'));
  link('cdk-custom-resource-kit', ROOT);
  for (const name of ['aws-cdk-lib', 'constructs']) link(name, path.join(ROOT, 'node_modules', name));
});

afterAll(() => rmSync(project, { recursive: true, force: true }));

/** Runs a program of the project, which prints JSON. */
function run(name: string, source?: string): unknown {
  if (source !== undefined) writeFileSync(path.join(project, name), source);
  const env = { ...process.env, CDK_VALIDATION: 'false', JEST_WORKER_ID: undefined };
  return JSON.parse(execFileSync(process.execPath, [name], { cwd: project, env, encoding: 'utf8' }));
}

const LIST_LOADED = `Object.keys(require.cache).filter((file) => !file.includes('/node_modules/aws-cdk-lib/'))`;

const APP = `
  import { App, Stack } from 'aws-cdk-lib';
  import { ResourceProvider, TypedCustomResource } from 'cdk-custom-resource-kit';
  const app = new App({ outdir: 'cdk.out' });
  const stack = new Stack(app, 'Shop');
  const provider = ResourceProvider.fromResourceProviderAttributes(stack, 'Users', { serviceToken: 'arn:aws:lambda:us-east-1:111111111111:function:users' });
  new TypedCustomResource(stack, 'User', { provider, resourceType: 'Custom::User', properties: { age: 3 } });
  console.log(JSON.stringify(app.synth().getStackByName('Shop').template.Resources));`;

const RESOURCES = { User: { Type: 'Custom::User', Properties: { age: 3, PropertyTypes: '{"age":0}' } } };

test('require loads only the index', () => {
  const loaded = run('require.cjs', `require('cdk-custom-resource-kit'); console.log(JSON.stringify(${LIST_LOADED}));`);

  expect(loaded).toEqual([expect.stringMatching(/require[.]cjs$/), path.join(LIB, 'index.js')]);
});

test('a named import in an ECMAScript module loads no packager and no bundled library', () => {
  const loaded = run(
    'import.mjs',
    `import { createRequire } from 'node:module';
     import { AwsCall } from 'cdk-custom-resource-kit';
     const require = createRequire(import.meta.url);
     console.log(JSON.stringify(${LIST_LOADED}));`,
  );

  expect(loaded).toContain(path.join(LIB, 'aws-call/aws-call.js'));
  expect(loaded).not.toContainEqual(expect.stringMatching(/[/]packaging[/]\w+[/]|[/]assets[/]|[.]json$/));
});

test('an app synthesizes as an ECMAScript module, and after esbuild has bundled it with this package', () => {
  const stdin = { contents: APP, resolveDir: project };
  const outfile = path.join(project, 'bundled.cjs');
  buildSync({ stdin, outfile, bundle: true, minify: true, platform: 'node', external: ['aws-cdk-lib', 'constructs'] });

  expect(run('app.mjs', APP)).toMatchObject(RESOURCES);
  expect(run('bundled.cjs')).toMatchObject(RESOURCES);
});

test('Jest mocks every export, or spreads the actual ones', () => {
  const actual = jest.requireActual<typeof Kit>(LIB);

  const mocked = jest.createMockFromModule<typeof Kit>(LIB);

  expect(Object.keys(mocked)).toEqual(expect.arrayContaining(Object.keys(actual)));
  expect(jest.isMockFunction(mocked.ProviderHandler.fromEntry)).toBe(true);
  expect(Object.values({ ...actual })).not.toContain(undefined);
});

test('after jest.resetModules, the classes that a test has imported still share their state', () => {
  const { App, Stack } = jest.requireActual<typeof Cdk>('aws-cdk-lib');
  const kit = jest.requireActual<typeof Kit>(LIB);
  const stack = new Stack(new App({ outdir: path.join(project, 'reset.out') }), 'Shop');
  kit.ResourceProvider.configureSharedFunctions(stack, { memorySize: 777 });

  jest.resetModules();
  const onCreate = { service: 'SQS', action: 'listQueues' };
  new kit.AwsCall(stack, 'Call', { identity: [], onCreate, resources: ['*'] });

  expect(stack.node.findAll().map((construct) => Reflect.get(construct, 'memorySize'))).toContain(777);
});

test('each deferred import is a statement of its module, which reads it only by member', () => {
  const files = readdirSync(LIB, { recursive: true, encoding: 'utf8' }).filter((name) => name.endsWith('.js'));

  expect(readFileSync(path.join(LIB, 'index.js'), 'utf8')).toMatch(DEFERRAL);
  expect(files.flatMap(findMisuses)).toEqual([]);
});

/** A proxy that is passed whole would seem to be empty, and a rewritten string would change the code of a function. */
function findMisuses(file: string): string[] {
  const code = readFileSync(path.join(LIB, file), 'utf8');
  const deferred = [...code.matchAll(DEFERRAL)];
  const source = ts.createSourceFile(file, code, ts.ScriptTarget.Latest, true);
  const starts = source.statements.map((statement) => statement.getStart());
  const misuses = deferred.filter(({ index }) => !starts.includes(index)).map(([line]) => `${file}: ${line}`);
  const visit = (node: ts.Node): void => {
    const isImport = ts.isIdentifier(node) && deferred.some(([, name]) => name === node.text);
    if (isImport && isWholeValue(node)) misuses.push(`${file}: ${node.parent.getText()}`);
    ts.forEachChild(node, visit);
  };
  const isDeferral = (statement: ts.Node): boolean => deferred.some(({ index }) => index === statement.getStart());
  source.statements.filter((statement) => !isDeferral(statement)).forEach(visit);
  return misuses;
}

function isWholeValue(node: ts.Node): boolean {
  const { parent } = node;
  const isKey = Reflect.get(parent, 'name') === node || Reflect.get(parent, 'propertyName') === node;
  return ts.isShorthandPropertyAssignment(parent) || !(isKey || ts.isPropertyAccessExpression(parent));
}
