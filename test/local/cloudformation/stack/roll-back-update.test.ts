import {
  aSibling,
  aTemplate,
  aThing,
  CloudOptions,
  Script,
  ScriptedCloud,
  statuses,
  TOKEN,
} from '../../support/scripted-cloud';

const byId: Script = (request) => ({ PhysicalResourceId: String(request.ResourceProperties.Id ?? 'thing-1') });
const FAILING_SIBLING: CloudOptions = {
  failures: ({ logicalId, operation, phase }) =>
    logicalId === 'Sibling' && operation === 'Update' && phase === 'forward' ? 'no capacity' : undefined,
};

async function created(
  properties: Record<string, unknown>,
  options: CloudOptions,
  script: Script = byId,
): Promise<ScriptedCloud> {
  const cloud = new ScriptedCloud(script, options);
  await cloud.deploy(aTemplate(properties, { Sibling: aSibling({ Value: 'old' }) }));
  cloud.requests.length = 0;
  return cloud;
}

describe('after a failed Update', () => {
  test('a reverse Update swaps the properties, and carries the ID from the failure', async () => {
    const cloud = await created({ Size: 1 }, {});
    cloud.script = (request) =>
      request.ResourceProperties.Size === '2'
        ? { Status: 'FAILED', Reason: 'no', PhysicalResourceId: 'thing-1' }
        : byId(request);

    const result = await cloud.deploy(aTemplate({ Size: 2 }, { Sibling: aSibling({ Value: 'old' }) }));

    expect(cloud.sent()).toEqual(['Update thing-1', 'Update thing-1']);
    expect(cloud.requests[1]).toMatchObject({
      ResourceProperties: { Size: '1' },
      OldResourceProperties: { Size: '2' },
    });
    expect(result).toMatchObject({
      status: 'UPDATE_ROLLBACK_COMPLETE',
      failed: true,
      reason: expect.stringMatching(
        /^Received response status \[FAILED\] from custom resource\. Message returned: no \(RequestId: .+\)$/,
      ),
    });
    expect(statuses(result.events)).toEqual([
      'Demo UPDATE_IN_PROGRESS',
      'Thing UPDATE_IN_PROGRESS',
      'Thing UPDATE_FAILED',
      'Demo UPDATE_ROLLBACK_IN_PROGRESS',
      'Thing UPDATE_IN_PROGRESS',
      'Thing UPDATE_COMPLETE',
      'Demo UPDATE_ROLLBACK_COMPLETE_CLEANUP_IN_PROGRESS',
      'Demo UPDATE_ROLLBACK_COMPLETE',
    ]);
  });

  test('a failure with another ID is followed only by a Delete for that ID', async () => {
    const cloud = await created({ Size: 1 }, {});
    cloud.script = ({ RequestType }) => ({
      Status: RequestType === 'Update' ? 'FAILED' : 'SUCCESS',
      Reason: 'no',
      PhysicalResourceId: 'other',
    });

    const result = await cloud.deploy(aTemplate({ Size: 2 }, { Sibling: aSibling({ Value: 'old' }) }));

    expect(cloud.sent()).toEqual(['Update thing-1', 'Delete other']);
    expect(cloud.requests[1]?.ResourceProperties.Size).toBe('2');
    expect(result.status).toBe('UPDATE_ROLLBACK_COMPLETE');
    expect(cloud.describe().resources.Thing?.physicalId).toBe('thing-1');
  });

  test("a reverse Update carries the failure's ID, and a third ID in its response deletes both", async () => {
    const cloud = await created({ Size: 1 }, { rollbackPhysicalId: 'new' });
    cloud.script = (request) => {
      if (request.RequestType === 'Delete') return { PhysicalResourceId: 'x' };
      return request.ResourceProperties.Size === '2'
        ? { Status: 'FAILED', Reason: 'no', PhysicalResourceId: 'log-stream-2' }
        : { PhysicalResourceId: 'log-stream-3' };
    };

    await cloud.deploy(aTemplate({ Size: 2 }, { Sibling: aSibling({ Value: 'old' }) }));

    expect(cloud.sent()).toEqual(['Update thing-1', 'Update log-stream-2', 'Delete thing-1', 'Delete log-stream-2']);
    expect(cloud.describe().resources.Thing?.physicalId).toBe('log-stream-3');
  });

  test('with failedUpdatePhysicalId: request, the reverse Update carries the previous ID', async () => {
    const cloud = await created({ Size: 1 }, { failedUpdatePhysicalId: 'request' });
    cloud.script = (request) =>
      request.ResourceProperties.Size === '2'
        ? { Status: 'FAILED', Reason: 'no', PhysicalResourceId: 'log-stream-2' }
        : byId(request);

    const result = await cloud.deploy(aTemplate({ Size: 2 }, { Sibling: aSibling({ Value: 'old' }) }));

    expect(cloud.sent()).toEqual(['Update thing-1', 'Update thing-1']);
    expect(result.events.find(({ status }) => status === 'UPDATE_FAILED')?.physicalId).toBe('thing-1');
  });

  test('the ID stays the same if there is no response', async () => {
    const cloud = await created({ Size: 1 }, { longestWaitSeconds: 0.01 });
    cloud.script = (request) => (request.ResourceProperties.Size === '2' ? undefined : byId(request));

    const result = await cloud.deploy(
      aTemplate({ Size: 2, ServiceTimeout: 20 }, { Sibling: aSibling({ Value: 'old' }) }),
    );

    expect(cloud.sent()).toEqual(['Update thing-1', 'Update thing-1']);
    expect(result.reason).toMatch(/^CloudFormation did not receive a response from your Custom Resource\./);
  });

  test('a failed rollback ends in UPDATE_ROLLBACK_FAILED, which allows no deployment', async () => {
    const cloud = await created({ Size: 1 }, {});
    cloud.script = () => ({ Status: 'FAILED', Reason: 'no', PhysicalResourceId: 'thing-1' });

    const result = await cloud.deploy(aTemplate({ Size: 2 }, { Sibling: aSibling({ Value: 'old' }) }));

    expect(result.status).toBe('UPDATE_ROLLBACK_FAILED');
    await expect(cloud.deploy(aTemplate({ Size: 3 }))).rejects.toThrow(
      /^Stack:arn:aws:cloudformation:\S+ is in UPDATE_ROLLBACK_FAILED state and can not be updated\. Continue its rollback, or delete it\.$/,
    );
  });
});

