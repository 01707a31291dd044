/** Calls with `identity`. Each rule of their planner has a story that ends worse if the rule is taken out. */
import { PhysicalResourceId, PhysicalResourceIdReference } from 'aws-cdk-lib/custom-resources';
import { Account, useFakeClients } from './services';
import { BAD_SETTING, type Shape } from './shapes';
import { captureResponses, SmallStack } from './stack';
import { BLUE, GREEN, LARGE, secret, tell, testRules, toGate, UPDATES, UPSERT, type Story } from './stories';
import { listTables } from './tables';
import { DECLARED } from '../../../../lambda/aws-call/update/declared';
import { applyFirst } from '../../../../lambda/shared/rules';
import type { AwsCallProps } from '../../../../src';
import type { SentCalls } from '../../../../src/wire/aws-call';

useFakeClients();
captureResponses();

const DECLARE = { isDeclared: true };
const FAILING_RENAME = { ...GREEN, setting: BAD_SETTING };
const onRead = secret('describeSecret', { SecretId: 'blue' });

/** Each call creates a thing whose name the service chooses. */
const generated = (Description: string): Partial<Shape> => ({
  props: {
    identity: [],
    onCreate: undefined,
    onUpdate: secret('createSecret', { Description }, { physicalResourceId: PhysicalResourceId.fromResponse('Name') }),
    onDelete: secret('deleteSecret', { SecretId: new PhysicalResourceIdReference() }),
  },
});

/** `onDelete` has the name of the thing, and the ID in an option. */
function withVersionInOnDelete(setting: string): Partial<Shape> {
  const shape: Shape = { ...BLUE, family: 'tenant', calls: 'onUpdate', id: 'returned version', setting };
  const Payload = { step: 'drop', tenant: 'blue' };
  const parameters = { FunctionName: 'tenants', Payload, Qualifier: new PhysicalResourceIdReference() };
  return { ...shape, ...DECLARE, props: { onDelete: { service: 'Lambda', action: 'invoke', parameters } } };
}

/** The row's key is made of all values that are not empty. */
const withKey = (...identity: string[]): Partial<Shape> => ({
  ...UPSERT,
  family: 'item',
  names: [identity.filter(Boolean).join('#')],
  props: { identity },
});

/** Only the ID changes, as it must for `AwsCustomResource` to run a new script. */
const withId = (id: string, more: Partial<AwsCallProps> = {}): Partial<Shape> => {
  const physicalResourceId = PhysicalResourceId.of(id);
  const onUpdate = secret('updateSecret', { SecretId: 'blue', Description: 'small' }, { physicalResourceId });
  return { ...UPDATES, ...DECLARE, props: { onUpdate, ...more } };
};

