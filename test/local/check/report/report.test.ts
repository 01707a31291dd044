/** One cause is one finding, and a rule passes only if the check has really checked it. */
import { randomUUID } from 'node:crypto';
import { defineHandler } from '../../../../lambda/runtime';
import type { CustomResourceRequest, LambdaContext } from '../../../../local';
import { findEmulatorGap, shortenReason } from '../../../../local/check/failures/reasons';
import { formatAdvice } from '../../../../local/check/model/advice';
import { RULES } from '../../../../local/check/model/rule-book';
import { listDifferences } from '../../../../local/check/values/compare';
import { createFlagHandler, createNaiveHandler, createNameHandler, type Things } from '../support/in-memory';
import { createPlainHandler } from '../support/plain';
import { check, skipAllBut } from '../support/run';

const DAYS = [1, 2, 3].map((days) => ({ name: 'orders', days }));

let things: Things;
beforeEach(() => {
  things = new Map();
});
const observe = (id: string) => things.get(id);

/** A handler with a thing for each stack. `override` returns true if it has handled the request. */
function createHandler(override: (event: CustomResourceRequest, days: unknown) => unknown) {
  return createPlainHandler((event) => {
    const { days } = event.ResourceProperties;
    const id =
      event.RequestType === 'Create' ? `${event.StackId}/${event.LogicalResourceId}` : event.PhysicalResourceId;
    if (override(event, days) !== true) {
      if (event.RequestType === 'Delete') things.delete(id);
      else things.set(id, { days });
    }
    return { PhysicalResourceId: id };
  });
}

function fail(message: string): never {
  throw new Error(message);
}

