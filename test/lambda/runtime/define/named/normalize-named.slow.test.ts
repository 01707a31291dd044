/** When a named handler changes or deletes a thing. test/lifecycles plays whole lifecycles, also in Python. */
import { aService, hang, listWarnings, readSuggestedMark, type Methods, type Thing } from './support';
import { defineHandler, defineNamedHandler, type LambdaHandler, type Properties } from '../../../../../lambda/runtime';
import { LocalResource, succeeded } from '../../../../../local';
import { NOTHING_CREATED, UNKNOWN } from '../../../../../src/wire';
import { ADOPT, MOVED_FROM } from '../../../../../src/wire/declarations';

/** What `Things.of(resource).adopt()` sends. */
const ADOPTS = { OutputNames: ADOPT };

describe('a name that is taken', () => {
  test.each([
    [undefined, '"a" already exists, and has no ownership mark. Nothing was changed. Choose another name.'],
    ['theirs', "has another owner's mark. Nothing was changed. Choose another name. If nothing else manages the"],
  ])('fails a Create and a replacement, and its thing with the mark %p stays as it is', async (mark, reason) => {
    const { things, declare } = aService();
    things.set('a', { mark });
    const resource = declare();

    const created = await resource.create({ name: 'a', size: 1 });
    await resource.create({ name: 'b' });
    const renamed = await resource.update({ name: 'a' });

    for (const result of [created, renamed]) {
      expect(result).toMatchObject({ reason: expect.stringContaining(reason), rollback: { status: 'SUCCESS' } });
    }
    expect(listWarnings(created, renamed)).toEqual([]);
    expect(things.get('a')).toEqual({ mark });
  });

  test("by another stack is moved with movedFrom, and that stack's Delete spares it", async () => {
    const { things, methods, declare } = aService();
    const apply: Methods['apply'] = async (request, found) =>
      methods.apply(request, found && Object.assign(found, { mark: request.shortOwner }));
    const old = declare({ apply }, { stackName: 'Old' });
    await old.create({ name: 'a', size: 1 });

    const { reason } = await declare({ apply }).create({ name: 'a' });
    succeeded(await declare({ apply }).create({ name: 'a', size: 2, OutputNames: `${MOVED_FROM}Old/Resource` }));
    succeeded(await old.delete());

    expect(reason).toContain('Only to move that resource here, call movedFrom.');
    expect(things.get('a')).toMatchObject({ size: 2 });
  });

  test('by the current thing fails a rename, and names the property', async () => {
    const { listNames, declare } = aService();
    const resource = declare();
    await resource.create({ name: 'Shop', size: 1 });

    const { reason } = await resource.update({ name: 'shop', size: 2 });

    expect(reason).toContain('Restore name, or choose a name that is free.');
    expect(listNames()).toEqual(['shop']);
  });
});

describe('a restored copy, which has the mark of the original', () => {
  async function aRestoredResource(retain = false) {
    const things = new Map<string, Thing>();
    const toKey = ({ table, name }: Properties): string => `${table}/${name}`;
    const methods: Methods = {
      find: ({ properties }) => things.get(toKey(properties)),
      apply: ({ properties, owner }, found) =>
        void things.set(toKey(properties), Object.assign(found ?? {}, { mark: owner })),
      delete: ({ properties }) => things.delete(toKey(properties)),
    };
    let replaceOn = ['table', 'name'];
    const resource = new LocalResource(
      async (event: unknown, context: unknown) => defineNamedHandler({ ...methods, replaceOn })(event, context),
      { retain },
    );
    await resource.create({ table: 'old', name: 'a' });

    const copy: Thing = { mark: things.get('old/a')?.mark };
    things.set('new/a', copy);
    return { things, copy, resource, list: (...names: string[]) => void (replaceOn = names) };
  }

  test('is adopted beside the original with the adopt that the reason advises', async () => {
    const { things, copy, resource } = await aRestoredResource(true);

    const { reason } = await resource.update({ table: 'new', name: 'a' });
    succeeded(await resource.update({ table: 'new', name: 'a', ...ADOPTS }));

    expect(reason).toContain('To use the thing under the new name, add Things.of(resource).adopt().');
    expect([...things.keys()]).toEqual(['old/a', 'new/a']);
    expect(things.get('new/a')).toBe(copy);
  });

  test('takes its place while the table is not in replaceOn, and can be updated and deleted afterwards', async () => {
    const { things, copy, resource, list } = await aRestoredResource();

    list('name');
    succeeded(await resource.update({ table: 'new', name: 'a' }));
    list('table', 'name');
    succeeded(await resource.update({ table: 'new', name: 'a', size: 2 }));
    expect(things.get('new/a')).toBe(copy);

    await resource.delete();
    expect([...things.keys()]).toEqual(['old/a']);
  });
});

