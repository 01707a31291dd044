import type { CreateRequest } from '../../../../lambda/runtime';
import { describeType } from '../../../../lambda/shared/values';
import { NOTHING_CREATED, UNKNOWN } from '../../../../src/wire';
import { fails, aRecordingHandler, LOG_LOCATION, useRequests } from '../../../support/recording-handler';
import { LOGICAL_ID, STACK_ID } from '../../../support/requests';
import { defaultId, fingerprint } from '../default-id';

const requests = useRequests();
const { create } = requests;

const GENERATED_ID = `shop-${LOGICAL_ID}-1ABCDEFGHIJK`;

describe('the response', () => {
  test('contains the ID and the outputs that create returned', async () => {
    await aRecordingHandler({ create: () => ({ physicalResourceId: 'bob', outputs: { arn: 'arn:bob' } }) }).handle(
      create(),
    );

    expect(requests.server.response).toMatchObject({
      Status: 'SUCCESS',
      PhysicalResourceId: 'bob',
      NoEcho: false,
      Data: { arn: 'arn:bob' },
    });
  });

  test('has the default ID if create returns none, whatever the log stream', async () => {
    await aRecordingHandler().handle(create(), { logStreamName: 's1' });
    await aRecordingHandler().handle(create(), { logStreamName: 's2' });

    expect(requests.server.responses.map((response) => response.PhysicalResourceId)).toEqual([
      defaultId({}),
      defaultId({}),
    ]);
  });

  test('has the placeholder ID for "nothing created" if create throws', async () => {
    await aRecordingHandler({ create: fails('AlreadyExists: alias is taken') }).handle(create());

    expect(requests.server.response).toMatchObject({
      Status: 'FAILED',
      PhysicalResourceId: NOTHING_CREATED,
      Reason: `AlreadyExists: alias is taken${LOG_LOCATION}`,
    });
  });

  const EXPECTED = 'The method must return { physicalResourceId, outputs, noEcho }, but got';

  test.each<[string, unknown, unknown]>([
    ['a string', 'bob', `${EXPECTED} string.${LOG_LOCATION}`],
    ['a list', ['bob'], expect.stringContaining(describeType([]))],
    [
      'an unknown field',
      { output: {} },
      `${EXPECTED} output. Put the values that the stack reads into outputs.${LOG_LOCATION}`,
    ],
    [
      "CloudFormation's response",
      { Status: 'FAILED' },
      `${EXPECTED} Status. To fail the request, throw an error.${LOG_LOCATION}`,
    ],
    ['noEcho as a string', { noEcho: 'true' }, `noEcho must be a boolean, but got string.${LOG_LOCATION}`],
    ['outputs as a list', { outputs: [1, 2] }, expect.stringContaining('outputs')],
    ['an undefined ID', { physicalResourceId: undefined }, expect.stringMatching(/^physicalResourceId .* undefined/)],
    ['an empty ID', { physicalResourceId: '' }, expect.stringMatching(/^physicalResourceId /)],
  ])('to %s is FAILED with the default ID, so that CloudFormation deletes the thing', async (_case, result, Reason) => {
    await aRecordingHandler({ create: () => result }).handle(create());

    expect(requests.server.response).toMatchObject({ Status: 'FAILED', PhysicalResourceId: defaultId({}), Reason });
  });

  test.each<[string, unknown, string, string]>([
    [
      "under aws-cdk-lib's field name",
      { PhysicalResourceId: 'bob', Data: {} },
      'bob',
      `${EXPECTED} PhysicalResourceId, Data. Did you mean physicalResourceId, outputs?`,
    ],
    ['as a number', { physicalResourceId: 42 }, '42', 'physicalResourceId must be a non-empty string, but got number.'],
  ])('to an ID %s is FAILED, but uses that ID', async (_case, result, id, reason) => {
    await aRecordingHandler({ create: () => result }).handle(create());

    expect(requests.server.response).toMatchObject({
      Status: 'FAILED',
      PhysicalResourceId: id,
      Reason: reason + LOG_LOCATION,
    });
  });
});

