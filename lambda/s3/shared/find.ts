/** Looks at the object that is there. */
import { HeadObjectCommand, ListObjectsV2Command, type HeadObjectCommandOutput } from '@aws-sdk/client-s3';
import { isDenied, isMissing } from './errors';
import { ENCODED, keyIn } from './keys';
import { patiently } from './patience';
import type { ObjectPlace } from './place';

/**
 * What S3 tells of an object; undefined if there is none.
 *
 * @param input the version to look at, or more to tell
 */
export async function find(
  place: ObjectPlace,
  input: { readonly VersionId?: string; readonly ChecksumMode?: 'ENABLED' } = {},
): Promise<HeadObjectCommandOutput | undefined> {
  const { s3, bucket, key, signal } = place;
  return patiently('read', place, async () => {
    try {
      return await s3.send(new HeadObjectCommand({ Bucket: bucket, Key: key, ...input }), {
        abortSignal: signal,
      });
    } catch (error) {
      if (isMissing(error)) return undefined;
      // Without the right to list the whole bucket, S3 denies what is not there:
      // https://docs.aws.amazon.com/AmazonS3/latest/API/API_HeadObject.html
      if (isDenied(error) && input.VersionId === undefined && !(await isListed(place))) return undefined;
      throw error;
    }
  });
}

/**
 * Whether the bucket's list holds the key. S3 lists keys in order, so that a key comes before all others that
 * begin with it.
 */
async function isListed({ s3, bucket, key, signal }: ObjectPlace): Promise<boolean> {
  try {
    const command = new ListObjectsV2Command({ Bucket: bucket, Prefix: key, MaxKeys: 1, ...ENCODED });
    const list = await s3.send(command, { abortSignal: signal });
    return keyIn(list, list.Contents?.[0]?.Key) === key;
  } catch (error) {
    // The bucket is gone, and the object with it.
    if (isMissing(error)) return false;
    throw error;
  }
}
