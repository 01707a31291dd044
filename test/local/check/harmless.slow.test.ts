/**
 * The check changes and deletes only what it has created. test/emulators/ministack/check.nightly.e2e.ts covers an emulator's
 * resources.
 */
import * as fc from 'fast-check';
import { Broker, createQueueHandler, QUEUE_BUGS, QUEUES } from './support/broker';
import {
  createFlagHandler,
  createNaiveHandler,
  createNameHandler,
  createPageHandler,
  type Things,
} from './support/in-memory';
import { createPlainHandler } from './support/plain';
import { check, skipAllBut } from './support/run';
import { createHookHandler, HOOK_BUGS, HOOKS, Webhooks } from './support/webhooks';
import { defineHandler } from '../../../lambda/runtime';
import { toRecord } from '../../../lambda/shared/values';
import { checkHandler, type LambdaFunction, LocalResource, succeeded } from '../../../local';
import { RULE_NAMES } from '../../../local/check/model/rule-book';
import { RUNS, SEED } from '../../support/fuzz';
import { Exceptions, Tally } from '../../support/tally';

const ORDERS = [{ name: 'orders', days: 1 }];
const withOrders = (id = 'orders'): Things => new Map([[id, { rows: 1000 }]]);
const toArn = (name: string) => `arn:schema:${name}`;

describe('the things that existed before the check are unchanged after it', () => {
  interface Subject {
    readonly things: Things;
    readonly handler: LambdaFunction;
    readonly examples?: readonly object[];
    readonly hasRead?: boolean;
    readonly toId?: (name: string) => string;
    readonly isFoundByName?: boolean;
  }
  const [broker, webhooks] = [new Broker(), new Webhooks()];
  beforeAll(async () => Promise.all([broker.start(), webhooks.start()]));
  afterAll(async () => Promise.all([broker.close(), webhooks.close()]));
  beforeEach(() => void jest.spyOn(process, 'emitWarning').mockReturnValue());

  const inMemory = (create: (things: Things) => LambdaFunction, more: Partial<Subject> = {}) => {
    const things: Things = new Map();
    return (): Subject => ({ things, handler: create(things), ...more });
  };
  const subjects: (readonly [string, () => Subject])[] = [
    ...[undefined, ...QUEUE_BUGS].map(
      (bug) =>
        [
          `queues: ${bug ?? 'correct'}`,
          () => ({ things: broker.queues, handler: createQueueHandler(broker, bug), hasRead: true }),
        ] as const,
    ),
    ...[undefined, ...HOOK_BUGS].map(
      (bug) =>
        [
          `webhooks: ${bug ?? 'correct'}`,
          () => ({ things: webhooks.hooks, handler: createHookHandler(webhooks, bug), examples: HOOKS }),
        ] as const,
    ),
    ['IDs that the service assigns', inMemory(createNaiveHandler)],
    ['a Create that adopts', inMemory(createNameHandler)],
    ['a Create that fails, with a Delete by name', inMemory((things) => createNameHandler(things, { isStrict: true }))],
    [
      'the same with an ARN',
      inMemory((things) => createNameHandler(things, { isStrict: true, toId: toArn }), { toId: toArn }),
    ],
    ['default IDs for things with names', inMemory(createFlagHandler, { hasRead: true, isFoundByName: true })],
    ['derived IDs with marks', inMemory(createPageHandler, { hasRead: true, toId: (name) => `page-${name}` })],
  ];
  const owners = ['Production', 'LocalStack'].map(
    (name) => `arn:aws:cloudformation:us-east-1:123456789012:stack/${name}/0-0/Resource`,
  );
  const aThing = fc.record({
    name: fc.constantFrom('orders', 'refunds', 'urgent', 'other'),
    owner: fc.constantFrom(undefined, ...owners),
  });
  const aCase = fc.record({
    existing: fc.array(aThing, { minLength: 1, maxLength: 3 }),
    usesRead: fc.boolean(),
    rule: fc.constantFrom(...RULE_NAMES),
  });
  // docs/test/check.md: the check stops if the thing of an example exists.
  const tally = new Tally('checks beside existing things', { 'stops-at-existing': 550 });

  test.each(subjects.map(([name, create], index) => [name, create, index] as const))(
    '%s',
    async (_name, create, index) => {
      const property = fc.asyncProperty(aCase, async ({ existing, usesRead, rule }) => {
        const { things, handler, examples = QUEUES, hasRead, toId = String, isFoundByName } = create();
        things.clear();
        for (const { name, owner } of existing) things.set(toId(name), { id: name, name, owner, rows: 1000 });
        const before = JSON.stringify([...things]);
        const ids = [...things.keys()];
        const observe = (id: string, properties: object) =>
          things.get(isFoundByName ? String(toRecord(properties).name) : id);
        const options = { examples, observe: usesRead && hasRead ? undefined : observe, skip: skipAllBut(rule) };
        const exceptions = new Exceptions();

        await check(handler, options).catch((error: Error) => {
          expect(error.message).toContain('already exists');
          exceptions.add('stops-at-existing');
        });

        tally.add(exceptions);
        expect(JSON.stringify(ids.map((id) => [id, things.get(id)]))).toBe(before);
      });

      await fc.assert(property, { seed: SEED + index, numRuns: Math.ceil(RUNS / 300) });
    },
    600_000,
  );

  test('no exception passes its ceiling', () => tally.check());
});

