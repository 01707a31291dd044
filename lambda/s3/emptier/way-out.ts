/**
 * Whether a bucket is on its way out. Nothing else allows to empty it: an emptier gets a Delete, too, when it
 * is renamed, moved, or removed from the app while its bucket stays.
 */
import { GetBucketTaggingCommand } from '@aws-sdk/client-s3';
import { EMPTIER_TAG } from '../../../src/wire/s3';
import { formatError } from '../../shared/reason';
import { isMissing } from '../shared/errors';
import { patiently } from '../shared/patience';
import type { Place } from '../shared/place';

interface Question {
  readonly importedBucketName?: string;
  /** Of the emptier. */
  readonly logicalResourceId: string;
  stackStatus(): Promise<string | undefined>;
  isInStack(): Promise<boolean>;
}

/** @returns why the bucket has to be left alone; undefined if it can be emptied */
export async function reasonToStay(
  place: Place,
  { importedBucketName, logicalResourceId, stackStatus, isInStack }: Question,
): Promise<string | undefined> {
  if (importedBucketName !== undefined) {
    // Without the right to know it, as while IAM settles, nobody can tell: the bucket has other users.
    const status = await stackStatus().catch((error: unknown) => `unknown: ${formatError(error)}`);
    return status === 'DELETE_IN_PROGRESS'
      ? undefined
      : `an imported bucket is emptied when its whole stack is deleted, and this one is ${status}`;
  }
  // CloudFormation updates what stays before it deletes what goes: a bucket that stays has lost the tag by
  // now, or has that of its new emptier.
  if ((await tagOf(place)) !== logicalResourceId) return 'the bucket is not tagged for this emptier';
  // A bucket that has left the stack, as with `cdk orphan`, keeps its tag.
  const isOwn = await isInStack().catch((cause: unknown) => {
    throw new Error(
      `Cannot determine whether the bucket "${place.bucket}" is still in the stack. Let the ` +
        'function reach CloudFormation, and call ListStackResources and DescribeStackEvents',
      { cause },
    );
  });
  return isOwn ? undefined : 'the bucket is no longer in the stack';
}

async function tagOf(place: Place): Promise<string | undefined> {
  const { s3, bucket, signal } = place;
  return patiently('read the tags of', place, async () => {
    try {
      const { TagSet = [] } = await s3.send(new GetBucketTaggingCommand({ Bucket: bucket }), {
        abortSignal: signal,
      });
      return TagSet.find(({ Key }) => Key === EMPTIER_TAG)?.Value;
    } catch (error) {
      // No tags, or no bucket.
      if (isMissing(error)) return undefined;
      throw error;
    }
  });
}
