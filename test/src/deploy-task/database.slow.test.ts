import * as fs from 'fs';
import * as path from 'path';
import { App, CfnResource, PropertyInjectors, SecretValue, Stack } from 'aws-cdk-lib';
import * as ec2 from 'aws-cdk-lib/aws-ec2';
import * as kms from 'aws-cdk-lib/aws-kms';
import * as lambda from 'aws-cdk-lib/aws-lambda';
import * as rds from 'aws-cdk-lib/aws-rds';
import { Secret } from 'aws-cdk-lib/aws-secretsmanager';
import { listWarnings, theTask } from './support';
import { DeployTask, DeployTaskProps, HandlerJobOptions, Job, JobDatabase, ProviderHandler, Runs } from '../../../src';
import { addDatabaseWrapper } from '../../../src/packaging/shared/database-wrapper';
import { DATABASE_VARIABLES } from '../../../src/wire/deploy-task';
import { getDefaultChild } from '../../support/default-child';
import {
  aFolder,
  aHandler,
  anApp,
  aStack,
  getResources,
  listCreatedBefore,
  removeTemporaryFolders,
  theOne,
} from '../support';

afterAll(removeTemporaryFolders);

const engine = rds.DatabaseInstanceEngine.POSTGRES;
const aVpc = (stack: Stack, props: ec2.VpcProps = {}) =>
  new ec2.Vpc(stack, 'Vpc', { maxAzs: 2, restrictDefaultSecurityGroup: false, ...props });
const anInstance = (stack: Stack, props: Partial<rds.DatabaseInstanceProps> = {}) =>
  new rds.DatabaseInstance(stack, 'Database', { engine, vpc: props.vpc ?? aVpc(stack), ...props });
const aCluster = (stack: Stack) =>
  new rds.DatabaseCluster(stack, 'Cluster', {
    engine: rds.DatabaseClusterEngine.auroraPostgres({ version: rds.AuroraPostgresEngineVersion.VER_16_4 }),
    writer: rds.ClusterInstance.serverlessV2('Writer'),
    defaultDatabaseName: 'shop',
    vpc: aVpc(stack),
  });
const anImport = (stack: Stack) =>
  rds.DatabaseInstance.fromDatabaseInstanceAttributes(stack, 'Imported', {
    instanceIdentifier: 'shop',
    instanceEndpointAddress: 'shop.example',
    port: 5433,
    securityGroups: [],
  });

const aSource = () =>
  aFolder({ 'migrate.js': 'exports.handler = async () => {};', 'index.py': 'def handler(e, c): 1' });
const anEntry = () => ProviderHandler.fromEntry(path.join(aSource(), 'migrate.js'));

function aTask(stack: Stack, options: HandlerJobOptions, props: DeployTaskProps = {}, handler = anEntry()): DeployTask {
  return new DeployTask(stack, 'Task', { job: Job.fromHandler(handler, options), ...props });
}

const connect = (database: rds.DatabaseInstance) => ({
  vpc: database.vpc,
  database: JobDatabase.fromInstance(database),
});
const readVariables = (stack: Stack) => theOne(stack, 'AWS::Lambda::Function', /^TaskJob/)[1].Environment.Variables;
const listEarlierTypes = (stack: Stack) =>
  listCreatedBefore(stack, theTask(stack)[0]).map((id) => getResources(stack)[id]?.Type);

test('the address comes from the construct, and the template has no password', () => {
  const stack = aStack();

  aTask(stack, connect(anInstance(stack, { databaseName: 'shop' })));

  const [database] = theOne(stack, 'AWS::RDS::DBInstance');
  expect(readVariables(stack)).toEqual({
    [DATABASE_VARIABLES.handler]: 'index.handler',
    [DATABASE_VARIABLES.host]: { 'Fn::GetAtt': [database, 'Endpoint.Address'] },
    [DATABASE_VARIABLES.port]: { 'Fn::GetAtt': [database, 'Endpoint.Port'] },
    [DATABASE_VARIABLES.name]: 'shop',
    [DATABASE_VARIABLES.secret]: { Ref: theOne(stack, 'AWS::SecretsManager::SecretTargetAttachment')[0] },
    NODE_EXTRA_CA_CERTS: '/var/runtime/ca-cert.pem',
  });
  expect(listEarlierTypes(stack)).toEqual(
    expect.arrayContaining(['AWS::RDS::DBInstance', 'AWS::EC2::SecurityGroupIngress', 'AWS::EC2::NatGateway']),
  );
});

