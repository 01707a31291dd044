import { defaultId, fingerprint, wayBack } from './default-id';
import type { PhysicalResourceRequest, ResourceRequest } from '../../../lambda/runtime';
import type { Methods } from '../../../lambda/runtime/work/kind';
import { NOTHING_MADE, UNKNOWN } from '../../../src/wire';
import { fails, noting, PLACE, useRequests } from '../../support/noting';
import { aContext, LOGICAL_ID } from '../../support/requests';

const requests = useRequests();
const { update } = requests;

const UNUSED = `${LOGICAL_ID}-0000000000000000`;
const INVENTED = `shop-${LOGICAL_ID}-1ABCDEFGHIJK`;

describe('in place', () => {
  test('gets new and old properties apart, and the names that changed', async () => {
    let seen: ResourceRequest | undefined;

    await noting({ update: (request) => void (seen = request) }).handle(
      update({ s: '1', gone: 'x', same: ['1'] }, { s: '2', same: ['1'], added: {} }),
    );

    expect(seen).toMatchObject({
      properties: { s: '2', same: ['1'], added: {} },
      oldProperties: { s: '1', gone: 'x', same: ['1'] },
    });
    expect(seen?.changed).toEqual(['s', 'added', 'gone']);
  });

  test('what was a text before has not changed by having its type told', async () => {
    let seen: ResourceRequest | undefined;

    await noting({ update: (request) => void (seen = request) }).handle(
      update({ n: '5', l: [{ b: 'true' }] }, { n: 5, l: [{ b: true }] }),
    );

    expect(seen).toMatchObject({ properties: { n: 5, l: [{ b: true }] }, changed: [] });
  });

  test('keeps the id, and calls update even if nothing has changed', async () => {
    const { handle, calls } = noting();

    await handle(
      update({ a: { b: '1', c: '2' }, ServiceTimeout: '60' }, { a: { c: '2', b: '1' }, ServiceTimeout: '90' }),
    );

    expect(calls).toEqual(['update bob']);
    expect(requests.server.response).toMatchObject({ Status: 'SUCCESS', PhysicalResourceId: 'bob' });
  });

  test('calls update, not read, if only a setting changes, so that outputs and NoEcho stay', async () => {
    const { handle, calls } = noting({ read: () => ({}), update: () => ({ outputs: { key: 'k' }, noEcho: true }) });

    await handle(update({ a: '1' }, { a: '1', ServiceTimeout: '90', OutputNames: 'key' }));

    expect(calls).toEqual(['update bob']);
    expect(requests.server.response).toMatchObject({ Status: 'SUCCESS', NoEcho: true, Data: { key: 'k' } });
  });

  test('logs the rule that decided', async () => {
    const { handle, runtime } = noting();

    await handle(update({ a: '1' }, { a: '2' }));

    expect(runtime.log).toContainEqual(expect.objectContaining({ message: 'plan: update', rules: ['same-values'] }));
  });

  test.each<[string, () => unknown, string]>([
    ['that throws', fails('boom'), 'boom'],
    ['whose outputs cannot be sent', () => ({ outputs: { '': 1 } }), 'output "" has an empty name'],
  ])('%s fails with the own id, and deletes nothing', async (_case, method, reason) => {
    const { handle, calls } = noting({ update: method });

    await handle(update({ a: '1' }, { a: '2' }));

    expect(calls).toEqual(['update bob']);
    expect(requests.server.response).toMatchObject({
      Status: 'FAILED',
      PhysicalResourceId: 'bob',
      Reason: reason + PLACE,
    });
  });
});

describe('whose update returns another ID', () => {
  test.each<[string, Methods['update']]>([
    ['in its result', () => ({ physicalResourceId: 'alice' })],
    ['through setPhysicalResourceId', ({ setPhysicalResourceId }) => setPhysicalResourceId('alice')],
  ])('replaces the thing: %s', async (_case, method) => {
    await noting({ update: method }).handle(update({ name: 'bob' }, { name: 'alice' }));

    expect(requests.server.response).toMatchObject({ Status: 'SUCCESS', PhysicalResourceId: 'alice' });
  });

  test('and invalid outputs deletes nothing, because the thing may only have been renamed', async () => {
    const { handle, calls } = noting({ update: () => ({ physicalResourceId: 'alice', outputs: { '': 1 } }) });

    await handle(update({ name: 'bob' }, { name: 'alice' }));

    expect(calls).toEqual(['update bob']);
    expect(requests.server.response).toMatchObject({ Status: 'FAILED', PhysicalResourceId: 'bob' });
  });

  test("keeps a long physical ID if it returns the handler's part of that", async () => {
    const PhysicalResourceId = 'db-1~~51ab33cd';

    await noting({ update: () => ({ physicalResourceId: 'db-1' }) }).handle(
      update({}, { a: '1' }, { PhysicalResourceId }),
    );

    expect(requests.server.response).toMatchObject({ Status: 'SUCCESS', PhysicalResourceId });
  });
});

