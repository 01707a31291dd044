/** Calls without `identity`. Each rule of their planner has a story that ends worse if the rule is taken out. */
import { PhysicalResourceId, PhysicalResourceIdReference } from 'aws-cdk-lib/custom-resources';
import { Account, useFakeClients } from './services';
import { BAD_SETTING, buildCalls, type Shape } from './shapes';
import { captureResponses, SmallStack } from './stack';
import { BLUE, GREEN, LARGE, secret, tell, testRules, toGate, UPDATES, UPSERT, type Story } from './stories';
import { listTables } from './tables';
import { INFERRED } from '../../../../lambda/aws-call/inference/planner';
import { FAIL_OR_FORGIVE } from '../../../../lambda/aws-call/update/forgiveness';
import type { AwsChangeCall } from '../../../../src';

useFakeClients();
captureResponses();

const TABLES = [FAIL_OR_FORGIVE, ...listTables(INFERRED)];

function inRegion(region: string): Partial<Shape> {
  const { onCreate, onDelete } = buildCalls(BLUE);
  return { props: { onCreate: onCreate && { ...onCreate, region }, onDelete: onDelete && { ...onDelete, region } } };
}

/** Only the creation names the Region, so `onDelete` is the same for the old and the new thing. */
function movedAlone(name: 'onCreate' | 'onUpdate', region: string, shape: Partial<Shape> = {}): Partial<Shape> {
  const { onCreate } = buildCalls({ ...BLUE, ...shape });
  return { ...shape, props: { onCreate: undefined, [name]: onCreate && { ...onCreate, region } } };
}

/** IAM has the same things in every Region. */
const POLICY = { family: 'policy' } as const;

/** The service has chosen the name, and the calls have only its ID. */
const generated = (Description: string): Partial<Shape> => ({
  props: {
    onCreate: undefined,
    onUpdate: secret('createSecret', { Description }, { physicalResourceId: PhysicalResourceId.fromResponse('Name') }),
    onDelete: secret('deleteSecret', { SecretId: new PhysicalResourceIdReference() }),
  },
});

