/**
 * Reads state files of version 2. They hold lists in the place of maps and sets, and repeat nothing of the
 * template.
 */
import { resolve } from 'node:path';
import { makePlan, Plan, PlannedResource } from './plan';
import { ResourceState, StackOutput, StackState, UnfinishedUpdate } from './stack-state';
import { isRecord } from '../../json';
import { AssemblyFolder } from '../assembly/cloud-assembly';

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
  /** Left out until the stack was created. */
  readonly plan?: OldPlan;
  readonly givenParameters: Readonly<Record<string, string>>;
  readonly resources: readonly OldResource[];
  readonly outputs: OldOutputs;
  readonly rollback?: OldRollback;
}

/** All folders are written as seen from the file. */
export interface StateVersion2 {
  readonly assembly: string;
  readonly state: { readonly format: typeof FORMAT; readonly stacks: readonly OldStack[] };
}

export function isStateVersion2(value: unknown): value is StateVersion2 {
  return isRecord(value) && isRecord(value.state) && value.state.format === FORMAT;
}

/** @param place folder of the file */
export function readStateVersion2({ assembly, state }: StateVersion2, place: string) {
  const folderAt = (directory: string): AssemblyFolder => new AssemblyFolder(resolve(place, directory));
  const noPlan: OldPlan = { template: { Resources: {} }, directory: assembly };
  const stacks = state.stacks.map(({ plan: oldPlan = noPlan, givenParameters, ...saved }): StackState => {
    const { resources, outputs, rollback, ...stack } = saved;
    const planOf = ({ template, directory }: OldPlan): Plan =>
      makePlan(stack, { template, folder: folderAt(directory), parameters: givenParameters });
    const plan = planOf(oldPlan);
    return {
      ...stack,
      plan,
      resources: resourcesOf(resources, plan, folderAt(oldPlan.directory)),
      outputs: new Map(outputs),
      update: rollback && unfinishedUpdate(rollback, planOf, folderAt(rollback.oldPlan.directory)),
    };
  });
  return { folder: folderAt(assembly), stacks };
}

function unfinishedUpdate(
  rollback: OldRollback,
  planOf: (plan: OldPlan) => Plan,
  folder: AssemblyFolder,
): UnfinishedUpdate {
  const oldPlan = planOf(rollback.oldPlan);
  return {
    plan: planOf(rollback.plan),
    oldPlan,
    before: resourcesOf(rollback.before, oldPlan, folder),
    outputs: new Map(rollback.outputs),
    created: new Set(rollback.created),
    changed: new Set(rollback.changed),
    failed: new Set(rollback.failed),
    restored: new Set(rollback.restored),
    surplus: rollback.surplus.map((resource) => resourceOf(resource, oldPlan, folder)),
  };
}

function resourcesOf(resources: readonly OldResource[], plan: Plan, folder: AssemblyFolder) {
  return new Map(resources.map((resource) => [resource.logicalId, resourceOf(resource, plan, folder)]));
}

/** @param folder that of the code of a function which the template does not hold any more */
function resourceOf(resource: OldResource, plan: Plan, folder: AssemblyFolder): ResourceState {
  const planned: Partial<PlannedResource> | undefined = plan.resources.get(resource.logicalId);
  return { attributesRead: [], folder, ...planned, ...resource, dependsOn: new Set(resource.dependsOn) };
}
