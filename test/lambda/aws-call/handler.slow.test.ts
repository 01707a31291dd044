/**
 * What the function does with calls, through AWS's own clients, against a server that responds as AWS does.
 */
import { aResource, deleteExisting, secret, useSimulatedAws } from './support';
import { succeeded } from '../../../local';

const aws = useSimulatedAws();

const alias = (name: string) => ({
  update: { service: 'iam', action: 'CreateAccountAlias', parameters: { AccountAlias: name } },
  delete: {
    service: 'iam',
    action: 'DeleteAccountAlias',
    parameters: { AccountAlias: name },
    ignoreErrorCodesMatching: 'NoSuchEntity',
  },
});
const rotation = {
  create: {
    ...secret('RotateSecret', { SecretId: 'db', ClientRequestToken: 'IDEMPOTENCY:TOKEN:', RotateImmediately: true }),
    waitFor: {
      ...secret('DescribeSecret'),
      path: 'VersionIdsToStages.RESPONSE:FIELD:VersionId:',
      values: ['AWSCURRENT'],
    },
  },
};

test("a service's error gets no advice about bundling", async () => {
  aws.respond = () => ({ error: 'ValidationError', message: "Unexpected token ':'" });

  const { reason } = await aResource().create(alias('acme'));

  expect([reason?.includes('Unexpected token'), reason?.includes('fromEntry')]).toEqual([true, false]);
});

test('a thing is created, updated and deleted, and an ignored error counts as success', async () => {
  const resource = aResource();

  succeeded(await resource.create(alias('acme')));
  expect(await resource.update(alias('acme-test'))).toMatchObject({ status: 'SUCCESS', replaced: false });
  aws.respond = () => ({ error: 'NoSuchEntity' });
  expect(await resource.delete()).toMatchObject({ status: 'SUCCESS' });

  expect(aws.calls.map(({ action, parameters }) => [action, parameters.AccountAlias])).toEqual([
    ['CreateAccountAlias', 'acme'],
    ['CreateAccountAlias', 'acme-test'],
    ['DescribeStacks', undefined],
    ['DeleteAccountAlias', 'acme-test'],
  ]);
});

test('it waits until a field has the value, at a path that depends on the previous response', async () => {
  let looks = 0;
  aws.respond = ({ action }) => {
    if (action === 'RotateSecret') return { VersionId: 'v2' };
    looks += 1;
    return {
      VersionIdsToStages: { v1: ['AWSPREVIOUS'], v2: looks < 3 ? ['AWSPENDING'] : ['AWSPENDING', 'AWSCURRENT'] },
    };
  };

  succeeded(await aResource().create(rotation));

  expect(aws.actions).toEqual(['RotateSecret', 'DescribeSecret', 'DescribeSecret', 'DescribeSecret']);
  expect(aws.calls[0]?.parameters).toMatchObject({
    RotateImmediately: true,
    ClientRequestToken: expect.stringMatching(/^[0-9a-f]{32}$/),
  });
});

test('a state that means failure fails the resource, and names the call', async () => {
  aws.respond = ({ action }) => (action === 'DescribeSecret' ? { OwningService: 'failed' } : {});
  const waitFor = { ...secret('DescribeSecret'), path: 'OwningService', values: ['done'], failureValues: ['failed'] };

  const { reason } = await aResource().create({ create: { ...secret('RotateSecret'), waitFor } });

  expect(reason).toContain('secrets-manager:DescribeSecret reports that OwningService is "failed", expected done');
});

test('a state that is never reached ends with a reason that names the call, and its last value', async () => {
  aws.respond = ({ action }) => (action === 'DescribeSecret' ? { OwningService: 'in-progress' } : {});
  const waitFor = { ...secret('DescribeSecret'), path: 'OwningService', values: ['done'] };

  const { reason } = await aResource().create({ create: { ...secret('RotateSecret'), waitFor } });

  expect(reason).toContain('"waitingFor":"secrets-manager:DescribeSecret"');
  expect(reason).toContain('"state":"in-progress"');
});

test("one of AWS's own waiters checks once in each poll", async () => {
  const states = ['Pending', 'Pending', 'Active'];
  aws.respond = ({ action }) => (/GET .*configuration/.test(action) ? { State: states.shift() } : {});
  const parameters = { FunctionName: 'worker' };
  const waitFor = { service: 'lambda', action: 'GetFunctionConfiguration', parameters, waiter: 'FunctionActive' };

  succeeded(await aResource().create({ create: { service: 'lambda', action: 'PublishVersion', parameters, waitFor } }));

  expect(aws.calls).toHaveLength(4);
});

