/** The check blames a handler only for what it has seen, and says what it may have left. */
import { randomUUID } from 'node:crypto';
import { defineHandler } from '../../../../lambda/runtime';
import { checkHandler, type CustomResourceRequest, type LambdaFunction } from '../../../../local';
import { createNameHandler, type Things } from '../support/in-memory';
import { createPlainHandler } from '../support/plain';
import { check, skipAllBut } from '../support/run';

const GAP = 'InvalidAction: Unknown action: PutDays';
const NO_TABLE = 'ResourceNotFoundException: Requested resource not found';
const DAYS = [1, 2].map((days) => ({ name: 'orders', days }));

let things: Things;
beforeEach(() => {
  things = new Map();
});
const observe = (_id: string, { name }: { name: string }) => things.get(name);

function fail(message: string): never {
  throw new Error(message);
}

/** Keeps a thing under its name. `before` runs first, and returns true if it has handled the request. */
function createHandler(before: (event: CustomResourceRequest) => unknown) {
  return createPlainHandler((event) => {
    const { name, days } = event.ResourceProperties;
    if (before(event) !== true) {
      if (event.RequestType === 'Delete') things.delete(String(name));
      else things.set(String(name), { days });
    }
    return { PhysicalResourceId: String(name) };
  });
}

describe('a handler is unchecked, and checkHandler rejects,', () => {
  test.each([
    [NO_TABLE, /Create what the error names/],
    ['connect ECONNREFUSED', /Start that server/],
    ['TABLE_NAME is not set', /Supply what the error asks for/],
  ])('if every request fails with "%s", until the service has what it needs', async (reason, fix) => {
    let isReady = false;
    const handler = createHandler(() => !isReady && fail(reason));
    const options = { examples: DAYS, skip: skipAllBut(), observe };

    await expect(checkHandler(handler, options)).rejects.toMatchObject({
      message: expect.stringMatching(/^The handler could not be checked[^]*\nNOT CHECKED: /),
      result: {
        verdict: 'unchecked',
        findings: [],
        obstacles: [{ steps: Array(2).fill(expect.stringContaining(reason)), fix: expect.stringMatching(fix) }],
      },
    });
    isReady = true;

    expect((await check(handler, options)).verdict).toBe('no-bug');
  });

  test('if its thing may have existed before the check, although nothing has failed', async () => {
    // No property has this ID, so the check cannot look for the thing before it is created.
    const handler = createPlainHandler(({ RequestType, ResourceProperties: { days } }) => {
      if (RequestType === 'Delete') things.delete('thing-1');
      else things.set('thing-1', { days });
      return { PhysicalResourceId: 'thing-1' };
    });

    const result = await check(handler, { examples: DAYS, observe: (id: string) => things.get(id) });

    expect(result).toMatchObject({ verdict: 'unchecked', broken: [], obstacles: [] });
    expect(result.passed).not.toContain('create');
  });

  test('if its Create stops halfway, and the Delete of its rollback lacks the same table', async () => {
    const handler = createHandler(({ RequestType }) => {
      if (RequestType === 'Create') things.set('orders', {});
      fail(NO_TABLE);
    });

    expect(await check(handler, { examples: DAYS.slice(0, 1), observe })).toMatchObject({
      verdict: 'unchecked',
      broken: [],
      leftovers: [expect.stringContaining('orders')],
    });
  });

  test('if one example refers to something that is missing, which only its logs show', async () => {
    const log = jest.spyOn(console, 'error').mockReturnValue();
    const handler = createHandler(({ ResourceProperties: { days } }) => {
      if (days === '1') return;
      console.error(NO_TABLE);
      fail('Something went wrong');
    });

    const result = await check(handler, { examples: DAYS, observe, skip: skipAllBut('repeated-delete') });
    log.mockRestore();

    expect(result).toMatchObject({ verdict: 'unchecked', passed: ['delete', 'repeated-delete'] });
    expect(result.obstacles[0]?.steps[0]).toContain(NO_TABLE);
  });

  test.each([
    GAP,
    'The function called s3.amazonaws.com, but no emulator is configured.',
    'NoSuchBucket',
    'connect ECONNREFUSED',
    "Secrets Manager can't find the specified secret.",
  ])('if it only cleans up, and its Delete fails with "%s"', async (reason) => {
    const handler = createHandler(({ RequestType }) => RequestType !== 'Delete' || fail(reason));

    expect(await check(handler, { examples: DAYS })).toMatchObject({ verdict: 'unchecked', broken: [] });
  });

  test("if the emulator lacks an action for a later Delete, so that the check's thing stays", async () => {
    let isUpdated = false;
    const handler = createHandler(({ RequestType }) => {
      isUpdated ||= RequestType === 'Update';
      if (RequestType === 'Delete' && isUpdated) fail(GAP);
    });

    expect(await check(handler, { examples: DAYS, observe, skip: skipAllBut('update') })).toMatchObject({
      verdict: 'unchecked',
      broken: [],
      leftovers: [expect.stringContaining('orders')],
    });
  });
});

test('a read that needs an action that the emulator lacks breaks no rule', async () => {
  const handler = defineHandler({ apply: async () => {}, read: async () => fail(GAP) });

  expect((await check(handler, { examples: DAYS, skip: skipAllBut() })).verdict).toBe('no-bug');
});

