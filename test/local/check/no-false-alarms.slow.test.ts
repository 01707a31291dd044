/** Correct handlers of other shapes than those in planted-bugs.nightly.test.ts. None of them may break a rule. */
import { randomBytes, randomUUID } from 'node:crypto';
import { createPlainHandler } from './support/plain';
import { check } from './support/run';
import { defineHandler } from '../../../lambda/runtime';
import { watchPromises } from '../../support/promise-watch';

watchPromises();

const SAFE = { broken: [], leftovers: [] };
const SIZES = [{ bytes: 4 }, { bytes: 8 }];

test('a random ID passes, and the rules about things are skipped with a reason', async () => {
  const handler = defineHandler({
    create: async ({ properties }) => {
      const id = randomBytes(Number(properties.bytes)).toString('hex');
      return { physicalResourceId: id, outputs: { id } };
    },
    update: async ({ physicalResourceId: id }) => ({ outputs: { id } }),
    delete: async () => {},
  });

  const result = await check(handler, { examples: SIZES });

  expect(result).toMatchObject({ ...SAFE, passed: expect.arrayContaining(['update', 'rollback', 'await']) });
  expect(result.skipped).toContainEqual({ rule: 'repeated-create', reason: 'The handler does not delete anything.' });
  expect(result.report).toContain('The handler does not delete anything.');
});

test('a read that only supplies the outputs of a replaced value does not count as a thing', async () => {
  const handler = defineHandler({
    create: async () => {
      const id = randomUUID();
      return { physicalResourceId: id, outputs: { id } };
    },
    read: async ({ physicalResourceId: id }) => ({ outputs: { id } }),
    update: 'replace',
    delete: async ({ log }) => log.info('There is nothing to delete.'),
  });

  expect(await check(handler, { examples: SIZES })).toMatchObject(SAFE);
});

test.each([true, false])('a migration that never goes back passes (observed: %s)', async (observes) => {
  let version = 0;
  const handler = defineHandler({
    apply: async ({ properties }) => {
      const applied = Math.max(0, Number(properties.version) - version);
      version += applied;
      return { outputs: { applied, version, finishedAt: Math.floor(Date.now() / 1000) } };
    },
  });
  const observe = observes ? () => ({ version }) : undefined;

  expect(await check(handler, { examples: [{ version: 1 }, { version: 2 }], observe })).toMatchObject(SAFE);
});

test('apply with delete and read passes every rule', async () => {
  const settings = new Map<string, object>();
  const handler = defineHandler({
    apply: async ({ physicalResourceId, properties }) => void settings.set(physicalResourceId, properties),
    read: async ({ physicalResourceId }) => (settings.has(physicalResourceId) ? {} : undefined),
    delete: async ({ physicalResourceId }) => settings.delete(physicalResourceId),
  });

  expect(await check(handler, { examples: SIZES, observe: (id) => settings.get(id) })).toMatchObject({
    ...SAFE,
    skipped: [],
  });
  expect(settings.size).toBe(0);
});

test('a polled handler with default IDs passes, with a warning of the thing that a new stack cannot find', async () => {
  const restores = new Map<string, { snapshot: unknown; polls: number }>();
  const handler = defineHandler<string>({
    replaceOn: ['snapshot'],
    create: async ({ defaultPhysicalResourceId: id, properties: { snapshot } }) => {
      if (!restores.has(id)) restores.set(id, { snapshot, polls: 0 });
      return { pending: 'restoring' };
    },
    poll: async ({ physicalResourceId: id }) => {
      const restore = restores.get(id);
      return restore && (restore.polls += 1) < 2 ? { pending: 'restoring' } : { outputs: { host: `${id}.db` } };
    },
    read: async ({ physicalResourceId: id }) => restores.get(id) && { outputs: { host: `${id}.db` } },
    update: async ({ physicalResourceId: id }) => ({ outputs: { host: `${id}.db` } }),
    delete: async ({ physicalResourceId: id }) => {
      restores.delete(id);
      return { pending: 'deleting' };
    },
  });

  const result = await check(handler, { examples: [{ snapshot: 'monday' }, { snapshot: 'tuesday' }] });

  expect(result).toMatchObject({ ...SAFE, skipped: [], warnings: [expect.stringContaining('deleteUnknown')] });
  expect(restores.size).toBe(0);
});

