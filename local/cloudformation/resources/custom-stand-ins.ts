/**
 * Uses a stand-in for a custom resource, so that the rest of the app deploys: for one that `--stand-in` names, and for a
 * job (deploy-task.ts) or a helper (cdk-helpers.ts) that has an obstacle. Once that is gone, an Update becomes a Create.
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
import { findHelper, findHelperObstacle, findHelperTarget, HelperSettings } from './cdk-helpers';
import { createJobPlaceholders, findJobObstacle, JobSettings } from './deploy-task';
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
import { describeMissingPackage, findMissingPackage } from '../../lambda/runtimes/missing-packages';
import { ResourceState } from '../stack/stack-state';
import { StackIdentity } from '../template/template-scope';
import { Value } from '../template/value';

/** These begin a stand-in's physical ID, so that no later command sends an Update or a Delete for it. State files have them. */
const CHOSEN_STAND_IN = 'stand-in:';
const JOB_STAND_IN = 'stand-in-for-job:';
export const HELPER_STAND_IN = 'stand-in-for-helper:';

export interface ChosenStandInSettings {
  /** The logical IDs that `--stand-in` names. */
  readonly standIns?: readonly string[];
  readonly strict?: boolean;
}

export interface StandInSettings extends ChosenStandInSettings, HelperSettings, JobSettings {
  readonly installsForHelpers?: boolean;
  /** Whether the providers run elsewhere, with their own AWS services, so that only the option selects stand-ins. */
  readonly isRemote?: boolean;
}

type Thing = Pick<ResourceState, 'logicalId' | 'physicalId' | 'type'>;

/** The prefix alone is not enough, because a handler may return the `Ref` of a stand-in as its own ID. */
export function isChosenStandIn({ logicalId, physicalId }: Thing): boolean {
  return physicalId === CHOSEN_STAND_IN + logicalId;
}

/** Whether a custom resource was created without its handler, by the user's choice or the simulator's. */
export function isCustomStandIn(thing: Thing): boolean {
  return isChosenStandIn(thing) || isHelperStandIn(thing) || isJobStandIn(thing);
}

function isHelperStandIn({ type, physicalId }: Thing): boolean {
  return findHelperTarget(type) !== undefined && physicalId.startsWith(HELPER_STAND_IN);
}

function isJobStandIn({ type, physicalId }: Thing): boolean {
  return type === DEPLOY_TASK_TYPE && physicalId.startsWith(JOB_STAND_IN);
}

/** A task's `onDestroy` is a second resource, such as `SeedOnDestroy5E6F7A8B`, which depends on `Seed1A2B3C4D`. */
function isOnDestroyOfStandIn({ type, logicalId, properties, dependsOn, stack }: ResourceDeletion): boolean {
  if (type !== DEPLOY_TASK_TYPE || properties.runs !== 'destroy') return false;

  const omitHash = (id: string): string => id.replace(/[0-9A-F]{8}$/, '');
  const taskId = [...(dependsOn ?? [])].find((id) => `${omitHash(id)}OnDestroy` === omitHash(logicalId));
  const task = taskId === undefined ? undefined : stack.resources?.get(taskId);
  return task !== undefined && isChosenStandIn(task);
}

export class StandInProvider implements ResourceProvider {
  public readonly updatesBackFromReplacement: boolean;

  constructor(
    private readonly real: ResourceProvider,
    private readonly settings: StandInSettings,
  ) {
    this.updatesBackFromReplacement = real.updatesBackFromReplacement;
  }

  async create(request: ResourceRequest): Promise<Outcome> {
    if (this.isNamed(request)) return this.useChosenStandIn(request);

    const obstacle = await this.findObstacle(request);
    if (obstacle !== undefined) return this.useStandIn(request, createStandInId(request), obstacle);

    const isHelper = this.settings.isRemote !== true && findHelper(request) !== undefined;
    return isHelper ? this.createHelper(request) : this.real.create(request);
  }

  async update(request: ResourceUpdate): Promise<Outcome> {
    if (this.isNamed(request) && isCustomStandIn(request)) return this.useChosenStandIn(request);
    if (isChosenStandIn(request)) {
      if (request.phase === 'rollback') return this.useChosenStandIn(request);
      request.report?.(`Replacing the stand-in, because you did not pass --stand-in ${request.logicalId}.`);
      return this.create(request);
    }

    const obstacle = await this.findObstacle(request);
    if (obstacle !== undefined) return this.useStandIn(request, request.physicalId, obstacle);
    return isCustomStandIn(request) ? this.create(request) : this.real.update(request);
  }

