/**
 * A fake Amazon S3 for tests, the demo and benchmarks: in memory, over HTTP, with path-style URLs.
 *
 * It stores content types, cache headers, tags and user metadata. It supports `If-Match`, `If-None-Match`, SHA-256
 * checksums, ranges, listings, copies and multipart uploads. It does not check signatures: test/emulators/ministack
 * covers those. It is consistent and never busy, unless a test switches on its `faults`.
 */
import { createHash } from 'node:crypto';
import { once } from 'node:events';
import { createServer, type IncomingMessage, type Server, type ServerResponse } from 'node:http';
import { text } from 'node:stream/consumers';
import { rejectNothing, sendError, sendXml, type S3Error } from './errors';
import { Counter, SLOW_DOWN, type Faults } from './faults';
import { History } from './history';
import {
  computeEtag,
  EMPTY_PAGE,
  LAST_MODIFIED,
  listTags,
  ObjectStore,
  readContent,
  readEtag,
  readSize,
  renderTags,
  toStoredContent,
  type StoredObject,
} from './objects';
import { findBucketOperation, VersionedBucket, type Latencies } from './versioned-bucket';

export type { S3Error, StoredObject };

export interface FakeS3Options {
  /** @default - a free port */
  readonly port?: number;
  /** @default - `bucket` responds at once */
  readonly latencies?: Latencies;
  /**
   * Whether to store the content of an upload, by `<bucket>/<key>`. Otherwise only its size and ETag are stored.
   *
   * @default - all content is stored
   */
  readonly keepsContent?: (name: string) => boolean;
}

/** The body of a request. */
interface Body {
  readonly content?: Buffer;
  readonly size: number;
  readonly etag: string;
}

interface Upload {
  readonly headers: StoredObject['headers'];
  readonly parts: Map<number, Body>;
}

const STORED_HEADER = /^(?:content-type|content-encoding|content-disposition|cache-control|x-amz-(?:tagging|meta-.*))$/;

const breakNothing = (): boolean => false;

export class FakeS3 {
  /** The `faults` of every server that this test file starts. */
  static defaultFaults: Faults = {};

  static async start(options: FakeS3Options = {}): Promise<FakeS3> {
    const s3 = new FakeS3(options);
    await once(s3.server.listen(options.port ?? 0, '127.0.0.1'), 'listening');
    return s3;
  }

  readonly objects = new ObjectStore();
  /** The tags, policy and object versions that every bucket name leads to. */
  readonly bucket: VersionedBucket;
  /** If it has versions, it takes the place of those in `bucket`. */
  readonly history = new History(this);
  /** The method and path of every request for objects, in order. */
  readonly requests: string[] = [];
  /** Returns the error, if any, for an entry of `requests`. */
  reject: (request: string) => S3Error | undefined = rejectNothing;
  /** Whether the connection breaks after half of an object's content. */
  breaks: (request: string, bytes: number) => boolean = breakNothing;
  /** The number of keys in a page of a listing. */
  pageSize = 1_000;
  /** A request that runs into one of these does not appear in `requests` or `bucket.operations`. */
  faults = FakeS3.defaultFaults;

  private readonly received = new Counter();
  /** The reads of each object since a request has written it. */
  private readonly reads = new Counter();
  private readonly uploads: Upload[] = [];
  private readonly server: Server = createServer((request, response) => {
    this.respond(request, response).catch((error: unknown) => {
      // A client may abort in the middle of an upload.
      if (request.complete) throw error;
    });
  });

  private constructor(private readonly options: FakeS3Options) {
    this.bucket = new VersionedBucket(this, options.latencies);
  }

  get endpoint(): string {
    const address = this.server.address();
    return `http://127.0.0.1:${typeof address === 'object' ? address?.port : ''}`;
  }

  async close(): Promise<void> {
    this.server.close();
    this.server.closeAllConnections();
    await once(this.server, 'close');
  }

  private async respond(request: IncomingMessage, response: ServerResponse): Promise<void> {
    const [path = '', query = ''] = (request.url ?? '').split('?');
    const name = decodeURIComponent(path.slice(1));
    const parameters = new URLSearchParams(query);
    const operation = findBucketOperation(request.method, parameters);
    const description = `${request.method} ${name}${parameters.has('list-type') ? '?list' : ''}`;
    if (this.isThrottled(operation ?? description)) {
      await text(request);
      return sendError(response, SLOW_DOWN);
    }

    const key = name.replace(/^[^/]*\/?/, '');
    if (this.history.serves(parameters)) return this.history.respond(key, parameters, response);
    if (operation === 'GET tagging' && key !== '') {
      return sendXml(response, renderTags(listTags(this.objects.get(name))));
    }
    if (operation !== undefined) {
      return this.bucket.respond({ operation, key, parameters, body: await text(request) }, response);
    }

    const body = await receive(request, this.options.keepsContent?.(name) ?? true);
    const isFirstPage = parameters.has('list-type') && !parameters.has('continuation-token');
    if (this.faults.emptyPages && isFirstPage) return sendXml(response, EMPTY_PAGE);
    if (this.isMissed(request, name)) return sendError(response, { status: 404, code: 'NoSuchKey' });

    this.requests.push(description);
    const error = this.reject(description) ?? checkConditions(request, this.objects.get(name), body);
    if (error !== undefined) return sendError(response, error);
    const upload = this.uploads[Number(parameters.get('uploadId') ?? -1)];
    switch (request.method) {
      case 'PUT':
        if (request.headers['x-amz-copy-source'] !== undefined) return this.copy(request, response, name);
        if (upload === undefined) this.store(name, toObject([body], pickHeaders(request)));
        else upload.parts.set(Number(parameters.get('partNumber')), body);
        return void response.writeHead(200, { etag: body.etag, 'content-length': 0 }).end();
      case 'POST':
        return sendXml(response, upload === undefined ? this.startUpload(request) : this.completeUpload(name, upload));
      case 'DELETE':
        this.objects.delete(name);
        return void response.writeHead(204).end();
      default:
        if (!parameters.has('list-type')) return this.sendObject(request, response, name);
        return sendXml(response, this.objects.list(name.replace(/\/$/, ''), parameters, this.pageSize));
    }
  }

