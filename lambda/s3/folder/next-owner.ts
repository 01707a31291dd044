/**
 * Finds the *next owner* of a folder's files: an owner whose pages may still load them. The folder hands the files
 * over to it instead of deleting them.
 */
import { look } from './objects';
import type { Found } from './plan';
import type { ObjectContext, S3Context } from '../shared/context';
import { retryTransient } from '../shared/retry-transient';
import type { StackView } from '../shared/stack-view';
import { visitExpected } from '../shared/visit-expected';

/** Returns the next owner, if this object shows one. */
export type NextOwnerRule = (found: Found, s3Context: ObjectContext) => Promise<string | undefined>;

export async function findNextOwner(
  s3Context: S3Context,
  prefix: string,
  names: readonly string[],
  rule: NextOwnerRule,
): Promise<string | undefined> {
  let nextOwner: string | undefined;
  await visitExpected(s3Context, names, async (name) => {
    if (nextOwner !== undefined) return true;
    const object = { ...s3Context, key: `${prefix}${name}` };
    const found = await retryTransient(object, async () => look(object));
    const shown = found && (await rule(found, object));
    nextOwner ??= shown;
    return found !== undefined || nextOwner !== undefined;
  });
  return nextOwner;
}

/**
 * The owner outside the stack whose objects `overwrite` replaces. They have no backup, so they keep the new
 * content when the takeover is undone. This includes objects that a cancelled request has yet to replace.
 */
export const overwrittenOwner =
  (id: string, stack: StackView): NextOwnerRule =>
  async (found, s3Context) => {
    const { owner, takeover } = found;
    const other = owner === id ? takeover?.from : owner;
    return other === undefined || stack.includes(other, s3Context) ? undefined : other;
  };
