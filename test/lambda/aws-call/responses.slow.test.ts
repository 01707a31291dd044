/** How the function interprets responses: embedded failures, waits and outputs. */
import { aResource, secret, useSimulatedAws } from './support';
import { succeeded } from '../../../local';

const aws = useSimulatedAws();

const invoke = { service: 'lambda', action: 'Invoke', parameters: { FunctionName: 'migrate' } };
const table = (action: string) => ({ service: 'dynamodb', action, parameters: { TableName: 't' } });

describe('a successful response fails the resource', () => {
  test('if an invoked function has thrown, unless that is ignored', async () => {
    aws.respond = () => ({
      headers: { 'x-amz-function-error': 'Unhandled' },
      raw: '{"errorMessage":"access denied to table 7"}',
    });

    expect((await aResource().create({ create: invoke })).reason).toContain(
      'The function failed: access denied to table 7',
    );
    expect(aws.calls).toHaveLength(1);
    succeeded(await aResource().create({ create: { ...invoke, ignoreErrorCodesMatching: 'FunctionError' } }));
  });

  test.each<[object, string, string | undefined]>([
    [
      { path: 'Payload.statusCode', values: ['200'], reasonPath: 'Payload.body' },
      '{"statusCode":500,"body":"no table"}',
      'Payload.statusCode is 500, expected 200. no table',
    ],
    [{ path: 'Payload.statusCode', values: ['200'] }, '{}', 'Payload.statusCode is missing, expected 200.'],
    [{ path: 'Payload.statusCode', values: ['200'] }, '{"statusCode":200}', undefined],
    [
      { path: 'Payload.failed', empty: true },
      '{"failed":[{"id":1}]}',
      'Payload.failed is [{"id":1}], expected nothing.',
    ],
    [{ path: 'Payload.failed', empty: true }, '{"failed":[]}', undefined],
    [{ path: 'Payload.*.error', empty: true }, '[{},{"error":"full"}]', 'Payload.*.error is "full"'],
    [{ path: 'Payload.*.id' }, '[{"id":1},{}]', 'Payload.*.id is missing, expected a value.'],
    [{ path: 'Payload.*.id' }, '[]', 'Payload.*.id is missing, expected a value.'],
    [{ path: 'Payload.*.ids.*' }, '[{"ids":[1]},{"ids":[]}]', 'Payload.*.ids.* is missing, expected a value.'],
  ])('unless it meets %j: %s', async (check, raw, reason) => {
    aws.respond = () => ({ raw });

    const result = await aResource().create({ create: { ...invoke, expect: [check] } });

    expect(result).toMatchObject(
      reason === undefined ? { status: 'SUCCESS' } : { reason: expect.stringContaining(reason) },
    );
  });
});

describe('a wait', () => {
  const status = (TableStatus: string) => ({ Table: { TableStatus } });
  const replicas = (...states: (string | undefined)[]) => ({
    Table: { Replicas: states.map((ReplicaStatus) => ({ ReplicaStatus })) },
  });
  const [notFound, outage] = [{ error: 'ResourceNotFoundException' }, { status: 503, raw: '' }];
  const active = { path: 'Table.TableStatus', values: ['ACTIVE'] };

  test.each<[string, object, object[], string]>([
    [
      'waits for an element that lacks the field',
      { path: 'Table.Replicas.*.ReplicaStatus', values: ['ACTIVE'] },
      [replicas('ACTIVE', undefined), replicas('ACTIVE', 'ACTIVE')],
      'SUCCESS',
    ],
    [
      'fails for a value that is not pending',
      { ...active, pendingValues: ['UPDATING'] },
      [{}, status('UPDATING'), status('ARCHIVED')],
      'FAILED',
    ],
    ['ends when the thing is not found', { untilGone: true }, [status('DELETING'), notFound], 'SUCCESS'],
    [
      'ends when the list is empty',
      { untilGone: true, path: 'Table.Replicas' },
      [replicas('DELETING'), replicas()],
      'SUCCESS',
    ],
    [
      'ends at a final state of a thing that stays visible',
      { untilGone: true, path: 'Table.TableStatus', values: ['ARCHIVED'] },
      [status('ARCHIVING'), status('ARCHIVED')],
      'SUCCESS',
    ],
    ['goes on through an outage', active, [outage, outage, outage, status('ACTIVE')], 'SUCCESS'],
    ['ends at a permanent error', active, [{ error: 'ValidationException' }], 'FAILED'],
    [
      'with a waiter ends at a permanent error',
      { waiter: 'TableExists' },
      [{ error: 'ValidationException' }],
      'FAILED',
    ],
    [
      'with a waiter continues while the thing is not visible',
      { waiter: 'TableExists' },
      [notFound, status('ACTIVE')],
      'SUCCESS',
    ],
    ['with a waiter may wait for an error', { waiter: 'TableNotExists' }, [status('DELETING'), notFound], 'SUCCESS'],
  ])('%s', async (_name, condition, responses, result) => {
    aws.respond = () => responses[aws.calls.length - 2] ?? {};

    const created = await aResource().create({
      create: { ...table('UpdateTable'), waitFor: { ...table('DescribeTable'), ...condition } },
    });

    expect([created.status, aws.calls.length - 1]).toEqual([result, responses.length]);
  });

  test('keeps the outputs of the main call', async () => {
    aws.respond = ({ action }) =>
      action === 'UpdateTable' ? { TableDescription: { TableId: 'id' } } : status('ACTIVE');
    const create = { ...table('UpdateTable'), waitFor: { ...table('DescribeTable'), ...active } };

    const { outputs } = succeeded(await aResource().create({ create, outputPaths: ['TableDescription.TableId'] }));

    expect(outputs).toEqual({ 'TableDescription.TableId': 'id' });
  });
});

