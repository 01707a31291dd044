import { defineHandler, type Handlers } from '../../../lambda/runtime';
import { aCreate } from '../../support/requests';
import { aHandler, aRuntime } from '../../support/runtime';

test.each<[string, object, string]>([
  ['no create', { create: undefined }, 'defineHandler: create must be a function, got undefined'],
  ['no update', { update: undefined }, 'defineHandler: update must be a function or "replace", got undefined'],
  [
    'an update by another word',
    { update: 'replacement' },
    'defineHandler: update must be a function or "replace", got "replacement"',
  ],
  ['no delete', { delete: null }, 'defineHandler: delete must be a function, got null'],
  ['a read that is no function', { read: true }, 'defineHandler: read must be a function or undefined, got true'],
  [
    'a replaceOn that is no list',
    { replaceOn: 'name' },
    'defineHandler: replaceOn must be a list of names, got "name"',
  ],
  [
    'a recreateIfMissing that is no boolean',
    { recreateIfMissing: 'yes' },
    'defineHandler: recreateIfMissing must be a boolean, got string',
  ],
  [
    'recreateIfMissing without read',
    { recreateIfMissing: true },
    'defineHandler: recreateIfMissing requires read, which reports a missing thing',
  ],
  [
    'another deleteUnknown',
    { deleteUnknown: 'ignore' },
    'defineHandler: deleteUnknown must be a function or "delete" or undefined, got "ignore"',
  ],
])('%s is an error when the module loads', (_case, overrides, message) => {
  expect(() => defineHandler({ ...aHandler(), ...overrides } as Handlers)).toThrow(new Error(message));
});

test('where things are replaced, a handler without read is warned of what it risks', () => {
  const warn = jest.spyOn(console, 'warn').mockReturnValue();

  defineHandler({ create: () => {}, update: 'replace', delete: () => {} });

  expect(warn.mock.calls).toEqual([
    [
      'defineHandler: This handler can replace things but has no read. The runtime cannot look up a thing whose ' +
        'physical ID does not show its replaceOn values, so a rollback may create it again and lose its data.',
    ],
  ]);
});

test('no methods at all is an error, too', () => {
  expect(() => defineHandler(undefined as unknown as Handlers)).toThrow(
    new Error('defineHandler: expected the methods as an object, got undefined'),
  );
});

test('a handler has two parameters: Node.js 24 in Lambda refuses callbacks', () => {
  expect(defineHandler({ create: () => {}, update: () => {}, delete: () => {} })).toHaveLength(2);
});

test('methods keep their `this`, so that a class can be a handler', async () => {
  class Users {
    private readonly made: string[] = [];
    public create() {
      this.made.push('made');
    }

    public update() {}
    public delete() {}
    public get count() {
      return this.made.length;
    }
  }
  const users = new Users();

  await aRuntime({}, { kindOf: () => ({ handlers: users }) }).handle(aCreate({ ResponseURL: 'http://127.0.0.1:9/' }), {
    getRemainingTimeInMillis: () => 500,
  });

  expect(users.count).toBe(1);
});