test("the job of a cluster waits for its writer, but not for a proxy, and keeps the author's certificates", () => {
  const stack = aStack();
  const cluster = aCluster(stack);
  cluster.addProxy('Proxy', { vpc: cluster.vpc, secrets: [cluster.secret!] });
  const environment = { NODE_EXTRA_CA_CERTS: 'own.pem' };

  aTask(stack, { vpc: cluster.vpc, database: JobDatabase.fromCluster(cluster), environment });

  expect(readVariables(stack)).toMatchObject({ ...environment, [DATABASE_VARIABLES.name]: 'shop' });
  expect(listEarlierTypes(stack)).toContain('AWS::RDS::DBInstance');
  expect(listEarlierTypes(stack)).not.toContain('AWS::RDS::DBProxy');
  expect(theTask(stack)[1].rerunOn).toEqual([{ 'Fn::GetAtt': [expect.any(String), 'DBClusterResourceId'] }, 'shop']);
});

test.each([
  ['its endpoint', (proxy: rds.DatabaseProxy) => proxy.endpoint],
  [
    'a further endpoint',
    (proxy: rds.DatabaseProxy, vpc: ec2.IVpc) =>
      new rds.CfnDBProxyEndpoint(proxy.stack, 'More', {
        dbProxyName: proxy.dbProxyName,
        dbProxyEndpointName: 'more',
        vpcSubnetIds: vpc.selectSubnets().subnetIds,
      }).attrEndpoint,
  ],
  [
    'a secret that is attached to it',
    (proxy: rds.DatabaseProxy) => new Secret(proxy.stack, 'Own').attach(proxy).secretArn,
  ],
])('a job that refers to a proxy by %s waits for its target', (_, refer) => {
  const stack = aStack();
  const cluster = aCluster(stack);
  const proxy = cluster.addProxy('Proxy', { vpc: cluster.vpc, secrets: [cluster.secret!] });

  const task = aTask(stack, { vpc: cluster.vpc, environment: { HOST: refer(proxy, cluster.vpc) } }, {}, aHandler());
  task.connections.allowTo(proxy, ec2.Port.POSTGRES);

  expect(listEarlierTypes(stack)).toEqual(
    expect.arrayContaining(['AWS::RDS::DBProxyTargetGroup', 'AWS::RDS::DBInstance']),
  );
});

test('a new database runs the job again, even once, but onDestroy does not follow it', () => {
  const stack = aStack();
  const options = connect(anInstance(stack));

  aTask(stack, options, { runs: Runs.ONCE, rerunOn: ['1'], onDestroy: Job.fromHandler(anEntry(), options) });

  expect(theTask(stack)[1].rerunOn).toEqual(['1', { 'Fn::GetAtt': [expect.any(String), 'DbiResourceId'] }, 'postgres']);
  expect(theTask(stack, 'TaskOnDestroy')[1].rerunOn).toBeUndefined();
});

test('a change of a database in another stack, or of its key, changes the template of the task', () => {
  const synthesize = (change: (data: Stack) => Partial<rds.DatabaseInstanceProps>) => {
    const app = anApp();
    const [data, stack] = [new Stack(app, 'Data'), new Stack(app, 'Service')];
    aTask(stack, connect(anInstance(data, change(data))));
    return theTask(stack)[1];
  };
  const withKey = (keySpec?: kms.KeySpec) => (data: Stack) => ({
    storageEncryptionKey: new kms.Key(data, 'Key', { keySpec }),
  });

  const tasks = [
    () => ({}),
    () => ({}),
    () => ({ storageEncrypted: true }),
    withKey(),
    withKey(kms.KeySpec.SYMMETRIC_DEFAULT),
  ].map(synthesize);

  expect(new Set(tasks.map(({ definitionHash }) => definitionHash)).size).toBe(4);
  // Only the ID that CloudFormation reads from the other stack decides whether the job runs.
  expect(new Set(tasks.map(({ definitionHash: _, ...others }) => JSON.stringify(others))).size).toBe(1);
  expect(JSON.stringify(tasks[0]?.rerunOn)).toContain('DbiResourceId');
});

