/**
 * Parses the central directory of a zip archive, for the construct's checks and for its function.
 *
 * @see https://pkware.cachefly.net/webdocs/casestudies/APPNOTE.TXT
 */
import { isUtf8 } from 'buffer';

export interface ZipEntry {
  /** The path, with slashes. */
  readonly name: string;
  /** Why the file cannot be deployed, as the rest of a sentence about it. */
  readonly problem?: string;
  readonly isDeflated: boolean;
  readonly crc32: number;
  readonly packedSize: number;
  readonly size: number;
  /** Where the file's local header begins. The data follows it. */
  readonly start: number;
  /** Where the next file or the directory begins. */
  readonly end: number;
}

/** The end record has at most 65,557 bytes. The rest holds the directory of a few thousand files. */
export const TAIL_BYTES = 256 * 1024;

const END_BYTES = 22;
const ENTRY_BYTES = 46;
/** Stands for a number that is in a ZIP64 field. */
const IN_ZIP64 = 0xffffffff;
const Signature = { END: 0x06054b50, ZIP64_END: 0x06064b50, ZIP64_LOCATOR: 0x07064b50, ENTRY: 0x02014b50 };
const Extra = { ZIP64: 0x0001, UNICODE_PATH: 0x7075 };
const Method = { STORED: 0, DEFLATED: 8 };
const UNIX = 3;
const SYMBOLIC_LINK = 0xa;

/**
 * @param tail the last bytes of the archive
 * @param tailStart their position in the archive
 * @returns undefined if the file is not a zip archive
 */
export function locateDirectory(tail: Buffer, tailStart: number): { start: number; end: number } | undefined {
  let at = tail.length - END_BYTES;
  while (at >= 0 && tail.readUInt32LE(at) !== Signature.END) at -= 1;
  if (at < 0) return undefined;

  let [size, start] = [tail.readUInt32LE(at + 12), tail.readUInt32LE(at + 16)];
  if (at >= 20 && tail.readUInt32LE(at - 20) === Signature.ZIP64_LOCATOR) {
    const zip64 = readLong(tail, at - 12) - tailStart;
    if (zip64 < 0 || zip64 + 56 > at || tail.readUInt32LE(zip64) !== Signature.ZIP64_END) return undefined;
    [size, start] = [readLong(tail, zip64 + 40), readLong(tail, zip64 + 48)];
  }
  return start + size <= tailStart + at ? { start, end: start + size } : undefined;
}

/** Returns the files in the order of their data, without directories and without Finder's resource forks. */
export function parseDirectory(directory: Buffer, directoryStart: number): readonly ZipEntry[] {
  const entries: Omit<ZipEntry, 'end'>[] = [];
  for (let at = 0; at + ENTRY_BYTES <= directory.length && directory.readUInt32LE(at) === Signature.ENTRY; ) {
    const lengths = [28, 30, 32].map((field) => directory.readUInt16LE(at + field));
    const next = lengths.reduce((sum, length) => sum + length, at + ENTRY_BYTES);
    entries.push(parseEntry(directory.subarray(at, next)));
    at = next;
  }

  return entries
    .sort((one, other) => one.start - other.start)
    .map((entry, index) => ({ ...entry, end: entries[index + 1]?.start ?? directoryStart }))
    .filter(({ name }) => name !== '' && !name.endsWith('/') && !name.startsWith('__MACOSX/'));
}

function parseEntry(entry: Buffer): Omit<ZipEntry, 'end'> {
  const extraAt = ENTRY_BYTES + entry.readUInt16LE(28);
  const extra = entry.subarray(extraAt, extraAt + entry.readUInt16LE(30));
  const nameBytes = findExtra(extra, Extra.UNICODE_PATH)?.subarray(5) ?? entry.subarray(ENTRY_BYTES, extraAt);
  const isUnix = entry.readUInt8(5) === UNIX;
  // PowerShell 5 separates with backslashes, and `tar -a` begins every name with "./".
  const written = isUnix ? nameBytes.toString() : nameBytes.toString().replaceAll('\\', '/');
  const name = written.replace(/^(?:\.?\/)+/, '');
  const method = entry.readUInt16LE(10);

  // The ZIP64 field has the numbers that did not fit, in this order.
  const zip64 = findExtra(extra, Extra.ZIP64);
  let used = 0;
  const [size = 0, packedSize = 0, start = 0] = [24, 20, 42].map((field) => {
    const number = entry.readUInt32LE(field);
    return number === IN_ZIP64 && zip64 !== undefined ? readLong(zip64, 8 * used++) : number;
  });

  const problem = findProblem(entry, nameBytes, name);
  const crc32 = entry.readUInt32LE(16);
  return { name, problem, isDeflated: method === Method.DEFLATED, crc32, packedSize, size, start };
}

function findProblem(entry: Buffer, nameBytes: Buffer, name: string): string | undefined {
  const method = entry.readUInt16LE(10);
  if (entry.readUInt16LE(8) % 2 === 1) return 'is encrypted';
  if (method !== Method.STORED && method !== Method.DEFLATED) {
    return `is compressed with method ${method} instead of Deflate`;
  }
  if (!isUtf8(nameBytes)) return 'has a name that is not UTF-8';
  if (/(?:^|\/)\.\.(?:\/|$)/.test(name)) return 'has ".." in its path';
  const fileType = entry.readUInt8(5) === UNIX ? Math.floor(entry.readUInt16LE(40) / 0x1000) : undefined;
  return fileType === SYMBOLIC_LINK ? 'is a symbolic link' : undefined;
}

function findExtra(extra: Buffer, id: number): Buffer | undefined {
  for (let at = 0; at + 4 <= extra.length; at += 4 + extra.readUInt16LE(at + 2)) {
    if (extra.readUInt16LE(at) === id) return extra.subarray(at + 4, at + 4 + extra.readUInt16LE(at + 2));
  }
  return undefined;
}

function readLong(bytes: Buffer, at: number): number {
  return Number(bytes.readBigUInt64LE(at));
}

/** The error message for an entry with a problem. */
export function describeProblem({ name, problem }: ZipEntry, archive: string): string {
  return (
    `The file ${JSON.stringify(name)} in ${archive} ${problem}. Exclude the file, or extract the ` +
    'archive and pass the folder.'
  );
}
