/** Whether a Delete sends `onDelete`, for what CloudFormation responds over HTTP. */
import { once } from 'node:events';
import { createServer } from 'node:net';
import { stringify } from 'yaml';
import { useSimulatedAws } from './support';
import { createHandler } from '../../../lambda/router/handler';
import { LocalResource } from '../../../local';
import { escapeXml } from '../../../local/store/s3-error';
import { computeDefaultId, extractFingerprint } from '../../../src/wire/default-id';
import { encodePropertyTypes } from '../../../src/wire/property-types';
import type { SimulatedAws } from '../../support/fakes/simulated-aws';

const aws = useSimulatedAws();

type Response = ReturnType<SimulatedAws['respond']>;

const remove = (SecretId: unknown, more: object = {}) => ({
  service: 'secrets-manager',
  action: 'DeleteSecret',
  parameters: { SecretId },
  ...more,
});
const OWN = { identity: ['db'], delete: remove('db') };

interface Surroundings {
  readonly status?: string;
  /** The properties of the resource `Other`. */
  readonly other?: object;
  /** Its other members, and its entry in the stack's list. */
  readonly definition?: object;
  readonly listed?: object;
  /** Takes the place of CloudFormation's responses to some actions. */
  readonly failures?: Readonly<Record<string, () => Response | undefined>>;
}

/** Deletes a resource, in a stack that also has the resource `Other`. */
async function deleteResource(surroundings: Surroundings, own: object = OWN) {
  const { status = 'UPDATE_COMPLETE_CLEANUP_IN_PROGRESS', other = OWN, definition, listed, failures } = surroundings;
  const Properties = { ...other, PropertyTypes: encodePropertyTypes(other) };
  const Parameters = {
    member: [
      { ParameterKey: 'Name', ParameterValue: 'db' },
      { ParameterKey: 'List', ParameterValue: 'prod,db' },
      { ParameterKey: 'Hidden', ParameterValue: '****' },
      { ParameterKey: 'FromSsm', ParameterValue: '/name', ResolvedValue: 'db' },
    ],
  };
  const member = [
    { LogicalResourceId: 'Other', PhysicalResourceId: 'db~~0123abcd', ResourceStatus: 'CREATE_COMPLETE', ...listed },
    { LogicalResourceId: 'Secret', PhysicalResourceId: 'db~~89abcdef' },
  ];
  const responses: Record<string, Response> = {
    DescribeStacks: { Stacks: { member: { StackStatus: status, Parameters } } },
    GetTemplate: { TemplateBody: escapeXml(JSON.stringify({ Resources: { Other: { Properties, ...definition } } })) },
    ListStackResources: { StackResourceSummaries: { member } },
  };
  aws.respond = ({ action }) => failures?.[action]?.() ?? responses[action] ?? {};
  let sleptMs = 0;
  const handler = createHandler({ now: () => Date.now() + sleptMs, sleep: async (ms) => void (sleptMs += ms) });
  const resource = new LocalResource(handler, { timeout: 900 });
  await resource.create({ ...own });

  const { status: result, reason, logs } = await resource.delete();

  const warnings = logs.filter(({ level }) => level === 'warn').map(({ message }) => message);
  const note = logs.find(({ level, message }) => level === 'info' && String(message).includes('skipped'))?.message;
  const isSent = aws.actions.some((action) => !(action in responses));
  return { result, reason, isSent, warning: warnings.at(-1), note, sleptMs };
}

const SKIPPED = { result: 'SUCCESS', isSent: false };
const SENT = { result: 'SUCCESS', isSent: true };
const FAILED = { result: 'FAILED', isSent: false };
const KEPT_IN_DOUBT = { ...FAILED, reason: expect.stringContaining('because Other probably uses it') };
const ROLLBACK = 'UPDATE_ROLLBACK_COMPLETE_CLEANUP_IN_PROGRESS';
const join = (...parts: unknown[]) => ({ 'Fn::Join': ['', parts] });

test('the log of a skip names the holder', async () => {
  expect(await deleteResource({})).toMatchObject({
    ...SKIPPED,
    warning: undefined,
    note: 'onDelete was skipped, because Other holds the thing, and has the same onDelete.',
  });
});

