/**
 * Packs a folder as the CDK does for an asset: every file, following symbolic links. The files are stored
 * without compression, because the archive only travels to an emulator.
 *
 * @see https://pkware.cachefly.net/webdocs/casestudies/APPNOTE.TXT
 */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { crc32 } from 'node:zlib';
import { listFiles } from '../../shared/list-files';

/** Larger archives require the ZIP64 format. */
const MAX_FILES = 0xfffe;
const MAX_BYTES = 2 ** 31;

const CREATED_ON_UNIX = 0x0314;
const NAMES_IN_UTF8 = 0x0800;
const JANUARY_1980 = 0x0021;

export function zipFolder(folder: string): Buffer {
  const [files, directory]: [Buffer[], Buffer[]] = [[], []];
  let at = 0;

  for (const name of listFiles(folder)) {
    const [nameBytes, content] = [Buffer.from(name), readFileSync(join(folder, name))];
    const fields = Buffer.concat([
      encode(2, 20, NAMES_IN_UTF8, 0, 0, JANUARY_1980),
      encode(4, crc32(content), content.length, content.length),
      encode(2, nameBytes.length, 0),
    ]);
    const header = Buffer.concat([encode(4, 0x04034b50), fields, nameBytes]);

    files.push(header, content);
    directory.push(
      Buffer.concat([
        encode(4, 0x02014b50),
        encode(2, CREATED_ON_UNIX),
        fields,
        encode(2, 0, 0, 0, 0, 0o100644),
        encode(4, at),
        nameBytes,
      ]),
    );

    at += header.length + content.length;
    if (directory.length > MAX_FILES || at > MAX_BYTES) {
      throw new Error(
        `The asset "${folder}" is too large for a local deployment, which takes up to ` +
          `${MAX_FILES} files and 2 GB. Deploy a smaller folder.`,
      );
    }
  }

  const entries = Buffer.concat(directory);
  const counts = encode(2, 0, 0, directory.length, directory.length);
  const end = [encode(4, 0x06054b50), counts, encode(4, entries.length, at), encode(2, 0)];
  return Buffer.concat([...files, entries, ...end]);
}

function encode(size: 2 | 4, ...numbers: readonly number[]): Buffer {
  const bytes = Buffer.alloc(size * numbers.length);
  numbers.forEach((number, index) => bytes.writeUIntLE(number, index * size, size));
  return bytes;
}
