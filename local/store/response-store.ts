/** S3's side of a custom resource's answer: hands out pre-signed URLs and takes what is PUT there, as strictly as S3 does. */
import { createHash, randomBytes } from 'node:crypto';
import { createServer, IncomingMessage, Server, ServerResponse } from 'node:http';
import { Server as NetServer } from 'node:net';
import { buffer } from 'node:stream/consumers';
import { setTimeout as delay } from 'node:timers/promises';
import { createServer as createTlsServer } from 'node:tls';
import { certificateFor } from './certificate';
import { PendingResponse, presignedPath, RESPONSE_HOST, SignatureVersion, StoredObject } from './pending-response';
import {
  INCOMPLETE_BODY,
  METHOD_NOT_ALLOWED,
  MISSING_CONTENT_LENGTH,
  notImplemented,
  Refusal,
  refusalBody,
  SIGNATURE_DOES_NOT_MATCH,
} from './refusal';
import { addressOf, listenOnLoopback } from '../loopback';

export interface ResponseStoreOptions {
  /**
   * The clock, in milliseconds since 1970: URLs live for two hours of it.
   *
   * @default Date.now
   */
  readonly now?: () => number;

  /**
   * Whether URLs have CloudFormation's own host; whoever connects to it must be led to `entrance`.
   *
   * @default false - they begin with http://127.0.0.1, and a port
   */
  readonly likeAws?: boolean;
}

/** A request as a fault may look at it. */
export interface PutAttempt {
  readonly url: string;

  /** 1 for the first request to this URL. */
  readonly attempt: number;
  readonly method: string;

  /** As it arrived; `fault` is asked when the whole of it is there. */
  readonly body: string;
}

/**
 * What happens instead of S3's proper answer: an error status, a connection that breaks, one that never answers, or a late proper answer.
 * `stored` stores the body before it fails: the sender cannot know.
 */
export type StoreFault =
  { readonly status: number; readonly stored?: boolean } | 'reset' | 'hang' | { readonly delayMs: number };

/** A store on the loopback interface; it keeps no process alive. */
export class ResponseStore {
  /** Starts on a free port of 127.0.0.1. */
  public static async start(options: ResponseStoreOptions = {}): Promise<ResponseStore> {
    const server = createServer();
    await listenOnLoopback(server);
    const now = options.now ?? Date.now;
    if (options.likeAws !== true) return new ResponseStore(server, now);
    const { key, cert } = certificateFor(RESPONSE_HOST);
    const secure = createTlsServer({ key, cert }, (socket) => server.emit('connection', socket));
    await listenOnLoopback(secure);
    return new ResponseStore(server, now, {
      server: secure,
      host: RESPONSE_HOST,
      endpoint: addressOf(secure),
      certificate: cert,
    });
  }

  /** Asked for each request to a known URL; set it to see how a sender bears S3's bad days. Nothing answers wrongly without it. */
  public fault?: (attempt: PutAttempt) => StoreFault | undefined;

  /** `host:port` that takes plain HTTP. */
  public readonly endpoint: string;

  /** What every URL begins with. */
  private readonly origin: string;
  private readonly objects = new Map<string, StoredObject>();
  private closed: Promise<void> | undefined;

  private constructor(
    private readonly server: Server,
    private readonly now: () => number,
    public readonly entrance?: Entrance,
  ) {
    this.endpoint = addressOf(server);
    this.origin = entrance === undefined ? `http://${this.endpoint}` : `https://${entrance.host}`;
    server.on('request', (request, response) => void this.receive(request, response));
  }

  /** A URL for the answer to one request, good for two hours from `issuedAt` (default: now). */
  public open(options: { readonly signature?: SignatureVersion; readonly issuedAt?: Date } = {}): PendingResponse {
    if (this.closed !== undefined) throw new Error('the response store is closed');
    const signature = options.signature ?? 'v4';
    const issuedAt = options.issuedAt ?? new Date(this.now());
    const path = presignedPath(signature, issuedAt);
    const object = new StoredObject(`${this.origin}${path}`, signature, issuedAt);
    this.objects.set(keyOf(path), object);
    return object;
  }

