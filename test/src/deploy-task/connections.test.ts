/** The security group rules of a job that has the app's own groups. */
import { CfnCondition, Lazy, Stack } from 'aws-cdk-lib';
import { Template } from 'aws-cdk-lib/assertions';
import * as ec2 from 'aws-cdk-lib/aws-ec2';
import * as rds from 'aws-cdk-lib/aws-rds';
import { theTask } from './support';
import { DeployTask, Job } from '../../../src';
import { aHandler, anApp, getResources, listCreatedBefore, removeTemporaryFolders } from '../support';

afterAll(removeTemporaryFolders);

interface Parts {
  readonly database: rds.DatabaseInstance;
  readonly clients: ec2.SecurityGroup;
  readonly other: ec2.SecurityGroup;
  readonly addTask: (...groups: ec2.ISecurityGroup[]) => void;
  readonly all: readonly Stack[];
}

interface Options {
  readonly stacks?: 1 | 3;
  readonly allowAllOutbound?: boolean;
  readonly port?: number;
}

function createParts({ stacks = 3, allowAllOutbound, port }: Options): Parts {
  const app = anApp();
  const network = new Stack(app, 'Network');
  const [data = network, shop = network] = stacks === 1 ? [] : ['Data', 'Shop'].map((id) => new Stack(app, id));
  const subnetConfiguration = [{ name: 'db', subnetType: ec2.SubnetType.PRIVATE_ISOLATED }];
  const vpc = new ec2.Vpc(network, 'Vpc', { maxAzs: 2, restrictDefaultSecurityGroup: false, subnetConfiguration });
  const clients = new ec2.SecurityGroup(network, 'Clients', { vpc, allowAllOutbound });
  const other = new ec2.SecurityGroup(network, 'Other', { vpc, allowAllOutbound });
  const place = { vpc, vpcSubnets: { subnetGroupName: 'db' } };
  const database = new rds.DatabaseInstance(data, 'Database', {
    engine: rds.DatabaseInstanceEngine.POSTGRES,
    port,
    ...place,
  });
  const addTask = (...groups: ec2.ISecurityGroup[]): void => {
    const securityGroups = groups.length > 0 ? groups : undefined;
    const job = Job.fromHandler(aHandler(), { ...place, securityGroups, connectsTo: [database] });
    new DeployTask(shop, 'Task', { job });
  };
  return { database, clients, other, addTask, all: [...new Set([network, data, shop])] };
}

/** Returns the types of the rules that the job has added. */
function listAddedRules(define: (parts: Parts) => void, options: Options = {}): string[] {
  const parts = createParts(options);
  define(parts);
  return parts.all
    .flatMap((stack) =>
      Object.values<{ Type: string; Properties?: { Description?: string } }>(
        Template.fromStack(stack).toJSON().Resources,
      ),
    )
    .filter(({ Properties }) => Properties?.Description === 'The job of a DeployTask')
    .map(({ Type }) => Type.replace('AWS::EC2::SecurityGroup', ''))
    .sort();
}

const findGroup = ({ connections }: rds.DatabaseInstance): ec2.ISecurityGroup => connections.securityGroups[0]!;

test.each<[string, (parts: Parts) => void]>([
  ['its default port', ({ database, clients }) => database.connections.allowDefaultPortFrom(clients)],
  ['the number of its port', ({ database, clients }) => database.connections.allowFrom(clients, ec2.Port.POSTGRES)],
  ['a range', ({ database, clients }) => database.connections.allowFrom(clients, ec2.Port.allTcp())],
  ['all traffic', ({ database, clients }) => database.connections.allowFrom(clients, ec2.Port.allTraffic())],
  [
    'a rule inside its group',
    ({ database, clients }) =>
      findGroup(database).addIngressRule(ec2.Peer.securityGroupId(clients.securityGroupId), ec2.Port.POSTGRES),
  ],
])('no rule is added if the database admits one of the groups with %s', (_, admit) => {
  const rules = listAddedRules((parts) => {
    parts.addTask(parts.other, parts.clients);
    admit(parts);
  });

  expect(rules).toEqual([]);
});