const STORIES: Record<string, Story> = {
  'nothing-to-compare': {
    versions: [inRegion('sa-east-1'), { props: { ...inRegion('sa-east-1').props, onCreate: undefined } }],
    ends: 'deployed | | sa-east-1/blue=small',
    endsWithout: 'rolled back | | sa-east-1/blue=small',
  },
  'overwritten-in-place': {
    versions: [
      movedAlone('onUpdate', 'sa-east-1', POLICY),
      movedAlone('onUpdate', 'eu-west-1', { ...POLICY, ...LARGE }),
    ],
    ends: 'deployed | PutRolePolicy | blue=large',
    endsWithout: 'rolled back | | blue=small',
  },
  'unsafe-replacement': {
    versions: [movedAlone('onCreate', 'sa-east-1'), movedAlone('onCreate', 'eu-west-1')],
    ends: 'rolled back | | sa-east-1/blue=small',
    endsWithout: 'deployed | CreateSecret | eu-west-1/blue=small sa-east-1/blue=small',
  },
  moved: {
    versions: [inRegion('sa-east-1'), inRegion('eu-west-1')],
    ends: 'deployed | CreateSecret DeleteSecret | eu-west-1/blue=small',
    endsWithout: 'deployed | | sa-east-1/blue=small',
  },
  'update-renames': {
    versions: [{ ...UPDATES, family: 'user', id: 'name' }, GREEN],
    ends: 'deployed | UpdateUser | green=small',
    endsWithout: 'deployed | CreateUser DeleteUser | green=small',
  },
  renamed: {
    versions: [{ id: 'name' }, GREEN],
    ends: 'deployed | CreateSecret DeleteSecret | green=small',
    endsWithout: 'rolled back | | blue=small',
  },
  'runs-again': {
    versions: [toMember('blue'), toMember('green')],
    ends: 'deployed | AddUserToGroup |',
    endsWithout: 'rolled back | |',
  },
  'may-need-to-run-again': {
    versions: [{ family: 'item', id: 'prefixed name', deletesBy: undefined }, GREEN],
    ends: 'rolled back | | blue=small',
    endsWithout: 'deployed | | blue=small',
  },
  'id-is-a-name': {
    versions: [{ id: 'name', listed: 'Name' }, { listed: undefined }, GREEN],
    access: 'denied',
    ends: 'deployed | CreateSecret DeleteSecret | green=small',
    endsWithout: 'deployed | | blue=small',
  },
  deployment: {
    versions: [inRegion('sa-east-1'), inRegion('eu-west-1')],
    ends: 'deployed | CreateSecret DeleteSecret | eu-west-1/blue=small',
    endsWithout: 'deployed | | sa-east-1/blue=small',
  },
  'rename-without-update': {
    versions: [{ family: 'policy', id: 'name' }, { props: toOtherRole() }],
    ends: 'rolled back | | blue=small',
    endsWithout: 'deployed | | blue=small',
  },
  'delete-may-miss': {
    versions: [{ family: 'tenant' }, GREEN],
    ends: 'rolled back | | blue=small',
    endsWithout: 'deployed | | blue=small',
  },
  'invalid-call': {
    versions: [
      {},
      { props: { onUpdate: secret('updateSecret', { SecretId: 'blue', Description: 'large' }) }, hasTypo: true },
    ],
    ends: 'rolled back | | blue=small',
    endsWithout: 'deployed | UpdateSecret | blue=large',
  },
  'secrets-unavailable': {
    versions: [{ outputPaths: ['VersionId'], props: { secretOutputs: ['VersionId'] } }, { option: true }],
    ends: 'rolled back | | blue=small | VersionId=undefined',
    endsWithout: 'deployed | | blue=small | VersionId=undefined',
  },
  lookup: {
    versions: [
      { outputPaths: ['Name'], props: { onCreate: secret('describeSecret', { SecretId: 'host' }) } },
      { option: true },
    ],
    ends: 'deployed | DescribeSecret | | Name=host',
    endsWithout: 'deployed | | | Name=undefined',
  },
  'id-has-old-thing': {
    versions: [{ id: 'returned name' }, GREEN],
    access: 'unreachable',
    ends: 'rolled back | | blue=small',
    endsWithout: 'deployed | | blue=small',
  },
  'undoes-replacement': {
    versions: [
      { calls: 'onUpdate', id: 'name' },
      { ...GREEN, setting: BAD_SETTING },
    ],
    ends: 'rolled back | CreateSecret | blue=small',
    endsWithout: 'stuck | CreateSecret CreateSecret | blue=small',
  },
  'added-update': {
    versions: [{ family: 'item' }, LARGE, UPSERT],
    ends: 'deployed | PutItem | blue=large',
    endsWithout: 'deployed | | blue=small',
  },
  'new-request': {
    versions: [UPDATES, LARGE],
    ends: 'deployed | UpdateSecret | blue=large',
    endsWithout: 'deployed | | blue=small',
  },
  rerun: {
    versions: [UPDATES, { props: { rerunOn: ['2'] } }],
    meanwhile: (account) => account.update('blue', 'drifted'),
    ends: 'deployed | UpdateSecret | blue=small',
    endsWithout: 'deployed | | blue=drifted',
  },
  'new-id': {
    versions: [{ ...UPDATES, id: 'ISO time' }, { hour: 1 }],
    meanwhile: (account) => account.update('blue', 'drifted'),
    ends: 'deployed | UpdateSecret | blue=small',
    endsWithout: 'deployed | | blue=drifted',
  },
  'new-check': {
    versions: [toGate('blue'), toGate('green')],
    ends: 'rolled back | DescribeSecret |',
    endsWithout: 'deployed | |',
  },
  'new-output': {
    versions: [UPDATES, { outputPaths: ['Name'] }],
    ends: 'deployed | UpdateSecret | blue=small | Name=blue',
    endsWithout: 'deployed | | blue=small | Name=OUTPUT:UNCHANGED:',
  },
  'undoes-rejected-call': {
    versions: [withFaultyUpdate('1'), withFaultyUpdate('2')],
    isWarm: true,
    ends: 'rolled back | UpdateSecret UpdateSecret | blue=small',
    endsWithout: 'stuck | UpdateSecret UpdateSecret | blue=small',
  },
  'missing-in-rollback': {
    versions: [UPDATES, LARGE],
    meanwhile: (account) => account.delete('blue'),
    ends: 'rolled back | UpdateSecret UpdateSecret |',
    endsWithout: 'stuck | UpdateSecret UpdateSecret |',
  },
  'gate-in-rollback': {
    versions: [{ ...UPDATES, deletesBy: undefined }, { props: { rerunOn: ['2'] } }],
    meanwhile: (account) => (account.fault = 'outage'),
    ends: 'rolled back | UpdateSecret UpdateSecret | blue=small',
    endsWithout: 'stuck | UpdateSecret UpdateSecret | blue=small',
  },
  'lookup-in-rollback': {
    versions: [toLookup('blue'), toLookup('green')],
    meanwhile: (account) => (account.fault = 'outage'),
    ends: 'rolled back | DescribeSecret DescribeSecret |',
    endsWithout: 'stuck | DescribeSecret DescribeSecret |',
  },
  'part-in-rollback': {
    versions: [toList('1'), toList('2')],
    meanwhile: (account) => account.create('green', ''),
    ends: 'rolled back | ListSecrets ListSecrets | green= | SecretList.*.Description=undefined',
    endsWithout: 'stuck | ListSecrets ListSecrets | green= | SecretList.*.Description=undefined',
  },
  'unsafe-delete': {
    versions: [toTags(['green', 'red']), toTags(['blue', 'red'])],
    ends: 'deployed | TagResource | blue=small green=small red=small',
    endsWithout: 'deployed | TagResource UntagResource | blue=small',
  },
  'outdated-id': {
    versions: [{ ...UPSERT, family: 'policy', id: 'hash' }, LARGE, { ...GREEN, setting: BAD_SETTING }],
    meanwhile: (account) => account.create('green', 'theirs'),
    ends: 'rolled back | PutRolePolicy PutRolePolicy | blue=large green=theirs',
    endsWithout: 'rolled back | PutRolePolicy PutRolePolicy DeleteRolePolicy | blue=large',
  },
  'deletes-by-id': {
    versions: [generated('small'), generated('large')],
    ends: 'deployed | CreateSecret DeleteSecret | 1001=large',
    endsWithout: 'deployed | CreateSecret | 1000=small 1001=large',
  },
  'deletes-by-name': {
    versions: [{ ...UPSERT, family: 'policy', id: 'hash of the name' }, GREEN],
    ends: 'deployed | PutRolePolicy DeleteRolePolicy | green=small',
    endsWithout: 'deployed | PutRolePolicy | blue=small green=small',
  },
  'id-spells-the-change': {
    versions: [{ ...UPSERT, family: 'tenant', id: 'prefixed name' }, GREEN],
    ends: 'deployed | Invoke Invoke | green=small',
    endsWithout: 'deployed | Invoke | blue=small green=small',
  },
};

