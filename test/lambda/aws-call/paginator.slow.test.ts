/** An output with `*` covers every page of a lookup. */
import { aResource, secret, useSimulatedAws } from './support';
import { succeeded } from '../../../local';
import type { SimulatedCall } from '../../support/fakes/simulated-aws';

const aws = useSimulatedAws();

const NAMES = 'SecretList.*.Name';
const ATTRIBUTE = 'SecretList.Each.Name';
const listSecrets = secret('ListSecrets', {});
const aLookup = (call: object = {}, outputPaths = [NAMES]) => ({ read: { ...listSecrets, ...call, outputPaths } });

/** Responds with these pages of names. The token is the index of a page. */
function servePages(...pages: string[][]): (call: SimulatedCall) => object {
  return ({ parameters }) => {
    const index = Number(parameters.NextToken ?? 0);
    const NextToken = index + 1 < pages.length ? String(index + 1) : undefined;
    return { SecretList: pages[index]?.map((Name) => ({ Name, Tags: [{ Key: Name }] })), NextToken };
  };
}

const listTokens = (): unknown[] => aws.calls.map(({ parameters }) => parameters.NextToken);
const createOutputs = async (calls: object): Promise<unknown> =>
  succeeded(await aResource().create({ ...calls })).outputs;

test.each([
  ['a token follows the only result', [['a'], []], ['a']],
  ['the first page is empty', [[], ['a']], ['a']],
  ['there are several', [['b', 'a'], [], ['c']], ['b', 'a', 'c']],
])('a list covers every page, each read once, if %s', async (_case, pages, names) => {
  aws.respond = servePages(...pages);

  expect(await createOutputs(aLookup())).toEqual({ [ATTRIBUTE]: names });
  expect(aws.calls).toHaveLength(pages.length);
});

test('lists share the pages, and other outputs come from the first', async () => {
  aws.respond = servePages(['a'], ['b']);

  const outputs = await createOutputs(aLookup({}, [NAMES, 'SecretList.*.Tags.*.Key', 'SecretList.0.Name']));

  expect(outputs).toEqual({
    [ATTRIBUTE]: ['a', 'b'],
    'SecretList.Each.Tags.Each.Key': ['a', 'b'],
    'SecretList.0.Name': 'a',
  });
  expect(listTokens()).toEqual([undefined, '1']);
});

test('expect and waitFor judge the first page', async () => {
  aws.respond = servePages(['a'], ['b']);
  const onlyA = { path: NAMES, values: ['a'] };
  const update = { ...listSecrets, expect: [onlyA], waitFor: { ...listSecrets, ...onlyA } };

  expect(await createOutputs({ update, outputPaths: [NAMES] })).toEqual({ [ATTRIBUTE]: ['a', 'b'] });
  expect(listTokens()).toEqual([undefined, '1', undefined]);
});

test("the app's token starts the list, and its page size applies to every page", async () => {
  aws.respond = servePages(['a'], ['b'], ['c']);

  const outputs = await createOutputs(aLookup({ parameters: { NextToken: '1', MaxResults: 1 } }));

  expect(outputs).toEqual({ [ATTRIBUTE]: ['b', 'c'] });
  expect(aws.calls.at(-1)?.parameters).toEqual({ NextToken: '2', MaxResults: 1 });
});

test("every page is read with the call's role and region", async () => {
  const Credentials = { AccessKeyId: 'ASSUMED', SecretAccessKey: 'secret', SessionToken: 'session' };
  aws.respond = (call) => (call.action === 'AssumeRole' ? { Credentials } : servePages(['a'], ['b'])(call));

  await createOutputs(aLookup({ assumedRoleArn: 'arn:aws:iam::111111111111:role/reader', region: 'us-east-2' }));

  const signed = { accessKeyId: 'ASSUMED', region: 'us-east-2' };
  expect(aws.calls.filter(({ action }) => action === 'ListSecrets')).toMatchObject([signed, signed]);
});

test('a denied page is retried without the pages before it', async () => {
  aws.respond = (call) =>
    aws.calls.length === 3 ? { error: 'AccessDeniedException' } : servePages(['a'], ['b'], ['c'])(call);

  expect(await createOutputs(aLookup())).toEqual({ [ATTRIBUTE]: ['a', 'b', 'c'] });
  expect(listTokens()).toEqual([undefined, '1', '2', '2']);
});

test('a repeated token ends the list, even if it is an object', async () => {
  const LastEvaluatedKey = { id: { S: 'a' } };
  aws.respond = ({ parameters }) => ({
    Items: [{ id: { S: parameters.ExclusiveStartKey ? 'b' : 'a' } }],
    LastEvaluatedKey,
  });
  const scan = { service: 'dynamodb', action: 'Scan', parameters: { TableName: 'plans' } };

  expect(await createOutputs(aLookup(scan, ['Items.*.id.S']))).toEqual({ 'Items.Each.id.S': ['a', 'b'] });
  expect(aws.calls).toHaveLength(2);
});