test('the name can come from the secret', () => {
  const stack = aStack();
  const database = anInstance(stack);
  const databaseName = database.secret?.secretValueFromJson('dbname').unsafeUnwrap();

  aTask(stack, { vpc: database.vpc, database: JobDatabase.fromInstance(database, { databaseName }) });

  expect(JSON.stringify(readVariables(stack)[DATABASE_VARIABLES.name])).toContain('SecretString:dbname');
});

test('the job can decrypt a secret whose key is in another stack', () => {
  const app = anApp();
  const [data, stack] = [new Stack(app, 'Data'), new Stack(app, 'Service')];
  const credentials = rds.Credentials.fromGeneratedSecret('postgres', { encryptionKey: new kms.Key(data, 'Key') });

  aTask(stack, connect(anInstance(data, { credentials })));

  const policy = JSON.stringify(theOne(stack, 'AWS::IAM::Policy', /^TaskJobRoleDefaultPolicy/)[1]);
  expect(policy).toMatch(/secretsmanager:GetSecretValue.*kms:Decrypt|kms:Decrypt.*secretsmanager:GetSecretValue/);
});

test("the job waits for its permission to use a secret's key that is given by alias", () => {
  const stack = aStack();
  const encryptionKey = kms.Alias.fromAliasName(stack, 'Key', 'alias/shop');

  aTask(
    stack,
    connect(anInstance(stack, { credentials: rds.Credentials.fromGeneratedSecret('shop', { encryptionKey }) })),
  );

  const [policy, { PolicyDocument, Roles }] = theOne(stack, 'AWS::IAM::Policy', /^TaskJobSecretKeyPolicy/);
  expect(listCreatedBefore(stack, theTask(stack)[0])).toContain(policy);
  expect(Roles).toEqual([{ Ref: theOne(stack, 'AWS::IAM::Role', /^TaskJobRole/)[0] }]);
  const secret = readVariables(stack)[DATABASE_VARIABLES.secret];
  expect(PolicyDocument.Statement).toMatchObject([
    { Action: 'kms:Decrypt', Resource: '*', Condition: { StringLike: { 'kms:EncryptionContext:SecretARN': secret } } },
  ]);
});

test.each([
  ['Node.js', anEntry, 'cjs'],
  ['Python', () => ProviderHandler.fromPython(path.join(aSource(), 'index.py')), 'py'],
])('in %s, only a job with a database gets the wrapper', (_, createHandler, extension) => {
  const listFiles = (hasDatabase: boolean): string[] => {
    const stack = aStack();
    aTask(stack, hasDatabase ? connect(anInstance(stack)) : {}, {}, createHandler());
    const { Code, Handler } = theOne(stack, 'AWS::Lambda::Function', /^TaskJob/)[1];
    return [Handler, ...fs.readdirSync(path.join(App.of(stack)!.outdir, `asset.${Code.S3Key.replace('.zip', '')}`))];
  };

  const [plain, wrapped] = [listFiles(false), listFiles(true)];

  expect(wrapped.filter((name) => !plain.includes(name)).sort()).toEqual(
    ['handler', 'json', extension].sort().map((end) => `custom_resource_kit_database.${end}`),
  );
});

test('the wrapper counts for the asset, but not for the version of the job', () => {
  const { hash, jobHash } = addDatabaseWrapper({ hash: 'own', write: () => {} }, 'cjs', { isNameGiven: true });

  expect([hash === 'own', jobHash]).toEqual([false, 'own']);
});

