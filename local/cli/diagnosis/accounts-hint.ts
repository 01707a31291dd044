/** The hint at the end of a failed deployment whose stacks name several accounts, although the emulator has only one. */
import { join, relative } from 'node:path';
import { AssemblyStack } from '../../cloudformation/assembly/cloud-assembly';
import { StackEvent } from '../../cloudformation/events/stack-event';

/** @param stacks those of the command */
export function findAccountsHint(
  { assembly, watch = false }: { readonly assembly: string; readonly watch?: boolean },
  stacks: readonly AssemblyStack[],
  events: readonly StackEvent[],
): string | undefined {
  const accounts = new Set(stacks.flatMap(({ accountId }) => accountId ?? []));
  // A forced rollback has no such event.
  const failure = events.find(({ status }) => status.endsWith('_FAILED'));
  if (accounts.size < 2 || failure === undefined) return undefined;

  // Each stage has an assembly of its own, inside that of the app.
  const inStages = stacks.filter(({ directory }) => relative(assembly, directory) !== '');
  const stack = inStages.find(({ stackName }) => stackName === failure.stackName) ?? inStages[0];
  // With --watch, the whole app would be synthesized into that folder.
  const choice =
    stack === undefined || watch
      ? 'one stack, pass its name'
      : `one stage, pass ${join(assembly, relative(assembly, stack.directory))} instead of ${assembly}`;

  return (
    `The stacks name the accounts ${[...accounts].join(', ')}, but share the emulator's account. So their names can ` +
    `collide, and a role of another account finds nothing. To deploy ${choice}, with a restarted emulator and a new ` +
    'state file.'
  );
}
