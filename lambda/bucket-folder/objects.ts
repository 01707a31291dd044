/**
 * Writes and deletes the objects of a folder, but none that a newer request has written. work.ts tells why
 * two requests may run at the same time.
 *
 * S3 itself refuses a write if another one has come since the look:
 *
 *     update     sees the old a.js ……………………………………………… writes the new a.js over it: refused
 *     rollback                  sees the old a.js, writes it again
 */
import { DeleteObjectCommand } from '@aws-sdk/client-s3';
import { textOf } from './headers';
import type { Step, Write } from './plan';
import { put, type Upload } from './put';
import { retried } from './retried';
import { DIGEST_METADATA, ID_METADATA, TURN_METADATA } from '../../src/s3/wire';
import { find } from '../bucket-object/find';
import { sha256 } from '../runtime/text/hash';
import { takenText } from '../s3/errors';
import { patiently } from '../s3/patience';
import type { ObjectPlace } from '../s3/place';

/** The request that writes. */
export interface Writer {
  /** The folder's physical id. */
  readonly id: string;
  /** A text that sorts after those of older requests. */
  readonly turn: string;
  /** Whether new files may overwrite objects of somebody else. */
  readonly overwrite: boolean;
  /**
   * Files of the folder up to this turn must not be deleted, because the stack has kept them. Usually empty.
   */
  readonly keptUntil: string;
}

/** An existing object. */
interface Found {
  readonly eTag: string;
  /** The physical id of the resource that wrote it; undefined if no resource did. */
  readonly owner: string | undefined;
  readonly turn: string;
  readonly digest: string;
}

async function look(place: ObjectPlace): Promise<Found | undefined> {
  const found = await find(place);
  if (found === undefined) return undefined;
  const { ETag: eTag = '', Metadata = {} } = found;
  const { [ID_METADATA]: owner, [TURN_METADATA]: turn = '', [DIGEST_METADATA]: digest = '' } = Metadata;
  return { eTag, owner, turn, digest };
}

/** The turn in which the folder has written the object; undefined if it has not. */
export async function turnOf(place: ObjectPlace, id: string): Promise<string | undefined> {
  const found = await retried(place, async () => look(place));
  return found?.owner === id ? found.turn : undefined;
}

/**
 * Whether a newer request of the folder has written or deleted an object since this one did a step to it.
 * What somebody else has written tells nothing.
 */
export async function isOvertaken(place: ObjectPlace, { id, turn }: Writer, step: Step): Promise<boolean> {
  const found = await retried(place, async () => look(place));
  return found === undefined ? step.phase !== 'gone' : found.owner === id && found.turn > turn;
}

/** @throws if the key of a new file has an object of somebody else, or one of a newer request */
export async function write(
  place: ObjectPlace, writer: Writer, { file, before }: Write,
  { headers, content }: Pick<Upload, 'headers' | 'content'>,
): Promise<void> {
  const { id, turn, overwrite } = writer;
  const contentDigest = `${file.crc32.toString(16)}-${file.size}-`;
  const digest = `${contentDigest}${sha256(textOf(headers)).slice(0, 16)}`;
  const metadata = { [ID_METADATA]: id, [TURN_METADATA]: turn, [DIGEST_METADATA]: digest };
  await retried(place, async (tries) => {
    // Where nothing should be, the file is written without a look: S3 refuses if something is there.
    const found = tries === 1 && before === 'nothing' && !overwrite ? undefined : await look(place);
    if (found !== undefined) {
      if (found.owner !== id && !mayOverwrite(place, found, writer, before)) return;
      if (found.owner === id && found.turn > turn) throw new Error(GIVEN_UP);
      // An earlier try has written it; or nobody knew what was there, and it is right.
      const isDone = found.turn === turn || before === 'unknown';
      if (isDone && found.owner === id && found.digest === digest) return;
    }
    const replaced = found && { eTag: found.eTag, hasSameContent: found.digest.startsWith(contentDigest) };
    await put(place, { file, headers, metadata, content }, replaced);
  });
}

/**
 * Whether an object of somebody else may be overwritten.
 *
 * | where | written by hand, or by a program | written by another resource |
 * |---|---|---|
 * | a new file comes | only with `overwrite` | only with `overwrite` |
 * | the folder had a file | yes: what was changed by hand is corrected | no: that one has taken it over |
 * | nobody knows | no: most likely, the file itself has not changed | no |
 */
function mayOverwrite(
  place: ObjectPlace, found: Found, { overwrite }: Writer, before: Write['before'],
): boolean {
  const { owner } = found;
  if (before === 'nothing') {
    if (overwrite) return true;
    throw new Error(takenText(place, owner, 'exclude that file, choose another prefix'));
  }
  if (before === 'something' && owner === undefined) return true;
  leaveAlone(place, found);
  return false;
}

function leaveAlone({ log, key }: ObjectPlace, { owner, turn }: Found): void {
  log.warn('left alone: not this request\'s object', { key, owner, turn });
}

export const GIVEN_UP = 'CloudFormation has abandoned this request: a newer one works on the folder';

/** Deletes an object if the folder wrote it, and no newer request has. @returns whether there was one */
export async function remove(place: ObjectPlace, writer: Writer): Promise<boolean> {
  const { s3, bucket, key, signal } = place;
  const { id, turn, keptUntil } = writer;
  return retried(place, async () => {
    const found = await look(place);
    if (found === undefined) return false;
    if (found.owner !== id || found.turn > turn || found.turn <= keptUntil) {
      leaveAlone(place, found);
      return true;
    }
    const command = new DeleteObjectCommand({ Bucket: bucket, Key: key, IfMatch: found.eTag });
    await patiently('delete', place, async () => s3.send(command, { abortSignal: signal }));
    return true;
  });
}
