/** Which Updates replace a thing, judged by the things that exist afterwards. */
import { App, CfnResource, Stack, Token } from 'aws-cdk-lib';
import {
  AwsCustomResource,
  AwsCustomResourcePolicy,
  PhysicalResourceId,
  PhysicalResourceIdReference,
} from 'aws-cdk-lib/custom-resources';
import { useSimulatedAws } from './support';
import { createHandler } from '../../../lambda/router/handler';
import { LocalResource, succeeded, type LocalResourceResult } from '../../../local';
import { AwsCall, type AwsCallProps, type AwsChangeCall } from '../../../src';
import { resolveResource } from '../../../src/private/template-graph';
import { restoreProperties } from '../../../src/wire/property-types';

const aws = useSimulatedAws();

/** The secrets that exist, as `<account or OWN>/<region>/<name>`. */
const things = new Set<string>();
let stackStatus = '';
let versions = 0;

beforeEach(() => {
  things.clear();
  aws.respond = ({ action, parameters: { Name, SecretId, RoleArn }, accessKeyId, region }) => {
    const key = `${accessKeyId}/${region}/${Name ?? SecretId}`;
    if (action === 'DescribeStacks') return { Stacks: { member: { StackStatus: stackStatus } } };
    if (action === 'GetTemplate') return { TemplateBody: '{}' };
    if (action === 'AssumeRole') return { Credentials: { AccessKeyId: RoleArn.split(':')[4], SecretAccessKey: 's' } };
    if (action === 'CreateSecret' && things.has(key)) return { error: 'ResourceExistsException' };
    if (action === 'DescribeSecret' && !things.has(key)) return { error: 'ResourceNotFoundException' };
    if (action === 'DeleteSecret') things.delete(key);
    else things.add(key);
    return { Name: Name ?? SecretId, VersionId: `v${(versions += 1)}` };
  };
});

const call = (action: string, parameters: object, more: Partial<AwsChangeCall> = {}): AwsChangeCall => ({
  service: 'SecretsManager',
  action,
  parameters,
  ...more,
});

/** The properties of the construct's resource. */
function render(declare: AwsCallProps | ((stack: Stack) => void)): object {
  const stack = new Stack(new App(), 'Stack');
  if (typeof declare === 'function') declare(stack);
  else new AwsCall(stack, 'Call', { resources: ['*'], ...declare });
  const resource = stack.node.findChild('Call').node.defaultChild?.node.defaultChild as CfnResource;
  const { Properties = {} } = resolveResource(resource);
  return restoreProperties(Properties);
}

/**
 * Every request has another execution environment, so that no hint in its temporary folder helps. The stack
 * rolls back after a request has failed.
 */
async function deployed(first: Parameters<typeof render>[0]) {
  const handler = createHandler({ now: Date.now, sleep: async () => {} });
  let requests = 0;
  const resource = new LocalResource(async (event: any, context: unknown) => {
    stackStatus = (requests += 1) === 1 ? 'UPDATE_IN_PROGRESS' : 'UPDATE_ROLLBACK_IN_PROGRESS';
    const Nonce = String(Math.random());
    return handler({ ...event, OldResourceProperties: { ...event.OldResourceProperties, Nonce } }, context);
  });
  succeeded(await resource.create(render(first)));
  return async (next: AwsCallProps) => {
    requests = aws.calls.length = 0;
    const { status, rollback, reason, physicalResourceId } = await resource.update(render(next));
    const changes = aws.actions.filter((action) => !/^(?:Describe|Assume|GetTemplate)/.test(action));
    return {
      status: rollback ? `rollback ${rollback.status}` : status,
      things: [...things],
      changes,
      reason,
      physicalResourceId,
    };
  };
}

const own = (name: string) => `OWN/eu-west-1/${name}`;