test('in a rollback, it also names rerunOn', async () => {
  expect(await deleteResource({ status: ROLLBACK }, { ...OWN, deleteUnknown: true })).toMatchObject({
    ...SKIPPED,
    note: expect.stringMatching(/because Other holds the thing.* give Other a new value in rerunOn/),
  });
});

describe('a call with only onDelete', () => {
  const ARN = 'arn:aws:secretsmanager:eu-west-1:123456789012:secret:';
  const declare = (PhysicalResourceId: string, Type = 'AWS::SecretsManager::Secret'): Surroundings => ({
    other: {},
    definition: { Type },
    listed: { PhysicalResourceId },
  });
  const DECLARED = {
    ...FAILED,
    reason: expect.stringContaining('The thing was kept, because the stack still declares Other'),
  };

  test('is skipped in the rollback of an update, and the log names deleteUnknown', async () => {
    const warning = expect.stringContaining('set deleteUnknown');

    expect(await deleteResource({ status: ROLLBACK, other: {} })).toMatchObject({ ...SKIPPED, warning });
  });

  test('runs if the status of an earlier rollback is stale', async () => {
    expect(await deleteResource({ status: 'UPDATE_ROLLBACK_COMPLETE', other: {} })).toMatchObject(SENT);
  });

  test.each<[string, Surroundings, object, object]>([
    ['its name', declare('db'), OWN, DECLARED],
    ['the name in its ARN', declare(`${ARN}db-AbC123`), OWN, DECLARED],
    ['its ARN', declare(`${ARN}db-AbC123`), { delete: remove(`${ARN}db-AbC123`) }, DECLARED],
    ["its name and the stack's region", declare('db'), { delete: remove('db', { region: 'us-east-1' }) }, DECLARED],
    ['its name, and deleteUnknown', declare('db'), { ...OWN, deleteUnknown: true }, DECLARED],
    [
      'a type in capitals',
      declare('db', 'AWS::EC2::VPC'),
      { delete: { service: 'ec2', action: 'DeleteVpc', parameters: { VpcId: 'db' } } },
      DECLARED,
    ],
    [
      'the name of a TableV2',
      declare('db', 'AWS::DynamoDB::GlobalTable'),
      { delete: { service: 'dynamodb', action: 'DeleteTable', parameters: { TableName: 'db' } } },
      DECLARED,
    ],
    ['a part of its name', declare(`${ARN}db-copy-AbC123`), OWN, SENT],
    ['its name in another region', declare('db'), { delete: remove('db', { region: 'sa-east-1' }) }, SENT],
    ['its name, for another type', declare('db', 'AWS::DynamoDB::Table'), OWN, SENT],
  ])('beside a declared resource, with %s', async (_name, surroundings, own, outcome) => {
    expect(await deleteResource(surroundings, own)).toMatchObject(outcome);
  });

  test.each([
    ['the same', SENT],
    ['another', DECLARED],
  ])('whose condition turns false, beside a declared resource with %s condition', async (Condition, outcome) => {
    const Resources = { Call: { Condition: 'the same' }, Other: { Type: 'AWS::SecretsManager::Secret', Condition } };
    const member = [
      { LogicalResourceId: 'Call', PhysicalResourceId: 'call', ResourceStatus: 'DELETE_IN_PROGRESS' },
      { LogicalResourceId: 'Other', PhysicalResourceId: 'db', ResourceStatus: 'CREATE_COMPLETE' },
    ];
    const failures = {
      GetTemplate: () => ({ TemplateBody: escapeXml(JSON.stringify({ Resources })) }),
      ListStackResources: () => ({ StackResourceSummaries: { member } }),
    };

    expect(await deleteResource({ failures })).toMatchObject(outcome);
  });

  test.each<[string, Response, object]>([
    ['is rolled back', { Stacks: { member: { StackStatus: ROLLBACK } } }, { ...SKIPPED, sleptMs: 0 }],
    ['removes it', { Stacks: { member: { StackStatus: 'UPDATE_COMPLETE_CLEANUP_IN_PROGRESS' } } }, SENT],
    ['has failed to be created', { Stacks: { member: { StackStatus: 'ROLLBACK_IN_PROGRESS' } } }, SENT],
    ['has a stale status', { Stacks: { member: { StackStatus: 'UPDATE_ROLLBACK_COMPLETE' } } }, SENT],
    ['may not be read', { error: 'AccessDenied' }, { ...SENT, sleptMs: 7_000 }],
    ['cannot be read in an outage', { error: 'Throttling' }, SENT],
  ])('in a nested stack whose root %s', async (_name, root, outcome) => {
    expect(await deleteNested('DELETE_IN_PROGRESS', root)).toMatchObject(outcome);
  });

  test.each([
    ['UPDATE_IN_PROGRESS', SKIPPED],
    ['CREATE_IN_PROGRESS', SENT],
  ])('in a nested stack that rolls back before its root, which is %s', async (StackStatus, outcome) => {
    expect(await deleteNested('ROLLBACK_IN_PROGRESS', { Stacks: { member: { StackStatus } } })).toMatchObject(outcome);
  });

  async function deleteNested(StackStatus: string, root: Response) {
    const nested = { Stacks: { member: { StackStatus, RootId: 'root' } } };
    const DescribeStacks = () => (aws.calls.at(-1)?.parameters.StackName === 'root' ? root : nested);
    return deleteResource({ ...declare('db'), failures: { DescribeStacks } });
  }
});