describe('a call is retried', () => {
  /** Responds with an error this many times. */
  const failing = (times: number, error: string, message?: string) => () =>
    (times -= 1) >= 0 ? { error, message } : {};

  test.each(['ThrottlingException', 'CallRateLimitExceededException', 'TooManyRequestException'])(
    'after %s',
    async (name) => {
      aws.respond = failing(4, name);
      succeeded(await aResource().create({ create: secret('RotateSecret') }));
      expect(aws.calls).toHaveLength(5);
    },
  );

  test.each([
    ['a denial', 403, 's3', 'HeadObject', { Bucket: 'b', Key: 'k' }, ''],
    ['a denial by a proxy', 403, 'lambda', 'PublishVersion', { FunctionName: 'f' }, '<html>Forbidden</html>'],
    ['throttling', 429, 'lambda', 'PublishVersion', { FunctionName: 'f' }, ''],
  ])('after %s that has only a status', async (_name, status, service, action, parameters, raw) => {
    aws.respond = () => (aws.calls.length <= 3 ? { status, raw } : { raw: '' });
    succeeded(await aResource().create({ create: { service, action, parameters } }));
    expect(aws.calls).toHaveLength(4);
  });

  test('while a new permission propagates', async () => {
    aws.respond = failing(5, 'AccessDeniedException');
    succeeded(await aResource().create({ create: secret('RotateSecret') }));
    expect(aws.calls).toHaveLength(6);
  });

  const invoke = { service: 'lambda', action: 'Invoke', parameters: { FunctionName: 'migrate' } };
  const notReady = (name: string, status: number) => ({ raw: '{}', status, headers: { 'x-amzn-errortype': name } });

  test.each([
    ['CodeArtifactUserPendingException', 409],
    ['CodeArtifactUserDeletedException', 409],
    ['ResourceConflictException', 409],
    ['ResourceNotReadyException', 502],
    ['SnapStartNotReadyException', 400],
  ])('for minutes while Lambda prepares an invoked function: %s', async (name, status) => {
    aws.respond = () => (aws.calls.length <= 20 ? notReady(name, status) : { raw: '{}' });

    succeeded(await aResource().create({ create: invoke }));

    expect(aws.calls).toHaveLength(21);
  });

  test('for at most ten minutes if the function stays idle', async () => {
    aws.respond = () => notReady('CodeArtifactUserPendingException', 409);

    const { reason } = await aResource({ timeout: 900 }).create({ create: invoke });

    expect(reason).toContain('CodeArtifactUserPendingException');
    // The pauses are 1, 2, 4 and 8 seconds, and then 10.
    expect(aws.calls.length).toBeLessThanOrEqual(63);
  });

  test('but not after a conflict in another action of Lambda, where it means that a name is taken', async () => {
    aws.respond = () => notReady('ResourceConflictException', 409);
    const parameters = { FunctionName: 'migrate', Name: 'live', FunctionVersion: '1' };

    const { status } = await aResource().create({ create: { service: 'lambda', action: 'CreateAlias', parameters } });

    expect([status, aws.calls.length]).toEqual(['FAILED', 1]);
  });

  test('after errors that the app names', async () => {
    aws.respond = failing(5, 'InvalidRequestException');
    succeeded(
      await aResource().create({ create: { ...secret('RotateSecret'), retryErrorCodesMatching: 'InvalidRequest' } }),
    );
    expect(aws.calls).toHaveLength(6);
  });

  test('for up to an hour in an update or deletion, because a rollback may arrive while the previous change is in progress', async () => {
    const resource = aResource();
    const props = (Name: string) => ({
      update: {
        ...secret('RotateSecret', { SecretId: 'db', ClientRequestToken: Name }),
        retryErrorCodesMatching: 'InvalidRequest',
      },
    });
    succeeded(await resource.create(props('one')));
    aws.respond = failing(30, 'InvalidRequestException');

    succeeded(await resource.update(props('two')));

    expect(aws.calls.length).toBe(32);
  });

  test.each([
    ['by polls', false, true],
    ['without polls if it has noEcho, because Step Functions stores their results', true, false],
  ])('in an update, %s', async (_how, noEcho, isPolled) => {
    const resource = aResource();
    const update = { ...secret('RotateSecret'), retryErrorCodesMatching: 'InvalidRequest' };
    const properties = { update, outputPaths: ['VersionId'], noEcho };
    succeeded(await resource.create({ ...properties, rerunOn: ['1'] }));
    aws.respond = failing(1, 'InvalidRequestException');

    const { logs } = succeeded(await resource.update({ ...properties, rerunOn: ['2'] }));

    expect(logs.some(({ message }) => message === 'pending')).toBe(isPolled);
  });

  test('but not after an explicit deny, or for longer than a permission takes to propagate', async () => {
    aws.respond = failing(1, 'AccessDeniedException', 'with an explicit deny in a service control policy');
    const { reason } = await aResource().create({ create: secret('RotateSecret') });
    expect(reason).toContain(
      'secrets-manager:RotateSecret is denied. Check the ARNs in resources, or use "*" if the action has no ' +
        "resource-level permissions. If AWS names another action, grant it to the call's grantPrincipal",
    );
    expect(aws.calls).toHaveLength(1);

    aws.respond = () => ({ error: 'AccessDeniedException' });
    expect(await aResource().create({ create: secret('RotateSecret') })).toMatchObject({ status: 'FAILED' });
    expect(aws.calls.length).toBeLessThan(20);
  });
});

