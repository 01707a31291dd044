/**
 * One bucket of any size, over HTTP, as much of it as emptying takes: a million versions are a million bytes
 * here.
 *
 * Each object has one version, or a delete marker where its number ends in 9.
 */
import { once } from 'node:events';
import { createServer, type IncomingMessage, type Server, type ServerResponse } from 'node:http';
import { text } from 'node:stream/consumers';
import { setTimeout } from 'node:timers/promises';

/**
 * Most versions in a list, and in a deletion:
 * https://docs.aws.amazon.com/AmazonS3/latest/API/API_ListObjectVersions.html
 */
const PAGE = 1000;

const DIGITS = 8;

/** How long S3 takes, in milliseconds, for a full list and for a full deletion. */
export interface Latencies {
  readonly list: number;
  readonly delete: number;
}

/** What S3 says of a version that it does not delete. */
interface Refusal {
  readonly code: string;
  readonly message: string;
}

export class SimulatedBucket {
  static async start(latencies: Latencies = { list: 0, delete: 0 }): Promise<SimulatedBucket> {
    const bucket = new SimulatedBucket(latencies);
    bucket.server.listen(0, '127.0.0.1');
    await once(bucket.server, 'listening');
    return bucket;
  }

  /** Undefined when the bucket does not exist. */
  tags: Readonly<Record<string, string>> | undefined = {};
  policy: string | undefined;
  /** Ids of unfinished uploads. */
  uploads = new Set<string>();
  /** Keys of further objects, each on a page of its own before all others. */
  strangers = new Set<string>();
  /** The operations that were asked for, each once for as long as no other was. */
  readonly operations: string[] = [];
  /** The error code for a version that is not deleted this time, by the number of its object. */
  refusal: (index: number) => Refusal | undefined = nothingIsRefused;

  /** 1 for each version that is there. */
  private there = new Uint8Array();
  private readonly server: Server = createServer((request, response) => void this.answer(request, response));

  private constructor(private readonly latencies: Latencies) {}

  get endpoint(): string {
    const address = this.server.address();
    return `http://127.0.0.1:${typeof address === 'object' ? address?.port : ''}`;
  }

  /** How many versions and delete markers there are. */
  get size(): number {
    return this.there.reduce((sum, one) => sum + one, 0) + this.strangers.size;
  }

  fill(versions: number): void {
    this.there = new Uint8Array(versions).fill(1);
  }

  async close(): Promise<void> {
    this.server.close();
    this.server.closeAllConnections();
    await once(this.server, 'close');
  }

