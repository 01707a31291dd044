/** Checks the logical IDs of `--stand-in` before the first stack is touched. */
import { AssemblyStack, listPublishedFiles, readTemplate } from '../../cloudformation/assembly/cloud-assembly';
import { hasHandler, STACK_TYPE } from '../../cloudformation/events/stack-event';
import { isCustomStandIn } from '../../cloudformation/resources/custom-stand-ins';
import { StackState } from '../../cloudformation/stack/stack-state';
import { parseTemplate } from '../../cloudformation/template/template';
import { UsageError } from '../usage-error';

/**
 * An ID applies to every selected stack that has it, and to their nested stacks.
 *
 * @param deployed the stacks of the state file
 * @throws UsageError if an ID names no custom resource, or one that its handler has created
 */
export function checkStandIns(
  logicalIds: readonly string[],
  stacks: readonly AssemblyStack[],
  deployed: readonly StackState[],
): void {
  if (logicalIds.length === 0) return;

  const known = new Set(stacks.flatMap(listCustomResources));
  const unknown = logicalIds.find((id) => !known.has(id));
  if (unknown !== undefined) {
    const fix = known.size === 0 ? 'Remove the option.' : `Pass one of these logical IDs: ${[...known].join(', ')}.`;
    throw new UsageError(`--stand-in: The selected stacks have no custom resource "${unknown}". ${fix}`, 'deploy');
  }

  const roots = deployed.filter(({ stackName }) => stacks.some((stack) => stack.stackName === stackName));
  for (const root of roots) {
    const created = listCreated(root, deployed).find((id) => logicalIds.includes(id));
    if (created === undefined) continue;

    const alternative = stacks.length > 1 ? ' If you mean the resource of another stack, deploy only that stack.' : '';
    throw new UsageError(
      `--stand-in: ${created} has already been created in ${root.stackName}, and a stand-in would orphan it. ` +
        `Remove the option, or destroy ${root.stackName} first.${alternative}`,
      'deploy',
    );
  }
}

/** Lists the logical IDs of the custom resources in a template, and in those of its nested stacks. */
function listCustomResources(source: Pick<AssemblyStack, 'directory' | 'templateFile'>): readonly string[] {
  const { directory } = source;
  const { resources } = parseTemplate(readTemplate(source));

  return [...resources.values()].flatMap(({ logicalId, type, properties }) => {
    if (hasHandler(type)) return [logicalId];
    if (type !== STACK_TYPE) return [];

    // The URL is not evaluated yet, but the CDK writes its object key in one piece.
    const url = JSON.stringify(properties.TemplateURL ?? '');
    const nested = listPublishedFiles(directory).find(({ objectKey }) => url.includes(`/${objectKey}"`));
    return nested === undefined ? [] : listCustomResources({ directory, templateFile: nested.path });
  });
}

/** Lists the logical IDs of what handlers have created in a stack, and in its nested stacks. */
function listCreated(stack: StackState, deployed: readonly StackState[]): readonly string[] {
  const own = [...stack.resources.values()]
    .filter((thing) => hasHandler(thing.type) && !thing.createFailed && !isCustomStandIn(thing))
    .map(({ logicalId }) => logicalId);
  const children = deployed.filter(({ parentId }) => parentId === stack.stackId);

  return [...own, ...children.flatMap((child) => listCreated(child, deployed))];
}