test('outputs are the declared fields of the read call, also after an update, and its response may be a megabyte long', async () => {
  const read = {
    ...secret('DescribeSecret'),
    outputPaths: ['ARN', 'RotationRules.AutomaticallyAfterDays', 'Tags.0.Value'],
  };
  aws.respond = ({ action }) =>
    action !== 'DescribeSecret'
      ? {}
      : {
          ARN: 'arn:db',
          Description: 'x'.repeat(1_000_000),
          RotationRules: { AutomaticallyAfterDays: 30 },
          Tags: [{ Key: 'team', Value: 'web' }],
        };
  const resource = aResource();

  const created = succeeded(await resource.create({ create: secret('RotateSecret'), read }));
  const updated = succeeded(
    await resource.update({ create: secret('RotateSecret', { SecretId: 'db', RotateImmediately: true }), read }),
  );

  expect(created.outputs).toEqual({
    ARN: 'arn:db',
    'RotationRules.AutomaticallyAfterDays': '30',
    'Tags.0.Value': 'web',
  });
  expect(updated.outputs).toEqual(created.outputs);
});

test('secret outputs are masked', async () => {
  aws.respond = () => ({ SecretString: 'hunter2' });
  const read = { ...secret('GetSecretValue'), outputPaths: ['SecretString'], noEcho: true };

  const created = succeeded(await aResource().create({ read }));

  expect(created).toMatchObject({ noEcho: true, outputs: { SecretString: 'hunter2' } });
  expect(JSON.stringify(created.logs)).not.toContain('hunter2');
});

test('the ID from a response is used by later calls, also inside a string', async () => {
  aws.respond = ({ action }) => (action === 'CreateSecret' ? { ARN: 'arn:db' } : {});
  const resource = aResource();
  const calls = (name: string) => ({
    create: { ...secret('CreateSecret', { Name: 'db' }), physicalResourceIdPath: 'ARN' },
    update: secret('UpdateSecret', {
      SecretId: 'PHYSICAL:RESOURCEID:',
      Description: `${name} of PHYSICAL:RESOURCEID:`,
    }),
    delete: secret('DeleteSecret', { SecretId: 'PHYSICAL:RESOURCEID:' }),
  });

  expect(succeeded(await resource.create(calls('password'))).physicalResourceId).toBe('arn:db');
  succeeded(await resource.update(calls('key')));
  succeeded(await resource.delete());

  expect(aws.calls.slice(1).map(({ parameters }) => parameters)).toEqual([
    { ClientRequestToken: expect.anything(), SecretId: 'arn:db', Description: 'key of arn:db' },
    expect.objectContaining({ Action: 'DescribeStacks' }),
    { SecretId: 'arn:db' },
  ]);
});

