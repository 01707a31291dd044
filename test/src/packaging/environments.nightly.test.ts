/** A handler that reads environment variables while it loads is checked with them set and unset. */
import { MessagePort } from 'worker_threads';
import { Stack } from 'aws-cdk-lib';
import { Template } from 'aws-cdk-lib/assertions';
import { aPackage, bundle, listNotes, listWarnings } from './support';
import { TypedCustomResource } from '../../../src';
import { aFolder, removeTemporaryFolders } from '../support';

afterAll(removeTemporaryFolders);
afterEach(() => jest.restoreAllMocks());

const PRELUDE = `import { defineHandler } from 'cdk-custom-resource-kit/runtime';
  const [create, update, read, remove] = Array(4).fill(async () => {});
  const methods = { create, update, read, delete: remove };
  const replacing = { ...methods, update: 'replace' };`;

const PACKAGES = {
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

function synthesize(code: string) {
  const provider = bundle(aFolder({ ...PACKAGES, 'handler.ts': `${PRELUDE}\n${code}` }));
  const stack = Stack.of(provider);
  new TypedCustomResource(stack, 'Key', { provider, resourceType: 'Custom::Key', properties: { name: 'a', size: 1 } });
  const { Metadata = {}, Resources } = Template.fromStack(stack).toJSON();
  const notices = Object.keys(Metadata).map((key) => key.replace(/^Key-is-replaced-if-|-changes$/g, ''));
  const notes = listNotes(provider);
  return { notices, warnings: listWarnings(provider), notes, properties: Object.keys(Resources.Key.Properties) };
}

const NOT_CHECKED = { notices: [], warnings: [], notes: [expect.stringMatching(/^Synthesis could not check handler/)] };

test.each([
  "JSON.parse(process.env.TAGS ?? '{}');",
  "JSON.parse(process.env.TAGS || '[]').map(String);",
  "const { TAGS = '{}' } = process.env; JSON.parse(TAGS);",
  "import { env } from 'node:process'; JSON.parse(env.TAGS ?? '{}');",
  "process.env.TAGS ??= '{}'; JSON.parse(process.env.TAGS);",
  "if (!process.env.TABLE) throw new Error('Set TABLE.');",
])('a handler is checked although it parses or requires variables: %s', (code) => {
  expect(synthesize(`${code}\n${ON_NAME}`)).toMatchObject({ notices: ['name'], warnings: [] });
});

test.each([
  `JSON.parse(process.env.CONFIG);\n${ON_NAME}`,
  `if (!['dev', 'prod'].includes(process.env.STAGE)) throw new Error('Invalid stage');\n${ON_NAME}`,
  `if (process.env.DELAY) await new Promise(() => {});\nJSON.parse(process.env.A);\n${ON_NAME}`,
  define("{ ...methods, replaceOn: process.env.KEYS.split(',') }"),
  `import 'sdk';\n${define("{ ...methods, replaceOn: process.env.STAGE === 'prod' ? ['name'] : ['size'] }")}`,
  `import 'sdk';\n${define("process.env.A === 'a' ? { ...methods, replaceOn: ['name'] } : { ...methods, replaceOn: ['size'] }")}`,
])('a handler that needs the value of a variable gets a note, and passes --strict: %s', (code) => {
  expect(synthesize(code)).toMatchObject(NOT_CHECKED);
});

test('a mistake is found behind a default', () => {
  const code = `JSON.parse(process.env.TAGS ?? '{}');\n${define("{ apply: create, replaceOn: ['name'] }")}`;

  expect(synthesize(code).warnings).toContainEqual(expect.stringMatching(/needs a delete method.*:handler]$/));
});

test('the note names a missing method behind a default, and not the stub that hid it', () => {
  const code = `JSON.parse(process.env.TAGS ?? '{}');\n${define('{ create, update }')}`;

  expect(synthesize(code).notes).toEqual([expect.stringContaining('delete must be a function')]);
});

test.each([
  "{ ...JSON.parse(helper.json), ...methods, ...(process.env.A && { replaceOn: ['name'] }) }",
  "{ ...methods, ...(helper.get('A') && { replaceOn: ['name'] }) }",
  "{ ...methods, ...(helper.pass(process.env.A) && { replaceOn: ['name'] }) }",
])('nothing is announced that a variable decides through a package: %s', (argument) => {
  expect(synthesize(`import helper from 'helper'; ${define(argument)}`)).toMatchObject({ notices: [], warnings: [] });
});

describe.each([
  ['first', ''],
  ['second', "import 'sdk';"],
])('the %s load', (_load, imports) => {
  test.each([
    'process.env.A ? replacing : methods',
    "{ ...methods, ...(process.env.A && { replaceOn: ['name'] }) }",
    "{ ...methods, ...(!process.env.A && { replaceOn: ['name'] }) }",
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

  test('announces what holds for the other values, if the code compares a variable with one', () => {
    const argument = "process.env.STAGE === 'prod' ? methods : replacing";

    expect(synthesize(imports + define(argument))).toMatchObject({ notices: ['anything'], warnings: [] });
  });

  test.each([
    ['is not repeated if only the methods and the runtime read variables', '', 1],
    ['is repeated once if the top level reads some', 'const { A, B, C } = process.env; console.log(A, B, C);', 2],
  ])('%s', (_rule, code, count) => {
    const post = jest.spyOn(MessagePort.prototype, 'postMessage');
    const handler = define("{ ...methods, create: async () => process.env.A, replaceOn: ['name'] }");

    synthesize(imports + code + handler);

    const loads = post.mock.calls.filter(([request]) => 'bundle' in request);
    expect(loads).toHaveLength(imports === '' ? count : count + 1);
  });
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
  });

  test('remains if the method is missing without variables, too', () => {
    expect(() => synthesize(`console.log(process.env.A);\n${define('{ create, update }')}`)).toThrow('delete must be');
  });

  test('becomes a warning if the code does not load without variables', () => {
    const code = `if (!process.env.TABLE) throw new Error('Set TABLE.');\n${define('{ delete: remove }')}`;

    expect(synthesize(code).warnings).toEqual([expect.stringMatching(/no apply and no create.*:handler]$/)]);
  });

  test('is dropped if the empty string of the stub selects invalid methods', () => {
    const argument = "`${process.env.MODE ?? 'all'}` ? { ...methods, replaceOn: ['name'] } : { delete: remove }";

    expect(synthesize(define(argument))).toMatchObject({ notices: ['name'], warnings: [] });
  });

  test('is dropped if only the stub causes it', () => {
    const result = synthesize(define("{ ...methods, replaceOn: (process.env.KEYS ?? 'name').split(',') }"));

    expect(result).toMatchObject(NOT_CHECKED);
  });
});
