/** Adds dependencies during validation, which is the only time at which every other one is known. */
import { CfnResource } from 'aws-cdk-lib';
import { listDependencies } from './direct-dependencies';
import { DependencyGraph } from './earlier-resources';
import { findElement, resolveResource } from '../template-graph';

/** The logical ID in a `Ref`, an `Fn::GetAtt` or a variable of `Fn::Sub`, as JSON. */
const LOGICAL_ID = /(?<="Ref":"|"Fn::GetAtt":\[?"|\$\{)[A-Za-z\d]+/g;

const dependencies = new WeakMap<CfnResource, readonly CfnResource[]>();

/** Whether a resource waits for another, directly or not. Call it only during validation. */
export function waitsInFinalOrder(resource: CfnResource, other: CfnResource): boolean {
  return collectInFinalOrder(resource).has(other);
}

/** Returns a resource, and all that it waits for. Call it only during validation. */
export function collectInFinalOrder(resource: CfnResource): ReadonlySet<CfnResource> {
  return new DependencyGraph(listFinalDependencies).collect([resource]);
}

/**
 * `node.addDependency` has no effect during validation. Newer versions of aws-cdk-lib print a deprecation warning for
 * `addDependency`, and the oldest supported one lacks its successor.
 *
 * A nested template already has its hash by then, so the dependency must follow from the rest of that template.
 */
export function addLateDependency(resource: CfnResource, target: CfnResource): void {
  const successor: CfnResource['addDependency'] | undefined = Reflect.get(resource, 'addResourceDependency');
  const add = successor ?? resource.addDependency;
  add.call(resource, target);

  dependencies.delete(resource);
}

function listFinalDependencies(resource: CfnResource): readonly CfnResource[] {
  const found = dependencies.get(resource) ?? [...listDependencies(resource), ...findByLogicalId(resource)];
  dependencies.set(resource, found);
  return found;
}

/** `Fn.ref`, `Fn.sub`, an override or an included template can name a resource without a reference to it. */
function findByLogicalId(resource: CfnResource): CfnResource[] {
  const { Properties = {}, Metadata = {}, DependsOn = [] } = resolveResource(resource);
  const logicalIds = [...(JSON.stringify([Properties, Metadata]).match(LOGICAL_ID) ?? []), ...[DependsOn].flat()];

  const elements = logicalIds.flatMap((logicalId) => findElement(resource.stack, logicalId) ?? []);
  return elements.filter((element) => CfnResource.isCfnResource(element));
}