test.each(['DELETE_IN_PROGRESS', 'ROLLBACK_IN_PROGRESS'])('in %s, no resource remains', async (status) => {
  expect(await deleteResource({ status })).toMatchObject({ ...SENT, warning: undefined });
  expect(aws.actions).toEqual(['DescribeStacks', 'DeleteSecret']);
});

test.each<[string, object]>([
  ['no identity', { delete: remove('db') }],
  ['its own physical ID', { delete: remove('PHYSICAL:RESOURCEID:') }],
  ['a parameter', { identity: [{ Ref: 'Name' }], delete: remove({ Ref: 'Name' }) }],
  ['a parameter from SSM', { delete: remove({ Ref: 'FromSsm' }) }],
  ['joined strings', { delete: remove(join('d', 'b')) }],
  ["another resource's ref", { delete: remove({ 'Fn::Select': [0, { 'Fn::Split': ['~~', { Ref: 'Secret' }] }] }) }],
  ["the stack's region", { delete: remove('db', { region: { Ref: 'AWS::Region' } }) }],
  ['other error handling', { delete: remove('db', { ignoreErrorCodesMatching: 'NotFound', waitFor: remove({}) }) }],
])('the same request with %s holds the thing', async (_, other) => {
  expect(await deleteResource({ other })).toMatchObject(SKIPPED);
});

test.each([
  ['AWS::AccountId', '123456789012'],
  ['AWS::Partition', 'aws'],
  ['AWS::StackName', 'LocalStack'],
  ['AWS::URLSuffix', 'amazonaws.com'],
])('the same request with %s holds the thing', async (Ref, value) => {
  const other = { delete: remove(join('db-', { Ref })) };

  expect(await deleteResource({ other }, { delete: remove(`db-${value}`) })).toMatchObject(SKIPPED);
});

test.each([
  ['an attribute', { 'Fn::GetAtt': ['Secret', 'Name'] }],
  ['a character that GetTemplate garbles', 'gr?n'],
])('a resource whose ID shows the same identity holds the thing, although that has %s', async (_, name) => {
  const own = { identity: ['grün'], delete: remove('prod/grün') };
  const other = { identity: [name], delete: remove(join('prod/', name)) };
  const ListStackResources = (): Response => {
    const resource = { stackId: aws.calls.at(-1)?.parameters.StackName, logicalId: 'Other' };
    const id = computeDefaultId(resource, { 0: 'grün', region: 'us-east-1', account: '123456789012' });
    const member = { LogicalResourceId: 'Other', PhysicalResourceId: `db~~${extractFingerprint(id)}` };
    return { StackResourceSummaries: { member } };
  };

  expect(await deleteResource({ other, failures: { ListStackResources } }, own)).toMatchObject(SKIPPED);
});

