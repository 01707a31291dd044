/** Lists and aborts incomplete multipart uploads. S3 keeps their parts, and each could still become an object. */
import {
  AbortMultipartUploadCommand,
  ListMultipartUploadsCommand,
  type ListMultipartUploadsCommandOutput,
  type MultipartUpload,
} from '@aws-sdk/client-s3';
import type { S3Context } from '../shared/context';
import { isMissing } from '../shared/errors';
import { ENCODED, decodeKey } from '../shared/keys';
import { retryWhileDenied } from '../shared/retry-while-denied';

export async function* listUploads(context: S3Context): AsyncGenerator<MultipartUpload> {
  const { s3, bucket, signal } = context;
  let from: { KeyMarker?: string; UploadIdMarker?: string } | undefined = {};
  while (from !== undefined) {
    const command: ListMultipartUploadsCommand = new ListMultipartUploadsCommand({
      Bucket: bucket,
      ...ENCODED,
      ...from,
    });
    const page: ListMultipartUploadsCommandOutput = await retryWhileDenied('list the uploads of', context, async () =>
      s3.send(command, { abortSignal: signal }),
    );

    for (const { Key, UploadId } of page.Uploads ?? []) yield { Key: decodeKey(page, Key), UploadId };
    const next = { KeyMarker: decodeKey(page, page.NextKeyMarker), UploadIdMarker: page.NextUploadIdMarker };
    from = page.IsTruncated === true ? next : undefined;
  }
}

export async function abortUpload(context: S3Context, { Key, UploadId }: MultipartUpload): Promise<void> {
  const { s3, bucket, signal } = context;
  const command = new AbortMultipartUploadCommand({ Bucket: bucket, Key, UploadId });
  await retryWhileDenied('abort uploads of', context, async () => {
    try {
      await s3.send(command, { abortSignal: signal });
    } catch (error) {
      if (!isMissing(error)) throw error;
    }
  });
}
