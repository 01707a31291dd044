/**
 * The Runtime API of one execution environment. The runtime in the child process uses it to get events and respond.
 *
 * @see https://docs.aws.amazon.com/lambda/latest/dg/runtimes-api.html
 */
import { randomBytes } from 'node:crypto';
import { createServer, IncomingMessage, Server, ServerResponse } from 'node:http';
import { buffer } from 'node:stream/consumers';
import { formatAddress, listenOnLoopback } from '../shared/loopback';

const VERSION = '/2018-06-01/runtime';

/**
 * The limit for a function's response: 6 MB, plus room for what the service adds.
 *
 * @see https://docs.aws.amazon.com/lambda/latest/dg/gettingstarted-limits.html
 */
export const MAX_RESPONSE_PAYLOAD_BYTES = 6_291_556;

/** The runtime client repeats the whole error in a header for X-Ray, however long its message is. */
const MAX_HEADER_BYTES = 2 ** 20;

/** One event for the runtime. */
export interface RuntimeInvocation {
  readonly requestId: string;

  /** The ARN as the caller gave it, with or without a version or alias. */
  readonly invokedFunctionArn: string;

  /** When the invocation times out, in milliseconds since 1970. */
  readonly deadlineMs: number;

  /** The event as JSON. */
  readonly payload: string;
}

/** The runtime's response to an event. A response that exceeds Lambda's limit is rejected as `too-large`. */
export type RuntimeResponse =
  { readonly kind: 'response' | 'error'; readonly body: string } | { readonly kind: 'too-large' };

/** Receives the runtime's calls. Bodies are passed on unparsed. */
export interface RuntimeListener {
  /** The runtime is ready for an event, so the environment can be frozen. */
  next(): void;

  /** The runtime has responded to the current event. */
  responded(response: RuntimeResponse): void;

  /** The runtime failed to initialize. */
  initFailed(body: string): void;
}

/** An HTTP server on the loopback interface. It does not keep the process alive. */
export class RuntimeApi {
  public static async start(): Promise<RuntimeApi> {
    // An idle runtime keeps its request for the next event open indefinitely.
    const server = createServer({ maxHeaderSize: MAX_HEADER_BYTES, keepAliveTimeout: 0, requestTimeout: 0 });
    await listenOnLoopback(server);
    return new RuntimeApi(server);
  }

  /** `host:port`, the value of `AWS_LAMBDA_RUNTIME_API`. */
  public readonly endpoint: string;
  public listener?: RuntimeListener;

  private waiting: ServerResponse | undefined;
  private current: RuntimeInvocation | undefined;

  private constructor(private readonly server: Server) {
    this.endpoint = formatAddress(server);
    server.on('request', (request: IncomingMessage, response: ServerResponse) => {
      // A request is aborted only if the runtime has exited, so it needs no response.
      buffer(request).then(
        (body) => this.handle(request, body, response),
        () => undefined,
      );
    });
  }

  /** Responds to the runtime's open request for the next event. */
  public send(invocation: RuntimeInvocation): void {
    if (this.waiting === undefined) throw new Error('The runtime has not requested an event from the Runtime API.');

    const response = this.waiting;
    this.waiting = undefined;
    this.current = invocation;

    response.writeHead(200, {
      'Content-Type': 'application/json',
      'Lambda-Runtime-Aws-Request-Id': invocation.requestId,
      'Lambda-Runtime-Deadline-Ms': String(invocation.deadlineMs),
      'Lambda-Runtime-Invoked-Function-Arn': invocation.invokedFunctionArn,
      'Lambda-Runtime-Trace-Id': traceId(),
      'Content-Length': Buffer.byteLength(invocation.payload),
    });
    response.end(invocation.payload);
  }

  public close(): void {
    this.server.close();
    this.server.closeAllConnections();
  }

  private handle({ method, url: path = '' }: IncomingMessage, body: Buffer, response: ServerResponse): void {
    if (method === 'GET' && path === `${VERSION}/invocation/next`) {
      this.waiting = response;
      this.current = undefined;
      return this.listener?.next();
    }

    const [, requestId, kind] = /^\/2018-06-01\/runtime\/invocation\/([^/]+)\/(response|error)$/.exec(path) ?? [];
    if (method === 'POST' && requestId !== undefined && (kind === 'response' || kind === 'error')) {
      const isCurrent = this.current?.requestId === decodeURIComponent(requestId);
      if (isCurrent) return this.handleResponse(kind, body, response);
      return reply(response, 400, { errorType: 'InvalidRequestID', errorMessage: 'Invalid request ID' });
    }

    if (method === 'POST' && path === `${VERSION}/init/error`) {
      reply(response, 202, { status: 'OK' });
      return this.listener?.initFailed(body.toString('utf8'));
    }

    reply(response, 404, { errorType: 'NotFound', errorMessage: `The Runtime API has no ${method} ${path}.` });
  }

  private handleResponse(kind: 'response' | 'error', body: Buffer, response: ServerResponse): void {
    if (kind === 'response' && body.length > MAX_RESPONSE_PAYLOAD_BYTES) {
      this.listener?.responded({ kind: 'too-large' });
      return reply(response, 413, {
        errorType: 'RequestEntityTooLarge',
        errorMessage: `Exceeded maximum allowed payload size (${MAX_RESPONSE_PAYLOAD_BYTES} bytes).`,
      });
    }

    this.listener?.responded({ kind, body: body.toString('utf8') });
    return reply(response, 202, { status: 'OK' });
  }
}

function reply(response: ServerResponse, status: number, body: object): void {
  response.statusCode = status;
  response.setHeader('Content-Type', 'application/json').end(JSON.stringify(body));
}

function traceId(): string {
  const hex = (bytes: number): string => randomBytes(bytes).toString('hex');
  return `Root=1-${Math.floor(Date.now() / 1000).toString(16)}-${hex(12)};Parent=${hex(8)};Sampled=0`;
}
