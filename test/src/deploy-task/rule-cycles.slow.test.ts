/** Where the security group rules of a job go, if aws-cdk-lib's choice would cause a cycle or repeat a rule. */
import { CfnOutput, CfnWaitConditionHandle, NestedStack, Stack } from 'aws-cdk-lib';
import * as ec2 from 'aws-cdk-lib/aws-ec2';
import * as rds from 'aws-cdk-lib/aws-rds';
import { theTask } from './support';
import { DeployTask, HandlerJobOptions, Job } from '../../../src';
import { aHandler, anApp, getResources, listCreatedBefore, removeTemporaryFolders, theOne } from '../support';

afterAll(removeTemporaryFolders);

const { POSTGRES } = ec2.Port;

/**
 * @param layout the stacks of the VPC with the job's group, of the database, and of the task. A name in lowercase is
 * nested in `Root`
 * @param first the stacks to create before those
 */
function createApp(layout = 'Network Data Shop', first: readonly string[] = []) {
  const app = anApp();
  const stacks = new Map<string, Stack>();
  const getStack = (id = ''): Stack => {
    const stack = stacks.get(id) ?? (/^[a-z]/.test(id) ? new NestedStack(getStack('Root'), id) : new Stack(app, id));
    stacks.set(id, stack);
    return stack;
  };
  for (const id of first) getStack(id);
  const at = (index: number): Stack => getStack(layout.split(' ')[index]);
  const [network, data, shop] = [at(0), at(1), at(2)];
  const vpc = new ec2.Vpc(network, 'Vpc', { maxAzs: 2, restrictDefaultSecurityGroup: false });
  const clients = new ec2.SecurityGroup(network, 'Clients', { vpc, allowAllOutbound: false });
  const servers = new ec2.SecurityGroup(data, 'Servers', { vpc });
  const engine = rds.DatabaseInstanceEngine.POSTGRES;
  const database = new rds.DatabaseInstance(data, 'Database', { engine, vpc, securityGroups: [servers] });
  const addTask = (options: HandlerJobOptions = {}, stack = shop, id = 'Task'): DeployTask => {
    const job = Job.fromHandler(aHandler(), { vpc, securityGroups: [clients], connectsTo: [database], ...options });
    return new DeployTask(stack, id, { job });
  };
  /** Adds a rule of the app as a resource of its own, with the number of the port. */
  const declare = (direction: 'Ingress' | 'Egress', stack: Stack): void => {
    const [from, to] = [clients.securityGroupId, servers.securityGroupId];
    const port = { ipProtocol: 'tcp', fromPort: 5432, toPort: 5432 };
    if (direction === 'Ingress') {
      new ec2.CfnSecurityGroupIngress(stack, 'In', { ...port, groupId: to, sourceSecurityGroupId: from });
    } else new ec2.CfnSecurityGroupEgress(stack, 'Out', { ...port, groupId: from, destinationSecurityGroupId: to });
  };
  /** Synthesizes the app, which fails for a cycle, and lists the rules that the jobs have added. */
  const listAdded = (): string[] =>
    [...stacks]
      .flatMap(([name, stack]) =>
        Object.values(getResources(stack) ?? {})
          .filter(({ Properties }) => Properties?.Description === 'The job of a DeployTask')
          .map(({ Type }) => `${name} ${Type.replace('AWS::EC2::SecurityGroup', '')}`),
      )
      .sort();
  return { network, data, shop, getStack, vpc, clients, servers, database, addTask, declare, listAdded };
}

const listRuleIds = (stack: Stack): string[] =>
  Object.entries(getResources(stack))
    .filter(([, { Type }]) => /SecurityGroup(?:In|E)gress$/.test(Type))
    .map(([id]) => id);

const listAwaitedRules = (stack: Stack): string[] =>
  listRuleIds(stack).filter((id) => listCreatedBefore(stack, theTask(stack)[0]).includes(id));

