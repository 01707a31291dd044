/** Lists what a resource waits for directly. These are the edges that every walk in this folder follows. */
import { CfnResource } from 'aws-cdk-lib';
import { Dependable, IConstruct, IDependable } from 'constructs';
import { findReferencedResources, renderResource } from '../template-graph';

/**
 * Lists a resource's direct dependencies: the resources that it refers to, and those that the app declared with
 * `addDependency`, on the resource itself or on the node of an enclosing construct.
 */
export function listDependencies(resource: CfnResource): CfnResource[] {
  return [...findReferencedResources(renderResource(resource), resource), ...listDeclaredDependencies(resource)];
}

/** Lists only those from `addDependency`, for which nothing is rendered. */
export function listDeclaredDependencies(resource: CfnResource): CfnResource[] {
  const inherited = resource.node.scopes
    .flatMap((construct) => construct.node.dependencies)
    .flatMap((construct) => construct.node.findAll());
  return [...resource.obtainDependencies(), ...inherited].filter((dependency) => CfnResource.isCfnResource(dependency));
}

export function listResources(dependables: readonly IDependable[]): CfnResource[] {
  return dependables
    .flatMap((dependable): IConstruct[] => Dependable.of(dependable).dependencyRoots)
    .flatMap((root) => root.node.findAll())
    .filter((construct) => CfnResource.isCfnResource(construct));
}
