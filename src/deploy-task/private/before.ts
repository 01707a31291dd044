/** Determines what `before` is about, and which policies would keep that from waiting for a job. */
import { CfnResource, Stack } from 'aws-cdk-lib';
import * as iam from 'aws-cdk-lib/aws-iam';
import { IConstruct } from 'constructs';
import { BoundJob } from './bound-job';
import { TaskOrder } from './task-order';
import { toMembers } from '../../contract/values';
import { DependencyGraph, listResources } from '../../private/dependencies';
import { resolveResource } from '../../private/template-graph';

/** The parts of a construct in `before` that run the app's new version. */
const APPLICATION = /^AWS::(?:ECS::Service|Lambda::(?:Alias|Function))$/;

const IDENTITY_POLICY = /^AWS::IAM::(?:Group|Managed|Role|User)?Policy$/;

export function isApplication({ cfnResourceType }: CfnResource): boolean {
  return APPLICATION.test(cfnResourceType);
}

export function listMainResources(construct: IConstruct): CfnResource[] {
  const { defaultChild: main = construct } = construct.node;
  return listResources([construct]).filter((part) => part === main || isApplication(part));
}

/**
 * Whether a job should not wait for a policy that names its role. A deployment role's policy may pass that role and
 * update the service, and would put the service before the job.
 *
 * | the policy                                                  | the job                                     |
 * |-------------------------------------------------------------|---------------------------------------------|
 * | is that of a resource, or of one of the job's roles         | waits, because it may need the permissions  |
 * | depends on no main resource in `before`                     | waits                                       |
 * | depends on a part of `before` that cannot wait for its task | waits, because the app would otherwise fail |
 * | otherwise                                                   | does not wait                               |
 *
 * @param tasks all tasks of the root stack, because one that follows the job also follows what the job waits for
 */
export function wouldReverseBefore(policy: CfnResource, job: BoundJob, tasks: readonly TaskOrder[]): boolean {
  const mainResources = tasks.flatMap(({ before = [] }) => before.flatMap(listMainResources));
  if (mainResources.length === 0 || !isPolicyOfOthers(policy, job)) return false;

  const awaited = new DependencyGraph().collect([policy]);
  const isAwaited = (part: CfnResource): boolean => awaited.has(part);
  return mainResources.some(isAwaited) && !tasks.flatMap(listUnableToWait).some(isAwaited);
}

function isPolicyOfOthers(policy: CfnResource, job: BoundJob): boolean {
  if (!IDENTITY_POLICY.test(policy.cfnResourceType)) return false;

  // This compares JSON, because the name of an imported role is a literal, not a reference.
  const { Roles, RoleName } = toMembers(resolveResource(policy).Properties);
  const holders = JSON.stringify([Roles, RoleName]);
  const isHolder = ({ roleName }: iam.IRole): boolean =>
    holders.includes(JSON.stringify(policy.stack.resolve(roleName)));

  const roles = job.listNeeds().flatMap((needs) => needs.roles ?? []);
  return !roles.filter((role) => role !== undefined).some(isHolder);
}

/**
 * A resource cannot wait for a task with another condition. And if the task's stack refers to a resource outside it,
 * all of that stack follows the resource.
 */
function listUnableToWait({ task, before = [], condition }: TaskOrder): CfnResource[] {
  const stack = Stack.of(task);
  return listResources(before).filter((part) => {
    if (part.stack === stack) return condition !== undefined && part.cfnOptions.condition !== condition;
    return part.stack.nestedStackParent === undefined || !part.node.scopes.includes(stack);
  });
}
