/**
 * The part of the fake S3 that emptying a bucket needs: tags, the policy, unfinished uploads and object versions.
 *
 * The objects are generated from their index, so that a million versions take a million bytes. Each has one version,
 * or a delete marker if its index ends in 9.
 */
import type { ServerResponse } from 'node:http';
import { setTimeout } from 'node:timers/promises';
import { rejectNothing, sendError, sendXml, type S3Error } from './errors';
import { AFTER_EMPTY_PAGE, OPERATION_ABORTED, Setting, type Faults } from './faults';
import { renderTags } from './objects';

/** @see https://docs.aws.amazon.com/AmazonS3/latest/API/API_ListObjectVersions.html */
const MAX_PAGE_SIZE = 1_000;

/** How many milliseconds a listing and a batch deletion take. */
export interface Latencies {
  readonly list: number;
  readonly delete: number;
}

const OPERATIONS = [
  'GET tagging',
  'GET policy',
  'PUT policy',
  'DELETE policy',
  'GET uploads',
  'DELETE uploadId',
  'DELETE versionId',
  'GET versions',
  'POST delete',
] as const;

type Operation = (typeof OPERATIONS)[number];

export function findBucketOperation(method: string | undefined, parameters: URLSearchParams): Operation | undefined {
  const candidates = [...parameters.keys()].map((name) => `${method} ${name}`);
  return OPERATIONS.find((operation) => candidates.includes(operation));
}

interface BucketRequest {
  readonly operation: Operation;
  readonly key: string;
  readonly parameters: URLSearchParams;
  readonly body: string;
}

type Tags = Readonly<Record<string, string>>;

export class VersionedBucket {
  /** The IDs of unfinished uploads. */
  uploads = new Set<string>();
  /** The keys of further objects. Each is listed on a page of its own, before the generated objects. */
  extraKeys = new Set<string>();
  /** The operations received, without immediate repetitions. */
  readonly operations: string[] = [];
  /** Returns the error, if any, for an operation. `reset` breaks the connection. */
  reject: (operation: string) => S3Error | 'reset' | undefined = rejectNothing;
  /** Returns the error, if any, for deleting the version of the object with this index. */
  rejectDeletion: (index: number) => Omit<S3Error, 'status'> | undefined = rejectNothing;

  /** 1 for each version that exists. */
  private versions = new Uint8Array();
  private readonly tagging = new Setting<Tags | undefined>({});
  private readonly policies = new Setting<string | undefined>(undefined);
  /** How often the current change of the policy has been rejected. */
  private conflicts = 0;

  constructor(
    private readonly server: { readonly faults: Faults },
    private readonly latencies: Latencies = { list: 0, delete: 0 },
  ) {}

  /** Undefined if the bucket does not exist. Tags that are assigned have been there for long, like a `policy`. */
  get tags(): Tags | undefined {
    return this.tagging.value;
  }

  set tags(tags: Tags | undefined) {
    this.tagging.change(tags);
  }

  get policy(): string | undefined {
    return this.policies.value;
  }

  set policy(policy: string | undefined) {
    this.policies.change(policy);
  }

  /** Changes the tags as a deployment does, so that a read may still return the previous ones. */
  changeTags(tags: Tags): void {
    this.tagging.change(tags, this.server.faults.staleReads);
  }

  /** The number of versions and delete markers. */
  get size(): number {
    return this.versions.reduce((sum, one) => sum + one, 0) + this.extraKeys.size;
  }

  fill(versions: number): void {
    this.versions = new Uint8Array(versions).fill(1);
  }

  async respond({ operation, key, parameters, body }: BucketRequest, response: ServerResponse): Promise<void> {
    const encode = parameters.get('encoding-type') === 'url' ? encodeKey : String;
    const encoding = encode === encodeKey ? '<EncodingType>url</EncodingType>' : '';
    const error = this.reject(operation);
    if (error === 'reset') return void response.destroy();
    if (error !== undefined) return sendError(response, error);

    const { conflicts = 0, staleReads, emptyPages } = this.server.faults;
    if (operation === 'PUT policy' || operation === 'DELETE policy') {
      this.conflicts = (this.conflicts + 1) % (conflicts + 1);
      if (this.conflicts > 0) return sendError(response, OPERATION_ABORTED);
    }

    if (this.operations.at(-1) !== operation) this.operations.push(operation);
    if (this.tags === undefined) return sendError(response, { status: 404, code: 'NoSuchBucket' });
    const isListing = operation === 'GET uploads' || operation === 'GET versions';
    if (emptyPages && isListing && !parameters.has('key-marker')) return sendXml(response, EMPTY_PAGE);

    switch (operation) {
      case 'GET tagging':
        return sendXml(response, renderTags(Object.entries(this.tagging.read() ?? {})));
      case 'GET policy': {
        const policy = this.policies.read();
        if (policy === undefined) return sendError(response, { status: 404, code: 'NoSuchBucketPolicy' });
        return sendXml(response, policy);
      }
      case 'PUT policy':
      case 'DELETE policy':
        this.policies.change(operation === 'PUT policy' ? body : undefined, staleReads);
        return sendXml(response);
      case 'GET uploads': {
        const uploads = [...this.uploads].map(
          (id) => `<Upload><Key>${encode(UPLOADED_KEY)}</Key><UploadId>${id}</UploadId></Upload>`,
        );
        return sendXml(
          response,
          `<ListMultipartUploadsResult>${encoding}${uploads.join('')}</ListMultipartUploadsResult>`,
        );
      }
      case 'DELETE uploadId':
        if (key === UPLOADED_KEY) this.uploads.delete(parameters.get('uploadId') ?? '');
        return sendXml(response);
      case 'DELETE versionId':
        this.extraKeys.delete(key);
        return sendXml(response);
      case 'GET versions':
        await setTimeout(this.latencies.list);
        return sendXml(
          response,
          `<ListVersionsResult>${encoding}${this.list(parameters.get('key-marker'), encode)}</ListVersionsResult>`,
        );
      case 'POST delete':
        await setTimeout(this.latencies.delete);
        if (NOT_IN_XML.test(body)) return sendError(response, { status: 400, code: 'MalformedXML' });
        return sendXml(response, this.delete(body));
    }
  }

