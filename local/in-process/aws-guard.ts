/**
 * Keeps a handler in the test's process from calling AWS with the shell's credentials.
 *
 * | a handler's call         | is rejected by             | which covers                                     |
 * |--------------------------|----------------------------|--------------------------------------------------|
 * | opens a connection       | its address                | every client, including `fetch` and HTTP/2       |
 * | writes an HTTP/1 request | the request's `Host` field | a proxy, and a connection that was opened before |
 *
 * A mocked request passes. Older versions of nock and msw use no real socket, and newer ones never look its host up.
 */
import { AsyncLocalStorage } from 'node:async_hooks';
import type { LookupFunction, Socket } from 'node:net';
import { setImmediate } from 'node:timers';
import { hasAsyncContexts } from './call-scope';
import { isAwsApi } from '../shared/aws-hosts';
import { isRecord } from '../shared/json';

interface Guard {
  forbids(host: string, port: number): boolean;
  /** Reports an attempt of the current call, and returns the error for its client. */
  reject(host: string): Error;
}

type Method = (...args: readonly unknown[]) => unknown;

/** The hooks outlive the modules of a test file, so all test files and copies of this package share their state. */
const SHARED = Symbol.for('cdk-custom-resource-kit.aws-guard');

interface Shared {
  readonly guards: AsyncLocalStorage<Guard>;
  readonly hooks: WeakSet<object>;
}

/** https://www.rfc-editor.org/rfc/rfc9112#section-3.2 */
const HOST_FIELD = /^[A-Z]+ \S+ HTTP\/1\.1\r\n(?:.+\r\n)*?host: *([^\s:]+)(?::(\d+))?\r\n/i;
const HTTPS_PORT = 443;

/**
 * Runs `call` with the guard. That is never removed, because an abandoned handler may still connect later.
 *
 * @param onRejected gets each error, because the handler or its client may hide it
 */
export function rejectAwsCalls<T>(call: () => T, onRejected: (error: Error) => void): T {
  if (!hasAsyncContexts()) return call();

  const reject = (host: string): Error => {
    // It has no `code`, so the AWS SDK does not retry.
    const error = new Error(
      `The handler tried to call AWS at ${host}. Mock its client, or set AWS_ENDPOINT_URL to an emulator. To use a ` +
        "real account with your shell's credentials, pass allowAwsCredentials: true.",
    );
    onRejected(error);
    return error;
  };
  return installHooks().run({ forbids: isAwsApi, reject }, call);
}

function installHooks(): Shared['guards'] {
  // Not imported, because tests mock this module.
  const net = process.getBuiltinModule('net');
  const shared: Shared = Reflect.get(net, SHARED) ?? { guards: new AsyncLocalStorage(), hooks: new WeakSet() };
  Reflect.set(net, SHARED, shared);

  const { prototype } = net.Socket;
  for (const [name, intercept] of Object.entries({ connect: guardConnection, write: guardRequest })) {
    const original = Reflect.get(prototype, name);
    if (shared.hooks.has(original)) continue;

    const hook = new Proxy(original, {
      apply: (method, socket, args) => {
        const guard = shared.guards.getStore();
        const proceed: Method = (...given) => Reflect.apply(method, socket, given);
        return guard === undefined || isMocked(socket) ? proceed(...args) : intercept(guard, proceed, args, socket);
      },
    });
    shared.hooks.add(hook);
    Reflect.set(prototype, name, hook);
  }

  return shared.guards;
}

/**
 * nock and msw take over a socket in this way. For a request without a mock, they open another one.
 *
 * @see https://github.com/mswjs/interceptors/tree/main/src/interceptors/net
 */
const isMocked = (socket: Socket): boolean => Object.hasOwn(socket, '_writeGeneric');

function guardConnection(guard: Guard, connect: Method, args: readonly unknown[]): unknown {
  // Node.js itself passes all arguments as one array.
  const [first, ...others] = args.flat();
  const options = isRecord(first) ? first : { port: first, host: others[0] };
  const host = typeof options.host === 'string' ? options.host : 'localhost';
  if (!guard.forbids(host, Number(options.port))) return connect(...args);

  // The rule has only names, which need a lookup. Every client handles its failure.
  const lookup: LookupFunction = (_name, _options, done) => {
    const error = guard.reject(host);
    setImmediate(() => done(error, []));
  };
  return connect({ ...options, host, lookup }, ...others.filter((argument) => typeof argument === 'function'));
}

function guardRequest(guard: Guard, write: Method, args: readonly unknown[], socket: Socket): unknown {
  const [data] = args;
  const [, host, port = HTTPS_PORT] = (typeof data === 'string' && HOST_FIELD.exec(data)) || [];
  if (host === undefined || !guard.forbids(host, Number(port))) return write(...args);

  socket.destroy(guard.reject(host));
  return false;
}