describe('a lost mark', () => {
  test('fails an Update until the mark in the reason is restored', async () => {
    const { things, methods, declare } = aService();
    const resource = declare({
      apply: async (request, found) => {
        await methods.apply(request, found);
        return { outputs: { size: request.properties.size } };
      },
    });
    await resource.create({ name: 'a', size: 1 });
    const original = things.get('a')?.mark;
    things.set('a', { mark: 'edited', size: 1 });

    const failed = await resource.update({ name: 'a', size: 2 });
    expect(failed).toMatchObject({ status: 'FAILED', rollback: { status: 'SUCCESS' } });
    expect(listWarnings(failed.rollback)).toEqual([expect.stringContaining('"a" is gone or lacks its mark')]);
    expect(things.get('a')).toEqual({ mark: 'edited', size: 1 });

    things.set('a', { mark: readSuggestedMark(failed.reason) });
    const retried = await resource.update({ name: 'a', size: 2 });
    expect([failed.rollback?.outputs, retried.outputs]).toEqual([{}, { size: '2' }]);
    expect(things.get('a')).toEqual({ mark: original, size: 2 });
  });

  test('is in the reason even if the name is long and masked', async () => {
    const name = 'ä'.repeat(450);
    const { things, methods, declare } = aService();
    const masking: Methods['find'] = (request) => methods.find({ ...request, properties: request.mask({ name }) });

    for (const find of [methods.find, masking]) {
      things.clear();
      const resource = declare({ find });
      await resource.create({ name });
      things.set(name, { mark: 'edited' });

      const { reason } = await resource.update({ name, size: 2 });
      expect(readSuggestedMark(reason)).toMatch(/^[0-9a-f]{32}$/);
    }
  });

  test('skips the Delete, with a warning', async () => {
    const { things, declare } = aService();
    const resource = declare();
    await resource.create({ name: 'a' });
    things.set('a', { mark: undefined });

    const deleted = await resource.delete();

    expect(listWarnings(deleted)).toEqual([
      '"a" was not deleted, because it has no ownership mark. It may be orphaned.',
    ]);
    expect([deleted.status, things.size]).toEqual(['SUCCESS', 1]);
  });
});

describe('the physical ID', () => {
  test('is the values in the order of replaceOn, joined by slashes', async () => {
    const resource = aService().declare({ replaceOn: ['pool', 'port', 'name'] });

    const { physicalResourceId } = await resource.create({ name: 'a/b', pool: 'eu/1', port: 80 });

    expect(physicalResourceId).toBe('eu%2F1/80/a/b');
  });

  test.each([
    [{}, 'To name the thing, name must be a string, a number or a boolean, but got undefined.'],
    [{ name: '' }, 'but got an empty string'],
    [{ name: ['a'] }, 'but got a list'],
    [{ name: 'a~~b' }, 'name must not contain "~~"'],
    [{ name: 'a'.repeat(1025) }, 'the limit is 1024'],
  ])('of %j fails the Create before apply', async (properties, reason) => {
    const apply = jest.fn();

    const result = await aService().declare({ apply }).create(properties);

    expect(result).toMatchObject({ reason: expect.stringContaining(reason), rollback: { status: 'SUCCESS' } });
    expect(apply).not.toHaveBeenCalled();
  });

  test('that lacks a part fails, and the reason names that one', async () => {
    const resource = aService().declare({ replaceOn: ['pool', 'region', 'name'] });

    const { reason } = await resource.create({ pool: '', name: 'a' });

    expect(reason).toContain('To name the thing, region must be');
  });

  test('from apply is ignored with a warning, so that it cannot fail a rollback', async () => {
    const { methods, declare } = aService();
    const apply = jest.fn();
    apply.mockImplementation(async (request, found) => {
      await methods.apply(request, found);
      return { physicalResourceId: 'arn' };
    });
    const resource = declare({ apply });

    const results = [await resource.create({ name: 'a' }), await resource.update({ name: 'a', size: 2 })];

    expect(results).toMatchObject([{ physicalResourceId: 'a' }, { physicalResourceId: 'a', status: 'SUCCESS' }]);
    expect(listWarnings(results[1])).toEqual([`apply returned the ID "arn", but the thing's ID is "a".`]);
  });
});

