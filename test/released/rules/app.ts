/** Jobs that connect to a database. */
import { mkdtempSync } from 'node:fs';
import * as path from 'node:path';
import { App, NestedStack, Stack } from 'aws-cdk-lib';
import { Template } from 'aws-cdk-lib/assertions';
import * as ec2 from 'aws-cdk-lib/aws-ec2';
import * as rds from 'aws-cdk-lib/aws-rds';
import { DeployTask, type HandlerJobOptions, Job, JobDatabase, ProviderHandler } from 'cdk-custom-resource-kit';

export interface Resource {
  readonly Type: string;
  readonly Properties: Readonly<Record<string, unknown>>;
  readonly DeletionPolicy?: string;
}

export interface Arrangement {
  /** The stacks of the VPC, the job's groups, the database and the task. A name in lowercase is nested in `Root`. */
  readonly stacks: string;
  /** @default - one group that limits outbound traffic */
  readonly groups?: 'none' | 'two' | 'imported';
  readonly addRules?: (clients: ec2.ISecurityGroup, servers: ec2.ISecurityGroup, vpc: ec2.IPeer) => void;
  readonly options?: HandlerJobOptions;
  readonly edit?: (stack: Stack) => void;
}

const { POSTGRES } = ec2.Port;

export const REPEATED: Arrangement = {
  stacks: 'One One One One',
  addRules: (clients, servers, vpc) => {
    servers.addIngressRule(vpc, POSTGRES);
    clients.addEgressRule(servers, POSTGRES);
  },
};

export const ARRANGEMENTS: Readonly<Record<string, Arrangement>> = {
  'no group': { stacks: 'Network Network Data Shop', groups: 'none' },
  'one stack': { stacks: 'One One One One' },
  'a group beside the task': { stacks: 'Network Shop Data Shop' },
  'a group beside the database': { stacks: 'Network Data Data Shop' },
  'a group in a stack of its own': { stacks: 'Network Groups Data Shop' },
  'a group in a nested stack': { stacks: 'network groups data shop' },
  'a group in the parent': { stacks: 'Root Root data shop' },
  'an imported group': { stacks: 'Network Imports Data Shop', groups: 'imported' },
  'rules for the VPC': {
    stacks: 'Network Groups Data Shop',
    addRules: (clients, servers, vpc) => {
      servers.addIngressRule(vpc, POSTGRES);
      clients.addEgressRule(vpc, POSTGRES);
    },
  },
  'only an ingress rule': {
    stacks: 'One One One One',
    addRules: (clients, servers) => servers.addIngressRule(clients, POSTGRES),
  },
  'a wider egress rule': {
    stacks: 'One One One One',
    addRules: (clients) => clients.addEgressRule(ec2.Peer.anyIpv4(), POSTGRES),
  },
  'a repeated egress rule': REPEATED,
  'a repeated egress rule in one of two groups': { ...REPEATED, groups: 'two' },
};

/** @returns the groups, their rules, and what decides whether the job runs again, by `stack/logical ID` */
export function synth({ stacks: names, groups, addRules, options, edit }: Arrangement): Record<string, Resource> {
  const app = new App({ outdir: mkdtempSync(path.join(__dirname, 'assembly-')), stackTraces: false });
  const stacks = new Map<string, Stack>();
  const getStack = (id = ''): Stack => {
    const stack = stacks.get(id) ?? (/^[a-z]/.test(id) ? new NestedStack(getStack('Root'), id) : new Stack(app, id));
    stacks.set(id, stack);
    return stack;
  };
  const at = (index: number): Stack => getStack(names.split(' ')[index]);
  const vpc = new ec2.Vpc(at(0), 'Vpc', { maxAzs: 2 });
  const limited = { vpc, allowAllOutbound: false };
  const clients =
    groups === 'imported'
      ? ec2.SecurityGroup.fromSecurityGroupId(at(1), 'Clients', 'sg-1', limited)
      : new ec2.SecurityGroup(at(1), 'Clients', limited);
  const others = groups === 'two' ? [new ec2.SecurityGroup(at(1), 'Other', limited)] : [];
  const servers = new ec2.SecurityGroup(at(2), 'Servers', { vpc });
  const engine = rds.DatabaseInstanceEngine.POSTGRES;
  const database = JobDatabase.fromInstance(
    new rds.DatabaseInstance(at(2), 'Database', { engine, vpc, securityGroups: [servers] }),
  );
  addRules?.(clients, servers, ec2.Peer.ipv4('10.0.0.0/16'));
  const securityGroups = groups === 'none' ? undefined : [clients, ...others];
  const handler = ProviderHandler.fromPython(path.join(__dirname, '../jobs/code/python/index.py'));
  new DeployTask(at(3), 'Migrate', { job: Job.fromHandler(handler, { vpc, securityGroups, database, ...options }) });
  edit?.(at(3));

  const entries = [...stacks].flatMap(([name, stack]) =>
    Object.entries<Resource>(Template.fromStack(stack).toJSON().Resources ?? {}).flatMap(
      ([id, resource]): [string, Resource][] => {
        const { Type, Properties = {}, DeletionPolicy } = resource;
        const { version, job, rerunOn } = Properties;
        if (Type === 'Custom::DeployTask') return [[`${name}/${id}`, { Type, Properties: { version, job, rerunOn } }]];
        return Type.startsWith('AWS::EC2::SecurityGroup')
          ? [[`${name}/${id}`, { Type, Properties, DeletionPolicy }]]
          : [];
      },
    ),
  );
  return JSON.parse(JSON.stringify(Object.fromEntries(entries)));
}