describe('after a finished update in place, when a sibling fails', () => {
  test('the reverse Update restores the properties', async () => {
    const cloud = await created({ Size: 1 }, FAILING_SIBLING);

    const result = await cloud.deploy(aTemplate({ Size: 2 }, { Sibling: aSibling({ Value: 'new' }) }));

    expect(cloud.sent()).toEqual(['Update thing-1', 'Update thing-1']);
    expect(cloud.requests[1]).toMatchObject({
      ResourceProperties: { Size: '1' },
      OldResourceProperties: { Size: '2' },
    });
    expect(result).toMatchObject({ status: 'UPDATE_ROLLBACK_COMPLETE', reason: 'no capacity' });
    expect(result.events.find(({ status }) => status === 'UPDATE_ROLLBACK_IN_PROGRESS')?.reason).toBe(
      'The following resource(s) failed to update: [Sibling].',
    );
  });

  test('the next update starts from the previous properties', async () => {
    const cloud = await created({ Size: 1 }, FAILING_SIBLING);
    await cloud.deploy(aTemplate({ Size: 2 }, { Sibling: aSibling({ Value: 'new' }) }));
    cloud.requests.length = 0;

    await cloud.deploy(
      aTemplate({ Size: 1 }, { Sibling: aSibling({ Value: 'old' }), Extra: { Type: 'AWS::SSM::Parameter' } }),
    );

    expect(cloud.sent()).toEqual([]);
  });
});

