/** A `BatchWriteItem` that a throttled table processes only in part. */
import { aResource, useSimulatedAws } from './support';
import { toRecord } from '../../../lambda/shared/values';
import { succeeded } from '../../../local';
import { DynamoDb } from '../../support/fakes/dynamodb';

const aws = useSimulatedAws();
let table: DynamoDb;

beforeEach(async () => {
  table = await new DynamoDb().start();
  process.env.AWS_ENDPOINT_URL_DYNAMODB = table.url;
  // The AWS SDK pauses between its attempts for a random share of its backoff.
  jest.spyOn(Math, 'random').mockReturnValue(0);
});
afterEach(async () => {
  jest.restoreAllMocks();
  await table.close();
});

const IDS = ['free', 'small', 'large'];
const aBatch = (RequestItems: object, options: object = {}) => ({
  service: 'dynamodb',
  action: 'BatchWriteItem',
  parameters: { RequestItems, ReturnConsumedCapacity: 'TOTAL' },
  ...options,
});
const put = (S: string, attributes: object = {}) => ({ PutRequest: { Item: { id: { S }, ...attributes } } });
const putAll = (options?: object) => aBatch({ plans: IDS.map((id) => put(id)) }, options);
const deleteAll = aBatch({ plans: IDS.map((S) => ({ DeleteRequest: { Key: { id: { S } } } })) });

const listBatchSizes = (): number[] =>
  table.batches.map(({ RequestItems }) => Object.values(toRecord(RequestItems)).flat().length);

/** The last capacity stays. */
function throttle(...capacities: number[]): void {
  table.chooseCapacity = () => (capacities.length > 1 ? capacities.shift() : capacities[0]) ?? Infinity;
}

test('only the rest is sent again, in a Create, an Update and a Delete', async () => {
  throttle(1);
  const resource = aResource();

  succeeded(await resource.create({ update: putAll(), delete: deleteAll }));
  expect(table.items.size).toBe(3);
  succeeded(await resource.update({ update: putAll(), delete: deleteAll, rerunOn: ['2'] }));
  succeeded(await resource.delete());

  expect([listBatchSizes(), table.items.size]).toEqual([[3, 2, 1, 3, 2, 1, 3, 2, 1], 0]);
});

test('the rest keeps its tables, its values and the other parameters', async () => {
  const attributes = { logo: { B: 'bytes' }, price: { N: '1.50' }, tags: { L: [{ NULL: true }, { BOOL: false }] } };
  const create = aBatch({ plans: [put('free'), put('small', attributes)], tenants: [put('blue')] });
  succeeded(await aResource().create({ create }));
  const whole = new Map(table.items);
  table.items.clear();
  throttle(1, Infinity);

  succeeded(await aResource().create({ create }));

  expect([table.items, listBatchSizes()]).toEqual([whole, [3, 3, 2]]);
  expect(table.batches.at(-1)).toMatchObject({ ReturnConsumedCapacity: 'TOTAL' });
});

test.each([undefined, 'UnprocessedItems', '.*'])(
  'the rest is sent through throttling, if the call ignores %s',
  async (ignoreErrorCodesMatching) => {
    throttle(1, 0, 0, 0, 0, 1);

    succeeded(await aResource().create({ create: putAll({ ignoreErrorCodesMatching }) }));

    expect([listBatchSizes(), table.items.size]).toEqual([[3, 2, 2, 2, 2, 2, 1], 3]);
  },
);

test('an error for the rest fails the call, although the call ignores that error', async () => {
  delete process.env.AWS_ENDPOINT_URL_DYNAMODB;
  const tooLarge = { error: 'ItemCollectionSizeLimitExceededException', message: 'The collection is full' };
  aws.respond = () => (aws.calls.length === 1 ? { UnprocessedItems: { plans: [put('large')] } } : tooLarge);

  const { reason } = await aResource().create({ create: putAll({ ignoreErrorCodesMatching: 'ItemCollection' }) });

  expect(reason).toMatch(/all but 1 of the items\. The rest has failed: The collection is full.*\(UnprocessedItems\)/);
});

describe('if items remain', () => {
  beforeEach(() => throttle(1, 0));

  test.each([undefined, 'Throughput'])('the call fails, although it ignores %s', async (ignoreErrorCodesMatching) => {
    const { reason } = await aResource().create({ create: putAll({ ignoreErrorCodesMatching }) });

    expect(reason).toContain(
      'DynamoDB has processed all but 2 of the items. Increase the write capacity of the table and ' +
        "its indexes, or the call's timeout, and try again. (UnprocessedItems)",
    );
  });

  test('the next attempt writes all of them, once the table has capacity', async () => {
    const resource = aResource();
    expect(await resource.create({ create: putAll() })).toMatchObject({ status: 'FAILED' });
    throttle(Infinity);

    succeeded(await resource.create({ create: putAll() }));

    expect(table.items.size).toBe(3);
  });

  test('a call that ignores that passes the last response to expect and the outputs', async () => {
    const ignoring = { ignoreErrorCodesMatching: 'UnprocessedItems' };
    const path = 'UnprocessedItems.plans.0.PutRequest.Item.id.S';
    throttle(1, 1, 0);
    const { outputs } = succeeded(await aResource().create({ create: putAll(ignoring), outputPaths: [path] }));
    throttle(1, 0);
    const expecting = putAll({ ...ignoring, expect: [{ path: 'UnprocessedItems', empty: true }] });

    expect(outputs).toEqual({ [path]: 'large' });
    expect((await aResource().create({ create: expecting })).reason).toContain('expected nothing');
  });

  test('a remaining AwsCustomResource still succeeds', async () => {
    const Create = JSON.stringify({ ...putAll(), physicalResourceId: { id: 'plans' } });

    succeeded(await aResource().create({ Create }));

    expect(table.items.size).toBe(1);
  });

  test('the rollback of a creation keeps the processed items, which may have existed before', async () => {
    const { status } = await aResource().create({ create: putAll(), delete: deleteAll });

    expect([status, table.items.size]).toEqual(['FAILED', 1]);
    expect(JSON.stringify(table.batches)).not.toContain('DeleteRequest');
  });
});