  private isThrottled(kind: string): boolean {
    const { slowDownEvery } = this.faults;
    return slowDownEvery !== undefined && this.received.add(kind) % slowDownEvery === 0;
  }

  private isMissed({ method }: IncomingMessage, name: string): boolean {
    const isRead = method === 'GET' || method === 'HEAD';
    return isRead && this.reads.has(name) && this.reads.add(name) < (this.faults.missedReads ?? 0);
  }

  private store(name: string, object: StoredObject): void {
    this.objects.set(name, object);
    if (this.faults.missedReads !== undefined) this.reads.set(name, 0);
  }

  /** Copies the content, and replaces the headers. */
  private copy(request: IncomingMessage, response: ServerResponse, name: string): void {
    const source = this.objects.get(decodeURIComponent(String(request.headers['x-amz-copy-source'])));
    if (source === undefined) return sendError(response, { status: 404, code: 'NoSuchKey' });

    this.store(name, { ...source, headers: pickHeaders(request) });
    sendXml(response, `<CopyObjectResult><ETag>${readEtag(source)}</ETag></CopyObjectResult>`);
  }

  private startUpload(request: IncomingMessage): string {
    const id = this.uploads.push({ headers: pickHeaders(request), parts: new Map() }) - 1;
    return `<InitiateMultipartUploadResult><UploadId>${id}</UploadId></InitiateMultipartUploadResult>`;
  }

  private completeUpload(name: string, { headers, parts }: Upload): string {
    const bodies = [...parts].sort(([one], [other]) => one - other).map(([, body]) => body);
    const etag = computeEtag(bodies.map((body) => body.etag).join('')).replace(/"$/, `-${bodies.length}"`);
    this.store(name, { ...toObject(bodies, headers), etag });
    return `<CompleteMultipartUploadResult><ETag>${etag}</ETag></CompleteMultipartUploadResult>`;
  }

  private sendObject({ method, headers: { range } }: IncomingMessage, response: ServerResponse, name: string): void {
    const object = this.objects.get(name);
    if (object === undefined) return sendError(response, { status: 404, code: 'NoSuchKey' });
    const size = readSize(object);
    const [, from = '0', to = ''] = /^bytes=(\d*)-(\d*)$/.exec(range ?? '') ?? [];
    // A range without a start asks for the last bytes.
    const start = from === '' ? Math.max(0, size - Number(to)) : Number(from);
    const end = from === '' || to === '' ? size : Math.min(size, Number(to) + 1);
    response.writeHead(range === undefined ? 200 : 206, {
      ...object.headers,
      ...(range !== undefined && { 'content-range': `bytes ${start}-${end - 1}/${size}` }),
      ...(listTags(object).length > 0 && { 'x-amz-tagging-count': listTags(object).length }),
      'content-length': end - start,
      'last-modified': LAST_MODIFIED.toUTCString(),
      etag: readEtag(object),
    });
    const body = readContent(object).subarray(start, end);
    if (method === 'HEAD') response.end();
    else if (!this.breaks(`GET ${name}`, body.length)) response.end(body);
    else response.write(body.subarray(0, body.length / 2), () => response.destroy());
  }
}

async function receive(request: IncomingMessage, keepsContent: boolean): Promise<Body> {
  const hash = createHash('md5');
  const chunks: Buffer[] = [];
  let size = 0;
  for await (const chunk of request) {
    size += chunk.length;
    hash.update(chunk);
    if (keepsContent) chunks.push(chunk);
  }
  return { content: keepsContent ? Buffer.concat(chunks) : undefined, size, etag: `"${hash.digest('hex')}"` };
}

function toObject(bodies: readonly Body[], headers: StoredObject['headers']): StoredObject {
  const contents = bodies.flatMap(({ content }) => content ?? []);
  if (contents.length > 0) return { ...toStoredContent(Buffer.concat(contents)), headers };
  return { text: '', headers, etag: bodies[0]?.etag, size: bodies.reduce((sum, { size }) => sum + size, 0) };
}

function pickHeaders({ headers }: IncomingMessage): Record<string, string> {
  return Object.fromEntries(
    Object.entries(headers).flatMap(([name, value]) => (STORED_HEADER.test(name) ? [[name, String(value)]] : [])),
  );
}

/** @see https://docs.aws.amazon.com/AmazonS3/latest/userguide/conditional-requests.html */
function checkConditions(
  { headers, method }: IncomingMessage,
  object: StoredObject | undefined,
  { content }: Body,
): S3Error | undefined {
  const { 'if-match': ifMatch, 'if-none-match': ifNoneMatch, 'x-amz-checksum-sha256': checksum } = headers;
  const hasOtherEtag = method !== 'HEAD' && ifMatch !== undefined && ifMatch !== (object && readEtag(object));
  if (hasOtherEtag || (ifNoneMatch === '*' && object !== undefined)) {
    return {
      status: 412,
      code: 'PreconditionFailed',
      message: 'At least one of the pre-conditions you specified did not hold',
    };
  }
  if (checksum === undefined || content === undefined) return undefined;
  if (checksum === createHash('sha256').update(content).digest('base64')) return undefined;
  return { status: 400, code: 'BadDigest', message: 'The SHA256 you specified did not match the calculated checksum.' };
}
