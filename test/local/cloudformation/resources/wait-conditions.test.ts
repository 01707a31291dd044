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

test('a wait condition is complete when enough signals have come; one that comes again counts once', async () => {
  const cloud = new ScriptedCloud();
  for (const UniqueId of ['a', 'a']) signal(cloud, { UniqueId, Data: 'first' });
  setTimeout(() => signal(cloud, { UniqueId: 'b', Data: 'second' }), 200);

  const { status, outputs } = await cloud.deploy(template({ Count: 2 }));

  expect({ status, outputs }).toEqual({
    status: 'CREATE_COMPLETE',
    outputs: { Url: 'https://responses.example/handle', Data: '{"a":"first","b":"second"}' },
  });
});

test('without a signal it fails when its time is up, and says at once what it waits for', async () => {
  const cloud = new ScriptedCloud();

  const { status, reason } = await cloud.deploy(template({}));

  expect({ status, reason }).toEqual({
    status: 'ROLLBACK_COMPLETE',
    reason: 'WaitCondition timed out. Received 0 conditions when expecting 1',
  });
  expect(cloud.events.find(({ logicalId, reason: told }) => logicalId === 'Wait' && told !== undefined)?.reason).toBe(
    'here: only functions can signal here; signals needed within 1 s: 1',
  );
});

test('a signal of a failure fails it with its reason', async () => {
  const cloud = new ScriptedCloud();
  signal(cloud, { Status: 'FAILURE', UniqueId: 'a', Reason: 'no disk' });

  expect((await cloud.deploy(template({}))).reason).toBe(
    "WaitCondition received failed message: 'no disk' for uniqueId: a",
  );
});