test('the log names an output that the stack declares and create omits', async () => {
  const { handle, runtime } = aRecordingHandler({ create: () => ({ outputs: { id: 'bob', PORT: 5432 } }) });

  await handle(create({ OutputNames: 'id,port' }));

  expect(requests.server.response).toMatchObject({ Status: 'SUCCESS' });
  expect(runtime.log).toContainEqual(
    expect.objectContaining({
      level: 'warn',
      message: 'The stack declares the outputs port, but the handler returned only id, PORT.',
    }),
  );
});

test.each(['/var/task/schema.sql', '/home/bob/app/cdk.out/asset.0a1b2c/schema.sql'])(
  'the error for a file that was not bundled includes the fix: %s',
  async (file) => {
    await aRecordingHandler({ create: fails(`ENOENT: no such file or directory, open '${file}'`) }).handle(create());

    expect(requests.server.response.Reason).toContain(
      "schema.sql'. fromEntry deploys only what it can bundle. List a missing package, or one that reads its own files, in nodeModules. List your own file in files, unless it holds secrets, and build its path from __dirname, which is the entry's folder in every module.",
    );
  },
);

describe('a checkpoint', () => {
  test('without an ID fails the request, with the default ID', async () => {
    const { handle } = aRecordingHandler({
      create: async ({ checkpoint }) => checkpoint({}, (created) => Reflect.get(created, 'id')),
    });

    await handle(create());

    expect(requests.server.response).toMatchObject({
      Status: 'FAILED',
      PhysicalResourceId: defaultId({}),
      Reason: `The second argument of checkpoint must return the new thing's ID as a string, but got undefined.${LOG_LOCATION}`,
    });
  });

  const recordBob = async (request: CreateRequest) =>
    request.checkpoint(Promise.resolve({ id: 'bob' }), ({ id }) => id);

  test('supplies the ID if create returns none', async () => {
    await aRecordingHandler({ create: async (request) => void (await recordBob(request)) }).handle(create());

    expect(requests.server.response).toMatchObject({ Status: 'SUCCESS', PhysicalResourceId: 'bob' });
  });

  test('supplies the ID for a later failure, so that CloudFormation deletes the thing', async () => {
    const { handle, calls } = aRecordingHandler({
      create: async (request) => {
        await recordBob(request);
        throw new Error('boom');
      },
    });

    await handle(create());

    expect(requests.server.response).toMatchObject({ Status: 'FAILED', PhysicalResourceId: 'bob' });
    expect(calls).toEqual(['create']);
  });

  test('after another checkpoint has both things deleted by a later failure', async () => {
    const { handle, calls } = aRecordingHandler({
      create: async (request) => {
        await request.checkpoint(undefined, () => 'alice');
        await recordBob(request);
        throw new Error('boom');
      },
    });

    await handle(create());

    expect(calls).toEqual(['create', 'delete alice']);
    expect(requests.server.response).toMatchObject({ Status: 'FAILED', PhysicalResourceId: 'bob' });
  });

  test("records nothing if the call fails, so that another owner's thing with that name is not deleted", async () => {
    await aRecordingHandler({
      create: async ({ checkpoint }) => checkpoint(Promise.reject(new Error('"bob" exists')), () => 'bob'),
    }).handle(create());

    expect(requests.server.response).toMatchObject({
      Status: 'FAILED',
      PhysicalResourceId: NOTHING_CREATED,
      Reason: `"bob" exists${LOG_LOCATION}`,
    });
  });
});