describe('after a finished replacement, when a sibling fails', () => {
  test('only the new ID is deleted, and the resource gets back its ID, attributes and NoEcho', async () => {
    const cloud = await created({ Id: 'a' }, FAILING_SIBLING, ({ ResourceProperties: { Id } }) => ({
      PhysicalResourceId: Id,
      Data: { Name: Id },
      NoEcho: Id === 'a',
    }));
    const before = cloud.describe().resources.Thing;

    const result = await cloud.deploy(aTemplate({ Id: 'b' }, { Sibling: aSibling({ Value: 'new' }) }));

    expect(cloud.sent()).toEqual(['Update a', 'Delete b']);
    expect(cloud.requests[1]?.ResourceProperties.Id).toBe('b');
    expect(cloud.describe().resources.Thing).toEqual(before);
    expect(statuses(result.events).slice(-4)).toEqual([
      'Demo UPDATE_ROLLBACK_COMPLETE_CLEANUP_IN_PROGRESS',
      'Thing DELETE_IN_PROGRESS',
      'Thing DELETE_COMPLETE',
      'Demo UPDATE_ROLLBACK_COMPLETE',
    ]);
  });

  test('the Delete waits for a rollback that is continued from a saved state', async () => {
    const cloud = new ScriptedCloud(byId);
    const template = (Id: string): unknown => aTemplate({ Id }, { Last: aThing({ Of: { Ref: 'Thing' } }) });
    await cloud.deploy(template('a'));
    cloud.requests.length = 0;
    cloud.script = (request) =>
      request.LogicalResourceId === 'Thing'
        ? byId(request)
        : { Status: 'FAILED', Reason: 'no', PhysicalResourceId: 'thing-1' };
    await cloud.deploy(template('b'));
    expect(cloud.sent()).toEqual(['Update a', 'Last Update thing-1', 'Last Update thing-1']);
    cloud.requests.length = 0;
    cloud.reload();

    const result = await cloud.continueUpdateRollback(['Last']);

    expect(result.status).toBe('UPDATE_ROLLBACK_COMPLETE');
    expect(cloud.sent()).toEqual(['Delete b']);
    expect(cloud.describe().resources.Thing?.physicalId).toBe('a');
  });

  test.each([
    ['new', ['Update a', 'Update b', 'Delete b']],
    ['old', ['Update a', 'Update a', 'Delete b']],
  ] as const)(
    'the reverse Update carries the %s ID, and the replacement is deleted',
    async (rollbackPhysicalId, sent) => {
      const cloud = await created({ Id: 'a' }, { ...FAILING_SIBLING, rollbackPhysicalId });

      const result = await cloud.deploy(aTemplate({ Id: 'b' }, { Sibling: aSibling({ Value: 'new' }) }));

      expect(cloud.sent()).toEqual(sent);
      expect(cloud.requests[1]).toMatchObject({ ResourceProperties: { Id: 'a' }, OldResourceProperties: { Id: 'b' } });
      expect(cloud.requests[2]?.ResourceProperties.Id).toBe('b');
      expect(result.status).toBe('UPDATE_ROLLBACK_COMPLETE');
      expect(cloud.describe().resources.Thing?.physicalId).toBe('a');
      expect(statuses(result.events).slice(-4)).toEqual([
        'Demo UPDATE_ROLLBACK_COMPLETE_CLEANUP_IN_PROGRESS',
        'Thing DELETE_IN_PROGRESS',
        'Thing DELETE_COMPLETE',
        'Demo UPDATE_ROLLBACK_COMPLETE',
      ]);
    },
  );

  test('a provider that creates a third thing gets a Delete for both of the others', async () => {
    const cloud = await created({ Id: 'a' }, { ...FAILING_SIBLING, rollbackPhysicalId: 'new' });
    let count = 0;
    cloud.script = (request) => ({
      PhysicalResourceId: request.RequestType === 'Delete' ? 'x' : `created-${(count += 1)}`,
    });

    await cloud.deploy(aTemplate({ Id: 'b' }, { Sibling: aSibling({ Value: 'new' }) }));

    expect(cloud.sent()).toEqual(['Update a', 'Update created-1', 'Delete a', 'Delete created-1']);
    expect(cloud.describe().resources.Thing?.physicalId).toBe('created-2');
  });
});

describe('functions in a rollback', () => {
  test('the old code is restored before the reverse Update is sent', async () => {
    const aFunction = (source: string): Record<string, unknown> => ({
      Type: 'AWS::Lambda::Function',
      Properties: {
        FunctionName: 'provider',
        Runtime: 'nodejs22.x',
        Handler: 'index.handler',
        Code: { ZipFile: source },
      },
    });
    const cloud = new ScriptedCloud(byId, FAILING_SIBLING);
    await cloud.deploy(
      aTemplate(
        { Size: 1 },
        { Provider: aFunction('old'), Sibling: aSibling({ Value: 'old' }) },
        { DependsOn: 'Provider' },
      ),
    );
    const oldFolder = cloud.functions.get(TOKEN)?.codePath;
    cloud.journal.length = 0;

    await cloud.deploy(
      aTemplate(
        { Size: 2 },
        { Provider: aFunction('new'), Sibling: aSibling({ Value: 'new' }) },
        { DependsOn: 'Provider' },
      ),
    );

    expect(cloud.journal).toEqual(['put provider', 'Update Thing', 'put provider', 'Update Thing']);
    expect(oldFolder).toBeDefined();
  });

  test('a replaced function is used again, and its replacement is removed', async () => {
    const aFunction = (name: string): Record<string, unknown> => ({
      Type: 'AWS::Lambda::Function',
      Properties: { FunctionName: name, Runtime: 'nodejs22.x', Handler: 'index.handler', Code: { ZipFile: 'x' } },
    });
    const cloud = new ScriptedCloud(byId, FAILING_SIBLING);
    await cloud.deploy(
      aTemplate({}, { Worker: aFunction('one'), Sibling: { ...aSibling({ Value: 'old' }), DependsOn: 'Worker' } }),
    );
    cloud.journal.length = 0;

    await cloud.deploy(
      aTemplate({}, { Worker: aFunction('two'), Sibling: { ...aSibling({ Value: 'new' }), DependsOn: 'Worker' } }),
    );

    expect(cloud.journal).toEqual(['put two', 'remove two']);
    expect(cloud.describe().resources.Worker?.physicalId).toBe('one');
  });
});

test('UpdateReplacePolicy Retain also keeps the replacement in a rollback', async () => {
  const cloud = new ScriptedCloud(byId, FAILING_SIBLING);
  const template = (id: string, value: string): unknown =>
    aTemplate({ Id: id }, { Sibling: aSibling({ Value: value }) }, { UpdateReplacePolicy: 'Retain' });
  await cloud.deploy(template('a', 'old'));
  cloud.requests.length = 0;

  await cloud.deploy(template('b', 'new'));

  expect(cloud.sent()).toEqual(['Update a']);
  expect(cloud.describe().resources.Thing?.physicalId).toBe('a');
});
