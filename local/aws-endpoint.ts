/**
 * Serves the HTTP APIs of Lambda, Step Functions and CloudFormation to local functions.
 *
 * Requests for resources that are not local are forwarded to the emulator that receives the functions' other calls.
 */
import { once } from 'node:events';
import { createServer, IncomingMessage, request as httpRequest, Server } from 'node:http';
import { request as httpsRequest } from 'node:https';
import { buffer } from 'node:stream/consumers';
import { LambdaHost } from './lambda/lambda-host';
import { toRecord, tryParseJson } from './shared/json';
import { formatAddress, listenOnLoopback } from './shared/loopback';
import { PROCESS_PHRASES } from './shared/phrases';
import { parseParameters } from './step-functions/parameters';
import { StepFunctions } from './step-functions/step-functions';
import { escapeXml } from './store/s3-error';
import { STATE_MACHINE_PREFIX } from '../src/wire';
import { LOCAL_STACKS_VARIABLE } from '../src/wire/deploy-task';

/** https://docs.aws.amazon.com/lambda/latest/api/API_Invoke.html, and API_GetFunction(Configuration).html */
const FUNCTION_PATH = /^\/2015-03-31\/functions\/([^/?]+)(\/invocations|\/configuration)?(?:\?Qualifier=([^&]+))?$/;

/** https://docs.aws.amazon.com/lambda/latest/api/API_ListTags.html */
const TAGS_PATH = /^\/2017-03-31\/tags\/([^/?]+)$/;

/** The start of every path that names a function. The actions for tags name it by its ARN. */
const ANY_FUNCTION_PATH = /^\/[\d-]+\/(?:functions|tags)\/([^/?]+)/;

/** The operations of Step Functions by their `X-Amz-Target`, and the error if the resource is not local. */
const STEP_FUNCTIONS = new Map(
  Object.entries({
    'AWSStepFunctions.StartExecution': { method: 'startExecution', missing: 'StateMachineDoesNotExist' },
    'AWSStepFunctions.ListExecutions': { method: 'listExecutions', missing: 'StateMachineDoesNotExist' },
    'AWSStepFunctions.DescribeExecution': { method: 'describeExecution', missing: 'ExecutionDoesNotExist' },
    'AWSStepFunctions.StopExecution': { method: 'stopExecution', missing: 'ExecutionDoesNotExist' },
  } as const),
);

export interface AwsEndpointOptions {
  readonly lambda: LambdaHost;
  readonly stepFunctions: StepFunctions;

  /**
   * Handles the functions' queries to CloudFormation.
   *
   * @returns XML, or undefined if the query is not about a local stack
   */
  readonly queryStacks?: (query: URLSearchParams) => string | undefined;

  /** Called with the result of each `Invoke`. For the type `Event`, it is called only with a failure. */
  readonly onInvoked?: (functionArn: string, event: unknown, failure?: string) => void;

  /** Whether functions call AWS itself, so that their queries to CloudFormation are about real stacks. */
  readonly callsAws?: boolean;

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
      ...((options.emulator || !options.callsAws) && { AWS_ENDPOINT_URL_CLOUDFORMATION: url }),
      [LOCAL_STACKS_VARIABLE]: url,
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

    // The emulator checks the caller's permission before it looks for the resource, so it can deny a local one, too.
    const usesRoles = this.options.lambda.assumeRole !== undefined;
    const emulated = usesRoles ? await this.forward(request, body) : undefined;
    if (emulated !== undefined && isDenial(emulated)) return emulated;

    const response = await this.handleLocally(request, body.toString('utf8'));
    if (response !== undefined) return response;

