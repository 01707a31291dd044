/** Records a takeover so that the object can return to its former owner, even after several failed deployments. */
import { backUp } from './backup';
import type { ObjectContext } from './context';
import type { Ownership, Takeover } from './ownership';
import type { StackView } from './stack-view';

export interface Replacement {
  /** The resource that is about to write the object. */
  readonly id: string;
  readonly overwrite: boolean;
  readonly stack: StackView;
  /** Whether the new content and headers equal those of the object. */
  isEqual(): Promise<boolean>;
}

/**
 * Prepares to replace an object. A pending takeover carries over, so the former owner is always the one of
 * the last stable state. Its version is backed up only if it is a resource of this stack, because no other
 * owner would ever discard the backup.
 *
 * @returns what the new object has to record
 */
export async function prepareTakeover(
  context: ObjectContext,
  found: Ownership & { readonly eTag: string },
  replacement: Replacement,
): Promise<Takeover | undefined> {
  const { id, overwrite, stack } = replacement;
  const isPending = found.takeover !== undefined && (await stack.isPending(found.takeover, context));
  if (isPending === undefined && found.owner === id) return found.takeover;

  const earlier = isPending === true ? found.takeover : undefined;
  const from = earlier?.from ?? found.owner;
  if (from === id) return undefined;

  const takeover = { from, isForced: overwrite, at: context.now() };
  if (earlier?.hasBackup === true) return { ...takeover, hasBackup: true };

  const hasBackup = stack.includes(from, context) && !(await replacement.isEqual());
  if (hasBackup) await backUp(context, found.eTag, from);
  return { ...takeover, hasBackup };
}
