/** Selects the stacks of an operation, and checks all of them before the first is touched. */
import { existsSync } from 'node:fs';
import { distributeParameters } from './stack-parameters';
import { AssemblyStack, checkAnnotations } from '../../cloudformation/assembly/cloud-assembly';
import { selectByStackName, selectStack } from '../../cloudformation/stack/select-stack';
import { StackState } from '../../cloudformation/stack/stack-state';
import { DeployOptions } from '../../local-cloudformation-options';
import { checkStandIns } from '../arguments/check-stand-ins';
import { OperationCommand } from '../arguments/command-line';
import { asUsageError, listDeployedStacks, loadStack, loadStacks } from '../open-cloudformation';

/** A stack to work on. Only a deployment has parameters. */
export type Selected = Pick<AssemblyStack, 'uniqueName'> & Pick<DeployOptions, 'parameters'>;

export interface Selection {
  readonly stacks: readonly Selected[];
  readonly warnings?: readonly string[];
}

/** Selects the named stack, or else all stacks of the app in the order that the command needs. */
export async function selectStacks(operation: OperationCommand): Promise<Selection> {
  const { command, assembly, stack: name } = operation;
  if (command === 'deploy') return selectForDeployment(operation);

  if (name !== undefined) {
    // The app may no longer have a stack that is deployed.
    const isDeployed = (await listSavedStacks(operation)).some(({ stackName }) => stackName === name);
    return { stacks: [isDeployed ? { uniqueName: name } : await loadStack(assembly, name)] };
  }

  // --retain-resources applies to a single stack.
  if (command !== 'destroy' || operation.retainResources.length > 0) return { stacks: [await loadStack(assembly)] };

  const all = await loadStacks(assembly);
  const deployed = await listSavedStacks(operation);
  const stacks = await asUsageError('--state', () =>
    all.filter((stack) => selectByStackName(stack, all, deployed) === stack),
  );
  return { stacks: stacks.reverse() };
}

async function selectForDeployment(operation: OperationCommand & { readonly command: 'deploy' }): Promise<Selection> {
  const { assembly, stack: name } = operation;
  const listed = await loadStacks(assembly, name);
  const all = await loadStacks(assembly);
  const deployed = await listSavedStacks(operation);

  const skipped = findSkippedStacks(listed);
  const kept = listed.filter((stack) => !skipped.has(stack));
  const stacks = await asUsageError('--state', () =>
    kept.map(({ uniqueName }) => selectStack(name ?? uniqueName, all, deployed)),
  );
  for (const stack of stacks) checkAnnotations(stack);
  checkStandIns(operation.settings.standIns, stacks, deployed);

  return { stacks: distributeParameters(operation.parameters, stacks, deployed), warnings: [...skipped.values()] };
}

/**
 * A state has one stack of each name. A stack that depends on a skipped one would import the exports of another stage.
 *
 * @param stacks each after its dependencies
 * @returns the warning for each stack to skip
 */
function findSkippedStacks(stacks: readonly AssemblyStack[]): ReadonlyMap<AssemblyStack, string> {
  const skipped = new Map<AssemblyStack, string>();

  for (const stack of stacks) {
    const { stackName, uniqueName, dependencies } = stack;
    const skip = (cause: string, fix: string): unknown =>
      skipped.set(stack, `${uniqueName} is skipped, because ${cause}. To deploy it, pass ${uniqueName}, ${fix}.`);

    const needed = [...skipped.keys()].find(({ aliases: [id] }) => dependencies.includes(id));
    const isNameTaken = stacks.find((other) => other.stackName === stackName) !== stack;
    if (needed !== undefined) skip(`it depends on ${needed.uniqueName}`, 'with the --state of that stack');
    else if (isNameTaken) skip(`an earlier stack is also named "${stackName}"`, 'and give it its own --state');
  }

  return skipped;
}

async function listSavedStacks({ state }: OperationCommand): Promise<readonly StackState[]> {
  return state !== undefined && existsSync(state) ? listDeployedStacks(state) : [];
}
