import { defaultId, fingerprint } from './default-id';
import type { CreateRequest } from '../../../lambda/runtime';
import { NOTHING_MADE, UNKNOWN } from '../../../src/wire';
import { fails, noting, PLACE, useRequests } from '../../support/noting';
import { LOGICAL_ID, STACK_ID } from '../../support/requests';

const requests = useRequests();
const { create } = requests;

const INVENTED = `shop-${LOGICAL_ID}-1ABCDEFGHIJK`;

describe('the answer', () => {
  test('holds the id and the outputs that create returned', async () => {
    await noting({ create: () => ({ physicalResourceId: 'bob', outputs: { arn: 'arn:bob' } }) }).handle(create());

    expect(requests.server.response).toMatchObject({
      Status: 'SUCCESS',
      PhysicalResourceId: 'bob',
      NoEcho: false,
      Data: { arn: 'arn:bob' },
    });
  });

  test('without an id names the default one, whatever the log stream', async () => {
    await noting().handle(create(), { logStreamName: 's1' });
    await noting().handle(create(), { logStreamName: 's2' });

    expect(requests.server.responses.map((response) => response.PhysicalResourceId)).toEqual([
      defaultId({}),
      defaultId({}),
    ]);
  });

  test('to what throws says that nothing was made', async () => {
    await noting({ create: fails('AlreadyExists: alias is taken') }).handle(create());

    expect(requests.server.response).toMatchObject({
      Status: 'FAILED',
      PhysicalResourceId: NOTHING_MADE,
      Reason: `AlreadyExists: alias is taken${PLACE}`,
    });
  });

  test.each<[string, unknown, string]>([
    ['a text', 'bob', 'expected { physicalResourceId, outputs, noEcho }, got string'],
    ['a list', ['bob'], 'expected { physicalResourceId, outputs, noEcho }, got a list'],
    [
      'another member',
      { output: {} },
      'expected { physicalResourceId, outputs, noEcho }, got output; put what the stack reads into outputs',
    ],
    [
      'the answer of a function without this package',
      { Status: 'FAILED' },
      'expected { physicalResourceId, outputs, noEcho }, got Status; throw an error to fail',
    ],
    ['noEcho as a text', { noEcho: 'true' }, 'noEcho: expected a boolean, got string'],
    ['outputs as a list', { outputs: [1, 2] }, 'outputs must be a plain object, got a list; return { name: value }'],
    ['an id that is missing', { physicalResourceId: undefined }, 'physicalResourceId: expected a text, got undefined'],
    ['an empty id', { physicalResourceId: '' }, 'physicalResourceId: expected a text, got an empty text'],
  ])('to %s fails with the id of what was made, for CloudFormation to delete', async (_case, result, reason) => {
    await noting({ create: () => result }).handle(create());

    expect(requests.server.response).toMatchObject({
      Status: 'FAILED',
      PhysicalResourceId: defaultId({}),
      Reason: reason + PLACE,
    });
  });

  test.each<[string, unknown, string, string]>([
    [
      'in the shape of aws-cdk-lib',
      { PhysicalResourceId: 'bob', Data: {} },
      'bob',
      'expected { physicalResourceId, outputs, noEcho }, got PhysicalResourceId, Data; did you mean physicalResourceId, outputs?',
    ],
    ['as a number', { physicalResourceId: 42 }, '42', 'physicalResourceId: expected a text, got number'],
  ])('to an id %s fails, and names the thing by it', async (_case, result, id, reason) => {
    await noting({ create: () => result }).handle(create());

    expect(requests.server.response).toMatchObject({
      Status: 'FAILED',
      PhysicalResourceId: id,
      Reason: reason + PLACE,
    });
  });
});

test('an output that the stack declares, and create forgets, is named in the log: it fails what reads it', async () => {
  const { handle, runtime } = noting({ create: () => ({ outputs: { id: 'bob', PORT: 5432 } }) });

  await handle(create({ OutputNames: 'id,port' }));

  expect(requests.server.response).toMatchObject({ Status: 'SUCCESS' });
  expect(runtime.log).toContainEqual(
    expect.objectContaining({
      level: 'warn',
      message: 'outputs: the stack declares port, but the handler returned only id, PORT',
    }),
  );
});