describe('of a resource whose Create has failed', () => {
  test.each([NOTHING_MADE, UNKNOWN, INVENTED, 'AWSCDK::CustomResourceProviderFramework::CREATE_FAILED'])(
    '%s: creates the thing',
    async (id) => {
      const { handle, calls } = noting();

      await handle(update({ a: '1' }, { a: '1' }, { PhysicalResourceId: id }));

      expect(calls).toEqual(['create']);
      expect(requests.server.response).toMatchObject({ Status: 'SUCCESS', PhysicalResourceId: defaultId({}) });
    },
  );

  test('and fails again: keeps that id', async () => {
    await noting({ create: fails('boom') }).handle(update({}, {}, { PhysicalResourceId: UNKNOWN }));

    expect(requests.server.response).toMatchObject({ Status: 'FAILED', PhysicalResourceId: UNKNOWN });
  });
});

/** What a property in `replaceOn` tells from another thing. */
const A = { name: 'a' };
const B = { name: 'b' };
const madeOf = (id: string, identity: object) => `${id}~~${fingerprint(identity)}`;
/** The id of something that was made of B in the place of another thing, which was made of A. */
const inPlaceOf = (replaced: string, id: string) => `${madeOf(id, B)}~~${wayBack(A)}~~${replaced}`;
const replaceOn = ['name'];
/** A `read` that finds these. */
const finds =
  (...ids: string[]) =>
  ({ physicalResourceId }: PhysicalResourceRequest) =>
    ids.includes(physicalResourceId) ? { outputs: {} } : undefined;

describe('that replaces', () => {
  test('a number that was given as a text before names the same thing', async () => {
    const { handle, calls } = noting({ replaceOn: ['port'], read: finds() });

    await handle(update({ port: '5432' }, { port: 5432 }, { PhysicalResourceId: madeOf('db-1', { port: '5432' }) }));

    expect(calls).toEqual(['update db-1']);
  });

  test.each<[string, string, string, string]>([
    ['an id that a service assigns', madeOf('db-1', A), 'db-2', inPlaceOf(madeOf('db-1', A), 'db-2')],
    ['a name', 'a', 'b', inPlaceOf('a', 'b')],
    ['a default id', defaultId(A), defaultId(B), defaultId(B)],
  ])('calls create, and the new id tells what was there before: %s', async (_case, own, made, expected) => {
    const create = () => ({ physicalResourceId: made });
    const { handle, calls } = noting({ replaceOn, read: finds(), create });

    await handle(update(A, B, { PhysicalResourceId: own }));

    expect(calls.filter((call) => !call.startsWith('read'))).toEqual(['create']);
    expect(requests.server.response).toMatchObject({ Status: 'SUCCESS', PhysicalResourceId: expected });
  });

  test("a taken name fails, though read finds what has it: that is somebody else's", async () => {
    const { handle, calls } = noting({ replaceOn, read: finds('a', 'b'), create: fails('"b" exists') });

    await handle(update(A, B, { PhysicalResourceId: 'a' }));

    expect(calls).toEqual(['create']);
    expect(requests.server.response).toMatchObject({
      Status: 'FAILED',
      PhysicalResourceId: 'a',
      Reason: `"b" exists${PLACE}`,
    });
  });

  test.each<[string, Methods['read']]>([
    ['looks up by name', ({ properties: { name } }) => ({ properties: { name } })],
    ['finds any ID', () => ({})],
  ])('calls create although a read that %s finds a thing', async (_case, read) => {
    for (const PhysicalResourceId of [defaultId(A), `${madeOf('a', A)}~~${wayBack(B)}~~b`]) {
      const { handle, calls } = noting({ replaceOn, read });

      await handle(update(A, B, { PhysicalResourceId }));

      expect(calls.filter((call) => !call.startsWith('read'))).toEqual(['create']);
    }
  });

  test.each<[string, Methods['create']]>([
    [
      'create fails half-way',
      async ({ checkpoint }) => {
        await checkpoint(undefined, () => 'b');
        throw new Error('boom');
      },
    ],
    ['its outputs cannot be sent', () => ({ physicalResourceId: 'b', outputs: { big: 'x'.repeat(5000) } })],
  ])('and fails: what was made is deleted, once, and the old id stays: %s', async (_case, create) => {
    let deleted: ResourceRequest | undefined;
    const { handle, calls } = noting({
      replaceOn,
      read: finds(),
      create,
      delete: (request) => void (deleted = request),
    });

    await handle(update(A, B, { PhysicalResourceId: 'a' }));

    expect(calls).toEqual(['create', 'delete b']);
    expect(deleted).toMatchObject({ properties: B });
    expect(requests.server.response).toMatchObject({ Status: 'FAILED', PhysicalResourceId: 'a' });
  });

  test("and returns the old thing's id fails: the deletion of the old thing would take it, too", async () => {
    const { handle, calls } = noting({ replaceOn, read: finds(), create: () => ({ physicalResourceId: 'db-1' }) });

    await handle(update(A, B, { PhysicalResourceId: madeOf('db-1', A) }));

    expect(calls).toEqual(['create']);
    expect(requests.server.response).toMatchObject({
      Status: 'FAILED',
      PhysicalResourceId: madeOf('db-1', A),
      Reason: `create returned "db-1", the ID of the thing to be replaced. A new thing needs another ID.${PLACE}`,
    });
  });
});

