/** A handler whose calls can be read, behind the runtime and a real response server. */
import { aCreate, aDelete, anUpdate, type RequestEvent } from './requests';
import { aRuntime, type TestRuntime } from './runtime';
import type { HandlerDefinition } from '../../lambda/runtime/work/kind';
import { startResponseServer, type ResponseServer } from '../fakes/response-server';

/** Where requests of `aContext` are logged, as every reason ends. */
export const PLACE =
  ' (log group /aws/lambda/provider, log stream 2026/11/30/[$LATEST]abcdef, request c6af9ac6-7b61-11e6-9a41-93e8deadbeef)';

export interface Noting {
  /** `create`, `update bob`, `delete bob`. */
  readonly calls: readonly string[];
  readonly runtime: TestRuntime;
  handle(event: unknown, context?: unknown): Promise<unknown>;
}

type Handlers = HandlerDefinition['handlers'];

/** Methods that note their calls and do nothing else, with some replaced. */
export function noting(overrides: Partial<Handlers> = {}): Noting {
  const calls: string[] = [];
  const noted = ([name, method]: [string, unknown]): [string, unknown] => {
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
  // Nobody waits here: a refused Create would wait for another delivery of the same request.
  const runtime = aRuntime(Object.fromEntries(Object.entries(complete).map(noted)), {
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
  /** Where the answers arrive. */
  readonly server: ResponseServer;
  create(properties?: object, more?: object): RequestEvent;
  update(old: object, properties: object, more?: object): RequestEvent;
  remove(id: string, properties?: object): RequestEvent;
}

/** Starts a response server for the tests of a file. @returns builders of requests that are answered there */
export function useRequests(): Requests {
  let server: ResponseServer | undefined;
  const running = (): ResponseServer => {
    if (server === undefined) throw new Error('the response server has not started');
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
