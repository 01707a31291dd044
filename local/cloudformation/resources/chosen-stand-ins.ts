/**
 * Uses stand-ins for the custom resources that `--stand-in` names, so that the rest of the app deploys.
 *
 * | request                       | the option names the resource | it does not                 |
 * |-------------------------------|-------------------------------|-----------------------------|
 * | Create                        | stand-in                      | is sent                     |
 * | Update of a stand-in          | stand-in                      | the handler gets a Create   |
 * | the same, in a rollback       | stand-in                      | stand-in                    |
 * | Delete of a stand-in          | nothing is sent               | nothing is sent             |
 * | Delete after a failed Create  | nothing is sent, with a note  | is sent                     |
 * | `onDestroy` of a stand-in     | nothing is sent, with a note  | the same                    |
 * | any other                     | is sent                       | is sent                     |
 */
import { HELPER_STAND_IN } from './cdk-helpers';
import { createJobPlaceholders, JOB_STAND_IN } from './deploy-task';
import { findRepeatedProperty } from './repeated-property';
import {
  Outcome,
  rejectOperation,
  ResourceDeletion,
  ResourceProvider,
  ResourceRequest,
  ResourceUpdate,
  Success,
} from './resource-provider';
import { DEPLOY_TASK_TYPE } from '../../../src/wire/deploy-task';
import { ResourceState } from '../stack/stack-state';
import { StackIdentity } from '../template/template-scope';
import { Value } from '../template/value';

/** Marks the physical ID, so that a later command sends no Update or Delete for it, even without the option. */
const CHOSEN_STAND_IN = 'stand-in:';

export interface ChosenStandInSettings {
  /** The logical IDs that `--stand-in` names. */
  readonly standIns?: readonly string[];
  readonly strict?: boolean;
}

type Thing = Pick<ResourceState, 'logicalId' | 'physicalId'>;

/** The prefix alone is not enough, because a handler may return the `Ref` of a stand-in as its own ID. */
export function isChosenStandIn({ logicalId, physicalId }: Thing): boolean {
  return physicalId === CHOSEN_STAND_IN + logicalId;
}

/** Whether a custom resource was created without its handler, by the user's choice or the simulator's. */
export function isCustomStandIn(thing: Thing): boolean {
  const hasPrefix = (prefix: string): boolean => thing.physicalId.startsWith(prefix + thing.logicalId);
  return isChosenStandIn(thing) || hasPrefix(HELPER_STAND_IN) || hasPrefix(JOB_STAND_IN);
}

/** A task's `onDestroy` is a second resource, such as `SeedOnDestroy5E6F7A8B`, which depends on `Seed1A2B3C4D`. */
function isOnDestroyOfStandIn({ type, logicalId, properties, dependsOn, stack }: ResourceDeletion): boolean {
  if (type !== DEPLOY_TASK_TYPE || properties.runs !== 'destroy') return false;

  const omitHash = (id: string): string => id.replace(/[0-9A-F]{8}$/, '');
  const taskId = [...(dependsOn ?? [])].find((id) => `${omitHash(id)}OnDestroy` === omitHash(logicalId));
  const task = taskId === undefined ? undefined : stack.resources?.get(taskId);
  return task !== undefined && isChosenStandIn(task);
}

export class ChosenStandInProvider implements ResourceProvider {
  public readonly updatesBackFromReplacement: boolean;

  constructor(
    private readonly real: ResourceProvider,
    private readonly settings: ChosenStandInSettings,
  ) {
    this.updatesBackFromReplacement = real.updatesBackFromReplacement;
  }

  async create(request: ResourceRequest): Promise<Outcome> {
    return this.isNamed(request) ? this.useStandIn(request) : this.real.create(request);
  }

  async update(request: ResourceUpdate): Promise<Outcome> {
    if (this.isNamed(request) && isCustomStandIn(request)) return this.useStandIn(request);
    if (!isChosenStandIn(request)) return this.real.update(request);
    if (request.phase === 'rollback') return this.useStandIn(request);

    request.report?.(`Replacing the stand-in, because you did not pass --stand-in ${request.logicalId}.`);
    return this.real.create(request);
  }

  async delete(request: ResourceDeletion): Promise<Outcome> {
    const deleted: Success = { ok: true, physicalId: request.physicalId, attributes: {}, noEcho: false };
    if (isChosenStandIn(request)) return deleted;
    if (isOnDestroyOfStandIn(request)) {
      return { ...deleted, note: 'onDestroy does not run, because its task is a stand-in.' };
    }

    // A handler that cannot create locally often cannot delete either, which would block the next deployment.
    const isSkipped = request.createFailed === true && this.isNamed(request) && this.settings.strict !== true;
    if (!isSkipped) return this.real.delete(request);

    const note = 'No Delete was sent, because of --stand-in. Anything that the failed Create created remains.';
    return { ...deleted, note };
  }

  missingAttribute(resource: ResourceState, name: string, stack: StackIdentity): Value {
    if (!isChosenStandIn(resource)) return this.real.missingAttribute(resource, name, stack);
    return findRepeatedProperty(resource.properties, name) ?? `${resource.logicalId}-${name}`;
  }

  private isNamed({ logicalId }: ResourceRequest): boolean {
    return this.settings.standIns?.includes(logicalId) === true;
  }

  private useStandIn(request: ResourceRequest): Outcome {
    const standIn = `It does not run, because of --stand-in ${request.logicalId}.`;
    if (this.settings.strict === true) return rejectOperation(`${standIn} To allow a stand-in, remove --strict.`);

    const attributes = request.type === DEPLOY_TASK_TYPE ? createJobPlaceholders(request) : {};
    return { ok: true, physicalId: CHOSEN_STAND_IN + request.logicalId, attributes, noEcho: false, standIn };
  }
}