describe('that goes back', () => {
  test('to a thing whose name looks like a default id: it is the one that is there', async () => {
    const name = 'api-0123456789abcdef';
    const { handle, calls } = noting({ replaceOn, read: finds(name, 'taken') });

    await handle(update({ name: 'taken' }, { name }, { PhysicalResourceId: name }));

    expect(calls).toEqual([`update ${name}`]);
  });

  test.each([madeOf('db-1', A), 'a', defaultId(A)])(
    'from a replacement that was refused: update is called for what is there, never create: %s',
    async (own) => {
      const { handle, calls } = noting({ replaceOn, read: finds() });

      await handle(update(B, A, { PhysicalResourceId: own }));

      expect(calls).toEqual([`update ${own.split('~~')[0]}`]);
      expect(requests.server.response).toMatchObject({ Status: 'SUCCESS', PhysicalResourceId: own });
    },
  );

  test.each<[string, string]>([
    [inPlaceOf(madeOf('db-1', A), 'db-2'), madeOf('db-1', A)],
    [inPlaceOf('a', 'b'), 'a'],
    [defaultId(B), defaultId(A)],
  ])(
    'from a replacement that was finished: the old thing is there, and its id is answered to the letter: %s',
    async (own, old) => {
      const id = String(old.split('~~')[0]);
      const { handle, calls } = noting({ replaceOn, read: finds(id) });

      await handle(update(B, A, { PhysicalResourceId: own }));

      expect(calls).toEqual([`read ${id}`, `read ${UNUSED}`, `update ${id}`]);
      expect(requests.server.response).toMatchObject({ Status: 'SUCCESS', PhysicalResourceId: old });
    },
  );

  test('to a thing that still exists, with something else changed, too: it is reused', async () => {
    const { handle, calls } = noting({ replaceOn, read: finds('a', 'b') });

    await handle(update(B, { ...A, size: '2' }, { PhysicalResourceId: inPlaceOf('a', 'b') }));

    expect(calls.at(-1)).toBe('update a');
    expect(requests.server.response.PhysicalResourceId).toBe('a');
  });

  test.each(['a', 'arn:aws:iam::1:user/A'])(
    'to a name that another owner may have taken calls create: %s',
    async (id) => {
      const read = (request: PhysicalResourceRequest) => finds(id)(request) && { properties: A };
      const { handle, calls } = noting({ replaceOn, read, create: fails('exists') });

      await handle(update(B, A, { PhysicalResourceId: inPlaceOf(madeOf(id, A), 'b') }));

      expect(calls.at(-1)).toBe('create');
    },
  );

  test('over two replacements gives the thing its first physical ID, which CloudFormation may still hold', async () => {
    const { handle } = noting({ replaceOn, create: () => ({ physicalResourceId: 'a' }) });
    const PhysicalResourceId = `${madeOf('c', { name: 'c' })}~~${wayBack(B)}~~${inPlaceOf('a', 'b')}`;

    await handle(update({ name: 'c' }, { ...A, size: '2' }, { PhysicalResourceId }));

    expect(requests.server.response).toMatchObject({ Status: 'SUCCESS', PhysicalResourceId: 'a' });
  });

  test('to a thing whose read throws for the unused ID fails, because the error proves nothing', async () => {
    const read = (request: PhysicalResourceRequest) => finds('a')(request) ?? fails('throttled')();
    const { handle, calls } = noting({ replaceOn, read });

    await handle(update(B, A, { PhysicalResourceId: inPlaceOf('a', 'b') }));

    expect(calls).toEqual(['read a', `read ${UNUSED}`]);
    expect(requests.server.response.Status).toBe('FAILED');
  });

  test('without read, to a name that create accepts again: the original physical ID returns', async () => {
    const { handle } = noting({ replaceOn, create: () => ({ physicalResourceId: 'a' }) });

    await handle(update(B, A, { PhysicalResourceId: inPlaceOf('a', 'b') }));

    expect(requests.server.response).toMatchObject({ Status: 'SUCCESS', PhysicalResourceId: 'a' });
  });

  test('and a read that returns { outputs: undefined }: fails, since nobody knows whether the thing is there', async () => {
    const { handle, calls } = noting({ replaceOn, read: () => ({ outputs: undefined }) });

    await handle(update(B, A, { PhysicalResourceId: inPlaceOf('a', 'b') }));

    expect(calls).toEqual(['read a']);
    expect(requests.server.response).toMatchObject({
      Status: 'FAILED',
      PhysicalResourceId: inPlaceOf('a', 'b'),
      Reason: `read returned { outputs: undefined }. Return undefined if the thing does not exist, else {}.${PLACE}`,
    });
  });

  test('to a thing that is gone makes it again', async () => {
    const { handle, calls } = noting({ replaceOn, read: finds() });

    await handle(update(B, A, { PhysicalResourceId: inPlaceOf('a', 'b') }));

    expect(calls).toEqual(['read a', 'create']);
  });

  test("to a thing of which CloudFormation's id became too long to be remembered fails, and makes nothing; once it is gone, it is made again", async () => {
    const long = (letter: string) => letter.repeat(300);
    const things = new Set<string>();
    const create = ({ properties }: ResourceRequest) => {
      const id = long(String(properties.name));
      things.add(id);
      return { physicalResourceId: id };
    };
    const read = (request: PhysicalResourceRequest) => finds(...things)(request);
    const methods = { replaceOn, read, create };
    const { handle } = noting(methods);
    let PhysicalResourceId = madeOf(long('a'), A);
    for (const [before, name] of ['ab', 'bc', 'cd']) {
      await handle(update({ name: before }, { name }, { PhysicalResourceId }));
      PhysicalResourceId = String(requests.server.responses.at(-1)?.PhysicalResourceId);
    }

    // Another environment does not know the last Update.
    const later = noting(methods);
    await later.handle(update({ name: 'd' }, { name: 'c' }, { PhysicalResourceId }));
    things.clear();
    await later.handle(update({ name: 'd' }, { name: 'c' }, { PhysicalResourceId }));

    expect(requests.server.responses.slice(-2)).toMatchObject([
      { Status: 'FAILED', Reason: expect.stringContaining(long('c')) },
      { Status: 'SUCCESS' },
    ]);
    expect(later.calls.filter((call) => call === 'create')).toHaveLength(1);
  });

  test.each(['delete' as const, () => undefined])(
    'deletes nothing of a replacement that this environment has not seen, but update gets its ID: %s',
    async (deleteUnknown) => {
      let abandoned: string | undefined;
      const undo = (request: PhysicalResourceRequest) => void (abandoned = request.abandonedPhysicalResourceId);
      const { handle, calls } = noting({ replaceOn, read: finds(), update: undo, deleteUnknown });

      await handle(update(B, A, { PhysicalResourceId: 'a' }));

      expect(calls).toEqual(['update a']);
      expect(abandoned).toBe(defaultId({ name: 'b' }));
    },
  );

  describe('after create was interrupted', () => {
    const PhysicalResourceId = defaultId(A);

    /** @returns the calls of `delete` in the rollback */
    async function rollBack(methods: Partial<Methods>): Promise<readonly string[]> {
      let exists = false;
      const { handle, calls } = noting({
        replaceOn,
        create: async () => {
          exists = true;
          await new Promise(() => {});
        },
        read: (request) => exists && finds(defaultId(B))(request),
        deleteUnknown: 'delete',
        ...methods,
      });
      await handle(update(A, B, { PhysicalResourceId }), aContext(1_500));
      await handle(update(B, A, { PhysicalResourceId }));
      expect(requests.server.responses).toMatchObject([
        { Status: 'FAILED' },
        { Status: 'SUCCESS', PhysicalResourceId },
      ]);
      return calls.filter((call) => call.startsWith('delete'));
    }

    test("deleteUnknown: 'delete' deletes the new thing", async () => {
      expect(await rollBack({})).toEqual([`delete ${defaultId(B)}`]);
    });

    test.each<[string, Partial<Methods>]>([
      ['a deleteUnknown function, which might find the current thing', { deleteUnknown: () => {} }],
      ['a read that ignores the ID', { read: () => ({}) }],
      ['a create that threw instead', { create: fails('exists') }],
    ])('nothing is deleted with %s', async (_case, methods) => {
      expect(await rollBack(methods)).toEqual([]);
    });

    test('a delete that fails does not fail the rollback', async () => {
      expect(await rollBack({ delete: fails('denied') })).toHaveLength(1);
    });
  });
});

