/**
 * Keeps a state file away from the resources of another one. An emulator would hand them over, and then delete them.
 *
 * A resource's stack in the emulator records the file that last deployed it. That counts while the file exists. Once
 * its stacks are destroyed or rolled back, it counts only for what may hold data, such as a retained table.
 */
import { existsSync, realpathSync } from 'node:fs';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { findTakenName } from './emulated-names';
import { Emulator } from './emulator';
import { Declaration, Outputs } from './emulator-stack';
import { mayHoldData } from './lost-data';
import { readStateFile } from '../../stack/state-file';
import { findGivenName } from '../names';
import { ResourceRequest } from '../resource-provider';

type Ownership = Pick<Outputs, 'StateFile' | 'GivenName'>;

/** Returns the outputs that record the owner. A run without a state file keeps the one that is recorded. */
export function recordOwner({ stateFile }: Emulator, resource: Declaration, before: Outputs | undefined): Ownership {
  const StateFile = stateFile === undefined ? before?.StateFile : pathToFileURL(stateFile).href;
  return { StateFile, GivenName: qualifyGivenName(resource) };
}

/** @returns the path of the file that owns the stack, unless that is `stateFile` or no longer exists */
export function findOtherOwner(outputs: Outputs | undefined, stateFile: string | undefined): string | undefined {
  if (outputs?.StateFile === undefined || stateFile === undefined) return undefined;
  const owner = fileURLToPath(outputs.StateFile);
  if (!existsSync(owner)) return undefined;
  return existsSync(stateFile) && realpathSync.native(stateFile) === realpathSync.native(owner) ? undefined : owner;
}

/** @returns the path of another file from which a deployment must not take the resource */
export async function findOwnerOfResource(
  emulator: Emulator,
  request: ResourceRequest,
  outputs: Outputs | undefined,
): Promise<string | undefined> {
  const owner = findOtherOwner(outputs, emulator.stateFile);
  if (owner === undefined || hasStacks(owner)) return owner;
  return (await mayHoldData(emulator, request)) ? owner : undefined;
}

/** @returns the path of another file that has a resource with this one's given name, in any of its stacks */
export async function findOwnerOfName(
  emulator: Emulator,
  region: string,
  resource: Declaration,
): Promise<string | undefined> {
  const name = qualifyGivenName(resource);
  if (emulator.stateFile === undefined || name === undefined) return undefined;

  const taken = await findTakenName(emulator, region, { type: resource.Type, properties: resource.Properties });
  if (taken === undefined) return undefined;

  for (const stack of await emulator.listStacks(region)) {
    const outputs = await stack.read();
    const owner = outputs?.GivenName === name ? findOtherOwner(outputs, emulator.stateFile) : undefined;
    // adoption.ts rejects the name of what a destroyed stack has retained.
    if (owner !== undefined && hasStacks(owner)) return owner;
  }
  return undefined;
}

export function describeOtherOwner(logicalId: string, owner: string): string {
  if (!hasStacks(owner)) {
    return (
      `${logicalId} exists in the emulator, and may hold data. The state file ${owner} has retained it. ` +
      'To take it over, remove that file. To start without it, restart the emulator.'
    );
  }

  return (
    `${logicalId} exists in the emulator, and belongs to the state file ${owner}. Pass that file to --state. ` +
    'If you no longer need it, destroy its stacks and remove it. To keep both, use a new state file, a second emulator and other test servers.'
  );
}

/** A file that cannot be read may have stacks. */
function hasStacks(file: string): boolean {
  try {
    return readStateFile(file).stacks.some(({ status }) => !['DELETE_COMPLETE', 'ROLLBACK_COMPLETE'].includes(status));
  } catch {
    return true;
  }
}

export function qualifyGivenName({ Type, Properties }: Declaration): string | undefined {
  const name = findGivenName(Type, Properties);
  return name && `${Type} ${name}`;
}
