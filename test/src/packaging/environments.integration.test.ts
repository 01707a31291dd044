/** A handler that reads environment variables while it loads is checked with them set and unset. */
import childProcess from 'child_process';
import { Stack } from 'aws-cdk-lib';
import { Template } from 'aws-cdk-lib/assertions';
import { aPackage, bundle, listWarnings } from './support';
import { ResourceProviderProps, TypedCustomResource } from '../../../src';
import { aFolder, removeTemporaryFolders } from '../support';

afterAll(removeTemporaryFolders);
afterEach(() => jest.restoreAllMocks());

const PRELUDE = `import { defineHandler } from 'cdk-custom-resource-kit/runtime';
  const [create, update, read, remove] = Array(4).fill(async () => {});
  const methods = { create, update, read, delete: remove };
  const replacing = { ...methods, update: 'replace' };`;

const PACKAGES = {
  ...aPackage('logger', {}, { 'index.js': 'globalThis.level = process.env.LOG_LEVEL;' }),
  ...aPackage(
    'helper',
    {},
    { 'index.js': "module.exports = { json: '{}', get: (name) => process.env[name], pass: (one) => one };" },
  ),
  // Like the AWS SDK, it does not load among stubs.
  ...aPackage('sdk', {}, { 'index.js': "throw new Error('No stubs');" }),
};

const define = (argument: string): string => `export const handler = defineHandler(${argument});`;
const ON_NAME = define("{ ...methods, replaceOn: ['name'] }");

function synthesize(code: string, props: Partial<ResourceProviderProps> = {}) {
  const provider = bundle(aFolder({ ...PACKAGES, 'handler.ts': `${PRELUDE}\n${code}` }), {}, props);
  const stack = Stack.of(provider);
  new TypedCustomResource(stack, 'Key', { provider, resourceType: 'Custom::Key', properties: { name: 'a', size: 1 } });
  const { Metadata = {}, Resources } = Template.fromStack(stack).toJSON();
  const notices = Object.keys(Metadata).map((key) => key.replace(/^Key-is-replaced-if-|-changes$/g, ''));
  return { notices, warnings: listWarnings(provider), properties: Object.keys(Resources.Key.Properties) };
}

test.each([
  "JSON.parse(process.env.TAGS ?? '{}');",
  "JSON.parse(process.env.TAGS || '[]').map(String);",
  "const { TAGS = '{}' } = process.env; JSON.parse(TAGS);",
  "import { env } from 'node:process'; JSON.parse(env.TAGS ?? '{}');",
  "process.env.TAGS ??= '{}'; JSON.parse(process.env.TAGS);",
  "if (!['dev', 'prod'].includes(process.env.STAGE)) throw new Error(`Invalid: ${process.env.STAGE}`);",
  'if (process.env.DELAY) await new Promise((resolve) => setTimeout(resolve, 1)); JSON.parse(process.env.A);',
  `const { USERS = '[]', TABLE, ROLE, GROUPS = '[]', QUEUE } = process.env;
  if (!TABLE || !QUEUE) throw new Error('Set TABLE and QUEUE.');
  JSON.parse(USERS).map(String);
  ROLE.split(':')[4].trim();
  JSON.parse(GROUPS).map(String);`,
])('a handler is checked although it parses or requires variables: %s', (code) => {
  expect(synthesize(`${code}\n${ON_NAME}`)).toMatchObject({ notices: ['name'], warnings: [] });
});

test('a mistake is found behind a default', () => {
  const code = `JSON.parse(process.env.TAGS ?? '{}');\n${define("{ apply: create, replaceOn: ['name'] }")}`;

  expect(synthesize(code).warnings).toContainEqual(expect.stringMatching(/needs a delete method.*:handler]$/));
});

test('the warning names a missing method behind a default, and not the stub that hid it', () => {
  const code = `JSON.parse(process.env.TAGS ?? '{}');\n${define('{ create, update }')}`;

  expect(synthesize(code).warnings).toEqual([expect.stringContaining('delete must be a function')]);
});

test.each([
  "{ ...JSON.parse(helper.json), ...methods, ...(process.env.A && { replaceOn: ['name'] }) }",
  "{ ...methods, ...(helper.get('A') && { replaceOn: ['name'] }) }",
  "{ ...methods, ...(helper.pass(process.env.A) && { replaceOn: ['name'] }) }",
])('nothing is announced that a variable decides through a package: %s', (argument) => {
  expect(synthesize(`import helper from 'helper'; ${define(argument)}`)).toMatchObject({ notices: [], warnings: [] });
});

