/** Zip archives as the tools of the CDK write them: sizes before the data, or, by older ones, behind it. */
import { readdirSync, readFileSync, statSync } from 'node:fs';
import * as path from 'node:path';
import { crc32, deflateRawSync } from 'node:zlib';
import type { FakeS3 } from './s3';

export interface ZipOptions {
  /** Files as they are, not deflated. */
  readonly stored?: boolean;
  /** Checksum and sizes come after the data, as where a file is packed while it is read. */
  readonly sizesBehind?: boolean;
  /** Sizes and offsets in the fields for more than 4 GB. */
  readonly zip64?: boolean;
}

/** An archive of all files in a folder. */
export function zipped(folder: string): Buffer {
  const names = readdirSync(folder, { recursive: true, encoding: 'utf8' }).filter((name) =>
    statSync(path.join(folder, name)).isFile(),
  );
  return aZip(Object.fromEntries(names.map((name) => [name, readFileSync(path.join(folder, name))])));
}

/** @param files contents by name */
export function aZip(files: Readonly<Record<string, string | Buffer>>, options: ZipOptions = {}): Buffer {
  const { stored = false, sizesBehind = false, zip64 = Object.keys(files).length >= 0xffff } = options;
  const [bodies, entries]: [Buffer[], Buffer[]] = [[], []];
  let at = 0;
  for (const [name, content] of Object.entries(files)) {
    const [nameBytes, bytes] = [Buffer.from(name), Buffer.from(content)];
    const packed = stored ? bytes : deflateRawSync(bytes);
    const sizes = numbers(4, crc32(bytes), packed.length, bytes.length);
    const flags = Buffer.concat([numbers(2, 20, sizesBehind ? 0x808 : 0x800, stored ? 0 : 8, 0, 33)]);
    const header = Buffer.concat([
      numbers(4, 0x04034b50),
      flags,
      sizesBehind ? Buffer.alloc(12) : sizes,
      numbers(2, nameBytes.length, 0),
      nameBytes,
    ]);
    const extra = zip64
      ? Buffer.concat([numbers(2, 1, 24), numbers(8, bytes.length, packed.length, at)])
      : Buffer.alloc(0);
    entries.push(
      Buffer.concat([
        numbers(4, 0x02014b50),
        numbers(2, 20),
        flags,
        zip64 ? numbers(4, crc32(bytes), 0xffffffff, 0xffffffff) : sizes,
        numbers(2, nameBytes.length, extra.length, 0, 0, 0),
        numbers(4, 0, zip64 ? 0xffffffff : at),
        nameBytes,
        extra,
      ]),
    );
    bodies.push(header, packed, sizesBehind ? Buffer.concat([numbers(4, 0x08074b50), sizes]) : Buffer.alloc(0));
    at += bodies.slice(-3).reduce((sum, { length }) => sum + length, 0);
  }
  const directory = Buffer.concat(entries);
  const count = entries.length;
  const end64 = Buffer.concat([
    numbers(4, 0x06064b50),
    numbers(8, 44),
    numbers(2, 45, 45),
    numbers(4, 0, 0),
    numbers(8, count, count, directory.length, at),
    numbers(4, 0x07064b50, 0),
    numbers(8, at + directory.length),
    numbers(4, 1),
  ]);
  const end = zip64
    ? [numbers(2, 0xffff, 0xffff), numbers(4, 0xffffffff, 0xffffffff)]
    : [numbers(2, count, count), numbers(4, directory.length, at)];
  return Buffer.concat([
    ...bodies,
    directory,
    ...(zip64 ? [end64] : []),
    numbers(4, 0x06054b50, 0),
    ...end,
    numbers(2, 0),
  ]);
}

function numbers(bytes: 2 | 4 | 8, ...values: readonly number[]): Buffer {
  const buffer = Buffer.alloc(bytes * values.length);
  values.forEach((value, index) => {
    if (bytes === 8) buffer.writeBigUInt64LE(BigInt(value), index * bytes);
    else buffer.writeUIntLE(value, index * bytes, bytes);
  });
  return buffer;
}

interface AssetFile {
  readonly source: { readonly path: string; readonly packaging: string };
  readonly destinations: Readonly<Record<string, { readonly objectKey: string }>>;
}

/** Uploads the folders that a stack's `*.assets.json` lists, as `cdk deploy` would. */
export function uploadZippedAssets(s3: FakeS3, manifest: string, bucket: string): void {
  for (const { source, destinations } of Object.values<AssetFile>(JSON.parse(readFileSync(manifest, 'utf8')).files)) {
    if (source.packaging !== 'zip') continue;
    const bytes = zipped(path.join(manifest, '..', source.path));
    for (const { objectKey } of Object.values(destinations)) {
      s3.objects.set(`${bucket}/${objectKey}`, { text: '', bytes, headers: {} });
    }
  }
}
