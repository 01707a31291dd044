/**
 * Chooses the emulator for stacks whose state file has one. Without it, a Delete would succeed and delete nothing.
 *
 * | `--endpoint` | if                                        | the command                                      |
 * |--------------|-------------------------------------------|--------------------------------------------------|
 * | the same     |                                           | uses it, and reports if the resources are gone   |
 * | none         | the saved URL had credentials             | stops, and asks for `--endpoint`                 |
 * | other, none  | the emulator does not respond             | stops                                            |
 * | other, none  | it has the resources, or there are none   | uses it                                          |
 * | other        | the saved one still has the resources     | stops, because it would orphan them              |
 * | other, none  | otherwise, as after a restart             | uses it, and reports that the resources are gone |
 */
import { UsageError } from './usage-error';
import { Emulator } from '../cloudformation/resources/emulator/emulator';
import { EmulatedResource, findPhysicalId } from '../cloudformation/resources/emulator/emulator-stack';
import { lacksCredentials, maskCredentials } from '../cloudformation/resources/emulator/emulator-url';
import { describeOtherOwner, findOtherOwner } from '../cloudformation/resources/emulator/state-file-owner';
import { isEmulated } from '../cloudformation/resources/registry';
import { ResourceState, StackState } from '../cloudformation/stack/stack-state';
import { SavedState } from '../cloudformation/stack/state-file';

/** An emulator that has been paused accepts connections, and never responds. */
const MAX_WAIT_MS = 10_000;

/**
 * @param given the value of `--endpoint`
 * @param report receives what the user did not ask for, or may not expect
 * @returns the emulator's URL, or undefined if the stacks have none
 * @throws UsageError if the command must stop
 */
export async function chooseEmulator(
  file: string,
  state: SavedState,
  given: string | undefined,
  report: (message: string) => void,
): Promise<string | undefined> {
  const saved = state.emulator;
  if (saved === undefined) return given;

  const url = given ?? saved;
  const shown = maskCredentials(url);
  const lossNotice = `The emulator has none of the stacks' resources. If it was restarted, remove ${file} to start again.`;

  if (given !== undefined && shown === saved) {
    // If the emulator does not respond, the operation reports that.
    if ((await isRunning(url)) && (await lacksResources(url, state.stacks))) report(lossNotice);
    return given;
  }

  const origin = `The stacks in ${file} were deployed to the emulator at ${saved}`;
  if (given === undefined && lacksCredentials(saved)) {
    throw new UsageError(`${origin}. The file has no credentials, so pass the whole URL with --endpoint.`);
  }
  if (!(await isRunning(url))) {
    const problem = given === undefined ? `${origin}, which does not respond` : `No emulator responds at ${shown}`;
    throw new UsageError(
      `${problem}. Start it, or pass its current URL with --endpoint. To start again, remove ${file}.`,
    );
  }

  const isLost = await lacksResources(url, state.stacks);
  if (isLost && given !== undefined && !(await lacksResources(saved, state.stacks))) {
    throw new UsageError(`${origin}, which still has their resources. Omit --endpoint, or pass another --state.`);
  }

  if (given === undefined) report(`Using the emulator at ${saved}, which ${file} remembers.`);
  else report(`Using the emulator at ${shown} from now on, instead of ${saved}.`);
  if (isLost) report(lossNotice);
  return url;
}

/**
 * Stops before any handler runs, because a Delete may empty a resource. A copy of a state file is the usual cause.
 *
 * @throws UsageError if another state file owns one of the stacks' resources
 */
export async function checkOwner(file: string, { stacks }: SavedState, url: string): Promise<void> {
  const emulator = connect(url);
  for (const thing of listEmulated(stacks)) {
    // If the emulator does not respond, the operation reports that.
    const outputs = await emulator
      .getStack(thing)
      .read()
      .catch(() => undefined);
    const owner = findPhysicalId(outputs) === thing.physicalId ? findOtherOwner(outputs, file) : undefined;
    if (owner !== undefined) throw new UsageError(describeOtherOwner(thing.logicalId, owner));
  }
}

async function isRunning(url: string): Promise<boolean> {
  const emulator = connect(url);
  await emulator.accountId();
  return emulator.hasResponded;
}

/** Whether the stacks have resources for an emulator, and this one has none of them or does not respond. */
async function lacksResources(url: string, stacks: readonly StackState[]): Promise<boolean> {
  const things = listEmulated(stacks);
  const emulator = connect(url);
  for (const thing of things) if (await emulator.has(thing).catch(() => false)) return false;
  return things.length > 0;
}

function listEmulated(stacks: readonly StackState[]): readonly (ResourceState & EmulatedResource)[] {
  return stacks.flatMap((stack) =>
    [...stack.resources.values()].filter(({ type }) => isEmulated(type)).map((thing) => ({ ...thing, stack })),
  );
}

function connect(url: string): Emulator {
  return new Emulator(url, AbortSignal.timeout(MAX_WAIT_MS));
}
