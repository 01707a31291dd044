/** Whether a Node.js handler's resource gets marks for its secret properties, or an error instead. */
import * as path from 'node:path';
import { CfnOutput, CfnParameter, Stack } from 'aws-cdk-lib';
import { CfnAccessKey } from 'aws-cdk-lib/aws-iam';
import { LocalCloudFormation, succeeded } from '../../../local';
import * as kit from '../../../src';
import { acknowledge } from '../../support/acknowledge';
import { listWarnings } from '../packaging/support';
import { aHandler, anApp, aProject, removeTemporaryFolders, temporaryFolder, theOne } from '../support';

afterAll(removeTemporaryFolders);

/** Which load reaches `defineHandler` after these lines. */
const TOPS = {
  first: '',
  second: "import { STS } from '@aws-sdk/client-sts'; globalThis.sts = new STS();",
  none: 'globalThis.settings = JSON.parse(process.env.SETTINGS);',
};

const REPEATS = 'apply() {}';
const REPLACES = "create() {}, update: 'replace', delete() {}";
const REPLACES_AND_READS = `${REPLACES}, read() {}`;

function fromSource(source: string): kit.ProviderHandler {
  const code = `import { defineHandler } from 'cdk-custom-resource-kit/runtime';\n${source}`;
  return kit.ProviderHandler.fromEntry(path.join(aProject({ 'main.js': code }), 'main.js'));
}

const fromMethods = (load: keyof typeof TOPS, methods: string): kit.ProviderHandler =>
  fromSource(`${TOPS[load]}\nexport const handler = defineHandler({ ${methods} });`);

type Props = Partial<kit.TypedCustomResourceProps>;

/** Returns `marked`, `unmarked`, or the ID of the resource's error, but `lacksRead` for one that advises a `read`. */
function judge(handler: kit.ProviderHandler, getProps = (_: Stack): Props => ({}), context = {}): string {
  const stack = new Stack(anApp({ context }), 'Shop');
  acknowledge(stack, 'mayTakeOver');
  const resource = new kit.TypedCustomResource(stack, 'User', {
    provider: new kit.ResourceProvider(stack, 'Provider', { handler }),
    resourceType: 'Custom::User',
    properties: { login: { key: new CfnAccessKey(stack, 'Key', { userName: 'bob' }).attrSecretAccessKey } },
    outputs: { arn: kit.OutputType.STRING },
    ...getProps(stack),
  });

  const isMarked = theOne(stack, 'Custom::User')[1].PropertyTypes === '{"login":{"key":"secret"}}';
  const ids = listWarnings(resource).map((warning) =>
    /Add a read.*:unmaskedProperty\]$/.test(warning)
      ? 'lacksRead'
      : /^properties\.login contains a secret.*:(\w+)\]$/.exec(warning)?.[1],
  );
  return [...(isMarked ? ['marked'] : []), ...ids].join() || 'unmarked';
}

test.each<[keyof typeof TOPS, string, string]>([
  ['first', REPEATS, 'marked'],
  ['second', REPEATS, 'marked'],
  ['none', REPEATS, 'marked'],
  ['first', REPLACES_AND_READS, 'marked'],
  ['second', REPLACES_AND_READS, 'marked'],
  ['none', REPLACES_AND_READS, 'lacksRead'],
  ['first', REPLACES, 'lacksRead'],
  ['second', REPLACES, 'lacksRead'],
  ['none', REPLACES, 'lacksRead'],
])('with outputs, the load %s and { %s }: %s', (load, methods, expected) => {
  expect(judge(fromMethods(load, methods))).toBe(expected);
});

test.each<[keyof typeof TOPS, string]>([
  // Its resources have no `PropertyTypes` at all.
  ['first', 'lacksRead'],
  ['second', 'marked'],
  ['none', 'marked'],
])('without outputs, a handler that always replaces, and the load %s: %s', (load, expected) => {
  expect(judge(fromMethods(load, REPLACES), () => ({ outputs: undefined }))).toBe(expected);
});

test.each([
  [
    'a load stops between two handlers',
    `${TOPS.second} const one = defineHandler({ ${REPEATS} }); ${TOPS.none} const other = defineHandler({ ${REPLACES} });
    export const handler = (event, context) => (event.ResourceType === 'Custom::User' ? other : one)(event, context);`,
  ],
  [
    'a load stops after another one that has a read',
    `${TOPS.second} const one = defineHandler({ ${REPLACES_AND_READS} }); ${TOPS.none}
    const other = defineHandler({ ${REPLACES} });
    export const handler = (event, context) => (event.ResourceType === 'Custom::User' ? other : one)(event, context);`,
  ],
  [
    'a request defines the second handler',
    `${TOPS.second} const one = defineHandler({ ${REPEATS} });
    export const handler = (event, context) => (event.Other ? defineHandler({ ${REPLACES} }) : one)(event, context);`,
  ],
  [
    'a constant has it',
    `${TOPS.none} const update = 'replace'; export const handler = defineHandler({ create() {}, update, delete() {} });`,
  ],
  [
    'a class has the methods',
    `${TOPS.none} class Key { update = 'replace'; create() {} delete() {} }
    export const handler = defineHandler(new Key());`,
  ],
])("an update: 'replace' that no load has reached counts if %s", (_, source) => {
  expect(judge(fromSource(source))).toBe('lacksRead');
});

