import { aTemplate, ScriptedCloud } from '../../support/scripted-cloud';

const TEMPLATE = {
  Resources: {
    Role: { Type: 'AWS::IAM::Role', Properties: {} },
    Bucket: { Type: 'AWS::S3::Bucket', Properties: { BucketName: 'mine' } },
    Topic: { Type: 'AWS::SNS::Topic' },
    Vpc: { Type: 'AWS::EC2::VPC' },
  },
  Outputs: {
    Role: { Value: { Ref: 'Role' } },
    RoleArn: { Value: { 'Fn::GetAtt': ['Role', 'Arn'] } },
    BucketArn: { Value: { 'Fn::GetAtt': ['Bucket', 'Arn'] } },
    Topic: { Value: { Ref: 'Topic' } },
    TopicName: { Value: { 'Fn::GetAtt': ['Topic', 'TopicName'] } },
    Cidr: { Value: { 'Fn::GetAtt': ['Vpc', 'CidrBlock'] } },
  },
};

test('a stand-in has a name, plausible ARNs and every attribute, which stay the same in an update', async () => {
  const cloud = new ScriptedCloud();

  const { outputs } = await cloud.deploy(TEMPLATE);
  const again = await cloud.deploy({ ...TEMPLATE, Description: 'newer' });

  expect(outputs).toEqual({
    Role: 'Demo-Role-SUFFIX000001',
    RoleArn: 'arn:aws:iam::123456789012:role/Demo-Role-SUFFIX000001',
    BucketArn: 'arn:aws:s3:::mine',
    Topic: 'arn:aws:sns:us-east-1:123456789012:Demo-Topic-SUFFIX000002',
    TopicName: 'Demo-Topic-SUFFIX000002',
    Cidr: 'Demo-Vpc-SUFFIX000003-CidrBlock',
  });
  expect(again.outputs).toEqual(outputs);
});

test('an attribute that repeats a property has its value, and follows its changes', async () => {
  const cloud = new ScriptedCloud();
  const read = (name: string) => ({ 'Fn::GetAtt': ['It', name] });
  const deploy = async (Value: string) => {
    const Properties = { Value, Port: 5432, Zones: ['a', 'b'], Endpoint: { Private: true } };
    const all = {
      'Fn::Join': ['|', [read('Value'), read('Port'), { 'Fn::Select': [1, read('Zones')] }, read('Endpoint')]],
    };
    const template = { Resources: { It: { Type: 'AWS::Some::Type', Properties } }, Outputs: { All: { Value: all } } };
    return (await cloud.deploy(template)).outputs.All;
  };

  expect(await deploy('v1')).toBe('v1|5432|b|Demo-It-SUFFIX000001-Endpoint');
  expect(await deploy('v2')).toBe('v2|5432|b|Demo-It-SUFFIX000001-Endpoint');
});

test('a task definition gets a new revision for every change except to its tags', async () => {
  const cloud = new ScriptedCloud();
  const deploy = async (Image: string, stage: string) => {
    const Properties = { Family: 'shop', ContainerDefinitions: [{ Image }], Tags: [{ Key: 'stage', Value: stage }] };
    const Resources = { Definition: { Type: 'AWS::ECS::TaskDefinition', Properties } };
    return (await cloud.deploy({ Resources, Outputs: { Arn: { Value: { Ref: 'Definition' } } } })).outputs.Arn;
  };

  const arns = [await deploy('shop:1', 'a'), await deploy('shop:1', 'b'), await deploy('shop:2', 'b')];

  expect(arns).toEqual(
    [1, 1, 2].map((revision) => `arn:aws:ecs:us-east-1:123456789012:task-definition/shop:${revision}`),
  );
});

test("a stand-in's attribute is accepted where the template expects a list or a string in a certain format", async () => {
  const servers = { 'Fn::GetAtt': ['Zone', 'NameServers'] };

  const { status, outputs } = await new ScriptedCloud().deploy({
    Resources: { Zone: { Type: 'AWS::Route53::HostedZone' } },
    Outputs: {
      Joined: { Value: { 'Fn::Join': [',', servers] } },
      Part: { Value: { 'Fn::Select': [1, { 'Fn::Split': [':', { 'Fn::Select': [2, servers] }] }] } },
      Block: { Value: { 'Fn::Select': [0, { 'Fn::Cidr': [{ 'Fn::GetAtt': ['Zone', 'Block'] }, 2, 8] }] } },
    },
  });

  expect(status).toBe('CREATE_COMPLETE');
  const name = 'Demo-Zone-SUFFIX000001';
  expect(outputs).toEqual({ Joined: `${name}-NameServers`, Part: `${name}-NameServers`, Block: `${name}-Block` });
});

