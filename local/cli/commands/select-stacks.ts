/** Selects the stacks of an operation, and checks all of them before the first is touched. */
import { existsSync } from 'node:fs';
import { distributeParameters } from './stack-parameters';
import { AssemblyStack } from '../../cloudformation/assembly/cloud-assembly';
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

  const isFirstOfName = (stack: AssemblyStack): boolean =>
    listed.find(({ stackName }) => stackName === stack.stackName) === stack;
  const stacks = await asUsageError('--state', () =>
    listed.filter(isFirstOfName).map(({ uniqueName }) => selectStack(name ?? uniqueName, all, deployed)),
  );
  checkStandIns(operation.settings.standIns, stacks, deployed);

  return {
    stacks: distributeParameters(operation.parameters, stacks, deployed),
    warnings: listed.filter((stack) => !isFirstOfName(stack)).map(describeSkippedStack),
  };
}

function describeSkippedStack({ stackName, uniqueName }: AssemblyStack): string {
  return (
    `${uniqueName} is skipped, because an earlier stack is also named "${stackName}". ` +
    `To deploy it, pass ${uniqueName}, and give it its own --state.`
  );
}

async function listSavedStacks({ state }: OperationCommand): Promise<readonly StackState[]> {
  return state !== undefined && existsSync(state) ? listDeployedStacks(state) : [];
}
