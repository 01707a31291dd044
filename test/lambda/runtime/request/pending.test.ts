/** When a pending Update fails, the thing that it created is deleted, and a thing that existed before stays. */
import type { CreateRequest, PhysicalResourceRequest, PollRequest } from '../../../../lambda/runtime';
import type { HandlerDefinition } from '../../../../lambda/runtime/methods/definition';
import { buildPollEvent } from '../../../../lambda/shared/protocol/poll';
import { toRecord } from '../../../../lambda/shared/values';
import { aCreate, anSnsEvent, anUpdate } from '../../../support/requests';
import { aRuntime } from '../../../support/runtime';
import { fingerprint, digest } from '../default-id';

const ResponseURL = 'https://s3.example/key?X-Amz-Signature=1';
const OLD = { Key: 'a' };
const NEW = { Key: 'b' };
const REPLACING = anUpdate({
  ResponseURL,
  PhysicalResourceId: 'db-1',
  OldResourceProperties: OLD,
  ResourceProperties: NEW,
});

const creates =
  (pending: unknown) =>
  async ({ checkpoint }: CreateRequest) => ({ physicalResourceId: await checkpoint('db-2', String), pending });

/** A handler that replaces the thing when `Key` changes, records its calls, and fails in `poll`. */
function failing(methods: Partial<HandlerDefinition['handlers']>) {
  const calls: string[] = [];
  const handlers = {
    replaceOn: ['Key'],
    read: ({ physicalResourceId }: PhysicalResourceRequest) =>
      physicalResourceId === 'db-1' ? { properties: OLD } : undefined,
    poll: ({ physicalResourceId, pending }: PollRequest) => {
      calls.push(`poll ${physicalResourceId} ${String(pending)}`);
      throw new Error('no capacity');
    },
    delete: ({ physicalResourceId }: PhysicalResourceRequest) => void calls.push(`delete ${physicalResourceId}`),
    ...methods,
  };
  const responses: unknown[] = [];
  const { handle } = aRuntime(handlers, {
    put: async (_url, { body }) => (responses.push(JSON.parse(body)), 200),
  });
  return { calls, responses, handle };
}

/** Sends the request, and builds the poll event from its result, as the responder does. */
async function startPolling(handle: (event: unknown) => Promise<unknown>, request: object): Promise<object> {
  const { answer } = toRecord(await handle(request));
  const { Status, PhysicalResourceId, Pending, Existed } = toRecord(answer);
  expect(Status).toBe('PENDING');
  return buildPollEvent(request, {
    PhysicalResourceId: String(PhysicalResourceId),
    Pending,
    Existed: Existed === true,
    Since: new Date().toISOString(),
    Attempt: 1,
    Lost: 0,
  });
}

test('a new thing is deleted immediately, because CloudFormation never learns its ID', async () => {
  const { calls, handle } = failing({ create: creates('restoring') });

  const returned = await handle(await startPolling(handle, REPLACING));

  expect(calls).toEqual(['poll db-2 restoring', 'delete db-2']);
  expect(returned).toMatchObject({
    answer: { Status: 'FAILED', PhysicalResourceId: 'db-1', Reason: expect.stringMatching(/^no capacity \(/) },
  });
});

test.each([undefined, null])(
  'pending: %p fails, because treating it as finished would delete the old thing too early',
  async (state) => {
    const { calls, responses, handle } = failing({ create: creates(state) });

    await handle(REPLACING);

    expect(calls).toEqual(['delete db-2']);
    const Reason = `pending must be a state for poll, but got ${String(state)}. Omit it when the work has finished.`;
    expect(responses).toMatchObject([
      { Status: 'FAILED', PhysicalResourceId: 'db-1', Reason: expect.stringContaining(Reason) },
    ]);
  },
);

test('the runtime does not wait for a pending deletion, and the reason mentions it', async () => {
  const { handle } = failing({
    create: creates('restoring'),
    delete: () => ({ pending: 'deleting' }),
  });

  const returned = await handle(await startPolling(handle, REPLACING));

  expect(returned).toMatchObject({
    answer: {
      Reason: expect.stringMatching(
        /^no capacity\. "db-2" is still being deleted\. Deploy again only when it is gone\. \(/,
      ),
    },
  });
});

test.each([
  ['the current thing', 'db-1', { ...OLD, Size: '1' }, OLD, 'db-1'],
  [
    'an earlier thing that a rollback has returned to',
    `db-2~~${fingerprint(NEW)}~~${digest(OLD)}~~db-1`,
    NEW,
    OLD,
    'db-1',
  ],
])(
  'a thing that existed before is not deleted: %s',
  async (_case, PhysicalResourceId, OldResourceProperties, ResourceProperties, id) => {
    const { calls, handle } = failing({
      read: ({ physicalResourceId }) => physicalResourceId === id,
      update: () => ({ pending: 'resizing' }),
    });

    const returned = await handle(
      await startPolling(
        handle,
        anUpdate({ ResponseURL, PhysicalResourceId, OldResourceProperties, ResourceProperties }),
      ),
    );

    expect(calls).toEqual([`poll ${id} resizing`]);
    expect(returned).toMatchObject({ answer: { Status: 'FAILED', PhysicalResourceId } });
  },
);

test('a Poll field in an SNS message is ignored', async () => {
  const create = jest.fn();
  const { calls, handle } = failing({ create });
  const Poll = { PhysicalResourceId: 'db-1', Pending: 'restoring', Existed: false, Since: '', Attempt: 1, Lost: 0 };

  await handle(anSnsEvent([{ ...aCreate({ ResponseURL }), Poll }]));

  expect(calls).toEqual([]);
  expect(create).toHaveBeenCalledTimes(1);
});
