/**
 * Finds policies and network rules that the provider's function needs, but that the author created without going
 * through the provider.
 *
 * The provider's resources must also depend on them.
 */
import { CfnResource, Stack } from 'aws-cdk-lib';
import * as ec2 from 'aws-cdk-lib/aws-ec2';
import * as iam from 'aws-cdk-lib/aws-iam';
import * as lambda from 'aws-cdk-lib/aws-lambda';
import { IConstruct } from 'constructs';
import { CustomResourceDependencies, isCustomResource } from '../../../private/dependencies';
import { createValueMatcher, findResourceReferences } from '../../../private/template-graph';

/** The resource types that can give the function access: policies of any service, and security group rules. */
const ACCESS_TYPES = /^AWS::(?:.*Policy|EC2::SecurityGroup(?:Ingress|Egress))$/;

const ENDPOINT = 'AWS::EC2::VPCEndpoint';

/**
 * Searches the function's stack. Skips anything that depends on a resource of the provider, because that resource would
 * then depend on itself.
 *
 * @param settings the function's asynchronous settings, on which all resources of the provider depend
 * @param known the resources that need not be found. Following their dependencies is most of the work
 */
export function findImplicitDependencies(
  handlerFunction: lambda.IFunction,
  settings: IConstruct,
  known: readonly IConstruct[],
): CfnResource[] {
  const { role, isBoundToVpc } = handlerFunction;
  const securityGroups = isBoundToVpc ? handlerFunction.connections.securityGroups : [];
  const customResources = new CustomResourceDependencies();
  return findAccessResources(Stack.of(handlerFunction), role ? [role] : [], securityGroups, known).filter(
    (resource) => ![...customResources.findForResource(resource)].some((custom) => isServed(custom, settings)),
  );
}

/**
 * Finds the policies that name one of the roles, and the rules and VPC endpoints for the security groups.
 *
 * @param known the resources to leave out, which saves rendering them
 */
export function findAccessResources(
  stack: Stack,
  roles: readonly iam.IRole[],
  securityGroups: readonly ec2.ISecurityGroup[],
  known: readonly IConstruct[] = [],
): CfnResource[] {
  const isMentioned = createValueMatcher(stack, [
    ...roles.flatMap(({ roleName, roleArn }) => [roleName, roleArn]),
    ...securityGroups.map(({ securityGroupId }) => securityGroupId),
  ]);

  return stack.node
    .findAll()
    .filter((construct) => CfnResource.isCfnResource(construct))
    .filter((resource) => {
      if (resource.cfnResourceType === ENDPOINT) return securityGroups.length > 0 && !known.includes(resource);
      return ACCESS_TYPES.test(resource.cfnResourceType) && !known.includes(resource) && isMentioned(resource);
    });
}

/**
 * Makes the custom resources that only refer to the function, such as aws-cdk-lib's `CustomResource`, wait for its
 * settings. They would otherwise be sent before the function can write logs or invoke the responder.
 */
export function delayOtherResources(handlerFunction: lambda.IFunction, settings: IConstruct): void {
  const owner = handlerFunction.node.defaultChild;
  for (const resource of Stack.of(handlerFunction).node.findAll()) {
    if (!CfnResource.isCfnResource(resource) || !isCustomResource(resource) || isServed(resource, settings)) continue;
    const token = findResourceReferences(resource, []).find(({ path }) =>
      path.some((name) => /^serviceToken$/i.test(name)),
    );
    if (token !== undefined && token.element === owner) resource.node.addDependency(settings);
  }
}

/** Whether a resource belongs to the provider with these settings. */
export function isServed(resource: CfnResource, settings: IConstruct): boolean {
  return resource.node.scopes.some((construct) => construct.node.dependencies.includes(settings));
}
