/** Uploads a file, unless the object has changed since the function looked at it. */
import {
  AbortMultipartUploadCommand,
  CompleteMultipartUploadCommand,
  CreateMultipartUploadCommand,
  PutObjectCommand,
  UploadPartCommand,
} from '@aws-sdk/client-s3';
import type { ReadContent } from './archive';
import { putNew } from './put-new';
import type { Version } from './release';
import type { ObjectContext } from '../shared/context';
import { explainError } from '../shared/errors';
import type { Metadata } from '../shared/ownership';
import { retryTransient } from '../shared/retry-transient';
import { retryWhileDenied } from '../shared/retry-while-denied';
import { sendBody } from '../shared/send-body';

export interface Upload extends Version {
  readonly metadata: Metadata;
  readonly read: ReadContent;
  /** False if a denial is not expected to pass. */
  readonly retriesDenial: boolean;
}

interface Replaced {
  readonly eTag: string;
  readonly hasSameContent: boolean;
  readonly isTakeover: boolean;
}

interface Condition {
  readonly IfMatch?: string;
  readonly IfNoneMatch?: string;
}

/**
 * An older request that is still uploading must notice that the object was written again. But the same
 * content has the same ETag, unless exactly one of the two uploads is a multipart upload. So an object that
 * keeps its content is uploaded in the other way. After a takeover, it is always a multipart upload, so that
 * the former owner does not take it for its own in a listing.
 *
 * @param replaced undefined if the key must be free
 * @see https://docs.aws.amazon.com/AmazonS3/latest/API/API_Object.html
 */
export async function put(s3Context: ObjectContext, upload: Upload, replaced: Replaced | undefined): Promise<void> {
  const condition = replaced === undefined ? { IfNoneMatch: '*' } : { IfMatch: replaced.eTag };
  const isMultipart = replaced?.hasSameContent === true && (replaced.isTakeover || !/-\d+"?$/.test(replaced.eTag));
  const send = async (): Promise<void> => (isMultipart ? putAsPart : putWhole)(s3Context, upload, condition);

  if (upload.retriesDenial) return retryWhileDenied('write', s3Context, send);
  return send().catch((error: unknown) => {
    throw explainError(error, 'write', s3Context);
  });
}

async function putWhole(s3Context: ObjectContext, upload: Upload, condition: Condition): Promise<void> {
  const { s3, bucket: Bucket, key: Key, signal } = s3Context;
  const body = await readBody(upload);
  if (condition.IfNoneMatch !== undefined && Buffer.isBuffer(body.Body)) {
    return putNew(s3Context, { ...upload, content: body.Body });
  }

  const command = new PutObjectCommand({
    Bucket,
    Key,
    ...upload.headers,
    Metadata: upload.metadata,
    ...body,
    ...condition,
  });
  await sendBody(body.Body, signal, async (abortSignal) => s3.send(command, { abortSignal }));
}

async function putAsPart(s3Context: ObjectContext, upload: Upload, condition: Condition): Promise<void> {
  const { s3, bucket: Bucket, key: Key, signal } = s3Context;
  const { UploadId } = await s3.send(
    new CreateMultipartUploadCommand({
      Bucket,
      Key,
      ...upload.headers,
      Metadata: upload.metadata,
      ChecksumAlgorithm: 'SHA256',
    }),
    { abortSignal: signal },
  );

  try {
    const body = await readBody(upload);
    const part = new UploadPartCommand({ Bucket, Key, UploadId, PartNumber: 1, ...body });
    const { ETag } = await sendBody(body.Body, signal, async (abortSignal) => s3.send(part, { abortSignal }));

    const MultipartUpload = { Parts: [{ PartNumber: 1, ChecksumSHA256: upload.sha256, ETag }] };
    const end = new CompleteMultipartUploadCommand({ Bucket, Key, UploadId, MultipartUpload, ...condition });
    await s3.send(end, { abortSignal: signal });
  } catch (error) {
    // S3 would keep the part and bill for it. If this fails too, the first error is more useful.
    const abort = new AbortMultipartUploadCommand({ Bucket, Key, UploadId });
    await retryTransient(s3Context, async () => s3.send(abort)).catch(() => undefined);
    throw error;
  }
}

async function readBody({ file, sha256, read }: Upload) {
  return { Body: await read(), ContentLength: file.size, ChecksumSHA256: sha256 };
}