describe.each<[string, (Name: string) => AwsCallProps]>([
  [
    'a default ID',
    (Name) => ({ onCreate: call('createSecret', { Name }), onDelete: call('deleteSecret', { SecretId: Name }) }),
  ],
  [
    'a default ID and onRead',
    (Name) => ({
      onCreate: call('createSecret', { Name }),
      onDelete: call('deleteSecret', { SecretId: Name }),
      onRead: call('describeSecret', { SecretId: Name }),
    }),
  ],
  [
    'only onUpdate',
    (Name) => ({ onUpdate: call('createSecret', { Name }), onDelete: call('deleteSecret', { SecretId: Name }) }),
  ],
  [
    'a fixed ID that never changes',
    (Name) => ({
      onCreate: call('createSecret', { Name }, { physicalResourceId: PhysicalResourceId.of('secret') }),
      onDelete: call('deleteSecret', { SecretId: Name }),
    }),
  ],
  [
    'an ID from the response',
    (Name) => ({
      onCreate: call('createSecret', { Name }, { physicalResourceId: PhysicalResourceId.fromResponse('Name') }),
      onDelete: call('deleteSecret', { SecretId: new PhysicalResourceIdReference() }),
    }),
  ],
])('with %s', (_name, calls) => {
  const named = (name: string): AwsCallProps => ({ ...calls(name), identity: [name] });

  async function expectReplacements(update: Awaited<ReturnType<typeof deployed>>): Promise<void> {
    things.add(own('theirs'));
    expect(await update(named('theirs'))).toMatchObject({
      status: 'rollback SUCCESS',
      things: [own('one'), own('theirs')],
      changes: ['CreateSecret'],
    });
    for (const name of ['two', 'one', 'three']) {
      expect(await update(named(name))).toMatchObject({
        status: 'SUCCESS',
        things: [own('theirs'), own(name)],
        changes: ['CreateSecret', 'DeleteSecret'],
      });
    }
  }

  test('a new identity creates a thing, and never adopts that of another owner', async () => {
    await expectReplacements(await deployed(named('one')));
  });

  test('adding or removing identity calls nothing, and replacements work afterwards', async () => {
    const update = await deployed(calls('one'));
    for (const next of [named('one'), calls('one'), named('one')]) {
      expect(await update(next)).toMatchObject({ status: 'SUCCESS', changes: [] });
    }
    await expectReplacements(update);
  });
});

