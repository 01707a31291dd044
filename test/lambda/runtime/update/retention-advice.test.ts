/** Things that the stack has retained, and the remedies that the manual gives for them. */
import { defineHandler } from '../../../../lambda/runtime';
import { LocalResource, succeeded, type LocalResourceOptions } from '../../../../local';
import { play } from '../lifecycles/lifecycle';

const IDS = {
  'its name': (name: string) => name,
  'an ARN': (name: string) => `arn:aws:db:us-east-1:123456789012:database/${name}`,
};

/** A handler whose `apply` creates or adopts a database, and may fail after its checkpoint. */
function aDatabase(toId: (name: string) => string, options: LocalResourceOptions) {
  const databases = new Map<string, string>();
  const handler = defineHandler<boolean>({
    replaceOn: ['name'],
    apply: async ({ properties: { name, fault }, checkpoint }) => {
      const id = toId(String(name));
      await checkpoint(databases.set(id, String(name)), () => id);
      if (fault === 'throws') throw new Error('There is no such grant.');
      if (fault === 'outputs') return { outputs: { large: 'x'.repeat(5000) } };
      return fault === 'poll' ? { pending: true } : {};
    },
    poll: () => Promise.reject(new Error('The restore has failed.')),
    read: ({ physicalResourceId: id }) => (databases.has(id) ? { properties: { name: databases.get(id) } } : undefined),
    delete: ({ physicalResourceId: id }) => void databases.delete(id),
  });
  const database = new LocalResource(handler, options);
  return {
    listNames: () => [...databases.values()].sort(),
    async fail([first, ...others]: readonly string[], last: object) {
      succeeded(await database.create({ name: first }));
      for (const name of others) succeeded(await database.update({ name }));
      const result = await database.update(last);
      expect(result).toMatchObject({ status: 'FAILED', rollback: { status: 'SUCCESS' } });
      return result;
    },
  };
}

describe.each(Object.entries(IDS))('a thing whose ID is %s', (_, toId) => {
  test.each(['throws', 'outputs', 'poll'])('survives a failed return to it: %s', async (fault) => {
    const { fail, listNames } = aDatabase(toId, { retain: true });

    const { reason } = await fail(['blue', 'green'], { name: 'blue', fault });

    expect(reason).toContain('blue" was not deleted');
    expect(listNames()).toEqual(['blue', 'green']);
  });

  test('survives a failed return to it, although the physical ID no longer lists it', async () => {
    const { fail, listNames } = aDatabase(toId, { retain: true });

    const { reason } = await fail(['blue', 'green', 'blue'], { name: 'green', fault: 'throws' });

    expect(listNames()).toEqual(['blue', 'green']);
    expect(reason).toContain('green" was not deleted, because it may have existed before this request.');
  });

  test.each([[['green']], [['blue', 'green']]])(
    'is deleted if the failed replacement of %j created it',
    async (names) => {
      const { fail, listNames } = aDatabase(toId, {});

      await fail(names, { name: 'blue', fault: 'throws' });

      expect(listNames()).toEqual(['green']);
    },
  );
});

test('an assigned ID is used again, even if its region contains a value', async () => {
  const versions = new Map<string, unknown>();
  const handler = defineHandler({
    replaceOn: ['version'],
    create: ({ properties }) => {
      const physicalResourceId = `arn:aws:db:us-east-1:123456789012:cluster/${'abc'[versions.size]}`;
      versions.set(physicalResourceId, properties.version);
      return { physicalResourceId };
    },
    update: () => {},
    read: ({ physicalResourceId: id }) =>
      versions.has(id) ? { properties: { version: versions.get(id) } } : undefined,
    delete: ({ physicalResourceId }) => void versions.delete(physicalResourceId),
  });
  const cluster = new LocalResource(handler, { retain: true, coldStart: true });
  const { physicalResourceId } = await cluster.create({ version: '1' });
  await cluster.update({ version: '9' });

  expect(await cluster.update({ version: '1' })).toMatchObject({ status: 'SUCCESS', physicalResourceId });
});

test.each([
  ['retained', true],
  ['declared', false],
] as const)('after a return to a retained thing that is %s, the rollback keeps it: %s', async (presence, isKept) => {
  const retained = { size: '1', presence: 'retained' } as const;
  const steps = [
    { ...retained, key: 'a' },
    { ...retained, key: 'b' },
    { key: 'a', size: '1', presence, fault: 'sibling fails' } as const,
  ];

  const { service } = await play({ naming: 'key', read: 'complete', adopts: true, steps });

  expect(service.things.has('a')).toBe(isKept);
});
