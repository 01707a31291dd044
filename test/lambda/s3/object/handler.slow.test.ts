/** Runs the shipped bundle in this process, against an HTTP server that imitates S3. */
import { once } from 'node:events';
import { createServer } from 'node:http';
import { createRequire } from 'node:module';
import type { AddressInfo } from 'node:net';
import * as path from 'node:path';
import { text as readText } from 'node:stream/consumers';
import { startResponseServer, type ResponseServer } from '../../../support/fakes/response-server';
import { FakeS3, type S3Error } from '../../../support/fakes/s3';
import { aContext, aCreate, aDelete, anUpdate } from '../../../support/requests';

const BUNDLE = path.join(__dirname, '../../../../assets/s3/index.js');
const { bucketObject: handler }: { bucketObject(event: unknown, context: unknown): Promise<unknown> } =
  createRequire(__filename)(BUNDLE);

const ENVIRONMENT = {
  AWS_REGION: 'eu-west-1',
  AWS_ACCESS_KEY_ID: 'test',
  AWS_SECRET_ACCESS_KEY: 'test',
  AWS_SESSION_TOKEN: 'test',
};
const OBJECT = { bucketName: 'site', key: 'hello.txt', text: 'hello', defaultContentType: 'text/plain' };
const ABOUT = { ResourceType: 'Custom::BucketObject', LogicalResourceId: 'Hello' };

let s3: FakeS3;
let cloudFormation: ResponseServer;
let log: string[];
const environment = { ...process.env };

beforeAll(async () => {
  s3 = await FakeS3.start();
  cloudFormation = await startResponseServer();
});
afterAll(async () => {
  process.env = environment;
  await s3.close();
  await cloudFormation.close();
});
beforeEach(() => {
  process.env = { ...environment, ...ENVIRONMENT, AWS_ENDPOINT_URL: s3.endpoint };
  s3.objects.clear();
  s3.requests.length = 0;
  s3.reject = () => undefined;
  log = [];
  jest.spyOn(process.stdout, 'write').mockImplementation((line) => {
    log.push(String(line));
    return true;
  });
});
afterEach(() => jest.restoreAllMocks());

type Properties = Readonly<Record<string, unknown>>;

async function invoke(event: unknown, remaining?: number) {
  cloudFormation.clear();
  await handler(event, aContext(remaining));
  return cloudFormation.response;
}

const create = async (properties: Properties = {}, remaining?: number) =>
  invoke(
    aCreate({ ...ABOUT, ResponseURL: cloudFormation.url, ResourceProperties: { ...OBJECT, ...properties } }),
    remaining,
  );

const update = async (PhysicalResourceId: string, properties: Properties, old: Properties = {}) =>
  invoke(
    anUpdate({
      ...ABOUT,
      PhysicalResourceId,
      ResponseURL: cloudFormation.url,
      ResourceProperties: { ...OBJECT, ...properties },
      OldResourceProperties: { ...OBJECT, ...old },
    }),
  );

const remove = async (PhysicalResourceId: string, properties: Properties = {}, remaining?: number) =>
  invoke(
    aDelete({
      ...ABOUT,
      PhysicalResourceId,
      ResponseURL: cloudFormation.url,
      ResourceProperties: { ...OBJECT, ...properties },
    }),
    remaining,
  );

/** Rejects the requests that begin with this string, by default every time. */
function reject(prefix: string, error: S3Error, times = Infinity): void {
  let left = times;
  s3.reject = (request) => {
    if (!request.startsWith(prefix) || left <= 0) return undefined;
    left -= 1;
    return error;
  };
}

const logged = (message: string) => log.some((line) => JSON.parse(line).message.includes(message));

