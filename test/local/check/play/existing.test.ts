/** How the check decides whether a thing is its own. harmless.slow.test.ts plays whole checks against existing things. */
import { defineHandler, type PhysicalResourceRequest } from '../../../../lambda/runtime';
import type { LambdaFunction } from '../../../../local';
import { CommandFailure } from '../../../../local/check/observe/observe-command';
import { findAppeared, findByObserve, lookFor, type Lookup } from '../../../../local/check/play/existing';
import { fails } from '../../../support/recording-handler';
import { createNameHandler, type Things } from '../support/in-memory';
import { createPlainHandler } from '../support/plain';
import { check, skipAllBut } from '../support/run';

const LETTERS = 'abcdefghijklmnopqrstuvwxyz';
const UNUSED = 'Resource-0000000000000000';

const lookWith = async (properties: object, observe: (id: string) => unknown): Promise<Lookup> =>
  lookFor({ properties }, { LogicalResourceId: 'Resource' }, findByObserve(observe, { properties }));

describe('before the first Create', () => {
  test.each<[string, object, string[]]>([
    ['any value, of which the name comes first', { roleName: 'b', name: 'a', owner: { name: 'c' } }, ['a', 'b', 'c']],
    ['any value, of which one that ends in Name comes first', { db: { name: 'b' }, userName: 'a' }, ['a', 'b']],
    ['a number in a list', { user: 'a', grants: [{ port: 5432 }] }, ['a', '5432']],
    ['one of the first 24 values', { ...[...LETTERS] }, [...LETTERS].slice(0, 24)],
    ['a name with spaces', { name: 'Order history' }, ['Order history']],
    ['a path', { name: '/shop/db.url' }, ['/shop/db.url']],
    ['the name after many other values', { ...[...LETTERS], name: 'z' }, ['z', ...LETTERS.slice(0, 23)]],
    ['the identifier of a secret', { secretArn: 'a', secret_id: 'b' }, ['a', 'b']],
    ['an address', { host: 'a', target: 'https://shop.example' }, ['a', 'https://shop.example']],
    ['no secret', { password: 'a', secretNameAndValue: 'b' }, []],
    ['no sentence', { sql: 'DROP TABLE orders;', query: '* from orders' }, []],
  ])("an existing thing counts as the example's if its ID is %s", async (_case, properties, taken) => {
    expect(await lookWith(properties, (id) => id !== UNUSED)).toMatchObject({ taken });
  });

  test('a thing that any ID finds is found by its properties', async () => {
    expect(await lookWith({ name: 'a' }, () => true)).toMatchObject({ taken: [UNUSED], free: [] });
  });

  test('an ID is free only if a look has succeeded, and has found nothing', async () => {
    const observe = (id: string) => (id === 'a' ? Promise.reject(new Error('Rate exceeded')) : id === 'b');

    const look = await lookWith({ name: 'a', role: 'b', group: 'c' }, observe);

    expect(look).toMatchObject({ taken: ['b'], free: [UNUSED, 'c'] });
  });

  test('an observe command that cannot run stops the check', async () => {
    const failure = new CommandFailure('not found');

    await expect(lookWith({}, () => Promise.reject(failure))).rejects.toBe(failure);
  });
});

describe('the thing "a" has appeared', () => {
  test.each<[string, Partial<Lookup>, string, boolean]>([
    ['if its ID was free, and now finds it', { free: ['a'] }, 'a', true],
    ['if its ID is new, and a free one now finds it', { free: ['b', 'c'] }, 'c', true],
    ['not if only another free ID than its own finds a thing', { free: ['a', 'b'] }, 'b', false],
    ['not if its ID was not known to be free', { free: ['b'] }, 'a', false],
    ['not if the look misses things without a mark', { free: ['a'], isComplete: false }, 'a', false],
  ])('%s', async (_case, overrides, existing, expected) => {
    const finds = async (id: string) => id === existing;
    const look = { isComplete: true, finds, taken: [], free: [], ...overrides };

    expect(await findAppeared(look, 'a')).toBe(expected ? existing : undefined);
  });
});

const ORDERS = { name: 'orders' };
const toArn = (name: unknown) => `arn:schema:${String(name)}`;

let things: Things;
beforeEach(() => {
  things = new Map();
});

const observe = (id: string) => things.get(id);
const survey = async (handler: LambdaFunction, options: { examples?: object[]; observe?: typeof observe } = {}) =>
  check(handler, { examples: [ORDERS], skip: skipAllBut(), ...options });

/** A handler that adopts any thing with the name, and marks it. */
const anAdopter = (read: (request: PhysicalResourceRequest) => unknown, toId: typeof toArn = String) =>
  defineHandler({
    apply: async ({ properties: { name }, owner }) => {
      things.set(toId(name), { ...things.get(toId(name)), owner });
      return { physicalResourceId: toId(name) };
    },
    read: async (request) => (read(request) ? {} : undefined),
    delete: async ({ physicalResourceId }) => things.delete(physicalResourceId),
  });

