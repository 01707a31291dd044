/** A test service that stops, or reaches a quota, shows nothing about the handler. */
import type { CustomResourceRequest } from '../../../../local';
import { createPageHandler, type Things } from '../support/in-memory';
import { createPlainHandler } from '../support/plain';
import { check, skipAllBut } from '../support/run';

const EXAMPLES = [
  { name: 'orders', days: 1 },
  { name: 'orders', days: 2 },
  { name: 'invoices', days: 2 },
];

/** Fails a call of the service by throwing. */
type Guard = (call: 'create' | 'update' | 'delete') => void;

/** A correct handler. The service still shows its things to `observe` after it has stopped for the handler. */
function createSubject(guard: Guard) {
  const pages: Things = new Map();
  const service: Things = Object.assign(new Map(), {
    has: (id: string) => pages.has(id),
    get: (id: string) => pages.get(id),
    set: (id: string, page: Record<string, unknown>) => {
      guard(pages.has(id) ? 'update' : 'create');
      return pages.set(id, page);
    },
    delete: (id: string) => {
      guard('delete');
      return pages.delete(id);
    },
  });
  const observe = (_id: string, { name }: { name: string }) => {
    const page = pages.get(`page-${name}`);
    return page && { days: page.days };
  };
  return { handler: createPageHandler(service), observe };
}

function failAfter(allowed: number, reason: string, counts: (call: string) => boolean = () => true) {
  const state = { calls: 0, hasFailed: false };
  const guard: Guard = (call) => {
    if (!counts(call) || ++state.calls <= allowed) return;
    state.hasFailed = true;
    throw new Error(reason.replace('{call}', call));
  };
  return { guard, state };
}

describe.each([
  ['a service that stops', 'Service Unavailable', undefined],
  ['a quota', 'The daily allowance is used up.', (call: string) => call === 'create'],
])('%s', (_name, reason, counts) => {
  test('leaves a correct handler unchecked, wherever the check is at that moment', async () => {
    const verdicts: string[] = [];
    // The survey has every call, and each later scenario has several.
    for (let allowed = 0; verdicts.at(-1) !== 'no-bug'; allowed += allowed < 16 ? 1 : 3) {
      const { guard, state } = failAfter(allowed, reason, counts);
      const { handler, observe } = createSubject(guard);

      const { verdict, findings, obstacles } = await check(handler, { examples: EXAMPLES, observe });

      expect({ allowed, findings }).toEqual({ allowed, findings: [] });
      expect({ allowed, verdict }).toEqual({ allowed, verdict: state.hasFailed ? 'unchecked' : 'no-bug' });
      if (state.hasFailed) expect(obstacles[0]?.steps.join()).toContain(reason);
      verdicts.push(verdict);
    }
    expect(verdicts.length).toBeGreaterThan(16);
  }, 120_000);
});

