import { NOTHING_MADE, UNKNOWN } from '../../../src/wire';
import { startResponseServer, type ResponseServer } from '../../fakes/response-server';
import { aContext, aCreate, aDelete, anSnsEvent, anUpdate, aSignedUrl, SIGNATURE } from '../../support/requests';
import { aRuntime } from '../../support/runtime';

let server: ResponseServer;
beforeAll(async () => {
  server = await startResponseServer();
});
afterAll(async () => server.close());
beforeEach(() => server.clear());

const sleep = async (ms: number): Promise<void> => new Promise((resolve) => void setTimeout(resolve, ms));
const never = async () => new Promise<never>(() => {});

test.each([
  ['Lambda', (event: unknown) => event],
  ['SNS', (event: unknown) => anSnsEvent([event])],
])('a request that comes by %s is answered at its ResponseURL, and the result says so', async (_way, wrap) => {
  const event = aCreate({ ResponseURL: server.url });

  expect(await aRuntime().handle(wrap(event))).toEqual({ answered: true });

  expect(server.response).toMatchObject({ Status: 'SUCCESS', RequestId: event.RequestId });
});

describe('requests that break the protocol', () => {
  test.each<[string, object, string]>([
    [
      'an unknown RequestType',
      { RequestType: 'Frobnicate', PhysicalResourceId: undefined },
      'RequestType: expected Create, Update or Delete, got string; PhysicalResourceId: expected a text, got undefined',
    ],
    ['no StackId', { StackId: undefined }, 'StackId: expected a text, got undefined'],
    ['an empty RequestId', { RequestId: '' }, 'RequestId: expected a text, got an empty text'],
    [
      'a LogicalResourceId that is a number',
      { LogicalResourceId: 7 },
      'LogicalResourceId: expected a text, got number',
    ],
    ['no ResourceType', { ResourceType: undefined }, 'ResourceType: expected a text, got undefined'],
    ['properties that are a list', { ResourceProperties: [] }, 'ResourceProperties: expected an object, got a list'],
    ['a StackId that is null', { StackId: null }, 'StackId: expected a text, got null'],
    [
      'old properties that are a text',
      { OldResourceProperties: 'x' },
      'OldResourceProperties: expected an object, got string',
    ],
  ])('%s: answered FAILED, the handler is not called', async (_case, overrides, reason) => {
    const create = jest.fn();
    const { handle } = aRuntime({ create });

    await handle({ ...aCreate({ ResponseURL: server.url }), ...overrides });

    expect(create).not.toHaveBeenCalled();
    expect(server.response).toMatchObject({
      Status: 'FAILED',
      PhysicalResourceId: NOTHING_MADE,
      Reason: expect.stringContaining(`not a request of CloudFormation: ${reason} (log group`),
    });
  });

  test('an Update or Delete with a defect echoes the id', async () => {
    await aRuntime().handle({ ...anUpdate({ ResponseURL: server.url }), StackId: undefined });

    expect(server.response).toMatchObject({ Status: 'FAILED', PhysicalResourceId: 'bob' });
  });

  test.each<[string, unknown]>([
    ['missing', undefined],
    ['no text', 7],
    ['no http(s)', `ftp://host/?X-Amz-Signature=${SIGNATURE}`],
    ['not a URL', `http://?X-Amz-Signature=${SIGNATURE}`],
    ['without a port that exists', `http://host:99999/?X-Amz-Signature=${SIGNATURE}`],
    ['with a space', `http://host/a b?X-Amz-Signature=${SIGNATURE}`],
  ])(
    'a ResponseURL that is %s: thrown and logged without secrets, the handler is not called',
    async (_case, ResponseURL) => {
      const create = jest.fn();
      const runtime = aRuntime({ create });

      await expect(runtime.handle({ ...aCreate({ ResponseURL: '' }), ResponseURL })).rejects.toThrow(
        `not a request of CloudFormation: ResponseURL: expected an http(s) URL, got ${typeof ResponseURL}`,
      );

      expect(create).not.toHaveBeenCalled();
      expect(server.puts).toEqual([]);
      expect(runtime.text).not.toContain(SIGNATURE);
    },
  );

  test.each(['ResourceProperties', 'OldResourceProperties'])('%s: null is nothing', async (field) => {
    await aRuntime().handle({ ...anUpdate({ ResponseURL: server.url }), [field]: null });

    expect(server.response.Status).toBe('SUCCESS');
  });

  test.each([[null], [[]], ['text'], [7]])(
    'properties that are %p never keep a thing from being deleted',
    async (ResourceProperties) => {
      let properties: unknown;
      const { handle } = aRuntime({ delete: (request) => void ({ properties } = request) });

      await handle({
        ...aDelete({ ResponseURL: server.url }),
        ResourceProperties,
        OldResourceProperties: ResourceProperties,
      });

      expect(server.response.Status).toBe('SUCCESS');
      expect(properties).toEqual({});
    },
  );

  test.each([
    [null],
    [undefined],
    ['text'],
    [7],
    [[]],
    [{}],
    [{ Records: [] }],
    [{ Records: [null, {}, { Sns: null }, { body: '' }] }],
  ])('the event %p ends in an error or in nothing, never in a PUT', async (event) => {
    await aRuntime()
      .handle(event)
      .catch(() => {});

    expect(server.puts).toEqual([]);
  });

  test('properties nested deeper than the stack are answered, not a crash', async () => {
    const nested = '['.repeat(60_000) + ']'.repeat(60_000);
    const event = JSON.parse(
      JSON.stringify(anUpdate({ ResponseURL: server.url })).replace(
        '"ResourceProperties":{',
        `"ResourceProperties":{"deep":${nested},`,
      ),
    );

    await aRuntime().handle(event);

    expect(server.response).toMatchObject({ Status: 'FAILED', PhysicalResourceId: 'bob' });
  });
});

