/**
 * As much of S3 as objects need that are put, read and deleted: in memory, over HTTP, path style.
 *
 * It keeps content types, cache headers and user metadata, obeys `If-Match`, `If-None-Match` and SHA-256
 * checksums, serves ranges and listings, and takes multipart uploads of one part. It has no signatures,
 * versions and copies: those are tested on an engine that has them.
 */
import { isUtf8 } from 'node:buffer';
import { createHash } from 'node:crypto';
import { once } from 'node:events';
import { createServer, type IncomingMessage, type Server, type ServerResponse } from 'node:http';
import { buffer } from 'node:stream/consumers';

export interface StoredObject {
  readonly text: string;
  /** The content, where it is no text. */
  readonly bytes?: Buffer;
  /** Content type, cache control and user metadata, by the names of their headers. */
  readonly headers: Readonly<Record<string, string>>;
  /** Of an upload in parts: otherwise it is the checksum of the content. */
  readonly etag?: string;
}

/** What S3 says instead of doing as it was told. */
export interface Refusal {
  readonly status: number;
  readonly code: string;
  readonly message?: string;
  readonly headers?: Readonly<Record<string, string>>;
}

const KEPT = /^(?:content-type|content-encoding|content-disposition|cache-control|x-amz-meta-.*)$/;

export class TinyS3 {
  /** @param port 0 takes a free one */
  static async start(port = 0): Promise<TinyS3> {
    const s3 = new TinyS3();
    s3.server.listen(port, '127.0.0.1');
    await once(s3.server, 'listening');
    return s3;
  }

  /** By `<bucket>/<key>`. */
  readonly objects = new Map<string, StoredObject>();
  /** Method and path of every request, in order. */
  readonly requests: string[] = [];
  /** Asked before every request. */
  refusal: (request: string) => Refusal | undefined = noRefusal;

  /** Keys in a page of a listing. */
  pageSize = 1_000;
  /** Whether the connection breaks after half of an object's content. */
  breaks: (request: string, bytes: number) => boolean = never;

  /** What uploads in parts have sent so far: the headers of the first request, then the content. */
  private readonly uploads: StoredObject[] = [];
  private readonly server: Server = createServer((request, response) => void this.answer(request, response));

  private constructor() {}

  get endpoint(): string {
    const address = this.server.address();
    return `http://127.0.0.1:${typeof address === 'object' ? address?.port : ''}`;
  }

  async close(): Promise<void> {
    this.server.close();
    this.server.closeAllConnections();
    await once(this.server, 'close');
  }