test('numbers, booleans, null and the idempotency token count as they are sent', async () => {
  const parameters = { SecretId: 'IDEMPOTENCY:TOKEN:', RecoveryWindowInDays: 7, ForceDeleteWithoutRecovery: null };
  const both = { delete: remove('', { parameters }) };

  expect(await deleteResource({ other: both }, both)).toMatchObject(SKIPPED);
});

test.each<[string, Surroundings]>([
  ['another value', { other: { delete: remove('db2') } }],
  ['another region', { other: { delete: remove('db', { region: 'sa-east-1' }) } }],
  ['another account', { other: { delete: remove('db', { assumedRoleArn: 'arn:aws:iam::999999999999:role/x' }) } }],
  ['another service', { other: { delete: remove('db', { service: 'sqs' }) } }],
  ['another physical ID', { other: { delete: remove('PHYSICAL:RESOURCEID:') }, listed: { PhysicalResourceId: 'db2' } }],
  ['an attribute, but no identity', { other: { delete: remove({ 'Fn::GetAtt': ['Secret', 'Name'] }) } }],
  ['an unknown part', { other: { delete: remove(join('db', { 'Fn::ImportValue': 'suffix' })) } }],
  ['an unknown region', { other: { delete: remove('db', { region: { 'Fn::ImportValue': 'region' } }) } }],
  ['a reference that no onDelete can have', { other: { delete: remove('RESPONSE:FIELD:Name:') } }],
  ['a false condition', { definition: { Condition: 'Never' }, listed: { LogicalResourceId: 'Unrelated' } }],
  [
    'a condition that has turned false',
    { definition: { Condition: 'Was' }, listed: { ResourceStatus: 'DELETE_IN_PROGRESS' } },
  ],
])('a resource with %s does not hold it', async (_, surroundings) => {
  expect(await deleteResource(surroundings)).toMatchObject({ ...SENT, warning: undefined });
});

describe('beside a resource with the same identity', () => {
  const ATTRIBUTE = { 'Fn::GetAtt': ['Secret', 'Name'] };
  const withList = (TagKeys: unknown) =>
    remove('', { action: 'UntagResource', parameters: { SecretId: 'db', TagKeys } });
  const withDelete = (call: object, identity = ['db']) => ({ identity, delete: call });

  test.each<[string, object, object]>([
    ['an attribute', remove(ATTRIBUTE), remove('db')],
    ['an import, joined with a string', remove(join({ 'Fn::ImportValue': 'stage' }, '/db')), remove('prod/db')],
    ['a dynamic reference', remove('{{resolve:ssm:/name}}'), remove('db')],
    ['a dynamic reference with a token', remove(join('{{resolve:ssm:', ATTRIBUTE, '}}')), remove('db')],
    ['a list parameter', withList({ Ref: 'List' }), withList(['prod', 'db'])],
    ['a joined list parameter', remove({ 'Fn::Join': ['/', { Ref: 'List' }] }), remove('prod/db')],
    ['a conditional element', withList([{ 'Fn::If': ['Is', 'a', { Ref: 'AWS::NoValue' }] }, 'b']), withList(['b'])],
    ['a parameter with NoEcho', remove({ Ref: 'Hidden' }), remove('db')],
    ['a region', remove('db', { region: { 'Fn::ImportValue': 'region' } }), remove('db')],
    ['a character that GetTemplate garbles', remove('gr?n'), remove('grün')],
    ['an attribute beside such a character', remove(join('gr?n/', ATTRIBUTE)), remove('grün/db')],
  ])('the Delete fails, and sends nothing, if only %s may differ', async (_, theirs, ours) => {
    expect(await deleteResource({ other: withDelete(theirs) }, withDelete(ours))).toMatchObject({
      result: 'FAILED',
      isSent: false,
      reason: expect.stringMatching(
        /returned: The thing was kept, because Other probably uses it. After a rename .*nothing/,
      ),
    });
  });

  test.each<[string, object, object]>([
    ['a literal', remove(ATTRIBUTE, { region: 'sa-east-1' }), remove('db')],
    ['a string beside an attribute', remove(join(ATTRIBUTE, '/cache')), remove('prod/db')],
    ['a parameter that only one has', remove('', { parameters: { SecretId: ATTRIBUTE, Forced: 'yes' } }), remove('db')],
  ])('onDelete is sent if %s differs', async (_, theirs, ours) => {
    expect(await deleteResource({ other: withDelete(theirs) }, withDelete(ours))).toMatchObject(SENT);
  });

  test('a map with an attribute as its key raises the doubt, too', async () => {
    const withKey = (key: unknown) => {
      const parameters = { TableName: 'tenants', Key: { 'MAP:ENTRIES:': [{ key, value: { S: 'blue' } }] } };
      return withDelete({ service: 'dynamodb', action: 'DeleteItem', parameters });
    };

    expect(await deleteResource({ other: withKey(ATTRIBUTE) }, withKey('db'))).toMatchObject(KEPT_IN_DOUBT);
  });

  test('a doubt does not block the deletion of the stack', async () => {
    const other = withDelete(remove(ATTRIBUTE));

    expect(await deleteResource({ other, status: 'DELETE_IN_PROGRESS' })).toMatchObject(SENT);
  });
});