describe('a rule that would cause a cycle', () => {
  test.each([
    ['Network Data Shop', []],
    ['Network Data Shop', ['Shop', 'Data']],
    ['Network Shop Shop', []],
    ['network data shop', []],
    ['network data Root', []],
    ['network Root shop', []],
  ])("is in the task's stack, and the job waits for it: %s, after %j", (layout, first) => {
    const { shop, addTask, listAdded } = createApp(layout, first);

    addTask();

    expect(listAdded()).toEqual([`${shop.node.id} Egress`, `${shop.node.id} Ingress`]);
    expect(listAwaitedRules(shop)).toHaveLength(2);
  });

  test('is also there for a proxy, once it has a default port as the error advises', () => {
    const [failing, fixed] = [createApp(), createApp()];
    const addProxy = ({ database, vpc }: typeof fixed): rds.DatabaseProxy =>
      database.addProxy('Proxy', { vpc, secrets: database.secret ? [database.secret] : [] });
    const { securityGroups } = addProxy(fixed).connections;

    fixed.addTask({ connectsTo: [new ec2.Connections({ securityGroups, defaultPort: POSTGRES })] });

    expect(() => failing.addTask({ connectsTo: [addProxy(failing)] })).toThrow('List an ec2.Connections instead');
    expect(fixed.listAdded()).toEqual(['Shop Egress', 'Shop Ingress']);
  });

  test('moves alone, and the other direction stays', () => {
    const { clients, database, shop, addTask } = createApp('Shop Shop Shop');
    database.node.addDependency(clients);

    addTask();

    expect(listAwaitedRules(shop).sort()).toEqual([
      expect.stringMatching(/^DeployTaskRulesEgress/),
      expect.stringMatching(/^Serversfrom/),
    ]);
  });

  test('names both groups and the port', () => {
    const { shop, addTask } = createApp();

    addTask();

    const [clients, servers, port] = ['Clients', 'Servers', 'EndpointPort'].map((word) =>
      expect.stringContaining(word),
    );
    const read = (type: string, names: string[]): string[] =>
      [...names, 'FromPort', 'ToPort'].map((name) => JSON.stringify(theOne(shop, type)[1][name]));
    expect(read('AWS::EC2::SecurityGroupIngress', ['GroupId', 'SourceSecurityGroupId'])).toEqual([
      servers,
      clients,
      port,
      port,
    ]);
    expect(read('AWS::EC2::SecurityGroupEgress', ['GroupId', 'DestinationSecurityGroupId'])).toEqual([
      clients,
      servers,
      port,
      port,
    ]);
  });

  test('leaves the stack of the group as it is, where a group without egress rules would allow everything', () => {
    const [withTask, without] = [createApp(), createApp()];

    withTask.addTask();

    expect(getResources(withTask.network)).toEqual(getResources(without.network));
  });

  test('keeps its logical ID if the task is renamed, or another one is added', () => {
    const [before, after] = [createApp(), createApp()];

    before.addTask();
    for (const id of ['Seed', 'Renamed']) after.addTask({}, after.shop, id);

    expect(listRuleIds(after.shop)).toEqual(listRuleIds(before.shop));
  });

  test('is only the egress rule if the database admits the group, which may send only to the VPC', () => {
    const { vpc, clients, data, addTask, declare, listAdded } = createApp();
    declare('Ingress', data);
    clients.addEgressRule(ec2.Peer.ipv4(vpc.vpcCidrBlock), POSTGRES);

    addTask();

    expect(listAdded()).toEqual(['Shop Egress']);
  });

  test('is only the ingress rule if the group may send anywhere on that port', () => {
    const { clients, addTask, listAdded } = createApp();
    clients.addEgressRule(ec2.Peer.anyIpv4(), POSTGRES);

    addTask();

    expect(listAdded()).toEqual(['Shop Ingress']);
  });

  test('is not added to a group that is imported as immutable', () => {
    const { network, addTask, listAdded } = createApp();
    const options = { allowAllOutbound: false, mutable: false };

    addTask({ securityGroups: [ec2.SecurityGroup.fromSecurityGroupId(network, 'Known', 'sg-1', options)] });

    expect(listAdded()).toEqual(['Shop Ingress']);
  });

  test.each(['Network Data Shop', 'Network Shop Shop'])(
    'is shared by a task in another stack, which waits for it: %s',
    (layout) => {
      const { shop, getStack, addTask, listAdded } = createApp(layout);

      addTask();
      addTask({}, getStack('Reports'));

      expect(listAdded()).toEqual(['Shop Egress', 'Shop Ingress']);
      expect(getStack('Reports').dependencies).toContain(shop);
    },
  );

  test('cannot be shared with a stack that is deployed earlier, unless the app declares it as the error advises', () => {
    const [failing, fixed] = [createApp(), createApp()];
    for (const { getStack, addTask } of [failing, fixed]) {
      addTask().node.addDependency(addTask({}, getStack('Schema')));
    }

    for (const direction of ['Ingress', 'Egress'] as const) fixed.declare(direction, fixed.data);

    expect(failing.listAdded).toThrow(
      /^Schema\/Task: The job needs .* rule Shop\/DeployTaskRules.* in the server's stack/,
    );
    expect(fixed.listAdded()).toEqual([]);
  });
});

