/** Checks handlers for a service that has names, and no place for a mark. */
import { createNameHandler, type Things } from './support/in-memory';
import { check } from './support/run';
import { defineHandler, defineNamedHandler, type ResourceRequest } from '../../../lambda/runtime';
import { RULE_NAMES } from '../../../local/check/model/rule-book';

const examples = [
  { name: 'reader', days: 1 },
  { name: 'reader', days: 2 },
  { name: 'writer', days: 2 },
];
const MARK_RULES = ['repeated-create', 'interrupted-create', 'recreated-stack', 'late-delete'];
const PASSED = {
  verdict: 'no-bug',
  passed: RULE_NAMES.filter((rule) => !MARK_RULES.includes(rule)),
  warnings: [],
  report: '',
};

let things: Things;
beforeEach(() => {
  things = new Map();
});

const observe = (_id: string, { name }: { name: string }) => things.get(name);

type Request = Pick<ResourceRequest, 'owner' | 'requestType'>;

/** @param shows whether `find` returns a thing that exists */
function createRoleHandler(
  shows: (name: string, request: Request) => boolean = () => true,
  onCreate?: (name: string, request: Request) => void,
) {
  return defineNamedHandler({
    replaceOn: ['name'],
    hasMark: false,
    find: async (request) => {
      const name = String(request.properties.name);
      return shows(name, request) ? things.get(name) : undefined;
    },
    apply: async (request, found) => {
      const name = String(request.properties.name);
      if (!found) onCreate?.(name, request);
      things.set(name, { days: request.properties.days });
    },
    delete: async ({ properties }) => things.delete(String(properties.name)),
  });
}

describe.each([
  ['with observe', { examples, observe }],
  ['without observe', { examples }],
])('a named handler, %s', (_, options) => {
  test('passes without an opt-out or a report, and leaves nothing', async () => {
    expect(await check(createRoleHandler(), options)).toMatchObject(PASSED);
    expect(things.size).toBe(0);
  });

  test('is not blamed if find is slow to show a new thing', async () => {
    const showsAt = new Map<string, number>();
    const handler = createRoleHandler(
      (name) => Date.now() >= (showsAt.get(name) ?? 0),
      (name) => showsAt.set(name, Date.now() + 50),
    );

    expect(await check(handler, options)).toMatchObject(PASSED);
    expect(things.size).toBe(0);
  });

  test("fails if it takes over another owner's thing, which its find hides", async () => {
    const creators = new Map<string, string>();
    const handler = createRoleHandler(
      (name, { owner }) => creators.get(name) === owner,
      (name, { owner }) => creators.set(name, owner),
    );

    const { rules, findings } = await check(handler, options);

    expect(rules).toContain('ownership');
    expect(findings).toMatchObject([{ fix: expect.stringContaining('return the thing whoever owns it') }]);
  });

  test('fails if it takes over every thing, because its find shows none', async () => {
    const { verdict, findings, leftovers, report } = await check(
      createRoleHandler(() => false),
      options,
    );

    expect(verdict).toBe('bug');
    expect(findings).toMatchObject([{ fix: expect.stringContaining('`find`') }]);
    expect(report).not.toMatch(/\bmark\b|hasMark/);
    expect(leftovers).toHaveLength(things.size);
  });

  test("stops before its first request if an example's thing exists", async () => {
    things.set('writer', { days: 'theirs' });

    await expect(check(createRoleHandler(), options)).rejects.toThrow('already exists. Nothing was changed.');
    expect([...things]).toEqual([['writer', { days: 'theirs' }]]);
  });
});

describe('a hand-written handler', () => {
  const createHandler = (ifTaken: 'takes over' | 'rejects' | 'deletes and rejects') =>
    defineHandler({
      replaceOn: ['name'],
      create: async ({ properties }) => {
        const name = String(properties.name);
        const isRejected = things.has(name) && ifTaken !== 'takes over';
        if (ifTaken === 'deletes and rejects') things.delete(name);
        if (isRejected) throw new Error('The role already exists.');
        things.set(name, { days: properties.days });
        return { physicalResourceId: name };
      },
      update: async ({ physicalResourceId: name, properties }) => void things.set(name, { days: properties.days }),
      read: async ({ physicalResourceId: name }) => things.get(name) && { properties: { name } },
      delete: async ({ physicalResourceId: name }) => things.delete(name),
    });
  const skip = { ownership: 'the service has no tags' };

  // The tests above follow this advice.
  test.each(['takes over', 'rejects'] as const)('that %s a taken name is sent to hasMark: false', async (ifTaken) => {
    const { verdict, findings, report } = await check(createHandler(ifTaken), { examples, observe });

    expect(verdict).toBe('bug');
    for (const { fix } of findings) expect(fix).toContain('use `defineNamedHandler` with `hasMark: false`');
    expect(report).not.toContain('by a name');
  });

  test('that rejects a taken name needs no more opt-outs than one that takes it over', async () => {
    expect(await check(createHandler('rejects'), { examples, observe, skip })).toMatchObject({ verdict: 'no-bug' });
    expect(things.size).toBe(0);
  });

  test('that deletes the thing before it rejects the name is not excused', async () => {
    const { rules } = await check(createHandler('deletes and rejects'), { examples, observe, skip });

    expect(rules).toContain('repeated-create');
  });

  test('of another library passes once it follows the advice to opt out of ownership', async () => {
    const handler = createNameHandler(things, { isStrict: true });

    const advised = await check(handler, { examples, observe });
    const optedOut = await check(handler, { examples, observe, skip });

    expect(advised.report).toContain('fail a Create whose name is taken, and opt out of "ownership"');
    expect(optedOut).toMatchObject({ verdict: 'no-bug', leftovers: [] });
  });
});
