/** A handler whose bundle does not load among stubs is loaded again, with a stub for each package. */
import * as fs from 'fs';
import * as path from 'path';
import { Stack } from 'aws-cdk-lib';
import { Template } from 'aws-cdk-lib/assertions';
import { aPackage, bundle, listNotes, listWarnings } from './support';
import {
  DeployTask,
  EntryHandlerOptions,
  Job,
  OutputType,
  ProviderHandler,
  ResourceProvider,
  TypedCustomResource,
} from '../../../src';
import { findReplaceOn } from '../../../src/packaging/node/replace-on';
import { toTriggers } from '../../../src/resource/properties/replacements';
import { aFolder, aProject, aStack, removeTemporaryFolders } from '../support';

afterAll(removeTemporaryFolders);

const PRELUDE = `import { defineHandler } from 'cdk-custom-resource-kit/runtime';
  const [create, update, read, remove] = Array(4).fill(async () => {});
  const methods = { create, update, read, delete: remove };`;

/** Like the AWS SDK, it does not load among stubs. */
const HELPERS = aPackage(
  'helpers',
  {},
  {
    'index.js': `JSON.parse(process.env.SETTINGS ?? '{}');
      module.exports = { wrap: (one) => one, KEYS: ['size'], isImmutable: (name) => name === 'name', isStrict: false };`,
  },
);

const ON_NAME = "export const handler = defineHandler({ ...methods, replaceOn: ['name'] });";
const NOT_CHECKED = /^Synthesis could not check handler\.ts.*\[ack: cdk-custom-resource-kit:handlerNotChecked\]$/;

function load(folder: string, options: EntryHandlerOptions = {}) {
  const provider = bundle(folder, options);
  const notices = toTriggers(findReplaceOn(provider, 'Custom::Key')).map(({ name }) => name);
  return { provider, notices, warnings: listWarnings(provider) };
}

function withHelpers(code: string, files: Record<string, string> = {}, options?: EntryHandlerOptions) {
  const source = `${PRELUDE}\nimport { wrap, KEYS, isImmutable, isStrict } from 'helpers';\nwrap();\n${code}`;
  return load(aFolder({ ...HELPERS, 'handler.ts': source, ...files }), options);
}

const define = (argument: string): string => `export const handler = defineHandler(${argument});`;

describe('the replacement is announced, without a warning', () => {
  const ANNOUNCED = { notices: ['name'], warnings: [] };

  test('if the file creates clients of the AWS SDK and of pg', () => {
    const clients = `import { STS } from '@aws-sdk/client-sts';\nimport pg from 'pg';
      const clients = [new STS(), new pg.Pool({ connectionString: \`\${process.env.URL}\` })];`;

    expect(load(aProject({ 'handler.ts': `${PRELUDE}\n${clients}\n${ON_NAME}` }))).toMatchObject(ANNOUNCED);
  });

  test.each<[string, string, Record<string, string>?, EntryHandlerOptions?]>([
    [
      "it extends a package's class, as Octokit's plugins do, and awaits a package at the top level",
      `import * as all from 'helpers';\nclass Client extends all.Base.plugin(wrap) {}
      const { token } = await new Client().login(import.meta.url);\nif (!token) throw new Error();\n${ON_NAME}`,
    ],
    [
      'a package wraps the methods and the export, and the list is a constant',
      `const NAMES = ['name'];
      export const handler = wrap(defineHandler({ ...wrap(methods), create: wrap(create), update, delete: remove, replaceOn: NAMES }));`,
    ],
    [
      'tsc has compiled its import of a whole package',
      `import { connect } from './compiled.js';\nconnect();\n${ON_NAME}`,
      {
        'compiled.js': `const importStar = (one) => (one.__esModule ? one : { ...one, default: one });
          const all = importStar(require('helpers'));\nexports.connect = () => new all.Pool();`,
      },
    ],
    [
      'it declares __filename and __dirname, as ES modules do, and reads a file beside it',
      `import fs from 'node:fs';\nimport path from 'node:path';\nimport { fileURLToPath } from 'node:url';
      const __filename = fileURLToPath(import.meta.url);\nconst __dirname = path.dirname(__filename);
      fs.readFileSync(path.join(__dirname, 'seed.sql'));\n${ON_NAME}`,
      { 'seed.sql': 'select 1' },
      { files: ['seed.sql'] },
    ],
    [
      'it declares __filename, and awaits at the top level',
      `import { fileURLToPath } from 'node:url';
      const __filename = fileURLToPath(import.meta.url);\nawait wrap(__filename);\n${ON_NAME}`,
      { 'seed.sql': 'select 1' },
      { files: ['seed.sql'] },
    ],
    [
      'the file has a second handler',
      `export const other = defineHandler({ ...methods, replaceOn: ['size'] });\n${ON_NAME}`,
    ],
    [
      'the handler is an instance of a class',
      `class Key { replaceOn = ['name']; async apply() {} async read() {} async delete() {} }\n${define('new Key()')}`,
    ],
    [
      'an old compiled file is beside the source of the list',
      `import { replaceOn } from './names.js';\n${define('{ ...methods, replaceOn }')}`,
      { 'names.ts': "export const replaceOn = ['name'];", 'names.js': "export const replaceOn = ['size'];" },
    ],
    [
      'it reads one of its files',
      `import fs from 'node:fs';\nJSON.parse(fs.readFileSync(\`\${__dirname}/a.json\`, 'utf8'));\n${ON_NAME}`,
      { 'a.json': '{}' },
      { files: ['a.json'] },
    ],
    [
      'a package defines the handler',
      "export { handler } from 'handlers';",
      aPackage('handlers', {}, { 'index.js': `${PRELUDE}\nimport 'helpers';\n${ON_NAME}` }),
    ],
  ])('if %s', (_when, code, files = {}, options = {}) => {
    expect(withHelpers(code, files, options)).toMatchObject(ANNOUNCED);
  });
});

