/**
 * What waits for what in a deployment. Start reading here.
 *
 * To find a resource's references, a walk renders it. A `Lazy` keeps its first value, so whatever the app or an aspect
 * adds to that resource afterwards, such as a container, can be missing from the template.
 *
 * | during       | you may read                                                          | add a dependency with |
 * |--------------|-----------------------------------------------------------------------|-----------------------|
 * | construction | the tree (`listResources`, `findRootStack`). Use no walk              | `node.addDependency`  |
 * | aspects      | declared dependencies, and the resources that are earlier in the tree | `node.addDependency`  |
 * | validation   | everything                                                            | `addLateDependency`   |
 *
 * The aspects visit the tree in order, and `whenComplete` is one of them. A walk that renders all that it reaches can
 * reach a later resource, so start it only from what your construct needs, and give it no further edges. Even an earlier
 * resource can change while an aspect visits a later one, so skip a walk whose result cannot matter. Across root stacks,
 * `isDeployedAfter` renders what `collectEarlierStacks` does.
 *
 * | question                               | walk                         | newly renders     | in a nested stack |
 * |----------------------------------------|------------------------------|-------------------|-------------------|
 * | What does a resource name or declare?  | `listDependencies`           | that resource     | what is named     |
 * | Which resources does it wait for?      | `DependencyGraph`            | all it reaches    | everything        |
 * | Which custom resources?                | `CustomResourceDependencies` | all it reaches    | what is named     |
 * | Which others, through a nested stack?  | `NestedStackDependencies`    | earlier resources | everything        |
 * | Does a value wait for a resource?      | `isKnownOnlyAfter`           | all it reaches    | what is named     |
 * | Which stacks does a stack wait for?    | `collectEarlierStacks`       | earlier resources | everything        |
 * | Does a resource follow a task?         | `isDeployedAfter`            | all it reaches    | everything        |
 * | In validation, does it follow another? | `waitsInFinalOrder`          | all it reaches    | everything        |
 */
export { findAccessResources } from './access-resources';
export { listDependencies, listResources } from './direct-dependencies';
export { CustomResourceDependencies, isCustomResource } from './earlier-custom-resources';
export { DependencyGraph, isKnownOnlyAfter } from './earlier-resources';
export { collectEarlierStacks, findRootStack, isDeployedAfter, listDeployedWith } from './earlier-stacks';
export { addLateDependency, collectInFinalOrder, waitsInFinalOrder } from './final-order';
export { NestedStackDependencies } from './through-nested-stacks';
