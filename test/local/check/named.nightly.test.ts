/** Checks named handlers in this process. The CLI has cli/commands/check/check-named.nightly.test.ts. */
import { createRecordHandler, RECORDS, toKey, type Bug, type Records } from './support/named';
import { check } from './support/run';
import { defineNamedHandler } from '../../../lambda/runtime';
import type { LambdaFunction } from '../../../local';
import { RULE_NAMES } from '../../../local/check/model/rule-book';

const PASSED = { verdict: 'no-bug', passed: RULE_NAMES, warnings: [], report: '' };

/** What the author of a named handler does not have. `read` is also the name of a rule. */
const FOREIGN =
  /`read`|\bread (?:still|does|fail|must|has)|\bowns\b(?! it)|checkpoint|On (?:Create|Update|Delete)|new (?:physical )?ID|[{]\w/;

let records: Records;
beforeEach(() => {
  records = new Map();
});

const observe = (_id: string, properties: (typeof RECORDS)[number]) => records.get(toKey(properties));

describe.each([
  ['with observe', { examples: RECORDS, observe }],
  ['without observe', { examples: RECORDS }],
])('%s', (_, options) => {
  test('a sound handler passes every rule, and leaves nothing', async () => {
    expect(await check(createRecordHandler(records), options)).toMatchObject(PASSED);
    expect(records.size).toBe(0);
  });

  // Each bug is the only difference from the sound handler, so the test above follows its fix.
  test.each<readonly [Bug, string]>([
    ['apply forgets the mark', 'In `apply`, store `owner` or `shortOwner`'],
    ['apply overwrites the mark', 'In `apply`, keep `owner` or `shortOwner`'],
    ['apply overwrites the mark only in a change', 'In `apply`, keep `owner` or `shortOwner`'],
    ['apply always creates', 'In `apply`, create the thing exactly if `find` has returned undefined.'],
    ['apply creates nothing for a changed value', 'In `apply`, create the thing exactly if'],
    ['find swallows its error', 'Do not hide an error of `find`.'],
    ['find returns the wrong field', 'let `find` return the thing with that value as `mark`'],
    ['find returns only the mark', 'let `find` return the thing with that value as `mark`'],
    ['find throws for a missing thing', 'let `find` return undefined for it'],
    ["find hides other owners' things", 'In `find`, return the thing whoever owns it'],
    ['delete does nothing', 'In `delete`, remove everything that `apply` has created.'],
    ['delete fails', 'In `delete`, remove everything that `apply` has created.'],
    ['delete ignores the zone', 'name the thing by all properties in replaceOn'],
    ['replaceOn omits the zone', 'list the property in replaceOn, and use it in `find`'],
    ['replaceOn lists the value', 'In replaceOn, list only the properties that `find` looks up.'],
  ])("if %s, every fix is about the author's methods", async (bug, fix) => {
    const { verdict, findings, obstacles, leftovers, report } = await check(createRecordHandler(records, bug), options);

    const fixes = [...findings, ...obstacles].map((one) => one.fix);
    expect(verdict).not.toBe('no-bug');
    expect(new Set(fixes.map((one) => one.includes(fix)))).toEqual(new Set([true]));
    expect(report).not.toMatch(FOREIGN);
    expect(leftovers).toHaveLength(records.size);
  });

  test.each<Bug>(['apply forgets the mark', 'apply overwrites the mark'])(
    'if %s, the check blames apply alone, and stops at the first thing that stays',
    async (bug) => {
      const { findings, report } = await check(createRecordHandler(records, bug), options);

      expect(findings.map(({ title }) => title)).toEqual([
        '`apply` does not leave an ownership mark that `find` shows.',
      ]);
      expect(report).not.toMatch(/`delete`|fix (?:the rule )?"delete"|fix the Delete|opt out|If this is a rollback/i);
      expect([...records.keys()]).toEqual(['com/shop']);
    },
  );

  test.each<readonly [string, string | undefined, Bug | undefined]>([
    ['no mark', undefined, undefined],
    ["another owner's mark", 'theirs', undefined],
    ['no mark, although find hides it', undefined, "find hides other owners' things"],
  ])("the last example's thing stops the check before its first request, if it has %s", async (_case, comment, bug) => {
    records.set('org/blog', { value: 'precious', comment });
    const write = jest.spyOn(records, 'set');

    await expect(check(createRecordHandler(records, bug), options)).rejects.toThrow(
      'The thing of examples[3] (name "blog", zone "org") already exists. Nothing was changed.',
    );
    expect(write).not.toHaveBeenCalled();
    expect(records.size).toBe(1);
  });

  test('a find that returns a missing thing is told to return undefined', async () => {
    const handler = createRecordHandler(records, 'find returns a missing thing');

    await expect(check(handler, options)).rejects.toThrow('If the thing does not exist, find must return undefined.');
  });

  test('a handler whose things are meant to stay passes once it skips delete', async () => {
    const handler = createRecordHandler(records, 'delete does nothing');

    expect(await check(handler, { ...options, skip: { delete: 'records stay' } })).toMatchObject({ rules: [] });
  });
});

test('only observe shows that apply ignores a change', async () => {
  const handler = createRecordHandler(records, 'apply ignores a change');

  const observed = await check(handler, { examples: RECORDS, observe });
  const unobserved = await check(handler, { examples: RECORDS });

  expect(observed.findings).toMatchObject([
    { fix: expect.stringContaining('In `apply`, even if the thing was found') },
  ]);
  expect(observed.report).not.toMatch(FOREIGN);
  expect(unobserved.coverage).toContain('an ignored change can pass');
});

test("an earlier check's thing stops the check, even if observe cannot look for it", async () => {
  const options = { examples: RECORDS, observe: (id: string) => records.get(id) };
  await check(createRecordHandler(records, 'delete does nothing'), options);

  await expect(check(createRecordHandler(records), options)).rejects.toThrow('already exists. Nothing was changed.');
  expect([...records.keys()]).toEqual(['com/shop']);
});

test('an observe that takes the ID for the name is told what the ID is, and passes once it uses that', async () => {
  const handler = createRecordHandler(records);

  const { findings } = await check(handler, { examples: RECORDS, observe: (id) => records.get(`com/${id}`) });
  records.clear();

  expect(findings).toMatchObject([{ fix: expect.stringContaining('the values of replaceOn, joined by slashes') }]);
  expect(await check(handler, { examples: RECORDS, observe: (id) => records.get(id) })).toMatchObject(PASSED);
});

test('a handler behind a wrapper gets the same advice, and passes every rule once it is sound', async () => {
  const checkWrapped = async (bug?: Bug) => {
    const handler = createRecordHandler(records, bug);
    const wrapper: LambdaFunction = async (event, context) => handler(event, context);
    return check(wrapper, { examples: RECORDS, observe });
  };

  expect((await checkWrapped('replaceOn omits the zone')).report).toContain('and use it in `find`');
  expect(await checkWrapped()).toMatchObject(PASSED);
});

test('a service that is slow to show a mark is no bug', async () => {
  const hidden = new Set<string>();
  const handler = defineNamedHandler({
    replaceOn: ['zone', 'name'],
    find: async ({ properties }) => {
      const record = records.get(toKey(properties));
      return record && { mark: hidden.delete(toKey(properties)) ? undefined : record.comment };
    },
    apply: async ({ properties, owner }, found) => {
      if (!found) hidden.add(toKey(properties));
      records.set(toKey(properties), { value: properties.value, comment: owner });
    },
    delete: async ({ properties }) => records.delete(toKey(properties)),
  });

  expect(await check(handler, { examples: RECORDS, observe })).toMatchObject(PASSED);
});

test('a rejected change passes in a separate check that opts out of update', async () => {
  const handler = defineNamedHandler({
    replaceOn: ['zone', 'name'],
    find: async ({ properties }) => {
      const record = records.get(toKey(properties));
      return record && { mark: record.comment, value: record.value };
    },
    apply: async ({ properties, owner }, found) => {
      if (found && found.value !== properties.value) throw new Error('The value is permanent.');
      records.set(toKey(properties), { value: properties.value, comment: owner });
    },
    delete: async ({ properties }) => records.delete(toKey(properties)),
  });

  expect((await check(handler, { examples: RECORDS })).report).toContain('move that example to a separate check');
  expect(await check(handler, { examples: RECORDS.slice(1) })).toMatchObject(PASSED);
  expect(await check(handler, { examples: RECORDS, skip: { update: 'permanent' } })).toMatchObject({
    verdict: 'no-bug',
  });
});

test('a find that is slow to show a new thing is no bug', async () => {
  const showsAt = new Map<string, number>();
  const handler = defineNamedHandler({
    replaceOn: ['zone', 'name'],
    find: async ({ properties }) => {
      const record = records.get(toKey(properties));
      return record && Date.now() >= (showsAt.get(toKey(properties)) ?? 0) ? { mark: record.comment } : undefined;
    },
    apply: async ({ properties, owner }, found) => {
      if (!found && records.has(toKey(properties))) throw new Error('The record already exists.');
      if (!found) showsAt.set(toKey(properties), Date.now() + 50);
      records.set(toKey(properties), { value: properties.value, comment: owner });
    },
    delete: async ({ properties }) => records.delete(toKey(properties)),
  });

  expect(await check(handler, { examples: RECORDS })).toMatchObject(PASSED);
  expect(records.size).toBe(0);
});

test('a handler whose things take time to disappear is told to return pending, and passes once it does', async () => {
  const createHandler = (waits: boolean) =>
    defineNamedHandler({
      replaceOn: ['zone', 'name'],
      find: async ({ properties }) => {
        const record = records.get(toKey(properties));
        return record && { mark: record.comment };
      },
      apply: async ({ properties, owner }) =>
        void records.set(toKey(properties), { value: properties.value, comment: owner }),
      // The service finishes a deletion by the time of the first poll.
      delete: async () => (waits ? { pending: 'deleting' } : undefined),
      poll: async ({ properties }) => void records.delete(toKey(properties)),
    });

  const { findings } = await check(createHandler(false), { examples: RECORDS, observe });
  records.clear();

  expect(findings).toMatchObject([{ fix: expect.stringContaining('return `{ pending }` from `delete`') }]);
  expect(await check(createHandler(true), { examples: RECORDS, observe })).toMatchObject(PASSED);
});
