/** Which handlers get `PropertyTypes` and `OutputNames`, and what that depends on. */
import { Stack } from 'aws-cdk-lib';
import { Annotations, Match } from 'aws-cdk-lib/assertions';
import { OutputType, ProviderHandler, ResourceProvider, TypedCustomResource } from '../../../src';
import { anApp, aProject, removeTemporaryFolders, getResources } from '../support';

afterAll(removeTemporaryFolders);

const PRELUDE = `
  import { defineHandler, defineHandlers } from 'cdk-custom-resource-kit/runtime';
  const properties = { '~standard': { validate: (value) => ({ value }) } };
  const contract = (resourceType) => ({ resourceType, properties, outputs: {}, replaceOn: [] });
  const inPlace = { create() {}, update() {}, delete() {} };
  const replacing = { ...inPlace, update: 'replace' };`;

function synthesize(handler: string, context: Record<string, unknown> = {}): Stack {
  const folder = aProject({ 'key.js': `${PRELUDE}\nexport const handler = ${handler};` });
  const stack = new Stack(anApp({ context }), 'Stack');
  new TypedCustomResource(stack, 'Key', {
    provider: new ResourceProvider(stack, 'Provider', { handler: ProviderHandler.fromEntry(`${folder}/key`) }),
    resourceType: 'Custom::Key',
    properties: { enabled: false },
    outputs: { secret: OutputType.STRING },
  });
  return stack;
}

const listProperties = (stack: Stack): string[] => Object.keys(getResources(stack).Key?.Properties ?? {});
const findStringWarnings = (stack: Stack): unknown[] =>
  Annotations.fromStack(stack)
    .findWarning('/Stack/Provider', Match.stringLikeRegexp('propertiesAreStrings'))
    .map(({ entry }) => entry.data);

const UNTYPED = ['ServiceToken', 'enabled', 'ServiceTimeout'];
const TYPED = ['ServiceToken', 'enabled', 'PropertyTypes', 'OutputNames', 'ServiceTimeout'];

test.each([
  ['has replaceOn and no read', "defineHandler({ ...inPlace, replaceOn: ['name'] })"],
  ["has update: 'replace' and read", 'defineHandler({ ...replacing, read() {} })'],
  ['causes a warning', "(console.warn('defineHandler: it needs read'), defineHandler(inPlace))"],
])('a handler that %s gets the types of its properties', (_, handler) => {
  const stack = synthesize(handler);

  expect([listProperties(stack), findStringWarnings(stack)]).toEqual([TYPED, []]);
});

describe("a resource of a handler with update: 'replace' and no read keeps its properties", () => {
  test('and synthesis warns that the handler receives strings', () => {
    const stack = synthesize('defineHandler(replacing)');

    expect(listProperties(stack)).toEqual(UNTYPED);
    expect(findStringWarnings(stack)).toEqual([
      "The handler has update: 'replace' and no read, so it receives numbers and booleans as strings, and " +
        '"false" is truthy. Add read or a contract to receive them with their types. Adding read updates deployed ' +
        'resources, and erases each output that it does not return. ' +
        '[ack: cdk-custom-resource-kit:propertiesAreStrings]',
    ]);
  });

  test('among handlers whose contracts convert the strings', () => {
    const stack = synthesize(`defineHandlers(
      defineHandler(contract('Custom::Key'), replacing), defineHandler(contract('Custom::User'), inPlace))`);

    expect([listProperties(stack), findStringWarnings(stack)]).toEqual([UNTYPED, []]);
  });

  test.each([
    ['the export wraps the handler', '((inner) => (event) => inner(event))(defineHandler(replacing))'],
    ['no warning is printed', '(globalThis.console = { warn() {} }, defineHandler(replacing))'],
    ['an earlier runtime defined it', "Object.assign(() => 'defineHandler', { kind: { handlers: replacing } })"],
  ])('if %s', (_, handler) => {
    expect(listProperties(synthesize(handler))).toEqual(UNTYPED);
  });

  test('if only its own stack is bundled', () => {
    const selected = synthesize('defineHandler(replacing)', { 'aws:cdk:bundling-stacks': ['Stack'] });

    expect(listProperties(selected)).toEqual(UNTYPED);
  });
});