function toLookup(SecretId: string): Partial<Shape> {
  return { props: { onCreate: undefined, onDelete: undefined, onRead: secret('describeSecret', { SecretId }) } };
}

/** It has `onDelete`, so it is no gate. */
function toList(run: string): Partial<Shape> {
  const props = { onCreate: undefined, onUpdate: secret('listSecrets', {}), rerunOn: [run] };
  return { outputPaths: ['SecretList.*.Description'], props };
}

/** The second call for a user, which needs no `onDelete`, because it goes away with the user. */
function toMember(UserName: string): Partial<Shape> {
  const physicalResourceId = PhysicalResourceId.of(`${UserName}-membership`);
  const parameters = { GroupName: 'admins', UserName };
  const onCreate = { service: 'IAM', action: 'addUserToGroup', parameters, physicalResourceId };
  return { props: { onCreate, onDelete: undefined } };
}

/** The number of days is in the ID, in the description and in an option of `onDelete`. */
function withRecoveryWindow(days: number): Partial<Shape> {
  const [Description, physicalResourceId] = [`${days} days`, PhysicalResourceId.of(`blue-${days}`)];
  return {
    props: {
      onCreate: secret('createSecret', { Name: 'blue', Description }, { physicalResourceId }),
      onUpdate: secret('updateSecret', { SecretId: 'blue', Description }, { physicalResourceId }),
      onDelete: secret('deleteSecret', { SecretId: 'blue', RecoveryWindowInDays: days }),
    },
  };
}

/** A function that is invoked once, although its ID changes. */
function toSeed(id: string, parameters: object, more: object = {}): Partial<Shape> {
  const Payload = { step: 'ensure', tenant: 'blue', plan: 'small', ...more };
  const call = { service: 'Lambda', action: 'invoke', parameters: { FunctionName: 'seed', Payload, ...parameters } };
  return { props: { onCreate: { ...call, physicalResourceId: PhysicalResourceId.of(id) }, onDelete: undefined } };
}