describe('of a thing that somebody has deleted by hand', () => {
  const made = new Set<string>();
  const read = ({ physicalResourceId }: PhysicalResourceRequest) =>
    made.has(physicalResourceId) ? { outputs: {} } : undefined;
  beforeEach(() => made.clear());

  test.each([
    ['db-2', madeOf('db-1', A), madeOf('db-2', A), true],
    ['a', 'a', 'a', false],
    [defaultId(A), defaultId(A), defaultId(A), false],
  ])('creates it again if its ID stays, or on request: %s', async (id, own, expected, recreateIfMissing) => {
    const create = () => {
      made.add(id);
      return { physicalResourceId: id };
    };
    const { handle, calls } = noting({ replaceOn, read, create, recreateIfMissing, update: fails('not found') });

    await handle(update({ ...A, size: '1' }, { ...A, size: '2' }, { PhysicalResourceId: own }));

    const gone = own.split('~~')[0];
    expect(calls).toEqual([`update ${gone}`, `read ${gone}`, 'create', `read ${id}`]);
    expect(requests.server.response).toMatchObject({ Status: 'SUCCESS', PhysicalResourceId: expected });
  });

  test('otherwise fails with the remedy, and its rollback succeeds', async () => {
    const { handle, calls } = noting({ replaceOn, read, update: fails('not found') });
    const [PhysicalResourceId, resized] = [madeOf('db-1', A), { ...A, size: '2' }];

    await handle(update(A, resized, { PhysicalResourceId }));
    await handle(update(resized, A, { PhysicalResourceId }));

    expect(calls).not.toContain('create');
    expect(requests.server.responses).toMatchObject([
      {
        Status: 'FAILED',
        PhysicalResourceId,
        Reason:
          'not found. "db-1" seems to be gone, because read did not find it. If it exists, fix read. If it was ' +
          'deleted, set recreateIfMissing in the handler, or remove the resource from the stack, deploy, and add it again. ' +
          `If this is a rollback, continue it and skip the resource.${PLACE}`,
      },
      { Status: 'SUCCESS', PhysicalResourceId },
    ]);
  });

  test('fails and deletes nothing if create returns another ID than predicted', async () => {
    const create = () => ({ physicalResourceId: 'db-2' });
    const { handle, calls } = noting({ replaceOn, read, create, update: fails('throttled') });

    await handle(update(A, { ...A, size: '2' }, { PhysicalResourceId: 'a' }));

    expect(calls).toEqual(['update a', 'read a', 'create']);
    expect(requests.server.response).toMatchObject({ Status: 'FAILED', PhysicalResourceId: 'a' });
  });

  test('fails if read does not find the new thing either, because then the old one may exist', async () => {
    const create = () => ({ physicalResourceId: 'db-2' });
    const { handle, calls } = noting({ replaceOn, read, create, recreateIfMissing: true, update: fails('denied') });

    await handle(update(A, { ...A, size: '2' }, { PhysicalResourceId: madeOf('db-1', A) }));

    expect(calls).toEqual(['update db-1', 'read db-1', 'create', 'read db-2', 'delete db-2']);
    expect(requests.server.response).toMatchObject({
      Status: 'FAILED',
      PhysicalResourceId: madeOf('db-1', A),
      Reason: `denied${PLACE}`,
    });
  });

  test('a create that fails after its checkpoint deletes nothing, and the reason warns of the half-created thing', async () => {
    const create: Methods['create'] = async ({ checkpoint }) => {
      await checkpoint('a', String);
      throw new Error('boom');
    };
    const { handle, calls } = noting({ replaceOn, read, create, update: fails('not found') });

    await handle(update(A, { ...A, size: '2' }, { PhysicalResourceId: 'a' }));

    expect(calls).toEqual(['update a', 'read a', 'create']);
    expect(requests.server.response.Reason).toMatch(/half created.*boom/);
  });

  test('reports the error of update if read fails, too', async () => {
    await noting({ read: fails('throttled'), update: fails('denied') }).handle(update(A, B));

    expect(requests.server.response).toMatchObject({ Status: 'FAILED', Reason: `denied${PLACE}` });
  });
});

