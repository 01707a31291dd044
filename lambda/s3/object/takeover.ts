/** Prepares a new resource to take over an existing object, so that a rollback can give it back. */
import type { HeadObjectCommandOutput } from '@aws-sdk/client-s3';
import { digestOf, type Wanted } from './content';
import { DIGEST_METADATA } from '../../../src/wire/s3';
import { backUp, discardBackup } from '../shared/backup';
import { isConflict, isDenied, isNoSuchKey } from '../shared/errors';
import { parseOwnership, type Takeover } from '../shared/ownership';
import { nameOf, type ObjectPlace } from '../shared/place';
import { retried } from '../shared/retried';

/**
 * Backs the object up if it differs and a resource of this stack owns it. No other owner would ever discard
 * the backup.
 *
 * @returns undefined if the object changed in the meantime
 */
export async function takeOver(
  place: ObjectPlace,
  { properties }: Wanted,
  found: HeadObjectCommandOutput,
  isOwnerInStack: boolean,
): Promise<Takeover | undefined> {
  const { owner, takeover: earlier } = parseOwnership(found.Metadata);
  const isForced = properties.overwrite === true;
  const hasBackup = isOwnerInStack && found.Metadata?.[DIGEST_METADATA] !== digestOf(properties);
  try {
    if (hasBackup) await retried(place, async () => backUp(place, found.ETag ?? ''));
    else if (earlier?.hasBackup === true) await discardBackup(place);
  } catch (error) {
    const cause = error instanceof Error ? error.cause : undefined;
    if (isConflict(cause) || isNoSuchKey(cause)) return undefined;
    if (isForced || !isDenied(cause)) throw error;
    // The construct grants access to the backup only if it sees the folder, which may have been removed.
    throw new Error(`Cannot take over ${nameOf(place)} from ${owner}. Set overwrite: true.`, { cause });
  }
  return { from: owner, isForced, hasBackup };
}
