import { ScriptedCloud, TOKEN } from '../../support/scripted-cloud';

const template = (properties: Record<string, unknown>) => ({
  Resources: {
    Handle: { Type: 'AWS::CloudFormation::WaitConditionHandle' },
    Wait: {
      Type: 'AWS::CloudFormation::WaitCondition',
      Properties: { Handle: { Ref: 'Handle' }, Timeout: '1', ...properties },
    },
  },
  Outputs: { Url: { Value: { Ref: 'Handle' } }, Data: { Value: { 'Fn::GetAtt': ['Wait', 'Data'] } } },
});

function signal(cloud: ScriptedCloud, content: Record<string, string>): void {
  const body = JSON.stringify({ Status: 'SUCCESS', ...content });
  cloud.signals.push({ body, bytes: Buffer.from(body), headers: {}, time: new Date() });
}

test('a wait condition completes after enough signals, and a repeated signal counts once', async () => {
  const cloud = new ScriptedCloud();
  for (const UniqueId of ['a', 'a']) signal(cloud, { UniqueId, Data: 'first' });
  const deployment = cloud.deploy(template({ Count: 2, Timeout: '600' }));
  // The simulator uses no timer before the wait starts, so the condition has counted the first signals by now.
  await new Promise(setImmediate);

  signal(cloud, { UniqueId: 'b', Data: 'second' });
  const { status, outputs } = await deployment;

  expect({ status, outputs }).toEqual({
    status: 'CREATE_COMPLETE',
    outputs: { Url: 'https://responses.example/handle', Data: '{"a":"first","b":"second"}' },
  });
});

test('a wait condition reports what it waits for, and times out without a signal', async () => {
  const cloud = new ScriptedCloud();

  const { status, reason } = await cloud.deploy(template({}));

  expect({ status, reason }).toEqual({
    status: 'ROLLBACK_COMPLETE',
    reason: 'WaitCondition timed out. Received 0 conditions when expecting 1',
  });
  expect(cloud.events.find((event) => event.logicalId === 'Wait' && event.reason !== undefined)?.reason).toBe(
    'here: Waiting up to 1 s for 1 signal(s). Locally, only functions can send them.',
  );
});

test('a FAILURE signal fails the wait condition with its reason', async () => {
  const cloud = new ScriptedCloud();
  signal(cloud, { Status: 'FAILURE', UniqueId: 'a', Reason: 'no disk' });

  expect((await cloud.deploy(template({}))).reason).toBe(
    "WaitCondition received failed message: 'no disk' for uniqueId: a",
  );
});

describe('a wait condition whose handle goes to a machine', () => {
  const withReceivers = (receivers: Record<string, unknown>) => ({
    Resources: { ...template({}).Resources, ...receivers },
  });
  const Machine = { Type: 'AWS::EC2::Instance', Properties: { UserData: { 'Fn::Sub': 'cfn-signal "${Handle}"' } } };
  const reason = 'Only Machine can signal it, which does not run locally.';

  test.each([
    ['UserData', Machine],
    ['Metadata', { Type: 'AWS::EC2::Instance', Metadata: { Init: { url: { Ref: 'Handle' } } } }],
  ])('in its %s is a stand-in', async (_, machine) => {
    const { status, events } = await new ScriptedCloud().deploy(withReceivers({ Machine: machine }));

    expect(status).toBe('CREATE_COMPLETE');
    expect(events.map((event) => event.reason)).toContain(`here: Using a stand-in. ${reason}`);
  });

  test('fails with strict', async () => {
    expect((await new ScriptedCloud(undefined, { strict: true }).deploy(withReceivers({ Machine }))).reason).toBe(
      reason,
    );
  });

  test('still waits if a custom resource receives the handle, too', async () => {
    const Thing = { Type: 'Custom::Thing', Properties: { ServiceToken: TOKEN, Url: { Ref: 'Handle' } } };
    const cloud = new ScriptedCloud(undefined, { longestWaitSeconds: 0.2 });

    expect((await cloud.deploy(withReceivers({ Machine, Thing }))).reason).toMatch(/^WaitCondition timed out/);
  });
});
