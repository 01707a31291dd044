/** A release is the set of files that a folder's properties describe, each with its headers and its hash. */
import { createHash, hash } from 'node:crypto';
import { crc32 } from 'node:zlib';
import { Minimatch } from 'minimatch';
import { groupByRange, isSmall, listArchive, readGroup, streamFile, unpack, type ArchivedFile } from './archive';
import { headersBy, type Headers } from './headers';
import { createExcludeTest } from '../../../src/s3/file-pattern';
import { describeProblem } from '../../../src/s3/zip-directory';
import type { FolderProperties } from '../../../src/wire/s3';
import { toS3Uri, type S3Context } from '../shared/context';
import { inParallel } from '../shared/in-parallel';
import { retryTransient } from '../shared/retry-transient';

export interface Release {
  readonly files: ReadonlyMap<string, ArchivedFile>;
  /** Changes with every file and every header. */
  readonly revision: string;
  getHeaders(name: string): Headers;
  isExcluded(name: string): boolean;
}

interface Hashes {
  /** In base64. */
  readonly sha256: string;
  /** The MD5 hash in quotes: what S3 lists after a plain upload without a KMS key. */
  readonly eTag: string;
  /** Used only to detect a damaged archive. */
  readonly crc32: number;
}

/** The desired state of an object. */
export interface Version extends Omit<Hashes, 'crc32'> {
  readonly file: ArchivedFile;
  readonly headers: Headers;
  /** A hash of the content and the headers. Every object carries it as user metadata. */
  digest(): string;
}

/** How many ranges are downloaded and hashed concurrently. */
const WORKERS = 8;

export const listAssets = ({ asset = '', moreAssets = [] }: Partial<FolderProperties>): readonly string[] => [
  asset,
  ...moreAssets,
];

/** Reads each archive of a request once. */
export class Releases {
  private readonly archives = new Map<string, Promise<readonly ArchivedFile[] | undefined>>();
  private readonly hashes = new Map<ArchivedFile, Hashes>();
  /** By the hash of the compressed data, so that a file in two releases is inflated once. */
  private readonly smallFiles = new Map<string, Hashes>();

  constructor(private readonly s3Context: Omit<S3Context, 'bucket' | 'key'>) {}

  /** @throws if an asset is missing, or has a file that cannot be deployed */
  async load(properties: Partial<FolderProperties>): Promise<Release> {
    const { asset, moreAssets = [], exclude = [], objectNames = [], headers } = properties;
    const matches = createExcludeTest(exclude, (glob) => {
      const matcher = new Minimatch(glob, { matchBase: true });
      return (path) => matcher.match(path);
    });
    const isExcluded = (name: string): boolean => objectNames.includes(name) || matches(name);

    const archives = await Promise.all(listAssets(properties).map(async (location) => this.list(location)));
    const files = new Map<string, ArchivedFile>();
    const omitted: string[] = [];
    for (const file of archives.flat()) {
      if (isExcluded(file.name)) omitted.push(file.name);
      else if (file.problem !== undefined) throw new Error(describeProblem(file, toS3Uri(file.archive)));
      else files.set(file.name, file);
    }

    const revision = hash('sha256', JSON.stringify([asset, headers, ...moreAssets, ...omitted])).slice(0, 16);
    return { files, revision, getHeaders: headersBy(headers), isExcluded };
  }

  /** Downloads and hashes the files of a release. */
  async hash({ files, getHeaders }: Release): Promise<ReadonlyMap<string, Version>> {
    const unknown = [...files.values()].filter((file) => !this.hashes.has(file)).map((file) => ({ file }));
    await inParallel(groupByRange(unknown), WORKERS, async (group) => {
      this.s3Context.signal.throwIfAborted();
      const [{ file: first }] = group;
      if (!isSmall(first)) {
        this.hashes.set(first, await retryTransient(first.archive, async () => hashLargeFile(first)));
        return;
      }

      const findData = await readGroup(group);
      for (const { file } of group) this.hashes.set(file, this.hashSmallFile(file, findData(file)));
    });

    return new Map(
      [...files].map(([name, file]) => {
        const [hashes, headers] = [this.hashes.get(file), getHeaders(name)];
        if (hashes?.crc32 !== file.crc32) {
          throw new Error(`The file "${name}" in ${toS3Uri(file.archive)} is damaged. Pack it again.`);
        }

        const { sha256, eTag } = hashes;
        const digest = (): string => hash('sha256', JSON.stringify([sha256, headers]));
        return [name, { file, headers, sha256, eTag, digest }];
      }),
    );
  }

  private hashSmallFile(file: ArchivedFile, data: Buffer): Hashes {
    const key = `${file.isDeflated} ${hash('sha256', data)}`;
    const known = this.smallFiles.get(key);
    if (known !== undefined) return known;
    const content = unpack(file, data);
    const [sha256, md5] = [hash('sha256', content, 'base64'), hash('md5', content)];
    const hashes = { sha256, eTag: `"${md5}"`, crc32: crc32(content) };
    this.smallFiles.set(key, hashes);
    return hashes;
  }

  /** @param asset `<bucket>/<key>` */
  private async list(asset: string): Promise<readonly ArchivedFile[]> {
    const [, bucket = '', key = ''] = /^([^/]+)\/(.+)$/s.exec(asset) ?? [];
    if (!this.archives.has(asset)) this.archives.set(asset, listArchive({ ...this.s3Context, bucket, key }));
    const files = await this.archives.get(asset);
    if (files !== undefined) return files;
    throw new Error(
      `The asset ${asset} is not in its bucket. Deploy again, so that the CDK uploads it. ` +
        'If a rollback has failed, first run: cdk rollback --orphan <logical ID of the folder>',
    );
  }
}

async function hashLargeFile(file: ArchivedFile): Promise<Hashes> {
  const [sha256, md5] = [createHash('sha256'), createHash('md5')];
  let checksum = 0;
  for await (const chunk of await streamFile(file)) {
    sha256.update(chunk);
    md5.update(chunk);
    checksum = crc32(chunk, checksum);
  }
  return { sha256: sha256.digest('base64'), eTag: `"${md5.digest('hex')}"`, crc32: checksum };
}
