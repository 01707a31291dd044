/** Writes the object: bytes that came with the request, or a copy that S3 makes by itself. */
import { CopyObjectCommand, PutObjectCommand, type HeadObjectCommandOutput } from '@aws-sdk/client-s3';
import { contentOf, digestOf, headersOf, type Wanted } from './content';
import type { ObjectOutputs } from './contract';
import { objectUrl } from './object-url';
import { takeOver } from './takeover';
import { DIGEST_METADATA } from '../../../src/wire/s3';
import { discardBackup } from '../shared/backup';
import { isConflict, isNoSuchKey, takenText } from '../shared/errors';
import { find } from '../shared/find';
import { findOwnerInStack, parseOwnership } from '../shared/ownership';
import { patiently } from '../shared/patience';
import { nameOf, type ObjectPlace } from '../shared/place';
import type { StackView } from '../shared/stack-view';

/**
 * What has to be there when S3 writes: no object (`*`), or the one with an entity tag. Without members, the
 * object is written whatever is there.
 */
export interface Condition {
  readonly IfNoneMatch?: '*';
  readonly IfMatch?: string;
}

/** How often we look at the object and write it, when somebody else writes it in between each time. */
const MOST_LOOKS = 5;

/** How an object is written. */
interface Writing {
  readonly condition?: Condition;
  /** Called when the object was written. */
  readonly onWritten?: () => Promise<void>;
}

/** Writes, whatever is there. */
export async function write(
  place: ObjectPlace,
  wanted: Wanted,
  { condition, onWritten }: Writing = {},
): Promise<ObjectOutputs> {
  const { s3, bucket, key, signal } = place;
  const content = contentOf(wanted.properties);
  const target = { Bucket: bucket, Key: key, ...headersOf(wanted), ...condition };
  if ('bytes' in content) {
    const { bytes, checksumSha256 } = content;
    const put = new PutObjectCommand({ ...target, Body: bytes, ChecksumSHA256: checksumSha256 });
    const { ETag, VersionId } = await sent(place, async () => s3.send(put, { abortSignal: signal }), onWritten);
    return outputsOf(place, { ETag, VersionId, ChecksumSHA256: checksumSha256, ContentLength: bytes.length });
  }
  // REPLACE keeps the asset's metadata and tags out of the object.
  const copy = new CopyObjectCommand({
    ...target,
    CopySource: content.copySource,
    MetadataDirective: 'REPLACE',
    TaggingDirective: 'REPLACE',
    ChecksumAlgorithm: 'SHA256',
  });
  await sent(place, async () => s3.send(copy, { abortSignal: signal }), onWritten);
  const written = await current(place, wanted);
  if (written === undefined) {
    throw new Error(`${nameOf(place)} was overwritten by somebody else at the same time`);
  }
  return written;
}

async function sent<T>(place: ObjectPlace, work: () => Promise<T>, onWritten?: () => Promise<void>): Promise<T> {
  const answer = await patiently('write', place, work);
  await onWritten?.();
  return answer;
}

/** Writes the object again, unless it is up to date. The key belongs to the resource, whoever wrote there. */
export async function rewrite(place: ObjectPlace, wanted: Wanted, stack: StackView): Promise<ObjectOutputs> {
  const found = await find(place);
  const outputs = await describeIfCurrent(place, wanted, found);
  if (outputs !== undefined) return outputs;
  const { owner, takeover } = parseOwnership(found?.Metadata);
  if (found !== undefined && owner === wanted.id) {
    return write(place, (await takeOver(place, wanted, found, stack)) ?? wanted);
  }
  const written = await write(place, wanted);
  if (takeover?.hasBackup === true) await discardBackup(place);
  return written;
}

export interface Creation {
  readonly stackId: string;
  readonly stack: StackView;
  /** Called when the object was written. */
  readonly onWritten: () => Promise<void>;
}

/**
 * Writes the object of a new resource.
 *
 * @throws if the key holds an object that the resource may not take over
 */