  private list(keyMarker: string | null, encode: (key: string) => string): string {
    const extra = [...this.extraKeys].sort().find((key) => keyMarker === null || key > keyMarker);
    if (extra !== undefined) {
      return `${renderNext(encode(extra), 'v')}<Version><Key>${encode(extra)}</Key><VersionId>v</VersionId></Version>`;
    }
    const entries: string[] = [];
    let index = keyMarker?.endsWith('.jpg') ? parseIndex(keyMarker) + 1 : 0;
    let last = 0;
    for (; index < this.versions.length && entries.length < MAX_PAGE_SIZE; index += 1) {
      if (this.versions[index] === 0) continue;
      entries.push(renderEntry(index));
      last = index;
    }
    const isTruncated = this.versions.indexOf(1, index) >= 0;
    return (isTruncated ? renderNext(toKey(last), `v${last}`) : '<IsTruncated>false</IsTruncated>') + entries.join('');
  }

  private delete(body: string): string {
    const results: string[] = [];
    const isQuiet = body.includes('<Quiet>true');
    for (const [, key = '', versionId = ''] of body.matchAll(/<Key>([^<]*)<\/Key><VersionId>([^<]*)/g)) {
      if (this.extraKeys.delete(unescapeXml(key))) continue;
      const version = `<Key>${key}</Key><VersionId>${versionId}</VersionId>`;
      const error = this.rejectDeletion(parseIndex(key));
      if (error === undefined) this.versions[parseIndex(key)] = 0;
      if (error) results.push(`<Error>${version}<Code>${error.code}</Code><Message>${error.message}</Message></Error>`);
      else if (!isQuiet) results.push(`<Deleted>${version}</Deleted>`);
    }
    return `<DeleteResult>${results.join('')}</DeleteResult>`;
  }
}

/** Characters that XML allows neither literally nor as references such as `&#x1;`. */
const NOT_IN_XML = /[\u0000-\u0008\u000b\u000c\u000e-\u001f\ufffe\uffff]|&#x(?:[0-8bcef]|1.);/i;

/** Its key marker sorts before every key. */
const EMPTY_PAGE =
  '<Result><EncodingType>url</EncodingType><IsTruncated>true</IsTruncated><NextKeyMarker>%01</NextKeyMarker>' +
  `<NextVersionIdMarker>${AFTER_EMPTY_PAGE}</NextVersionIdMarker>` +
  `<NextUploadIdMarker>${AFTER_EMPTY_PAGE}</NextUploadIdMarker></Result>`;

const UPLOADED_KEY = 'large \u0001';

const ENTITIES: Readonly<Record<string, string>> = {
  '&lt;': '<',
  '&gt;': '>',
  '&quot;': '"',
  '&apos;': "'",
  '&amp;': '&',
};

const unescapeXml = (escaped: string): string => escaped.replace(/&\w+;/g, (entity) => ENTITIES[entity] ?? entity);

/** As S3 encodes keys in listings. */
export const encodeKey = (key: string): string => encodeURIComponent(key).replaceAll('%20', '+').replaceAll('%2F', '/');

const toKey = (index: number): string => `photos/2026/${String(index).padStart(8, '0')}.jpg`;

const parseIndex = (key: string): number => Number(/(\d+)\.jpg$/.exec(key)?.[1]);

const renderNext = (key: string, versionId: string): string =>
  `<IsTruncated>true</IsTruncated><NextKeyMarker>${key}</NextKeyMarker><NextVersionIdMarker>${versionId}</NextVersionIdMarker>`;

/** Has every field that S3 returns, because parsing them takes time. */
function renderEntry(index: number): string {
  const common =
    `<Key>${toKey(index)}</Key><VersionId>v${index}</VersionId><IsLatest>true</IsLatest>` +
    '<LastModified>2026-01-01T00:00:00.000Z</LastModified>' +
    '<Owner><ID>75aa57f09aa0c8caeab4f8c24e99d10f8e7faeebf76c078efc7c6caea54ba06a</ID></Owner>';
  if (index % 10 === 9) return `<DeleteMarker>${common}</DeleteMarker>`;
  const details =
    '<ETag>&quot;d41d8cd98f00b204e9800998ecf8427e&quot;</ETag><Size>1024</Size><StorageClass>STANDARD</StorageClass>';
  return `<Version>${common}${details}</Version>`;
}
