/** Reads files from a zip archive in S3 by ranges, so that the archive is never in memory or on disk. */
import { pipeline, Readable } from 'node:stream';
import { createInflateRaw, inflateRawSync } from 'node:zlib';
import { GetObjectCommand } from '@aws-sdk/client-s3';
import { locateDirectory, parseDirectory, TAIL_BYTES, type ZipEntry } from '../../../src/s3/zip-directory';
import { toS3Uri, type ObjectContext } from '../shared/context';
import { find } from '../shared/find';
import { retryTransient } from '../shared/retry-transient';
import { retryWhileDenied } from '../shared/retry-while-denied';

interface Archive extends ObjectContext {
  /** The last bytes, which are read first. For a small archive, that is the whole file. */
  readonly tail: Buffer;
  readonly tailStart: number;
}

export interface ArchivedFile extends ZipEntry {
  readonly archive: Archive;
}

/** Reads a file from its beginning: a small one into memory, a large one as a stream. */
export type ReadContent = () => Promise<Buffer | Readable>;

const MAX_SMALL_BYTES = 1024 * 1024;

/** Small files that lie this close together are read with one request. */
const MAX_RANGE_BYTES = 4 * 1024 * 1024;
const MAX_GAP_BYTES = 64 * 1024;

const LOCAL_HEADER_BYTES = 30;
const MIN_ZLIB_CHUNK_BYTES = 64;

/** @returns the files in the order of their data; undefined if the archive does not exist */
export async function listArchive(s3Context: ObjectContext): Promise<readonly ArchivedFile[] | undefined> {
  const archive = await openArchive(s3Context);
  if (archive === undefined) return undefined;
  const directory = locateDirectory(archive.tail, archive.tailStart);
  if (directory === undefined) {
    throw new Error(`The asset ${toS3Uri(s3Context)} is not a zip archive. Pass a folder or a zip archive.`);
  }
  const bytes = await readRange(archive, directory.start, directory.end);
  return parseDirectory(bytes, directory.start).map((entry) => ({ ...entry, archive }));
}

export const isSmall = ({ size, packedSize }: ZipEntry): boolean => Math.max(size, packedSize) <= MAX_SMALL_BYTES;

/** Groups items whose files are read with one request: small neighbors, or one large file. */
export function groupByRange<T extends { readonly file: ArchivedFile }>(items: readonly T[]): [T, ...T[]][] {
  const groups: [T, ...T[]][] = [];
  for (const item of items) {
    const group = groups.at(-1);
    const [first, last] = [group?.[0].file, group?.at(-1)?.file];
    if (first && last && fitsInRange(first, last, item.file)) group?.push(item);
    else groups.push([item]);
  }
  return groups;
}

function fitsInRange(first: ArchivedFile, last: ArchivedFile, next: ArchivedFile): boolean {
  return (
    isSmall(last) &&
    isSmall(next) &&
    next.archive === last.archive &&
    next.start > last.start &&
    next.start - last.end <= MAX_GAP_BYTES &&
    next.end - first.start <= MAX_RANGE_BYTES
  );
}

/** Downloads a group of small files. @returns a function that finds the compressed data of one of them */
export async function readGroup(
  group: readonly [{ readonly file: ArchivedFile }, ...{ readonly file: ArchivedFile }[]],
): Promise<(file: ArchivedFile) => Buffer> {
  const { archive, start, end } = group[0].file;
  const range = await readRange(archive, start, group.at(-1)?.file.end ?? end);
  return (file) => {
    const bytes = range.subarray(file.start - start);
    return bytes.subarray(findData(bytes), findData(bytes) + file.packedSize);
  };
}

export function unpack({ isDeflated, size }: ZipEntry, data: Buffer): Buffer {
  // For a small file, the thread pool would take longer.
  return isDeflated ? inflateRawSync(data, { chunkSize: Math.max(MIN_ZLIB_CHUNK_BYTES, size + 1) }) : data;
}

/** Pairs each item with a reader for its file. Nothing is downloaded until a reader is called. */
export function* withReaders<T extends { readonly file: ArchivedFile }>(
  items: readonly T[],
): Generator<readonly [T, ReadContent]> {
  for (const group of groupByRange(items)) {
    let download: ReturnType<typeof readGroup> | undefined;
    const read = async (file: ArchivedFile): Promise<Buffer | Readable> =>
      isSmall(file) ? unpack(file, (await (download ??= readGroup(group)))(file)) : streamFile(file);
    for (const item of group) yield [item, async () => read(item.file)];
  }
}

export async function streamFile(file: ArchivedFile): Promise<Readable> {
  const range = await openRange(file.archive, file.start, file.end);
  const data = Readable.from(extractData(range, file), { objectMode: false });
  // `pipeline` also emits errors on its last stream, where the caller listens.
  const content = file.isDeflated ? pipeline(data, createInflateRaw(), () => {}) : data;
  return content.on('close', () => range.destroy());
}

/** Leaves out the header before the data, and anything after the data. */
async function* extractData(range: AsyncIterable<Buffer>, { packedSize }: ZipEntry): AsyncGenerator<Buffer> {
  let header: Buffer | undefined = Buffer.alloc(0);
  let remaining = packedSize;
  for await (const chunk of range) {
    let data = chunk;
    if (header !== undefined) {
      header = Buffer.concat([header, chunk]);
      if (header.length < LOCAL_HEADER_BYTES || header.length < findData(header)) continue;
      data = header.subarray(findData(header));
      header = undefined;
    }

    data = data.subarray(0, remaining);
    remaining -= data.length;
    if (data.length > 0) yield data;
  }
}

/** The lengths in a local header may differ from those in the directory. */
const findData = (header: Buffer): number => LOCAL_HEADER_BYTES + header.readUInt16LE(26) + header.readUInt16LE(28);

async function openArchive(s3Context: ObjectContext): Promise<Archive | undefined> {
  const { s3, bucket, key, signal } = s3Context;
  const command = new GetObjectCommand({ Bucket: bucket, Key: key, Range: `bytes=-${TAIL_BYTES}` });

  const get = async (): Promise<Archive> => {
    const { Body, ContentRange = '' } = await s3.send(command, { abortSignal: signal });
    const tail = Buffer.from((await Body?.transformToByteArray()) ?? []);
    return { ...s3Context, tail, tailStart: Number(ContentRange.split('/')[1] ?? tail.length) - tail.length };
  };

  // S3 also denies access if the object does not exist, and in the first seconds of a new policy.
  return retryTransient(s3Context, async () => get().catch(async () => ((await find(s3Context)) ? get() : undefined)));
}

async function readRange(archive: Archive, start: number, end: number): Promise<Buffer> {
  const { tail, tailStart } = archive;
  if (start >= tailStart) return tail.subarray(start - tailStart, end - tailStart);
  return retryTransient(archive, async () => Buffer.concat(await (await openRange(archive, start, end)).toArray()));
}

async function openRange(archive: ObjectContext, start: number, end: number): Promise<Readable> {
  const { s3, bucket, key, signal } = archive;
  const command = new GetObjectCommand({ Bucket: bucket, Key: key, Range: `bytes=${start}-${end - 1}` });
  const { Body } = await retryWhileDenied('read', archive, async () => s3.send(command, { abortSignal: signal }));
  if (!(Body instanceof Readable)) throw new Error(`S3 returned no content for ${toS3Uri(archive)}.`);
  return Body;
}