describe('create', () => {
  test('is one request to S3', async () => {
    const response = await create();

    expect(response).toMatchObject({
      Status: 'SUCCESS',
      PhysicalResourceId: expect.stringMatching(/^Hello-[0-9a-f]{16}$/),
    });
    expect(response.Data).toEqual({
      bucketName: 'site',
      objectKey: 'hello.txt',
      eTag: '5d41402abc4b2a76b9719d911017c592',
      versionId: '',
      checksumSha256: 'LPJNul+wow4m6DsqxbninhsWHlwfp0JecwQzYpOLmCQ=',
      size: '5',
      objectUrl: `${s3.endpoint}/site/hello.txt`,
    });
    expect(s3.requests).toEqual(['PUT site/hello.txt']);
    expect(s3.objects.get('site/hello.txt')?.headers['x-amz-meta-physical-resource-id']).toBe(
      response.PhysicalResourceId,
    );
  });

  test('writes JSON with the types that the stack gave its values', async () => {
    await create({ text: undefined, json: { a: '1', b: '"\n', c: '1.0E3' }, PropertyTypes: '{"json":{"a":0,"c":0}}' });

    expect(s3.objects.get('site/hello.txt')?.text).toBe('{"a":1,"b":"\\"\\n","c":1000}');
  });

  test.each([
    ['index.html', 'text/html'],
    ['a/app.js', 'text/javascript'],
    ['app.css', 'text/css'],
    ['config.JSON', 'application/json'],
    ['favicon.ico', 'image/vnd.microsoft.icon'],
    ['sheet.xlsx', 'application/vnd.openxmlformats-officedocument.spreadsheetml.sheet'],
    ['font.woff2', 'font/woff2'],
    ['image.svg', 'image/svg+xml'],
    ['site.webmanifest', 'application/manifest+json'],
    ['README', 'text/plain'],
    ['a.html/b', 'text/plain'],
    ['x.unheard-of', 'text/plain'],
  ])('the content type of %s is %s', async (key, type) => {
    await create({ key });

    expect(s3.objects.get(`site/${key}`)?.headers['content-type']).toBe(type);
  });

  test('that is repeated after a lost response does not rewrite the object', async () => {
    const first = await create();
    s3.requests.length = 0;

    const second = await create();

    expect(second.Data).toEqual(first.Data);
    expect(s3.requests).toEqual(['PUT site/hello.txt', 'HEAD site/hello.txt']);
  });

  test('rewrites its own object if the content differs', async () => {
    await create();

    const { Status } = await create({ text: 'new' });

    expect(Status).toBe('SUCCESS');
    expect(s3.objects.get('site/hello.txt')?.text).toBe('new');
  });

  test('gives up if another writer always gets there first', async () => {
    reject('PUT', { status: 412, code: 'PreconditionFailed' });

    expect((await create()).Reason).toContain('Another writer keeps changing s3://site/hello.txt. Choose another key.');
  });

  test('without a content is an error', async () => {
    expect((await create({ text: undefined })).Reason).toContain('The object has no content.');
  });

  test('with an unknown storage class is an error', async () => {
    expect((await create({ storageClass: 'WARM' })).Reason).toMatch(
      /^storageClass must be one of .*STANDARD_IA.*, but it is "WARM"/,
    );
  });

  test('without credentials is an error', async () => {
    delete process.env.AWS_ACCESS_KEY_ID;

    expect((await create()).Reason).toContain('AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY must be set');
  });
});

