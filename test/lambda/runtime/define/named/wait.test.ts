/** How a named handler deals with a service that is slow to show a change. The clock is simulated. */
import { aService, hang, type Methods } from './support';
import { defineNamedHandler, type Properties } from '../../../../../lambda/runtime';
import type { DefinedHandler } from '../../../../../lambda/runtime/define/define-handler';
import { LocalResource } from '../../../../../local';
import { aContext, aCreate, aDelete, anUpdate } from '../../../../support/requests';
import { aRuntime } from '../../../../support/runtime';

const ResponseURL = 'https://responses.invalid/key';

const NO_MARK: object = { hasMark: false };

let waitedMs = 0;
beforeEach(() => {
  const start = Date.now();
  waitedMs = 0;
  jest.spyOn(Date, 'now').mockImplementation(() => start + waitedMs);
});
afterEach(() => jest.restoreAllMocks());

interface Delays {
  readonly thingMs?: number;
  readonly markMs?: number;
  readonly deletionMs?: number;
}

/** The service rejects the size `bad` after it has created the thing, and `denied` before. */
function aSlowResource({ thingMs = 0, markMs = 0, deletionMs = 0 }: Delays, overrides: Partial<Methods> = {}) {
  const things = new Map<unknown, { mark: string; createdAt: number; markedAt: number; goneAt: number }>();
  const lookUp = (name: unknown) => [things.get(name)].find((thing) => thing && waitedMs < thing.goneAt);
  let lastLookupAt = 0;
  const methods: Methods = {
    find: ({ properties: { name } }) => {
      lastLookupAt = waitedMs;
      const thing = lookUp(name);
      if (thing === undefined || waitedMs < thing.createdAt + thingMs) return undefined;
      return { mark: waitedMs < thing.markedAt + markMs ? undefined : thing.mark };
    },
    apply: ({ properties: { name, size }, shortOwner: mark }, found) => {
      if (size === 'denied') throw new Error('The quota is exceeded.');
      if (size === 'duplicate') throw new Error('The name is taken.');
      things.set(name, { mark, createdAt: found ? -Infinity : waitedMs, markedAt: waitedMs, goneAt: Infinity });
      if (size === 'bad') throw new Error('The size is rejected.');
    },
    delete: ({ properties: { name } }) => void Object.assign(things.get(name) ?? {}, { goneAt: waitedMs + deletionMs }),
  };
  const { kind }: DefinedHandler = defineNamedHandler({ replaceOn: ['name'], ...methods, ...overrides });

  const send = async (event: object, timeoutMs = 300_000) => {
    let response: Record<string, string> = {};
    const put = async (_url: string, { body }: { readonly body: string }) => {
      response = JSON.parse(body);
      return 200;
    };
    const sleep = async (ms: number) => void (waitedMs += ms);
    const before = waitedMs;
    await aRuntime({}, { ...(kind && { findDefinition: () => kind }), put, sleep }).handle(event, aContext(timeoutMs));
    return {
      status: response.Status,
      reason: response.Reason,
      id: response.PhysicalResourceId,
      ms: lastLookupAt - before,
    };
  };

  return {
    things,
    methods,
    listNames: () => [...things.keys()].filter(lookUp),
    create: async (ResourceProperties: Properties, timeoutMs?: number) =>
      send(aCreate({ ResponseURL, ResourceProperties }), timeoutMs),
    update: async (ResourceProperties: Properties, OldResourceProperties: Properties = { name: 'a' }) =>
      send(anUpdate({ ResponseURL, PhysicalResourceId: 'a', ResourceProperties, OldResourceProperties })),
    delete: async (PhysicalResourceId = 'a') =>
      send(aDelete({ ResponseURL, PhysicalResourceId, ResourceProperties: { name: 'a' } })),
  };
}

test('a prompt service never waits', async () => {
  const resource = aSlowResource({});

  const results = [
    await resource.create({ name: 'a' }),
    await resource.update({ name: 'a', size: 2 }),
    await resource.update({ name: 'b', size: 'bad' }),
    await resource.delete(),
  ];

  expect([results.map(({ ms }) => ms), resource.listNames()]).toEqual([[0, 0, 0, 0], []]);
});

describe('a new thing', () => {
  test.each([{ thingMs: 80_000 }, { markMs: 80_000 }])(
    'that shows late is there for its rollback: %j',
    async (delays) => {
      const resource = aSlowResource(delays);

      const { status } = await resource.create({ name: 'a' });
      await resource.delete();

      expect([status, resource.listNames()]).toEqual(['SUCCESS', []]);
    },
  );

  test('without its mark fails the Create after 90 seconds, and is named', async () => {
    expect(await aSlowResource({ markMs: Infinity }).create({ name: 'a' })).toMatchObject({
      status: 'FAILED',
      reason: expect.stringMatching(/^"a" was not deleted.*Store owner or shortOwner in apply/),
      ms: 90_000,
    });
  });

  test('without its mark only gets a warning if the function has less time', async () => {
    const { status, ms } = await aSlowResource({ markMs: Infinity }).create({ name: 'a' }, 60_000);

    expect([status, ms]).toEqual(['SUCCESS', 15_000]);
  });

  test('that find never shows fails the Create only if nothing could adopt it', async () => {
    const marked = await aSlowResource({ thingMs: Infinity }).create({ name: 'a' });
    const unmarked = await aSlowResource({ thingMs: Infinity }, { hasMark: false }).create({ name: 'a' });

    expect([marked.status, unmarked.status]).toEqual(['SUCCESS', 'FAILED']);
    expect(unmarked.reason).toContain('find does not return "a" after apply');
  });
});

