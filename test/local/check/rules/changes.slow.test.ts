/** Follows the check's advice for a property that must never change, and for a thing that was deleted manually. */
import { randomUUID } from 'node:crypto';
import { defineHandler } from '../../../../lambda/runtime';
import { createPlainHandler } from '../support/plain';
import { check, skipAllBut } from '../support/run';

const EXAMPLES = [{ algorithm: 'rsa' }, { algorithm: 'ed25519' }];
const REJECTED = { update: 'the algorithm is permanent' };

async function checkKeys(comparesWith: 'the old properties' | 'the real key', skip = {}, deletesFirst = false) {
  const keys = new Map<string, Readonly<Record<string, unknown>>>();
  const handler = defineHandler({
    create: async ({ defaultPhysicalResourceId, properties }) => void keys.set(defaultPhysicalResourceId, properties),
    update: async ({ physicalResourceId, properties, oldProperties }) => {
      const current = comparesWith === 'the real key' ? keys.get(physicalResourceId) : oldProperties;
      if (current?.algorithm === properties.algorithm) return;
      if (deletesFirst) keys.delete(physicalResourceId);
      throw new Error('The algorithm of a key is permanent.');
    },
    delete: async ({ physicalResourceId }) => keys.delete(physicalResourceId),
  });
  return check(handler, { examples: EXAMPLES, observe: (id) => keys.get(id), skip });
}