test("a custom resource's string attribute is not accepted as a list", async () => {
  const cloud = new ScriptedCloud(() => ({ PhysicalResourceId: 'thing', Data: { Servers: 'a' } }));

  const { failed, reason } = await cloud.deploy({
    ...aTemplate(),
    Outputs: { Joined: { Value: { 'Fn::Join': [',', { 'Fn::GetAtt': ['Thing', 'Servers'] }] } } },
  });

  expect({ failed, reason }).toEqual({
    failed: true,
    reason: expect.stringContaining('every Fn::Join object requires two parameters'),
  });
});

test.each(["[Errno 2] No such file or directory: '/opt/awscli/aws'", 'spawn ENOENT /opt/bin/tool'])(
  'a FAILED response fails the deployment, even if its function has a layer and its reason is %s',
  async (Reason) => {
    const cloud = new ScriptedCloud(() => ({ Status: 'FAILED', Reason, PhysicalResourceId: 'thing' }));
    const code = { Code: { ZipFile: '' }, Handler: 'index.handler', Runtime: 'python3.13' };
    const Properties = { ...code, FunctionName: 'provider', Layers: ['arn:layer'] };
    const Provider = { Type: 'AWS::Lambda::Function', Properties };

    const result = await cloud.deploy(aTemplate({}, { Provider }, { DependsOn: 'Provider' }));

    expect(result).toMatchObject({ failed: true, reason: expect.stringContaining(Reason) });
  },
);

test('a wait condition without a handle is reported as a stand-in', async () => {
  const cloud = new ScriptedCloud();

  await cloud.deploy({ Resources: { Wait: { Type: 'AWS::CloudFormation::WaitCondition' } } });

  expect(cloud.events.flatMap(({ reason = '' }) => (reason.startsWith('here: ') ? reason : []))).toEqual([
    'here: Using a stand-in. The wait condition cannot receive signals locally.',
  ]);
});

test('a failure rule receives the phase and properties of each operation, except those of custom resources', async () => {
  const asked: string[] = [];
  const cloud = new ScriptedCloud(undefined, {
    failures: ({ operation, phase, stackName, logicalId, type, properties }) => {
      asked.push(`${operation} ${phase} ${stackName} ${logicalId} ${type} ${String(properties.Value)}`);
      return operation === 'Update' && phase === 'forward' && properties.Value === 'bad' ? 'no capacity' : undefined;
    },
  });
  const template = (value: string): unknown =>
    aTemplate(
      {},
      {
        First: { Type: 'AWS::SSM::Parameter', Properties: { Value: value === 'bad' ? 'second' : value } },
        Second: { Type: 'AWS::SSM::Parameter', DependsOn: 'First', Properties: { Value: value } },
      },
    );

  await cloud.deploy(template('first'));
  await cloud.deploy(template('bad'));
  await cloud.destroy();

  expect(asked).toEqual([
    'Create forward Demo First AWS::SSM::Parameter first',
    'Create forward Demo Second AWS::SSM::Parameter first',
    'Update forward Demo First AWS::SSM::Parameter second',
    'Update forward Demo Second AWS::SSM::Parameter bad',
    'Update rollback Demo First AWS::SSM::Parameter first',
    'Delete forward Demo Second AWS::SSM::Parameter first',
    'Delete forward Demo First AWS::SSM::Parameter first',
  ]);
});

test("a secret's attachment has the secret's ARN", async () => {
  const Resources = {
    Secret: { Type: 'AWS::SecretsManager::Secret' },
    Attached: { Type: 'AWS::SecretsManager::SecretTargetAttachment', Properties: { SecretId: { Ref: 'Secret' } } },
  };

  const { outputs } = await new ScriptedCloud().deploy({ Resources, Outputs: { Arn: { Value: { Ref: 'Attached' } } } });

  expect(outputs.Arn).toBe('arn:aws:secretsmanager:us-east-1:123456789012:secret:Demo-Secret-SUFFIX000001');
});

test.each(['AWS::RDS::DBInstance', 'AWS::RDS::DBCluster'])(
  '%s is replaced for its encryption, but not for its size',
  async (Type) => {
    const cloud = new ScriptedCloud();
    const deploy = async (Properties: object) =>
      (await cloud.deploy({ Resources: { It: { Type, Properties } }, Outputs: { Id: { Value: { Ref: 'It' } } } }))
        .outputs.Id;

    const first = await deploy({ AllocatedStorage: 20 });

    expect(await deploy({ AllocatedStorage: 40 })).toBe(first);
    expect(await deploy({ AllocatedStorage: 40, StorageEncrypted: true })).not.toBe(first);
  },
);