describe('findings', () => {
  test('are grouped by cause, and ordered by harm', async () => {
    const { findings, rules } = await check(createNaiveHandler(things), {
      examples: [{ name: 'a' }, { name: 'b' }],
      observe,
    });

    expect(rules).toHaveLength(5);
    expect(findings).toMatchObject([
      { harm: 'loses data', rules: ['failed-update'] },
      { harm: 'gets a stack stuck', rules: ['repeated-delete', 'cancelled-create'] },
      { harm: 'orphans a thing', rules: ['repeated-create', 'interrupted-create'] },
    ]);
  });

  test('show where two long values differ', async () => {
    const examples = ['read', 'write'].map((action) => ({ days: `${'a'.repeat(400)} ${action}` }));
    const handler = createHandler((event) => event.RequestType === 'Update');

    const { findings } = await check(handler, { examples, observe, skip: skipAllBut('update') });

    expect(findings[0]?.problem).toMatch(/thing\.days is \.\.\.a+ read", but \.\.\.a+ write"/);
  });

  test('about a second owner are one, which shows a renamed construct, and its opt-out covers all', async () => {
    const options = { examples: DAYS.slice(0, 2), observe };

    const { findings, report } = await check(createNameHandler(things), { ...options, require: ['ownership'] });
    const optedOut = await check(createNameHandler(things), { ...options, skip: { ownership: 'no tags' } });

    expect(findings).toMatchObject([{ rules: ['ownership', 'cancelled-create', 'late-delete'] }]);
    expect(report).toMatch(/The renamed construct has lost its thing "orders"[^]*skip: \{ 'ownership'/);
    expect(optedOut).toMatchObject({ broken: [], leftovers: [] });
  });

  test('about a second owner are a warning for a handler of another library', async () => {
    const result = await check(createNameHandler(things), {
      examples: [...DAYS, { name: 'refunds', days: 1 }],
      observe,
    });

    expect(result).toMatchObject({
      broken: [],
      leftovers: [],
      passed: expect.arrayContaining(['delete', 'cancelled-create']),
      warnings: [expect.stringMatching(/renamed construct.*require: \['ownership'\]/)],
      coverage: expect.stringContaining("To check 2 more, use require: ['ownership']."),
    });
  });

  test('about a second owner break a rule for defineHandler, without being asked for', async () => {
    const options = { examples: DAYS, observe: () => things.get('orders'), skip: skipAllBut('ownership') };

    expect((await check(createFlagHandler(things), options)).rules).toEqual(['ownership']);
  });

  test('about another cause stay beside the warning of a second owner', async () => {
    const handler = createPlainHandler(({ RequestType, ResourceProperties: { name } }) => {
      if (RequestType === 'Delete') things.delete(String(name));
      if (RequestType !== 'Create') return undefined;
      things.set(String(name), {});
      return { PhysicalResourceId: String(name) };
    });

    const { rules, warnings } = await check(handler, { examples: [{ name: 'a' }, { name: 'b' }], observe });

    expect([rules, warnings]).toEqual([expect.arrayContaining(['delete']), [expect.stringContaining('renamed')]]);
  });

  test('the last line counts the checked rules, and says what enables the others', async () => {
    const { report } = await check(createNameHandler(things), { examples: DAYS.slice(0, 1) });

    expect(report.split('\n').at(-1)).toBe(
      'Checked 6 of 15 rules. To check 4 more, use the option "observe". ' +
        'To check 3 more, add an example with other values to the option "examples". 2 are opted out or not applicable.',
    );
  });

  test.each([
    ['keeps it in an Update', true, []],
    ['returns a new one for an Update', false, [expect.stringContaining('followed by a Delete')]],
  ])("a log stream's name as the ID is a risk only if it changes: the handler %s", async (_name, keeps, warnings) => {
    const handler = async (event: CustomResourceRequest, context: LambdaContext) => {
      const id = keeps && event.RequestType !== 'Create' ? event.PhysicalResourceId : context.logStreamName;
      await createPlainHandler(() => ({ PhysicalResourceId: id }))(event);
    };

    expect(await check(handler, { examples: [{}], skip: skipAllBut() })).toMatchObject({ warnings });
  });

  test.each([
    ['Error: denied\n    at async step (index.js:1:2)\n    at JSON.parse (<anonymous>)', 'Error: denied'],
    [
      'Traceback (most recent call last):\n  File "index.py", line 3, in f\n    g()\n    ^^^\nKeyError: 1',
      'KeyError: 1',
    ],
    ['Denied. See the details in CloudWatch Log Stream: 2026/01/01/[$LATEST]0', 'Denied.'],
    ['The name must have\n  at least 3 letters', 'The name must have\nat least 3 letters'],
  ])('have no stack frames: %j', (reason, message) => {
    expect(shortenReason(reason)).toBe(message);
  });
});

describe('a fix names only APIs that the handler has', () => {
  // Only `defineHandler` has a `read` that the check can call.
  const fixes = Object.entries(RULES).flatMap(([rule, { fix }]) => (rule === 'read' ? [] : [fix]));
  const TYPESCRIPT = /\b[a-z]+[A-Z]\w+|undefined|`own/;
  const PYTHON = /@handler|`request\.|replace_on/;

  test.each([
    ['defineHandler', [true, false]],
    ['custom_resource_kit', [false, true]],
    ['plain', [false, false]],
  ] as const)('in the rule book: %s', (api, expected) => {
    const advice = formatAdvice(fixes.join('\n'), api);

    expect([TYPESCRIPT.test(advice), PYTHON.test(advice)]).toEqual(expected);
    expect(advice).not.toContain('{');
  });

  const rename = { examples: [{ name: 'a' }, { name: 'b' }], skip: skipAllBut('update') };
  const observeName = (_id: string, { name }: { name: string }) => things.get(name);

  test('a handler of another library is told to return a new ID, which fixes it', async () => {
    const play = async (toId: (name: string) => string) => {
      const handler = createPlainHandler(({ RequestType, ResourceProperties: { name } }) => {
        if (RequestType === 'Delete') return void things.delete(String(name));
        things.set(String(name), { name });
        return { PhysicalResourceId: toId(String(name)) };
      });
      return (await check(handler, { ...rename, observe: observeName })).findings.map(({ fix }) => fix);
    };

    expect(await play(() => 'constant')).toEqual([
      'For each property that names the thing, return a new physical ID when the property changes.',
    ]);
    expect(await play(String)).toEqual([]);
  });

  test('defineHandler is recognized behind a wrapper', async () => {
    const handler = defineHandler({
      apply: async ({ properties }) => void things.set(String(properties.name), {}),
      delete: async ({ properties }) => things.delete(String(properties.name)),
    });
    const wrapper = async (event: CustomResourceRequest, context: LambdaContext) => handler(event, context);

    expect((await check(wrapper, { ...rename, observe: observeName })).report).toContain('replaceOn');
  });
});

describe('an action that the emulator does not implement', () => {
  test.each([
    ['InvalidAction: Unknown action: GetOpsSummary', true],
    [
      'An error occurred (500) when calling the GetOpsSummary operation (reached max retries: 4): <!doctype html>',
      true,
    ],
    [`Unexpected token '<', "<!doctype "... is not valid JSON\n  Deserialization error: to see the raw response`, true],
    ['NotImplementedError: Update is not implemented', false],
    ['Unknown request type: Update', false],
  ])('is recognized: %s', (reason, isGap) => {
    expect(findEmulatorGap(reason) !== undefined).toBe(isGap);
  });

  test('skips the rules that need it', async () => {
    const handler = createHandler(({ RequestType }) => RequestType === 'Update' && fail('Unknown action: PutDays'));

    const result = await check(handler, { examples: DAYS, observe, skip: skipAllBut('update', 'repeated-delete') });

    expect(result).toMatchObject({ broken: [], passed: ['create', 'delete', 'repeated-delete'] });
    expect(result.report).toMatch(/update: The emulator does not implement.*PutDays/);
  });

  test('fails the check if no rule can be checked, without blaming the handler', async () => {
    const result = await check(
      createHandler(() => fail('Unknown action: PutDays')),
      { examples: DAYS },
    );

    expect(result).toMatchObject({ verdict: 'unchecked', broken: [] });
  });
});

describe('a pass means something', () => {
  test.each(['1', '2'])(
    'an example that cannot be created hides no rule for the others (days: %s)',
    async (invalid) => {
      const handler = createHandler(
        ({ RequestType }, days) => RequestType === 'Update' || (days === invalid && fail('not allowed')),
      );

      const { rules, warnings } = await check(handler, { examples: DAYS, observe, skip: skipAllBut('update') });

      expect([rules, warnings]).toEqual([['create', 'update'], [expect.stringContaining('without examples[')]]);
    },
  );

  test('an Update that fails hides no rollback of another', async () => {
    const handler = createHandler((event) => {
      if (event.RequestType === 'Update' && event.ResourceProperties.days === '2') fail('not allowed');
    });

    const { broken } = await check(handler, { examples: DAYS, observe, skip: skipAllBut('rollback') });

    expect(broken).toMatchObject([
      { rule: 'rollback', steps: expect.arrayContaining([expect.stringContaining('examples[2]')]) },
    ]);
  });

  test('a rule whose scenario would meet a thing that an earlier one has left is skipped', async () => {
    const handler = createPlainHandler(({ RequestType, ResourceProperties: { days } }) => {
      const isLocked = RequestType === 'Update' || things.get('orders')?.isLocked === true;
      if (RequestType !== 'Delete') things.set('orders', { days, isLocked });
      else if (!isLocked) things.delete('orders');
      return { PhysicalResourceId: 'orders' };
    });

    const result = await check(handler, { examples: DAYS, observe, ignore: ['isLocked'] });

    expect(result).toMatchObject({ rules: ['delete'], passed: ['create', 'repeated-delete'] });
    expect(result.skipped).toContainEqual({ rule: 'ownership', reason: expect.stringContaining('cannot start clean') });
  });

  test('an Update of a kept thing does not pass if no Create has changed it either', async () => {
    const handler = defineHandler({
      apply: async ({ properties }) => void things.set('orders', things.get('orders') ?? properties),
    });

    const { passed } = await check(handler, {
      examples: DAYS,
      observe: () => things.get('orders'),
      skip: skipAllBut('update'),
    });

    expect(passed).toEqual(['create']);
  });

  describe('if things stay, and the thing of the new example has existed beforehand', () => {
    const play = async (
      examples: { name: string; days?: number }[],
      writes: readonly string[],
      toId: (name: unknown) => string = String,
    ) => {
      const handler = createPlainHandler(({ RequestType, ResourceProperties: { name, days } }) => {
        if (writes.includes(RequestType)) things.set(String(name), { name, days });
        return RequestType === 'Delete' ? undefined : { PhysicalResourceId: toId(name) };
      });
      const skip = { ...skipAllBut('update'), delete: 'they are kept' };
      return check(handler, { examples, observe: (_id, { name }) => things.get(name), skip });
    };

    test.each([
      ['keeps its ID', () => 'constant'],
      ['returns a new ID', String],
      ['returns an ID that no Create has', () => String(Math.random())],
    ])('an ignored Update that %s does not pass', async (_name, toId) => {
      const { skipped } = await play([{ name: 'a' }, { name: 'b' }], ['Create'], toId);

      expect(skipped).toContainEqual({ rule: 'update', reason: expect.stringContaining('existed before the Update') });
    });

    test('an observe that rejects IDs of another format still decides the rule', async () => {
      const handler = createPlainHandler(({ RequestType, ResourceProperties: { days } }) => {
        if (RequestType !== 'Delete') things.set('arn:orders', { days });
        return { PhysicalResourceId: 'arn:orders' };
      });
      const find = async (id: string) => things.get(id) ?? Promise.reject(new Error('Invalid ARN'));
      const skip = { ...skipAllBut('update'), delete: 'it is kept' };

      expect((await check(handler, { examples: DAYS, observe: find, skip })).passed).toContain('update');
    });

    test('examples that name the same thing decide the rule, as the report advises', async () => {
      expect((await play(DAYS, ['Create'])).rules).toEqual(['update']);
      expect((await play(DAYS, ['Create', 'Update'])).passed).toContain('update');
    });
  });

  type Method = (request: object) => Promise<void>;
  test.each<[string, (method: Method) => Method]>([
    [
      'rest parameters',
      (method) =>
        async (...given) =>
          method(...given),
    ],
    ['a spy', (method) => jest.fn(method)],
    ['bind', (method) => jest.fn(method).bind(undefined)],
  ])('a delete behind %s is still checked', async (_name, wrap) => {
    const handler = defineHandler({
      create: async ({ defaultPhysicalResourceId: id }) => void things.set(id, {}),
      update: async () => {},
      delete: wrap(async (request) => void request),
    });

    expect((await check(handler, { examples: DAYS, observe })).rules).toEqual(['delete']);
  });

  const rule = (port: number) => ({ id: randomUUID(), port, at: new Date().toISOString() });
  const tags = (stage: string) => [
    { Key: 'owner', Value: randomUUID() },
    { Key: 'stage', Value: stage },
  ];
  test.each<[string, () => unknown, () => unknown, boolean]>([
    ['the same members in another order', () => [rule(22), rule(443)], () => [rule(443), rule(22)], false],
    ['an extra member', () => [rule(443)], () => [rule(22), rule(443)], true],
    ['a duplicate', () => [rule(443)], () => [rule(443), rule(443)], true],
    ['no list', () => [rule(443)], () => undefined, true],
    ['a nested list', () => [{ rules: [rule(22)] }], () => [{ rules: [rule(23)] }], true],
    ['the same tags', () => tags('test'), () => tags('test'), false],
    ['another tag beside a generated one', () => tags('test'), () => tags('live'), true],
    ['other generated IDs', () => [randomUUID()], () => [randomUUID()], false],
    ['an ignored field', () => [{ ...rule(22), hits: 0 }], () => [{ ...rule(22), hits: 1 }], false],
  ])('a list with generated values is compared: %s', (_name, createExpected, createActual, differs) => {
    const capture = (list: unknown) => ({ id: 'thing', state: { list } });

    const differences = listDifferences(
      [createExpected(), createExpected()].map(capture),
      capture(createActual()),
      true,
      ['hits'],
    );

    expect(differences.length > 0).toBe(differs);
  });
});