describe('an error from S3 is reported with its fix', () => {
  test.each<[string, S3Error, string]>([
    [
      'missing bucket',
      { status: 404, code: 'NoSuchBucket' },
      'The bucket "site" does not exist. Create it first, or correct its name',
    ],
    [
      'another region, by redirect',
      { status: 301, code: 'PermanentRedirect', headers: { 'x-amz-bucket-region': 'us-east-1' } },
      'The bucket "site" is in us-east-1. Import it with Bucket.fromBucketAttributes, and set its region',
    ],
    [
      'another region, by signature',
      {
        status: 400,
        code: 'AuthorizationHeaderMalformed',
        message: "The authorization header is malformed; the region 'eu-west-1' is wrong; expecting 'eu-central-1'",
      },
      'The bucket "site" is in eu-central-1',
    ],
    [
      'another region, unnamed',
      {
        status: 400,
        code: 'IllegalLocationConstraintException',
        message: 'The unspecified location constraint is incompatible',
      },
      'The bucket "site" is in another region',
    ],
    [
      'explicit denial',
      {
        status: 403,
        code: 'AccessDenied',
        message: 'User: x is not authorized to perform: s3:PutObject with an explicit deny in a resource-based policy',
      },
      'Permission to write s3://site/hello.txt is denied. Allow handlerRole in the bucket policy, and check the organization and VPC endpoint policies for a Deny',
    ],
    [
      'explicit denial of a KMS key',
      {
        status: 403,
        code: 'AccessDenied',
        message: 'not authorized to perform: kms:GenerateDataKey with an explicit deny in a resource-based policy',
      },
      'Access to the KMS key for s3://site/hello.txt is denied. Pass the key as encryptionKey of the bucket or of a BucketObject, and allow kms:GenerateDataKey and kms:Decrypt for handlerRole in the key policy',
    ],
    [
      'disabled KMS key',
      { status: 400, code: 'KMS.DisabledException' },
      'The KMS key for s3://site/hello.txt cannot be used. Enable it, or pass another encryptionKey',
    ],
    [
      'Object Lock',
      { status: 403, code: 'AccessDenied', message: 'Access Denied because object protected by object lock.' },
      'Object Lock protects s3://site/hello.txt. Wait until the retention period ends, or remove the legal hold',
    ],
    [
      'anything else',
      { status: 400, code: 'MetadataTooLarge', message: 'Your metadata headers exceed the maximum' },
      'Could not write s3://site/hello.txt',
    ],
  ])('%s', async (_name, error, message) => {
    reject('PUT', error);

    const { Status, Reason } = await create();

    expect(Status).toBe('FAILED');
    expect(Reason?.startsWith(message)).toBe(true);
    expect(Reason).toContain(error.message ?? error.code);
    expect(s3.requests).toEqual(['PUT site/hello.txt']);
  });

  test('a missing asset', async () => {
    reject('PUT', { status: 404, code: 'NoSuchKey', message: 'The specified key does not exist.' });

    const { Reason } = await create({ text: undefined, assetBucketName: 'assets', assetKey: 'x.txt' });

    expect(Reason).toMatch(
      /^The asset for s3:\/\/site\/hello\.txt is not in its bucket\. Deploy the app again.*The specified key/,
    );
    expect(s3.requests).toEqual(['HEAD site/hello.txt', 'PUT site/hello.txt']);
  });
});

describe('the Delete that follows a failed creation', () => {
  test.each<[string, S3Error]>([
    ['denied', { status: 403, code: 'AccessDenied', message: 'with an explicit deny in a resource-based policy' }],
    ['in another region', { status: 301, code: 'PermanentRedirect', headers: { 'x-amz-bucket-region': 'us-east-1' } }],
  ])('%s does not call S3, which would reject that, too', async (_name, error) => {
    s3.reject = () => error;
    const { Status, PhysicalResourceId } = await create();
    s3.requests.length = 0;

    const deleted = await remove(PhysicalResourceId);

    expect([Status, deleted.Status]).toEqual(['FAILED', 'SUCCESS']);
    expect(s3.requests).toEqual([]);
  });

  test.each(['true', 'false'])('keeps a retained object if S3 failed, overwrite: %s', async (overwrite) => {
    await create();
    reject('PUT', { status: 501, code: 'NotImplemented' });
    const { Status, PhysicalResourceId } = await create({ overwrite, text: 'new' });

    const deleted = await remove(PhysicalResourceId, { overwrite, text: 'new' });

    expect([Status, deleted.Status]).toEqual(['FAILED', 'SUCCESS']);
    expect(s3.objects.get('site/hello.txt')?.text).toBe('hello');
    expect(log.join()).toContain('"level":"warn"');
  });
});

