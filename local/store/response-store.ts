/** Simulates the S3 bucket that receives responses. It issues presigned URLs, and checks PUTs as strictly as S3. */
import { createHash, randomBytes } from 'node:crypto';
import { createServer, IncomingMessage, Server, ServerResponse } from 'node:http';
import { Server as NetServer } from 'node:net';
import { buffer } from 'node:stream/consumers';
import { setTimeout as delay } from 'node:timers/promises';
import { createServer as createTlsServer } from 'node:tls';
import { createCertificate } from './certificate';
import {
  PendingResponse,
  presignedPath,
  RESPONSE_HOST,
  SignatureVersion,
  StoredObject,
  StoredPut,
} from './pending-response';
import {
  INCOMPLETE_BODY,
  METHOD_NOT_ALLOWED,
  MISSING_CONTENT_LENGTH,
  notImplemented,
  S3Error,
  formatErrorBody,
  SIGNATURE_DOES_NOT_MATCH,
} from './s3-error';
import { formatAddress, listenOnLoopback } from '../shared/loopback';

/** Options for `ResponseStore.start`. */
export interface ResponseStoreOptions {
  /**
   * The clock, in milliseconds since 1970. URLs expire after two hours on this clock.
   *
   * @default Date.now
   */
  readonly now?: () => number;

  /**
   * Whether URLs use CloudFormation's real host name. Connections to that host must then be routed to `entrance`.
   *
   * @default false - URLs start with http://127.0.0.1 and a port
   */
  readonly likeAws?: boolean;
}

/** A request to the store. Fault callbacks receive it. */
export interface PutAttempt {
  readonly url: string;

  /** 1 for the first request to this URL. */
  readonly attempt: number;
  readonly method: string;

  /** The body as it was received. `fault` is called after the whole body has arrived. */
  readonly body: string;
}

/**
 * A fault to inject: an error status, a connection that resets or hangs, or a delay before the normal response.
 *
 * With `stored`, the body is stored despite the error status, which the sender cannot detect.
 */
export type StoreFault =
  { readonly status: number; readonly stored?: boolean } | 'reset' | 'hang' | { readonly delayMs: number };

/** Receives responses on the loopback interface, as S3 would. It does not keep the process alive. */
export class ResponseStore {
  /** Starts on a free port of 127.0.0.1. */
  public static async start(options: ResponseStoreOptions = {}): Promise<ResponseStore> {
    const server = createServer();
    await listenOnLoopback(server);
    const now = options.now ?? Date.now;
    if (options.likeAws !== true) return new ResponseStore(server, now);

    const { key, cert } = createCertificate(RESPONSE_HOST);
    const secure = createTlsServer({ key, cert }, (socket) => server.emit('connection', socket));
    await listenOnLoopback(secure);
    return new ResponseStore(server, now, {
      server: secure,
      host: RESPONSE_HOST,
      endpoint: formatAddress(secure),
      certificate: cert,
    });
  }

  /**
   * Called for each request to a known URL. Set it to test how a sender handles S3 failures. By default, none occur.
   */
  public fault?: (attempt: PutAttempt) => StoreFault | undefined;

  /** The `host:port` that accepts plain HTTP. */
  public readonly endpoint: string;

  /** The origin of every URL. */
  private readonly origin: string;
  private readonly objects = new Map<string, StoredObject>();
  private closed: Promise<void> | undefined;

  private constructor(
    private readonly server: Server,
    private readonly now: () => number,
    public readonly entrance?: Entrance,
  ) {
    this.endpoint = formatAddress(server);
    this.origin = entrance === undefined ? `http://${this.endpoint}` : `https://${entrance.host}`;
    server.on('request', (request, response) => void this.receive(request, response));
  }

  /** Issues a URL for the response to one request. It is valid for two hours from `issuedAt`, which defaults to now. */
  public open(options: { readonly signature?: SignatureVersion; readonly issuedAt?: Date } = {}): PendingResponse {
    if (this.closed !== undefined) throw new Error('The response store is closed.');
    const signature = options.signature ?? 'v4';
    const issuedAt = options.issuedAt ?? new Date(this.now());
    const path = presignedPath(signature, issuedAt);
    const object = new StoredObject(`${this.origin}${path}`, signature, issuedAt);
    this.objects.set(toKey(path), object);
    return object;
  }

  /**
   * Empties the object behind a URL, so that it receives the response to a second delivery of its request.
   *
   * @internal
   */
  public reopen(url: string): PendingResponse {
    const object = new StoredObject(url, url.includes('X-Amz-Signature') ? 'v4' : 'v2', new Date(this.now()));
    this.objects.set(toKey(url.slice(this.origin.length)), object);
    return object;
  }

  /**
   * Lists the PUTs that a URL has accepted.
   *
   * @internal
   */
  public listPuts(url: string): readonly StoredPut[] {
    return this.objects.get(toKey(url.slice(this.origin.length)))?.puts ?? [];
  }

