import { defaultId } from './default-id';
import type { PhysicalResourceRequest } from '../../../lambda/runtime';
import { NOTHING_MADE, UNKNOWN } from '../../../src/wire';
import { fails, noting, PLACE, useRequests } from '../../support/noting';
import { LOGICAL_ID } from '../../support/requests';

const requests = useRequests();
const { remove } = requests;

const INVENTED = `shop-${LOGICAL_ID}-1ABCDEFGHIJK`;

test("delete gets the handler's own id and the properties; the answer has CloudFormation's id", async () => {
  let seen: PhysicalResourceRequest | undefined;

  await noting({ delete: (request) => void (seen = request) }).handle(
    remove('db-2~~0a1b2c3d~~4d5e6f70~~db-1~~3c4d5e6f', { name: 'bob' }),
  );

  expect(seen).toMatchObject({ physicalResourceId: 'db-2', properties: { name: 'bob' } });
  expect(requests.server.response).toMatchObject({
    Status: 'SUCCESS',
    PhysicalResourceId: 'db-2~~0a1b2c3d~~4d5e6f70~~db-1~~3c4d5e6f',
  });
});

test.each([
  [''],
  [0],
  [null],
  ['deleted'],
  [{ physicalResourceId: 'other' }],
  [{ command: 'DROP', rows: [], Data: { a: 1 }, pending: 3 }],
])('what delete returns is ignored: %j', async (result) => {
  await noting({ delete: () => result }).handle(remove('bob'));

  expect(Object.keys(requests.server.response)).toEqual([
    'Status',
    'RequestId',
    'StackId',
    'LogicalResourceId',
    'PhysicalResourceId',
  ]);
  expect(requests.server.response).toMatchObject({ Status: 'SUCCESS', PhysicalResourceId: 'bob' });
});

test('a delete that throws fails with the own id', async () => {
  await noting({ delete: fails('in use') }).handle(remove('bob'));

  expect(requests.server.response).toMatchObject({
    Status: 'FAILED',
    PhysicalResourceId: 'bob',
    Reason: `in use${PLACE}`,
  });
});

describe('after a failed Create', () => {
  test.each([NOTHING_MADE, 'AWSCDK::CustomResourceProviderFramework::MISSING_PHYSICAL_ID'])(
    'that made nothing (%s) the handler is not called',
    async (id) => {
      const { handle, calls } = noting({ deleteUnknown: 'delete' });

      await handle(remove(id));

      expect(calls).toEqual([]);
      expect(requests.server.response).toMatchObject({ Status: 'SUCCESS', PhysicalResourceId: id });
    },
  );

  describe.each([UNKNOWN, INVENTED])('that may have made something (%s)', (id) => {
    test('the handler is not called, and the log says so', async () => {
      const { handle, calls, runtime } = noting();

      await handle(remove(id));

      expect(calls).toEqual([]);
      expect(requests.server.response).toMatchObject({ Status: 'SUCCESS', PhysicalResourceId: id });
      expect(runtime.log).toContainEqual(
        expect.objectContaining({
          level: 'warn',
          message: 'delete not called: nobody knows what was made, and there is no deleteUnknown to find it',
          PhysicalResourceId: id,
        }),
      );
    });

    test("deleteUnknown 'delete' deletes the default id", async () => {
      const { handle, calls } = noting({ deleteUnknown: 'delete', replaceOn: ['name'] });

      await handle(remove(id, { name: 'bob' }));

      expect(calls).toEqual([`delete ${defaultId({ name: 'bob' })}`]);
      expect(requests.server.response).toMatchObject({ Status: 'SUCCESS', PhysicalResourceId: id });
    });

    test('a deleteUnknown function is called instead, and may fail', async () => {
      const { handle, calls } = noting({ deleteUnknown: fails('denied') });

      await handle(remove(id));

      expect(calls).toEqual(['deleteUnknown']);
      expect(requests.server.response).toMatchObject({
        Status: 'FAILED',
        PhysicalResourceId: id,
        Reason: `denied${PLACE}`,
      });
    });
  });
});
