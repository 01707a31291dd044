/**
 * Finds the resources that a job needs, but that nothing on its way refers to.
 *
 * A reference waits for a subnet, but not for its routes, because a route refers to its table and not the other way
 * round. The same holds for the mount targets of a file system, and the instances of a cluster. Reading the templates
 * also covers L1 constructs, and whatever the app has defined outside the construct that it belongs to.
 */
import { CfnResource, Stack } from 'aws-cdk-lib';
import * as autoscaling from 'aws-cdk-lib/aws-autoscaling';
import * as ec2 from 'aws-cdk-lib/aws-ec2';
import { findRootStack, listResources } from '../../private/dependencies';
import { findReferences, findResourceReferences, FoundReference } from '../../private/template-graph';

/** What a job runs on or with. The search follows references to these, and to nothing else, such as a bucket. */
const INFRASTRUCTURE = new Set([
  'AWS::DocDB::DBCluster',
  'AWS::EC2::Instance',
  'AWS::EC2::NatGateway',
  'AWS::EC2::NetworkAcl',
  'AWS::EC2::RouteTable',
  'AWS::EC2::SecurityGroup',
  'AWS::EC2::Subnet',
  'AWS::EC2::VPC',
  'AWS::ECS::CapacityProvider',
  'AWS::ECS::Cluster',
  'AWS::EFS::AccessPoint',
  'AWS::EFS::FileSystem',
  'AWS::IAM::InstanceProfile',
  'AWS::IAM::Role',
  'AWS::Neptune::DBCluster',
  'AWS::RDS::DBCluster',
  'AWS::RDS::DBProxy',
  'AWS::RDS::DBProxyEndpoint',
  'AWS::SecretsManager::Secret',
  'AWS::SecretsManager::SecretTargetAttachment',
]);

interface Attachment {
  /** The properties that name what the resource is attached to. */
  readonly to: readonly string[];
  /** Set if those properties may also name resources of other types, to which nothing is attached. */
  readonly type?: string;
  /** Set if the resource's other references are no concern of the job, such as the peer in a rule. */
  readonly isLast?: boolean;
}

const ATTACHMENTS: Readonly<Partial<Record<string, Attachment>>> = {
  'AWS::AutoScaling::AutoScalingGroup': { to: ['LaunchConfigurationName', 'LaunchTemplate', 'MixedInstancesPolicy'] },
  // An instance learns its cluster from its user data.
  'AWS::AutoScaling::LaunchConfiguration': { to: ['UserData'], type: 'AWS::ECS::Cluster' },
  'AWS::EC2::LaunchTemplate': { to: ['UserData'], type: 'AWS::ECS::Cluster' },
  'AWS::EC2::NetworkAclEntry': { to: ['NetworkAclId'] },
  'AWS::EC2::Route': { to: ['RouteTableId'] },
  'AWS::EC2::SecurityGroupEgress': { to: ['GroupId', 'DestinationSecurityGroupId'], isLast: true },
  'AWS::EC2::SecurityGroupIngress': { to: ['GroupId', 'SourceSecurityGroupId'], isLast: true },
  'AWS::EC2::SubnetNetworkAclAssociation': { to: ['SubnetId'] },
  'AWS::EC2::SubnetRouteTableAssociation': { to: ['SubnetId'] },
  'AWS::EC2::TransitGatewayAttachment': { to: ['VpcId'], isLast: true },
  'AWS::EC2::TransitGatewayVpcAttachment': { to: ['VpcId'], isLast: true },
  'AWS::EC2::VPCEndpoint': { to: ['VpcId'] },
  'AWS::EC2::VPCGatewayAttachment': { to: ['VpcId'] },
  'AWS::ECS::ClusterCapacityProviderAssociations': { to: ['Cluster'] },
  'AWS::EFS::MountTarget': { to: ['FileSystemId'] },
  'AWS::IAM::ManagedPolicy': { to: ['Roles'], isLast: true },
  'AWS::IAM::Policy': { to: ['Roles'], isLast: true },
  'AWS::IAM::RolePolicy': { to: ['RoleName'], isLast: true },
  // A run would create the log group that is named after its function or project, whose own creation would then fail.
  'AWS::Logs::LogGroup': { to: ['LogGroupName'], isLast: true },
  // A database cluster accepts no connections before it has an instance.
  'AWS::DocDB::DBInstance': { to: ['DBClusterIdentifier'], isLast: true },
  'AWS::Neptune::DBInstance': { to: ['DBClusterIdentifier'], isLast: true },
  'AWS::RDS::DBInstance': { to: ['DBClusterIdentifier'], isLast: true },
  // CloudFormation completes it when the proxy can serve connections: https://github.com/aws/aws-cdk/issues/8919
  'AWS::RDS::DBProxyTargetGroup': { to: ['DBProxyName'] },
  'AWS::SecretsManager::ResourcePolicy': { to: ['SecretId'], isLast: true },
  // It adds a database's host and port to the secret.
  'AWS::SecretsManager::SecretTargetAttachment': { to: ['SecretId'] },
};

/**
 * Searches the stack of a task's resource, and the stacks that it is nested in. Any other stack that the job refers to
 * is complete before the task's stack begins.
 *
 * @param needed what the job is known to need
 */
export function findAttachments(resource: CfnResource, needed: readonly CfnResource[]): CfnResource[] {
  const attached = indexAttachments(resource);

  const attachments = new Set<CfnResource>();
  const visited = new Set([resource, ...needed]);
  // The loop also visits the resources that it adds.
  for (const current of visited) {
    for (const { element } of findResourceReferences(current, [])) {
      if (CfnResource.isCfnResource(element) && INFRASTRUCTURE.has(element.cfnResourceType)) visited.add(element);
    }
    for (const attachment of attached.get(current) ?? []) {
      attachments.add(attachment);
      if (ATTACHMENTS[attachment.cfnResourceType]?.isLast !== true) visited.add(attachment);
    }
  }

  return [...attachments];
}

/** Returns the attachments by the resource that they are attached to. */
function indexAttachments(resource: CfnResource): ReadonlyMap<unknown, readonly CfnResource[]> {
  const root = findRootStack(resource);
  const stacks = resource.node.scopes.filter((scope) => Stack.isStack(scope) && findRootStack(scope) === root);

  const index = new Map<unknown, CfnResource[]>();
  for (const candidate of listResources([root])) {
    const { to, type } = ATTACHMENTS[candidate.cfnResourceType] ?? {};
    const names = to?.map((name) => name.toLowerCase());
    if (names === undefined || !stacks.includes(candidate.stack)) continue;

    for (const { path, element } of findCandidateReferences(candidate)) {
      if (!path.some((name) => names.includes(name.toLowerCase()))) continue;
      if (type !== undefined && !(CfnResource.isCfnResource(element) && element.cfnResourceType === type)) continue;
      index.set(element, [...(index.get(element) ?? []), candidate]);
    }
  }

  return index;
}

/** The user data in a template keeps its first value, which would discard what the app's aspects have yet to add. */
function findCandidateReferences(candidate: CfnResource): FoundReference[] {
  const { scope } = candidate.node;
  const isUserData = ATTACHMENTS[candidate.cfnResourceType]?.to.includes('UserData') === true;
  const hasUserData = scope instanceof ec2.LaunchTemplate || scope instanceof autoscaling.AutoScalingGroup;
  return isUserData && hasUserData
    ? findReferences({ UserData: scope.userData?.render() }, candidate)
    : findResourceReferences(candidate, []);
}
