/** The base of the fake JSON services that the examples' handlers call. */
import { once } from 'node:events';
import { createServer, type IncomingHttpHeaders, type IncomingMessage, type ServerResponse } from 'node:http';
import { text } from 'node:stream/consumers';
import { toMembers } from '../../../src/contract/values';

export interface ServiceRequest {
  readonly method: string;
  readonly url: URL;
  readonly headers: IncomingHttpHeaders;
  /** The members of the body; none if there is no body. */
  readonly body: Readonly<Record<string, unknown>>;
}

export interface ServiceResponse {
  readonly status: number;
  readonly statusMessage?: string;
  /** Becomes JSON. */
  readonly body?: unknown;
  readonly headers?: Readonly<Record<string, string>>;
  /** The connection is closed instead, so the client never gets this response. */
  readonly isLost?: boolean;
}

export abstract class HttpService {
  private readonly server = createServer((request, response) => void this.reply(request, response));

  /** @param onResponse is called for every request, with its status */
  constructor(private readonly onResponse?: (line: string) => void) {}

  get url(): string {
    const address = this.server.address();
    return `http://127.0.0.1:${typeof address === 'object' ? address?.port : ''}`;
  }

  /** @param port 0 takes a free one */
  async start(port = 0): Promise<this> {
    this.server.listen(port, '127.0.0.1');
    await once(this.server, 'listening');
    return this;
  }

  async close(): Promise<void> {
    this.server.close();
    this.server.closeAllConnections();
    await once(this.server, 'close');
  }

  protected abstract respond(request: ServiceRequest): ServiceResponse;

  private async reply(request: IncomingMessage, response: ServerResponse): Promise<void> {
    const { method = 'GET', headers } = request;
    const url = new URL(request.url ?? '/', this.url);
    const sent = await text(request);
    const { status, body, ...delivery } = this.respond({
      method,
      headers,
      url,
      body: sent === '' ? {} : toMembers(JSON.parse(sent)),
    });
    this.onResponse?.(`${method} ${url.pathname} ${status}`);
    if (delivery.isLost) return void response.destroy();
    response.writeHead(status, delivery.statusMessage, { 'content-type': 'application/json', ...delivery.headers });
    response.end(body === undefined ? undefined : JSON.stringify(body));
  }
}
