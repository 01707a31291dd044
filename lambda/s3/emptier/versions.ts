/** Versions of objects and delete markers: of a bucket that keeps none, the objects themselves. */
import {
  DeleteObjectCommand,
  DeleteObjectsCommand,
  ListObjectVersionsCommand,
  S3ServiceException,
  type _Error as VersionError,
  type ListObjectVersionsCommandOutput,
  type ObjectIdentifier,
} from '@aws-sdk/client-s3';
import { isBusy } from '../shared/errors';
import { ENCODED, isForXml, keyIn } from '../shared/keys';
import { patiently } from '../shared/patience';
import type { Place } from '../shared/place';

/** Page by page: S3 lists as many as it deletes with one request, 1,000. */
export async function* pagesOfVersions(place: Place): AsyncGenerator<ObjectIdentifier[]> {
  const { s3, bucket, signal } = place;
  let from: { KeyMarker?: string; VersionIdMarker?: string } | undefined = {};
  while (from !== undefined) {
    const command: ListObjectVersionsCommand = new ListObjectVersionsCommand({
      Bucket: bucket,
      ...ENCODED,
      ...from,
    });
    const page: ListObjectVersionsCommandOutput = await patiently('list versions of', place, async () =>
      s3.send(command, { abortSignal: signal }),
    );
    const listed = [...(page.Versions ?? []), ...(page.DeleteMarkers ?? [])];
    const found = listed.map(({ Key, VersionId }) => ({ Key: keyIn(page, Key), VersionId }));
    if (found.length > 0) yield found;
    const next = { KeyMarker: keyIn(page, page.NextKeyMarker), VersionIdMarker: page.NextVersionIdMarker };
    from = page.IsTruncated === true ? next : undefined;
  }
}

/** Between tries while S3 is too busy, in milliseconds: doubled each time. */
const FIRST_PAUSE = 500;
const LONGEST_PAUSE = 8_000;

/**
 * Deletes versions, those that S3 is too busy for until the time is up.
 *
 * @throws for a version that S3 refuses to delete
 */
export async function deleteVersions(place: Place, versions: readonly ObjectIdentifier[]): Promise<void> {
  const { log, bucket, sleep, signal } = place;
  let left = versions;
  for (let pause = FIRST_PAUSE; ; pause = Math.min(pause * 2, LONGEST_PAUSE)) {
    left = await patiently('delete versions of', place, async () => leftAfterDeletion(place, left));
    if (left.length === 0) return;
    log.warn('S3 is too busy: deleted again after a pause', { bucket, versions: left.length, pause });
    await sleep(pause, signal);
  }
}

/** @returns the versions that S3 was too busy for */
async function leftAfterDeletion(
  { s3, bucket, signal }: Place,
  versions: readonly ObjectIdentifier[],
): Promise<readonly ObjectIdentifier[]> {
  const together = versions.filter(({ Key = '' }) => isForXml(Key));
  const alone = versions.filter(({ Key = '' }) => !isForXml(Key));
  try {
    // A request for many versions names them in XML, a request for one in its URL.
    for (const { Key, VersionId } of alone) {
      await s3.send(new DeleteObjectCommand({ Bucket: bucket, Key, VersionId }), { abortSignal: signal });
    }
    if (together.length === 0) return [];
    const command = new DeleteObjectsCommand({ Bucket: bucket, Delete: { Objects: together, Quiet: true } });
    const { Errors = [] } = await s3.send(command, { abortSignal: signal });
    const refusal = Errors.map(asException).find((error) => !isBusy(error));
    if (refusal !== undefined) throw refusal;
    return Errors.map(({ Key, VersionId }) => ({ Key, VersionId }));
  } catch (error) {
    if (isBusy(error)) return versions;
    throw error;
  }
}

/**
 * The statuses that S3 answers with where it answers for one version alone:
 * https://docs.aws.amazon.com/AmazonS3/latest/API/ErrorResponses.html
 */
const STATUSES: Readonly<Record<string, number>> = {
  AccessDenied: 403,
  InternalError: 500,
  ServiceUnavailable: 503,
  SlowDown: 503,
};

function asException({ Key, VersionId, Code = '', Message }: VersionError): S3ServiceException {
  const httpStatusCode = STATUSES[Code] ?? 400;
  return new S3ServiceException({
    name: Code,
    message: `${Key} (version ${VersionId}): ${Message}`,
    $fault: 'client',
    $metadata: { httpStatusCode },
  });
}
