/** What a command works on: the stacks of an assembly, and those of a state file. */
import { existsSync } from 'node:fs';
import { StackCommand } from './arguments/command-line';
import { CommandName } from './arguments/options';
import { UsageError } from './usage-error';
import { AssemblyStack, findStack, readStacks } from '../cloudformation/assembly/cloud-assembly';
import { StackState } from '../cloudformation/stack/stack-state';
import { readStateFile } from '../cloudformation/stack/state-file';
import { messageOf } from '../json';
import { LocalCloudFormation } from '../local-cloudformation';
import { LocalCloudFormationOptions } from '../local-cloudformation-options';

/** @returns the stack of that name; without a name all stacks, each after those that it depends on */
export async function stacksOf(directory: string, name?: string): Promise<readonly AssemblyStack[]> {
  const what = `${directory}: cannot be read as a cloud assembly`;
  const stacks = await usable(what, () => readStacks(directory));
  if (name === undefined && stacks.length > 0) return stacks;
  return [await usable(directory, () => findStack(directory, name))];
}

/** @throws UsageError also if there are several and none is named */
export async function stackOf(directory: string, name?: string): Promise<AssemblyStack> {
  await stacksOf(directory, name);
  return usable(directory, () => findStack(directory, name));
}

/** For a command that works on what is there. @throws UsageError for a state file that is not there */
export function checkStateExists({ state, command }: { state?: string; command: CommandName }): void {
  if (state === undefined || existsSync(state)) return;
  throw new UsageError(`--state: there is no file "${state}"; deploy with --state writes it`, command);
}

/** What a state file holds. @throws UsageError for a file that holds no state */
export async function heldStacks(state: string): Promise<readonly StackState[]> {
  const { stacks } = await usable('--state', () => readStateFile(state));
  return stacks.filter(({ status }) => status !== 'DELETE_COMPLETE');
}

/** With the stacks of the state file, if there is one. @throws UsageError for a file that holds no state */
export async function openCloudFormation(
  { assembly, state }: StackCommand,
  options: LocalCloudFormationOptions,
): Promise<LocalCloudFormation> {
  if (state === undefined || !existsSync(state)) return new LocalCloudFormation(assembly, options);
  return usable('--state', async () => LocalCloudFormation.load(state, { ...options, assembly }));
}

/** @param what cannot be used if `work` throws @throws UsageError then */
export async function usable<T>(what: string, work: () => T): Promise<Awaited<T>> {
  try {
    return await work();
  } catch (cause) {
    throw new UsageError(`${what}: ${messageOf(cause)}`, undefined, { cause });
  }
}
