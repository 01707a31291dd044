/** AWS's services over HTTP, as clients of the SDK see them: AWS JSON, AWS Query, and EC2's form of it. */
import { once } from 'node:events';
import { createServer, type IncomingMessage, type Server, type ServerResponse } from 'node:http';
import { buffer } from 'node:stream/consumers';

export interface SimulatedCall {
  /** As in the API reference: `RotateSecret`; of an API of resources, method and path. */
  readonly action: string;
  /** Those of AWS Query and EC2 are strings with flat names. */
  readonly parameters: Readonly<Record<string, any>>;
  /** The access key that signed the call. */
  readonly accessKeyId: string;
  /** The region that the call was signed for. */
  readonly region: string;
  readonly request: IncomingMessage;
  readonly body: Buffer;
}

/** An error, by the name that the client gives it. */
export interface SimulatedError {
  readonly error: string;
  readonly message?: string;
}

/** A response as HTTP has it. */
export interface RawResponse {
  readonly raw: string | Uint8Array;
  readonly status?: number;
  readonly headers?: Readonly<Record<string, string>>;
}

type SimulatedResponse = object | SimulatedError | RawResponse;

/** Distinguishes EC2's calls from those of AWS Query. */
const EC2_VERSION = '2016-11-15';

const respondEmpty = (): object => ({});

export class SimulatedAws {
  static async start(): Promise<SimulatedAws> {
    const aws = new SimulatedAws();
    await aws.listen();
    return aws;
  }

  readonly calls: SimulatedCall[] = [];
  /**
   * Returns an error, or the response as the API reference shows it. Lists of AWS Query have a `member`, those of
   * EC2 an `item`.
   */
  respond: (call: SimulatedCall) => SimulatedResponse = respondEmpty;

  private readonly server: Server = createServer((request, response) => void this.reply(request, response));

  get endpoint(): string {
    const address = this.server.address();
    return `http://127.0.0.1:${typeof address === 'object' ? address?.port : ''}`;
  }

  /** The actions that were called, in order. */
  get actions(): string[] {
    return this.calls.map(({ action }) => action);
  }

  async listen(): Promise<void> {
    await once(this.server.listen(0, '127.0.0.1'), 'listening');
  }

  async close(): Promise<void> {
    this.server.closeAllConnections();
    this.server.close();
    await once(this.server, 'close');
  }

  private async reply(request: IncomingMessage, response: ServerResponse): Promise<void> {
    const bytes = await buffer(request);
    const body = bytes.toString();
    const isQuery = request.headers['content-type'] === 'application/x-www-form-urlencoded';
    const query = new URLSearchParams(body);
    const target = request.headers['x-amz-target'] ?? `${request.method} ${request.url}`;
    const call: SimulatedCall = {
      action: isQuery ? (query.get('Action') ?? '') : String(target).replace(/^\w+[.]/, ''),
      parameters: isQuery ? Object.fromEntries(query) : JSON.parse(body.startsWith('{') ? body : '{}'),
      accessKeyId: /Credential=(\w+)/.exec(request.headers.authorization ?? '')?.[1] ?? '',
      region: request.headers.authorization?.split('/')[2] ?? '',
      request,
      body: bytes,
    };
    this.calls.push(call);
    const result = this.respond(call);
    if ('raw' in result) return void response.writeHead(result.status ?? 200, result.headers).end(result.raw);
    const failure = 'error' in result ? result : undefined;
    response.statusCode = failure === undefined ? 200 : 400;
    response.setHeader('content-type', isQuery ? 'text/xml' : 'application/x-amz-json-1.1');
    if (!isQuery) {
      const { error: __type, message } = failure ?? {};
      return void response.end(JSON.stringify(failure === undefined ? result : { __type, message }));
    }
    const { action } = call;
    const isEc2 = query.get('Version') === EC2_VERSION;
    if (failure === undefined) {
      const xml = isEc2 ? toXml(result) : `<${action}Result>${toXml(result)}</${action}Result>`;
      return void response.end(`<${action}Response>${xml}</${action}Response>`);
    }
    const error = `<Error><Code>${failure.error}</Code><Message>${failure.message ?? ''}</Message></Error>`;
    response.end(isEc2 ? `<Response><Errors>${error}</Errors></Response>` : `<ErrorResponse>${error}</ErrorResponse>`);
  }
}

function toXml(value: unknown): string {
  if (typeof value !== 'object' || value === null) return String(value);
  return Object.entries(value)
    .flatMap(([name, member]) => [member].flat().map((one) => `<${name}>${toXml(one)}</${name}>`))
    .join('');
}