describe('a handler that the check cannot see', () => {
  const DAYS = EXAMPLES.slice(0, 2);
  const createBlindHandler = (work: (event: CustomResourceRequest) => void) =>
    createPlainHandler((event) => {
      work(event);
      return { PhysicalResourceId: 'orders' };
    });

  test('is unchecked if its service stops at any request after the first Delete, with any words', async () => {
    for (let allowed = 2; allowed < 30; allowed++) {
      const { guard } = failAfter(allowed, 'Oops');

      const { verdict } = await check(
        createBlindHandler(() => guard('update')),
        { examples: DAYS },
      );

      expect({ allowed, verdict }).toEqual({ allowed, verdict: 'unchecked' });
    }
  }, 60_000);

  test('only skips the rules that need a name which its Delete has not freed', async () => {
    let state: 'missing' | 'created' | 'changed' = 'missing';
    const handler = createBlindHandler((event) => {
      if (event.RequestType === 'Create' && state !== 'missing') throw new Error('orders already exists');
      if (event.RequestType === 'Create') state = 'created';
      if (event.RequestType === 'Delete' && state === 'created') state = 'missing';
      if (event.RequestType === 'Update' && event.OldResourceProperties.days !== event.ResourceProperties.days) {
        state = 'changed';
      }
    });

    expect(await check(handler, { examples: DAYS, skip: skipAllBut('update', 'rollback') })).toMatchObject({
      verdict: 'no-bug',
      obstacles: [],
      skipped: expect.arrayContaining([{ rule: 'rollback', reason: expect.stringContaining('already exists') }]),
    });
  });

  test('has a bug that was seen before its service stopped, and gets no further request', async () => {
    const requests: string[] = [];
    let isStopped = false;
    const handler = createBlindHandler((event) => {
      const previous = requests.at(-1);
      requests.push(event.RequestType);
      isStopped ||= event.RequestType === 'Update' && event.ResourceProperties.days === '2' && previous === 'Create';
      if (isStopped) throw new Error('Oops');
      if (event.RequestType === 'Delete' && previous === 'Delete') throw new Error('No such thing');
    });

    const result = await check(handler, { examples: DAYS });

    expect(result).toMatchObject({ verdict: 'bug', rules: ['repeated-delete'], obstacles: [expect.anything()] });
    expect(result.report).toContain(
      'NOT CHECKED: The test service failed a request. It may have stopped, be overloaded, or have reached a quota.',
    );
    // Only the control of each example follows the failed Update, besides the cleanup.
    expect(requests.slice(requests.lastIndexOf('Update')).filter((type) => type !== 'Delete')).toEqual([
      'Update',
      'Create',
      'Create',
    ]);
  });

  test.each([
    'LimitExceeded: A managed policy can have up to 5 versions.',
    'ValidationException: throttlingRateLimit must be a number',
    'fetch failed',
    '2026-01-05 12:00:00,503 Cannot update order-429 at index.js:502:7',
  ])('has a bug if only its Update fails, even with "%s"', async (reason) => {
    const handler = createBlindHandler(({ RequestType }) => {
      if (RequestType === 'Update') throw new Error(reason);
    });

    expect(await check(handler, { examples: DAYS, skip: skipAllBut('update') })).toMatchObject({
      verdict: 'bug',
      rules: ['update'],
      obstacles: [],
    });
  });
});

test('the number of Creates that the report asks for is enough for three examples', async () => {
  const { guard } = failAfter(50, 'The daily allowance is used up.', (call) => call === 'create');
  const { handler, observe } = createSubject(guard);

  expect((await check(handler, { examples: EXAMPLES, observe })).verdict).toBe('no-bug');
});