describe('of a thing whose id does not tell what it was made of', () => {
  const tells = (properties: object) => () => ({ outputs: {}, properties });
  const byName =
    (...names: unknown[]) =>
    ({ properties: { name } }: ResourceRequest) =>
      names.includes(name) && { properties: { name } };
  const compares =
    (has: string) =>
    ({ physicalResourceId, properties: { name } }: PhysicalResourceRequest) =>
      physicalResourceId === 'srv-1' && name === has ? { outputs: {} } : undefined;

  test.each<[string, Methods['read'], string]>([
    ['read tells the new properties: it is the one', tells(B), 'update srv-1'],
    ['in other letters, as some services write names', tells({ name: 'B' }), 'update srv-1'],
    ['read tells the old properties: it is replaced', tells(A), 'create'],
    ['a read that compares finds it with the new properties: it is the one', compares('b'), 'update srv-1'],
    ['a read that compares finds it with the old properties: it is replaced', compares('a'), 'create'],
    ['a read by name finds the old name: it is replaced', byName('a'), 'create'],
    ['a handler of 6b3743b has no read: it is replaced', undefined, 'create'],
  ])('%s', async (_case, read, expected) => {
    const { handle, calls } = noting({ replaceOn, read });

    await handle(update(A, B, { PhysicalResourceId: 'srv-1' }));

    expect(calls.at(-1)).toBe(expected);
    expect(requests.server.response).toMatchObject({
      Status: 'SUCCESS',
      PhysicalResourceId: expected === 'create' ? inPlaceOf('srv-1', defaultId(B)) : 'srv-1',
    });
  });

  test.each<[string, object, object, Methods['read'], string]>([
    ['only its case changes', { name: 'Bob' }, { name: 'bob' }, tells({ name: 'Bob' }), 'create'],
    ['the stack writes down the value that it has', {}, B, tells(B), 'update srv-1'],
    ['the stack sets a value that it lacks', {}, B, tells({ name: undefined }), 'create'],
    ['its value moves out of a JSON string', { Call: '{"login":"b"}' }, B, finds('srv-1'), 'update srv-1'],
    ['a similar value was in a JSON string', { Call: '{"login":"bb"}' }, B, finds('srv-1'), 'read srv-1'],
    ['the stack drops the value that it has', A, {}, tells(A), 'read srv-1'],
  ])('%s', async (_case, old, properties, read, lastCall) => {
    const { handle, calls } = noting({ replaceOn, read });

    await handle(update(old, properties, { PhysicalResourceId: 'srv-1' }));

    expect(calls.at(-1)).toBe(lastCall);
  });

  test('a retry replaces the thing, also in the environment that saw only the rollback', async () => {
    const { handle, calls } = noting({ replaceOn, read: tells(A) });

    await handle(update(B, A, { PhysicalResourceId: 'srv-1' }));
    await handle(update(A, B, { PhysicalResourceId: 'srv-1' }));

    expect(calls.filter((call) => !call.startsWith('read'))).toEqual(['update srv-1', 'create']);
  });

  test('a create that changed it in place also takes that change back', async () => {
    const { handle, calls } = noting({ update: 'replace', create: () => ({ physicalResourceId: 'srv-1' }) });

    await handle(update(A, B, { PhysicalResourceId: 'srv-1' }));
    await handle(update(B, A, { PhysicalResourceId: 'srv-1' }));

    expect(calls).toEqual(['create', 'create']);
  });

  test('a value that moves between two replaceOn properties replaces it', async () => {
    const { handle, calls } = noting({ replaceOn: ['user', 'group'], read: tells({ user: 'ops', group: undefined }) });

    await handle(update({ user: 'ops' }, { group: 'ops' }, { PhysicalResourceId: 'srv-1' }));

    expect(calls.at(-1)).toBe('create');
  });

  test('the error says what read has to return', async () => {
    await noting({ replaceOn, read: finds('srv-1') }).handle(update(A, B, { PhysicalResourceId: 'srv-1' }));

    expect(requests.server.response.Reason).toBe(
      'Cannot determine whether "srv-1" already has the new name. Nothing was changed. Make read look it up by ' +
        'physicalResourceId and return { properties: { name } }. To get a new thing instead, remove the resource ' +
        `from the stack, deploy, and add it again. If this is a rollback, continue it and skip the resource.${PLACE}`,
    );
  });

  test.each<[string, Methods['read']]>([
    ['returns no properties', finds('srv-1')],
    ['returns a third value', tells({ name: 'c' })],
    ['does not find it', finds()],
    ['finds both names', byName('a', 'b')],
    ['finds only the new name', byName('b')],
  ])('if read %s, the Update fails, changes nothing, and is rolled back', async (_case, read) => {
    const { handle, calls } = noting({ replaceOn, read });

    await handle(update(A, B, { PhysicalResourceId: 'srv-1' }));

    expect(new Set(calls)).toEqual(new Set(['read srv-1']));
    expect(requests.server.response).toMatchObject({ Status: 'FAILED', PhysicalResourceId: 'srv-1' });

    await handle(update(B, A, { PhysicalResourceId: 'srv-1' }));

    expect(calls.at(-1)).toBe('update srv-1');
    expect(requests.server.responses.at(-1)).toMatchObject({ Status: 'SUCCESS', PhysicalResourceId: 'srv-1' });
  });

  test.each<[string, Methods['create']]>([
    ['return its id', () => ({ physicalResourceId: 'srv-1' })],
    ['note its id', async ({ checkpoint }) => void (await checkpoint(undefined, () => 'srv-1'))],
  ])('a create that brings it in line may %s', async (_case, create) => {
    await noting({ replaceOn, read: tells(A), create }).handle(update(A, B, { PhysicalResourceId: 'srv-1' }));

    expect(requests.server.response).toMatchObject({ Status: 'SUCCESS', PhysicalResourceId: 'srv-1' });
  });
});