const STORIES: Record<string, Story> = {
  'other-length': {
    versions: [withKey('prod', 'blue'), withKey('prod')],
    ends: 'rolled back | | prod#blue=small',
    endsWithout: 'deployed | PutItem | prod#blue=small prod=small',
  },
  'same-identity': {
    versions: [{ ...UPDATES, ...DECLARE }, LARGE],
    ends: 'deployed | UpdateSecret | blue=large',
    endsWithout: 'deployed | | blue=small',
  },
  'may-be-same-name': {
    versions: [{ family: 'record', ...DECLARE }, { names: ['Blue'] }],
    ends: 'rolled back | | blue.example.com=small',
    endsWithout: 'deployed | ChangeResourceRecordSets ChangeResourceRecordSets | Blue.example.com=small',
  },
  'delete-ignores-identity': {
    versions: [
      { family: 'tenant', settingOnDelete: 'small', props: { identity: ['blue', 'first'] } },
      { ...LARGE, props: { identity: ['blue', 'second'] } },
    ],
    ends: 'rolled back | | blue=small',
    endsWithout: 'deployed | Invoke Invoke |',
  },
  'may-delete-both': {
    versions: [{ family: 'tags', ...DECLARE }, { names: ['blue', 'green'] }],
    ends: 'rolled back | | blue=small',
    endsWithout: 'deployed | TagResource UntagResource | green=small',
  },
  deployment: {
    versions: [{}, DECLARE, GREEN],
    ends: 'deployed | CreateSecret DeleteSecret | green=small',
    endsWithout: 'stuck | | blue=small',
  },
  rollback: {
    versions: [{}, DECLARE, FAILING_RENAME],
    ends: 'rolled back | CreateSecret | blue=small',
    endsWithout: 'stuck | CreateSecret | blue=small',
  },
  'id-is-a-value': {
    versions: [{ id: 'name' }, DECLARE, GREEN],
    access: 'unreachable',
    ends: 'deployed | CreateSecret DeleteSecret | green=small',
    endsWithout: 'stuck | | blue=small',
  },
  'invalid-call': {
    versions: [
      { ...UPDATES, ...DECLARE },
      { ...LARGE, hasTypo: true },
    ],
    ends: 'rolled back | UpdateSecret | blue=small',
    endsWithout: 'deployed | UpdateSecret | blue=large',
  },
  'secrets-unavailable': {
    versions: [{ ...DECLARE, outputPaths: ['VersionId'], props: { secretOutputs: ['VersionId'] } }, { option: true }],
    ends: 'rolled back | | blue=small | VersionId=undefined',
    endsWithout: 'deployed | | blue=small | VersionId=undefined',
  },
  lookup: {
    versions: [{ ...DECLARE, outputPaths: ['Name'], props: { onCreate: onRead } }, { option: true }],
    ends: 'deployed | DescribeSecret | | Name=blue',
    endsWithout: 'deployed | | | Name=undefined',
  },
  'replacement-failed': {
    versions: [{ ...UPSERT, ...DECLARE, family: 'rule' }, FAILING_RENAME],
    ends: 'rolled back | AuthorizeSecurityGroupIngress | 10.0.0.0/24=small',
    endsWithout: 'stuck | AuthorizeSecurityGroupIngress AuthorizeSecurityGroupIngress | 10.0.0.0/24=small',
  },
  'added-update': {
    versions: [{ family: 'item', deletesBy: undefined, ...DECLARE }, LARGE, UPSERT],
    ends: 'deployed | PutItem | blue=large',
    endsWithout: 'deployed | | blue=small',
  },
  'new-request': {
    versions: [{ ...UPDATES, ...DECLARE }, LARGE],
    ends: 'deployed | UpdateSecret | blue=large',
    endsWithout: 'deployed | | blue=small',
  },
  rerun: {
    versions: [{ ...UPDATES, ...DECLARE }, { props: { rerunOn: ['2'] } }],
    meanwhile: (account) => account.update('blue', 'drifted'),
    ends: 'deployed | UpdateSecret | blue=small',
    endsWithout: 'deployed | | blue=drifted',
  },
  'new-id': {
    versions: [withId('migrate-9f2c41'), withId('migrate-b07e5d')],
    meanwhile: (account) => account.update('blue', 'drifted'),
    ends: 'deployed | UpdateSecret | blue=small | ID resource',
    endsWithout: 'deployed | | blue=drifted | ID resource',
  },
  'new-check': {
    versions: [{ ...DECLARE, ...toGate('blue') }, toGate('green')],
    ends: 'rolled back | DescribeSecret |',
    endsWithout: 'deployed | |',
  },
  'new-output': {
    versions: [{ ...UPDATES, ...DECLARE }, { outputPaths: ['Name'] }],
    ends: 'deployed | UpdateSecret | blue=small | Name=blue',
    endsWithout: 'deployed | | blue=small | Name=OUTPUT:UNCHANGED:',
  },
  'unsafe-delete': {
    versions: [withVersionInOnDelete('small'), withVersionInOnDelete('large')],
    ends: 'deployed | Invoke | blue=large',
    endsWithout: 'deployed | Invoke Invoke |',
  },
  'deletes-by-id': {
    versions: [generated('small'), generated('large')],
    ends: 'deployed | CreateSecret DeleteSecret | 1001=large',
    endsWithout: 'deployed | CreateSecret | 1000=small 1001=large',
  },
};

testRules(listTables(DECLARED), STORIES);

/** The name shares a list with constants, as in the command of a container. */
function withCommand(tenant: string, identity = [tenant]): Partial<Shape> {
  const invoke = (step: string) => ({
    service: 'Lambda',
    action: 'invoke',
    parameters: { FunctionName: 'tenants', Payload: { command: [step, ...identity] } },
  });
  return { props: { identity, onCreate: invoke('ensure'), onDelete: invoke('drop') } };
}

const onlyOnDelete = (name: string): Partial<Shape> => ({ ...DECLARE, names: [name], props: { onCreate: undefined } });

