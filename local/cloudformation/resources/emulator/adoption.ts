/**
 * Keeps a deployment away from what the emulator already has. AWS fails with "already exists", but an emulator may hand
 * the thing over, and then delete it with the stack.
 *
 * | the thing with the resource's name                        | the resource                                     |
 * |-----------------------------------------------------------|--------------------------------------------------|
 * | does not exist                                            | is created                                       |
 * | is that of the same resource, from any deployment         | takes it over, so that no state file is needed   |
 * | is any other                                              | fails                                            |
 *
 * `takeovers.ts` keeps a failed deployment from deleting what it has taken over.
 *
 * A rollback is never stopped, because it returns to a thing that the stack had.
 */
import { findTakenName, identify, isReportedMissing } from './emulated-names';
import { Emulator } from './emulator';
import { declare } from './emulator-differences';
import { EmulatorRejection } from './emulator-stack';
import { ResourceRequest } from '../resource-provider';

/** How services reject a name that is taken. The last is that of an ECS service. */
const NAME_CONFLICT = /already.?exist|ResourceInUse|ConflictException|not idempotent/i;

export const ALREADY_EXISTS = 'already exists in the emulator.';

const FIX = 'Use another name, delete the existing one, or restart the emulator.';

/** @throws if the resource's name is that of another thing */
export async function rejectAdoption(request: ResourceRequest, emulator: Emulator): Promise<void> {
  const { stack, type, properties, phase } = request;
  // CloudFormation overwrites an inline policy, too.
  if (phase === 'rollback' || type === 'AWS::IAM::Policy') return;

  const resource = declare(type, properties);
  const name = await findTakenName(emulator, stack.region, { type: resource.Type, properties: resource.Properties });
  if (name === undefined) return;

  const earlier = await emulator.getStack(request).readResource();
  if (identify(earlier) !== identify(resource)) throw new Error(`${name} ${ALREADY_EXISTS} ${FIX}`);
}

/**
 * The stack of a retained resource outlives a thing that the user deletes, and would then report it as created.
 *
 * @returns whether it has deleted the stack
 */
export async function forgetDeletedThing(request: ResourceRequest, emulator: Emulator): Promise<boolean> {
  const stack = emulator.getStack(request);
  const earlier = await stack.readResource();
  if (earlier === undefined || identify(earlier) !== identify(declare(request.type, request.properties))) return false;

  const isMissing = await isReportedMissing(emulator, request.stack.region, earlier);
  if (isMissing) await stack.delete();
  return isMissing;
}

/** Fails a new resource whose name the emulator rejects. As a stand-in, it would lead functions to the other thing. */
export function rejectConflict(error: unknown, { phase, logicalId }: ResourceRequest): void {
  if (phase === 'rollback' || !(error instanceof EmulatorRejection) || !NAME_CONFLICT.test(error.message)) return;

  throw new Error(`${logicalId} ${ALREADY_EXISTS} ${FIX} The emulator reports: ${error.message}`);
}
