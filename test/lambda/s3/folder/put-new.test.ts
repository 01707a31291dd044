/** An upload that is sent as a copy of an earlier request equals one that the SDK sends. */
import { createHash } from 'node:crypto';
import { Readable } from 'node:stream';
import { S3Client } from '@aws-sdk/client-s3';
import type { FinalizeRequestMiddleware, HttpRequest, MetadataBearer } from '@aws-sdk/types';
import { putNew, type NewObject } from '../../../../lambda/s3/folder/put-new';
import { toRecord } from '../../../../lambda/shared/values';
import { DIGEST_METADATA } from '../../../../src/wire/s3';

const INVOCATION_ID = 'amz-sdk-invocation-id';

interface Reply {
  readonly statusCode: number;
  readonly headers?: Record<string, string>;
  readonly text?: string;
}

const accept = (): Reply => ({ statusCode: 200, headers: { etag: '"etag"', 'content-length': '0' } });

/** A client without a network. */
class Bucket {
  readonly requests: HttpRequest[] = [];
  /** How many uploads have run through the SDK's middleware. */
  commands = 0;
  /** Takes the place of the random ID, which is part of the signature. */
  invocationId: string | undefined;
  reply = accept;
  private readonly s3: S3Client;

  constructor(private readonly name = 'site') {
    const handle = async (request: HttpRequest) => {
      this.requests.push(request);
      const { statusCode, headers = {}, text = '' } = this.reply();
      return { response: { statusCode, headers, body: Readable.from([Buffer.from(text)]) } };
    };
    this.s3 = new S3Client({
      region: 'eu-west-1',
      endpoint: 'https://s3.invalid',
      credentials: { accessKeyId: 'test', secretAccessKey: 'test', sessionToken: 'token' },
      maxAttempts: 1,
      requestChecksumCalculation: 'WHEN_REQUIRED',
      requestHandler: { handle },
    });

    const observe: FinalizeRequestMiddleware<object, MetadataBearer> = (next) => async (args) => {
      this.commands += 1;
      const { headers } = toRecord(args.request);
      if (this.invocationId !== undefined) Object.assign(toRecord(headers), { [INVOCATION_ID]: this.invocationId });
      return next(args);
    };
    this.s3.middlewareStack.addRelativeTo(observe, { relation: 'before', toMiddleware: 'httpSigningMiddleware' });
  }

  async put(key: string, object = anObject(key)): Promise<void> {
    const log = { debug: jest.fn(), info: jest.fn(), warn: jest.fn(), error: jest.fn() };
    const time = { signal: new AbortController().signal, deadline: new Date(), now: Date.now, sleep: jest.fn() };
    return putNew({ s3: this.s3, bucket: this.name, key, log, ...time }, object);
  }
}

function anObject(text: string, more: Partial<NewObject> = {}): NewObject {
  const hash = createHash('sha256').update(text).digest();
  return {
    headers: { ContentType: 'text/html', CacheControl: 'no-cache' },
    metadata: { owner: 'Site', [DIGEST_METADATA]: hash.toString('hex') },
    content: Buffer.from(text),
    sha256: hash.toString('base64'),
    ...more,
  };
}

beforeAll(() => void jest.useFakeTimers({ doNotFake: ['nextTick', 'setImmediate'] }));
afterAll(() => void jest.useRealTimers());

test.each<[string, string, NewObject, number]>([
  ['other content', 'web/a_b/c-d.html', anObject('longer content'), 1],
  ['no content', 'web/empty.html', anObject(''), 1],
  ['dots and slashes in its key', '/web//./../a.html', anObject('a'), 1],
  ['a key that needs escaping', 'web/ä +(1).html', anObject('a'), 2],
  ['other headers', 'web/a.css', anObject('a', { headers: { ContentType: 'text/css' } }), 2],
  ['other metadata', 'web/a.html', anObject('a', { metadata: { owner: 'Other', [DIGEST_METADATA]: 'a' } }), 2],
])(
  'a second upload with %s has the request and signature that the SDK would send',
  async (_, key, object, commands) => {
    const [used, fresh] = [new Bucket(), new Bucket()];
    await used.put('web/index.html');
    jest.advanceTimersByTime(60_000);

    await used.put(key, object);
    fresh.invocationId = used.requests[1]?.headers[INVOCATION_ID];
    await fresh.put(key, object);

    expect({ ...used.requests[1] }).toEqual({ ...fresh.requests[0] });
    expect(used.commands).toBe(commands);
  },
);

test('the SDK sends every upload to a bucket on Outposts, which needs another signature', async () => {
  const bucket = new Bucket('test-accessp-o0b1d075431d83bebde8xz5w8ijx1qzlbp3i3kuse10--op-s3');

  await bucket.put('a.html');
  await bucket.put('b.html');

  expect(bucket.commands).toBe(2);
});

const anError = (statusCode: number, code: string) => (): Reply => ({
  statusCode,
  text: `<Error><Code>${code}</Code><Message>message</Message></Error>`,
});

const breakConnection = (): Reply => {
  throw Object.assign(new Error('socket hang up'), { code: 'ECONNRESET' });
};

test.each<[string, () => Reply]>([
  ['a taken key', anError(412, 'PreconditionFailed')],
  ['a denial', anError(403, 'AccessDenied')],
  ['throttling', anError(503, 'SlowDown')],
  ['an error with the status 200', anError(200, 'InternalError')],
  ['such an error with an ETag', () => ({ ...anError(200, 'InternalError')(), headers: { etag: '"etag"' } })],
  ['a broken connection', breakConnection],
])("a copy that meets %s is sent once, and fails with the SDK's error", async (_, reply) => {
  const [used, fresh] = [new Bucket(), new Bucket()];
  await used.put('a.html');
  [used.reply, fresh.reply] = [reply, reply];

  const [actual, expected] = await Promise.all(
    [used, fresh].map(async (bucket) => bucket.put('b.html').catch((error: unknown) => error)),
  );

  expect(expected).toBeInstanceOf(Error);
  expect(String(actual)).toBe(String(expected));
  expect({ ...toRecord(actual) }).toEqual({ ...toRecord(expected) });
  expect(used.requests).toHaveLength(2);
});
