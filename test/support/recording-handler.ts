/** A handler that records its calls, behind the runtime and a real response server. */
import { startResponseServer, type ResponseServer } from './fakes/response-server';
import { aCreate, aDelete, anUpdate, type RequestEvent } from './requests';
import { aRuntime, type TestRuntime } from './runtime';
import type { HandlerDefinition } from '../../lambda/runtime/methods/definition';

/** The log location for `aContext`, which ends every failure reason. */
export const LOG_LOCATION =
  ' (log group /aws/lambda/provider, request c6af9ac6-7b61-11e6-9a41-93e8deadbeef) CloudWatch Log Stream: 2026/11/30/[$LATEST]abcdef';

export interface RecordingHandler {
  /** The calls so far, such as `create`, `update bob` and `delete bob`. */
  readonly calls: readonly string[];
  readonly runtime: TestRuntime;
  handle(event: unknown, context?: unknown): Promise<unknown>;
}

type Handlers = HandlerDefinition['handlers'];

/** Creates a handler that records its calls. Methods that are not overridden do nothing else. */
export function aRecordingHandler(overrides: Partial<Handlers> = {}): RecordingHandler {
  const calls: string[] = [];
  const record = ([name, method]: [string, unknown]): [string, unknown] => {
    if (typeof method !== 'function') return [name, method];
    return [
      name,
      (request: Record<string, unknown>) => {
        calls.push([name, request.physicalResourceId].filter(Boolean).join(' '));
        return Reflect.apply(method, undefined, [request]);
      },
    ];
  };
  const complete = {
    create: () => undefined,
    update: () => undefined,
    delete: () => undefined,
    ...overrides,
  };
  // Skip the pause before a failure, which only matters if the request is delivered twice.
  const runtime = aRuntime(Object.fromEntries(Object.entries(complete).map(record)), {
    sleep: async () => {},
  });
  return { calls, runtime, handle: runtime.handle };
}

export function fails(message: string): () => never {
  return () => {
    throw new Error(message);
  };
}

export interface Requests {
  /** The server that receives the responses. */
  readonly server: ResponseServer;
  create(properties?: object, more?: object): RequestEvent;
  update(old: object, properties: object, more?: object): RequestEvent;
  remove(id: string, properties?: object): RequestEvent;
}

/** Starts a response server for the tests of a file, and returns builders for requests that respond to it. */
export function useRequests(): Requests {
  let server: ResponseServer | undefined;
  const running = (): ResponseServer => {
    if (server === undefined) throw new Error('The response server has not started yet.');
    return server;
  };
  beforeAll(async () => {
    server = await startResponseServer();
  });
  afterAll(async () => server?.close());
  beforeEach(() => server?.clear());
  return {
    get server() {
      return running();
    },
    create: (properties = {}, more = {}) =>
      aCreate({ ResponseURL: running().url, ResourceProperties: properties, ...more }),
    update: (old, properties, more = {}) =>
      anUpdate({
        ResponseURL: running().url,
        OldResourceProperties: old,
        ResourceProperties: properties,
        ...more,
      }),
    remove: (id, properties = {}) =>
      aDelete({ ResponseURL: running().url, PhysicalResourceId: id, ResourceProperties: properties }),
  };
}