test('of a thing that was named before replaceOn grew: another name is another thing, though read finds the old one', async () => {
  const { handle, calls } = noting({ replaceOn: ['name', 'size'], read: finds('a') });

  await handle(update(A, B, { PhysicalResourceId: 'a' }));

  expect(calls.at(-1)).toBe('create');
});

describe("where update is 'replace'", () => {
  test('any change makes another thing', async () => {
    const { handle, calls } = noting({ update: 'replace', read: finds() });

    await handle(update(A, { ...A, size: '2' }, { PhysicalResourceId: defaultId(A) }));

    expect(calls.at(-1)).toBe('create');
    expect(requests.server.response.PhysicalResourceId).toBe(defaultId({ ...A, size: '2' }));
  });

  test('without a change (a text whose type is told now is none), read tells the outputs again', async () => {
    const { handle, calls } = noting({ update: 'replace', read: () => ({ outputs: { arn: 'a' } }) });

    await handle(update({ ...A, port: '5432' }, { ...A, port: 5432 }));

    expect(calls).toEqual(['read bob']);
    expect(requests.server.response).toMatchObject({
      Status: 'SUCCESS',
      PhysicalResourceId: 'bob',
      Data: { arn: 'a' },
    });
  });

  test('what read tells of the thing is no output', async () => {
    await noting({ update: 'replace', read: () => ({ outputs: { arn: 'a' }, properties: A }) }).handle(update(A, A));

    expect(requests.server.response).toMatchObject({
      Status: 'SUCCESS',
      PhysicalResourceId: 'bob',
      Data: { arn: 'a' },
    });
  });

  test('a thing that read never finds fails', async () => {
    await noting({ update: 'replace', read: finds() }).handle(update(A, A));

    expect(requests.server.response).toMatchObject({ Status: 'FAILED', PhysicalResourceId: 'bob' });
  });
});
