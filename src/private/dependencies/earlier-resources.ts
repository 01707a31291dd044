/** Determines which resources wait for which in a deployment. */
import { CfnResource, CfnStack, Stack } from 'aws-cdk-lib';
import { IConstruct } from 'constructs';
import { listDependencies, listResources } from './direct-dependencies';
import { findReferencedResources } from '../template-graph';

/** Caches the direct dependencies, so use a new instance whenever one has been added. */
export class DependencyGraph {
  private readonly direct = new Map<CfnResource, readonly CfnResource[]>();

  constructor(private readonly listDirect: (resource: CfnResource) => readonly CfnResource[] = listDependencies) {}

  /** Returns the resources, and all that they depend on. */
  public collect(resources: readonly CfnResource[]): ReadonlySet<CfnResource> {
    const found = new Set(resources);
    // The loop also visits the resources that it adds.
    for (const resource of found) {
      const direct = this.direct.get(resource) ?? widenAll(this.listDirect(resource), resource);
      this.direct.set(resource, direct);
      for (const dependency of direct) found.add(dependency);
    }
    return found;
  }

  /** Returns a shortest chain of dependencies from one of the resources to `last`, which they depend on. */
  public findPath(resources: readonly CfnResource[], last: CfnResource): CfnResource[] {
    if (resources.includes(last)) return [last];
    // `collect` returns the nearest resources first.
    const previous = [...this.collect(resources)].find((resource) => this.direct.get(resource)?.includes(last));
    return previous === undefined ? [] : [...this.findPath(resources, previous), last];
  }

  /** Whether something that the resource waits for also waits for the resource. */
  public dependsOnItself(resource: CfnResource): boolean {
    return [...this.collect([resource])].some(
      (dependency) => dependency !== resource && this.direct.get(dependency)?.includes(resource),
    );
  }
}

/**
 * Whether a value is only known after `awaited` has been created.
 *
 * @param scope where the value is used
 */
export function isKnownOnlyAfter(awaited: CfnResource, value: unknown, scope: IConstruct): boolean {
  const needed = new Set(findReferencedResources(value, scope));
  // The loop also visits the resources that it adds.
  for (const resource of needed) for (const dependency of listDependencies(resource)) needed.add(dependency);
  return needed.has(awaited);
}

/** A resource outside a nested stack can only wait for all of that stack, and so for what the stack waits for. */
export function widenAll(dependencies: readonly CfnResource[], dependent: IConstruct): CfnResource[] {
  const widened = new Set<CfnResource>();
  for (const dependency of dependencies) {
    // A dependency on a nested stack lists each of its resources, and each would list all of them again.
    if (widened.has(dependency)) continue;
    for (const resource of widen(dependency, dependent)) widened.add(resource);
  }
  return [...widened];
}

function widen(dependency: CfnResource, dependent: IConstruct): CfnResource[] {
  const isOtherNestedStack = (scope: IConstruct): scope is Stack =>
    Stack.isStack(scope) && scope.nested && !dependent.node.scopes.includes(scope);
  // `Stack.addDependency` orders two nested stacks by their resources in the parent.
  const siblings = dependency instanceof CfnStack ? (dependency.node.scope?.node.scope?.node.children ?? []) : [];
  const nested =
    dependency.node.scopes.find(isOtherNestedStack) ??
    siblings.filter(isOtherNestedStack).find(({ nestedStackResource }) => nestedStackResource === dependency);
  return nested === undefined ? [dependency] : listResources([nested, nested.nestedStackResource ?? nested]);
}