describe('after a failed apply', () => {
  test('the rollback of a Create finds a thing that shows late', async () => {
    const resource = aSlowResource({ thingMs: 8_000 });

    const { id } = await resource.create({ name: 'a', size: 'bad' });
    await resource.delete(id);

    expect(resource.listNames()).toEqual([]);
  });

  test('an error of find does not end the wait for such a thing', async () => {
    const find: Methods['find'] = (request) => {
      if (waitedMs === 100) throw new Error('The connection was reset.');
      return resource.methods.find(request);
    };
    const resource = aSlowResource({ thingMs: 8_000 }, { find });

    const { id } = await resource.create({ name: 'a', size: 'bad' });
    await resource.delete(id);

    expect(resource.listNames()).toEqual([]);
  });

  test("a replacement keeps and names a thing that shows late, because it may be another delivery's", async () => {
    const resource = aSlowResource({ thingMs: 8_000 });

    const { reason } = await resource.update({ name: 'b', size: 'bad' });

    expect([reason, resource.listNames()]).toEqual([expect.stringContaining('"b" was not deleted'), ['b']]);
  });

  test('a replacement deletes a thing whose mark alone shows late', async () => {
    const resource = aSlowResource({ markMs: 8_000 });

    await resource.update({ name: 'b', size: 'bad' });

    expect(resource.listNames()).toEqual([]);
  });

  test.each([{ status: 409 }, { code: 'EEXIST' }, { $metadata: { httpStatusCode: 412 } }])(
    'that reports a conflict only as %j, the thing stays',
    async (fields) => {
      const resource = aSlowResource(
        {},
        {
          apply: async (request, found) => {
            await resource.methods.apply(request, found);
            throw Object.assign(new Error('No.'), fields);
          },
        },
      );

      await resource.update({ name: 'b' });

      expect(resource.listNames()).toEqual(['b']);
    },
  );

  test.each([
    ['denied', {}, 10_000],
    ['duplicate', {}, 0],
    ['denied', { hasMark: false }, 0],
  ])('with the size %s and %j, the wait takes %d ms', async (size, overrides, ms) => {
    expect(await aSlowResource({}, overrides).create({ name: 'a', size })).toMatchObject({ status: 'FAILED', ms });
  });
});

test('after a failed poll, the rollback of a Create finds a thing that shows late', async () => {
  const { methods, listNames } = aSlowResource({ thingMs: 200 });
  const handler = defineNamedHandler({
    replaceOn: ['name'],
    ...methods,
    find: async (request) => {
      waitedMs += 100;
      return methods.find(request);
    },
    apply: async (request, found) => {
      await methods.apply(request, found);
      return { pending: 1 };
    },
    poll: async () => Promise.reject(new Error('The build has failed.')),
  });

  const { status } = await new LocalResource(handler, { timeout: 30 }).create({ name: 'a' });

  expect([status, listNames()]).toEqual(['FAILED', []]);
});

describe('the deletion of a failed replacement', () => {
  test.each([
    { result: undefined, deletionMs: 8_000 },
    { result: { pending: 'deleting' }, deletionMs: 80_000 },
  ])('has ended before a retry can begin: %j', async ({ result, deletionMs }) => {
    const resource = aSlowResource(
      { deletionMs },
      { delete: async (request, found) => (await resource.methods.delete(request, found)) ?? result },
    );

    const { reason } = await resource.update({ name: 'b', size: 'bad' });

    expect([reason, resource.listNames()]).toEqual([expect.not.stringContaining('"b"'), []]);
  });

  test('that takes longer is named', async () => {
    expect(await aSlowResource({ deletionMs: Infinity }).update({ name: 'b', size: 'bad' })).toMatchObject({
      reason: expect.stringContaining('"b" is still being deleted. Deploy again only when it is gone.'),
      ms: 10_000,
    });
  });
});

test('an error of find does not end a wait', async () => {
  const resource = aSlowResource(
    {},
    {
      find: async () => {
        if (resource.things.size === 0) return undefined;
        if (waitedMs < 20_000) throw new Error('The table is being created.');
        return { mark: 'payments' };
      },
    },
  );

  expect((await resource.create({ name: 'a' })).reason).toContain('It shows "payments"');
});

test('a replacement fails if the thing that it has adopted vanishes, and its retry creates a new one', async () => {
  const resource = aSlowResource(
    {},
    {
      apply: async (request, found) => (found ? void resource.things.clear() : resource.methods.apply(request, found)),
    },
  );
  await resource.update({ name: 'b' });

  const results = [await resource.update({ name: 'b' }), await resource.update({ name: 'b' })];

  expect(results).toMatchObject([
    { reason: expect.stringMatching(/^"b" was adopted, and has vanished/) },
    { status: 'SUCCESS' },
  ]);
});