test.each([
  ['needs a delete method', `await 0;\n${define("{ apply: create, replaceOn: ['name'] }")}`],
  ['requires totalTimeout', define('{ ...methods, poll: read }')],
])('a mistake that only the second load finds is a warning: %s', (mistake, code) => {
  const findings = withHelpers(code).warnings.filter((one) => !NOT_CHECKED.test(one));

  expect(findings).toEqual([expect.stringMatching(`${mistake}.*:handler]$`)]);
});

test.each([
  '{ ...methods, replaceOn: ["name"], ...wrap({ replaceOn: KEYS }) }',
  '{ ...methods, replaceOn: [...KEYS] }',
  '{ ...methods, replaceOn: ["name", "size"].filter(isImmutable) }',
  '{ ...methods, update: isStrict ? "replace" : update }',
  'isStrict ? { ...methods, replaceOn: ["name"] } : { ...methods, replaceOn: ["size"] }',
])('what a stub decides is not announced, but reported as not checked: %s', (argument) => {
  expect(withHelpers(define(argument))).toMatchObject({ notices: [], warnings: [expect.stringMatching(NOT_CHECKED)] });
});

test('if a stub chooses between two handlers, neither is announced', () => {
  const code = `const one = defineHandler({ ...methods, replaceOn: ['name'] });
    const other = defineHandler({ ...methods, replaceOn: ['size'] });
    export const handler = isStrict ? one : other;`;

  expect(withHelpers(code).notices).toEqual([]);
});

test.each([
  ['export const handler = isStrict ? one : other;', []],
  ['export { other as handler };', ['size']],
])('of two handlers with the same name, only one that is exported directly is announced: %s', (code, notices) => {
  const renderFile = (name: string): string => `${PRELUDE}\n${define(`{ ...methods, replaceOn: ['${name}'] }`)}`;
  const imports = "import { handler as one } from './one';\nimport { handler as other } from './other';";
  const files = { 'one.ts': renderFile('name'), 'other.ts': renderFile('size') };

  expect(withHelpers(`${imports}\n${code}`, files).notices).toEqual(notices);
});