test('the fix for a failed Update leads to the recipe, and names the opt-out', async () => {
  const { findings } = await checkKeys('the old properties');

  expect(findings).toMatchObject([{ rules: ['update', 'failed-update'], optOut: 'update' }]);
  expect(findings[0]?.fix).toMatch(/rollback succeeds, as docs\/recipes\/rejected-change\.md.*skip: \{ 'update'/);
});

test('with that opt-out, a handler that also rejects the rollback still fails', async () => {
  expect(await checkKeys('the old properties', REJECTED)).toMatchObject({
    verdict: 'bug',
    findings: [{ rules: ['failed-update'], fix: expect.stringContaining('docs/recipes/rejected-change.md') }],
  });
});

test('with that opt-out, a handler that compares with the real thing passes, and is asked to fix nothing', async () => {
  const { verdict, passed, coverage } = await checkKeys('the real key', REJECTED);

  expect([verdict, passed]).toEqual(['no-bug', expect.arrayContaining(['failed-update'])]);
  expect(coverage).not.toContain('fix');
});

test('with that opt-out, a handler that deletes the thing before it fails gets a warning', async () => {
  expect((await checkKeys('the real key', REJECTED)).report).not.toContain('was gone');
  expect((await checkKeys('the real key', REJECTED, true)).warnings).toContainEqual(
    expect.stringContaining('was gone'),
  );
});

describe('the rollback after a manual deletion', () => {
  const STUCK = 'The stack is then stuck in UPDATE_ROLLBACK_FAILED.';
  const hooks = new Map<string, unknown>();
  const options = {
    examples: [{ url: 'https://example.com' }, { url: 'https://example.org' }],
    observe: (id: string) => hooks.get(id),
    skip: skipAllBut('update', 'failed-update', 'missing-thing'),
  };
  let created = 0;

  function createHook({ url }: Readonly<Record<string, unknown>>): string {
    const id = `hook-${++created}`;
    hooks.set(id, { url });
    return id;
  }

  function updateHook(id: string, { url }: Readonly<Record<string, unknown>>): void {
    if (!hooks.has(id)) throw new Error('404');
    hooks.set(id, { url });
  }

  const defineHooks = (hasRead: boolean) =>
    defineHandler({
      create: async ({ properties }) => ({ physicalResourceId: createHook(properties) }),
      update: async ({ physicalResourceId, properties }) => updateHook(physicalResourceId, properties),
      delete: async ({ physicalResourceId }) => hooks.delete(physicalResourceId),
      ...(hasRead && { read: async ({ physicalResourceId }) => (hooks.has(physicalResourceId) ? {} : undefined) }),
    });

  const writeHooks = (createsAgain: boolean) =>
    createPlainHandler((event) => {
      if (event.RequestType === 'Delete') return void hooks.delete(event.PhysicalResourceId);
      if (event.RequestType === 'Create' || (createsAgain && !hooks.has(event.PhysicalResourceId))) {
        return { PhysicalResourceId: createHook(event.ResourceProperties) };
      }
      return updateHook(event.PhysicalResourceId, event.ResourceProperties);
    });

  test.each([
    ['defineHandler', defineHooks, 'Add `read`, and return undefined for a missing thing.'],
    ['no library', writeHooks, 'On Update, create a missing thing again.'],
  ])('gets a warning if it fails, until a handler with %s follows the advice', async (_, createHandler, advice) => {
    const stuck = await check(createHandler(false), options);
    const fixed = await check(createHandler(true), options);

    expect(stuck.warnings).toContainEqual(expect.stringContaining(`${STUCK} ${advice}`));
    expect(fixed.report).not.toContain(STUCK);
    for (const { verdict, passed } of [stuck, fixed]) {
      expect([verdict, passed]).toEqual(['no-bug', expect.arrayContaining(['missing-thing'])]);
    }
    expect([...hooks]).toEqual([]);
  });

  test('hides no bug from the other rules if it orphans a thing', async () => {
    const createUnique = (properties: Readonly<Record<string, unknown>>): string => {
      if (JSON.stringify([...hooks.values()]).includes(String(properties.url))) throw new Error('The URL is taken.');
      return createHook(properties);
    };
    // The Update creates the new hook before it misses the old one.
    const handler = createPlainHandler((event) => {
      if (event.RequestType === 'Delete') return void hooks.delete(event.PhysicalResourceId);
      const PhysicalResourceId = createUnique(event.ResourceProperties);
      if (event.RequestType === 'Update' && !hooks.has(event.PhysicalResourceId)) throw new Error('404');
      return { PhysicalResourceId };
    });

    const result = await check(handler, {
      ...options,
      skip: skipAllBut('missing-thing', 'repeated-create', 'ownership', 'late-delete'),
    });
    hooks.clear();

    expect([result.verdict, result.rules]).toEqual(['bug', ['repeated-create']]);
  });

  test('is not blamed on the deletion if every rollback fails', async () => {
    expect((await checkKeys('the old properties')).report).not.toContain('deletes the thing manually');
  });
});

describe('an apply that creates a new thing in every call', () => {
  async function checkCertificates(followsAdvice: boolean) {
    const certificates = new Map<string, { properties: Readonly<Record<string, unknown>>; mark: string }>();
    const handler = defineHandler({
      replaceOn: followsAdvice ? ['algorithm'] : [],
      apply: ({ properties, owner, owns }) => {
        const own = [...certificates].find(
          ([, one]) => owns(one.mark) && one.properties.algorithm === properties.algorithm,
        );
        const physicalResourceId = followsAdvice && own ? own[0] : randomUUID();
        certificates.set(physicalResourceId, { properties, mark: owner });
        return { physicalResourceId };
      },
      read: ({ physicalResourceId: id }) => certificates.get(id) && { properties: certificates.get(id)?.properties },
      delete: ({ physicalResourceId }) => void certificates.delete(physicalResourceId),
    });
    return check(handler, { examples: EXAMPLES, observe: (id) => certificates.get(id)?.properties });
  }

  test('is told to use replaceOn and to look for its own thing, but not to return a new ID', async () => {
    const fixes = (await checkCertificates(false)).findings.map(({ fix }) => fix).join(' ');

    expect(fixes).toMatch(/list the property in replaceOn\..* first look for a thing that this resource has/);
    expect(fixes).not.toMatch(/new (physical )?ID/);
  });

  test('passes once it follows that advice', async () => {
    expect(await checkCertificates(true)).toMatchObject({ verdict: 'no-bug', findings: [] });
  });
});