describe('beside a resource whose onDelete has an attribute', () => {
  const ATTRIBUTE = { 'Fn::GetAtt': ['Secret', 'Name'] };

  describe.each([[[]], [undefined]])('with the identity %j', (identity) => {
    test.each([
      ['equal digests keep the thing', 'a1', 'a1', KEPT_IN_DOUBT],
      ['different digests send onDelete', 'a1', 'b2', SENT],
      ['a leaving resource from before the digest keeps the thing', 'a1', undefined, KEPT_IN_DOUBT],
      ['two resources without a digest keep the thing', undefined, undefined, KEPT_IN_DOUBT],
    ])('%s', async (_, theirs, ours, expected) => {
      const other = { identity: [], delete: remove(ATTRIBUTE), deleteDigest: theirs };

      expect(await deleteResource({ other }, { identity, delete: remove('db'), deleteDigest: ours })).toMatchObject(
        expected,
      );
    });
  });

  test.each([
    ['a1', KEPT_IN_DOUBT],
    ['b2', SENT],
    [undefined, SENT],
  ])('if identity has it too, and no fingerprint fits, the digest %s decides', async (deleteDigest, expected) => {
    const other = { identity: [ATTRIBUTE], delete: remove(ATTRIBUTE), deleteDigest };

    expect(await deleteResource({ other }, { ...OWN, deleteDigest: 'a1' })).toMatchObject(expected);
  });

  test('a parameter that has changed sends onDelete, despite equal digests', async () => {
    const other = { delete: remove({ Ref: 'Name' }, { region: ATTRIBUTE }), deleteDigest: 'a1' };
    const own = { delete: remove('earlier', { region: 'us-east-1' }), deleteDigest: 'a1' };

    expect(await deleteResource({ other }, own)).toMatchObject(SENT);
  });
});