describe('an egress rule of the app', () => {
  test.each<[string, (app: ReturnType<typeof createApp>) => void]>([
    ['a rule of the group', ({ clients, servers }) => clients.addEgressRule(servers, POSTGRES)],
    [
      'a rule inside the group',
      ({ clients, servers }) => clients.addEgressRule(ec2.Peer.securityGroupId(servers.securityGroupId), POSTGRES),
    ],
    ["a resource in the task's stack", ({ declare, shop }) => declare('Egress', shop)],
  ])('is not repeated if it is %s', (_, addRule) => {
    const app = createApp('Network Network Shop');

    app.addTask();
    addRule(app);

    expect(app.listAdded()).toEqual(['Network Ingress']);
  });

  test("is not repeated if only the app's rule has the port as an attribute", () => {
    const { clients, servers, database, addTask, listAdded } = createApp('Shop Shop Shop');
    clients.addEgressRule(servers, ec2.Port.tcp(database.instanceEndpoint.port));

    addTask({ connectsTo: [new ec2.Connections({ securityGroups: [servers], defaultPort: POSTGRES })] });

    expect(listAdded()).toEqual(['Shop Ingress']);
  });

  test("does not replace the job's if it is deployed after the job", () => {
    const { getStack, addTask, declare, listAdded } = createApp('Network Network Shop');

    getStack('Later').node.addDependency(addTask());
    declare('Egress', getStack('Later'));

    expect(listAdded()).toEqual(['Network Egress', 'Network Ingress']);
  });
});

describe('a rule that 0.4.0 has added', () => {
  const importClients = (stack: Stack): ec2.ISecurityGroup =>
    ec2.SecurityGroup.fromSecurityGroupId(stack, 'Known', 'sg-1', { allowAllOutbound: false });

  test("stays if it repeats only another job's", () => {
    const { shop, getStack, addTask, listAdded } = createApp();

    for (const stack of [shop, getStack('Reports')]) addTask({ securityGroups: [importClients(stack)] }, stack);
    getStack('Reports').node.addDependency(shop);

    expect(listAdded()).toEqual(['Reports Egress', 'Reports Ingress', 'Shop Egress', 'Shop Ingress']);
  });

  test("stays if the app's is in the server's stack, and that is deployed later", () => {
    const { shop, getStack, addTask, listAdded } = createApp();
    const later = getStack('Later');
    const server = ec2.SecurityGroup.fromSecurityGroupId(later, 'Server', 'sg-2');
    const connectsTo = [new ec2.Connections({ securityGroups: [server], defaultPort: POSTGRES })];

    addTask({ securityGroups: [importClients(shop)], connectsTo });
    importClients(later).addEgressRule(server, POSTGRES);
    new CfnOutput(later, 'Url', { value: new CfnWaitConditionHandle(shop, 'Handle').ref });

    expect(listAdded()).toEqual(['Shop Egress', 'Shop Ingress']);
  });
});

describe('securityGroupsHaveRules', () => {
  test.each([true, false])("adds no rule, and waits for the server's. The job has the app's group: %s", (hasGroup) => {
    const { vpc, clients, database, shop, addTask, listAdded } = createApp('Network Shop Shop');

    addTask({ securityGroupsHaveRules: true, securityGroups: hasGroup ? [clients] : undefined });
    database.connections.allowDefaultPortFrom(ec2.Peer.ipv4(vpc.vpcCidrBlock));

    expect(listAdded()).toEqual([]);
    expect(listAwaitedRules(shop)).toHaveLength(1);
  });

  test('does not run the job again', () => {
    const [before, after] = [createApp(), createApp()];

    before.addTask();
    after.addTask({ securityGroupsHaveRules: true });

    expect(theTask(after.shop)).toEqual(theTask(before.shop));
  });

  test('is rejected for a job that would add no rule', () => {
    expect(() => createApp().addTask({ securityGroupsHaveRules: true, connectsTo: [] })).toThrow(
      'securityGroupsHaveRules requires database or connectsTo',
    );
  });
});
