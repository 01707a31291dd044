/**
 * Finds policies and network rules that the provider's function needs, but that the author made without the
 * provider.
 *
 * The provider's resources have to wait for them, too.
 */
import { CfnResource, Stack } from 'aws-cdk-lib';
import * as lambda from 'aws-cdk-lib/aws-lambda';
import { IConstruct } from 'constructs';
import { CustomResourcesBefore } from '../permissions/custom-resources-before';

/** Types of resources that may name the function: policies of any service, and rules of security groups. */
const NAMES_FUNCTION = /^AWS::(?:.*Policy|EC2::SecurityGroup(?:Ingress|Egress))$/;

const ENDPOINT = 'AWS::EC2::VPCEndpoint';

/**
 * Looks in the function's stack. Leaves out what waits for a resource of the provider, because that resource
 * would then wait for itself.
 *
 * @param settings the function's asynchronous settings, on which all resources of the provider depend
 */
export function findReach(handlerFunction: lambda.IFunction, settings: IConstruct): CfnResource[] {
  const stack = Stack.of(handlerFunction);
  const textOf = (value: unknown): string => JSON.stringify(stack.resolve(value));
  const { role, isBoundToVpc } = handlerFunction;
  const names = [
    ...(role === undefined ? [] : [role.roleName, role.roleArn]),
    ...(isBoundToVpc ? handlerFunction.connections.securityGroups.map((group) => group.securityGroupId) : []),
  ].map(textOf);
  const customResources = new CustomResourcesBefore();
  return stack.node
    .findAll()
    .filter((construct) => CfnResource.isCfnResource(construct))
    .filter((resource) => {
      if (resource.cfnResourceType === ENDPOINT) return isBoundToVpc;
      if (!NAMES_FUNCTION.test(resource.cfnResourceType)) return false;
      const text = textOf(resource._toCloudFormation());
      return names.some((name) => text.includes(name));
    })
    .filter((resource) => ![...customResources.beforeResource(resource)].some((custom) => isServed(custom, settings)));
}

/** Whether a resource belongs to the provider with these settings. */
export function isServed(resource: CfnResource, settings: IConstruct): boolean {
  return resource.node.scopes.some((construct) => construct.node.dependencies.includes(settings));
}