test.each<[string, Partial<Shape>[], string]>([
  [
    'a name inside a payload replaces the thing',
    [{ family: 'tenant', ...DECLARE }, GREEN],
    'deployed | Invoke Invoke | green=small',
  ],
  [
    'a setting that is the ID of onUpdate, and in onDelete, deletes nothing',
    [{ ...UPSERT, ...DECLARE, family: 'tenant', id: 'setting', settingOnDelete: 'small' }, LARGE],
    'deployed | Invoke | blue=large',
  ],
  [
    'a new time in a fixed ID calls nothing',
    [{ ...UPSERT, ...DECLARE, family: 'item', id: 'ISO time' }, { hour: 1 }],
    'deployed | | blue=small',
  ],
  [
    'another region replaces the thing',
    [DECLARE, { region: 'eu-west-1' }],
    'deployed | CreateSecret DeleteSecret | eu-west-1/blue=small',
  ],
  ["naming the stack's own region calls nothing", [DECLARE, { region: 'us-east-1' }], 'deployed | | blue=small'],
  [
    'a resource that has only onDelete runs it for the old values',
    [onlyOnDelete('blue'), onlyOnDelete('green')],
    'deployed | DeleteSecret |',
  ],
  [
    'identity takes the place of a listed parameter without a call',
    [{ listed: 'Name' }, { listed: undefined, ...DECLARE }],
    'deployed | | blue=small',
  ],
  [
    'a rename after that replaces the thing',
    [{ listed: 'Name' }, { listed: undefined, ...DECLARE }, GREEN],
    'deployed | CreateSecret DeleteSecret | green=small',
  ],
  [
    'a rename together with that fails before any call',
    [{ listed: 'Name' }, { listed: undefined, ...GREEN, ...DECLARE }],
    'rolled back | | blue=small',
  ],
  [
    'a rename that also adds identity fails before any call',
    [{}, { ...GREEN, ...DECLARE }],
    'rolled back | | blue=small',
  ],
  [
    'another number of values calls nothing',
    [DECLARE, { props: { identity: ['host', 'blue'] } }],
    'deployed | | blue=small',
  ],
  [
    'a name in a command replaces the thing',
    [withCommand('blue'), withCommand('green')],
    'deployed | Invoke Invoke | green=small',
  ],
  [
    'so does a name that extends the old one',
    [withCommand('/app/db'), withCommand('/app/db/main')],
    'deployed | Invoke Invoke | /app/db/main=small',
  ],
  [
    'a name that moves to another position in a list does not',
    [withCommand('', ['blue', 'green']), withCommand('', ['green', 'red'])],
    'rolled back | | blue=small',
  ],
  [
    'nor does a new name in a list of things that keeps another',
    ['blue', 'green'].map((name) => ({ family: 'tags', names: [name, 'shared'], props: { identity: [name] } })),
    'rolled back | | blue=small shared=small',
  ],
  [
    'a region that has no endpoint leaves no stack stuck',
    [DECLARE, { region: 'nowhere' }],
    'rolled back | | blue=small',
  ],
  [
    'a joined list that grows fails before any call',
    [withCommand('blue'), withCommand('blue, green')],
    'rolled back | | blue=small',
  ],
  [
    'so does an identity that is the version of the invoked function',
    [1, 2].map((version): Partial<Shape> => ({ family: 'tenant', version, props: { identity: [`${version}`] } })),
    'rolled back | | blue=small',
  ],
  [
    'an identity may contain the name that the calls send',
    ['blue', 'green'].map((name) => ({
      names: [name],
      props: { identity: [`arn:aws:iam::123456789012:role/${name}`] },
    })),
    'deployed | CreateSecret DeleteSecret | green=small',
  ],
  [
    'a name that is only the end of a word in the old ARN replaces the thing',
    [
      { names: ['evergreen'], props: { identity: ['arn:aws:iam::123456789012:role/evergreen'] } },
      { ...GREEN, props: { identity: ['green'] } },
    ],
    'deployed | CreateSecret DeleteSecret | green=small',
  ],
])('%s', async (_name, versions, ends) => {
  expect(await tell({ versions, ends })).toBe(ends);
});