test.each(['/var/task/schema.sql', '/home/bob/app/cdk.out/asset.0a1b2c/schema.sql'])(
  'a file that lay beside the source, and is not in the bundle, is told with the fix: %s',
  async (file) => {
    await noting({ create: fails(`ENOENT: no such file or directory, open '${file}'`) }).handle(create());

    expect(requests.server.response.Reason).toContain(
      "schema.sql': `fromEntry` deploys code alone; import the file, and give its extension a `loader`, such as { '.sql': 'text' }",
    );
  },
);

describe('a checkpoint', () => {
  test('without the id of what was made fails, and names it by the default one', async () => {
    const { handle } = noting({ create: async ({ checkpoint }) => checkpoint({}, (made) => Reflect.get(made, 'id')) });

    await handle(create());

    expect(requests.server.response).toMatchObject({
      Status: 'FAILED',
      PhysicalResourceId: defaultId({}),
      Reason: `checkpoint: expected the id of what was made, got undefined${PLACE}`,
    });
  });

  const making = async (request: CreateRequest) => request.checkpoint(Promise.resolve({ id: 'bob' }), ({ id }) => id);

  test('is the id when create returns none', async () => {
    await noting({ create: async (request) => void (await making(request)) }).handle(create());

    expect(requests.server.response).toMatchObject({ Status: 'SUCCESS', PhysicalResourceId: 'bob' });
  });

  test('is what a later failure answers, for CloudFormation to delete', async () => {
    const { handle, calls } = noting({
      create: async (request) => {
        await making(request);
        throw new Error('boom');
      },
    });

    await handle(create());

    expect(requests.server.response).toMatchObject({ Status: 'FAILED', PhysicalResourceId: 'bob' });
    expect(calls).toEqual(['create']);
  });

  test('after another one: a later failure leaves neither', async () => {
    const { handle, calls } = noting({
      create: async (request) => {
        await request.checkpoint(undefined, () => 'alice');
        await making(request);
        throw new Error('boom');
      },
    });

    await handle(create());

    expect(calls).toEqual(['create', 'delete alice']);
    expect(requests.server.response).toMatchObject({ Status: 'FAILED', PhysicalResourceId: 'bob' });
  });

  test("of what could not be made is none: somebody else's thing of that name is not deleted", async () => {
    await noting({
      create: async ({ checkpoint }) => checkpoint(Promise.reject(new Error('"bob" exists')), () => 'bob'),
    }).handle(create());

    expect(requests.server.response).toMatchObject({
      Status: 'FAILED',
      PhysicalResourceId: NOTHING_MADE,
      Reason: `"bob" exists${PLACE}`,
    });
  });
});

describe('an id that cannot be told: what it names is deleted at once', () => {
  const LONG = 'x'.repeat(1025);
  const looksLikeOurs = (id: string) =>
    `physicalResourceId: expected none that looks like one of this package's or CloudFormation's own, got "${id}"`;
  test.each<[string, string, string]>([
    ['over 1,024 bytes', LONG, 'physicalResourceId: expected at most 1024 bytes, got 1025'],
    [
      'over 1,024 bytes once it is escaped',
      '\u0001'.repeat(200),
      'physicalResourceId: expected at most 1024 bytes, got 1200',
    ],
    ['one that CloudFormation could have invented', INVENTED, looksLikeOurs(INVENTED)],
    ['that of a failed Create', UNKNOWN, looksLikeOurs(UNKNOWN)],
    ['one of several parts', 'a~~b', looksLikeOurs('a~~b')],
  ])('%s', async (_case, id, reason) => {
    const { handle, calls } = noting({ create: () => ({ physicalResourceId: id }) });

    await handle(create());

    expect(calls).toEqual(['create', `delete ${id}`]);
    expect(requests.server.response).toMatchObject({
      Status: 'FAILED',
      PhysicalResourceId: NOTHING_MADE,
      Reason: reason + PLACE,
    });
  });

  test('or, if that fails, both reasons are told, and the id says that something may be there', async () => {
    await noting({ create: () => ({ physicalResourceId: INVENTED }), delete: fails('locked') }).handle(create());

    expect(requests.server.response).toMatchObject({
      Status: 'FAILED',
      PhysicalResourceId: UNKNOWN,
      Reason: `${looksLikeOurs(INVENTED)}; "${INVENTED}" was made and not deleted: locked${PLACE}`,
    });
  });
});