describe('synthesis does not guess the name of the database', () => {
  const fromSnapshot = (stack: Stack, vpc: ec2.IVpc) =>
    new rds.DatabaseInstanceFromSnapshot(stack, 'Database', { engine, vpc, snapshotIdentifier: 'last' });
  const overridden = (stack: Stack, vpc: ec2.IVpc) => {
    const database = anInstance(stack, { vpc });
    getDefaultChild(database, rds.CfnDBInstance).addPropertyOverride('DBName', 'shop');
    return database;
  };

  test.each([
    ['is imported', anImport],
    ['is restored from a snapshot', fromSnapshot],
    ['was overridden', overridden],
  ])('if it %s, and databaseName helps', (cause, create) => {
    const synthesize = (databaseName?: string) => {
      const stack = aStack();
      const vpc = aVpc(stack);
      const options = { databaseName, secret: new Secret(stack, 'Secret') };
      aTask(stack, { vpc, database: JobDatabase.fromInstance(create(stack, vpc), options) });
      return readVariables(stack);
    };

    expect(() => synthesize()).toThrow(new RegExp(`Stack/Task/Job.*${cause}.*Pass databaseName`));
    expect(synthesize('shop')).toMatchObject({ [DATABASE_VARIABLES.name]: 'shop' });
  });
});

test.each<[string, (stack: Stack) => unknown, RegExp]>([
  [
    'prebuilt code',
    (stack) => aTask(stack, connect(anInstance(stack)), {}, aHandler()),
    /cannot be used with ProviderHandler.fromAsset/,
  ],
  [
    'MySQL',
    (stack) => aTask(stack, connect(anInstance(stack, { engine: rds.DatabaseInstanceEngine.MYSQL }))),
    /is mysql. Use connectsTo/,
  ],
  [
    'a cluster without an address',
    (stack) =>
      aTask(stack, {
        database: JobDatabase.fromCluster(
          rds.DatabaseCluster.fromDatabaseClusterAttributes(stack, 'Imported', { clusterIdentifier: 'shop' }),
        ),
      }),
    /Stack\/Imported has no address. Import it with clusterEndpointAddress/,
  ],
  [
    'a missing VPC',
    (stack) => aTask(stack, { database: connect(anInstance(stack)).database }),
    /database requires vpc/,
  ],
  [
    'the construct itself',
    // @ts-expect-error JavaScript does not check types
    (stack) => aTask(stack, { database: anInstance(stack) }),
    /Wrap it, as in JobDatabase.fromInstance/,
  ],
  [
    'a cluster as an instance',
    // @ts-expect-error JavaScript does not check types
    (stack) => aTask(stack, connect(aCluster(stack))),
    /use JobDatabase.fromCluster/,
  ],
  [
    'a database without a secret',
    (stack) =>
      aTask(
        stack,
        connect(anInstance(stack, { credentials: rds.Credentials.fromPassword('a', SecretValue.ssmSecure('p')) })),
      ),
    /secret must be a secret with the username and the password for Stack\/Database/,
  ],
])('synthesis rejects %s', (_, create, message) => {
  expect(() => create(aStack())).toThrow(message);
});

test.each(['environment', 'a blueprint'])('a DATABASE_URL from %s is rejected, because it would win', (origin) => {
  const stack = aStack();
  const environment = { DATABASE_URL: 'postgresql://other' };
  const inject = (props: lambda.FunctionProps) => ({ ...props, environment: { ...environment, ...props.environment } });
  if (origin !== 'environment') {
    PropertyInjectors.of(stack).add({ constructUniqueId: lambda.Function.PROPERTY_INJECTION_ID, inject });
  }

  aTask(stack, { ...connect(anInstance(stack)), ...(origin === 'environment' && { environment }) });

  expect(() => getResources(stack)).toThrow(/Stack\/Task\/Job.*database sets DATABASE_URL/);
});

test("the manual's remedies give the job a managed secret, and the key of an imported one", () => {
  const stack = aStack();
  const database = anInstance(stack);
  const { attrMasterUserSecretSecretArn } = getDefaultChild(database, rds.CfnDBInstance);
  const secret = Secret.fromSecretCompleteArn(stack, 'Managed', attrMasterUserSecretSecretArn);

  const task = aTask(stack, { vpc: database.vpc, database: JobDatabase.fromInstance(database, { secret }) });
  new kms.Key(stack, 'Key').grantDecrypt(task);

  const arn = { 'Fn::GetAtt': [expect.any(String), 'MasterUserSecret.SecretArn'] };
  expect(readVariables(stack)[DATABASE_VARIABLES.secret]).toEqual(arn);
  expect(theOne(stack, 'AWS::IAM::Policy', /^TaskJobRoleDefaultPolicy/)[1].PolicyDocument.Statement).toEqual(
    expect.arrayContaining([
      expect.objectContaining({ Resource: arn }),
      expect.objectContaining({ Action: 'kms:Decrypt' }),
    ]),
  );
});

