/**
 * A new stack may take over what an earlier local deployment has left in the emulator (`adoption.ts`). It owns those
 * things only once a deployment succeeds. Until then, neither a rollback nor a deletion removes them.
 */
import { PlannedResource } from './plan';
import { StackState } from './stack-state';
import { BUCKET_EMPTIER_TYPE } from '../../../src/wire/s3';

export const KEPT_FOR_EARLIER_DEPLOYMENT = 'An earlier deployment had this resource in the emulator, so it stays.';

/** The custom resources whose Delete empties another resource, and the type of that resource. */
const EMPTIERS: ReadonlyMap<string, string> = new Map([
  [BUCKET_EMPTIER_TYPE, 'AWS::S3::Bucket'],
  ['Custom::S3AutoDeleteObjects', 'AWS::S3::Bucket'],
  ['Custom::ECRAutoDeleteImages', 'AWS::ECR::Repository'],
]);

/** Whether the resource's Delete would empty a thing that the stack does not own yet. */
export function emptiesTakenOverThing({ type, dependsOn }: PlannedResource, { resources }: StackState): boolean {
  const targets = [...dependsOn].flatMap((id) => resources.get(id) ?? []);
  return targets.some((target) => target.takenOver && target.type === EMPTIERS.get(type));
}

/** Makes the stack and its nested stacks the owners of what they have taken over. */
export function confirmTakeovers({ stackId, resources }: StackState, stacks: readonly StackState[]): void {
  for (const [id, thing] of resources) resources.set(id, { ...thing, takenOver: undefined });
  for (const nested of stacks.filter(({ parentId }) => parentId === stackId)) confirmTakeovers(nested, stacks);
}