describe('a thing in another place', () => {
  const at = (place: Partial<AwsChangeCall>, Name = 'db', id = PhysicalResourceId.of(Name)): AwsCallProps => ({
    onCreate: call('createSecret', { Name }, { ...place, physicalResourceId: id }),
    onDelete: call('deleteSecret', { SecretId: new PhysicalResourceIdReference() }, place),
  });
  const role = (account: string, name = 'deploy') => ({ assumedRoleArn: `arn:aws:iam::${account}:role/${name}` });

  test.each([PhysicalResourceId.of('db'), PhysicalResourceId.fromResponse('Name')])(
    'replaces the old one (%#)',
    async (id) => {
      const update = await deployed(at({}, 'db', id));
      things.add('OWN/sa-east-1/db');

      expect(await update(at({ region: 'sa-east-1' }, 'db', id))).toMatchObject({
        status: 'rollback SUCCESS',
        changes: ['CreateSecret'],
      });
      things.delete('OWN/sa-east-1/db');
      expect((await update(at({ region: 'sa-east-1' }, 'db', id))).things).toEqual(['OWN/sa-east-1/db']);
      expect((await update(at(role('222222222222'), 'db', id))).things).toEqual(['222222222222/eu-west-1/db']);
      expect((await update(at({}, 'db', id))).things).toEqual([own('db')]);
    },
  );

  describe.each([{ region: 'sa-east-1' }, role('222222222222')])('whose other calls lack %j', (place) => {
    test.each([{ identity: ['db'] }, {}])('stays when they repeat it, and is later deleted there: %j', async (more) => {
      const define = (repeated: Partial<AwsChangeCall>, Name = 'db'): AwsCallProps => ({
        ...('identity' in more && { identity: [Name] }),
        onCreate: call('createSecret', { Name }, { ...place, physicalResourceId: PhysicalResourceId.of(Name) }),
        onDelete: call('deleteSecret', { SecretId: Name }, repeated),
      });
      const update = await deployed(define({}));
      const [thing = ''] = things;
      things.add(own('db'));

      expect(await update(define(place))).toMatchObject({ status: 'SUCCESS', changes: [] });
      expect((await update(define(place, 'next'))).things).toEqual([own('db'), thing.replace(/db$/, 'next')]);
    });
  });

  test.each([{ region: 'sa-east-1' }, role('222222222222')])(
    'stays when onDelete drops the %j that onCreate lacks, and is later deleted where it is',
    async (place) => {
      const define = (more: Partial<AwsChangeCall>, Name = 'db'): AwsCallProps => ({
        identity: [Name],
        onCreate: call('createSecret', { Name }),
        onDelete: call('deleteSecret', { SecretId: Name }, more),
      });
      const update = await deployed(define(place));

      expect(await update(define({}))).toMatchObject({ status: 'SUCCESS', changes: [] });
      expect((await update(define({}, 'next'))).things).toEqual([own('next')]);
    },
  );

  test.each([{ region: 'sa-east-1' }, role('222222222222')])(
    'stays when onUpdate drops the %j that onCreate lacks',
    async (place) => {
      const define = (more: Partial<AwsChangeCall>): AwsCallProps => ({
        identity: ['db'],
        onCreate: call('createSecret', { Name: 'db' }),
        onUpdate: call('updateSecret', { SecretId: 'db' }, more),
        onDelete: call('deleteSecret', { SecretId: 'db' }),
      });
      const update = await deployed(define(place));

      const { status, changes, things: left } = await update(define({}));

      expect([status, left]).toEqual(['SUCCESS', [own('db')]]);
      expect(String(changes)).not.toMatch(/create|delete/i);
    },
  );

  test('is the same thing for another role of the account', async () => {
    const update = await deployed(at(role('222222222222')));
    expect(await update(at(role('222222222222', 'other')))).toMatchObject({ status: 'SUCCESS', changes: [] });
  });

  test.each([
    ['an ARN', 'arn:aws:secretsmanager:eu-west-1:333333333333:secret:db'],
    ['an ARN without an account', 'arn:aws:route53:::hostedzone/Z1'],
    ['a URL', 'https://shop.example/db'],
    ['an account ID', '333333333333'],
    ['a short ID of EC2', 'subnet-0123abcd'],
    ['a long ID of EC2', 'subnet-0123456789abcdef0'],
  ])('may be the same thing if %s names it, so it is not replaced', async (_kind, name) => {
    const update = await deployed(at({}, name));

    expect(await update(at(role('222222222222'), name))).toMatchObject({
      status: 'rollback SUCCESS',
      changes: [],
      reason: expect.stringContaining(
        'Cannot replace the thing, because onDelete for the old one may also delete the new one',
      ),
    });
  });

  test.each([{ region: 'sa-east-1' }, role('222222222222')])(
    'is the same object in S3 with %j, because the name of its bucket is global',
    async (place) => {
      const parameters = { Bucket: 'shop', Key: 'config' };
      const object = (more: Partial<AwsChangeCall>): AwsCallProps => ({
        onUpdate: { service: 'S3', action: 'putObject', parameters: { ...parameters, Body: 'a' }, ...more },
        onDelete: { service: 'S3', action: 'deleteObject', parameters, ...more },
      });
      const update = await deployed(object({}));

      expect(await update(object(place))).toMatchObject({
        status: 'SUCCESS',
        changes: [expect.stringMatching(/^PUT /)],
      });
    },
  );

  test('is the same thing in a global service', async () => {
    const alias = (region: string): AwsCallProps => ({
      onUpdate: { service: 'IAM', action: 'createAccountAlias', parameters: { AccountAlias: 'acme' }, region },
      onDelete: { service: 'IAM', action: 'deleteAccountAlias', parameters: { AccountAlias: 'acme' }, region },
    });
    const update = await deployed(alias('us-west-2'));
    expect((await update(alias('eu-west-1'))).changes).toEqual(['CreateAccountAlias']);
  });
});