function withFaultyUpdate(KmsKeyId: string): Partial<Shape> {
  return { props: { onUpdate: secret('updateSecret', { SecretId: 'blue', Description: BAD_SETTING, KmsKeyId }) } };
}

/** The ID is the first of the keys. */
function toTags(names: string[]): Partial<Shape> {
  const shape: Shape = { ...BLUE, family: 'tags', calls: 'onUpdate', names };
  const { onUpdate } = buildCalls(shape);
  const physicalResourceId = PhysicalResourceId.of(String(names[0]));
  return { ...shape, props: { onUpdate: onUpdate && { ...onUpdate, physicalResourceId } } };
}

/** The policy keeps its name, which is also the ID. */
function toOtherRole(): Shape['props'] {
  const { onCreate, onDelete } = buildCalls({ ...BLUE, family: 'policy', id: 'name' });
  const move = (call?: AwsChangeCall) => call && { ...call, parameters: { ...call.parameters, RoleName: 'other' } };
  return { onCreate: move(onCreate), onDelete: move(onDelete) };
}

testRules(TABLES, STORIES);

test.each<[string, Partial<Shape>[], string]>([
  [
    'a setting in the ID of onCreate and in the payload of onDelete is updated in place',
    [{ family: 'tenant', calls: 'upsert', id: 'name and setting', settingOnDelete: 'small' }, LARGE],
    'deployed | Invoke | blue=large',
  ],
  [
    'a setting beside the name in the ID of onUpdate deletes nothing',
    [{ ...UPSERT, family: 'tenant', id: 'name and setting', settingOnDelete: 'small' }, LARGE],
    'deployed | Invoke | blue=large',
  ],
  [
    'a number that is the ID of onUpdate deletes nothing',
    [{ ...UPSERT, family: 'tenant', id: 'setting', setting: '10', settingOnDelete: '10' }, { setting: '20' }],
    'deployed | Invoke | blue=20',
  ],
  [
    'a new version of the invoked function calls nothing',
    [{ family: 'tenant' }, { version: 2 }],
    'deployed | | blue=small',
  ],
  [
    'a new setting calls nothing if onDelete still sends the ID',
    [{ family: 'tenant', id: 'name', settingOnDelete: 'small' }, LARGE],
    'deployed | | blue=small',
  ],
  [
    'a hash as the ID runs onUpdate, and never the seed again',
    [{ ...UPDATES, family: 'item', id: 'hash', idOn: 'both', deletesBy: undefined }, LARGE],
    'deployed | UpdateItem | blue=large',
  ],
  [
    'without onDelete, the resource takes every new ID of onUpdate',
    [{ ...UPSERT, family: 'tenant', id: 'setting', deletesBy: undefined }, { setting: '20' }],
    'deployed | Invoke | blue=20 | ID 20',
  ],
  [
    'a name in the ID creates another thing, also without onDelete',
    [{ id: 'prefixed name', deletesBy: undefined }, GREEN],
    'deployed | CreateSecret | blue=small green=small',
  ],
  [
    "a name that becomes the thing's ARN replaces nothing",
    [{ family: 'item', id: 'name' }, { names: ['arn:aws:iam::123456789012:user/blue'] }],
    'rolled back | | blue=small',
  ],
])('%s', async (_name, versions, ends) => {
  expect(await tell({ versions, ends })).toBe(ends);
});