describe('deadline', () => {
  test('a request past its ServiceTimeout is not handled and not answered: one line says so', async () => {
    const create = jest.fn();
    const runtime = aRuntime({ create });

    await runtime.handle(
      aCreate({
        ResponseURL: aSignedUrl(server.origin, Date.now() - 61_000),
        ResourceProperties: { ServiceTimeout: '60' },
      }),
    );

    expect(create).not.toHaveBeenCalled();
    expect(server.puts).toEqual([]);
    expect(runtime.log.map(({ message }) => message)).toEqual(['received', 'not handled: ServiceTimeout is over']);
  });

  test('the time of SNS counts when the URL tells none', async () => {
    const create = jest.fn();
    const event = aCreate({ ResponseURL: `${server.origin}/key`, ResourceProperties: { ServiceTimeout: '60' } });

    await aRuntime({ create }).handle(anSnsEvent([event], new Date(Date.now() - 61_000).toISOString()));

    expect(create).not.toHaveBeenCalled();
  });

  test("near the end of Lambda's time the watchdog aborts the signal and answers, naming time-out and elapsed time", async () => {
    let signal: AbortSignal | undefined;
    const { handle } = aRuntime({
      create: async (request) => {
        signal = request.signal;
        await never();
      },
    });

    await handle(aCreate({ ResponseURL: server.url }), aContext(600));

    expect(signal?.aborted).toBe(true);
    expect(server.response).toMatchObject({ Status: 'FAILED', PhysicalResourceId: UNKNOWN });
    expect(server.response.Reason).toMatch(
      /^Create timed out after 0\.\d s: raise timeout of the provider, or look for a call that never finishes \(log group /,
    );
  });

  test('near the end of ServiceTimeout it names that', async () => {
    const { handle } = aRuntime({ create: never });

    await handle(
      aCreate({
        ResponseURL: aSignedUrl(server.origin, Date.now() - 59_000),
        ResourceProperties: { ServiceTimeout: '60' },
      }),
    );

    expect(server.response.Reason).toMatch(
      /^Create timed out after \d\.\d s: raise serviceTimeout of the resource \(timeout of an AwsCall\) \(log group /,
    );
  });

  test('a cut-off Create answers its checkpoint', async () => {
    const { handle } = aRuntime({
      create: async ({ checkpoint }) => {
        await checkpoint(undefined, () => 'bob');
        await never();
      },
    });

    await handle(aCreate({ ResponseURL: server.url }), aContext(600));

    expect(server.response).toMatchObject({ Status: 'FAILED', PhysicalResourceId: 'bob' });
  });

  test('a replacement that is cut off keeps the own id, and names what may be left behind', async () => {
    const { handle } = aRuntime({
      replaceOn: ['name'],
      create: async ({ checkpoint }) => {
        await checkpoint(undefined, () => 'alice');
        await never();
      },
    });

    await handle(anUpdate({ ResponseURL: server.url, ResourceProperties: { name: 'alice' } }), aContext(600));

    expect(server.response).toMatchObject({
      Status: 'FAILED',
      PhysicalResourceId: 'bob',
      Reason: expect.stringContaining('; "alice" may be left behind (log group'),
    });
  });

  test('what a method makes after its request was answered is deleted', async () => {
    const remove = jest.fn();
    const { handle, ends } = aRuntime({
      create: async ({ signal }) =>
        new Promise((resolve) => signal.addEventListener('abort', () => resolve({ physicalResourceId: 'late' }))),
      delete: ({ physicalResourceId }) => remove(physicalResourceId),
    });

    await handle(aCreate({ ResponseURL: server.url }), aContext(600));

    expect(server.response).toMatchObject({ Status: 'FAILED', PhysicalResourceId: UNKNOWN });
    expect(remove).toHaveBeenCalledWith('late');
    expect(ends).toEqual([]);
  });

  test('a deletion of what failed that hangs is cut off too, and the first reason stays first', async () => {
    const { handle } = aRuntime({ create: () => ({ physicalResourceId: 'a~~b' }), delete: never });

    await handle(aCreate({ ResponseURL: server.url }), aContext(600));

    expect(server.response).toMatchObject({
      Status: 'FAILED',
      PhysicalResourceId: UNKNOWN,
      Reason: expect.stringMatching(/^physicalResourceId: expected .* got "a~~b"; Create timed out/),
    });
  });

  test('a method that goes on after the answer ends the process, so that it does not wake up in the next request', async () => {
    const { handle, ends } = aRuntime({ create: never });

    await handle(aCreate({ ResponseURL: server.url }), aContext(600));

    expect(ends).toEqual([{ answered: true }]);
  });

  test("a context that does not tell the remaining time means Lambda's longest", async () => {
    let deadline: Date | undefined;
    const { handle } = aRuntime({ create: (request) => void (deadline = request.deadline) });

    await handle(aCreate({ ResponseURL: server.url }), {});

    expect(deadline?.getTime()).toBeGreaterThan(Date.now() + 800_000);
  });
});

describe('a request that comes again', () => {
  test.each([
    ['success', () => undefined],
    [
      'failure',
      () => {
        throw new Error('boom');
      },
    ],
  ])('to the letter is answered alike, without calling the handler: %s', async (_case, create) => {
    const { handle, text } = aRuntime({ create });
    const event = aCreate({ ResponseURL: server.url });

    // The second comes while the first is worked on, the third afterwards.
    await Promise.all([handle(event), handle(anSnsEvent([event]))]);
    await handle(event);

    expect(new Set(server.puts.map(({ body }) => body)).size).toBe(1);
    expect(server.puts).toHaveLength(3);
    expect(text).not.toContain(SIGNATURE);
  });

  test('with a new ResponseURL, since a failed deployment is tried again, is worked on: a success of then is deleted, a failure mended', async () => {
    const create = jest.fn().mockRejectedValueOnce(new Error('no permission yet')).mockResolvedValue(undefined);
    const { handle } = aRuntime({ create });
    const event = aCreate({ ResponseURL: server.url });

    for (const attempt of [1, 2, 3]) await handle({ ...event, ResponseURL: `${server.url}${attempt}` });

    expect(server.responses.map(({ Status }) => Status)).toEqual(['FAILED', 'SUCCESS', 'SUCCESS']);
    expect(create).toHaveBeenCalledTimes(3);
  });

  test('to two processes at once: the success is answered first, the refusal of what exists by then second', async () => {
    const names = new Set<string>();
    const create = async () => {
      if (names.has('bob')) throw new Error('"bob" exists');
      names.add('bob');
      await sleep(100);
    };
    const event = aCreate({ ResponseURL: server.url });

    await Promise.all([aRuntime({ create }, { sleep }).handle(event), aRuntime({ create }, { sleep }).handle(event)]);

    expect(server.responses.map(({ Status }) => Status)).toEqual(['SUCCESS', 'FAILED']);
  });
});

test('in a unit test, which has no second process, a failure is answered without a pause', async () => {
  const pause = jest.fn(sleep);
  const create = (): never => {
    throw new Error('boom');
  };

  await aRuntime({ create }, { sleep: pause, isInTest: true }).handle(aCreate({ ResponseURL: server.url }));

  expect(server.response).toMatchObject({ Status: 'FAILED' });
  expect(pause).not.toHaveBeenCalled();
});

describe('requests of foreign senders', () => {
  const SENDERS = 'CUSTOM_RESOURCE_KIT_SENDERS';
  beforeEach(() => {
    process.env[SENDERS] = 'foreign';
  });
  afterEach(() => {
    delete process.env[SENDERS];
  });

  test("that name another host than CloudFormation's are neither handled nor answered", async () => {
    const create = jest.fn();
    const put = jest.fn(async () => 200);
    const own = aCreate({
      RequestId: 'own',
      ResponseURL:
        'https://cloudformation-custom-resource-response-euwest1.s3.eu-west-1.amazonaws.com/a?X-Amz-Signature=1',
    });
    const runtime = aRuntime({ create }, { put });

    await runtime.handle(anSnsEvent([aCreate({ ResponseURL: server.url })]));
    await runtime.handle(anSnsEvent([own]));

    expect(server.puts).toEqual([]);
    expect(create).toHaveBeenCalledTimes(1);
    expect(put).toHaveBeenCalledWith(
      own.ResponseURL,
      expect.objectContaining({ body: expect.stringContaining('"RequestId":"own"') }),
    );
    expect(runtime.log).toContainEqual(
      expect.objectContaining({ message: "not handled: ResponseURL is not CloudFormation's", level: 'warn' }),
    );
    expect(runtime.text).not.toContain(SIGNATURE);
  });
});

describe('an answer that cannot be delivered', () => {
  const RETURNING = 'CUSTOM_RESOURCE_KIT_DELIVERY';
  afterEach(() => {
    delete process.env[RETURNING];
  });

  test('is returned, still a SUCCESS', async () => {
    server.reply(403);
    const event = aCreate({ ResponseURL: server.url });

    const result = await aRuntime({ create: () => ({ physicalResourceId: 'bob', outputs: { arn: 'a' } }) }).handle(
      event,
    );

    expect(server.puts).toHaveLength(1);
    expect(result).toEqual({
      answer: {
        Status: 'SUCCESS',
        RequestId: event.RequestId,
        StackId: event.StackId,
        LogicalResourceId: event.LogicalResourceId,
        PhysicalResourceId: 'bob',
        NoEcho: false,
        Data: { arn: 'a' },
      },
    });
    expect(JSON.stringify(result)).not.toContain(SIGNATURE);
  });

  test('a provider whose VPC has no route to S3 returns it at once, without a PUT', async () => {
    process.env[RETURNING] = 'return';

    const result = await aRuntime().handle(aCreate({ ResponseURL: server.url }));

    expect(server.puts).toEqual([]);
    expect(result).toMatchObject({ answer: { Status: 'SUCCESS' } });
  });
});

describe('what is logged', () => {
  test('an error that nobody caught, without the secrets of the requests that run', async () => {
    const runtime = aRuntime({
      create: async ({ log }) => {
        log.info('making');
        setTimeout(() => process.emit('uncaughtException', new Error(`PUT ${server.origin}/key failed`)), 5);
        await never();
      },
    });

    await runtime.handle(aCreate({ ResponseURL: `${server.origin}/key` }));

    expect(runtime.log).toContainEqual(
      expect.objectContaining({ message: 'cut off', error: expect.stringContaining('Error: PUT http://*** failed') }),
    );
  });

  test('sizes and keys, never data; never the URL', async () => {
    const runtime = aRuntime({
      create: () => ({ physicalResourceId: 'bob', outputs: { password: 'hunter2', user: 'u' }, noEcho: true }),
    });

    await runtime.handle(aCreate({ ResponseURL: server.url, ResourceProperties: { secret: 'input' } }));

    expect(server.response).toMatchObject({ NoEcho: true, Data: { password: 'hunter2' } });
    expect(runtime.log).toEqual([
      expect.objectContaining({
        message: 'received',
        level: 'info',
        RequestType: 'Create',
        RequestId: server.response.RequestId,
      }),
      expect.objectContaining({
        message: 'answered',
        level: 'info',
        Status: 'SUCCESS',
        PhysicalResourceId: 'bob',
        wire: 1,
        keys: ['password', 'user'],
        bytes: server.puts[0]?.bytes,
      }),
    ]);
    expect(runtime.text).not.toMatch(/hunter2|input|X-Amz/);
  });

  test('outputs with noEcho are masked in the reason and in what the author logs afterwards', async () => {
    const runtime = aRuntime({
      update: 'replace',
      create: ({ log }) => {
        setTimeout(() => log.info('made hunter2'), 0);
        return { physicalResourceId: 'b', outputs: { password: 'hunter2', big: 'x'.repeat(5000) }, noEcho: true };
      },
      delete: async ({ log }) => {
        await sleep(20);
        log.info('deleting hunter2');
        throw new Error('cannot drop hunter2');
      },
    });

    await runtime.handle(anUpdate({ ResponseURL: server.url, ResourceProperties: { a: '1' } }));

    expect(server.response).toMatchObject({
      Status: 'FAILED',
      Reason: expect.stringContaining('; "b" was made and not deleted: cannot drop *** (log group'),
    });
    expect(runtime.log).toContainEqual(expect.objectContaining({ message: 'made ***' }));
    expect(runtime.log).toContainEqual(expect.objectContaining({ message: 'deleting ***' }));
  });

  test("a signed URL in the author's error or log is masked", async () => {
    const url = server.url;
    const runtime = aRuntime({
      create: ({ log }) => {
        log.info('got', { url });
        throw new Error(`PUT ${url} failed`);
      },
    });

    await runtime.handle(aCreate({ ResponseURL: url }));

    expect(server.response.Reason).toMatch(/^PUT http:\/\/\*\*\* failed|^PUT \[signed URL\] failed/);
    expect(runtime.text + server.puts[0]?.body).not.toContain(SIGNATURE);
  });
});

describe('size', () => {
  const filled = (length: number) => ({ outputs: { big: 'x'.repeat(length) } });
  const overhead = async () => {
    await aRuntime({ create: () => filled(1) }).handle(aCreate({ ResponseURL: server.url }));
    const bytes = server.puts[0]?.bytes ?? 0;
    server.clear();
    return bytes - 1;
  };

  test('4,096 bytes pass', async () => {
    const length = 4096 - (await overhead());

    await aRuntime({ create: () => filled(length) }).handle(aCreate({ ResponseURL: server.url }));

    expect(server.response.Status).toBe('SUCCESS');
    expect(server.puts[0]?.bytes).toBe(4096);
  });

  test('4,097 bytes fail with the size of each output, largest first, and the real id', async () => {
    const length = 4097 - (await overhead()) - '"small":"é",'.length - 1;

    await aRuntime({ create: () => ({ outputs: { small: 'é', ...filled(length).outputs } }) }).handle(
      aCreate({ ResponseURL: server.url }),
    );

    expect(server.response).toMatchObject({
      Status: 'FAILED',
      Reason: expect.stringContaining(
        `response of 4097 bytes, at most 4096 allowed; by output: big ${length + 2},small 4 (log group`,
      ),
    });
    expect(server.response.PhysicalResourceId).toMatch(/^User-[0-9a-f]{16}$/);
  });

  test('a reason of any length fits: its beginning, its end and the place of the log are kept', async () => {
    await aRuntime({
      create: () => {
        throw new Error(`first${'é😀'.repeat(10_000)}last`);
      },
    }).handle(aCreate({ ResponseURL: server.url }));

    expect(server.puts[0]?.bytes).toBeLessThanOrEqual(4096);
    expect(server.puts[0]?.bytes).toBeGreaterThan(4096 - 8);
    expect(server.response.Reason).toMatch(/^firsté😀.* … .*é😀last \(log group .*\)$/s);
  });
});
