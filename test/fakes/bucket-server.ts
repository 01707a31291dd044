/**
 * One bucket beside that of the assets, over HTTP: as much of S3 as two functions ask for that deploy
 * folders. Contents are kept for the assets only.
 */
import { createHash } from 'node:crypto';
import { once } from 'node:events';
import { createServer, type IncomingMessage, type Server, type ServerResponse } from 'node:http';
import { text } from 'node:stream/consumers';

interface StoredObject {
  readonly size: number;
  readonly etag: string;
  readonly headers: Readonly<Record<string, string>>;
  readonly content?: Buffer;
}

/** Most keys in a list: https://docs.aws.amazon.com/AmazonS3/latest/API/API_ListObjectsV2.html */
const PAGE = 1_000;

export class BucketServer {
  static async start(): Promise<BucketServer> {
    const bucket = new BucketServer();
    bucket.server.listen(0, '127.0.0.1');
    await once(bucket.server, 'listening');
    return bucket;
  }

  /** By `<bucket>/<key>`. */
  readonly objects = new Map<string, StoredObject>();
  /** The last response to CloudFormation. */
  response = '';
  /** Names in order, until one comes or goes. */
  private sorted: readonly string[] | undefined;
  /** Bytes of the parts of each upload. */
  private readonly uploads: { size: number; readonly headers: Readonly<Record<string, string>> }[] = [];
  private readonly server: Server = createServer((request, response) => void this.answer(request, response));

  private constructor() {}

  get endpoint(): string {
    const address = this.server.address();
    return `http://127.0.0.1:${typeof address === 'object' ? address?.port : ''}`;
  }

  put(name: string, content: Buffer): void {
    this.store(name, { size: content.length, etag: etagOf(content), headers: {}, content });
  }

  delete(name: string): void {
    if (this.objects.delete(name)) this.sorted = undefined;
  }

  async close(): Promise<void> {
    this.server.close();
    this.server.closeAllConnections();
    await once(this.server, 'close');
  }

  private store(name: string, object: StoredObject): void {
    if (!this.objects.has(name)) this.sorted = undefined;
    this.objects.set(name, object);
  }

  private async answer(request: IncomingMessage, response: ServerResponse): Promise<void> {
    if (request.url?.startsWith('/answers/') === true) {
      this.response = await text(request);
      return void response.end();
    }
    const { size, etag } = await received(request);
    const { pathname, searchParams } = new URL(request.url ?? '', this.endpoint);
    const name = decodeURIComponent(pathname.slice(1));
    const found = this.objects.get(name);
    const headers = keptOf(request);
    const { 'if-match': match, 'if-none-match': none } = request.headers;
    if ((none === '*' && found !== undefined) || (match !== undefined && match !== found?.etag))
      return refuse(response, 412, 'PreconditionFailed');
    const upload = this.uploads[Number(searchParams.get('uploadId') ?? -1)];
    switch (request.method) {
      case 'PUT':
        if (upload === undefined) this.store(name, { size, etag, headers });
        else upload.size += size;
        return void response.writeHead(200, { etag }).end();
      case 'POST':
        if (upload === undefined) {
          const id = this.uploads.push({ size: 0, headers }) - 1;
          return tell(
            response,
            `<InitiateMultipartUploadResult><UploadId>${id}</UploadId></InitiateMultipartUploadResult>`,
          );
        }
        this.store(name, { ...upload, etag: '"0123456789abcdef0123456789abcdef-1"' });
        return tell(response, '<CompleteMultipartUploadResult><ETag>"0-1"</ETag></CompleteMultipartUploadResult>');
      case 'DELETE':
        this.delete(name);
        return void response.writeHead(204).end();
      default:
        if (searchParams.has('list-type')) return tell(response, this.list(name.replace(/\/$/, ''), searchParams));
        return found === undefined ? refuse(response, 404, 'NoSuchKey') : give(request, response, found);
    }
  }

  private list(bucket: string, parameters: URLSearchParams): string {
    this.sorted ??= [...this.objects.keys()].sort();
    const prefix = `${bucket}/${parameters.get('prefix') ?? ''}`;
    const after = `${bucket}/${parameters.get('start-after') ?? ''}`;
    const first = this.sorted.findIndex((name) => name.startsWith(prefix) && name > after);
    const from = Number(parameters.get('continuation-token') ?? (first < 0 ? this.sorted.length : first));
    const page = this.sorted.slice(from, from + PAGE).filter((name) => name.startsWith(prefix));
    const next =
      page.length === PAGE
        ? `<IsTruncated>true</IsTruncated><NextContinuationToken>${from + PAGE}</NextContinuationToken>`
        : '<IsTruncated>false</IsTruncated>';
    const contents = page.map(
      (name) =>
        `<Contents><Key>${encodeURIComponent(name.slice(bucket.length + 1))}</Key>` +
        `<LastModified>2026-01-01T00:00:00.000Z</LastModified><ETag>${this.objects.get(name)?.etag}</ETag>` +
        `<Size>${this.objects.get(name)?.size}</Size></Contents>`,
    );
    return `<ListBucketResult><EncodingType>url</EncodingType>${next}<KeyCount>${page.length}</KeyCount>${contents.join('')}</ListBucketResult>`;
  }
}

/** Reads a body without keeping it. */
async function received(request: IncomingMessage): Promise<{ readonly size: number; readonly etag: string }> {
  const hash = createHash('md5');
  let size = 0;
  for await (const chunk of request) {
    size += chunk.length;
    hash.update(chunk);
  }
  return { size, etag: `"${hash.digest('hex')}"` };
}

const etagOf = (content: Buffer): string => `"${createHash('md5').update(content).digest('hex')}"`;

const keptOf = ({ headers }: IncomingMessage): Record<string, string> =>
  Object.fromEntries(
    Object.entries(headers).flatMap(([name, value]) => (name.startsWith('x-amz-meta-') ? [[name, String(value)]] : [])),
  );

function give({ method, headers }: IncomingMessage, response: ServerResponse, object: StoredObject): void {
  const { size, etag, content } = object;
  const [, first = '0', last = ''] = /^bytes=(\d*)-(\d*)$/.exec(headers.range ?? '') ?? [];
  // Without a first byte, it is the last ones that are asked for.
  const from = first === '' ? Math.max(0, size - Number(last)) : Number(first);
  const to = first === '' || last === '' ? size - 1 : Number(last);
  const body = content?.subarray(from, to + 1);
  const length = { 'content-length': headers.range === undefined ? size : (body?.length ?? 0) };
  const range = headers.range === undefined ? {} : { 'content-range': `bytes ${from}-${to}/${size}` };
  response.writeHead(headers.range === undefined ? 200 : 206, {
    ...object.headers,
    ...length,
    ...range,
    etag,
    'last-modified': 'Thu, 01 Jan 2026 00:00:00 GMT',
  });
  response.end(method === 'HEAD' ? undefined : body);
}

function tell(response: ServerResponse, body: string): void {
  response.writeHead(200, { 'content-type': 'application/xml' }).end(body);
}

function refuse(response: ServerResponse, status: number, code: string): void {
  response
    .writeHead(status, { 'content-type': 'application/xml' })
    .end(`<Error><Code>${code}</Code><Message>${code}</Message></Error>`);
}
