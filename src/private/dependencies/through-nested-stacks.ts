/** Finds the custom resources that a value waits for only because a nested stack is deployed as a whole. */
import { CfnResource, CfnStack } from 'aws-cdk-lib';
import { IConstruct } from 'constructs';
import { listDeclaredDependencies, listDependencies } from './direct-dependencies';
import { CustomResourceDependencies, isCustomResource } from './earlier-custom-resources';
import { DependencyGraph, widenAll } from './earlier-resources';
import { findRootStack } from './earlier-stacks';
import { findReferencedResources } from '../template-graph';

/** Of a resource that the aspects have not visited, it sees only the declared dependencies, and no reference. */
export class NestedStackDependencies {
  /** Undefined if no value leads to a nested stack, as in most apps. */
  private readonly graph?: DependencyGraph;

  /**
   * @param named has already searched all the values. Rendering its resources again changes nothing
   * @param lastVisited the construct that the aspects have reached
   */
  constructor(
    private readonly named: CustomResourceDependencies,
    lastVisited: IConstruct,
  ) {
    const rendered = named.listRendered();
    if (!rendered.some((resource) => resource.stack.nested || resource instanceof CfnStack)) return;

    const all = lastVisited.node.root.node.findAll();
    const visited = all.slice(0, all.indexOf(lastVisited) + 1);
    const readable = new Set([...visited, ...rendered]);
    this.graph = new DependencyGraph((resource) => {
      const direct = readable.has(resource) ? listDependencies(resource) : listDeclaredDependencies(resource);
      return omitOtherRoots(direct, resource);
    });
  }

  /** @param scope where the value is used */
  public findForValue(value: unknown, scope: IConstruct): CfnResource[] {
    if (this.graph === undefined) return [];

    const referenced = omitOtherRoots(findReferencedResources(value, scope), scope);
    const direct = widenAll(referenced, scope);
    const awaited = [...this.graph.collect(direct)].filter(isCustomResource);
    const known = this.named.findForValue(value, scope);
    return awaited.filter((resource) => !known.has(resource));
  }
}

/** A root stack that this one waits for cannot wait for it in turn, so its resources need not be rendered. */
function omitOtherRoots(resources: readonly CfnResource[], scope: IConstruct): CfnResource[] {
  const root = findRootStack(scope);
  return resources.filter((resource) => findRootStack(resource) === root);
}