describe('an unchanged onDelete would delete the new thing, so there is no replacement', () => {
  const onDelete = call('deleteSecret', { SecretId: 'db' });
  const put = (SecretString: string, physicalResourceId?: PhysicalResourceId) =>
    call('putSecretValue', { SecretId: 'db', SecretString }, { physicalResourceId });

  test.each<[string, (value: string) => AwsCallProps]>([
    ['a new fixed ID', (value) => ({ onUpdate: put('same', PhysicalResourceId.of(value)), onDelete })],
    [
      'a new fixed ID of onUpdate alone',
      (value) => ({ onCreate: put('same'), onUpdate: put('same', PhysicalResourceId.of(value)), onDelete }),
    ],
    [
      'a new ID from the response',
      (value) => ({ onUpdate: put(value, PhysicalResourceId.fromResponse('VersionId')), onDelete }),
    ],
  ])('for %s', async (_name, props) => {
    const update = await deployed(props('a'));
    expect(await update(props('b'))).toMatchObject({
      status: 'SUCCESS',
      things: [own('db')],
      changes: ['PutSecretValue'],
    });
  });
});

test.each([
  ['edited', call('deleteSecret', { SecretId: 'db', RecoveryWindowInDays: 7 })],
  ['removed', undefined],
])('an onDelete that is %s together with a new ID does not delete the live thing', async (_name, onDelete) => {
  const put = (id: string) =>
    call('putSecretValue', { SecretId: 'db', SecretString: id }, { physicalResourceId: PhysicalResourceId.of(id) });
  const update = await deployed({ onUpdate: put('a'), onDelete: call('deleteSecret', { SecretId: 'db' }) });

  expect(await update({ onUpdate: put('b'), onDelete })).toMatchObject({
    status: 'SUCCESS',
    things: [own('db')],
    changes: ['PutSecretValue'],
  });
});

test('a rename without onUpdate or identity fails, because onDelete would then hit the thing of another owner', async () => {
  const named = (Name: string) => ({
    onCreate: call('createSecret', { Name }),
    onDelete: call('deleteSecret', { SecretId: Name }),
  });
  const update = await deployed(named('one'));

  expect(await update(named('theirs'))).toMatchObject({
    status: 'rollback SUCCESS',
    changes: [],
    reason: expect.stringContaining("whether the new value of 'Name' means another thing"),
  });
});

test('an ID in the response of onUpdate replaces the thing', async () => {
  const props = (SecretId: string): AwsCallProps => ({
    onUpdate: call('putSecretValue', { SecretId }, { physicalResourceId: PhysicalResourceId.fromResponse('Name') }),
    onDelete: call('deleteSecret', { SecretId: new PhysicalResourceIdReference() }),
  });
  const update = await deployed(props('one'));

  expect(await update(props('two'))).toMatchObject({
    status: 'SUCCESS',
    things: [own('two')],
    physicalResourceId: 'two',
  });
});

test('a migration does not repeat an unchanged onUpdate, however the call is spelled', async () => {
  const parameters = { Name: 'db', ForceOverwriteReplicaSecret: true };
  const update = await deployed(
    (stack) =>
      new AwsCustomResource(stack, 'Call', {
        onUpdate: call('createSecret', parameters, { physicalResourceId: PhysicalResourceId.of('db') }),
        policy: AwsCustomResourcePolicy.fromSdkCalls({ resources: ['*'] }),
      }),
  );

  const onUpdate = { service: 'secrets-manager', action: 'CreateSecretCommand', parameters };
  expect(await update({ onUpdate })).toMatchObject({ status: 'SUCCESS', changes: [], physicalResourceId: 'db' });
});