describe('beside a resource with another identity', () => {
  const IMPORT = { 'Fn::ImportValue': 'name' };
  const call = (service: string, action: string, parameters: object) => ({ service, action, parameters });
  const toRequests = (ids: string) => ids.split(',').map((S) => ({ DeleteRequest: { Key: { id: { S } } } }));
  const batch = (RequestItems: object) => call('dynamodb', 'BatchWriteItem', { RequestItems });
  const rows = (ids: string) => batch({ countries: toRequests(ids) });
  const rowsIn = (key: unknown, ids: string) => batch({ 'MAP:ENTRIES:': [{ key, value: toRequests(ids) }] });
  const untag = (SecretId: unknown, ...TagKeys: unknown[]) =>
    call('secrets-manager', 'UntagResource', { SecretId, TagKeys });
  const instances = (...InstanceIds: unknown[]) => call('ec2', 'TerminateInstances', { InstanceIds });
  const tags = (Resources: unknown[]) => call('ec2', 'DeleteTags', { Resources, Tags: [{ Key: 'stage' }] });
  const invoke = (...words: string[]) => call('lambda', 'Invoke', { FunctionName: 'admin', Payload: { words } });
  const statements = (...keys: string[]) => {
    const Statement = 'DELETE FROM rows WHERE tenant = ? AND id = ?';
    const Statements = keys.map((S) => ({ Statement, Parameters: [{ S: 'blue' }, { S }] }));
    return call('dynamodb', 'BatchExecuteStatement', { Statements });
  };
  const lookup = remove('db', { action: 'DescribeSecret' });

  const deleteBeside = async (theirs: object, ours: object, identities: unknown[][] = [['second'], ['first']]) =>
    deleteResource({ other: { identity: identities[0], delete: theirs } }, { identity: identities[1], delete: ours });

  test.each<[string, object, object]>([
    ['an equal request', remove('db'), remove('db')],
    ['a batch with one of its rows', rows('at,ch,de'), rows('at,be')],
    ['such a batch in an imported table', rowsIn(IMPORT, 'at,ch,de'), rowsIn('countries', 'at,be')],
    ['an equal batch in an imported table', rowsIn(IMPORT, 'at,be'), rowsIn('countries', 'at,be')],
    ['a table whose name has become an import', rowsIn(IMPORT, 'at,ch'), rows('at,be')],
    ['a batch with a further table', batch({ cities: toRequests('bonn'), countries: toRequests('at') }), rows('at,be')],
    ['rows whose keys GetTemplate garbles', rows('gr?n,rot'), rows('blau,grün')],
    ['a batch of statements', statements('b', 'c'), statements('a', 'b')],
    ['a list in another order', instances('b', 'a'), instances('a', 'b')],
    ['an overlapping list for an import', untag(IMPORT, 'b', 'c'), untag('db', 'a', 'b')],
    ['entries that begin with an import', instances(join(IMPORT, '/b'), 'c'), instances('prod/a', 'prod/b')],
    ['an entry that is its physical ID', instances('PHYSICAL:RESOURCEID:'), instances('a', 'db')],
  ])('%s keeps the thing, and the reason names what remains', async (_, theirs, ours) => {
    const reason = expect.stringMatching(/Other probably uses it.*Entries that you have dropped from a list remain/);

    expect(await deleteBeside(theirs, ours)).toMatchObject({ ...FAILED, reason });
  });

  test.each<[string, object, object]>([
    ['a batch of other rows', rows('ch,de'), rows('at,be')],
    ['other rows in an imported table', rowsIn(IMPORT, 'ch,de'), rowsIn('countries', 'at,be')],
    ['the same rows in another table', rowsIn('archive', 'at,be'), rows('at,be')],
    ['statements that share an argument', statements('c', 'd'), statements('a', 'b')],
    ['the same tags of another thing', untag('cache', 'stage'), untag('db', 'stage')],
    ['the same tags of an import', untag(IMPORT, 'stage'), untag('db', 'stage')],
    ['the same tags of a list of imports', tags([IMPORT, IMPORT]), tags(['vpc-1'])],
    ['a list of its own physical ID', instances('PHYSICAL:RESOURCEID:'), instances('PHYSICAL:RESOURCEID:')],
    ['another name that GetTemplate garbles', remove('??'), remove('東京')],
    ['a command that shares a word', invoke('drop', 'b'), invoke('drop', 'a')],
    ['the same command', invoke('reload'), invoke('reload')],
    ['the same lookup', lookup, lookup],
  ])('%s does not keep it', async (_, theirs, ours) => {
    expect(await deleteBeside(theirs, ours)).toMatchObject(SENT);
  });

  test.each<[string, object, object]>([
    ['overlapping tags', untag(IMPORT, 'stage', 'b'), untag('db', 'stage', 'a')],
    ['the same rows', rowsIn(IMPORT, 'at,be'), rowsIn('db', 'at,be')],
  ])('%s of an import do not keep it if each identity has that name', async (_, theirs, ours) => {
    expect(await deleteBeside(theirs, ours, [[IMPORT], ['db']])).toMatchObject(SENT);
  });

  test.each<[string, unknown, object, object]>([
    ['an import outside it', 'db', remove(IMPORT), remove('db')],
    ['an import in it', IMPORT, remove(IMPORT), remove('db')],
    ['a command', 'db', invoke('drop', 'db'), invoke('drop', 'db')],
  ])('another order of the identity keeps the thing, with %s', async (_, name, theirs, ours) => {
    const [reordered, identity] = [
      [name, 'prod'],
      ['prod', 'db'],
    ];

    expect(await deleteBeside(theirs, ours, [reordered, identity])).toMatchObject(KEPT_IN_DOUBT);
  });

  test.each(['DELETE_IN_PROGRESS', 'ROLLBACK_IN_PROGRESS'])('an overlap does not block %s', async (status) => {
    const other = { identity: ['second'], delete: rows('at,ch') };

    expect(await deleteResource({ other, status }, { identity: ['first'], delete: rows('at') })).toMatchObject(SENT);
  });
});