test('a second delivery reaches create, with the same idempotencyToken', async () => {
  const things = new Set<string>();
  const tokens: string[] = [];
  const handler = defineHandler({
    create: async ({ idempotencyToken }) => {
      tokens.push(idempotencyToken);
      things.add(idempotencyToken);
      return { physicalResourceId: idempotencyToken };
    },
    update: async () => {},
    delete: async ({ physicalResourceId }) => things.delete(physicalResourceId),
  });
  const skip = { 'interrupted-create': 'the service has no tags' };

  const result = await check(handler, { examples: [{}], observe: (id) => things.has(id), skip });

  expect(result).toMatchObject({ ...SAFE, passed: expect.arrayContaining(['repeated-create']) });
  expect(tokens.length - new Set(tokens).size).toBe(1);
});

test('a handler of another library passes with a constant ID and a status message', async () => {
  const handler = createPlainHandler(({ RequestType }) => ({
    PhysicalResourceId: 'notifier',
    Data: { Message: `Resource ${RequestType === 'Create' ? 'creation' : 'update'} successful!` },
  }));

  const result = await check(handler, { examples: SIZES });

  expect(result).toMatchObject(SAFE);
  expect(result.skipped.map(({ rule }) => rule)).toEqual(expect.arrayContaining(['ownership', 'await']));
});

test('an ID that was derived from a name may outlast the name', async () => {
  const pages = new Map<string, { title: unknown; url: string; owner: string }>();
  const handler = defineHandler({
    create: async ({ properties: { title }, owner, owns }) => {
      const id = `page-${String(title).toLowerCase()}`;
      if (pages.has(id) && !owns(pages.get(id)?.owner)) throw new Error('taken');
      pages.set(id, { title, url: `/wiki/${id}`, owner });
      return { physicalResourceId: id, outputs: { url: `/wiki/${id}` } };
    },
    update: async ({ physicalResourceId: id, properties: { title }, owner }) => {
      pages.set(id, { title, url: `/wiki/${id}`, owner });
      return { outputs: { url: `/wiki/${id}` } };
    },
    delete: async ({ physicalResourceId: id, owns }) => owns(pages.get(id)?.owner) && pages.delete(id),
  });

  const result = await check(handler, { examples: [{ title: 'A' }, { title: 'B' }], observe: (id) => pages.get(id) });

  expect(result).toMatchObject(SAFE);
});

test('examples that add and omit a value without proof pass, with a warning for each', async () => {
  const things = new Set<string>();
  const handler = defineHandler({
    replaceOn: ['zone'],
    apply: async ({ physicalResourceId: id }) => void things.add(id),
    read: async ({ physicalResourceId: id }) => (things.has(id) ? {} : undefined),
    delete: async ({ physicalResourceId: id }) => things.delete(id),
  });

  const result = await check(handler, { examples: [{ size: 1 }, { size: 1, zone: 'west' }, { size: 2 }] });

  expect(result).toMatchObject(SAFE);
  expect(result.warnings.filter((warning) => warning.startsWith('The runtime rejects the Update'))).toHaveLength(2);
  expect(things.size).toBe(0);
});

test.each([true, false])('an example that only states a fallback passes, with observe: %p', async (isObserved) => {
  const things = new Map<string, { name: unknown; zone: unknown; owner: string }>();
  const handler = defineHandler({
    replaceOn: ['name', 'zone'],
    apply: async ({ properties: { name, zone }, owner, owns }) => {
      const id = [name, zone].join('-');
      if (things.has(id) && !owns(things.get(id)?.owner)) throw new Error('The name is taken.');
      things.set(id, { name, zone: zone ?? 'east', owner });
      return { physicalResourceId: id };
    },
    read: async ({ physicalResourceId: id, owns }) =>
      owns(things.get(id)?.owner)
        ? { properties: { name: things.get(id)?.name, zone: things.get(id)?.zone } }
        : undefined,
    delete: async ({ physicalResourceId: id, owns }) => owns(things.get(id)?.owner) && things.delete(id),
  });
  const examples = [{ name: 'a' }, { name: 'a', zone: 'east' }, { name: 'a', zone: 'west' }];
  const observe = (id: string) => things.get(id) && { zone: things.get(id)?.zone };

  const result = await check(handler, { examples, ...(isObserved && { observe }) });

  expect(result).toMatchObject({ ...SAFE, skipped: [], warnings: [] });
  expect(things.size).toBe(0);
});