test('the wait and the lookup after an update refer to the ID that the thing keeps', async () => {
  aws.respond = () => ({ ARN: 'arn:db' });
  const resource = aResource();
  const byId = (action: string) => secret(action, { SecretId: 'PHYSICAL:RESOURCEID:' });
  const calls = {
    create: { ...secret('CreateSecret', { Name: 'db' }), physicalResourceIdPath: 'ARN' },
    update: { ...byId('RotateSecret'), waitFor: { ...byId('DescribeSecret'), path: 'ARN' } },
    read: { ...byId('GetResourcePolicy'), outputPaths: ['ARN'] },
  };
  succeeded(await resource.create({ ...calls, rerunOn: ['1'] }));
  aws.calls.length = 0;

  succeeded(await resource.update({ ...calls, rerunOn: ['2'] }));

  expect(aws.calls.map(({ action, parameters }) => [action, parameters.SecretId])).toEqual([
    ['RotateSecret', 'arn:db'],
    ['DescribeSecret', 'arn:db'],
    ['GetResourcePolicy', 'arn:db'],
  ]);
});

test('a failed update is rolled back by the same call with the old parameters', async () => {
  const resource = aResource();
  succeeded(await resource.create(alias('acme')));
  aws.respond = ({ parameters }) => (parameters.AccountAlias === 'taken' ? { error: 'EntityAlreadyExists' } : {});

  expect(await resource.update(alias('taken'))).toMatchObject({ status: 'FAILED', rollback: { status: 'SUCCESS' } });

  const calls = aws.calls.map(({ action, parameters }) => parameters.AccountAlias ?? action);
  expect(calls).toEqual(['acme', 'taken', 'DescribeStacks', 'acme']);
});

test('an update that changes neither the call nor its parameters calls nothing', async () => {
  const resource = aResource();
  succeeded(await resource.create(alias('acme')));

  succeeded(await resource.update({ ...alias('acme'), deleteUnknown: true }));

  expect(aws.actions).toEqual(['CreateAccountAlias']);
});

test('the warning of a failed creation does not advise checkpoint, which the user of an AwsCall cannot call', async () => {
  aws.respond = () => ({ error: 'InvalidRequestException' });

  const { logs } = await aResource().create({ create: secret('CreateSecret'), delete: secret('DeleteSecret') });

  expect(JSON.stringify(logs)).toContain('that is orphaned.');
  expect(JSON.stringify(logs)).not.toContain('checkpoint');
});

test('a thing that fails to get ready is deleted', async () => {
  aws.respond = ({ action }) => (action === 'DescribeSecret' ? { error: 'ResourceNotFoundException' } : {});
  const waitFor = { ...secret('DescribeSecret'), path: 'ARN' };

  const created = await aResource().create({
    create: { ...secret('CreateSecret', { Name: 'db' }), waitFor },
    delete: secret('DeleteSecret'),
  });

  expect(created).toMatchObject({ status: 'FAILED', rollback: { status: 'SUCCESS' } });
  expect(aws.actions).toEqual(['CreateSecret', 'DescribeSecret', 'DescribeStacks', 'DeleteSecret']);
});

test.each([
  ['with', { delete: secret('DeleteSecret') }, true],
  ['without', {}, false],
])(
  'a creation that fails its expect deletes nothing, and %s onDelete advises deleteUnknown accordingly',
  async (_name, more, isAdvised) => {
    aws.respond = () => ({ Name: 'taken' });
    const create = { ...secret('CreateSecret', { Name: 'db' }), expect: [{ path: 'Name', values: ['db'] }] };

    const { status, reason } = await aResource().create({ create, ...more });

    expect([status, aws.actions]).toEqual(['FAILED', ['CreateSecret']]);
    expect(reason?.includes('set deleteUnknown')).toBe(isAdvised);
  },
);

test.each<[string, object, object, boolean]>([
  ['runs with deleteUnknown', {}, { deleteUnknown: true }, true],
  ['is skipped without deleteUnknown', {}, {}, false],
  ['is skipped if only the response had the ID', { physicalResourceIdPath: 'ARN' }, { deleteUnknown: true }, false],
])('after an interrupted creation, onDelete %s', async (_name, id, more, isSent) => {
  const resource = aResource();
  const create = { ...secret('CreateSecret', { Name: 'db' }), ...id };
  // CloudFormation generates such an ID if a Create gets no response.
  await resource.importThing('LocalStack-Resource-1A2B3C4D5E6F', { create, delete: secret('DeleteSecret'), ...more });

  succeeded(await resource.delete());

  expect(aws.actions.includes('DeleteSecret')).toBe(isSent);
});

