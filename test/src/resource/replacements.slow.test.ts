/** `cdk diff` prints every entry of the template's `Metadata` section that differs, with its old and new value. */
import { Aspects, CfnParameter, Duration, NestedStack, Stack, Tags } from 'aws-cdk-lib';
import { Template } from 'aws-cdk-lib/assertions';
import * as s3 from 'aws-cdk-lib/aws-s3';
import { CfnInclude } from 'aws-cdk-lib/cloudformation-include';
import { PhysicalResourceId } from 'aws-cdk-lib/custom-resources';
import * as z from 'zod';
import { AwsCall, BucketFolder, BucketObject, ObjectSource, ProviderHandler, TypedCustomResource } from '../../../src';
import { defineResource } from '../../../src/contract';
import { findCfnResource } from '../../../src/resource/typed-custom-resource';
import { defineConstruct, PropsOf } from '../../../src/typed';
import { aFolder, anApp, aProject, aProvider, aStack, removeTemporaryFolders } from '../support';

afterAll(removeTemporaryFolders);

const schema = z.object({
  name: z.string(),
  engine: z.string().default('postgres'),
  zones: z.record(z.string(), z.unknown()).optional(),
  size: z.int().optional(),
});
const Database = defineConstruct(
  defineResource({ resourceType: 'Custom::Database', properties: schema, replaceOn: ['name', 'engine', 'zones'] }),
);
type Props = Partial<PropsOf<z.input<typeof schema>>>;

const readEntries = (stack: Stack): Record<string, string> => Template.fromStack(stack).toJSON().Metadata ?? {};

function declare(props: Props | ((stack: Stack) => Props), stack = aStack()): Record<string, string> {
  const given = typeof props === 'function' ? props(stack) : props;
  new Database(stack, 'Db', { name: 'orders', ...given, provider: given.provider ?? aProvider(stack) });
  return readEntries(stack);
}

const NAME = 'Db-is-replaced-if-name-changes';
const HASH = expect.stringMatching(/^\(hash [0-9a-f]{8}\)$/);

test('the entries join the metadata of an included template', () => {
  const stack = new NestedStack(aStack(), 'Nested');
  const template = { Metadata: { Owner: 'shop' }, Resources: { Queue: { Type: 'AWS::SQS::Queue' } } };
  new CfnInclude(stack, 'Old', { templateFile: `${aFolder({ 'old.json': JSON.stringify(template) })}/old.json` });

  expect(declare({}, stack)).toMatchObject({ Owner: 'shop', [NAME]: 'orders' });
});

describe('a contract', () => {
  test('has an entry for each replaceOn property', () => {
    expect(declare({ zones: { a: 1 } })).toEqual({
      [NAME]: 'orders',
      'Db-is-replaced-if-engine-changes': '(default)',
      'Db-is-replaced-if-zones-changes': HASH,
    });
  });

  test.each<[string, Props, Props]>([
    ['another property changes', { size: 1 }, { size: 2 }],
    ['a property is set to its default', {}, { engine: 'postgres' }],
    ['members change their order', { zones: { a: 1, b: 2 } }, { zones: { b: 2, a: 1 } }],
    ['a number becomes a string', { zones: { a: 1 } }, { zones: { a: '1' } }],
  ])('shows no replacement if %s', (_, before, after) => {
    expect(declare(after)).toEqual(declare(before));
  });

  test.each<[string, Props, Props]>([
    ['a default is overridden', {}, { engine: 'mysql' }],
    ['a nested value changes', { zones: { a: 1 } }, { zones: { a: 2 } }],
  ])('shows a replacement if %s', (_, before, after) => {
    expect(declare(after)).not.toEqual(declare(before));
  });

  test.each<[string, (stack: Stack) => string]>([
    ['a NoEcho parameter', (stack) => new CfnParameter(stack, 'Name', { noEcho: true }).valueAsString],
    ['an import', (stack) => new s3.Bucket(new Stack(stack.node.root, 'Other'), 'Bucket').bucketName],
    ['a dynamic reference', () => '{{resolve:ssm:name}}'],
    ['a string that GetTemplate would mangle', () => 'bücher'],
    ['a long string', () => 'x'.repeat(65)],
  ])('%s is hashed', (_, createName) => {
    expect(declare((stack) => ({ name: createName(stack) }))[NAME]).toEqual(HASH);
  });

  test('an entry follows overrides of the logical ID and the property, and leaves the resource alone', () => {
    const stack = aStack();
    const database = new Database(stack, 'Renamed', { provider: aProvider(stack), name: 'orders' });
    const resource = findCfnResource(database);
    resource.overrideLogicalId('Db');
    resource.addPropertyOverride('name', 'sales');

    expect(readEntries(stack)[NAME]).toBe('sales');
    expect(Template.fromStack(stack).toJSON().Resources.Db.Metadata).toBeUndefined();
  });

  test("the app's own metadata stays, also in a nested stack", () => {
    const stack = new NestedStack(new Stack(anApp(), 'Parent'), 'Nested');
    new Database(stack, 'Db', { provider: aProvider(stack), name: 'orders' });
    const own = { Owner: 'sales' };
    stack.templateOptions.metadata = own;

    expect(readEntries(stack)).toMatchObject({ Owner: 'sales', [NAME]: 'orders' });
    expect(own).toEqual({ Owner: 'sales' });
  });

  test('a resource that an aspect creates has entries', () => {
    const stack = aStack();
    const provider = aProvider(stack);
    const create = () => Tags.of(new Database(stack, 'Db', { provider, name: 'orders' })).add('team', 'sales');
    Aspects.of(stack).add({ visit: (node) => (node === stack ? create() : undefined) }, { priority: 200 });

    expect(readEntries(stack)[NAME]).toBe('orders');
  });
});