  private async answer(request: IncomingMessage, response: ServerResponse): Promise<void> {
    const body = await text(request);
    const { searchParams, pathname } = new URL(request.url ?? '', this.endpoint);
    const encode = searchParams.get('encoding-type') === 'url' ? urlEncoded : asIs;
    const key = decodeURIComponent(pathname.replace(/^\/[^/]*\//, ''));
    const operation = `${request.method} ${[...searchParams.keys()].find((name) => OPERATIONS.includes(name))}`;
    if (this.operations.at(-1) !== operation) this.operations.push(operation);
    if (this.tags === undefined) return refuse(response, 404, 'NoSuchBucket');
    switch (operation) {
      case 'GET tagging':
        return this.tell(
          response,
          `<Tagging><TagSet>${Object.entries(this.tags).map(tag).join('')}</TagSet></Tagging>`,
        );
      case 'GET policy':
        return this.policy === undefined
          ? refuse(response, 404, 'NoSuchBucketPolicy')
          : this.tell(response, this.policy);
      case 'PUT policy':
        this.policy = body;
        return this.tell(response);
      case 'DELETE policy':
        this.policy = undefined;
        return this.tell(response);
      case 'GET uploads':
        return this.tell(response, this.listUploads(encode));
      case 'DELETE uploadId':
        if (key === UPLOADED_KEY) this.uploads.delete(searchParams.get('uploadId') ?? '');
        return this.tell(response);
      case 'DELETE versionId':
        this.strangers.delete(key);
        return this.tell(response);
      case 'GET versions':
        await setTimeout(this.latencies.list);
        return this.tell(response, this.list(searchParams.get('key-marker'), encode));
      case 'POST delete':
        await setTimeout(this.latencies.delete);
        return NOT_IN_XML.test(body) ? refuse(response, 400, 'MalformedXML') : this.tell(response, this.delete(body));
      default:
        return refuse(response, 501, 'NotImplemented');
    }
  }

  private tell(response: ServerResponse, body = ''): void {
    response.writeHead(200, { 'content-type': 'application/xml' }).end(body);
  }

  private listUploads(encode: Encode): string {
    const uploads = [...this.uploads].map(
      (id) => `<Upload><Key>${encode(UPLOADED_KEY)}</Key><UploadId>${id}</UploadId></Upload>`,
    );
    return `<ListMultipartUploadsResult>${encodingOf(encode)}${uploads.join('')}</ListMultipartUploadsResult>`;
  }

  private list(keyMarker: string | null, encode: Encode): string {
    const stranger = [...this.strangers].sort().find((key) => keyMarker === null || key > keyMarker);
    if (stranger !== undefined) {
      const key = encode(stranger);
      return (
        `<ListVersionsResult>${encodingOf(encode)}<IsTruncated>true</IsTruncated><NextKeyMarker>${key}</NextKeyMarker>` +
        `<NextVersionIdMarker>v</NextVersionIdMarker><Version><Key>${key}</Key><VersionId>v</VersionId></Version></ListVersionsResult>`
      );
    }
    const found: string[] = [];
    let index = keyMarker?.endsWith('.jpg') ? indexOf(keyMarker) + 1 : 0;
    let last = 0;
    for (; index < this.there.length && found.length < PAGE; index += 1) {
      if (this.there[index] === 0) continue;
      found.push(entry(index));
      last = index;
    }
    const isTruncated = this.there.indexOf(1, index) >= 0;
    const next = isTruncated
      ? `<NextKeyMarker>${keyOf(last)}</NextKeyMarker><NextVersionIdMarker>v${last}</NextVersionIdMarker>`
      : '';
    return `<ListVersionsResult>${encodingOf(encode)}<IsTruncated>${isTruncated}</IsTruncated>${next}${found.join('')}</ListVersionsResult>`;
  }

  private delete(body: string): string {
    const told: string[] = [];
    for (const [, key = '', versionId = ''] of body.matchAll(/<Key>([^<]*)<\/Key><VersionId>([^<]*)/g)) {
      if (this.strangers.delete(unescaped(key))) continue;
      const index = indexOf(key);
      const refusal = this.refusal(index);
      if (refusal !== undefined) {
        told.push(
          `<Error><Key>${key}</Key><VersionId>${versionId}</VersionId><Code>${refusal.code}</Code><Message>${refusal.message}</Message></Error>`,
        );
      } else {
        this.there[index] = 0;
        if (!body.includes('<Quiet>true'))
          told.push(`<Deleted><Key>${key}</Key><VersionId>${versionId}</VersionId></Deleted>`);
      }
    }
    return `<DeleteResult>${told.join('')}</DeleteResult>`;
  }
}

export const nothingIsRefused = (): undefined => undefined;

const OPERATIONS = ['tagging', 'policy', 'uploads', 'uploadId', 'versionId', 'versions', 'delete'];

/** Neither as they are nor as references such as `&#x1;`. */
// eslint-disable-next-line no-control-regex
const NOT_IN_XML = /[\u0000-\u0008\u000b\u000c\u000e-\u001f\ufffe\uffff]|&#x(?:[0-8bcef]|1.);/i;

const UPLOADED_KEY = 'large \u0001';

type Encode = (key: string) => string;

const asIs: Encode = (key) => key;

const ENTITIES: Readonly<Record<string, string>> = {
  '&lt;': '<',
  '&gt;': '>',
  '&quot;': '"',
  '&apos;': "'",
  '&amp;': '&',
};

const unescaped = (escaped: string): string => escaped.replace(/&\w+;/g, (entity) => ENTITIES[entity] ?? entity);

/** As S3 encodes keys in lists. */
const urlEncoded: Encode = (key) => encodeURIComponent(key).replaceAll('%20', '+').replaceAll('%2F', '/');

const encodingOf = (encode: Encode): string => (encode === urlEncoded ? '<EncodingType>url</EncodingType>' : '');

const keyOf = (index: number): string => `photos/2026/${String(index).padStart(DIGITS, '0')}.jpg`;

const indexOf = (key: string): number => Number(/(\d+)\.jpg$/.exec(key)?.[1]);

const tag = ([key, value]: readonly [string, string]): string => `<Tag><Key>${key}</Key><Value>${value}</Value></Tag>`;

/** With all that S3 tells, since reading it takes time. */
function entry(index: number): string {
  const common =
    `<Key>${keyOf(index)}</Key><VersionId>v${index}</VersionId><IsLatest>true</IsLatest><LastModified>2026-01-01T00:00:00.000Z</LastModified>` +
    '<Owner><ID>75aa57f09aa0c8caeab4f8c24e99d10f8e7faeebf76c078efc7c6caea54ba06a</ID></Owner>';
  if (index % 10 === 9) return `<DeleteMarker>${common}</DeleteMarker>`;
  return `<Version>${common}<ETag>&quot;d41d8cd98f00b204e9800998ecf8427e&quot;</ETag><Size>1024</Size><StorageClass>STANDARD</StorageClass></Version>`;
}

function refuse(response: ServerResponse, status: number, code: string): void {
  response
    .writeHead(status, { 'content-type': 'application/xml' })
    .end(`<Error><Code>${code}</Code><Message>${code}</Message></Error>`);
}
