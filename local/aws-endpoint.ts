/**
 * Answers what functions ask of Lambda and Step Functions, by HTTP, as the services do.
 *
 * What is not on this machine is passed on to the emulator that the functions' other calls go to.
 */
import { once } from 'node:events';
import { createServer, IncomingMessage, request as httpRequest, Server } from 'node:http';
import { request as httpsRequest } from 'node:https';
import { buffer } from 'node:stream/consumers';
import { LambdaHost } from './lambda/lambda-host';
import { addressOf, listenOnLoopback } from './loopback';
import { StepFunctions } from './step-functions/step-functions';

/** https://docs.aws.amazon.com/lambda/latest/api/API_Invoke.html, and API_GetFunction.html */
const FUNCTION_PATH = /^\/2015-03-31\/functions\/([^/?]+)(\/invocations)?(?:\?Qualifier=([^&]+))?$/;

const START_EXECUTION = 'AWSStepFunctions.StartExecution';

export interface AwsEndpointOptions {
  readonly lambda: LambdaHost;
  readonly stepFunctions: StepFunctions;

  /** For functions that ask CloudFormation. @returns XML; undefined for a query that is not local */
  readonly queryStacks?: (query: URLSearchParams) => string | undefined;

  /** Whether functions have a local S3 server, even if they have no emulator. */
  readonly hasLocalS3?: boolean;

  /** URL; absent = what is not on this machine is refused. */
  readonly emulator?: string;
}

interface Answer {
  /** @default 200 */
  readonly status?: number;
  readonly headers?: IncomingMessage['headers'];
  readonly body?: unknown;
}

export class AwsEndpoint {
  /** Starts on a free port of 127.0.0.1; it keeps no process alive. */
  public static async start(options: AwsEndpointOptions): Promise<AwsEndpoint> {
    const server = createServer();
    await listenOnLoopback(server);
    return new AwsEndpoint(server, options);
  }

  /** With these variables every AWS SDK calls this endpoint: https://docs.aws.amazon.com/sdkref/latest/guide/feature-ss-endpoints.html */
  public readonly environment: Readonly<Record<string, string>>;

  private constructor(
    private readonly server: Server,
    private readonly options: AwsEndpointOptions,
  ) {
    const url = `http://${addressOf(server)}`;
    this.environment = {
      AWS_ENDPOINT_URL_LAMBDA: url,
      AWS_ENDPOINT_URL_SFN: url,
      ...(options.emulator && { AWS_ENDPOINT_URL: options.emulator }),
      // The S3 constructs ask about their stack.
      ...((options.emulator || options.hasLocalS3) && { AWS_ENDPOINT_URL_CLOUDFORMATION: url }),
    };
    server.on('request', async (request, response) => {
      const { status = 200, headers, body } = await this.answerOf(request).catch(refusal);
      response.writeHead(status, headers).end(body instanceof Buffer ? body : JSON.stringify(body));
    });
  }

  public close(): void {
    this.server.close();
    this.server.closeAllConnections();
  }

  private async answerOf(request: IncomingMessage): Promise<Answer> {
    const body = await buffer(request);
    return (await this.answer(request, body.toString('utf8'))) ?? this.passOn(request, body);
  }

  /** @returns undefined for what is not on this machine */
  private async answer(request: IncomingMessage, body: string): Promise<Answer | undefined> {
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
    // Who waits for a function to be active need not wait here.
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

  private async passOn({ url = '', method = '', headers }: IncomingMessage, body: Buffer): Promise<Answer> {
    const { emulator } = this.options;
    if (emulator === undefined) {
      const asked = String(headers['x-amz-target'] ?? `${method} ${decodeURIComponent(url)}`);
      const reason =
        `${asked}: there is no such thing on this machine, and no emulator to ask: ` +
        'name one by --endpoint URL (AWS_ENDPOINT_URL)';
      // AWS's SDK would wait for minutes until a function is there.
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

/** As both services tell errors: https://smithy.io/2.0/aws/protocols/aws-restjson1-protocol.html */
function refusal(error: unknown): Answer {
  const { name, message } = error instanceof Error ? error : new Error(String(error));
  const headers = { 'Content-Type': 'application/json', 'X-Amzn-ErrorType': name };
  return { status: 400, headers, body: { __type: name, message, Message: message } };
}