describe('migrations that are not deployed', () => {
  const project = (code: string, more: Record<string, string> = {}) =>
    aFolder({
      'cdk.json': '{}',
      'src/database/migrations/1.sql': 'SELECT 1',
      'job/index.js': `exports.handler = async () => '${code}';`,
      'job/index.py': `def handler(event, context): return '${code}'`,
      ...more,
    });
  const listProblems = (handler: ProviderHandler): string[] => {
    const stack = aStack();
    return listWarnings(aTask(stack, connect(anInstance(stack)), {}, handler).node.findChild('Job'));
  };

  test('cause a warning in Node.js, whose advice removes it', () => {
    const entry = path.join(project('migrate'), 'job/index.js');

    const [warning = ''] = listProblems(ProviderHandler.fromEntry(entry));

    const [, advised = ''] = /has no file of .* Add "(.*?)" to files/.exec(warning) ?? [];
    expect([advised, listProblems(ProviderHandler.fromEntry(entry, { files: [advised] }))]).toEqual([
      '../src/database/migrations',
      [],
    ]);
  });

  test('cause a warning in Python, unless the folder is beside the handler', () => {
    const inPython = (more = {}) =>
      listProblems(ProviderHandler.fromPython(path.join(project('migrate', more), 'job/index.py')));

    expect(inPython()).toEqual([expect.stringMatching(/has no file of .* Move that folder into/)]);
    expect(inPython({ 'job/migrations/1.py': '' })).toEqual([]);
  });

  test.each([
    'os.system("""\n    ./manage.py migrate\n    """)',
    'os.system(  # noqa: S605\n    """./manage.py migrate""")',
    'run({"command": """./manage.py migrate"""})',
    'run({Step.DB: """./manage.py migrate"""})',
    'setup = """\n    cd app  # see #12\n    """\n    os.system(setup + "./manage.py migrate")\ndef other():\n    """Helps."""',
  ])('cause a warning if a command beside triple quotes runs them: %j', (body) => {
    const code = `def handler(event, context):\n    ${body}\n`;
    const entry = path.join(project('', { 'job/index.py': code }), 'job/index.py');

    expect(listProblems(ProviderHandler.fromPython(entry))).toEqual([expect.stringContaining('has no file of')]);
  });

  test.each([
    ['job/index.py', '#!/bin/python\n"""After the migrations, see #12."""\ndef handler(event, context): pass'],
    [
      'job/index.py',
      'Q = """\ndata #>> path\n"""\ndef handler(event, context):  # noqa\n    r"""After the migrations."""',
    ],
    ['job/index.py', "def handler(event, context):\n    '''Seeds after the migrations.'''\n"],
    ['job/index.py', 'def handler(event, context) -> "Result":\n    """Seeds after the migrations."""\n'],
    ['job/index.js', 'exports.handler = async () => {}; // after the migrations'],
    ['job/index.js', 'exports.handler = async () => { /* after the migrations */ };'],
    ['job/index.py', 'def handler(event, context):\n    """Seeds after the migrations."""\n'],
    ['job/index.py', '"""\nSeeds after the migrations.\n"""\ndef handler(event, context): pass  # no migration\n'],
  ])('cause none for a job that only mentions them in a comment: %s, %j', (file, code) => {
    const entry = path.join(project('', { [file]: code }), file);
    const handler = file.endsWith('.py') ? ProviderHandler.fromPython(entry) : ProviderHandler.fromEntry(entry);

    expect(listProblems(handler)).toEqual([]);
  });
});