describe('a Create that has adopted its thing reports none', () => {
  test.each([
    ['if apply throws', { apply: async () => Promise.reject(new Error('No.')) }],
    ['if apply times out', { apply: hang }],
    ['if its result is rejected', { apply: async () => ({ outputs: { size: 'x'.repeat(5000) } }) }],
    ['if poll throws', { apply: async () => ({ pending: 1 }), poll: async () => Promise.reject(new Error('No.')) }],
    ['if poll times out', { apply: async () => ({ pending: 1 }), poll: hang }],
  ])('%s, so that not even deleteUnknown deletes it', async (_case, overrides) => {
    const { things, declare, retain } = aService();
    await retain('a');

    const result = await declare({ ...overrides, deleteUnknown: 'delete' }, { timeout: 1 }).create({ name: 'a' });

    expect(result).toMatchObject({ physicalResourceId: NOTHING_CREATED, rollback: { status: 'SUCCESS' } });
    expect(things.get('a')?.size).toBe('retained');
  });
});

test('a pending deleteUnknown is polled with the marks of its thing', async () => {
  const { things, declare, retain } = aService();
  await retain('a');
  const resource = declare({
    deleteUnknown: () => ({ pending: 'deleting' }),
    poll: ({ shortOwner }) => void (things.get('a')?.mark === shortOwner && things.delete('a')),
  });
  await resource.importThing(UNKNOWN, { name: 'a' });

  await resource.delete();

  expect(things.size).toBe(0);
});

test('a Delete whose properties do not lead to its thing warns of the orphan', async () => {
  const resource = aService().declare();
  await resource.importThing('a', { name: 'b' });

  expect(listWarnings(await resource.delete())).toEqual([
    'The properties name no existing thing, so "a" may be orphaned.',
  ]);
});

describe('after a switch from defineHandler', () => {
  async function aSwitchedResource(...names: readonly string[]) {
    const service = aService();
    let code: LambdaHandler = defineHandler({
      replaceOn: ['name'],
      apply: ({ properties, shortOwner }) => {
        service.things.set(String(properties.name).toLowerCase(), { mark: shortOwner });
      },
      read: () => undefined,
      delete: () => {},
    });
    const resource = new LocalResource(async (event: unknown, context: unknown) => code(event, context));

    for (const [index, name] of names.entries()) {
      await (index === 0 ? resource.create({ name }) : resource.update({ name }));
    }
    code = service.define();
    return { ...service, resource };
  }

  test('the thing keeps its ID and its plain mark', async () => {
    const { things, resource } = await aSwitchedResource('a');
    const [id, mark] = [resource.physicalResourceId, things.get('a')?.mark];

    const updated = await resource.update({ name: 'a', size: 2 });

    expect(updated).toMatchObject({ status: 'SUCCESS', physicalResourceId: id });
    expect(things.get('a')).toEqual({ mark, size: 2 });
  });

  test('a rename in letter case keeps the thing', async () => {
    const { listNames, resource } = await aSwitchedResource('Shop');

    const { reason } = await resource.update({ name: 'shop' });

    expect(reason).toContain(`"shop" may be this resource's current thing.`);
    expect(listNames()).toEqual(['shop']);
  });
});