test('a value is tried although the code compares dozens of others before it', () => {
  const others = Array.from({ length: 40 }, (_, index) => `if (globalThis.state === 's${index}') console.log();`);
  const code = ['const { STAGE } = process.env;', ...others, define("STAGE === 'prod' ? methods : replacing")];

  expect(synthesize(code.join('\n')).notices).toEqual([]);
});

describe.each([
  ['first', ''],
  ['second', "import 'sdk';"],
])('the %s load', (_load, imports) => {
  test.each([
    'process.env.A ? replacing : methods',
    "{ ...methods, ...(process.env.A && { replaceOn: ['name'] }) }",
    "{ ...methods, ...(!process.env.A && { replaceOn: ['name'] }) }",
    "process.env.A === 'true' ? methods : replacing",
    "'A' in process.env ? methods : replacing",
    "process.env.A === 'prod' && process.env.B === 'prod' ? methods : replacing",
    "process.env.A?.toLowerCase() === 'yes' && !process.env.B ? methods : replacing",
    'process.env.TABLE.length && (process.env.A || process.env.B) ? replacing : methods',
  ])('announces nothing that a variable decides: %s', (argument) => {
    expect(synthesize(imports + define(argument))).toMatchObject({ notices: [], warnings: [] });
  });

  test.each([
    "{ ...methods, replaceOn: ['name'], ...(process.env.A && { replaceOn: ['name', 'size'] }) }",
    "process.env.A ? replacing : { ...methods, replaceOn: ['name'] }",
  ])('announces what holds either way: %s', (argument) => {
    expect(synthesize(imports + define(argument))).toMatchObject({ notices: ['name'], warnings: [] });
  });

  test('takes a variable of Lambda to be set', () => {
    const argument = "process.env.AWS_LAMBDA_FUNCTION_NAME ? { ...methods, replaceOn: ['name'] } : methods";

    expect(synthesize(imports + define(argument))).toMatchObject({ notices: ['name'], warnings: [] });
  });

  test('is not repeated if only the methods, the runtime and packages read variables', () => {
    const spawnSync = jest.spyOn(childProcess, 'spawnSync');
    const handler = define("{ ...methods, create: async () => process.env.A, replaceOn: ['name'] }");

    synthesize(`${imports} import 'logger'; ${handler}`);

    expect(spawnSync).toHaveBeenCalledTimes(imports === '' ? 1 : 2);
  });
});

test("the provider's environment does not change what is announced", () => {
  const code = `if (!process.env.TABLE) throw new Error('Set TABLE.');
    ${define("{ ...methods, replaceOn: process.env.SIZED ? ['name', 'size'] : ['name'] }")}`;

  const result = synthesize(code, { environment: { TABLE: 'users', SIZED: 'true' } });

  expect(result).toMatchObject({ notices: ['name'], warnings: [] });
});

describe('another environment', () => {
  test('causes no error', () => {
    const code = define("process.env.A ? { ...methods, replaceOn: ['name'] } : { create }");

    expect(synthesize(code)).toMatchObject({ notices: ['name'], warnings: [] });
  });

  test.each([
    ['process.env.A', ['ServiceToken', 'name', 'size', 'ServiceTimeout']],
    ['!process.env.A', expect.arrayContaining(['PropertyTypes'])],
  ])("shapes no resource, if %s selects update: 'replace' without read", (condition, properties) => {
    const code = define(`${condition} ? { ...replacing, read: undefined } : { ...methods, replaceOn: ['name'] }`);

    expect(synthesize(code).properties).toEqual(properties);
  });
});

describe('an error of the first load', () => {
  test('remains if a real value causes it, too', () => {
    expect(() => synthesize(define('{ ...methods, ...(process.env.A && { poll: read }) }'))).toThrow('totalTimeout');
    expect(() => synthesize(define('{ ...methods, replaceOn: process.env.A }'))).toThrow('must be a list');
  });

  test('is dropped if only the stub causes it', () => {
    const result = synthesize(define("{ ...methods, replaceOn: (process.env.KEYS ?? 'name').split(',') }"));

    expect(result).toMatchObject({
      notices: [],
      warnings: [expect.stringContaining('replaceOn or update is computed')],
    });
  });
});