describe('with a status that stays stale', () => {
  const UNRELATED = { delete: remove('db2') };

  test.each(['UPDATE_IN_PROGRESS', 'UPDATE_ROLLBACK_IN_PROGRESS'])('%s counts as its cleanup', async (status) => {
    expect(await deleteResource({ status })).toMatchObject(SKIPPED);
  });

  test.each(['UPDATE_COMPLETE', 'UPDATE_FAILED', 'A_NEW_STATUS'])(
    '%s fails the Delete beside a holder, and names the thing',
    async (status) => {
      const reason = expect.stringMatching(
        /not sent: secrets-manager:DeleteSecret for ".+"\. Other may use it.* If you are deleting the stack, try again/,
      );

      expect(await deleteResource({ status })).toMatchObject({ ...FAILED, reason });
    },
  );

  test('onDelete is sent if no resource may hold the thing', async () => {
    expect(await deleteResource({ status: 'UPDATE_COMPLETE', other: UNRELATED })).toMatchObject(SENT);
  });

  test.each(['DELETE_FAILED', 'ROLLBACK_FAILED', 'ROLLBACK_COMPLETE', 'CREATE_IN_PROGRESS'])(
    'onDelete is sent after %s, which no cleanup follows, so a second try deletes the stack',
    async (status) => {
      expect(await deleteResource({ status })).toMatchObject(SENT);
    },
  );
});

describe('with a template in YAML', () => {
  const withTemplate = (body: string) => ({ failures: { GetTemplate: () => ({ TemplateBody: escapeXml(body) }) } });
  const withOther = (Properties: object) => withTemplate(stringify({ Resources: { Other: { Properties } } }));

  test('the same request holds the thing', async () => {
    expect(await deleteResource(withOther(OWN))).toMatchObject(SKIPPED);
  });

  test("so does one with DynamoDB's key N, which converters do not quote", async () => {
    const parameters = { TableName: 'tenants', Key: { id: { N: '7' } } };
    const row = { delete: { service: 'dynamodb', action: 'DeleteItem', parameters } };

    expect(await deleteResource(withOther(row), row)).toMatchObject(SKIPPED);
  });

  test('another request does not', async () => {
    expect(await deleteResource(withOther({ delete: remove('db2') }))).toMatchObject({ ...SENT, warning: undefined });
  });

  test('an error in it keeps the thing, and the reason does not quote it', async () => {
    const outcome = await deleteResource(withTemplate('Resources: [hunter2'));

    expect(outcome).toMatchObject({ ...FAILED, reason: expect.stringContaining('Deploy the template as JSON.') });
    expect(outcome.reason).not.toContain('hunter2');
  });
});

