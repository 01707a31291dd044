/** Outputs that take a field from every entry of a list. */
import { aResource, secret, useSimulatedAws } from './support';
import { succeeded } from '../../../local';
import type { SimulatedCall } from '../../support/fakes/simulated-aws';

const aws = useSimulatedAws();

const NAMES = 'SecretList.*.Name';
const listSecrets = secret('ListSecrets', {});
const aLookup = (path = NAMES, call: object = listSecrets) => ({ read: { ...call, outputPaths: [path] } });

const TWO = { SecretList: [{ Name: 'b' }, { Name: 'a' }] };

test.each<[string, object, object]>([
  [NAMES, TWO, { 'SecretList.Each.Name': ['b', 'a'] }],
  [NAMES, { ...TWO, NextToken: '' }, { 'SecretList.Each.Name': ['b', 'a'] }],
  [NAMES, { SecretList: [] }, { 'SecretList.Each.Name': [] }],
  [NAMES, {}, { 'SecretList.Each.Name': [] }],
  [
    'SecretList.*.Tags.*.Key',
    { SecretList: [{ Tags: [{ Key: 'a' }, { Key: '' }] }, { Tags: [] }, { Tags: [{ Key: 'a' }] }] },
    { 'SecretList.Each.Tags.Each.Key': ['a', '', 'a'] },
  ],
  [
    'SecretList.*.RotationEnabled',
    { SecretList: [{ RotationEnabled: false }] },
    { 'SecretList.Each.RotationEnabled': ['false'] },
  ],
  [
    'SecretList.*.CreatedDate',
    { SecretList: [{ CreatedDate: 0 }] },
    { 'SecretList.Each.CreatedDate': ['1970-01-01T00:00:00.000Z'] },
  ],
  [
    'SecretList.0.Description.*',
    { SecretList: [{ Description: '["a",1]' }] },
    { 'SecretList.0.Description.Each': ['a', '1'] },
  ],
  // No list is invented for a typo, or inside an entry.
  ['Secrets.*.Name', TWO, {}],
  ['SecretList.0.Tags.*.Key', { SecretList: [] }, {}],
  ['SecretList.0.Tags.*.Key', TWO, {}],
  // Other outputs ignore pages.
  ['SecretList.0.Name', { ...TWO, NextToken: 'more' }, { 'SecretList.0.Name': 'b' }],
])('%s of %j is %j', async (path, response, outputs) => {
  aws.respond = () => response;

  expect(succeeded(await aResource().create(aLookup(path))).outputs).toEqual(outputs);
});

test.each<[string, object, string]>([
  [NAMES, { SecretList: [{ Name: 'a' }, {}] }, 'entry 1 lacks the field'],
  ['SecretList.*', TWO, 'entry 0 is a list or an object'],
])('%s of %j fails', async (path, response, cause) => {
  aws.respond = () => response;

  const { reason } = await aResource().create(aLookup(path));

  expect(reason).toContain(`The output ${path} of secrets-manager:ListSecrets is incomplete, because ${cause}.`);
});

test.each([
  [0, { 'DistributionList.Items.Each.Id': [] }],
  [2, {}],
])("CloudFront's omitted Items are an empty list only beside a Quantity of 0: %d", async (Quantity, outputs) => {
  aws.respond = () => ({ raw: `<DistributionList><Quantity>${Quantity}</Quantity></DistributionList>` });
  const call = { service: 'cloudfront', action: 'ListDistributions' };

  const result = succeeded(await aResource().create(aLookup('DistributionList.Items.*.Id', call)));

  expect(result.outputs).toEqual(outputs);
});

test('with the same path in onRead, the lookup waits until every entry has the field', async () => {
  aws.respond = () => (aws.calls.length < 3 ? { SecretList: [{ Name: 'b' }, {}] } : TWO);

  const { outputs } = succeeded(await aResource().create(aLookup(NAMES, { ...listSecrets, path: NAMES })));

  expect(outputs).toEqual({ 'SecretList.Each.Name': ['b', 'a'] });
});

test('a list outlasts the wait for its call', async () => {
  aws.respond = () => ({ ReplicationStatus: [{ Region: 'eu-west-2' }] });
  const create = { ...secret('CreateSecret', { Name: 'db' }), waitFor: secret('DescribeSecret') };

  const { outputs } = succeeded(await aResource().create({ create, outputPaths: ['ReplicationStatus.*.Region'] }));

  expect(outputs).toEqual({ 'ReplicationStatus.Each.Region': ['eu-west-2'] });
});

describe.each([
  ['a lookup', aLookup()],
  ['a thing with onRead', { ...aLookup(), update: secret('RotateSecret') }],
  ['a lookup in onUpdate', { update: listSecrets, outputPaths: [NAMES] }],
])('the rollback of %s', (_name, calls) => {
  test.each([
    ['has no list if an entry lacks the field', () => ({ SecretList: [{}] }), {}],
    [
      'has the first page if the next one fails',
      ({ parameters }: SimulatedCall) =>
        parameters.NextToken ? { error: 'InvalidNextTokenException' } : { ...TWO, NextToken: 'more' },
      { 'SecretList.Each.Name': ['b', 'a'] },
    ],
  ])('%s, and warns', async (_rule, respond, outputs) => {
    const resource = aResource();
    aws.respond = () => TWO;
    succeeded(await resource.create({ ...calls, rerunOn: ['1'] }));
    aws.respond = respond;

    const { status, rollback } = await resource.update({ ...calls, rerunOn: ['2'] });

    expect([status, rollback?.status, rollback?.outputs]).toEqual(['FAILED', 'SUCCESS', outputs]);
    expect(rollback?.logs).toContainEqual(expect.objectContaining({ message: expect.stringContaining(NAMES) }));
  });
});