describe('denied access', () => {
  const denied = { status: 403, code: 'AccessDenied', message: 'Access Denied' };

  test('that is temporary is retried and logged', async () => {
    reject('PUT', denied, 1);

    expect((await create()).Status).toBe('SUCCESS');
    expect(logged('Retrying')).toBe(true);
  });

  test('that persists is reported before the function times out', async () => {
    reject('PUT', denied);

    const { Status, Reason } = await create({}, 10_000);

    expect(Status).toBe('FAILED');
    expect(Reason).toMatch(/^Permission to write s3:\/\/site\/hello\.txt .*Access Denied \(AccessDenied\)/);
    expect(s3.requests.length).toBeGreaterThan(1);
  });

  test('to an object that is not listed means that it does not exist', async () => {
    const { PhysicalResourceId } = await create();
    s3.objects.clear();
    reject('HEAD', denied);

    expect((await remove(PhysicalResourceId)).Status).toBe('SUCCESS');
    expect(logged('the object does not exist')).toBe(true);
  });

  test('to both the object and the listing is an error', async () => {
    s3.reject = () => denied;

    expect((await remove('Hello-0123456789abcdef', {}, 8_000)).Reason).toMatch(
      /^Permission to read s3:\/\/site\/hello\.txt /,
    );
  });
});

describe('update', () => {
  test('of an object that is up to date writes nothing', async () => {
    const { PhysicalResourceId, Data } = await create();
    s3.requests.length = 0;

    const response = await update(PhysicalResourceId, { overwrite: 'true', deleteVersions: 'true' });

    expect(response).toMatchObject({ Status: 'SUCCESS', PhysicalResourceId, Data });
    expect(s3.requests).toEqual(['HEAD site/hello.txt']);
  });

  test.each<[string, Properties]>([
    ['text', { text: 'new' }],
    ['header', { cacheControl: 'no-store' }],
    ['metadata', { metadata: { a: 'b' } }],
    ['tags', { tags: { a: 'b' } }],
    ['storage class', { storageClass: 'STANDARD_IA' }],
  ])('with another %s writes the object again, with the same ID', async (_name, properties) => {
    const { PhysicalResourceId } = await create();
    s3.requests.length = 0;

    const response = await update(PhysicalResourceId, properties);

    expect(response).toMatchObject({ Status: 'SUCCESS', PhysicalResourceId });
    expect(s3.requests).toEqual(['HEAD site/hello.txt', 'PUT site/hello.txt']);
    expect(s3.objects.get('site/hello.txt')?.headers['x-amz-meta-physical-resource-id']).toBe(PhysicalResourceId);
  });

  test('with another key creates another object, and the old one stays until its Delete', async () => {
    const { PhysicalResourceId } = await create();

    const moved = await update(PhysicalResourceId, { key: 'moved.txt' });

    expect(moved.PhysicalResourceId).not.toBe(PhysicalResourceId);
    expect([...s3.objects.keys()]).toEqual(['site/hello.txt', 'site/moved.txt']);
  });
});

describe('delete', () => {
  test('keeps an object that another writer has just replaced', async () => {
    const { PhysicalResourceId } = await create();
    reject('DELETE', { status: 412, code: 'PreconditionFailed' });

    expect((await remove(PhysicalResourceId)).Status).toBe('SUCCESS');
    expect(logged('another writer has just replaced it')).toBe(true);
  });

  test('with properties that name no object succeeds', async () => {
    expect((await remove('Hello-1', { key: undefined })).Status).toBe('SUCCESS');
    expect(s3.requests).toEqual([]);
  });
});

