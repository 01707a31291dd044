/**
 * Keeps a handler in the test's process from calling AWS with the shell's credentials.
 *
 * | a handler's call         | is rejected by             | which covers                                     |
 * |--------------------------|----------------------------|--------------------------------------------------|
 * | opens a connection       | its address                | every client, including `fetch` and HTTP/2       |
 * | writes an HTTP/1 request | the request's `Host` field | a proxy, and a connection that was opened before |
 *
 * Both hooks are on the socket, so a library that mocks requests, such as nock, never reaches them.
 */
import { AsyncLocalStorage } from 'node:async_hooks';
import type { LookupFunction, Socket } from 'node:net';
import { setImmediate } from 'node:timers';
import { hasAsyncContexts } from './call-scope';
import { isAwsApi } from '../shared/aws-hosts';
import { isRecord } from '../shared/json';

/** Returns the error for an address that the current call must not reach. */
type Guard = (host: string, port: number) => Error | undefined;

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

  const guard: Guard = (host, port) => {
    if (!isAwsApi(host, port)) return undefined;
    // It has no `code`, so the AWS SDK does not retry.
    const error = new Error(
      `The handler tried to call AWS at ${host}. Mock its client, or set AWS_ENDPOINT_URL to an emulator. To use a ` +
        "real account with your shell's credentials, pass allowAwsCredentials: true.",
    );
    onRejected(error);
    return error;
  };
  return installHooks().run(guard, call);
}

function installHooks(): Shared['guards'] {
  // Not imported, because tests mock this module.
  const net = process.getBuiltinModule('net');
  const shared: Shared = Reflect.get(net, SHARED) ?? { guards: new AsyncLocalStorage(), hooks: new WeakSet() };
  Reflect.set(net, SHARED, shared);

  const { prototype } = net.Socket;
  for (const [name, intercept] of Object.entries({ connect: rejectConnection, write: rejectRequest })) {
    const original = Reflect.get(prototype, name);
    if (shared.hooks.has(original)) continue;

    const hook = new Proxy(original, {
      apply: (method, socket, args) => {
        const guard = shared.guards.getStore();
        return (guard && intercept(guard, socket, args)) ?? Reflect.apply(method, socket, args);
      },
    });
    shared.hooks.add(hook);
    Reflect.set(prototype, name, hook);
  }

  return shared.guards;
}

/** @returns the result of `connect`, or undefined if the connection is allowed */
function rejectConnection(guard: Guard, socket: Socket, args: readonly unknown[]): Socket | undefined {
  // Node.js itself passes all arguments as one array.
  const [first, second] = args.flat();
  const { host, port } = isRecord(first) ? first : { port: first, host: second };
  const error = guard(typeof host === 'string' ? host : 'localhost', Number(port));
  if (error === undefined) return undefined;

  // A failed lookup is an error that every client handles. Node.js would skip it for an IP address.
  const lookup: LookupFunction = (_name, _options, done) => setImmediate(() => done(error, []));
  return socket.connect({ host: 'localhost', port: 0, lookup });
}

/** @returns the result of `write`, or undefined if the data is allowed */
function rejectRequest(guard: Guard, socket: Socket, [data]: readonly unknown[]): false | undefined {
  const [, host, port = HTTPS_PORT] = (typeof data === 'string' && HOST_FIELD.exec(data)) || [];
  const error = host === undefined ? undefined : guard(host, Number(port));
  if (error === undefined) return undefined;

  socket.destroy(error);
  return false;
}
