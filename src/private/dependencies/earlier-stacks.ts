/** Determines which stacks of an app wait for which in a deployment. */
import { CfnResource, Stack } from 'aws-cdk-lib';
import { IConstruct } from 'constructs';
import { listDependencies, listResources } from './direct-dependencies';
import { DependencyGraph } from './earlier-resources';

/** Returns the stack that is deployed on its own, with all that are nested in it. */
export function findRootStack(construct: IConstruct): Stack {
  const stack = Stack.of(construct);
  return stack.nestedStackParent === undefined ? stack : findRootStack(stack.nestedStackParent);
}

/** Returns the constructs of a root stack and its nested stacks. Any other stack in its scope is deployed on its own. */
export function listDeployedWith(root: Stack): IConstruct[] {
  return root.node.findAll().filter((construct) => findRootStack(construct) === root);
}

/**
 * Returns the other root stacks that a root stack waits for. The CDK only derives them from references later.
 *
 * It does not read the resources that follow the task in the tree. Their aspects have not run yet, and a `Lazy` keeps
 * its first value.
 */
export function collectEarlierStacks(stack: Stack, task: IConstruct): ReadonlySet<Stack> {
  const all = task.node.root.node.findAll();
  const readable = new Set([...all.slice(0, all.indexOf(task)), ...task.node.findAll()]);

  const found = new Set([stack]);
  // The loop also visits the stacks that it adds.
  for (const current of found) {
    const resources = listDeployedWith(current).filter((construct) => CfnResource.isCfnResource(construct));
    const needed = [
      ...current.dependencies,
      ...resources.filter((resource) => readable.has(resource)).flatMap(listDependencies),
    ];
    for (const construct of needed) found.add(findRootStack(construct));
  }

  found.delete(stack);
  return found;
}

/** Whether a resource waits for a part of a task, or is in a stack that waits for the task's stack. */
export function isDeployedAfter(resource: CfnResource, part: IConstruct): boolean {
  const [own, other] = [findRootStack(part), findRootStack(resource)];
  if (own !== other) return [part, resource].some((last) => collectEarlierStacks(other, last).has(own));
  const awaited = new DependencyGraph().collect([resource]);
  return listResources([part]).some((ownResource) => awaited.has(ownResource));
}