test.each([
  [REPLACES, 'lacksRead'],
  [REPEATS, 'marked'],
])('with { %s } from a package in nodeModules: %s', (methods, expected) => {
  const project = aProject({
    'app/node_modules/methods/package.json': '{ "name": "methods", "version": "1.0.0" }',
    'app/node_modules/methods/index.js': `exports.methods = { ${methods} };`,
    'app/main.js': `import { defineHandler } from 'cdk-custom-resource-kit/runtime'; import { methods } from 'methods';
      ${TOPS.second} export const handler = defineHandler({ ...methods });`,
  });
  const handler = kit.ProviderHandler.fromEntry(path.join(project, 'app/main.js'), { nodeModules: ['methods'] });

  expect(judge(handler)).toBe(expected);
});

test('two variables that the minifier gives one name are no constant', () => {
  const source = `${TOPS.second}
    const toPatch = (path, op = 'replace') => ({ op, path }), toQuery = (where, update) => ({ where, update });
    export const handler = defineHandler({ apply({ properties }) { console.log(toPatch('/a'), toQuery(1, properties)); } });`;

  expect(judge(fromSource(source))).toBe('marked');
});

test('the two words do not count in a list or a choice, as glob and clients of MongoDB have them', () => {
  const methods = "apply({ properties }) { console.log(properties.a ? 'update' : 'replace', ['update', 'replace']); }";

  expect(judge(fromMethods('none', methods))).toBe('marked');
});

test('prebuilt code, and an entry without the runtime, get an error of their own', () => {
  const plain = path.join(aProject({ 'main.js': 'export const handler = async () => {};' }), 'main.js');

  expect(judge(aHandler())).toBe('unmaskedProperty');
  expect(judge(kit.ProviderHandler.fromEntry(plain))).toBe('unmaskedProperty');
});

test("so does a stack that keeps the first version's template", () => {
  const context = { 'cdk-custom-resource-kit:firstDeployedWith': '6b3743b' };

  expect(judge(fromMethods('first', REPEATS), undefined, context)).toBe('unmaskedProperty');
});

test.each<[string, (stack: Stack) => Props]>([
  ["a secret's name", () => ({ properties: { login: { key: 'shop/key' } } })],
  [
    'an imported provider',
    (stack) => {
      const serviceToken = 'arn:aws:lambda:eu-west-1:111122223333:function:provider';
      return { provider: kit.ResourceProvider.fromResourceProviderAttributes(stack, 'Imported', { serviceToken }) };
    },
  ],
])('%s is no error', (_, getProps) => {
  expect(judge(aHandler(), getProps)).toBe('unmarked');
});

test('a stack that is not selected, and so not bundled, gets no error', () => {
  expect(judge(fromMethods('second', REPEATS), undefined, { 'aws:cdk:bundling-stacks': [] })).toBe('unmarked');
});

describe("a deployed handler with update: 'replace' and no read", () => {
  function synthesize(methods: string, isAcknowledged: boolean) {
    const app = anApp({ outdir: temporaryFolder() });
    const stack = new Stack(app, 'Shop');
    acknowledge(stack, 'mayTakeOver');
    if (isAcknowledged) acknowledge(stack, 'handler', 'unmaskedProperty');

    const create = `create({ properties, mask }) {
      if (properties.fails === 'after mask') mask(properties.password);
      if (properties.fails) throw new Error(properties.password + ' is invalid');
      return { physicalResourceId: 'key-1', outputs: { arn: 'arn:key-1' } };
    }`;
    const handler = fromMethods('second', `${create}, update: 'replace', delete() {}, ${methods}`);
    const password = new CfnParameter(stack, 'Password', { noEcho: true, default: 'walnut' }).valueAsString;
    const key = new kit.TypedCustomResource(stack, 'Key', {
      provider: new kit.ResourceProvider(stack, 'Provider', { handler }),
      resourceType: 'Custom::Key',
      properties: { password, fails: new CfnParameter(stack, 'Fails', { default: '' }).valueAsString },
      outputs: { arn: kit.OutputType.STRING },
    });
    new CfnOutput(stack, 'Arn', { value: key.getAttString('arn') });
    return app.synth();
  }

  test('hides its secret with mask, or with the advised read, which keeps its outputs', async () => {
    const cloud = new LocalCloudFormation(synthesize('', true), { pauseScale: 0.02 });
    const fail = async (Fails: string) => (await cloud.deploy('Shop', { parameters: { Fails } })).reason;

    try {
      const { outputs } = succeeded(await cloud.deploy());
      expect(await fail('after mask')).toContain('*** is invalid');

      const read =
        "read: ({ physicalResourceId: id }) => id === 'key-1' ? { outputs: { arn: 'arn:' + id } } : undefined";
      const assembly = synthesize(read, false);
      expect(succeeded(await cloud.deploy('Shop', { assembly, parameters: { Fails: '' } })).outputs).toEqual(outputs);
      expect(await fail('at once')).toContain('*** is invalid');
    } finally {
      await cloud.close();
    }
  });
});
