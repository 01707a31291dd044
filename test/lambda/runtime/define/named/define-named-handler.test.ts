/** Which definitions `defineNamedHandler` accepts. */
import * as z from 'zod';
import { defineHandlers, defineNamedHandler, type Found, type NamedRequest } from '../../../../../lambda/runtime';
import { LocalResource } from '../../../../../local';
import { defineResource } from '../../../../../src/contract';

const properties = z.object({ name: z.string(), region: z.string().default('east') });
const user = defineResource({
  resourceType: 'Custom::User',
  properties,
  outputs: { password: 'string' },
  secretOutputs: ['password'],
  replaceOn: ['region', 'name'],
});
const METHODS = { find: () => undefined, apply: () => {}, delete: () => {} };
const NAMED = { ...METHODS, replaceOn: ['name'] };

test.each<[string, unknown[]]>([
  ['The methods must be passed as an object, but got undefined.', [user]],
  ['The first argument must be a contract.', [{}, METHODS]],
  ['find must be a function, but got undefined.', [{ ...NAMED, find: undefined }]],
  ['delete must be a function, but got undefined.', [{ ...NAMED, delete: undefined }]],
  ['deleteUnknown must be a function or "delete"', [{ ...NAMED, deleteUnknown: true }]],
  ['Remove update and read.', [{ ...NAMED, update() {}, read() {} }]],
  ['Remove recreateIfMissing.', [{ ...NAMED, recreateIfMissing: true }]],
  ['Remove deleteUnknown. With hasMark: false', [{ ...NAMED, hasMark: false, deleteUnknown: 'delete' }]],
  ['hasMark must be a boolean, but got string.', [{ ...NAMED, hasMark: 'false' }]],
  ['replaceOn must list the properties that name the thing.', [METHODS]],
  ['replaceOn must list', [defineResource({ resourceType: 'Custom::Bare', properties }), METHODS]],
  ['replaceOn must be a list of property names', [{ ...METHODS, replaceOn: 'name' }]],
  ['List replaceOn only in the contract.', [user, NAMED]],
])('a definition is rejected: %s', (message, given) => {
  expect(() => Reflect.apply(defineNamedHandler, undefined, given)).toThrow(`defineNamedHandler: ${message}`);
});

test('a class with a contract serves in defineHandlers, with defaults in its ID, and masked outputs', async () => {
  class Users {
    readonly marks = new Map<string, string>();
    readonly deleteUnknown = 'delete';

    find({ properties: { name } }: NamedRequest<{ name: string }, string>): Found | undefined {
      return this.marks.has(name) ? { mark: this.marks.get(name) } : undefined;
    }

    apply({ properties: { name }, owner }: NamedRequest<{ name: string }, string>) {
      this.create(name, owner);
      return { outputs: { password: 'hunter22' } };
    }

    delete({ properties: { name } }: NamedRequest<{ name: string }, string>): void {
      this.marks.delete(name);
    }

    private create(name: string, mark: string): void {
      this.marks.set(name, mark);
    }
  }
  const users = new Users();
  const handler = defineHandlers(defineNamedHandler(user, users));
  const resource = new LocalResource(handler, { resourceType: 'Custom::User' });

  const created = await resource.create({ name: 'bob' });
  expect(created).toMatchObject({ physicalResourceId: 'east/bob', noEcho: true, outputs: { password: 'hunter22' } });

  await resource.delete();
  expect(users.marks.size).toBe(0);
});