test.each<[string, Partial<Shape>[], string]>([
  [
    'a new CIDR as the ID of onUpdate replaces the rule',
    [{ ...UPSERT, family: 'rule', id: 'name' }, GREEN],
    'deployed | AuthorizeSecurityGroupIngress RevokeSecurityGroupIngress | 10.0.1.0/24=small',
  ],
  [
    'a record is replaced if its ID has the part of the name that changes',
    [{ ...UPSERT, family: 'record', id: 'part of the name' }, GREEN],
    'deployed | ChangeResourceRecordSets ChangeResourceRecordSets | green.example.com=small',
  ],
  [
    'so is a thing with a path as its name',
    [{ family: 'path', id: 'part of the name' }, GREEN],
    'deployed | CreateSecret DeleteSecret | /app/green=small',
  ],
  [
    'also if it has an onUpdate without an ID',
    [{ ...UPDATES, family: 'path', id: 'part of the name' }, GREEN],
    'deployed | CreateSecret DeleteSecret | /app/green=small',
  ],
  [
    'a new value of a record keeps its ID, so that a rollback does not delete it',
    [{ ...UPSERT, family: 'record', id: 'hash' }, LARGE],
    'deployed | ChangeResourceRecordSets | blue.example.com=large',
  ],
  [
    'so does a new value of a tag whose removal repeats it',
    [{ ...UPSERT, family: 'label', id: 'hash' }, LARGE],
    'deployed | CreateTags | blue=large',
  ],
  [
    'a number in the ID and in an option of onDelete deletes nothing',
    [7, 30].map(withRecoveryWindow),
    'deployed | UpdateSecret | blue=30 days',
  ],
  [
    'a time in the ID and in the payload of a seed calls nothing',
    ['1700000000000', '1700000060000'].map((time) => toSeed(time, {}, { time })),
    'deployed | | blue=small',
  ],
  [
    "neither does the version of a seed's function",
    ['1', '2'].map((Qualifier) => toSeed(`seed-${Qualifier}`, { Qualifier })),
    'deployed | | blue=small',
  ],
  [
    'a setting in the ID of a seed does not overwrite its data',
    [{ family: 'item', id: 'name and setting', deletesBy: undefined }, LARGE],
    'rolled back | | blue=small',
  ],
])('%s', async (_name, versions, ends) => {
  expect(await tell({ versions, ends })).toBe(ends);
});

describe('following the advice works', () => {
  const withMap = (tenant: string, plan: string): Partial<Shape> => {
    const invoke = (step: string): AwsChangeCall => ({
      service: 'Lambda',
      action: 'invoke',
      parameters: { FunctionName: 'tenants', Payload: { step, tenant, plan } },
    });
    const onUpdate = { ...invoke('ensure'), physicalResourceId: PhysicalResourceId.of(tenant) };
    return { props: { onCreate: undefined, onUpdate, onDelete: invoke('drop') } };
  };
  const secrets = { outputPaths: ['Name'], props: { secretOutputs: ['Name'] } };
  const onRead = secret('describeSecret', { SecretId: 'blue' });

  test.each<[string, Partial<Shape>[], RegExp]>([
    [
      'the name as the ID of a payload: a new setting',
      [withMap('blue', 'small'), withMap('blue', 'large')],
      /^deployed . Invoke . blue=large$/,
    ],
    [
      'the name as the ID of a payload: a new name',
      [withMap('blue', 'small'), withMap('green', 'small')],
      /^deployed . Invoke Invoke . green=small$/,
    ],
    [
      'onRead for secret outputs',
      [secrets, { option: true }, { props: { ...secrets.props, onRead } }],
      /^deployed . DescribeSecret . blue=small/,
    ],
    [
      'a replacement for secret outputs',
      [{ ...secrets, isDeclared: true }, { option: true }, GREEN],
      /^deployed . CreateSecret DeleteSecret . green=small . Name=green$/,
    ],
    [
      'identity for a call that may have to run again',
      [{ family: 'item', id: 'name', deletesBy: undefined }, GREEN, { names: ['blue'], isDeclared: true }, GREEN],
      /^deployed . PutItem . blue=small green=small$/,
    ],
  ])('%s', async (_name, versions, ends) => {
    expect(await tell({ versions, ends: '' })).toMatch(ends);
  });

  test('ignoreErrorCodesMatching before a migration that is rolled back', async () => {
    const account = (Account.current = new Account());
    const stack = new SmallStack();
    const once: Shape = { ...BLUE, calls: 'onUpdate' };
    const { onUpdate } = buildCalls(once);
    const advised = { ...once, props: { onUpdate: onUpdate && { ...onUpdate, ignoreErrorCodesMatching: 'Exists' } } };
    await stack.deploy(once, 'AwsCustomResource');
    await stack.deploy(advised, 'AwsCustomResource');

    expect(await stack.deploy(advised, 'migrated AwsCall', true)).toEqual({ status: 'rolled back' });
    expect([...account.things.keys()]).toEqual(['blue']);
  });
});