  /** Closes every connection. It is safe to call again. Calls to `next` that are still waiting never resolve. */
  public close(): Promise<void> {
    this.closed ??= new Promise((resolve) => {
      this.entrance?.server.close();
      this.server.close(() => resolve());
      this.server.closeAllConnections();
    });
    return this.closed;
  }

  private async receive(request: IncomingMessage, response: ServerResponse): Promise<void> {
    const { url = '', method = '' } = request;
    const object = this.objects.get(toKey(url));

    const note = ({ status, code }: Pick<S3Error, 'status' | 'code'>): void => {
      object?.reject({ method, status, why: code, time: new Date(this.now()) });
    };
    const reject = (error: S3Error): void => {
      note(error);
      sendError(response, error);
    };

    const bytes = await buffer(request).catch(() => undefined);
    if (bytes === undefined) return note(INCOMPLETE_BODY);
    if (object === undefined) return reject(SIGNATURE_DOES_NOT_MATCH);

    object.attempts += 1;
    const fault = this.fault?.({ url: object.url, attempt: object.attempts, method, body: bytes.toString() });
    if (fault === 'reset') request.socket.destroy();
    if (fault === 'reset' || fault === 'hang') return note({ status: 0, code: fault });
    if (fault !== undefined && !('delayMs' in fault)) {
      const { status, stored } = fault;
      if (stored === true) object.store(this.stored(request, bytes));
      return reject({ status, code: FAULT_CODES.get(status) ?? 'Fault', message: 'The test injected this fault.' });
    }
    if (fault !== undefined) await delay(fault.delayMs, undefined, { ref: false });

    const error = this.check(object, request);
    if (error !== undefined) return reject(error);

    object.store(this.stored(request, bytes));
    const eTag = `"${createHash('md5').update(bytes).digest('hex')}"`;
    response.writeHead(200, { ...createS3Headers(), ETag: eTag, 'Content-Length': 0 }).end();
  }

  private stored(request: IncomingMessage, bytes: Buffer) {
    return { body: bytes.toString('utf8'), bytes, headers: request.headers, time: new Date(this.now()) };
  }

  /**
   * Checks a request in the same order as S3: unsupported features, the signature, then the conditions.
   *
   * @see https://docs.aws.amazon.com/AmazonS3/latest/API/API_PutObject.html
   */
  private check(object: StoredObject, request: IncomingMessage): S3Error | undefined {
    if (!METHODS.has(request.method ?? '')) return METHOD_NOT_ALLOWED;
    const isSigned = toCanonicalQuery(request.url ?? '') === toCanonicalQuery(object.url);
    if (request.method !== 'PUT' || !isSigned) return SIGNATURE_DOES_NOT_MATCH;
    if (request.headers['transfer-encoding'] !== undefined) return notImplemented('Transfer-Encoding');
    if (request.headers['content-length'] === undefined) return MISSING_CONTENT_LENGTH;
    return object.check(request.headers, new Date(this.now()));
  }
}

function sendError(response: ServerResponse, error: S3Error): void {
  const headers = { ...createS3Headers(), 'Content-Type': 'application/xml' };
  const body = response.req.method === 'HEAD' ? '' : formatErrorBody(error, headers['x-amz-request-id']);
  response.writeHead(error.status, { ...headers, 'Content-Length': Buffer.byteLength(body) }).end(body);
}

/** The listener that accepts HTTPS for CloudFormation's real host name. */
export interface Entrance {
  readonly server: NetServer;
  readonly host: string;

  /** The local `host:port`. */
  readonly endpoint: string;

  /** The certificate for `host`, in PEM. */
  readonly certificate: string;
}

const FAULT_CODES = new Map([
  [409, 'ConditionalRequestConflict'],
  [500, 'InternalError'],
  [503, 'SlowDown'],
]);

/** The methods that S3 supports for an object. It rejects others regardless of the signature. */
const METHODS = new Set(['GET', 'HEAD', 'PUT', 'POST', 'DELETE']);

/** Removes the query, because a request with a different query is still an attempt on the same object. */
function toKey(path: string): string {
  return path.split('?')[0] ?? '';
}

/**
 * S3 decodes and sorts the parameters before it checks the signature. The AWS SDK for Java sends them in another order.
 *
 * @see https://docs.aws.amazon.com/AmazonS3/latest/API/sigv4-query-string-auth.html (canonical query string)
 */
function toCanonicalQuery(url: string): string {
  const parameters = new URLSearchParams(url.slice(toKey(url).length));
  parameters.sort();
  return parameters.toString();
}

function createS3Headers(): Record<'Server' | 'x-amz-request-id' | 'x-amz-id-2', string> {
  const id = randomBytes(8).toString('hex').toUpperCase();
  return { Server: 'AmazonS3', 'x-amz-request-id': id, 'x-amz-id-2': randomBytes(32).toString('base64') };
}
