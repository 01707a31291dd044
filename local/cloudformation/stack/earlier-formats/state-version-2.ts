/**
 * Reads state files of version 2. They store lists instead of maps and sets, and omit what the template implies.
 */
import { resolve } from 'node:path';
import { isRecord } from '../../../shared/json';
import { AssemblyFolder } from '../../assembly/cloud-assembly';
import { createPlan, Plan, PlannedResource } from '../plan';
import { ResourceState, StackOutput, StackState, UnfinishedUpdate } from '../stack-state';

const FORMAT = 'local-cloudformation/2';

interface OldPlan {
  readonly template: unknown;
  readonly directory: string;
}

interface OldResource extends Omit<ResourceState, 'dependsOn' | 'attributesRead' | 'folder'> {
  readonly dependsOn: readonly string[];
}

type OldOutputs = readonly (readonly [string, StackOutput])[];

interface OldRollback extends Record<'created' | 'changed' | 'failed' | 'restored', readonly string[]> {
  readonly plan: OldPlan;
  readonly oldPlan: OldPlan;
  readonly before: readonly OldResource[];
  readonly outputs: OldOutputs;
  readonly surplus: readonly OldResource[];
}

interface OldStack extends Omit<StackState, 'plan' | 'resources' | 'outputs' | 'update'> {
  /** Absent until the stack has been created. */
  readonly plan?: OldPlan;
  readonly givenParameters: Readonly<Record<string, string>>;
  readonly resources: readonly OldResource[];
  readonly outputs: OldOutputs;
  readonly rollback?: OldRollback;
}

/** All folders are relative to the file. */
export interface StateVersion2 {
  readonly assembly: string;
  readonly state: { readonly format: typeof FORMAT; readonly stacks: readonly OldStack[] };
}

export function isStateVersion2(value: unknown): value is StateVersion2 {
  return isRecord(value) && isRecord(value.state) && value.state.format === FORMAT;
}

/** @param place the folder of the file */
export function readStateVersion2({ assembly, state }: StateVersion2, baseFolder: string) {
  const toFolder = (directory: string): AssemblyFolder => new AssemblyFolder(resolve(baseFolder, directory));
  const noPlan: OldPlan = { template: { Resources: {} }, directory: assembly };

  const stacks = state.stacks.map(({ plan: oldPlan = noPlan, givenParameters, ...saved }): StackState => {
    const { resources, outputs, rollback, ...stack } = saved;
    const toPlan = ({ template, directory }: OldPlan): Plan =>
      createPlan(stack, { template, folder: toFolder(directory), parameters: givenParameters });
    const plan = toPlan(oldPlan);

    return {
      ...stack,
      plan,
      resources: toResources(resources, plan, toFolder(oldPlan.directory)),
      outputs: new Map(outputs),
      update: rollback && toUnfinishedUpdate(rollback, toPlan, toFolder(rollback.oldPlan.directory)),
    };
  });

  return { folder: toFolder(assembly), stacks };
}

function toUnfinishedUpdate(
  rollback: OldRollback,
  toPlan: (plan: OldPlan) => Plan,
  folder: AssemblyFolder,
): UnfinishedUpdate {
  const oldPlan = toPlan(rollback.oldPlan);
  return {
    plan: toPlan(rollback.plan),
    oldPlan,
    before: toResources(rollback.before, oldPlan, folder),
    outputs: new Map(rollback.outputs),
    created: new Set(rollback.created),
    changed: new Set(rollback.changed),
    failed: new Set(rollback.failed),
    restored: new Set(rollback.restored),
    surplus: rollback.surplus.map((resource) => toResource(resource, oldPlan, folder)),
  };
}

function toResources(resources: readonly OldResource[], plan: Plan, folder: AssemblyFolder) {
  return new Map(resources.map((resource) => [resource.logicalId, toResource(resource, plan, folder)]));
}

/** @param folder where to find the code of a function that is no longer in the template */
function toResource(resource: OldResource, plan: Plan, folder: AssemblyFolder): ResourceState {
  const planned: Partial<PlannedResource> | undefined = plan.resources.get(resource.logicalId);
  return { attributesRead: [], folder, ...planned, ...resource, dependsOn: new Set(resource.dependsOn) };
}