describe('an object that a new resource has overwritten', () => {
  const RENAMED = { LogicalResourceId: 'Renamed' };
  const overwriting = { overwrite: 'true', text: 'new' };
  /** The stack's status, or undefined if CloudFormation denies access to it. */
  let status: string | undefined;
  // Its last event shows that the stack has been stable since every earlier request.
  const stacks = createServer(async (request, response) => {
    const action = new URLSearchParams(await readText(request)).get('Action');
    const event =
      '<StackId>s</StackId><PhysicalResourceId>s</PhysicalResourceId>' +
      `<ResourceStatus>UPDATE_COMPLETE</ResourceStatus><Timestamp>${new Date().toISOString()}</Timestamp>`;
    const result =
      `<Stacks><member><StackStatus>${status}</StackStatus></member></Stacks>` +
      `<StackEvents><member>${event}</member></StackEvents>`;
    response.writeHead(status === undefined ? 403 : 200, { 'content-type': 'text/xml' });
    response.end(`<${action}Response><${action}Result>${result}</${action}Result></${action}Response>`);
  });

  beforeAll(async () => once(stacks.listen(0, '127.0.0.1'), 'listening'));
  afterAll(() => stacks.close());
  beforeEach(() => {
    const { port } = stacks.address() as AddressInfo;
    process.env.AWS_ENDPOINT_URL_CLOUDFORMATION = `http://127.0.0.1:${port}`;
  });

  const request = () => ({
    ...ABOUT,
    ...RENAMED,
    ResponseURL: cloudFormation.url,
    ResourceProperties: { ...OBJECT, ...overwriting },
  });
  const createRenamed = async () => invoke(aCreate(request()));
  // With more time, the function would retry for most of a minute if CloudFormation denies its query.
  const removeRenamed = async (id: string) => invoke(aDelete({ ...request(), PhysicalResourceId: id }), 8_000);
  const owner = () => s3.objects.get('site/hello.txt')?.headers['x-amz-meta-physical-resource-id'];

  test.each(['UPDATE_ROLLBACK_COMPLETE_CLEANUP_IN_PROGRESS', 'ROLLBACK_IN_PROGRESS', undefined])(
    'is given back when the stack is %s',
    async (now) => {
      const first = await create();
      const renamed = await createRenamed();
      status = now;

      const removed = await removeRenamed(renamed.PhysicalResourceId);

      expect([renamed.Status, removed.Status]).toEqual(['SUCCESS', 'SUCCESS']);
      expect(owner()).toBe(first.PhysicalResourceId);
      await remove(first.PhysicalResourceId);
      expect(s3.objects.size).toBe(0);
    },
  );

  test.each(['UPDATE_COMPLETE_CLEANUP_IN_PROGRESS', 'DELETE_IN_PROGRESS'])(
    'is deleted with its new resource when the stack is %s',
    async (now) => {
      const first = await create();
      const { PhysicalResourceId } = await createRenamed();
      status = now;

      await remove(first.PhysicalResourceId);
      expect(owner()).toBe(PhysicalResourceId);
      await removeRenamed(PhysicalResourceId);
      expect(s3.objects.size).toBe(0);
    },
  );

  test('is given back, too, when its Create was delivered twice, and when no resource wrote it', async () => {
    s3.objects.set('site/hello.txt', { text: 'theirs', headers: {} });
    await createRenamed();
    const { PhysicalResourceId } = await createRenamed();
    status = 'UPDATE_ROLLBACK_IN_PROGRESS';

    await removeRenamed(PhysicalResourceId);

    expect(s3.objects.size).toBe(1);
    expect((await create()).Reason).toContain('holds an object that this resource did not write');
  });

  test('is not deleted with an interrupted Create of another resource', async () => {
    await createRenamed();
    status = 'ROLLBACK_IN_PROGRESS';

    await remove('cdk-custom-resource-kit::unknown');

    expect(s3.objects.get('site/hello.txt')?.text).toBe('new');
  });

  test('is kept if another writer has replaced it since', async () => {
    await create();
    const { PhysicalResourceId } = await createRenamed();
    s3.objects.set('site/hello.txt', { text: 'theirs', headers: {} });
    status = 'UPDATE_ROLLBACK_IN_PROGRESS';

    await removeRenamed(PhysicalResourceId);

    expect(s3.objects.get('site/hello.txt')).toEqual({ text: 'theirs', headers: {} });
  });
});
