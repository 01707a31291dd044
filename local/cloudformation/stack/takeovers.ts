/**
 * A new stack may take over what an earlier local deployment has left (`adoption.ts`, `recorded-resources.ts`). It owns
 * those things only once a deployment succeeds. Until then, neither a rollback nor a deletion removes them.
 */
import { ResourceState, StackState } from './stack-state';
import { BUCKET_EMPTIER_TYPE } from '../../../src/wire/s3';
import { findHelperTarget } from '../resources/cdk-helpers';

export const KEPT_FOR_EARLIER_DEPLOYMENT = 'An earlier deployment had this resource, so it stays.';

type Thing = Pick<ResourceState, 'logicalId' | 'type' | 'dependsOn' | 'physicalId' | 'takenOver'>;

/** Decides for a thing that the stack is about to hold. A helper counts with its target, which its Delete may empty. */
export function isTakenOver(thing: Thing, { resources }: StackState): boolean {
  const targetType = thing.type === BUCKET_EMPTIER_TYPE ? 'AWS::S3::Bucket' : findHelperTarget(thing.type);
  const targets = [...thing.dependsOn].flatMap((id) => resources.get(id) ?? []);
  if (targets.some(({ type, takenOver }) => type === targetType && takenOver)) return true;

  // A retried Create finds the thing of its own first attempt.
  const held = resources.get(thing.logicalId);
  return (held?.physicalId === thing.physicalId ? held : thing).takenOver === true;
}

/** Makes each stack whose deployment has succeeded the owner of what it has taken over. */
export function confirmTakeovers(stacks: readonly StackState[]): void {
  const hasSucceeded = ({ parentId, status }: StackState): boolean => {
    const parent = stacks.find(({ stackId }) => stackId === parentId);
    return parent === undefined ? status === 'CREATE_COMPLETE' || status === 'UPDATE_COMPLETE' : hasSucceeded(parent);
  };

  for (const { resources } of stacks.filter(hasSucceeded)) {
    for (const [id, thing] of resources) if (thing.takenOver) resources.set(id, { ...thing, takenOver: undefined });
  }
}