describe('a bug counts, whatever is missing:', () => {
  test.each<[string, LambdaFunction]>([
    ['no response, for a missing table', async () => fail(NO_TABLE)],
    ['no response, for a missing action', async () => fail(GAP)],
    ['FAILED without a reason', createPlainHandler(() => ({ Status: 'FAILED', PhysicalResourceId: 'a' }))],
  ])('%s', async (_name, handler) => {
    expect(await check(handler, { examples: DAYS })).toMatchObject({
      verdict: 'bug',
      findings: [{ title: 'A request gets no valid response.', rules: ['create'] }],
    });
  });

  test('no response to a request that may fail, until the handler responds with FAILED', async () => {
    const responding = createHandler(
      ({ RequestType }) => RequestType === 'Update' && !things.has('orders') && fail(NO_TABLE),
    );
    const silent = async (event: CustomResourceRequest) =>
      event.RequestType === 'Update' && !things.has('orders') ? fail(NO_TABLE) : responding(event);
    const options = { examples: DAYS, observe, skip: skipAllBut('missing-thing') };

    expect((await check(silent, options)).rules).toEqual(['missing-thing']);
    expect((await check(responding, options)).verdict).toBe('no-bug');
  });

  test('a Create that fails after it has logged a routine "not found"', async () => {
    const log = jest.spyOn(console, 'log').mockReturnValue();
    const handler = createHandler(({ RequestType, ResourceProperties: { days } }) => {
      console.log('Thing not found, creating it');
      if (RequestType === 'Create' && days === '2') fail('days.map is not a function');
    });

    const result = await check(handler, { examples: DAYS, observe, skip: skipAllBut() });
    log.mockRestore();

    expect(result).toMatchObject({ verdict: 'bug', rules: ['create'] });
  });

  test('a Delete that cannot load a file of its own', async () => {
    const handler = createHandler(
      ({ RequestType }) => RequestType === 'Delete' && fail("Cannot find module './clean'"),
    );

    expect(await check(handler, { examples: DAYS })).toMatchObject({ verdict: 'bug', rules: ['delete'] });
  });

  test('a Delete that does not find the thing that observe shows', async () => {
    const handler = createHandler(({ RequestType }) => RequestType === 'Delete' && fail('not found'));

    expect(await check(handler, { examples: DAYS, observe })).toMatchObject({ verdict: 'bug', rules: ['delete'] });
  });

  test('an ignored Update, if the emulator lacks an action for a further one', async () => {
    const handler = createHandler(
      (event) => event.RequestType === 'Update' && (event.OldResourceProperties.days === '1' || fail(GAP)),
    );

    expect((await check(handler, { examples: DAYS, observe, skip: skipAllBut('update') })).rules).toEqual(['update']);
  });

  test('an ignored Update, if another example cannot be created', async () => {
    const handler = createHandler(
      ({ RequestType, ResourceProperties: { days } }) => RequestType === 'Update' || (days === '3' && fail(GAP)),
    );
    const examples = [...DAYS, { name: 'orders', days: 3 }];

    expect(await check(handler, { examples, observe, skip: skipAllBut('update') })).toMatchObject({
      verdict: 'bug',
      obstacles: [{ problem: expect.stringContaining('PutDays') }],
    });
  });

  test('a second Delete that fails, if observe throws later', async () => {
    let isUpdated = false;
    const handler = createHandler(({ RequestType }) => {
      isUpdated ||= RequestType === 'Update';
      if (RequestType === 'Delete' && !things.has('orders')) fail('gone');
    });

    const result = await check(handler, {
      examples: DAYS,
      observe: () => (isUpdated ? fail(GAP) : things.get('orders')),
    });

    expect(result).toMatchObject({ verdict: 'bug', rules: ['repeated-delete'], caveat: expect.stringContaining(GAP) });
  });
});

describe.each([
  ['with observe', observe],
  ['without observe', undefined],
])('a handler that rejects a taken name, %s,', (_name, look) => {
  const options = { examples: DAYS.slice(0, 1), observe: look, skip: skipAllBut('ownership') };

  test('fails the check if the rollback of that Create deletes the thing', async () => {
    expect(await check(createNameHandler(things, { isStrict: true }), options)).toMatchObject({
      verdict: 'bug',
      findings: [{ harm: 'loses data', rules: ['ownership'], fix: expect.stringContaining('ID that no thing has') }],
      leftovers: [],
    });
    expect(things.size).toBe(0);
  });

  test('passes once it follows the fix, and one line covers what its rejections may have left', async () => {
    const handler = createHandler((event) =>
      event.RequestType === 'Delete' ? event.PhysicalResourceId === 'failed' : things.has('orders') && fail('taken'),
    );

    const { verdict, caveat = '' } = await check(handler, options);

    expect([verdict, caveat]).toEqual(['no-bug', expect.not.stringContaining('failed Create')]);
    expect(caveat.match(/deliberately requested a name that was taken.*may still exist/g)).toHaveLength(1);
  });
});

describe('the report says that a request may have left its first step:', () => {
  test.each(['repeated-create', 'interrupted-create', 'recreated-stack'] as const)('a Create in %s', async (rule) => {
    const handler = createHandler((event) => {
      if (event.RequestType === 'Delete') return event.PhysicalResourceId !== 'orders';
      things.set(randomUUID(), {});
      return things.has('orders') && fail('taken');
    });

    const { caveat } = await check(handler, { examples: DAYS, observe, skip: skipAllBut(rule) });

    expect(caveat).toMatch(/^The failed Create of examples\[0\].* may have left/);
  });

  test('an Update, even if the check passes', async () => {
    const handler = createHandler(({ RequestType }) => RequestType === 'Update' && fail(GAP));

    expect(await check(handler, { examples: DAYS, observe, skip: skipAllBut('update') })).toMatchObject({
      verdict: 'no-bug',
      report: expect.stringMatching(/The failed Update to examples\[1\].* may have left/),
    });
  });
});
