/** The objects of the fake S3, and their listing. */
import { isUtf8 } from 'node:buffer';
import { createHash } from 'node:crypto';
import { AFTER_EMPTY_PAGE } from './faults';

export interface StoredObject {
  /** The content, decoded as UTF-8. */
  readonly text: string;
  /** The content, if it is not valid UTF-8. */
  readonly bytes?: Buffer;
  /** The content type, cache control, tags and user metadata, by header name. */
  readonly headers: Readonly<Record<string, string>>;
  /** @default - the MD5 hash of the content */
  readonly etag?: string;
  /** Set if the content was discarded. */
  readonly size?: number;
}

export const LAST_MODIFIED = new Date('2026-01-01T00:00:00Z');

export function toStoredContent(bytes: Buffer): Pick<StoredObject, 'text' | 'bytes'> {
  const text = bytes.toString('utf8');
  return isUtf8(bytes) ? { text } : { text, bytes };
}

export const readContent = ({ text, bytes }: StoredObject): Buffer => bytes ?? Buffer.from(text, 'utf8');

export const computeEtag = (content: Buffer | string): string => `"${createHash('md5').update(content).digest('hex')}"`;

export const readEtag = (object: StoredObject): string => object.etag ?? computeEtag(readContent(object));

export const readSize = (object: StoredObject): number => object.size ?? readContent(object).length;

type Tag = readonly [name: string, value: string];

export const listTags = (object?: StoredObject): Tag[] => [...new URLSearchParams(object?.headers['x-amz-tagging'])];

export function renderTags(tags: readonly Tag[]): string {
  const entries = tags.map(([name, value]) => `<Tag><Key>${name}</Key><Value>${value}</Value></Tag>`);
  return `<Tagging><TagSet>${entries.join('')}</TagSet></Tagging>`;
}

export const EMPTY_PAGE =
  '<ListBucketResult><KeyCount>0</KeyCount><IsTruncated>true</IsTruncated>' +
  `<NextContinuationToken>${AFTER_EMPTY_PAGE}</NextContinuationToken></ListBucketResult>`;

/** Objects by `<bucket>/<key>`. The order of their names is cached, because benchmarks list 100,000 of them. */
export class ObjectStore extends Map<string, StoredObject> {
  #sorted: readonly Buffer[] | undefined;

  override set(name: string, object: StoredObject): this {
    if (!this.has(name)) this.#sorted = undefined;
    return super.set(name, object);
  }

  override delete(name: string): boolean {
    this.#sorted = undefined;
    return super.delete(name);
  }

  override clear(): void {
    this.#sorted = undefined;
    super.clear();
  }

  /** @see https://docs.aws.amazon.com/AmazonS3/latest/API/API_ListObjectsV2.html */
  list(bucket: string, parameters: URLSearchParams, pageSize: number): string {
    // S3 sorts keys by their UTF-8 bytes.
    this.#sorted ??= [...this.keys()].map((name) => Buffer.from(name)).sort(Buffer.compare);
    const sorted = this.#sorted;
    const prefix = `${bucket}/${parameters.get('prefix') ?? ''}`;
    const [lowest, after] = [Buffer.from(prefix), Buffer.from(`${bucket}/${parameters.get('start-after') ?? ''}`)];
    const token = parameters.get('continuation-token');
    const first =
      token && token !== AFTER_EMPTY_PAGE
        ? Number(token)
        : sorted.findIndex((name) => name.compare(lowest) >= 0 && name.compare(after) > 0);
    const names = (first < 0 ? [] : sorted.slice(first, first + pageSize + 1))
      .map(String)
      .filter((name) => name.startsWith(prefix));
    const contents = names.slice(0, pageSize).map((name) => {
      const object = this.get(name) ?? { text: '', headers: {} };
      return (
        `<Contents><Key>${encodeURIComponent(name.slice(bucket.length + 1))}</Key>` +
        `<LastModified>${LAST_MODIFIED.toISOString()}</LastModified><ETag>${readEtag(object)}</ETag>` +
        `<Size>${readSize(object)}</Size></Contents>`
      );
    });
    const isTruncated = names.length > pageSize;
    const next = isTruncated ? `<NextContinuationToken>${first + pageSize}</NextContinuationToken>` : '';
    return (
      `<ListBucketResult><EncodingType>url</EncodingType><IsTruncated>${isTruncated}</IsTruncated>${next}` +
      `<KeyCount>${contents.length}</KeyCount>${contents.join('')}</ListBucketResult>`
    );
  }
}