describe('if a query fails', () => {
  const QUERIES = ['DescribeStacks', 'GetTemplate', 'ListStackResources'];
  const throttle = (): Response => ({ error: 'Throttling' });
  const failOnServer = (): Response => ({
    status: 503,
    raw: '<ErrorResponse><Error><Code>Unavailable</Code></Error></ErrorResponse>',
  });
  const deny = (): Response => ({ error: 'AccessDenied' });
  const failTimes = (count: number, fail: () => Response) => {
    let calls = 0;
    return () => ((calls += 1) <= count ? fail() : undefined);
  };
  // The SDK multiplies its pauses by a random number.
  beforeEach(() => jest.spyOn(Math, 'random').mockReturnValue(0));
  afterEach(() => jest.restoreAllMocks());

  describe.each(QUERIES)('%s', (action) => {
    test.each([
      ['throttling', 13, throttle],
      ['a server error', 5, failOnServer],
      ['a denial', 3, deny],
    ])('%s is retried', async (_, count, fail) => {
      expect(await deleteResource({ failures: { [action]: failTimes(count, fail) } })).toMatchObject(SKIPPED);
    });
  });

  const FIX = 'Allow the function to call cloudformation:DescribeStacks, GetTemplate and ListStackResources';

  test('a denial of the status soon sends onDelete, and the log names the permissions', async () => {
    const outcome = await deleteResource({ failures: { DescribeStacks: deny } });

    expect(outcome).toMatchObject({ ...SENT, warning: expect.stringContaining(FIX), sleptMs: 7_000 });
  });

  test.each(QUERIES.slice(1))(
    'a denial of %s soon fails a cleanup, but not the deletion of the stack',
    async (action) => {
      const failures = { [action]: deny };

      const reason = expect.stringContaining(FIX);
      expect(await deleteResource({ failures })).toMatchObject({ ...FAILED, reason, sleptMs: 7_000 });
      expect(await deleteResource({ failures, status: 'DELETE_IN_PROGRESS' })).toMatchObject(SENT);
    },
  );

  test('the retries of all denials share their time', async () => {
    const failures = { DescribeStacks: failTimes(3, deny), GetTemplate: failTimes(1, deny), ListStackResources: deny };

    const { result, sleptMs } = await deleteResource({ failures });

    expect([result, sleptMs <= 10_000]).toEqual(['FAILED', true]);
  });

  test.each(QUERIES.flatMap((action) => [throttle, failOnServer].map((fail) => ({ action, fail }))))(
    'an outage of $action fails the Delete beside a holder, and names the thing (%#)',
    async ({ action, fail }) => {
      const reason = expect.stringMatching(/so onDelete was not sent: secrets-manager:DeleteSecret for ".+"/);

      expect(await deleteResource({ failures: { [action]: fail } })).toMatchObject({ ...FAILED, reason });
    },
  );

  test('an outage of the status sends onDelete if the template shows no holder', async () => {
    const other = { delete: remove('db2') };

    expect(await deleteResource({ other, failures: { DescribeStacks: failOnServer } })).toMatchObject(SENT);
  });

  test('after an outage has failed the deletion of the stack, a second try sends onDelete', async () => {
    const status = 'DELETE_IN_PROGRESS';
    const failures = { DescribeStacks: failOnServer, GetTemplate: failOnServer };

    const reason = expect.stringContaining('If you are deleting the stack, try again.');
    expect(await deleteResource({ status, failures })).toMatchObject({ ...FAILED, reason });
    expect(await deleteResource({ status })).toMatchObject(SENT);
  });

  test('without a route, onDelete follows the second attempt, and the log names the fix', async () => {
    let attempts = 0;
    const server = createServer((socket) => {
      attempts += 1;
      socket.once('data', () => socket.destroy());
    });
    await once(server.listen(0, '127.0.0.1'), 'listening');
    const address = server.address();
    process.env.AWS_ENDPOINT_URL_CLOUDFORMATION = `http://127.0.0.1:${typeof address === 'object' && address?.port}`;
    try {
      const warning = expect.stringContaining('Give the function a route to CloudFormation');
      expect({ ...(await deleteResource({})), attempts }).toMatchObject({ ...SENT, warning, attempts: 2, sleptMs: 0 });
    } finally {
      delete process.env.AWS_ENDPOINT_URL_CLOUDFORMATION;
      server.close();
    }
  });
});
