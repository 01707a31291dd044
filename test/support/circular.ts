/** Detects circular dependencies between the resources of a template. */
import { sortByDependencies } from '../../local/cloudformation/template/dependency-graph';
import { listCalls, listReferences } from '../../local/cloudformation/template/references';
import { parseTemplate } from '../../local/cloudformation/template/template';

/**
 * Throws CloudFormation's "Circular dependency between resources" if `Ref`, `Fn::GetAtt`, `Fn::Sub` or `DependsOn` lead
 * from a resource back to itself.
 */
export function checkNotCircular(template: unknown): void {
  const { resources } = parseTemplate(template);
  sortByDependencies(
    new Map(
      [...resources].map(([id, { properties, dependsOn }]) => {
        const named = listCalls(properties, () => true, '')
          .flatMap(listReferences)
          .map(({ name }) => name);
        return [id, new Set([...dependsOn, ...named].filter((name) => resources.has(name)))];
      }),
    ),
  );
}