describe('a thing with an invalid ID is deleted immediately after its checkpoint', () => {
  const LONG = 'x'.repeat(1025);
  const expectToName = (fragment: string): unknown => expect.stringContaining(fragment);
  test.each<[string, string, unknown]>([
    [
      'over 1,024 bytes',
      LONG,
      `The physical ID has 1025 bytes, but the limit is 1024. Return a shorter physicalResourceId.${LOG_LOCATION}`,
    ],
    ['over 1,024 bytes once it is escaped', '\u0001'.repeat(200), expectToName('1200')],
    ['an ID that CloudFormation could have generated', GENERATED_ID, expectToName(`"${GENERATED_ID}"`)],
    ['a placeholder ID', UNKNOWN, expectToName(`"${UNKNOWN}"`)],
    ['an ID that contains the separator', 'a~~b', expectToName('"a~~b"')],
  ])('%s', async (_case, id, Reason) => {
    const { handle, calls } = aRecordingHandler({ create: async ({ checkpoint }) => checkpoint(id, String) });

    await handle(create());

    expect(calls).toEqual(['create', `delete ${id}`]);
    expect(requests.server.response).toMatchObject({
      Status: 'FAILED',
      PhysicalResourceId: NOTHING_CREATED,
      Reason,
    });
  });

  test('without one, it is only named, because create may have adopted it', async () => {
    const { handle, calls } = aRecordingHandler({ create: () => ({ physicalResourceId: 'a~~b' }) });

    await handle(create());

    expect(calls).toEqual(['create']);
    expect(requests.server.response).toMatchObject({
      PhysicalResourceId: NOTHING_CREATED,
      Reason: expectToName('"a~~b" was not deleted'),
    });
  });

  test('if the deletion fails too, the response has both reasons, and the placeholder ID for "unknown"', async () => {
    await aRecordingHandler({
      create: async ({ checkpoint }) => checkpoint(GENERATED_ID, String),
      delete: fails('locked'),
    }).handle(create());

    expect(requests.server.response).toMatchObject({
      Status: 'FAILED',
      PhysicalResourceId: UNKNOWN,
      Reason:
        `physicalResourceId must not contain "~~" or look like the placeholder ID of a failed Create, but got "${GENERATED_ID}". ` +
        `"${GENERATED_ID}" was created and could not be deleted: locked${LOG_LOCATION}`,
    });
  });
});

describe('the physical ID', () => {
  const replaceOn = ['name'];
  const read = () => undefined;

  test.each<[string, string, string]>([
    ['is unchanged if it is the value of the replaceOn property', 'bob', 'bob'],
    ['is unchanged if it is the default ID', defaultId({ name: 'bob' }), defaultId({ name: 'bob' })],
    ['gets a fingerprint if it does not show the replaceOn values', 'db-1', `db-1~~${fingerprint({ name: 'bob' })}`],
  ])('%s', async (_case, physicalResourceId, expected) => {
    await aRecordingHandler({ replaceOn, read, create: () => ({ physicalResourceId }) }).handle(
      create({ name: 'bob' }),
    );

    expect(requests.server.response).toMatchObject({ Status: 'SUCCESS', PhysicalResourceId: expected });
  });

  test('is unchanged if the thing is never replaced, up to 1,024 bytes', async () => {
    await aRecordingHandler({ create: () => ({ physicalResourceId: 'é'.repeat(512) }) }).handle(create());

    expect(requests.server.response).toMatchObject({ Status: 'SUCCESS', PhysicalResourceId: 'é'.repeat(512) });
  });
});

describe('the request object', () => {
  async function seen(event: unknown, context?: unknown): Promise<CreateRequest> {
    let request: CreateRequest | undefined;
    await aRecordingHandler({ create: (given) => void (request = given) }).handle(event, context);
    if (request === undefined) throw new Error('create was not called');
    return request;
  }

  test('contains what was sent, without the reserved properties', async () => {
    const event = create({ name: 'bob', ServiceTimeout: '60' });
    const context = { awsRequestId: 'r' };

    const request = await seen(event, context);

    expect(request).toMatchObject({
      requestType: 'Create',
      requestId: event.RequestId,
      stackId: STACK_ID,
      logicalResourceId: LOGICAL_ID,
      resourceType: 'Custom::DatabaseUser',
      oldProperties: {},
      changed: [],
      issues: [],
      defaultPhysicalResourceId: defaultId({}),
    });
    expect(request.properties).toEqual({ name: 'bob' });
    expect(request.lambdaContext).toBe(context);
    expect(request.deadline.getTime()).toBeGreaterThan(Date.now());
    expect(JSON.stringify(request)).not.toContain('X-Amz-');
  });

  test('recognizes its ownership marks, including those of an earlier stack with the same name', async () => {
    const { owner, owns } = await seen(create());
    const earlier = owner.replace(/[^/]+(?=[/][^/]+$)/, '11111111-2222-3333-4444-555555555555');

    expect([owner, earlier].map(owns)).toEqual([true, true]);
    expect(
      [`${owner}2`, owner.replace('shop', 'shop2'), owner.replace('eu-west-1', 'eu-west-2'), '', undefined, null].map(
        owns,
      ),
    ).toEqual(Array(6).fill(false));
  });

  test('has a short ownership mark, whose format is frozen', async () => {
    const { shortOwner } = await seen(create());

    // printf arn:aws:cloudformation:eu-west-1:123456789012:stack/shop/User | sha256sum | head -c 32
    expect(shortOwner).toBe('6a45b9e006576d9a4d8ae59400bde6b6');
  });

  test.each([
    ['an earlier stack with the same name', true, { StackId: STACK_ID.replace('0f1e', '1111') }],
    ['another stack', false, { StackId: STACK_ID.replace('shop', 'blog') }],
    ['another Region', false, { StackId: STACK_ID.replace('eu-west-1', 'eu-west-2') }],
    ['another resource', false, { LogicalResourceId: 'User2' }],
  ])('owns the short mark of %s: %s', async (_case, isOwn, address) => {
    const { owns } = await seen(create());
    const { shortOwner } = await seen({ ...create(), ...address });

    expect(owns(shortOwner)).toBe(isOwn);
  });

  test('restores numbers, booleans and null to their types in the stack', async () => {
    const { properties } = await seen(
      create({ count: '5', on: 'false', note: 'null', PropertyTypes: '{"count":0,"on":false,"note":null}' }),
    );

    expect(properties).toEqual({ count: 5, on: false, note: null });
  });

  test('has a token that is the same for a duplicate delivery, and different for a retried deployment', async () => {
    const event = create();
    const { idempotencyToken } = await seen(event);

    expect(idempotencyToken).toMatch(/^[0-9a-f]{32}$/);
    expect((await seen(event)).idempotencyToken).toBe(idempotencyToken);
    expect((await seen({ ...event, ResponseURL: `${requests.server.url}0` })).idempotencyToken).not.toBe(
      idempotencyToken,
    );
  });
});