describe('a new ID of onUpdate', () => {
  test.each([
    ['9f2c41', 'b07e5d', 'UpdateSecret'],
    ['v1', 'v2', 'UpdateSecret'],
    ['9f2c41', 'c4e1767225600000d9a7b3f0c4e1d9a7', 'UpdateSecret'],
    ['9f2c41', '0f8fad5b-d9cb-469f-a165-a1767225600b', 'UpdateSecret'],
    ['20260101120000_add_sku', '20260102120000_add_price', 'UpdateSecret'],
    ['seed-2024-05-01-9f2c41', 'seed-2024-05-01-b07e5d', 'UpdateSecret'],
    ['1/1/2026, 1:00:00 AM', '1/1/2026, 2:00:00 AM', ''],
    ['2026-01-01T08-36-13-123Z', '2026-01-01T09-40-00-555Z', ''],
    ['2026-01-01 08:36', '2026-01-01 09:40', ''],
    ['seed1767225600000', 'seed1767229200000', ''],
    ['1767225600000', '1767229200000', ''],
    ['update1767225600000', 'update1767229200000', ''],
    ['run_1767225600.25', 'run_1767229200.5', ''],
    ['2026-01-01 00:00:00.000001', '2026-01-01 01:00:00.000001', ''],
    ['Thu Jan 01 2026 00:00:00 GMT+0000', 'Thu Jan 01 2026 01:00:00 GMT+0000', ''],
    ['run-20260101120000', 'run-20260101130000', ''],
    ['1767225600000000000', '1767229200000000000', ''],
    ['1767225600000', 'constant', ''],
  ])('from %s to %s sends %j', async (from, to, calls) => {
    const ends = await tell({ versions: [withId(from), withId(to)], ends: '' });

    expect(ends.split('|').map((part) => part.trim())).toEqual(['deployed', calls, 'blue=small']);
  });

  test('leaves the decision to rerunOn', async () => {
    const first = withId('9f2c41', { rerunOn: ['1'] });
    const play = async (rerunOn: string[]) => tell({ versions: [first, withId('b07e5d', { rerunOn })], ends: '' });

    expect([await play(['1']), await play(['2'])]).toEqual([
      'deployed | | blue=small',
      'deployed | UpdateSecret | blue=small',
    ]);
  });
});

describe('another number of values, with a new onDelete', () => {
  describe.each(['granted', 'unreachable'] as const)('if access to CloudFormation is %s', (access) => {
    test.each([
      [['blue'], ['prod', 'blue']],
      [['blue'], ['blue', 'prod']],
      [['prod', 'blue'], ['blue']],
    ])('from %j to %j, neither the update nor its rollback sends a call', async (from, to) => {
      const ends = await tell({ versions: [withKey(...from), withKey(...to)], access, ends: '' });

      expect(ends).toBe(`rolled back | | ${from.join('#')}=small`);
    });
  });

  test('fails for a thing that is older than its identity, too', async () => {
    const versions = [{ ...withKey('blue'), props: {} }, withKey('blue'), withKey('prod', 'blue')];

    expect(await tell({ versions, ends: '' })).toBe('rolled back | | blue=small');
  });

  test.each(['both', 'onUpdate'] as const)(
    'is left to the inference, if an ID on %s replaces the thing',
    async (idOn) => {
      const versions = [withKey('blue'), withKey('prod', 'green')].map(
        (one) => ({ ...one, id: 'name', idOn }) as const,
      );

      expect(await tell({ versions, ends: '' })).toBe('deployed | PutItem DeleteItem | prod#green=small');
    },
  );

  test('does not skip onUpdate when identity returns to its first length', async () => {
    const versions = [withKey('blue'), withKey('', 'blue'), { ...withKey('blue'), ...LARGE, option: true }];

    expect(await tell({ versions, ends: '' })).toBe('deployed | PutItem | blue=large');
  });
});

test.each([{ region: 'eu-west-1' }, { assumedRoleArn: 'arn:aws:iam::210987654321:role/Writer' }])(
  'an object in S3 is the same one with %j',
  (place) => {
    const declare = (more: object): SentCalls => {
      const call = { service: 's3', parameters: { Bucket: 'shop', Key: 'config' }, ...more };
      return {
        identity: ['config'],
        update: { ...call, action: 'PutObject' },
        delete: { ...call, action: 'DeleteObject' },
      };
    };
    const stackId = 'arn:aws:cloudformation:us-east-1:123456789012:stack/shop/1';
    const change = { before: declare({}), calls: declare(place), stackId, id: 'config' };

    expect(applyFirst(DECLARED.keepOrReplace, change)).toEqual({ rule: 'same-identity', decision: 'keep' });
  },
);