describe('an id that CloudFormation keeps', () => {
  const replaceOn = ['name'];
  const read = () => undefined;

  test.each<[string, string, string]>([
    ['that is the value of the property that the thing is named by stays as it is', 'bob', 'bob'],
    ['that is the default one stays as it is', defaultId({ name: 'bob' }), defaultId({ name: 'bob' })],
    [
      'that says nothing of what the thing was made of is remembered with that',
      'db-1',
      `db-1~~${fingerprint({ name: 'bob' })}`,
    ],
  ])('%s', async (_case, physicalResourceId, expected) => {
    await noting({ replaceOn, read, create: () => ({ physicalResourceId }) }).handle(create({ name: 'bob' }));

    expect(requests.server.response).toMatchObject({ Status: 'SUCCESS', PhysicalResourceId: expected });
  });

  test('stays as it is where nothing is ever replaced, up to 1,024 bytes', async () => {
    await noting({ create: () => ({ physicalResourceId: 'é'.repeat(512) }) }).handle(create());

    expect(requests.server.response).toMatchObject({ Status: 'SUCCESS', PhysicalResourceId: 'é'.repeat(512) });
  });
});

describe('the request object', () => {
  async function seen(event: unknown, context?: unknown): Promise<CreateRequest> {
    let request: CreateRequest | undefined;
    await noting({ create: (given) => void (request = given) }).handle(event, context);
    if (request === undefined) throw new Error('create was not called');
    return request;
  }

  test("holds what was sent, without what is not the author's", async () => {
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

  test('knows the marks of its resource, also those of an earlier stack of the same name, which is gone', async () => {
    const { owner, owns } = await seen(create());
    const earlier = owner.replace(/[^/]+(?=[/][^/]+$)/, '11111111-2222-3333-4444-555555555555');

    expect([owner, earlier].map(owns)).toEqual([true, true]);
    expect(
      [`${owner}2`, owner.replace('shop', 'shop2'), owner.replace('eu-west-1', 'eu-west-2'), '', undefined, null].map(
        owns,
      ),
    ).toEqual(Array(6).fill(false));
  });

  test('has numbers, booleans and null where the stack has them', async () => {
    const { properties } = await seen(
      create({ count: '5', on: 'false', note: 'null', PropertyTypes: '{"count":0,"on":false,"note":null}' }),
    );

    expect(properties).toEqual({ count: 5, on: false, note: null });
  });

  test('has a token that is the same when the request is delivered again, and another when a failed deployment is tried again', async () => {
    const event = create();
    const { idempotencyToken } = await seen(event);

    expect(idempotencyToken).toMatch(/^[0-9a-f]{32}$/);
    expect((await seen(event)).idempotencyToken).toBe(idempotencyToken);
    expect((await seen({ ...event, ResponseURL: `${requests.server.url}0` })).idempotencyToken).not.toBe(
      idempotencyToken,
    );
  });
});

test('eight requests at once keep their answers apart', async () => {
  const { handle } = noting({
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
    ...['1', '3', '5', '7'].map((name) => `${NOTHING_MADE} early ${name}`),
    ...['0', '2', '4', '6'].map((name) => `id-${name} late ${name}`),
  ]);
});

test('the log of a failure names the properties without their values, so that a misspelt one shows', async () => {
  const { handle, runtime } = noting({ create: fails('size is NaN') });

  await handle(create({ byte: 'four' }));

  expect(runtime.log).toContainEqual(expect.objectContaining({ message: 'failed', properties: ['byte'] }));
  expect(runtime.text).not.toContain('four');
});

test('a create that throws after setPhysicalResourceId deletes nothing, and the log names the orphan', async () => {
  const { handle, runtime } = noting({
    create: ({ setPhysicalResourceId }) => {
      setPhysicalResourceId('d-1');
      throw new Error('tagging failed');
    },
  });

  await handle(create());

  expect(requests.server.response).toMatchObject({ Status: 'FAILED', PhysicalResourceId: NOTHING_MADE });
  expect(runtime.log).toContainEqual(
    expect.objectContaining({ level: 'warn', message: expect.stringContaining('"d-1"') }),
  );
});