describe("a resource of a handler with update: 'replace' and no read keeps the properties of 0.3.0", () => {
  const OF_RELEASE = {
    ServiceToken: expect.anything(),
    ServiceTimeout: expect.anything(),
    name: 'bob',
    size: 1,
    PropertyTypes: expect.anything(),
    OutputNames: expect.anything(),
  };

  function synthesize(provider: ResourceProvider): [properties: unknown, metadata: string[]] {
    const resource = { properties: { name: 'bob', size: 1 }, outputs: { key: OutputType.STRING } };
    new TypedCustomResource(Stack.of(provider), 'Key', { provider, resourceType: 'Custom::Key', ...resource });
    const { Metadata = {}, Resources } = Template.fromStack(Stack.of(provider)).toJSON();
    return [Resources.Key.Properties, Object.keys(Metadata)];
  }

  test('and synthesis warns that the handler needs read, not that it receives strings', () => {
    const { provider, warnings } = withHelpers(
      define("{ create: wrap(create), update: 'replace', delete: wrap(remove) }"),
    );

    expect(synthesize(provider)).toEqual([OF_RELEASE, ['Key-is-replaced-if-anything-changes']]);
    expect(warnings).toEqual([
      expect.stringContaining('so it needs read'),
      "The handler has update: 'replace' and no read. Add read before you deploy: a change of its imports can cause " +
        'an Update, which would erase the outputs. (Synthesis loads the code with stubs for its packages, environment ' +
        'variables and network. If those decide this, it may not apply.) [ack: cdk-custom-resource-kit:handler]',
    ]);
  });

  test("if all its methods pass through a package's helper", () => {
    const { provider, warnings } = withHelpers(define("wrap({ create, update: 'replace', delete: remove })"));

    expect([...synthesize(provider), warnings]).toEqual([OF_RELEASE, [], [expect.stringMatching(NOT_CHECKED)]]);
  });
});

describe('if neither load succeeds', () => {
  const SETTINGS = 'JSON.parse(wrap())';

  test('the warning has the cause, and its advice gets the handler checked', () => {
    const failed = withHelpers(`const settings = ${SETTINGS};\n${ON_NAME}`);
    const fixed = withHelpers(define(`{ ...methods, create: async () => ${SETTINGS}, replaceOn: ['name'] }`));

    expect(failed.warnings).toEqual([
      'Synthesis could not check handler.ts, so a mistake in its methods shows only in Lambda, and cdk diff may not ' +
        'announce a replacement. The cause is: Unexpected end of JSON input. Synthesis loads the code with stubs for ' +
        'its packages, environment variables and network. If the code is correct, use those only inside the methods, ' +
        'and call defineHandler at the top level, with a literal object and a literal replaceOn. ' +
        '[ack: cdk-custom-resource-kit:handlerNotChecked]',
    ]);
    expect(fixed).toMatchObject({ notices: ['name'], warnings: [] });
  });

  test.each([
    ['A loop does not end', `for (let page = await wrap(); page.NextToken; ) page = await wrap();\n${ON_NAME}`],
    ['does not finish loading', `await new Promise((resolve) => setTimeout(resolve, 1));\n${ON_NAME}`],
    ['does not call defineHandler', 'export const handler = (...call) => defineHandler(methods)(...call);'],
  ])('the cause may be: %s', (cause, code) => {
    expect(withHelpers(code).warnings).toEqual([expect.stringContaining(cause)]);
  });

  test('an ordinary job causes no warning', () => {
    const folder = aFolder({ 'job.js': `JSON.parse(process.env.SETTINGS);\nexports.handler = async () => {};` });
    const job = Job.fromHandler(ProviderHandler.fromEntry(path.join(folder, 'job.js')));

    expect(new DeployTask(aStack(), 'Task', { job }).node.findAll().flatMap(listWarnings)).toEqual([]);
  });
});

test('the second load can neither read the environment or other files, nor write', () => {
  const folder = aFolder({ 'private.txt': 'private' });
  const code = `import fs from 'node:fs';
    const folder = ${JSON.stringify(folder)};
    const computed = await import(['node', 'fs'].join(':')).catch(() => fs);
    for (const one of [fs, computed, await import('node:fs/promises')]) one.writeFileSync(folder + '/written', '');
    throw new Error(\`[\${process.env.PATH}\${fs.readFileSync(folder + '/private.txt')}\${await fetch('data:,a')}]\`);
    ${ON_NAME}`;

  const { provider } = withHelpers(code, { 'a.json': '{}' }, { files: ['a.json'] });

  expect(listNotes(provider)).toEqual([expect.stringContaining('The cause is: [].')]);
  expect(fs.readdirSync(folder)).toEqual(['private.txt']);
});
