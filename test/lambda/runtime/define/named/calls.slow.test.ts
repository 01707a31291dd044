/** What the runtime does around the `find` and the `apply` of a thing that did not exist. */
import { conflicts, otherErrors } from './conflicts.json';
import { aService, hang, listWarnings, type Methods, type Thing } from './support';

describe('a failure of apply', () => {
  test('deletes the new, marked thing of a Create and of a replacement', async () => {
    const { listNames, declare } = aService();
    const resource = declare();

    await resource.create({ name: 'a', size: 'bad' });
    await resource.create({ name: 'b' });
    const { reason } = await resource.update({ name: 'c', size: 'bad' });

    expect(reason).toMatch(/returned: The size is rejected/);
    expect(listNames()).toEqual(['b']);
  });

  test('by a timeout deletes the new thing of a Create', async () => {
    const { things, methods, declare } = aService();
    const apply: Methods['apply'] = async (request, found) => {
      await methods.apply(request, found);
      return hang();
    };

    const { reason } = await declare({ apply }, { timeout: 1 }).create({ name: 'a' });

    expect([reason, things.size]).toEqual([expect.stringContaining('timed out'), 0]);
  });

  test('before the mark names the thing, whose deletion lets the next deployment succeed', async () => {
    const { things, declare } = aService();
    const apply = (): never => {
      things.set('a', { mark: undefined });
      throw new Error('Tagging is denied.');
    };

    const { reason } = await declare({ apply }).create({ name: 'a' });
    expect(reason).toMatch(
      /returned: "a" now exists without a mark. If this request has created it, delete it.*Tagging is denied/,
    );

    expect(things.delete('a')).toBe(true);
    expect(await declare().create({ name: 'a' })).toMatchObject({ status: 'SUCCESS' });
  });

  test.each([
    Object.assign(new Error('No.'), { name: 'ResourceExistsException' }),
    Object.assign(new Error('The conditional request failed'), { name: 'ConditionalCheckFailedException' }),
    Object.assign(new Error('No.'), { name: 'PipelineNameInUseException' }),
    new Error('role "b" already exists'),
    new Error("Operation CREATE USER failed for 'b'@'%'"),
    new Error('HTTP 412'),
    new Error('The request has failed.', { cause: new Error('HTTP 409') }),
  ])('that reports a conflict keeps and names the thing of a second delivery: %s', async (error) => {
    const { listNames, methods, declare } = aService();
    const resource = declare({
      apply: async (request, found) => {
        await methods.apply(request, found);
        if (request.properties.name === 'b') throw error;
      },
    });
    await resource.create({ name: 'a' });

    const { reason } = await resource.update({ name: 'b' });

    expect(reason).toContain(
      '"b" was not deleted, because this request may not have created it. If it is new and unused',
    );
    expect(listNames()).toEqual(['a', 'b']);
  });

  describe('after it has created the thing', () => {
    async function listKept(message: string): Promise<string[]> {
      const { listNames, methods, declare } = aService();
      const apply: Methods['apply'] = async (request, found) => {
        await methods.apply(request, found);
        throw new Error(message);
      };

      await declare({ apply }).create({ name: 'a' });
      return listNames();
    }

    test.each(conflicts)('keeps it if a single word reports a conflict: %s', async (message) => {
      expect(await listKept(message)).toEqual(['a']);
    });

    test.each(otherErrors)('deletes it if a word only resembles a conflict: %s', async (message) => {
      expect(await listKept(message)).toEqual([]);
    });
  });

  test('that reports a conflict keeps a retained thing that find has missed', async () => {
    const { things, methods, declare, retain } = aService();
    await retain('a');
    const resource = declare({
      find: async (request) => (request.requestType === 'Create' ? undefined : methods.find(request)),
      apply: async () => Promise.reject(new Error('It already exists.')),
    });

    const { reason } = await resource.create({ name: 'a' });

    expect(reason).toContain('"a" may exist, although find did not return it.');
    expect(things.size).toBe(1);
  });

  test('for a thing that was deleted by hand is not repeated, and its rollback succeeds', async () => {
    const { things, methods, declare } = aService();
    const apply = jest.fn(methods.apply);
    const resource = declare({ apply });
    await resource.create({ name: 'a' });
    things.clear();
    apply.mockReset().mockImplementation(async () => Promise.reject(new Error('The quota is exceeded.')));

    const result = await resource.update({ name: 'a', size: 2 });

    expect(result).toMatchObject({
      reason: expect.stringMatching(/returned: The quota[^"]+$/),
      rollback: { status: 'SUCCESS' },
    });
    expect(apply).toHaveBeenCalledTimes(2);
  });
});

describe('find', () => {
  test('is retried while it is denied', async () => {
    const { methods, declare } = aService();
    const denial = Object.assign(new Error('No.'), { name: 'AccessDeniedException' });
    const find = jest.fn(methods.find).mockImplementationOnce(async () => Promise.reject(denial));

    expect(await declare({ find }).create({ name: 'a' })).toMatchObject({ status: 'SUCCESS' });
  });

  test('may return null for a missing thing', async () => {
    const { things, listNames, declare } = aService();
    const find = () => (things.get('a') ?? null) as Thing;

    const { status } = await declare({ find }).create({ name: 'a' });

    expect([status, listNames()]).toEqual(['SUCCESS', ['a']]);
  });

  test('that returns after the deadline is not followed by apply', async () => {
    const apply = jest.fn();
    const find: Methods['find'] = async ({ signal }) =>
      new Promise((resolve) => signal.addEventListener('abort', () => resolve(undefined)));

    const { status } = await aService().declare({ find, apply }, { timeout: 1 }).create({ name: 'a' });

    expect([status, apply.mock.calls]).toEqual(['FAILED', []]);
  });

  test.each<[unknown, string]>([
    ['a mark', 'string'],
    [false, 'boolean'],
    [[], 'a list'],
    [{ comment: 'secret' }, '{ comment }'],
  ])('that returns %j fails the request before apply', async (found, got) => {
    const apply = jest.fn();

    const { reason } = await aService()
      .declare({ find: () => found as Thing, apply })
      .create({ name: 'a' });

    expect(reason).toContain(`find must return { mark } if the thing exists, even without a mark`);
    expect([reason, apply.mock.calls]).toEqual([expect.stringContaining(`but got ${got}.`), []]);
  });

  test('that returns the mark as bytes fails the first Create', async () => {
    const { things, declare } = aService();
    const find = () => things.get('a') && ({ mark: Buffer.from(String(things.get('a')?.mark)) } as unknown as Thing);

    const { reason } = await declare({ find }).create({ name: 'a' });

    expect(reason).toContain('find must return the mark as a string, but got Buffer.');
  });

  test('that returns only the mark fails the first Create without sticking it, and its fix adopts the thing', async () => {
    const { things, declare } = aService();

    const result = await declare({ find: () => things.get('a')?.mark as unknown as Thing }).create({ name: 'a' });
    const thing = things.get('a');

    expect(result.reason).toMatch(/returned: "a" was not deleted.*; caused by: find must return/);
    expect(result.rollback?.status).toBe('SUCCESS');
    await declare().create({ name: 'a', size: 2 });
    expect(thing).toMatchObject({ size: 2 });
  });
});

describe('if find does not show the mark of a new thing, the Create succeeds with a warning', () => {
  const FORGOTTEN = `find does not show this resource's mark on "a". Store owner or shortOwner in apply.`;

  test('after apply', async () => {
    const { things, declare } = aService();

    const result = await declare({ apply: () => void things.set('a', { mark: undefined }) }).create({ name: 'a' });

    expect([result.status, ...listWarnings(result)]).toEqual(['SUCCESS', FORGOTTEN]);
  });

  test('after the last poll', async () => {
    const resource = aService().declare({ apply: () => ({ pending: 1 }), poll: () => {} });

    const result = await resource.create({ name: 'a' });

    expect([result.status, ...listWarnings(result)]).toEqual(['SUCCESS', FORGOTTEN]);
  });

  test('that has the error of find', async () => {
    const { things, declare } = aService();
    const find = async () => (things.has('a') ? Promise.reject(new Error('Tags cannot be listed.')) : undefined);

    const result = await declare({ find }).create({ name: 'a' });

    expect([result.status, ...listWarnings(result)]).toEqual(['SUCCESS', expect.stringMatching(/"a". Tags cannot/)]);
  });
});
