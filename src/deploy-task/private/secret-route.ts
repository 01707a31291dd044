/**
 * Warns if a job's function cannot reach Secrets Manager. Otherwise, the job fails only after its database has been
 * created. Only subnets that the app defines are judged, because it shows all of their routes, and
 * likewise only its own security groups.
 */
import { CfnResource } from 'aws-cdk-lib';
import * as ec2 from 'aws-cdk-lib/aws-ec2';
import * as lambda from 'aws-cdk-lib/aws-lambda';
import { Construct } from 'constructs';
import { coversPort, includes, listIds, listRules } from './rules';
import { toMembers } from '../../contract/values';
import { spellName } from '../../private/checks';
import { listResources } from '../../private/dependencies';
import { findReferencedResources, resolveKeepingReferences } from '../../private/template-graph';
import { addWarning } from '../../private/warnings';
import { duringValidation } from '../../private/when-complete';

const HTTPS_PORT = 443;

export function warnOfUnreachableSecrets(scope: Construct, fn: lambda.Function): void {
  // Only validations run after the aspects of every stack, and the endpoint may be in any of them.
  duringValidation(scope, () => {
    const resources = listResources([scope.node.root]);
    if (fn.isBoundToVpc) warnOfClosedGroups(scope, fn.connections.securityGroups, resources);

    const subnet = findReferencedResources(toMembers(fn.node.defaultChild).vpcConfig, fn)
      .filter((resource) => resource instanceof ec2.CfnSubnet)
      .find((candidate) => !hasRoute(candidate, resources) && !hasEndpoint(candidate, resources));
    if (subnet === undefined) return;

    const endpoint = `vpc.${spellName('addInterfaceEndpoint')}`;
    const service = 'ec2.InterfaceVpcEndpointAwsService.SECRETS_MANAGER';
    const isPython = endpoint.includes('_');
    const line = `${endpoint}(${isPython ? `"Secrets", service=${service}` : `'Secrets', { service: ${service} }`})`;
    addWarning(
      scope,
      'secretIsUnreachable',
      `The job cannot read its secret, because ${subnet.node.scope?.node.path} has no route to Secrets Manager. ` +
        `Add an endpoint with ${line}, or run the job in subnets with a NAT gateway. If the route is defined outside ` +
        'this app, acknowledge this warning.',
    );
  });
}

/** The job does not add this rule itself, because only the app knows where it may send. */
function warnOfClosedGroups(
  scope: Construct,
  groups: readonly ec2.ISecurityGroup[],
  resources: readonly CfnResource[],
): void {
  const [first] = groups;
  if (first === undefined || groups.some((group) => group.allowAllOutbound || !(group instanceof ec2.SecurityGroup))) {
    return;
  }

  // In a VPC, a group's `Ref` is its ID, too.
  const refs = listResources(groups).filter((resource) => resource instanceof ec2.CfnSecurityGroup);
  const ids = [...listIds(groups), ...refs.map((group) => resolveKeepingReferences(group.ref, group, new Map()))];
  if (listRules(resources, 'Egress').some((rule) => includes(ids, rule.group) && coversPort(rule, [HTTPS_PORT]))) {
    return;
  }

  addWarning(
    scope,
    'secretIsUnreachable',
    `The job cannot read its secret, because no rule lets ${first.node.path} send to port ${HTTPS_PORT}. Call the ` +
      `group's ${spellName('addEgressRule')} with ec2.Port.HTTPS, for the VPC's CIDR if that has an endpoint of Secrets ` +
      'Manager, and otherwise for any address. If the rule is defined outside this app, acknowledge this warning.',
  );
}

function refersTo(resource: CfnResource, value: unknown, targets: readonly CfnResource[]): boolean {
  return findReferencedResources(value, resource).some((referenced) => targets.includes(referenced));
}

/**
 * Any route may lead there, such as one to a transit gateway. But a function has no public address, so it cannot use an
 * internet gateway: https://docs.aws.amazon.com/lambda/latest/dg/configuration-vpc-internet.html
 */
function hasRoute(subnet: ec2.CfnSubnet, resources: readonly CfnResource[]): boolean {
  const tables = resources
    .filter((resource) => resource instanceof ec2.CfnSubnetRouteTableAssociation)
    .filter((association) => refersTo(association, association.subnetId, [subnet]))
    .flatMap((association) => findReferencedResources(association.routeTableId, association));
  const gateways = resources.filter((resource) => resource instanceof ec2.CfnInternetGateway);
  const routes = resources.filter((resource) => resource instanceof ec2.CfnRoute);

  return (
    tables.length === 0 ||
    routes.some((route) => refersTo(route, route.routeTableId, tables) && !refersTo(route, route.gatewayId, gateways))
  );
}

/** A VPC that the app only imports may have an endpoint already. */
function hasEndpoint(subnet: ec2.CfnSubnet, resources: readonly CfnResource[]): boolean {
  const vpcs = findReferencedResources(subnet.vpcId, subnet);
  return (
    vpcs.length === 0 ||
    resources
      .filter((resource) => resource instanceof ec2.CfnVPCEndpoint)
      .filter((endpoint) => endpoint.privateDnsEnabled !== false && refersTo(endpoint, endpoint.vpcId, vpcs))
      .some((endpoint) => JSON.stringify(endpoint.stack.resolve(endpoint.serviceName) ?? '').includes('secretsmanager'))
  );
}