test('a flag ends the list, even if the last page has a token', async () => {
  aws.respond = () => {
    const page = aws.calls.length;
    const list = `<Items><DistributionSummary><Id>E${page}</Id></DistributionSummary></Items>`;
    const more = `<IsTruncated>${page < 2}</IsTruncated><NextMarker>after-${page}</NextMarker>`;
    return { raw: `<DistributionList>${more}${list}</DistributionList>` };
  };
  const call = { service: 'cloudfront', action: 'ListDistributions' };

  const outputs = await createOutputs(aLookup(call, ['DistributionList.Items.*.Id']));

  expect(outputs).toEqual({ 'DistributionList.Items.Each.Id': ['E1', 'E2'] });
  expect(aws.calls.at(-1)?.request.url).toContain('Marker=after-1');
});

test('a call that may change something is never repeated, although it has a paginator', async () => {
  aws.respond = () => ({ events: [{ message: 'a' }], nextToken: 'more' });
  const create = { service: 'cloudwatch-logs', action: 'FilterLogEvents', parameters: { logGroupName: 'shop' } };

  const { reason } = await aResource().create({ create, outputPaths: ['events.*.message'] });

  expect(reason).toContain(
    'The output events.*.message of cloudwatch-logs:FilterLogEvents is incomplete, because nextToken announces a ' +
      'further page. The call may change something, so it is not repeated.',
  );
  expect(aws.calls).toHaveLength(1);
});

test('a list fails after 100 pages', async () => {
  aws.respond = () => ({ NextToken: String(aws.calls.length) });

  const { reason } = await aResource().create(aLookup());

  expect(reason).toContain('more than 100 pages');
  expect(aws.calls).toHaveLength(100);
});

test('no page is requested shortly before the deadline', async () => {
  aws.respond = servePages(['a'], ['b']);

  const { reason } = await aResource({ timeout: 5 }).create(aLookup());

  expect(reason).toContain('No time is left');
  expect(aws.calls).toHaveLength(1);
});

test('a list of 3.3 KB fits', async () => {
  const names = ['a', 'b', 'c'].map((letter) => letter.repeat(1100));
  aws.respond = servePages(...names.map((name) => [name]));

  expect(await createOutputs(aLookup())).toEqual({ [ATTRIBUTE]: names });
});

test('a rollback gets every page', async () => {
  const resource = aResource();
  aws.respond = (call) => (call.parameters.MaxResults ? { error: 'Invalid' } : servePages(['a'], ['b'])(call));
  succeeded(await resource.create(aLookup()));

  const { rollback } = await resource.update(aLookup({ parameters: { MaxResults: 1 } }));

  expect(rollback?.outputs).toEqual({ [ATTRIBUTE]: ['a', 'b'] });
});

const firstThen =
  (further: object) =>
  ({ parameters }: SimulatedCall): object =>
    parameters.NextToken ? further : { SecretList: [{ Name: 'a' }], NextToken: 'more' };

test.each<[string, object, (call: SimulatedCall) => object, string]>([
  [
    'without a paginator',
    aLookup({ service: 'dynamodb', action: 'ListGlobalTables' }, ['GlobalTables.*.GlobalTableName']),
    () => ({ GlobalTables: [{ GlobalTableName: 'a' }], LastEvaluatedGlobalTableName: 'a' }),
    'no paginator',
  ],
  ['with an index before the *', aLookup({}, ['SecretList.0.Tags.*.Key']), servePages(['a'], ['b']), 'An index'],
  // The list alone has less than 4,096 bytes.
  ['if the outputs are too large', aLookup(), servePages(['a'], ['b'.repeat(3950)], ['c']), 'The outputs exceed'],
  ['if a later entry lacks the field', aLookup(), firstThen({ SecretList: [{}] }), 'entry 1 lacks the field'],
  [
    'if a later page has an error that the call ignores',
    aLookup({ ignoreErrorCodesMatching: 'InvalidNextToken' }),
    firstThen({ error: 'InvalidNextTokenException' }),
    'InvalidNextTokenException',
  ],
  [
    'if a flag announces a page without a token',
    aLookup({ service: 'iam', action: 'ListRoles' }, ['Roles.*.RoleName']),
    () => ({ Roles: { member: [{ RoleName: 'a' }] }, IsTruncated: true }),
    'has no token',
  ],
])(
  '%s, a deployment fails, and a rollback gets the first page with a warning',
  async (_case, calls, respond, cause) => {
    const resource = aResource();
    aws.respond = () => ({ SecretList: [{ Name: 'old', Tags: [] }] });
    succeeded(await resource.create({ ...calls, rerunOn: ['1'] }));
    aws.respond = respond;

    const { reason, rollback } = await resource.update({ ...calls, rerunOn: ['2'] });

    expect(reason).toContain(cause);
    expect([rollback?.status, Object.values(rollback?.outputs ?? {})]).toEqual(['SUCCESS', [['a']]]);
    expect(rollback?.logs).toContainEqual(expect.objectContaining({ message: expect.stringContaining(cause) }));
  },
);