describe('with identity', () => {
  const aSecret = (identity: string[], more: Partial<AwsCallProps> = {}): object => {
    const Name = identity.filter(Boolean).join('-');
    return render({
      identity,
      onCreate: call('createSecret', { Name }),
      onDelete: call('deleteSecret', { SecretId: Name }),
      ...more,
    });
  };
  const aResource = () =>
    new LocalResource(createHandler({ now: Date.now, sleep: async () => {} }), { rollback: false });
  beforeEach(() => {
    stackStatus = 'UPDATE_IN_PROGRESS';
  });

  test('a role in another account replaces the thing', async () => {
    const define = (place: Partial<AwsChangeCall>): AwsCallProps => ({
      identity: ['db'],
      onCreate: call('createSecret', { Name: 'db' }, place),
      onDelete: call('deleteSecret', { SecretId: 'db' }, place),
    });
    const update = await deployed(define({}));

    const moved = await update(define({ assumedRoleArn: 'arn:aws:iam::222222222222:role/deploy' }));

    expect(moved).toMatchObject({ status: 'SUCCESS', things: ['222222222222/eu-west-1/db'] });
  });

  test('a new name in a token that resolves to a map replaces the thing', async () => {
    const resource = aResource();
    const define = (name: string) => aSecret([name], { identity: [Token.asString({ name })] });
    succeeded(await resource.create(define('blue')));

    succeeded(await resource.update(define('green')));

    expect([...things]).toEqual([own('green')]);
  });

  test('the advice for another number of values works without a rollback', async () => {
    const resource = aResource();
    succeeded(await resource.create(aSecret(['blue'])));

    const { reason } = await resource.update(aSecret(['prod', 'blue']));
    for (const identity of [['blue'], ['', 'blue'], ['prod', 'blue']]) {
      succeeded(await resource.update(aSecret(identity)));
    }

    expect([reason, [...things]]).toEqual([expect.stringContaining('deploy the previous version'), [own('prod-blue')]]);
  });

  test.each(['onCreate', 'onUpdate'] as const)(
    'a new ID of %s that sends nothing causes a warning, whose advice works',
    async (name) => {
      const [resource, onUpdate] = [aResource(), call('rotateSecret', { SecretId: 'blue' })];
      const withId = (id: string) =>
        aSecret([], {
          onCreate: onUpdate,
          onUpdate,
          [name]: { ...onUpdate, physicalResourceId: PhysicalResourceId.of(id) },
        });
      succeeded(await resource.create(withId('1767225600000')));
      aws.calls.length = 0;

      const { logs } = await resource.update(withId('1767229200000'));
      expect([JSON.stringify(logs), aws.actions]).toEqual([expect.stringContaining('move that value to rerunOn'), []]);

      await resource.update(aSecret([], { onCreate: onUpdate, onUpdate, rerunOn: ['1767232800000'] }));
      expect(aws.actions).toEqual(['RotateSecret']);
    },
  );
});

describe('the log has no warning that does not apply', () => {
  const listWarnings = (...results: (LocalResourceResult | undefined)[]): unknown[] =>
    results
      .flatMap((result) => result?.logs ?? [])
      .flatMap(({ level, message }) => (level === 'warn' ? [message] : []));
  const aResource = () => new LocalResource(createHandler({ now: Date.now, sleep: async () => {} }));

  test('after a replacement that was rejected before any call', async () => {
    const resource = aResource();
    const declare = (Name: string) =>
      render({
        identity: [Name],
        onCreate: call('createSecret', { Name }),
        onDelete: call('deleteSecret', { SecretId: Name }),
      });
    succeeded(await resource.create(declare('blue')));

    const result = await resource.update(declare('Blue'));

    expect([result.rollback?.status, listWarnings(result, result.rollback)]).toEqual(['SUCCESS', []]);
  });

  test.each([
    ['no ID', undefined],
    ['the same ID', PhysicalResourceId.fromResponse('Name')],
  ])('for an edited onDelete, if onUpdate returns %s', async (_name, physicalResourceId) => {
    const resource = aResource();
    const declare = (days: number) =>
      render({
        onUpdate: call('updateSecret', { SecretId: 'blue', Description: `${days} days` }, { physicalResourceId }),
        onDelete: call('deleteSecret', { SecretId: 'blue', RecoveryWindowInDays: days * 2 }),
      });
    succeeded(await resource.create(declare(7)));

    expect(listWarnings(succeeded(await resource.update(declare(8))))).toEqual([]);
  });

  test('for a new ID of the only call, onCreate', async () => {
    const resource = aResource();
    const declare = (id: string) =>
      render({
        identity: [],
        onCreate: call('rotateSecret', { SecretId: 'blue' }, { physicalResourceId: PhysicalResourceId.of(id) }),
      });
    succeeded(await resource.create(declare('9f2c41')));

    expect(listWarnings(await resource.update(declare('b07e5d')))).toEqual([
      expect.stringContaining('make it the onUpdate'),
    ]);
  });
});
