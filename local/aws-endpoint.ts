/**
 * Serves the HTTP APIs of Lambda and Step Functions to local functions.
 *
 * Requests for resources that are not local are forwarded to the emulator that receives the functions' other calls.
 */
import { once } from 'node:events';
import { createServer, IncomingMessage, request as httpRequest, Server } from 'node:http';
import { request as httpsRequest } from 'node:https';
import { buffer } from 'node:stream/consumers';
import { LambdaHost } from './lambda/lambda-host';
import { formatAddress, listenOnLoopback } from './loopback';
import { StepFunctions } from './step-functions/step-functions';

/** https://docs.aws.amazon.com/lambda/latest/api/API_Invoke.html, and API_GetFunction.html */
const FUNCTION_PATH = /^\/2015-03-31\/functions\/([^/?]+)(\/invocations)?(?:\?Qualifier=([^&]+))?$/;

const START_EXECUTION = 'AWSStepFunctions.StartExecution';

export interface AwsEndpointOptions {
  readonly lambda: LambdaHost;
  readonly stepFunctions: StepFunctions;

  /**
   * Handles the functions' queries to CloudFormation.
   *
   * @returns XML, or undefined if the query is not about a local stack
   */
  readonly queryStacks?: (query: URLSearchParams) => string | undefined;

  /** Whether functions have a local S3 server, even if they have no emulator. */
  readonly hasLocalS3?: boolean;

  /** The emulator's URL. Without it, requests for resources that are not local are rejected. */
  readonly emulator?: string;
}

interface HttpResponse {
  /** @default 200 */
  readonly status?: number;
  readonly headers?: IncomingMessage['headers'];
  readonly body?: unknown;
}

export class AwsEndpoint {
  /** Starts on a free port of 127.0.0.1. The server does not keep the process alive. */
  public static async start(options: AwsEndpointOptions): Promise<AwsEndpoint> {
    const server = createServer();
    await listenOnLoopback(server);
    return new AwsEndpoint(server, options);
  }

  /**
   * The environment variables that direct every AWS SDK to this endpoint.
   *
   * @see https://docs.aws.amazon.com/sdkref/latest/guide/feature-ss-endpoints.html
   */
  public readonly environment: Readonly<Record<string, string>>;

  private constructor(
    private readonly server: Server,
    private readonly options: AwsEndpointOptions,
  ) {
    const url = `http://${formatAddress(server)}`;
    this.environment = {
      AWS_ENDPOINT_URL_LAMBDA: url,
      AWS_ENDPOINT_URL_SFN: url,
      ...(options.emulator && { AWS_ENDPOINT_URL: options.emulator }),
      // The S3 constructs query their stack.
      ...((options.emulator || options.hasLocalS3) && { AWS_ENDPOINT_URL_CLOUDFORMATION: url }),
    };
    server.on('request', async (request, response) => {
      const { status = 200, headers, body } = await this.handle(request).catch(toErrorResponse);
      response.writeHead(status, headers).end(body instanceof Buffer ? body : JSON.stringify(body));
    });
  }

  public close(): void {
    this.server.close();
    this.server.closeAllConnections();
  }

  private async handle(request: IncomingMessage): Promise<HttpResponse> {
    const body = await buffer(request);
    return (await this.handleLocally(request, body.toString('utf8'))) ?? this.forward(request, body);
  }

  /** @returns undefined if the resource is not local */
  private async handleLocally(request: IncomingMessage, body: string): Promise<HttpResponse | undefined> {
    const { url = '', method, headers } = request;
    const { lambda, stepFunctions } = this.options;
    if (headers['x-amz-target'] === START_EXECUTION) {
      const started = stepFunctions.startExecution(Object(JSON.parse(body)));
      return started && { headers: { 'Content-Type': 'application/x-amz-json-1.0' }, body: started };
    }
    const xml = this.options.queryStacks?.(new URLSearchParams(body));
    if (xml !== undefined) return { headers: { 'Content-Type': 'text/xml' }, body: Buffer.from(xml) };
    const [, name = '', invocation, qualifier = ''] = FUNCTION_PATH.exec(url) ?? [];
    const named = decodeURIComponent(qualifier === '' ? name : `${name}:${qualifier}`);
    const functionArn = lambda.findFunction(named);
    if (functionArn === undefined) return undefined;
    // Callers that wait for a function to become active can continue immediately.
    const active = { body: { Configuration: { FunctionArn: functionArn, State: 'Active' } } };
    if (invocation === undefined) return method === 'GET' ? active : undefined;
    const event: unknown = body === '' ? {} : JSON.parse(body);
    if (headers['x-amz-invocation-type'] === 'Event') {
      lambda.invokeAsync(functionArn, event);
      return { status: 202 };
    }
    const { payload, functionError } = await lambda.invoke(functionArn, event);
    return { headers: functionError && { 'X-Amz-Function-Error': functionError }, body: payload };
  }

  private async forward({ url = '', method = '', headers }: IncomingMessage, body: Buffer): Promise<HttpResponse> {
    const { emulator } = this.options;
    if (emulator === undefined) {
      const asked = String(headers['x-amz-target'] ?? `${method} ${decodeURIComponent(url)}`);
      const reason =
        `Cannot serve ${asked}. The resource does not exist locally, and no emulator is configured. ` +
        'Pass --endpoint URL, or set AWS_ENDPOINT_URL.';
      // After a "not found" error, the AWS SDK would wait for minutes for the function to appear.
      const isAwaited = method === 'GET' && FUNCTION_PATH.test(url);
      if (isAwaited) return { body: { Configuration: { State: 'Failed', StateReason: reason } } };
      const name = asked === START_EXECUTION ? 'StateMachineDoesNotExist' : 'ResourceNotFoundException';
      throw Object.assign(new Error(reason), { name });
    }
    const send = emulator.startsWith('https:') ? httpsRequest : httpRequest;
    // After the response has begun, reading it reports errors.
    const sent = send(new URL(url, emulator), { method, headers })
      .on('error', () => undefined)
      .end(body);
    const [response] = await once(sent, 'response');
    return { status: response.statusCode, headers: response.headers, body: await buffer(response) };
  }
}

/**
 * Formats an error as both services do.
 *
 * @see https://smithy.io/2.0/aws/protocols/aws-restjson1-protocol.html
 */
function toErrorResponse(error: unknown): HttpResponse {
  const { name, message } = error instanceof Error ? error : new Error(String(error));
  const headers = { 'Content-Type': 'application/json', 'X-Amzn-ErrorType': name };
  return { status: 400, headers, body: { __type: name, message, Message: message } };
}