test('eight concurrent requests each get their own response', async () => {
  const { handle } = aRecordingHandler({
    create: async ({ properties: { name }, checkpoint }) => {
      if (Number(name) % 2) throw new Error(`early ${String(name)}`);
      await checkpoint(undefined, () => `id-${String(name)}`);
      await new Promise((resolve) => setTimeout(resolve, 20));
      throw new Error(`late ${String(name)}`);
    },
  });

  await Promise.all([...'01234567'].map(async (name) => handle(create({ name }))));

  expect(
    requests.server.responses
      .map(({ PhysicalResourceId, Reason }) => `${PhysicalResourceId} ${Reason?.split(' (')[0]}`)
      .sort(),
  ).toEqual([
    ...['1', '3', '5', '7'].map((name) => `${NOTHING_CREATED} early ${name}`),
    ...['0', '2', '4', '6'].map((name) => `id-${name} late ${name}`),
  ]);
});

test('the log of a failure lists the property names without their values, to reveal a misspelled name', async () => {
  const { handle, runtime } = aRecordingHandler({ create: fails('size is NaN') });

  await handle(create({ byte: 'four' }));

  expect(runtime.log).toContainEqual(
    expect.objectContaining({ message: expect.stringMatching(/^Create failed: /), properties: ['byte'] }),
  );
  expect(runtime.text).not.toContain('four');
});

test('a failure is logged and located in the form that cdk deploy prints', async () => {
  function connectToDatabase(): never {
    throw new Error('password rejected');
  }
  const { handle, runtime } = aRecordingHandler({ create: () => connectToDatabase() });

  await handle(create());

  expect(runtime.log.find(({ level }) => level === 'error')?.message).toMatch(
    /^Create failed: password rejected[.] Thrown at connectToDatabase \(.*create[.]test[.]ts:\d+:\d+\), from /,
  );
  const [, stream] = /CloudWatch Log Stream:\s*(\S+)/.exec(String(requests.server.response.Reason)) ?? [];
  expect(stream).toBe('2026/11/30/[$LATEST]abcdef');
});

test('a create that throws after setPhysicalResourceId deletes nothing, and the log names the orphan', async () => {
  const { handle, runtime } = aRecordingHandler({
    create: ({ setPhysicalResourceId }) => {
      setPhysicalResourceId('d-1');
      throw new Error('tagging failed');
    },
  });

  await handle(create());

  expect(requests.server.response).toMatchObject({ Status: 'FAILED', PhysicalResourceId: NOTHING_CREATED });
  expect(runtime.log).toContainEqual(
    expect.objectContaining({ level: 'warn', message: expect.stringContaining('"d-1"') }),
  );
});