describe('without observe, read stops the check at an existing thing', () => {
  const hasName = (name: unknown) => things.has(String(name));

  test.each<[string, object, (request: PhysicalResourceRequest) => unknown]>([
    ['that it finds by its name', ORDERS, ({ properties }) => hasName(properties.name)],
    [
      'that it finds by a name in a list, at an address',
      { targets: [ORDERS], host: 'db', port: null },
      ({ properties: { targets, host, port } }) =>
        host !== 'db' || port !== null || !Array.isArray(targets) || hasName(targets[0].name),
    ],
    ['although it throws for other names', ORDERS, ({ properties }) => hasName(properties.name) || fails('missing')()],
    ['although it throws for other IDs', ORDERS, ({ physicalResourceId: id }) => things.has(id) || fails('invalid')()],
    ['that has no mark', ORDERS, ({ physicalResourceId: id, owns }) => things.has(id) && owns(things.get(id)?.none)],
    ["that has another owner's mark", ORDERS, ({ physicalResourceId: id, owns }) => owns(things.get(id)?.owner)],
  ])('%s', async (_case, example, read) => {
    things.set('orders', { owner: 'Production' });

    await expect(survey(anAdopter(read), { examples: [example] })).rejects.toThrow('already exists');

    expect([...things]).toEqual([['orders', { owner: 'Production' }]]);
  });
});

describe('a read that looks a thing up by another property than the name', () => {
  const examples = [{ name: 'Shop', schema: 'orders', host: 'db', port: '5432' }];
  const createHandler = () =>
    defineHandler({
      apply: async ({ properties: { schema } }) => void things.set(String(schema), things.get(String(schema)) ?? {}),
      read: async ({ properties: { schema, host, port } }) => {
        expect([host, port]).toEqual(['db', '5432']);
        return things.has(String(schema)) ? {} : undefined;
      },
      delete: async ({ properties: { schema } }) => things.delete(String(schema)),
    });

  test('stops the check at an existing thing', async () => {
    things.set('orders', { rows: 1000 });

    await expect(survey(createHandler(), { examples })).rejects.toThrow('Nothing was changed.');

    expect([...things]).toEqual([['orders', { rows: 1000 }]]);
  });

  test('lets it run otherwise', async () => {
    expect(await survey(createHandler(), { examples })).toMatchObject({ passed: ['create', 'delete', 'read'] });
  });
});

test('a read that finds any ID, but throws for other values, stops the check until it gets observe', async () => {
  const handler = anAdopter(({ properties }) => properties.name === 'orders' || fails('unknown')());

  await expect(survey(handler)).rejects.toThrow('already exists');

  expect(await survey(handler, { observe })).toMatchObject({ passed: expect.arrayContaining(['create']) });
});

describe('a thing that the handler has adopted is not deleted', () => {
  test.each<[string, typeof toArn, (request: PhysicalResourceRequest) => unknown]>([
    ['if read needs an ID that is derived from the name', toArn, ({ physicalResourceId: id }) => things.has(id)],
    [
      'if read sees it only once it has a mark',
      String,
      ({ physicalResourceId: id, owns }) => owns(things.get(id)?.owner),
    ],
  ])('%s', async (_case, toId, read) => {
    things.set(toId('orders'), { rows: 1000 });

    await survey(anAdopter(read, toId));

    expect(things.get(toId('orders'))).toMatchObject({ rows: 1000 });
  });

  test('if the handler has generated the ID of an earlier example', async () => {
    things.set(toArn('orders'), { rows: 1000 });
    const handler = createPlainHandler((event) => {
      if (event.RequestType === 'Delete') return void things.delete(event.PhysicalResourceId);
      const id = toArn(String(event.ResourceProperties.name ?? event.RequestId));
      things.set(id, { ...things.get(id) });
      return { PhysicalResourceId: id };
    });

    await survey(handler, { examples: [{ size: 'small' }, ORDERS], observe });

    expect([...things]).toEqual([[toArn('orders'), { rows: 1000 }]]);
  });

  test('if observe never finds it', async () => {
    things.set('orders', { rows: 1000 });

    await survey(createNameHandler(things), { observe: () => undefined });

    expect(things.get('orders')).toMatchObject({ rows: 1000 });
  });
});

test('a failed Create gets no Delete, even if the handler has adopted nothing for an earlier example', async () => {
  things.set(toArn('refunds'), { rows: 1000 });
  const handler = createNameHandler(things, { isStrict: true, toId: toArn });

  await survey(handler, { examples: [ORDERS, { name: 'refunds' }], observe });

  expect([...things]).toEqual([[toArn('refunds'), { rows: 1000 }]]);
});

describe('the check deletes what it has created', () => {
  test.each<[string, (request: PhysicalResourceRequest) => unknown]>([
    ['finds anything', () => true],
    ['finds nothing', () => false],
    ['throws', fails('denied')],
  ])('if it has only a read that %s', async (_case, read) => {
    await survey(anAdopter(read, toArn));

    expect(things.size).toBe(0);
  });

  test('for each example, if the handler adopts nothing', async () => {
    const handler = createNameHandler(things, { isStrict: true, toId: toArn });

    await survey(handler, { examples: [ORDERS, { name: 'refunds' }], observe });

    expect(things.size).toBe(0);
  });

  test('if the thing has a default ID', async () => {
    const handler = defineHandler({
      apply: async ({ defaultPhysicalResourceId: id }) => void things.set(id, {}),
      delete: async ({ physicalResourceId: id }) => things.delete(id),
    });

    await survey(handler, { observe });

    expect(things.size).toBe(0);
  });

  test('if a failed Create has left it, and the Delete for the ID of that response is ignored', async () => {
    const handler = createPlainHandler((event) => {
      if (event.RequestType === 'Delete') return void things.delete(event.PhysicalResourceId);
      things.set('orders', {});
      throw new Error('half done');
    });

    await survey(handler, { observe });

    expect(things.size).toBe(0);
  });

  test('if the thing has appeared, although its Create has failed', async () => {
    const handler = createPlainHandler(({ RequestType }) => {
      if (RequestType === 'Delete') return void things.delete('orders');
      things.set('orders', {});
      throw new Error('half done');
    });

    await survey(handler, { observe });

    expect(things.size).toBe(0);
  });
});
