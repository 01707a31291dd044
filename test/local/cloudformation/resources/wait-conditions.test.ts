import { ScriptedCloud } from '../../support/scripted-cloud';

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
  // The engine uses no timer before the wait starts, so the condition has counted the first signals by now.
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