describe('a secret that the subnets of the app cannot reach', () => {
  const listProblems = (prepare: (stack: Stack) => HandlerJobOptions): string[] => {
    const stack = aStack();
    return listWarnings(aTask(stack, prepare(stack)).node.findChild('Job'));
  };
  const isolate = (stack: Stack) => {
    const vpc = aVpc(stack, { natGateways: 0 });
    return connect(anInstance(stack, { vpc, vpcSubnets: { subnetType: ec2.SubnetType.PRIVATE_ISOLATED } }));
  };
  const changing = (change: (vpc: ec2.IVpc, stack: Stack) => unknown) => (stack: Stack) => {
    const options = isolate(stack);
    change(options.vpc, stack);
    return options;
  };
  const { SECRETS_MANAGER: service, SSM } = ec2.InterfaceVpcEndpointAwsService;

  test.each<[string, (stack: Stack) => HandlerJobOptions]>([
    ['for database', isolate],
    ['with the endpoint of another service', changing((vpc) => vpc.addInterfaceEndpoint('Ssm', { service: SSM }))],
    [
      'with an endpoint that has no private DNS',
      changing((vpc) => vpc.addInterfaceEndpoint('Secrets', { service, privateDnsEnabled: false })),
    ],
    [
      'for secretArns in public subnets',
      (stack) => ({
        vpc: aVpc(stack),
        vpcSubnets: { subnetType: ec2.SubnetType.PUBLIC },
        functionOptions: { allowPublicSubnet: true },
        secretArns: { SECRET: new Secret(stack, 'Secret') },
      }),
    ],
  ])('causes a warning %s', (_, prepare) => {
    expect(listProblems(prepare)).toEqual([
      expect.stringContaining(
        "vpc.addInterfaceEndpoint('Secrets', { service: ec2.InterfaceVpcEndpointAwsService.SECRETS_MANAGER })",
      ),
    ]);
  });

  const limitGroup = (change: (group: ec2.SecurityGroup, vpc: ec2.IVpc) => unknown) => (stack: Stack) => {
    const options = connect(anInstance(stack));
    const group = new ec2.SecurityGroup(stack, 'Clients', { vpc: options.vpc, allowAllOutbound: false });
    change(group, options.vpc);
    return { ...options, securityGroups: [group] };
  };

  test('causes a warning if the security group may send only to the database', () => {
    expect(listProblems(limitGroup(() => undefined))).toEqual([
      expect.stringContaining("no rule lets Stack/Clients send to port 443. Call the group's addEgressRule"),
    ]);
  });

  test.each<[string, (stack: Stack) => HandlerJobOptions]>([
    ['with that egress rule', limitGroup((group) => group.addEgressRule(ec2.Peer.anyIpv4(), ec2.Port.HTTPS))],
    [
      "with a rule for the group's Ref",
      limitGroup((group) => {
        const https = { ipProtocol: 'tcp', fromPort: 443, toPort: 443, cidrIp: '0.0.0.0/0' };
        new ec2.CfnSecurityGroupEgress(group.stack, 'Out', {
          ...https,
          groupId: group.node.findAll().find(CfnResource.isCfnResource)?.ref ?? '',
        });
      }),
    ],
    [
      'with a rule to the endpoint',
      limitGroup((group, vpc) =>
        vpc.addInterfaceEndpoint('Secrets', { service }).connections.allowDefaultPortFrom(group),
      ),
    ],
    ['with that endpoint', changing((vpc) => vpc.addInterfaceEndpoint('Secrets', { service }))],
    [
      'with an endpoint in another stack',
      changing(
        (vpc, stack) => new ec2.InterfaceVpcEndpoint(new Stack(App.of(stack), 'More'), 'Secrets', { vpc, service }),
      ),
    ],
    ['with a NAT gateway', (stack) => connect(anInstance(stack))],
    [
      'with a transit gateway',
      changing((vpc) => {
        for (const subnet of vpc.isolatedSubnets) {
          new ec2.CfnRoute(subnet, 'Out', {
            routeTableId: subnet.routeTable.routeTableId,
            destinationCidrBlock: '0.0.0.0/0',
            transitGatewayId: 'tgw-1',
          });
        }
      }),
    ],
    ['without a secret', (stack) => ({ vpc: isolate(stack).vpc })],
    [
      'in an imported VPC',
      (stack) => ({
        vpc: ec2.Vpc.fromVpcAttributes(stack, 'Vpc', {
          vpcId: 'vpc-1',
          availabilityZones: ['a'],
          isolatedSubnetIds: ['s-1'],
        }),
        secretArns: { SECRET: new Secret(stack, 'Secret') },
      }),
    ],
  ])('causes none %s', (_, prepare) => {
    expect(listProblems(prepare)).toEqual([]);
  });
});
