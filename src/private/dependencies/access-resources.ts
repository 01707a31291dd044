/** Finds what gives a function or a job its access, so that a resource can wait for it. */
import { CfnResource, Stack } from 'aws-cdk-lib';
import * as ec2 from 'aws-cdk-lib/aws-ec2';
import * as iam from 'aws-cdk-lib/aws-iam';
import { IConstruct } from 'constructs';
import { createValueMatcher } from '../template-graph';

/** The resource types that can give access: policies of any service, and security group rules. */
const ACCESS_TYPES = /^AWS::(?:.*Policy|EC2::SecurityGroup(?:Ingress|Egress))$/;

const ENDPOINT = 'AWS::EC2::VPCEndpoint';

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
