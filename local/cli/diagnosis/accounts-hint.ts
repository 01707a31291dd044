/** The hint at the end of a failed deployment whose stacks name several accounts, although the emulator has only one. */
import { AssemblyStack } from '../../cloudformation/assembly/cloud-assembly';

/** @param stacks those of the command */
export function findAccountsHint(stacks: readonly AssemblyStack[]): string | undefined {
  const accounts = new Set(stacks.flatMap(({ accountId }) => accountId ?? []));
  if (accounts.size < 2) return undefined;

  return (
    `The stacks name the accounts ${[...accounts].join(', ')}, but share the emulator's account, so their names can ` +
    "collide. Deploy one stack or one stage's folder, with a restarted emulator and a new state file."
  );
}