describe('a bundled handler', () => {
  const PRELUDE = `
    import { defineHandler, defineHandlers, defineNamedHandler } from 'cdk-custom-resource-kit/runtime';
    const properties = { '~standard': { validate: (value) => ({ value }) } };
    const contract = (resourceType, replaceOn) => ({ resourceType, properties, outputs: {}, replaceOn });
    const methods = { create() {}, update() {}, delete() {}, read() {} };
    const on = (name) => defineHandler({ ...methods, replaceOn: [name] });
    const wrap = (...all) => (...args) => all[0](...args);`;

  function bundle(handler: string, stack: Stack) {
    const folder = aProject({ 'db.js': `${PRELUDE}\nexport const handler = ${handler};` });
    return aProvider(stack, { handler: ProviderHandler.fromEntry(`${folder}/db`) });
  }

  test.each([
    ['has replaceOn, beside an unused one', "(on('size'), on('name'))", { [NAME]: 'orders' }],
    ['is wrapped', "wrap(on('name'))", { [NAME]: 'orders' }],
    ['is one of two behind a wrapper', "wrap(on('name'), on('size'))", {}],
    ['updates in place', 'defineHandler(methods)', {}],
    [
      'is named',
      "defineNamedHandler({ replaceOn: ['name'], find() {}, apply() {}, delete() {} })",
      { [NAME]: 'orders' },
    ],
    [
      'is one of several types',
      `defineHandlers(defineHandler(contract('Custom::Other', ['size']), methods),
        defineHandler(contract('Custom::Database', ['name']), methods))`,
      { [NAME]: 'orders' },
    ],
  ])('that %s', (_, handler, entries) => {
    const stack = aStack();
    const properties = { name: 'orders', size: 1 };
    new TypedCustomResource(stack, 'Db', {
      provider: bundle(handler, stack),
      resourceType: 'Custom::Database',
      properties,
    });

    expect(readEntries(stack)).toEqual(entries);
  });

  test("with update: 'replace' has one entry for all of the author's properties", () => {
    const stack = aStack();
    const provider = bundle("defineHandler({ ...methods, update: 'replace' })", stack);
    new Database(stack, 'Same', { provider, name: 'orders', engine: 'postgres', serviceTimeout: Duration.hours(1) });
    new Database(stack, 'Larger', { provider, name: 'orders', size: 2 });

    const entries = declare({ provider }, stack);

    const [db, same, larger] = ['Db', 'Same', 'Larger'].map((id) => entries[`${id}-is-replaced-if-anything-changes`]);
    expect([Object.keys(entries).length, db, same]).toEqual([3, HASH, db]);
    expect(larger).not.toBe(db);
  });
});

test('the ready-made resources have entries', () => {
  const stack = aStack();
  const bucket = s3.Bucket.fromBucketName(stack, 'Bucket', 'site');
  new BucketObject(stack, 'Object', { bucket, key: 'config.json', source: ObjectSource.string('{}') });
  new BucketFolder(stack, 'Folder', { bucket, prefix: 'web/', path: aFolder({ 'index.html': '' }) });
  const call = (action: string) => ({ service: 'SSM', action, parameters: { Name: 'a' } });
  const put = { ...call('putParameter'), parameters: { Name: 'a', Value: 'x' } };
  const withId = { ...put, physicalResourceId: PhysicalResourceId.of('id') };
  const common = { resources: ['*'], onDelete: call('deleteParameter') };
  new AwsCall(stack, 'Declared', { ...common, onCreate: withId, identity: ['a', 'b'] });
  new AwsCall(stack, 'Fixed', { ...common, onCreate: withId });
  new AwsCall(stack, 'Rerun', { resources: ['*'], onUpdate: withId });

  const entries = Object.entries(readEntries(stack)).map(([key, value]) => [key.replace(/[0-9A-F]{8}/, ''), value]);

  expect(Object.fromEntries(entries)).toEqual({
    'Object-is-replaced-if-bucketName-changes': 'site',
    'Object-is-replaced-if-key-changes': 'config.json',
    'Folder-is-replaced-if-bucketName-changes': 'site',
    'Folder-is-replaced-if-prefix-changes': 'web/',
    'Declared-is-replaced-if-identity-0-changes': 'a',
    'Declared-is-replaced-if-identity-1-changes': 'b',
    'Fixed-may-be-replaced-if-physicalResourceId-changes': 'id',
  });
});