test('a thing that was created with identity is replaced without asking CloudFormation', async () => {
  const story = { versions: [DECLARE, FAILING_RENAME, { setting: 'small' }], access: 'unreachable', ends: '' } as const;

  expect(await tell(story)).toBe('deployed | CreateSecret DeleteSecret | green=small');
});

test('the rollback of a failed replacement does not create a thing that is missing', async () => {
  const ends = await tell({
    versions: [{ ...DECLARE, id: 'name', props: { onRead: { ...onRead, action: 'updateSecret' } } }, FAILING_RENAME],
    meanwhile: (account) => account.delete('blue'),
    ends: '',
  });

  expect(ends.match(/CreateSecret/g)).toHaveLength(1);
});

describe('following the advice works', () => {
  const ARN = 'arn:aws:secretsmanager:us-east-1:123456789012:secret:blue-AbCdEf';
  const byArn = (region?: string): Partial<Shape> => ({
    ...DECLARE,
    region,
    props: { onDelete: secret('deleteSecret', { SecretId: ARN }, { region }) },
  });
  const deletesOther = { ...DECLARE, props: { onDelete: secret('deleteSecret', { SecretId: 'other' }) } };

  /** Returns the reason for which the second version fails, and the things after the last one. */
  async function follow(versions: readonly Partial<Shape>[]): Promise<[string | undefined, string, string[]]> {
    const account = (Account.current = new Account());
    const stack = new SmallStack(true);
    const results = [];
    for (const version of versions) results.push(await stack.deploy({ ...BLUE, ...version }, 'AwsCall'));
    return [results[1]?.reason, String(results.at(-1)?.status), [...account.things.keys()]];
  }

  test.each<[string, Partial<Shape>[], string[]]>([
    [
      'first deploy an onDelete that names the thing',
      [deletesOther, { ...deletesOther, ...GREEN }, DECLARE, { ...DECLARE, ...GREEN }],
      ['green'],
    ],
    [
      'leave identity as it was',
      [
        { ...UPSERT, ...DECLARE, family: 'tags' },
        { ...UPSERT, ...DECLARE, family: 'tags', names: ['blue', 'green'] },
        { ...UPSERT, family: 'tags', names: ['blue', 'green'], props: { identity: ['blue'] } },
      ],
      ['blue', 'green'],
    ],
    [
      'Use two deployments',
      [withKey('blue'), withKey('prod', 'blue'), withKey('', 'blue'), withKey('prod', 'blue')],
      ['prod#blue'],
    ],
    [
      'First change only identity',
      [withKey('prod', 'blue'), withKey('blue'), withKey('prod#blue'), withKey('blue')],
      ['blue'],
    ],
    [
      'rename the thing in two steps',
      [['blue'], ['Blue'], ['red'], ['Blue']].map((names) => ({ ...DECLARE, names })),
      ['Blue'],
    ],
    [
      'deploy this edit with an onUpdate and without identity',
      [
        byArn(),
        byArn('eu-west-1'),
        { region: 'eu-west-1', props: { ...byArn('eu-west-1').props, onUpdate: { ...onRead, region: 'eu-west-1' } } },
      ],
      ['blue'],
    ],
    [
      'also change the construct ID',
      [byArn(), byArn('eu-west-1'), { ...byArn('eu-west-1'), constructId: 'Moved' }],
      ['eu-west-1/blue'],
    ],
  ])('%s', async (advice, versions, things) => {
    expect(await follow(versions)).toEqual([expect.stringContaining(advice), 'deployed', things]);
  });

  test('give the function a route to CloudFormation', async () => {
    const account = (Account.current = new Account('unreachable'));
    const stack = new SmallStack();
    for (const shape of [BLUE, { ...BLUE, ...DECLARE }]) await stack.deploy(shape, 'AwsCall');
    const renamed = { ...BLUE, ...DECLARE, ...GREEN };

    expect(await stack.deploy(renamed, 'AwsCall')).toEqual({
      status: 'rolled back',
      reason: expect.stringContaining('a route'),
    });
    account.access = 'granted';
    await stack.deploy(renamed, 'AwsCall');

    expect([...account.things.keys()]).toEqual(['green']);
  });
});
