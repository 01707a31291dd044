/** Unfinished uploads: their parts are kept, and any of them could still become an object. */
import {
  AbortMultipartUploadCommand,
  ListMultipartUploadsCommand,
  type ListMultipartUploadsCommandOutput,
  type MultipartUpload,
} from '@aws-sdk/client-s3';
import { isMissing } from '../shared/errors';
import { ENCODED, keyIn } from '../shared/keys';
import { patiently } from '../shared/patience';
import type { Place } from '../shared/place';

export async function* unfinishedUploads(place: Place): AsyncGenerator<MultipartUpload> {
  const { s3, bucket, signal } = place;
  let from: { KeyMarker?: string; UploadIdMarker?: string } | undefined = {};
  while (from !== undefined) {
    const command: ListMultipartUploadsCommand = new ListMultipartUploadsCommand({
      Bucket: bucket,
      ...ENCODED,
      ...from,
    });
    const page: ListMultipartUploadsCommandOutput = await patiently('list the uploads of', place, async () =>
      s3.send(command, { abortSignal: signal }),
    );
    for (const { Key, UploadId } of page.Uploads ?? []) yield { Key: keyIn(page, Key), UploadId };
    const next = { KeyMarker: keyIn(page, page.NextKeyMarker), UploadIdMarker: page.NextUploadIdMarker };
    from = page.IsTruncated === true ? next : undefined;
  }
}

export async function abortUpload(place: Place, { Key, UploadId }: MultipartUpload): Promise<void> {
  const { s3, bucket, signal } = place;
  const command = new AbortMultipartUploadCommand({ Bucket: bucket, Key, UploadId });
  await patiently('abort uploads of', place, async () => {
    try {
      await s3.send(command, { abortSignal: signal });
    } catch (error) {
      if (!isMissing(error)) throw error;
    }
  });
}