test("a role is assumed in the function's own region, and then signs the call", async () => {
  aws.respond = ({ action }) =>
    action === 'AssumeRole'
      ? { Credentials: { AccessKeyId: 'THEIRS', SecretAccessKey: 'secret', SessionToken: 'token' } }
      : {};

  succeeded(
    await aResource().create({
      create: {
        ...secret('RotateSecret'),
        region: 'af-south-1',
        assumedRoleArn: 'arn:aws:iam::210987654321:role/rotate',
      },
    }),
  );

  expect(aws.calls.map(({ action, accessKeyId, region }) => [action, accessKeyId, region])).toEqual([
    ['AssumeRole', 'OWN', 'eu-west-1'],
    ['RotateSecret', 'THEIRS', 'af-south-1'],
  ]);
});

describe('nothing is sent', () => {
  const create = secret('CreateSecret', { Name: 'db' });

  test.each<[string, object, string]>([
    [
      'for a parameter that the SDK would drop',
      { create: secret('CreateSecret', { KmsKeyID: 'k' }) },
      'parameters has no member "KmsKeyID". Did you mean KmsKeyId?',
    ],
    [
      'for a value of the wrong type',
      { create: secret('DeleteSecret', { RecoveryWindowInDays: 'week' }) },
      'RecoveryWindowInDays must be a number',
    ],
    [
      'for a mistake in onDelete',
      { create, delete: secret('DeleteSecret', { SecretID: 'db' }) },
      'no member "SecretID"',
    ],
    [
      'for a mistake in waitFor',
      { create: { ...create, waitFor: { ...secret('DescribeSecret'), path: 'Tags.Key' } } },
      '"Key" follows a list',
    ],
    [
      'for an ID that the call never returns',
      { create: { ...create, physicalResourceIdPath: 'Id' } },
      'never returns "Id"',
    ],
    [
      'for a service that the SDK lacks',
      { create: { service: 'tomorrow', action: 'Start' } },
      'There is no package @aws-sdk/client-tomorrow',
    ],
  ])('%s', async (_name, properties, reason) => {
    expect(await aResource().create(properties)).toMatchObject({
      status: 'FAILED',
      reason: expect.stringContaining(reason),
    });
    expect(aws.calls).toEqual([]);
  });
});

test('an onDelete with an unknown parameter, which an earlier version has accepted, still deletes', async () => {
  succeeded(await deleteExisting(secret('DeleteSecret', { SecretId: 'db', Force: true })));

  expect(aws.actions).toEqual(['DescribeStacks', 'DeleteSecret']);
});

test.each([
  ['an unknown parameter of onDelete', { delete: secret('DeleteSecret', { SecretId: 'db', Force: true }) }],
  ['a wrong path in expect', { delete: { ...secret('DeleteSecret'), expect: [{ path: 'Arn' }] } }],
])('an update that adds %s fails before any call, and rolls back', async (_name, more) => {
  const resource = aResource();
  succeeded(await resource.create({ update: secret('RotateSecret') }));

  const result = await resource.update({ update: secret('RotateSecret'), ...more });

  expect(result).toMatchObject({ status: 'FAILED', rollback: { status: 'SUCCESS' } });
  expect(aws.actions.filter((action) => action !== 'DescribeStacks')).toEqual(['RotateSecret']);
});

test('a failed onUpdate does not repeat onCreate because onRead misses the new value', async () => {
  aws.respond = ({ parameters }) =>
    parameters.Description === 'bad' ? { error: 'InvalidParameterException' } : { Description: 'good' };
  const describing = (Description: string) => ({
    create: secret('CreateSecret', { Name: 'db', Description }),
    update: secret('UpdateSecret', { SecretId: 'db', Description }),
    read: { ...secret('DescribeSecret'), path: 'Description', values: [Description] },
  });
  const resource = aResource();
  succeeded(await resource.create(describing('good')));

  expect(await resource.update(describing('bad'))).toMatchObject({ status: 'FAILED', rollback: { status: 'SUCCESS' } });
  expect(aws.actions.filter((action) => action === 'CreateSecret')).toHaveLength(1);
});

test("a call that is denied to an assumed role names only that role's permissions", async () => {
  const assumedRoleArn = 'arn:aws:iam::210987654321:role/rotate';
  aws.respond = ({ action }) =>
    action === 'AssumeRole'
      ? { Credentials: { AccessKeyId: 'THEIRS', SecretAccessKey: 'secret', SessionToken: 'token' } }
      : { error: 'AccessDeniedException' };

  const { reason } = await aResource().create({ create: { ...secret('RotateSecret'), assumedRoleArn } });

  expect(reason).toContain(`is denied. Check the permissions of ${assumedRoleArn};`);
});