describe('a service that rejects a taken name', () => {
  const UNCLEAR = 'Request failed with status code 422';
  interface Faults {
    readonly quota?: readonly [creates: number, reason: string];
    /** What a Delete does instead, if the thing has been updated. */
    readonly afterUpdate?: () => void;
    readonly onDelete?: () => void;
  }

  function createStrictSubject({ quota, afterUpdate, onDelete }: Faults) {
    const things: Things = new Map();
    const { guard } = failAfter(quota?.[0] ?? Infinity, quota?.[1] ?? '');
    const handler = createPlainHandler((event) => {
      const { name, days } = event.ResourceProperties;
      if (event.RequestType === 'Delete') {
        const id = event.PhysicalResourceId;
        if (things.has(id)) onDelete?.();
        return things.get(id)?.isUpdated && afterUpdate ? afterUpdate() : void things.delete(id);
      }
      if (event.RequestType === 'Create' && things.has(String(name))) throw new Error(UNCLEAR);
      if (event.RequestType === 'Create') guard('create');
      const isUpdated = event.RequestType === 'Update' && event.OldResourceProperties.days !== days;
      things.set(String(name), { days, isUpdated });
      return { PhysicalResourceId: String(name) };
    });
    return { handler, observe: (id: string) => things.get(id) && { days: things.get(id)?.days } };
  }

  const fail = (reason: string) => (): never => {
    throw new Error(reason);
  };
  const options = { examples: EXAMPLES.slice(0, 2), skip: skipAllBut('update', 'rollback') };

  test('with any words keeps the finding about a thing that observe still shows', async () => {
    const { handler, observe } = createStrictSubject({ afterUpdate: fail('Request failed with status code 412') });

    expect(await check(handler, { ...options, observe })).toMatchObject({ verdict: 'bug', rules: ['delete'] });
  });

  test('with any words only skips rules, if an example with another name can be created', async () => {
    const { handler } = createStrictSubject({ afterUpdate: () => undefined });

    expect(await check(handler, { ...options, examples: EXAMPLES })).toMatchObject({
      verdict: 'no-bug',
      obstacles: [],
    });
  });

  test('with unclear words leaves its only name unchecked, until observe shows the thing', async () => {
    const create = () => createStrictSubject({ afterUpdate: () => undefined });
    const { handler, observe } = create();

    expect((await check(create().handler, options)).verdict).toBe('unchecked');
    expect(await check(handler, { ...options, observe })).toMatchObject({ verdict: 'bug', rules: ['delete'] });
  });

  test.each([
    'You have already created the maximum number of pages today.',
    'Quota exceeded. Upgrade, or try another region.',
    '409 Conflict: LimitExceeded',
  ])('is unchecked at the quota "%s", which has the words of a taken name', async (reason) => {
    for (const creates of [2, 6]) {
      const { handler, observe } = createStrictSubject({ quota: [creates, reason] });

      expect((await check(handler, { ...options, observe })).verdict).toBe('unchecked');
    }
  });

  test.each([7, 9, 13])('is unchecked if it stops after %d calls, and its errors name each call', async (allowed) => {
    const { guard } = failAfter(allowed, 'An error occurred (InternalFailure) when calling the {call} operation');
    const things: Things = new Map();
    const handler = createPlainHandler(({ RequestType, ResourceProperties: { name, days } }) => {
      guard(RequestType === 'Delete' ? 'delete' : 'create');
      if (RequestType === 'Delete') things.delete(String(name));
      else things.set(String(name), { days });
      return { PhysicalResourceId: String(name) };
    });

    const result = await check(handler, { examples: EXAMPLES, observe: (_id, { name }) => things.get(name) });

    expect(result).toMatchObject({ verdict: 'unchecked', findings: [] });
  });

  test.each(['Errors 503', 'throttled-calls'])('has not failed if an error quotes the name "%s"', async (name) => {
    const handler = createPlainHandler(({ RequestType }) => {
      if (RequestType === 'Update') throw new Error(`The days of ${name} cannot change.`);
      return { PhysicalResourceId: name };
    });

    const result = await check(handler, {
      examples: [1, 2].map((days) => ({ name, days })),
      skip: skipAllBut('rollback'),
    });

    expect(result.verdict).toBe('no-bug');
  });

  test('has a bug if its Delete has a host that does not exist', async () => {
    const { handler, observe } = createStrictSubject({ onDelete: fail('getaddrinfo ENOTFOUND undefined') });

    expect(await check(handler, { ...options, observe })).toMatchObject({ verdict: 'bug', rules: ['delete'] });
  });
});

test.each(['Request failed with status code 429', 'connect ECONNREFUSED 127.0.0.1:5432', '403: Quota exceeded'])(
  'a single failure with "%s" is never a bug of the handler',
  async (reason) => {
    const verdicts = new Set<string>();
    for (let moment = 1; moment < 40; moment += moment < 8 ? 1 : 5) {
      let calls = 0;
      const { handler, observe } = createSubject(() => {
        if (++calls === moment) throw new Error(reason);
      });

      const { verdict, findings } = await check(handler, { examples: EXAMPLES, observe });

      expect({ moment, findings }).toEqual({ moment, findings: [] });
      verdicts.add(verdict);
    }
    expect([verdicts.has('unchecked'), verdicts.has('bug')]).toEqual([true, false]);
  },
  60_000,
);