test('a rollback that has a change to undo fails if its call is rejected', async () => {
  Account.current = new Account();
  const stack = new SmallStack();
  await stack.deploy({ ...BLUE, ...withFaultyUpdate('1') }, 'AwsCall');

  expect(await stack.deploy({ ...BLUE, ...UPDATES, ...LARGE }, 'AwsCall', true)).toMatchObject({ status: 'stuck' });
});

describe.each(['granted', 'denied', 'unreachable'] as const)('if CloudFormation is %s', (access) => {
  test.each<[string, Partial<Shape>[]]>([
    ['a rename without identity', [{}, GREEN]],
    ['a change in a payload', [{ family: 'tenant' }, GREEN]],
    [
      'a replacement that could delete both things',
      [movedAlone('onCreate', 'sa-east-1'), movedAlone('onCreate', 'eu-west-1')],
    ],
    ['an invalid call', [{}, { hasTypo: true }]],
    ['an invalid call in a move', [inRegion('sa-east-1'), { ...inRegion('eu-west-1'), hasTypo: true }]],
    ['lost secret outputs', [{ outputPaths: ['Name'], props: { secretOutputs: ['Name'] } }, { option: true }]],
  ])('%s calls nothing, and leaves no stack stuck', async (_name, versions) => {
    const expected = access === 'granted' ? /^rolled back \| \|/ : /^(?:rolled back|deployed) \| \|/;

    expect(await tell({ versions, access, ends: '' })).toMatch(expected);
  });
});

describe('without CloudFormation, an ARN as the ID tells a deployment from its rollback', () => {
  const withArn = (Name: string, more: Partial<Shape> = {}, region?: string): Shape => {
    const physicalResourceId = PhysicalResourceId.fromResponse('ARN');
    const onCreate = secret('createSecret', { Name, Description: 'small' }, { physicalResourceId, region });
    const SecretId = more.deletesBy === 'id' ? new PhysicalResourceIdReference() : Name;
    return { ...BLUE, ...more, props: { onCreate, onDelete: secret('deleteSecret', { SecretId }, { region }) } };
  };
  const byId = { deletesBy: 'id' } as const;

  test.each<[string, Shape[], string]>([
    ['a move', [withArn('blue'), withArn('blue', {}, 'eu-west-1')], 'eu-west-1/blue'],
    [
      'a move of a thing that is deleted by its ID',
      [withArn('blue', byId), withArn('blue', byId, 'eu-west-1')],
      'eu-west-1/blue',
    ],
  ])('%s fails and rolls back, and works once the function has access', async (_name, shapes, created) => {
    const account = (Account.current = new Account('unreachable'));
    const stack = new SmallStack(true);
    const results = [];
    for (const shape of shapes) results.push(await stack.deploy(shape, 'AwsCall'));

    expect(results.at(-1)).toEqual({ status: 'rolled back', reason: expect.stringContaining('cannot ask') });
    expect(account.calls).toEqual(['CreateSecret']);

    account.access = 'granted';
    expect(await stack.deploy(shapes.at(-1) ?? BLUE, 'AwsCall')).toEqual({ status: 'deployed' });
    expect([...account.things.keys()]).toEqual([created]);
  });
});

test('a rename whose response fails expect deletes the new thing', async () => {
  const expecting = (name: string): Partial<Shape> => {
    const { onCreate } = buildCalls({ ...BLUE, id: 'name', names: [name] });
    const props = { onCreate: onCreate && { ...onCreate, expect: [{ path: 'Name', values: ['blue'] }] } };
    return { id: 'name', names: [name], props: { ...props, deleteUnknown: true } };
  };

  expect(await tell({ versions: [expecting('blue'), expecting('green')], ends: '' })).toBe(
    'rolled back | CreateSecret DeleteSecret | blue=small',
  );
});

test('a new name that only onUpdate gets warns of the old thing, and the advice replaces it', async () => {
  const policy = { ...UPSERT, family: 'policy' } as const;
  const logged: unknown[] = [];
  Object.assign(process.stdout, { write: (line: unknown) => logged.push(line) > 0 });
  const advice = 'the values that name its thing in identity';

  await tell({ versions: [policy, LARGE], ends: '' });
  expect(logged.join()).not.toContain(advice);
  const ends = await tell({ versions: [policy, GREEN, { names: ['blue'] }, { isDeclared: true }, GREEN], ends: '' });

  expect(logged.join()).toContain(advice);
  expect(ends).toBe('deployed | PutRolePolicy DeleteRolePolicy | green=small');
});
