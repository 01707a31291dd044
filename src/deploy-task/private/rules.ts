/** Reads the app's security group rules, in a form that can be compared across stacks. */
import { CfnResource, Reference, Tokenization } from 'aws-cdk-lib';
import * as ec2 from 'aws-cdk-lib/aws-ec2';
import { IConstruct } from 'constructs';
import { isCopied } from './database';
import { isPlain } from '../../contract/values';
import { findReferencedResources, resolveKeepingReferences } from '../../private/template-graph';

type Properties = Readonly<Record<string, unknown>>;

export type Direction = 'Ingress' | 'Egress';

export interface Rule {
  /** The rule's own resource, or the group that has it inside. */
  readonly resource: CfnResource;
  readonly group: unknown;
  readonly peer: unknown;
  readonly properties: Properties;
  /** The same for all resources that describe the same rule of EC2. */
  readonly key: string;
}

/**
 * The ports of servers without a `Port`, by type and engine. For Aurora PostgreSQL, aws-cdk-lib always sets one.
 *
 * @see https://docs.aws.amazon.com/AmazonRDS/latest/APIReference/API_CreateDBInstance.html
 * @see https://docs.aws.amazon.com/AWSCloudFormation/latest/TemplateReference/aws-resource-rds-dbcluster.html#cfn-rds-dbcluster-port
 */
const DEFAULT_PORTS: Readonly<Record<string, number>> = {
  'AWS::RDS::DBInstance postgres': 5432,
  'AWS::RDS::DBInstance mysql': 3306,
  'AWS::RDS::DBInstance mariadb': 3306,
  'AWS::RDS::DBCluster aurora-mysql': 3306,
};

const PEERS = [
  'SourceSecurityGroupId',
  'DestinationSecurityGroupId',
  'CidrIp',
  'CidrIpv6',
  'SourcePrefixListId',
  'DestinationPrefixListId',
];

/** Lists the rules that are resources of their own, and those inside a group. One with a condition may not exist. */
export function listRules(resources: readonly CfnResource[], direction: Direction): Rule[] {
  return resources.flatMap((resource) => {
    const isRule = resource.cfnResourceType === `AWS::EC2::SecurityGroup${direction}`;
    if (resource.cfnOptions.condition !== undefined || !(isRule || resource instanceof ec2.CfnSecurityGroup)) return [];

    const references = new Map<string, Reference>();
    const own = readProperties(resource, references);
    const group = resource instanceof ec2.CfnSecurityGroup ? resolve(resource.attrGroupId, resource) : own.GroupId;
    const rules = isRule ? [own] : own[`SecurityGroup${direction}`];

    return [rules]
      .flat()
      .filter(isPlain)
      .map((properties) => {
        const peer = PEERS.map((name) => properties[name]).find((value) => value !== undefined);
        const ports = [properties.FromPort, properties.ToPort].map((port) => normalizePort(port, references));
        const key = JSON.stringify([group, peer, isTcp(properties) ? 'tcp' : properties.IpProtocol, ...ports]);
        return { resource, group, peer, properties, key };
      });
  });
}

const isTcp = ({ IpProtocol }: Properties): boolean => ['tcp', '6'].includes(String(IpProtocol));

export function coversPort({ properties }: Rule, ports: readonly unknown[]): boolean {
  const { IpProtocol, FromPort, ToPort } = properties;
  if (String(IpProtocol) === '-1') return true;
  if (!isTcp(properties)) return false;
  const isInRange = (port: unknown): boolean => Number(FromPort) <= Number(port) && Number(port) <= Number(ToPort);
  return includes(ports, FromPort) || ports.some(isInRange);
}

/** The default port of a database is an attribute, but a rule may have its number, such as `Port.POSTGRES`. */
export function listFormsOfPort(port: ec2.Port, scope: IConstruct): unknown[] {
  const { ipProtocol, fromPort, toPort } = port.toRuleJson();
  if (ipProtocol !== 'tcp' || fromPort !== toPort) return [];
  const value = Tokenization.stringifyNumber(fromPort);
  return [resolve(value, scope), ...findReferencedResources(value, scope).map(findPortOfServer)];
}

function normalizePort(port: unknown, references: ReadonlyMap<string, Reference>): unknown {
  const [, reference] = [...references].find(([Ref]) => includes([{ Ref }], port)) ?? [];
  const known = findPortOfServer(reference?.target) ?? port;
  return typeof known === 'string' ? Number(known) : known;
}

function findPortOfServer(server: IConstruct | undefined): unknown {
  if (!CfnResource.isCfnResource(server) || !server.cfnResourceType.startsWith('AWS::RDS::')) return undefined;
  const properties = readProperties(server, new Map());
  const kind = `${server.cfnResourceType} ${properties.Engine}`;
  return properties.Port ?? (isCopied(properties) ? undefined : DEFAULT_PORTS[kind]);
}

export const listIds = (groups: readonly ec2.ISecurityGroup[]): unknown[] =>
  groups.map((group) => resolve(group.securityGroupId, group));

export const includes = (values: readonly unknown[], value: unknown): boolean =>
  value !== undefined && values.some((candidate) => JSON.stringify(candidate) === JSON.stringify(value));

function readProperties(resource: CfnResource, references: Map<string, Reference>): Properties {
  const properties = resolveKeepingReferences(resource, resource, references);
  return isPlain(properties) ? properties : {};
}

/** The result is the same in every stack. */
const resolve = (value: string, scope: IConstruct): unknown => resolveKeepingReferences(value, scope, new Map());