  async delete(request: ResourceDeletion): Promise<Outcome> {
    const deleted: Success = { ok: true, physicalId: request.physicalId, attributes: {}, noEcho: false };
    if (isChosenStandIn(request) || isHelperStandIn(request)) return deleted;
    if (isOnDestroyOfStandIn(request)) {
      return { ...deleted, note: 'onDestroy does not run, because its task is a stand-in.' };
    }

    // A handler that cannot create locally often cannot delete either, which would block the next deployment.
    if (request.createFailed === true && this.isNamed(request) && this.settings.strict !== true) {
      const note = 'No Delete was sent, because of --stand-in. Anything that the failed Create created remains.';
      return { ...deleted, note };
    }

    const obstacle = await this.findObstacle(request);
    if (obstacle === undefined) return isJobStandIn(request) ? deleted : this.real.delete(request);

    const skipsWork = request.type !== DEPLOY_TASK_TYPE || request.properties.runs === 'destroy';
    return skipsWork ? this.useStandIn(request, request.physicalId, obstacle) : deleted;
  }

  missingAttribute(resource: ResourceState, name: string, stack: StackIdentity): Value {
    // Before 0.7.0, the stand-in for a `BucketDeployment` had the ID from its function's response.
    const neverRuns = this.settings.isRemote !== true && findHelper(resource)?.obstacle !== undefined;
    // The stand-in for a job already has all of its declared outputs.
    const hasAnyAttribute = isChosenStandIn(resource) || isHelperStandIn(resource) || neverRuns;
    if (!hasAnyAttribute) return this.real.missingAttribute(resource, name, stack);
    return findRepeatedProperty(resource.properties, name) ?? `${resource.logicalId}-${name}`;
  }

  private isNamed({ logicalId }: ResourceRequest): boolean {
    return this.settings.standIns?.includes(logicalId) === true;
  }

  private async findObstacle(request: ResourceRequest): Promise<string | undefined> {
    if (this.settings.isRemote === true) return undefined;
    if (request.type !== DEPLOY_TASK_TYPE) return findHelperObstacle(request, this.settings);

    const obstacle = findJobObstacle(request, this.settings);
    return obstacle && `The job does not run. ${obstacle}`;
  }

  /**
   * A helper whose Create fails because this machine lacks its AWS SDK client is a stand-in. It has loaded no client, so
   * it has changed nothing. The app deploys that way, so only `--install-sdk` installs the client.
   */
  private async createHelper(request: ResourceRequest): Promise<Outcome> {
    const installsNothing = this.settings.installsForHelpers !== true;
    // A cancelled Create would not show that a package is missing, and its Delete would then fail the rollback.
    const outcome = await this.real.create({ ...request, installsNothing, cancelled: undefined });

    const name = outcome.ok ? undefined : findMissingPackage(outcome.reason);
    if (name === undefined) return outcome;
    return this.useStandIn(request, createStandInId(request), describeMissingPackage(name));
  }

  private useChosenStandIn(request: ResourceRequest): Outcome {
    const fix = this.settings.strict === true ? ' To allow a stand-in, remove --strict.' : '';
    const reason = `It does not run, because of --stand-in ${request.logicalId}.${fix}`;
    return this.useStandIn(request, CHOSEN_STAND_IN + request.logicalId, reason);
  }

  private useStandIn(request: ResourceRequest | ResourceUpdate, physicalId: string, standIn: string): Outcome {
    if (this.settings.strict === true) return rejectOperation(standIn);

    const earlier = 'attributes' in request ? request.attributes : {};
    const attributes = request.type === DEPLOY_TASK_TYPE ? createJobPlaceholders(request) : earlier;
    return { ok: true, physicalId, attributes, noEcho: false, standIn };
  }
}

function createStandInId(request: ResourceRequest): string {
  if (request.type === DEPLOY_TASK_TYPE) return JOB_STAND_IN + request.logicalId;
  return `${HELPER_STAND_IN}${request.logicalId}${findHelper(request)?.idSuffix ?? ''}`;
}