    this.rejectLocalFunction(request, body.toString('utf8'));
    return emulated ?? this.forward(request, body);
  }

  /** The emulator would report that the function does not exist. The error keeps that name, which handlers expect. */
  private rejectLocalFunction({ url = '', method }: IncomingMessage, body: string): void {
    const name = findFunctionName(url, body);
    if (name === undefined || this.options.lambda.findFunction(name) === undefined) return;
    const message =
      `Cannot serve ${method} ${decodeURIComponent(url)}. The function exists only in the simulator, where only ` +
      'Invoke, GetFunction, GetFunctionConfiguration and ListTags work. For other calls, create a function in an ' +
      'emulator, and use its name.';
    throw Object.assign(new Error(message), { name: 'ResourceNotFoundException' });
  }

  /** @returns undefined if the resource is not local */
  private async handleLocally(request: IncomingMessage, body: string): Promise<HttpResponse | undefined> {
    const { url = '', method, headers } = request;
    const { lambda, stepFunctions } = this.options;

    const operation = STEP_FUNCTIONS.get(String(headers['x-amz-target']));
    if (operation !== undefined) {
      const parameters = parseParameters(body);
      const result = stepFunctions[operation.method](parameters);
      // The responder learns from this error that no provider has a `totalTimeout`. An emulator may report another.
      if (result === undefined && parameters.stateMachineArn.includes(`:stateMachine:${STATE_MACHINE_PREFIX}`)) {
        throw Object.assign(new Error('The stack has no state machine that polls.'), { name: operation.missing });
      }
      return result && { headers: { 'Content-Type': 'application/x-amz-json-1.0' }, body: result };
    }

    const xml = this.options.queryStacks?.(new URLSearchParams(body));
    if (xml !== undefined) return { headers: { 'Content-Type': 'text/xml' }, body: Buffer.from(xml) };

    const tagged = method === 'GET' ? TAGS_PATH.exec(url)?.[1] : undefined;
    if (tagged !== undefined) return this.listTags(decodeURIComponent(tagged));

    const [, name = '', suffix, qualifier = ''] = FUNCTION_PATH.exec(url) ?? [];
    const named = decodeURIComponent(qualifier === '' ? name : `${name}:${qualifier}`);
    const functionArn = lambda.findFunction(named);
    if (functionArn === undefined) return undefined;

    const { functionName, configuration } = lambda.findDefinition(functionArn) ?? {};
    // Callers that wait for a function to become active can continue immediately.
    const status = { State: 'Active', LastUpdateStatus: 'Successful' };
    const Configuration = { ...configuration, FunctionName: functionName, FunctionArn: functionArn, ...status };
    const described = { body: suffix === undefined ? { Configuration } : Configuration };
    if (suffix !== '/invocations') return method === 'GET' ? described : undefined;

    const event: unknown = body === '' ? {} : JSON.parse(body);
    return this.invoke(functionArn, event, headers['x-amz-invocation-type'] === 'Event');
  }

  private async invoke(functionArn: string, event: unknown, isAsync: boolean): Promise<HttpResponse> {
    const { lambda, onInvoked } = this.options;
    if (isAsync) {
      lambda.invokeAsync(functionArn, event, (reason) => onInvoked?.(functionArn, event, reason));
      return { status: 202 };
    }

    const { payload, functionError } = await lambda.invoke(functionArn, event);
    onInvoked?.(functionArn, event, functionError && String(toRecord(payload).errorMessage));
    return { headers: functionError && { 'X-Amz-Function-Error': functionError }, body: payload };
  }

  /** @returns undefined if the function is not local */
  private listTags(functionArn: string): HttpResponse | undefined {
    const definition = this.options.lambda.findDefinition(functionArn);
    return definition && { body: { Tags: definition.tags ?? {} } };
  }

  private async forward({ url = '', method = '', headers }: IncomingMessage, body: Buffer): Promise<HttpResponse> {
    const { emulator } = this.options;
    if (emulator === undefined) {
      const action = url === '/' ? new URLSearchParams(body.toString('utf8')).get('Action') : null;
      const asked = String(headers['x-amz-target'] ?? action ?? `${method} ${decodeURIComponent(url)}`);
      const reason =
        `Cannot serve ${asked}. The resource does not exist locally, and ${PROCESS_PHRASES.noEmulator}. ` +
        "Pass --endpoint URL, or set AWS_ENDPOINT_URL in the function's environment.";

      if (action !== null) return toQueryError(reason);
      // After a "not found" error, the AWS SDK would wait for minutes for the function to appear.
      const isAwaited = method === 'GET' && FUNCTION_PATH.test(url) && !url.includes('/configuration');
      if (isAwaited) return { body: { Configuration: { State: 'Failed', StateReason: reason } } };
      const name = STEP_FUNCTIONS.get(asked)?.missing ?? 'ResourceNotFoundException';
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

/** The small clients in lambda/runtimes/node/sdk do not sign their requests, which is another error, and is ignored. */
function isDenial({ status, body }: HttpResponse): boolean {
  return status === 403 && String(body).includes('is not authorized to perform');
}

/** `CreateEventSourceMapping` names its function in the body. */
function findFunctionName(url: string, body: string): string | undefined {
  const inPath = ANY_FUNCTION_PATH.exec(url)?.[1];
  if (inPath !== undefined) return decodeURIComponent(inPath);
  if (!url.includes('/event-source-mappings')) return undefined;
  const { FunctionName: inBody } = toRecord(tryParseJson(body));
  return typeof inBody === 'string' ? inBody : undefined;
}

/** Formats an error as CloudFormation does: https://smithy.io/2.0/aws/protocols/aws-query-protocol.html */
function toQueryError(message: string): HttpResponse {
  const error = `<Type>Sender</Type><Code>ValidationError</Code><Message>${escapeXml(message)}</Message>`;
  const body = Buffer.from(`<ErrorResponse><Error>${error}</Error></ErrorResponse>`);
  return { status: 400, headers: { 'Content-Type': 'text/xml' }, body };
}

/**
 * Formats an error as Lambda and Step Functions do.
 *
 * @see https://smithy.io/2.0/aws/protocols/aws-restjson1-protocol.html
 */
function toErrorResponse(error: unknown): HttpResponse {
  const { name, message } = error instanceof Error ? error : new Error(String(error));
  const headers = { 'Content-Type': 'application/json', 'X-Amzn-ErrorType': name };
  return { status: 400, headers, body: { __type: name, message, Message: message } };
}
