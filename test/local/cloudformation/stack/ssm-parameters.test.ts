import { aTemplate, aThing, ScriptedCloud } from '../../support/scripted-cloud';

const parameter = (Name: string, Value: string) => ({
  Type: 'AWS::SSM::Parameter',
  Properties: { Type: 'String', Name, Value },
});
const reads = (name: string) => aTemplate({ Name: `{{resolve:ssm:${name}}}` });

/** Lists the events that only the simulator reports. */
function listLocalEvents(cloud: ScriptedCloud): readonly string[] {
  return cloud.events.flatMap(({ logicalId, status, reason = '' }) =>
    reason.startsWith('here: ') ? [`${logicalId} ${status} ${reason}`] : [],
  );
}

test("a custom resource receives the emulator's value, through a dynamic reference or a template parameter", async () => {
  const values: Readonly<Record<string, string>> = {
    '/greeting': 'say "hello"',
    '/greeting:2': 'older',
    '/names': 'a,b',
  };
  const cloud = new ScriptedCloud(undefined, { ssmParameter: async (name) => values[name] });

  await cloud.deploy({
    Parameters: {
      Greeting: { Type: 'AWS::SSM::Parameter::Value<String>', Default: '/greeting' },
      Names: { Type: 'AWS::SSM::Parameter::Value<List<String>>', Default: '/names' },
    },
    ...aTemplate({
      Now: '<{{resolve:ssm:/greeting}}>',
      Then: '{{resolve:ssm:/greeting:2}}',
      Greeting: { Ref: 'Greeting' },
      Second: { 'Fn::Select': [1, { Ref: 'Names' }] },
    }),
  });

  expect(cloud.requests[0]?.ResourceProperties).toMatchObject({
    Now: '<say "hello">',
    Then: 'older',
    Greeting: 'say "hello"',
    Second: 'b',
  });
  expect(listLocalEvents(cloud)).toEqual([]);
});

test('without an emulator, the value is that of the stack that declares the parameter', async () => {
  const cloud = new ScriptedCloud();
  await cloud.deploy({ Resources: { Parameter: parameter('/greeting', 'hello') } }, {}, 'Other');

  await cloud.deploy(reads('/greeting'));

  expect(cloud.requests[0]?.ResourceProperties.Name).toBe('hello');
});

test('a missing value becomes a stand-in, which is reported once for each request that uses it', async () => {
  const cloud = new ScriptedCloud();

  await cloud.deploy(reads('/greeting'));
  await cloud.deploy({ ...reads('/greeting'), Description: 'newer' });

  expect(cloud.requests.map(({ ResourceProperties: { Name } }) => Name)).toEqual(['stand-in-for-/greeting']);
  expect(listLocalEvents(cloud)).toEqual([
    'Thing CREATE_IN_PROGRESS here: Neither a stack nor an emulator has the SSM parameters [/greeting], ' +
      'so their values are stand-ins.',
  ]);
});

test('with strict, a missing value fails the resource before its provider is called', async () => {
  const cloud = new ScriptedCloud(undefined, { strict: true });

  const { failed, reason } = await cloud.deploy(reads('/greeting'));

  expect({ failed, reason }).toEqual({ failed: true, reason: expect.stringContaining('[/greeting]') });
  expect(cloud.requests).toEqual([]);
});

test('a missing value that no resource reads is not reported', async () => {
  const cloud = new ScriptedCloud();

  await cloud.deploy({
    Parameters: {
      BootstrapVersion: { Type: 'AWS::SSM::Parameter::Value<String>', Default: '/cdk-bootstrap/hnb659fds/version' },
    },
    Resources: { Thing: aThing() },
  });

  expect(listLocalEvents(cloud)).toEqual([]);
});