test('a group that is imported by its ID is recognized', () => {
  const rules = listAddedRules(({ database, addTask }) => {
    database.connections.allowDefaultPortFrom(ec2.SecurityGroup.fromSecurityGroupId(database.stack, 'Known', 'sg-1'));
    addTask(ec2.SecurityGroup.fromSecurityGroupId(new Stack(database.node.root, 'Imports'), 'Known', 'sg-1'));
  });

  expect(rules).toEqual([]);
});

test.each<[string, (parts: Parts) => void]>([
  ['no group', () => {}],
  ['another group', ({ database, other }) => database.connections.allowDefaultPortFrom(other)],
  ['another protocol', ({ database, clients }) => database.connections.allowFrom(clients, ec2.Port.udp(6000))],
  ['another port', ({ database, clients }) => database.connections.allowFrom(clients, ec2.Port.POSTGRES)],
  [
    'the group only under a condition',
    ({ database, clients }) => {
      const ids = { groupId: findGroup(database).securityGroupId, sourceSecurityGroupId: clients.securityGroupId };
      const rule = new ec2.CfnSecurityGroupIngress(database.stack, 'Rule', { ...ids, ipProtocol: '-1' });
      rule.cfnOptions.condition = new CfnCondition(database.stack, 'IsOpen');
    },
  ],
])('a rule is added if the database admits %s', (_, admit) => {
  const define = (parts: Parts): void => {
    admit(parts);
    parts.addTask(parts.clients);
  };

  expect(listAddedRules(define, { stacks: 1, port: 6000 })).toEqual(['Ingress']);
});

test.each<[string[], (parts: Parts) => void]>([
  [[], ({ database, clients }) => database.connections.allowFrom(clients, ec2.Port.POSTGRES)],
  [['Egress'], ({ database, clients }) => findGroup(database).addIngressRule(clients, ec2.Port.POSTGRES)],
  [['Egress', 'Ingress'], () => {}],
])('a group that limits outbound traffic gets only what it lacks: %j', (expected, admit) => {
  const define = (parts: Parts): void => {
    admit(parts);
    parts.addTask(parts.clients);
  };

  expect(listAddedRules(define, { stacks: 1, allowAllOutbound: false })).toEqual(expected);
});

test.each([true, false])("the job waits for the rule. It is the app's: %s", (isOwn) => {
  const { database, clients, addTask } = createParts({ stacks: 1 });
  const { stack } = database;

  addTask(clients);
  if (isOwn) database.connections.allowFrom(clients, ec2.Port.POSTGRES);

  const types = listCreatedBefore(stack, theTask(stack)[0]).map((id) => getResources(stack)[id]?.Type);
  expect(types.filter((type) => type === 'AWS::EC2::SecurityGroupIngress')).toHaveLength(1);
});

test('a cluster of Aurora MySQL is known to have its default port', () => {
  const rules = listAddedRules(({ database: { stack, vpc }, clients, all }) => {
    const place = { vpc, vpcSubnets: { subnetGroupName: 'db' } };
    const engine = rds.DatabaseClusterEngine.auroraMysql({ version: rds.AuroraMysqlEngineVersion.VER_3_08_0 });
    const cluster = new rds.DatabaseCluster(stack, 'Cluster', {
      engine,
      writer: rds.ClusterInstance.serverlessV2('W'),
      ...place,
    });
    cluster.connections.allowFrom(clients, ec2.Port.MYSQL_AURORA);
    const job = Job.fromHandler(aHandler(), { ...place, securityGroups: [clients], connectsTo: [cluster] });
    new DeployTask(all[2] ?? stack, 'Task', { job });
  });

  expect(rules).toEqual([]);
});

test.each([0, 1])("a job with %d groups of the app does not fix the value of a Lazy in the app's rules", (count) => {
  const { database, clients, other, addTask } = createParts({ stacks: 1 });
  let cidr = '10.0.0.0/8';
  other.addIngressRule(ec2.Peer.ipv4(Lazy.string({ produce: () => cidr })), ec2.Port.SSH, 'Office');

  addTask(...[clients].slice(0, count));
  cidr = '10.1.2.0/24';

  expect(JSON.stringify(getResources(database.stack))).toContain(cidr);
});
