/** Prepares a resource to replace an existing object, so that a rollback can give it back. */
import type { HeadObjectCommandOutput } from '@aws-sdk/client-s3';
import { hashProperties, type Wanted } from './content';
import { DIGEST_METADATA } from '../../../src/wire/s3';
import { discardBackup } from '../shared/backup';
import { toS3Uri, type ObjectContext } from '../shared/context';
import { isConflict, isS3AccessDenied, isNoSuchKey } from '../shared/errors';
import { parseOwnership } from '../shared/ownership';
import { retryTransient } from '../shared/retry-transient';
import type { StackView } from '../shared/stack-view';
import { prepareTakeover } from '../shared/takeover';

/** @returns what to write; undefined if the object changed in the meantime */
export async function takeOver(
  context: ObjectContext,
  wanted: Wanted,
  found: HeadObjectCommandOutput,
  stack: StackView,
): Promise<Wanted | undefined> {
  const { properties, id } = wanted;
  const object = { ...parseOwnership(found.Metadata), eTag: found.ETag ?? '' };
  const overwrite = properties.overwrite === true;
  const isEqual = async (): Promise<boolean> => found.Metadata?.[DIGEST_METADATA] === hashProperties(properties);

  try {
    const takeover = await retryTransient(context, async () =>
      prepareTakeover(context, object, { id, overwrite, stack, isEqual }),
    );
    if (object.takeover?.hasBackup === true && takeover?.hasBackup !== true) await discardBackup(context);
    return { ...wanted, takeover };
  } catch (error) {
    const cause = error instanceof Error ? error.cause : undefined;
    if (isConflict(cause) || isNoSuchKey(cause)) return undefined;
    if (overwrite || !isS3AccessDenied(cause)) throw error;

    // The construct grants access to the backup only if it sees the folder, which may have been removed.
    const problem = `Cannot take over ${toS3Uri(context)} from ${object.owner}.`;
    throw new Error(`${problem} Set overwrite: true.`, { cause });
  }
}