test('onRead with a waiter finds the thing, and has outputs', async () => {
  aws.respond = () => ({ Table: { TableStatus: 'ACTIVE', TableId: 'id' } });
  const read = { ...table('DescribeTable'), waiter: 'TableExists', outputPaths: ['Table.TableId'] };

  expect(succeeded(await aResource().create({ read })).outputs).toEqual({ 'Table.TableId': 'id' });
});

const getObject = { service: 's3', action: 'GetObject', parameters: { Bucket: 'b', Key: 'k' } };

test.each<[string, string | Uint8Array, string]>([
  ['Body', 'größe', 'größe'],
  ['Body', Uint8Array.of(0xff, 0, 0x80), '/wCA'],
  ['Body.base64', 'a', 'YQ=='],
  ['Body.vpc.ids.1', '{"vpc":{"ids":["a","b"]}}', 'b'],
  ['Body.vpc', '{"vpc":{"id":1}}', '{"id":1}'],
  ['LastModified', '', '2030-01-02T03:04:05.000Z'],
])('the output %s of an object with the body %j is %s', async (path, raw, value) => {
  aws.respond = () => ({ raw, headers: { 'last-modified': 'Wed, 02 Jan 2030 03:04:05 GMT' } });

  const { outputs } = succeeded(await aResource().create({ read: { ...getObject, outputPaths: [path] } }));

  expect(outputs).toEqual({ [path]: value });
});

test('a large body fails only the outputs that need it', async () => {
  aws.respond = () => ({ raw: Buffer.alloc(7_000_000), headers: { etag: 'tag' } });

  expect(succeeded(await aResource().create({ read: { ...getObject, outputPaths: ['ETag'] } })).outputs).toEqual({
    ETag: 'tag',
  });
  expect((await aResource().create({ read: { ...getObject, outputPaths: ['Body'] } })).reason).toContain(
    'more than 6 MB',
  );
});

test.each([
  ['onCreate', { create: invoke, outputPaths: ['Payload.versoin'] }],
  ['onRead', { read: { ...invoke, outputPaths: ['Payload.versoin'] } }],
])('%s neither fails nor is repeated for an output that its response lacks', async (_name, properties) => {
  aws.respond = () => ({ raw: '{"version":1}' });

  succeeded(await aResource().create(properties));
  expect(aws.calls).toHaveLength(1);
});

test('an output that the call never returns is only logged, because the template may not read it', async () => {
  const { logs } = succeeded(await aResource().create({ read: { ...secret('DescribeSecret'), outputPaths: ['Arn'] } }));

  expect(JSON.stringify(logs)).toContain('Did you mean ARN?');
  expect(aws.calls).toHaveLength(1);
});

test('onRead waits a while for a field of a new thing, and then succeeds without it', async () => {
  aws.respond = () => (aws.calls.length < 3 ? {} : { ARN: 'arn' });
  const read = { ...secret('DescribeSecret'), outputPaths: ['ARN', 'KmsKeyId'] };

  expect(succeeded(await aResource().create({ read })).outputs).toEqual({ ARN: 'arn' });
});

test('a lookup runs again in every update, and so its outputs are current', async () => {
  aws.respond = () => ({ Description: `call ${aws.calls.length}` });
  const properties = { create: secret('DescribeSecret'), outputPaths: ['Description'] };
  const resource = aResource();
  succeeded(await resource.create(properties));

  expect(succeeded(await resource.update({ ...properties, deleteUnknown: true })).outputs).toEqual({
    Description: 'call 2',
  });
});

test('onUpdate runs again only for an output that is new', async () => {
  aws.respond = () => ({ ARN: 'arn', Name: 'db' });
  const update = secret('RotateSecret');
  const resource = aResource();
  succeeded(await resource.create({ update, outputPaths: ['ARN'] }));

  succeeded(await resource.update({ update, outputPaths: ['ARN'], deleteUnknown: true }));
  expect(aws.calls).toHaveLength(1);
  expect(succeeded(await resource.update({ update, outputPaths: ['ARN', 'Name'] })).outputs).toEqual({
    ARN: 'arn',
    Name: 'db',
  });
});