test('a role that cannot be assumed fails with advice about its trust policy, which works', async () => {
  const create = { ...secret('RotateSecret'), assumedRoleArn: 'arn:aws:iam::210987654321:role/rotate' };
  const Credentials = { AccessKeyId: 'THEIRS', SecretAccessKey: 'secret', SessionToken: 'token' };
  aws.respond = ({ action, parameters }) =>
    action === 'AssumeRole' && parameters.ExternalId !== 'shop' ? { error: 'AccessDenied' } : { Credentials };

  const { reason } = await aResource().create({ create });

  expect(reason).toContain(
    "sts:AssumeRole is denied. Check that assumedRoleArn exists, that its trust policy allows the function's role " +
      '(handlerRole), and that externalId is the one that this policy requires; ',
  );
  expect(reason).not.toContain('resources');
  succeeded(await aResource().create({ create: { ...create, externalId: 'shop' } }));
});

test("the app's own call of AssumeRole still gets advice about resources", async () => {
  aws.respond = () => ({ error: 'AccessDenied' });
  const parameters = { RoleArn: 'arn:aws:iam::210987654321:role/rotate', RoleSessionName: 'own' };

  const { reason } = await aResource().create({ create: { service: 'sts', action: 'AssumeRole', parameters } });

  expect(reason).toContain('Check the ARNs in resources');
});

test('ignoreErrorCodesMatching also covers a role that can no longer be assumed', async () => {
  aws.respond = () => ({ error: 'AccessDenied' });
  const remove = {
    ...secret('DeleteSecret'),
    assumedRoleArn: 'arn:aws:iam::111111111111:role/gone',
    ignoreErrorCodesMatching: '.*',
  };

  succeeded(await deleteExisting(remove));

  expect(aws.actions).toEqual(['DescribeStacks', 'AssumeRole']);
});

test('rerunOn sends an unchanged onUpdate again', async () => {
  const resource = aResource();
  succeeded(await resource.create({ update: secret('RotateSecret'), rerunOn: ['1'] }));

  succeeded(await resource.update({ update: secret('RotateSecret'), rerunOn: ['2'] }));

  expect(aws.actions).toEqual(['RotateSecret', 'RotateSecret']);
});

test('the Delete of a kept output whose Create was cancelled warns of no orphan', async () => {
  const resource = aResource({ resourceType: 'Custom::AwsCallOutput' });
  // CloudFormation generates such an ID if a Create gets no response.
  await resource.importThing('LocalStack-Resource-1A2B3C4D5E6F', { keptOutput: 'Arn', value: 'arn', source: 'call' });

  const { logs } = succeeded(await resource.delete());

  expect(JSON.stringify(logs)).not.toContain('orphaned');
});

test.each<[object, object, boolean]>([
  [{ Payload: { dryRun: 'false' } }, { Payload: { dryRun: false } }, true],
  [{ Payload: [{ ids: [7] }] }, { Payload: [{ ids: ['7'] }] }, true],
  [{ Payload: { a: 1, b: 2 } }, { Payload: { b: 2, a: 1 } }, false],
  [{ Qualifier: '7' }, { Qualifier: 7 }, false],
])('a new type counts only in a payload: from %j to %j, onUpdate is sent: %s', async (before, after, isSent) => {
  const invoking = (parameters: object) => ({
    identity: [],
    update: { service: 'lambda', action: 'Invoke', parameters: { FunctionName: 'seed', ...parameters } },
  });
  const resource = aResource();
  succeeded(await resource.create(invoking(before)));

  succeeded(await resource.update({ ...invoking(after), deleteUnknown: true }));

  expect(aws.calls).toHaveLength(isSent ? 2 : 1);
});

test('a lookup logs once which field it is waiting for', async () => {
  aws.respond = () => ({ Name: 'db' });
  const read = { ...secret('DescribeSecret'), outputPaths: ['Name', 'KmsKeyId'] };

  const { logs } = await aResource().create({ read });

  expect(JSON.stringify(logs).match(/has not returned .*? Retrying/g)).toEqual(['has not returned KmsKeyId. Retrying']);
});