export async function writeNew(place: ObjectPlace, wanted: Wanted, creation: Creation): Promise<ObjectOutputs> {
  const { properties } = wanted;
  // S3 itself rejects a put where an object is. Not every implementation of S3 does so for a copy, so a copy
  // begins with a look.
  let written =
    properties.overwrite === true || 'copySource' in contentOf(properties)
      ? undefined
      : await tryToWrite(place, wanted, { condition: { IfNoneMatch: '*' }, onWritten: creation.onWritten });
  for (let looks = 0; written === undefined && looks < MOST_LOOKS; looks += 1) {
    written = await lookAndWrite(place, wanted, creation);
  }
  if (written === undefined) {
    throw new Error(`${nameOf(place)} is written by somebody else, again and again; choose another key`);
  }
  return written;
}

/** @returns undefined if the object changed in the meantime */
async function lookAndWrite(
  place: ObjectPlace,
  wanted: Wanted,
  { stackId, stack, onWritten }: Creation,
): Promise<ObjectOutputs | undefined> {
  const found = await find(place);
  if (found === undefined) return tryToWrite(place, wanted, { condition: { IfNoneMatch: '*' }, onWritten });
  const writing = { condition: { IfMatch: found.ETag }, onWritten };
  const { owner } = parseOwnership(found.Metadata);
  if (owner === wanted.id) {
    // An earlier attempt may have written the object, and its response was lost.
    const outputs = await describeIfCurrent(place, wanted, found);
    if (outputs !== undefined) return outputs;
  } else if (wanted.properties.overwrite !== true && findOwnerInStack(owner, stackId, place) !== 'BucketFolder') {
    const why = takenText(place, owner, 'choose another key');
    throw new Error(`${why}, for example when the construct was renamed`);
  }
  const taken = await takeOver(place, wanted, found, stack);
  return taken && tryToWrite(place, taken, writing);
}

/** Writes under a condition. @returns undefined when it is not met */
export async function tryToWrite(
  place: ObjectPlace,
  wanted: Wanted,
  writing: Writing,
): Promise<ObjectOutputs | undefined> {
  try {
    return await write(place, wanted, writing);
  } catch (error) {
    const cause = error instanceof Error ? error.cause : undefined;
    // S3 says "no such key" of the object to overwrite. Where there was none to overwrite, it says so of an
    // asset that is gone: no further try would help.
    const wasDeleted = writing.condition?.IfMatch !== undefined && isNoSuchKey(cause);
    if (wasDeleted || isConflict(cause)) return undefined;
    throw error;
  }
}

/** The outputs of an object that is there already as it should be; undefined if it is not. */
export async function current(place: ObjectPlace, wanted: Wanted): Promise<ObjectOutputs | undefined> {
  return describeIfCurrent(place, wanted, await find(place));
}

async function describeIfCurrent(
  place: ObjectPlace,
  { properties, id }: Wanted,
  found: HeadObjectCommandOutput | undefined,
): Promise<ObjectOutputs | undefined> {
  if (
    found === undefined ||
    parseOwnership(found.Metadata).owner !== id ||
    found.Metadata?.[DIGEST_METADATA] !== digestOf(properties)
  ) {
    return undefined;
  }
  const content = contentOf(properties);
  if ('bytes' in content) return outputsOf(place, { ...found, ChecksumSHA256: content.checksumSha256 });
  const detailed = await find(place, { ChecksumMode: 'ENABLED' });
  return detailed && outputsOf(place, detailed);
}

interface Written {
  readonly ETag?: string;
  readonly VersionId?: string;
  readonly ChecksumSHA256?: string;
  readonly ContentLength?: number;
}

async function outputsOf(
  place: ObjectPlace,
  { ETag = '', VersionId = '', ChecksumSHA256 = '', ContentLength = 0 }: Written,
): Promise<ObjectOutputs> {
  return {
    bucketName: place.bucket,
    objectKey: place.key,
    eTag: ETag.replaceAll('"', ''),
    versionId: VersionId,
    checksumSha256: ChecksumSHA256,
    size: ContentLength,
    objectUrl: await objectUrl(place),
  };
}
