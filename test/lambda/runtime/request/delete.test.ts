import type { PhysicalResourceRequest } from '../../../../lambda/runtime';
import { NOTHING_CREATED, UNKNOWN } from '../../../../src/wire';
import { fails, aRecordingHandler, LOG_LOCATION, useRequests } from '../../../support/recording-handler';
import { LOGICAL_ID } from '../../../support/requests';
import { defaultId } from '../default-id';

const requests = useRequests();
const { remove } = requests;

const GENERATED_ID = `shop-${LOGICAL_ID}-1ABCDEFGHIJK`;

test("delete receives the handler's ID and the properties, and the response has CloudFormation's ID", async () => {
  let seen: PhysicalResourceRequest | undefined;

  await aRecordingHandler({ delete: (request) => void (seen = request) }).handle(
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
  await aRecordingHandler({ delete: () => result }).handle(remove('bob'));

  expect(Object.keys(requests.server.response)).toEqual([
    'Status',
    'RequestId',
    'StackId',
    'LogicalResourceId',
    'PhysicalResourceId',
  ]);
  expect(requests.server.response).toMatchObject({ Status: 'SUCCESS', PhysicalResourceId: 'bob' });
});

test("a delete that throws fails with the request's ID", async () => {
  await aRecordingHandler({ delete: fails('in use') }).handle(remove('bob'));

  expect(requests.server.response).toMatchObject({
    Status: 'FAILED',
    PhysicalResourceId: 'bob',
    Reason: `in use${LOG_LOCATION}`,
  });
});

describe('after a failed Create', () => {
  test.each([NOTHING_CREATED, 'AWSCDK::CustomResourceProviderFramework::MISSING_PHYSICAL_ID'])(
    'that created nothing (%s), the handler is not called',
    async (id) => {
      const { handle, calls } = aRecordingHandler({ deleteUnknown: 'delete' });

      await handle(remove(id));

      expect(calls).toEqual([]);
      expect(requests.server.response).toMatchObject({ Status: 'SUCCESS', PhysicalResourceId: id });
    },
  );

  describe.each([UNKNOWN, GENERATED_ID])('that may have created a thing (%s)', (id) => {
    test('the handler is not called, and the log has a warning', async () => {
      const { handle, calls, runtime } = aRecordingHandler();

      await handle(remove(id));

      expect(calls).toEqual([]);
      expect(requests.server.response).toMatchObject({ Status: 'SUCCESS', PhysicalResourceId: id });
      expect(runtime.log).toContainEqual(
        expect.objectContaining({
          level: 'warn',
          message:
            'delete was not called, because the failed Create reported no ID. Anything that it created is orphaned. Declare deleteUnknown to clean up in this case.',
          PhysicalResourceId: id,
        }),
      );
    });

    test("deleteUnknown 'delete' deletes the default ID", async () => {
      const { handle, calls } = aRecordingHandler({ deleteUnknown: 'delete', replaceOn: ['name'] });

      await handle(remove(id, { name: 'bob' }));

      expect(calls).toEqual([`delete ${defaultId({ name: 'bob' })}`]);
      expect(requests.server.response).toMatchObject({ Status: 'SUCCESS', PhysicalResourceId: id });
    });

    test('a deleteUnknown function is called instead, and may fail', async () => {
      const { handle, calls } = aRecordingHandler({ deleteUnknown: fails('denied') });

      await handle(remove(id));

      expect(calls).toEqual(['deleteUnknown']);
      expect(requests.server.response).toMatchObject({
        Status: 'FAILED',
        PhysicalResourceId: id,
        Reason: `denied${LOG_LOCATION}`,
      });
    });
  });
});
