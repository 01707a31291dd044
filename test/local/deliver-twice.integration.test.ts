import { runCli } from './cli/support/run-cli';
import { oneResource } from './support/one-resource';
import { defineHandler } from '../../lambda/runtime';
import { LocalCloudFormation, LocalResource } from '../../local';

describe('LocalResource', () => {
  let warnings: jest.SpyInstance;
  beforeEach(() => {
    warnings = jest.spyOn(process, 'emitWarning').mockReturnValue();
  });
  afterEach(() => warnings.mockRestore());

  function aResource(getId: (count: number) => string, isDeleteIdempotent = true) {
    const things = new Set<string>();
    const handler = defineHandler({
      create: () => {
        const physicalResourceId = getId(things.size);
        things.add(physicalResourceId);
        return { physicalResourceId };
      },
      update: () => undefined,
      delete: ({ physicalResourceId }) => {
        if (!things.delete(physicalResourceId) && !isDeleteIdempotent) throw new Error('no such thing');
      },
    });
    return { resource: new LocalResource(handler, { deliverTwice: true }), things };
  }

  test('a create that is not idempotent is found, and the first response still counts', async () => {
    const { resource, things } = aResource((count) => `thing-${count}`);

    expect(await resource.create()).toMatchObject({
      status: 'SUCCESS',
      physicalResourceId: 'thing-0',
      secondDelivery: { status: 'SUCCESS', physicalResourceId: 'thing-1' },
    });
    expect(things.size).toBe(2);
    expect(warnings.mock.calls).toEqual([
      [
        'The second delivery of the Create returned the physical ID "thing-1" instead of "thing-0". If that is ' +
          'another thing, it is orphaned. Derive its name from the request, or pass an idempotency token to its service.',
      ],
    ]);
  });

  test('a delete that is not idempotent is found, and its error is not that of the result', async () => {
    const { resource } = aResource(() => 'bob', false);
    await resource.create();

    expect(await resource.delete()).toMatchObject({
      status: 'SUCCESS',
      error: undefined,
      secondDelivery: { status: 'FAILED', reason: expect.stringContaining('no such thing') },
    });
    expect(warnings).toHaveBeenCalledTimes(1);
  });

  test('an idempotent handler gets no warning', async () => {
    const { resource } = aResource(() => 'bob');

    const results = [await resource.create(), await resource.update({ size: 2 }), await resource.delete()];

    expect(results.map(({ secondDelivery }) => secondDelivery?.status)).toEqual(['SUCCESS', 'SUCCESS', 'SUCCESS']);
    expect(warnings).not.toHaveBeenCalled();
  });
});

describe('a stack', () => {
  /** Like this package's runtime, it remembers the requests of its own process. */
  const respondWith = (id: string): string => `const ids = {};
    exports.handler = (event, context) => {
      ids[event.RequestId] ??= ${id};
      require('cfn-response').send(event, context, 'SUCCESS', { Sent: 'yes' }, ids[event.RequestId]);
    };`;

  test.each([
    ['a random ID gets a warning', 'crypto.randomUUID()', true],
    ['an ID from the request does not', 'event.RequestId', false],
  ])('with --deliver-twice, %s', async (_, id, isWarned) => {
    const { code, stdout } = await runCli(['deploy', oneResource(respondWith(id)), '--deliver-twice']);

    expect(code).toBe(0);
    expect(stdout.includes('The second delivery of the Create returned the physical ID')).toBe(isWarned);
  });

  test('deliverTwice is rejected with remote providers', () => {
    const remote = { send: jest.fn(), openResponse: jest.fn() };

    expect(() => new LocalCloudFormation(oneResource(''), { deliverTwice: true, remote })).toThrow('deliverTwice');
  });
});