test('the error names the example and its thing, and the option for a setting', async () => {
  const schemas = withOrders('refunds');

  await expect(
    check(createNameHandler(schemas), { examples: QUEUES, observe: (id) => schemas.get(id) }),
  ).rejects.toThrow(/"refunds" of examples\[2\] already exists.*Nothing was changed[^]*skip: \{ 'delete'/);
  expect(schemas).toEqual(withOrders('refunds'));
});

test('a property that refers to an existing thing stops the check, until observe goes by the properties', async () => {
  const roles = withOrders('readers');
  const options = { examples: [{ name: 'bob', memberOf: 'readers' }], skip: skipAllBut() };

  await expect(check(createNameHandler(roles), { ...options, observe: (id) => roles.get(id) })).rejects.toThrow(
    /If memberOf only refers to it.*by its properties/,
  );
  const { passed } = await check(createNameHandler(roles), { ...options, observe: (_id, { name }) => roles.get(name) });

  expect([passed, roles]).toEqual([['create', 'delete'], withOrders('readers')]);
});

test('an existing thing is not overwritten if its ID is the value of another property than the name', async () => {
  const schemas = withOrders();
  const handler = createNameHandler(schemas, { toId: () => 'orders' });
  const options = { examples: [{ name: 'Shop', schema: 'orders' }], observe: (id: string) => schemas.get(id) };

  await expect(check(handler, options)).rejects.toThrow(/already exists.*Nothing was changed/);
  expect(schemas).toEqual(withOrders());
});

describe('if observe needs an ID that is derived from the name, and the handler adopts things', () => {
  const play = async (schemas: Things, observe: (id: string, properties: { name: string }) => unknown) =>
    check(createNameHandler(schemas, { toId: toArn }), { examples: ORDERS, observe, require: ['ownership'] });

  test('the thing is named, but not deleted', async () => {
    const schemas = withOrders(toArn('orders'));

    const { rules, leftovers, coverage } = await play(schemas, (id) => schemas.get(id));

    expect([rules, leftovers]).toEqual([['ownership'], [expect.stringContaining(toArn('orders'))]]);
    expect(coverage).toContain('by its properties');
    expect(schemas.get(toArn('orders'))?.rows).toBe(1000);
  });

  test('an observe that follows the advice protects an existing thing, and enables the other rules', async () => {
    const schemas = withOrders(toArn('orders'));
    const observe = (_id: string, { name }: { name: string }) => schemas.get(toArn(name));

    await expect(play(schemas, observe)).rejects.toThrow('Nothing was changed.');
    schemas.clear();

    expect(await play(schemas, observe)).toMatchObject({ passed: expect.arrayContaining(['delete']), leftovers: [] });
  });

  test('opting out of ownership does not let the check delete the thing', async () => {
    const schemas = withOrders(toArn('orders'));
    const options = { examples: ORDERS, observe: (id: string) => schemas.get(id), skip: { ownership: 'no tags' } };

    await expect(checkHandler(createNameHandler(schemas, { toId: toArn }), options)).rejects.toThrow(
      /cannot know whether "arn:schema:orders" existed[^]*by its properties/,
    );
    expect(schemas.get(toArn('orders'))?.rows).toBe(1000);
  });
});

test('without visibility, a failed Create gets no Delete, and the report says what may be left', async () => {
  const keys = withOrders();

  const { verdict, report } = await check(createNameHandler(keys, { isStrict: true }), { examples: ORDERS });

  expect([verdict, keys]).toEqual(['unchecked', withOrders()]);
  expect(report).toMatch(/failed Create of examples\[0\] \(name "orders", days "1"\) may have left.*It got no Delete/);
});

test('each failed Create is named, with the ID that it has reported and without secrets', async () => {
  const handler = createPlainHandler(({ ResourceProperties: { name } }) => ({
    ...{ Status: 'FAILED', Reason: 'half done' },
    PhysicalResourceId: `id-of-${name}`,
  }));
  const secrets = { password: 'hunter22', value: 'hunter23', hook: 'https://ann:hunter24@shop.example/hunter25' };

  const { caveat } = await check(handler, { examples: ['a', 'b'].map((name) => ({ name, ...secrets })) });

  expect(caveat).toMatch(/examples\[0\] \(name "a".*"id-of-a".*\n.*examples\[1\] \(name "b".*"id-of-b"/);
  expect(caveat).not.toContain('hunter');
});

test('a thing that a failed Create has left is named if no Delete removes it', async () => {
  const schemas: Things = new Map();
  const handler = createPlainHandler(({ RequestType }) => {
    if (RequestType === 'Delete') return;
    schemas.set('orders', {});
    throw new Error('half done');
  });

  const { leftovers } = await check(handler, { examples: ORDERS, observe: (_id, { name }) => schemas.get(name) });

  expect(leftovers).toEqual([expect.stringContaining('examples[0] (name "orders"')]);
});

test('without visibility, the report says that the check cannot know what it has left, and names the IDs', async () => {
  const { report } = await check(createNameHandler(new Map()), { examples: ORDERS });

  expect(report).toMatch(/cannot know whether it has left a thing.*"orders"/);
});

test('if observe is broken, the thing may have existed, so it is named instead of deleted', async () => {
  const schemas = withOrders();
  const observe = () => Promise.reject(new Error('connection refused'));

  await expect(check(createNameHandler(schemas), { examples: ORDERS, observe })).rejects.toThrow(
    /Not deleted: "orders"/,
  );
  expect(schemas.get('orders')?.rows).toBe(1000);
});

test('a look that fails once does not make an existing thing seem new', async () => {
  const schemas = withOrders();
  let isThrottled = true;
  const observe = (id: string) => {
    if (id !== 'orders' || !isThrottled) return schemas.get(id);
    isThrottled = false;
    throw new Error('Rate exceeded');
  };

  const { leftovers } = await check(createNameHandler(schemas), { examples: ORDERS, observe });

  expect([leftovers, schemas.get('orders')?.rows]).toEqual([[expect.stringContaining('"orders"')], 1000]);
});

test.each(['SecretName', 'secretId', 'token_name'])('a thing that %s names is found before its Create', async (key) => {
  const secrets = withOrders();
  const handler = createNameHandler(secrets, { toId: () => 'orders' });
  const observe = jest.fn((id: string) => secrets.get(id));

  await expect(check(handler, { examples: [{ [key]: 'orders', secretValue: 'hunter22' }], observe })).rejects.toThrow(
    'Nothing was changed.',
  );
  expect(secrets).toEqual(withOrders());
  expect(observe.mock.calls.map(([id]) => id)).not.toContain('hunter22');
});

test("the default stack name keeps a handler with marks from adopting a LocalResource's thing", async () => {
  const pages: Things = new Map();
  const handler = createPageHandler(pages);
  succeeded(await new LocalResource(handler).create({ name: 'orders', days: 9 }));
  const before = JSON.stringify([...pages]);

  await check(handler, { examples: ORDERS, observe: (id) => pages.get(id), skip: skipAllBut() });

  expect([pages.size, JSON.stringify([...pages])]).toEqual([1, before]);
});

test('if observe finds nothing at all, the report says that an existing thing may be overwritten', async () => {
  const { report } = await check(createNameHandler(withOrders()), { examples: ORDERS, observe: () => undefined });

  expect(report).toMatch(
    /Try observe on a thing that exists[^]*"orders" existed before, the Create may have overwritten/,
  );
});

describe('before its first request, the check says what it will create and delete', () => {
  const play = async (options: object) => {
    const order: string[] = [];
    const warn = jest.spyOn(console, 'warn').mockImplementation((line: string) => void order.push(line));
    const schemas: Things = new Map();
    const handler = createPlainHandler(({ RequestType }) => {
      order.push(RequestType);
      if (RequestType === 'Delete') schemas.clear();
      else schemas.set('orders', {});
    });
    const common = { examples: ORDERS, skip: skipAllBut(), onReport: () => undefined };
    await checkHandler(handler, { ...common, observe: () => schemas.get('orders'), ...options }).catch(String);
    warn.mockRestore();
    return order;
  };

  test.each([
    ['without observe', { observe: undefined }, 'use the option "observe"'],
    ['if observe fails', { observe: () => Promise.reject(new Error('refused')) }, 'observe has failed'],
    ['if delete is skipped', { skip: { ...skipAllBut(), delete: 'a setting' } }, '"delete" is skipped'],
  ])('%s', async (_name, options, cause) => {
    const [notice, request] = await play(options);

    expect(notice).toMatch(/It will create, update and delete these.*\n {2}examples\[0\] \(name "orders", days "1"\)/);
    expect([notice, request]).toEqual([expect.stringContaining(cause), 'Create']);
  });

  test('unless it can look', async () => {
    expect(new Set(await play({}))).toEqual(new Set(['Create', 'Delete']));
  });
});

describe('a setting', () => {
  let days: unknown = 0;
  const apply = async ({ properties }: { properties: Record<string, unknown> }) => {
    days = properties.days;
  };
  const reset = async () => {
    days = 0;
  };
  const options = { examples: [{ days: 1 }, { days: 2 }], observe: () => ({ days }) };

  test.each([
    ['has no delete', { apply }, {}],
    ['has an empty delete', { create: apply, update: apply, delete: async () => {} }, {}],
    ['opts out of delete', { apply, delete: reset }, { delete: 'it is reset' }],
  ])('is checked if its handler %s', async (_name, methods, skip) => {
    const result = await check(defineHandler(methods), { ...options, skip });

    expect(result).toMatchObject({ broken: [], passed: expect.arrayContaining(['update', 'rollback']) });
  });

  test('is not touched by a delete that takes no request, but does something', async () => {
    await expect(check(defineHandler({ create: apply, update: apply, delete: reset }), options)).rejects.toThrow(
      'already exists',
    );
  });
});