test('a Delete request does not wait for a soft deletion', async () => {
  const resource = aSlowResource({ deletionMs: Infinity });
  await resource.create({ name: 'a' });

  expect(await resource.delete()).toMatchObject({ status: 'SUCCESS', ms: 0 });
});

describe('an Update in place', () => {
  test('waits for a mark that it has written again, and applies nothing twice', async () => {
    const apply = jest.fn();
    const resource = aSlowResource({ markMs: 60_000 }, { apply });
    apply.mockImplementation(resource.methods.apply);
    await resource.create({ name: 'a' });

    const { status } = await resource.update({ name: 'a', size: 2 });

    expect([status, apply.mock.calls.length]).toEqual(['SUCCESS', 2]);
  });

  /** Each `apply` but the first stores this mark, if the function returns one. */
  async function overwrite(chooseMark: (size: unknown) => string | undefined, old?: Properties) {
    const calls: { size: unknown; token: string }[] = [];
    const resource = aSlowResource(
      {},
      {
        apply: async (request, found) => {
          const { size } = request.properties;
          if (found) calls.push({ size, token: request.idempotencyToken });
          const shortOwner = (found && chooseMark(size)) ?? request.shortOwner;
          await resource.methods.apply({ ...request, shortOwner }, found);
        },
      },
    );
    await resource.create({ name: 'a' });
    return { calls, ...(await resource.update({ name: 'a', size: 'new' }, old ?? { name: 'a', size: 'old' })) };
  }

  test('that removes the mark restores it after 90 seconds, and fails', async () => {
    const { reason, ms, calls } = await overwrite((size) => (size === 'new' ? '' : undefined));

    expect([reason, ms]).toEqual([expect.stringContaining('apply has removed the mark of "a"'), 90_000]);
    expect(calls.map(({ size }) => size)).toEqual(['new', 'old']);
  });

  test('ends with the new properties if the old ones do not restore the mark, each with its own token', async () => {
    const { status, calls } = await overwrite(() => 'payments');

    expect([status, calls.map(({ size }) => size)]).toEqual(['SUCCESS', ['new', 'old', 'new']]);
    expect(new Set(calls.map(({ token }) => token)).size).toBe(3);
  });

  test('never applies the properties of another name', async () => {
    const { status, calls } = await overwrite(() => 'payments', { name: 'b', size: 'old' });

    expect([status, calls.map(({ size }) => size)]).toEqual(['SUCCESS', ['new']]);
  });
});

describe('a replacement without marks', () => {
  afterEach(() => jest.useRealTimers());

  test('abandons the lookup of the old name after 3 seconds, and aborts its signal', async () => {
    jest.useFakeTimers({ doNotFake: ['Date', 'nextTick', 'setImmediate'] });
    const names = new Set<unknown>();
    let onHang: (signal: AbortSignal) => void;
    const hanging = new Promise<AbortSignal>((resolve) => void (onHang = resolve));
    const find: Methods['find'] = async ({ properties: { name }, signal }) => {
      if (name !== 'a') return names.has(name) ? { mark: undefined } : undefined;
      onHang(signal);
      return hang();
    };
    const resource = aSlowResource(
      {},
      { ...NO_MARK, find, apply: ({ properties }) => void names.add(properties.name) },
    );

    const renamed = resource.update({ name: 'b' });
    const signal = await hanging;
    await jest.advanceTimersByTimeAsync(2_999);
    expect([signal.aborted, names.size]).toEqual([false, 0]);
    await jest.advanceTimersByTimeAsync(1);

    expect([signal.aborted, (await renamed).status]).toEqual([true, 'SUCCESS']);
  });

  test('of a missing thing waits for a pending new one to show', async () => {
    const { methods } = aSlowResource({ thingMs: 20_000 });
    const apply: Methods['apply'] = async (request, found) => {
      await methods.apply(request, found);
      return { pending: 'starting' };
    };
    const resource = aSlowResource({}, { ...NO_MARK, ...methods, apply, poll: () => undefined });

    const { status } = await resource.update({ name: 'b' });

    // A pending request has no response yet.
    expect([status, waitedMs >= 20_000]).toEqual([undefined, true]);
  });
});

describe('a unit test with a fixed mock', () => {
  const fixed = () => ({ find: jest.fn(() => undefined), apply: () => {} });
  beforeEach(() => jest.restoreAllMocks());
  afterEach(() => jest.useRealTimers());

  test('does not wait with the default timeout', async () => {
    const methods = fixed();

    await aService().declare(methods).create({ name: 'a' });

    expect(methods.find).toHaveBeenCalledTimes(2);
  });

  test('pauses once with fake timers, whatever its timeout', async () => {
    const methods = fixed();
    const resource = new LocalResource(aService().define(methods), { timeout: 300 });
    jest.useFakeTimers({ doNotFake: ['nextTick', 'setImmediate'] });

    await resource.create({ name: 'a' });

    expect(methods.find).toHaveBeenCalledTimes(3);
  });
});