  /** Ends every connection; may be called again. Who waits in `next` waits forever. */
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
    const object = this.objects.get(keyOf(url));
    const note = ({ status, code }: Pick<Refusal, 'status' | 'code'>): void => {
      object?.refuse({ method, status, why: code, time: new Date(this.now()) });
    };
    const refuse = (refusal: Refusal): void => {
      note(refusal);
      sendRefusal(response, refusal);
    };
    const bytes = await buffer(request).catch(() => undefined);
    if (bytes === undefined) return note(INCOMPLETE_BODY);
    if (object === undefined) return refuse(SIGNATURE_DOES_NOT_MATCH);

    object.attempts += 1;
    const fault = this.fault?.({ url: object.url, attempt: object.attempts, method, body: bytes.toString() });
    if (fault === 'reset') request.socket.destroy();
    if (fault === 'reset' || fault === 'hang') return note({ status: 0, code: fault });
    if (fault !== undefined && !('delayMs' in fault)) {
      const { status, stored } = fault;
      if (stored === true) object.store(this.stored(request, bytes));
      return refuse({ status, code: FAULT_CODES.get(status) ?? 'Fault', message: 'ordered by the test' });
    }
    if (fault !== undefined) await delay(fault.delayMs, undefined, { ref: false });

    const refusal = this.check(object, request);
    if (refusal !== undefined) return refuse(refusal);
    object.store(this.stored(request, bytes));
    const eTag = `"${createHash('md5').update(bytes).digest('hex')}"`;
    response.writeHead(200, { ...headersOfS3(), ETag: eTag, 'Content-Length': 0 }).end();
  }

  private stored(request: IncomingMessage, bytes: Buffer) {
    return { body: bytes.toString('utf8'), bytes, headers: request.headers, time: new Date(this.now()) };
  }

  /**
   * The order in which S3 looks: what it cannot do, the signature, then the conditions.
   *
   * @see https://docs.aws.amazon.com/AmazonS3/latest/API/API_PutObject.html
   */
  private check(object: StoredObject, request: IncomingMessage): Refusal | undefined {
    if (!METHODS.has(request.method ?? '')) return METHOD_NOT_ALLOWED;
    if (request.method !== 'PUT' || `${this.origin}${request.url}` !== object.url) return SIGNATURE_DOES_NOT_MATCH;
    if (request.headers['transfer-encoding'] !== undefined) return notImplemented('Transfer-Encoding');
    if (request.headers['content-length'] === undefined) return MISSING_CONTENT_LENGTH;
    return object.check(request.headers, new Date(this.now()));
  }
}

function sendRefusal(response: ServerResponse, refusal: Refusal): void {
  const headers = { ...headersOfS3(), 'Content-Type': 'application/xml' };
  const body = response.req.method === 'HEAD' ? '' : refusalBody(refusal, headers['x-amz-request-id']);
  response.writeHead(refusal.status, { ...headers, 'Content-Length': Buffer.byteLength(body) }).end(body);
}

/** Takes HTTPS for CloudFormation's own host. */
export interface Entrance {
  readonly server: NetServer;
  readonly host: string;

  /** `host:port` on this machine. */
  readonly endpoint: string;

  /** The certificate for `host`, in PEM. */
  readonly certificate: string;
}

const FAULT_CODES = new Map([
  [409, 'ConditionalRequestConflict'],
  [500, 'InternalError'],
  [503, 'SlowDown'],
]);

/** Methods that S3 has for an object; the others are not allowed, whatever the signature. */
const METHODS = new Set(['GET', 'HEAD', 'PUT', 'POST', 'DELETE']);

/** The path alone: a URL with another query is still a try at that object. */
function keyOf(path: string): string {
  return path.split('?')[0] ?? '';
}

function headersOfS3(): Record<'Server' | 'x-amz-request-id' | 'x-amz-id-2', string> {
  const id = randomBytes(8).toString('hex').toUpperCase();
  return { Server: 'AmazonS3', 'x-amz-request-id': id, 'x-amz-id-2': randomBytes(32).toString('base64') };
}
