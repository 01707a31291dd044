/** Places the checked resource in the other stacks that a scenario needs. */
import { randomUUID } from 'node:crypto';
import { Resource } from '../model/subject';

const MAX_STACK_NAME_LENGTH = 128;

/** The same resource in a stack that was deleted and created again. */
export function inNewStack(resource: Resource, name = getStackName(resource)): Resource {
  return { ...resource, StackId: `${resource.StackId.split('/')[0]}/${name}/${randomUUID()}` };
}

export function inOtherStack(resource: Resource, prefix = 'Other'): Resource {
  return inNewStack(resource, `${prefix}${getStackName(resource)}`.slice(0, MAX_STACK_NAME_LENGTH));
}

/** A stack of the same name, as an app has for each of its stages. */
export function inOtherAccount(resource: Resource): Resource {
  const StackId = resource.StackId.replace(/:(\d{11})(\d):/, (_, rest, last) => `:${rest}${(Number(last) + 1) % 10}:`);
  return inNewStack({ ...resource, StackId });
}

function getStackName({ StackId }: Resource): string {
  return StackId.split('/')[1] ?? '';
}

/** A stack that was deleted and created again is the same owner. */
export function getOwner({ StackId, LogicalResourceId }: Resource): string {
  return `${StackId.replace(/[^/]*$/, '')}${LogicalResourceId}`;
}

/** The ID that CloudFormation generates for the Delete after a Create without a response. */
export function generateId(resource: Resource): string {
  return `${getStackName(resource)}-${resource.LogicalResourceId}-${randomUUID().slice(-12).toUpperCase()}`;
}
