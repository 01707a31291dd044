/** Synthesis warns of a resource that its provider's code could not delete. */
import { Duration, Stack } from 'aws-cdk-lib';
import { TypedCustomResource, type ResourceProviderProps } from '../../../src';
import { bundle, listWarnings } from '../packaging/support';
import { aFolder, removeTemporaryFolders } from '../support';

afterAll(removeTemporaryFolders);

describe.each([
  ['the whole bundle', ''],
  ["only the author's code", 'await 0;'],
])('if synthesis loads %s', (_load, prefix) => {
  function findWarnings(exported: string, type: string, props: Partial<ResourceProviderProps> = {}): string[] {
    const code = `
      import { defineResource } from 'cdk-custom-resource-kit/contract';
      import { defineHandler, defineHandlers } from 'cdk-custom-resource-kit/runtime';
      ${prefix}
      const properties = { '~standard': { version: 1, vendor: 'test', validate: (value) => ({ value }) } };
      const user = defineHandler(defineResource({ resourceType: 'Custom::User', properties }), { apply() {} });
      const index = defineHandler(defineResource({ resourceType: 'Custom::Index', properties }), { apply() {}, poll() {} });
      export const handler = ${exported};`;
    const provider = bundle(aFolder({ 'handler.ts': code }), {}, props);
    return listWarnings(
      new TypedCustomResource(Stack.of(provider), 'It', { provider, resourceType: `Custom::${type}` }),
    );
  }

  test('a combined handler with poll gives a warning until the provider has a totalTimeout', () => {
    expect(findWarnings('defineHandlers(user, index)', 'Index')).toEqual([
      expect.stringContaining(
        'In Stack/Provider, the handler of Custom::Index has a poll method, which requires totalTimeout',
      ),
    ]);
    expect(findWarnings('defineHandlers(user, index)', 'Index', { totalTimeout: Duration.hours(1) })).toEqual([]);
  });

  test.each([
    'defineHandlers(user)',
    "defineHandler(defineResource({ resourceType: 'Custom::User', properties }), { apply() {} })",
  ])('a type that the export does not serve gives a warning: %s', (exported) => {
    expect(findWarnings(exported, 'Index')).toEqual([
      expect.stringContaining('serves Custom::User, but not Custom::Index'),
    ]);
  });

  test.each([
    ["another type's poll", 'defineHandlers(user, index)', 'User'],
    ['a handler without a contract', 'defineHandler({ apply() {} })', 'Other'],
    ['a wrapper', '((inner) => (...call) => inner(...call))(defineHandlers(user, index))', 'Index'],
    ['a handler that a variable enables', 'defineHandlers(index, ...(process.env.USERS ? [user] : []))', 'User'],
  ])('%s gives none', (_case, exported, type) => {
    expect(findWarnings(exported, type)).toEqual([]);
  });
});
