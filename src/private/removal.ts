/** Protects the parts that must be deleted, or retained, from app-wide removal policies. */
import { AspectPriority, Aspects, CfnResource, RemovalPolicy } from 'aws-cdk-lib';
import { IConstruct } from 'constructs';
import type { ResolvedResource } from './template-graph';

/** A retained policy is never revoked, and a retained name fails the next deployment. These parts hold no data. */
export function destroyOnRemoval({ node: { defaultChild: resource } }: IConstruct): void {
  if (!CfnResource.isCfnResource(resource)) return;
  resource.applyRemovalPolicy(RemovalPolicy.DESTROY);
  // `RemovalPolicies` replaces every policy, but no override.
  resource.addOverride('DeletionPolicy', 'Delete');
  resource.addOverride('UpdateReplacePolicy', 'Delete');
}

/** `RemovalPolicies` replaces every policy, but no override. */
export function retain(resource: CfnResource): void {
  for (const policy of ['DeletionPolicy', 'UpdateReplacePolicy']) resource.addOverride(policy, 'Retain');
}

const POLICY_TYPES: readonly string[] = ['AWS::IAM::Policy', 'AWS::IAM::ManagedPolicy'];

/** For a policy, or a role, whose policies aws-cdk-lib creates on demand. Without an app-wide policy, nothing changes. */
export function revokeOnRemoval(scope: IConstruct): void {
  const visit = (resource: IConstruct): void => {
    if (!CfnResource.isCfnResource(resource) || !POLICY_TYPES.includes(resource.cfnResourceType)) return;
    if (resource.cfnOptions.deletionPolicy !== undefined) resource.applyRemovalPolicy(RemovalPolicy.DESTROY);
  };
  Aspects.of(scope).add({ visit }, { priority: AspectPriority.READONLY });
}

export function isRetained({ DeletionPolicy, UpdateReplacePolicy }: ResolvedResource): boolean {
  return DeletionPolicy === 'Retain' && UpdateReplacePolicy === 'Retain';
}