  private async answer(request: IncomingMessage, response: ServerResponse): Promise<void> {
    const body = await buffer(request).catch(() => undefined);
    if (body === undefined) return;
    const [path = '', query = ''] = (request.url ?? '').split('?');
    const name = decodeURIComponent(path.slice(1));
    const parameters = new URLSearchParams(query);
    const upload = Number(parameters.get('uploadId') ?? this.uploads.length);
    const asked = `${request.method} ${name}${parameters.has('list-type') ? '?list' : ''}`;
    this.requests.push(asked);
    const refusal = this.refusal(asked) ?? this.unmet(request, this.objects.get(name), body);
    if (refusal !== undefined) return refuse(request, response, refusal);
    if (parameters.has('list-type')) return void response.end(this.list(name.replace(/\/?$/, '/'), parameters));
    if (request.method === 'POST' && parameters.has('uploads')) {
      this.uploads.push({ text: '', headers: keptOf(request) });
      return void response.end(
        `<InitiateMultipartUploadResult><UploadId>${upload}</UploadId></InitiateMultipartUploadResult>`,
      );
    }
    const part = this.uploads[upload] ?? { text: '', headers: {} };
    switch (request.method) {
      case 'PUT':
        if (parameters.has('uploadId')) this.uploads[upload] = { ...store(body), headers: part.headers };
        else this.objects.set(name, { ...store(body), headers: keptOf(request) });
        return void response.writeHead(200, { etag: etagOf(body) }).end();
      case 'POST':
        this.objects.set(name, { ...part, etag: etagOf(Buffer.from(tagOf(part))).replace(/"$/, '-1"') });
        return void response.end('<CompleteMultipartUploadResult/>');
      case 'DELETE':
        if (!parameters.has('uploadId')) this.objects.delete(name);
        return void response.writeHead(204).end();
      default:
        return this.tell(request, response, name);
    }
  }

  /** @param bucket with a slash at its end */
  private list(bucket: string, parameters: URLSearchParams): string {
    const after = Buffer.from(`${bucket}${parameters.get('start-after') ?? ''}`);
    const names = [...this.objects]
      .filter(([name]) => name.startsWith(`${bucket}${parameters.get('prefix') ?? ''}`))
      .filter(([name]) => Buffer.from(name).compare(after) > 0)
      .sort(([one], [other]) => Buffer.from(one).compare(Buffer.from(other)));
    const contents = names
      .slice(0, this.pageSize)
      .map(
        ([name, object]) =>
          `<Contents><Key>${encodeURIComponent(name.slice(bucket.length))}</Key>` +
          `<ETag>${tagOf(object)}</ETag></Contents>`,
      );
    return (
      `<ListBucketResult><EncodingType>url</EncodingType>${contents.join('')}` +
      `<IsTruncated>${names.length > this.pageSize}</IsTruncated></ListBucketResult>`
    );
  }

  private tell(request: IncomingMessage, response: ServerResponse, name: string): void {
    const object = this.objects.get(name);
    if (object === undefined) return refuse(request, response, { status: 404, code: 'NoSuchKey' });
    const content = object.bytes ?? Buffer.from(object.text, 'utf8');
    const [, from = '', to = ''] = /^bytes=(\d*)-(\d*)$/.exec(request.headers.range ?? '') ?? [];
    const start = from === '' ? Math.max(0, content.length - Number(to === '' ? content.length : to)) : Number(from);
    const body = content.subarray(start, from === '' ? undefined : Number(to) + 1);
    const range = { 'content-range': `bytes ${start}-${start + body.length - 1}/${content.length}` };
    const isWhole = request.headers.range === undefined;
    const headers = {
      ...object.headers,
      ...(isWhole ? {} : range),
      etag: tagOf(object),
      'content-length': body.length,
    };
    response.writeHead(isWhole ? 200 : 206, headers);
    if (request.method === 'HEAD') response.end();
    else if (!this.breaks(`GET ${name}`, body.length)) response.end(body);
    else response.write(body.subarray(0, body.length / 2), () => response.destroy());
  }

  /** https://docs.aws.amazon.com/AmazonS3/latest/userguide/conditional-requests.html */
  private unmet(
    { headers, method }: IncomingMessage,
    object: StoredObject | undefined,
    body: Buffer,
  ): Refusal | undefined {
    const etag = object && tagOf(object);
    const unmet = {
      status: 412,
      code: 'PreconditionFailed',
      message: 'At least one of the pre-conditions you specified did not hold',
    };
    if (headers['if-none-match'] === '*' && object !== undefined) return unmet;
    if (method !== 'HEAD' && typeof headers['if-match'] === 'string' && headers['if-match'] !== etag) {
      return unmet;
    }
    const checksum = headers['x-amz-checksum-sha256'];
    if (checksum === undefined || checksum === createHash('sha256').update(body).digest('base64')) {
      return undefined;
    }
    return {
      status: 400,
      code: 'BadDigest',
      message: 'The SHA256 you specified did not match the calculated checksum.',
    };
  }
}

function store(bytes: Buffer): Pick<StoredObject, 'text' | 'bytes'> {
  const text = bytes.toString('utf8');
  return isUtf8(bytes) ? { text } : { text, bytes };
}

function never(): boolean {
  return false;
}

function noRefusal(): undefined {
  return undefined;
}

function etagOf(body: Buffer): string {
  return `"${createHash('md5').update(body).digest('hex')}"`;
}

const tagOf = ({ text, bytes, etag }: StoredObject): string => etag ?? etagOf(bytes ?? Buffer.from(text, 'utf8'));

function keptOf({ headers }: IncomingMessage): Record<string, string> {
  return Object.fromEntries(
    Object.entries(headers).flatMap(([name, value]) =>
      KEPT.test(name) && typeof value === 'string' ? [[name, value]] : [],
    ),
  );
}

function refuse(
  { method }: IncomingMessage,
  response: ServerResponse,
  { status, code, message = code, headers = {} }: Refusal,
): void {
  response.writeHead(status, { 'content-type': 'application/xml', ...headers });
  response.end(
    method === 'HEAD'
      ? undefined
      : '<?xml version="1.0" ' + `encoding="UTF-8"?><Error><Code>${code}</Code><Message>${message}</Message></Error>`,
  );
}
