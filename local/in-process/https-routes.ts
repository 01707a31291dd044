/**
 * Delivers the responses that a handler sends with `node:https`.
 *
 * A real `ResponseURL` uses HTTPS, so most handlers ignore its protocol and port. The URL of an in-process handler is
 * plain HTTP on the loopback interface, which every other client can reach without trusting a certificate. Only requests
 * for such a URL are rerouted, and only to its own port.
 */
import type { RequestOptions } from 'node:http';
import { urlToHttpOptions } from 'node:url';
import { toRecord } from '../shared/json';

/** The local port for each `ResponseURL`, by its host and path without the query. */
type Routes = Map<string, number>;

/** A hook holds its routes under this key, because it outlives the modules of a test file. */
const ROUTES = Symbol.for('cdk-custom-resource-kit.https-routes');

/** The route is never removed, because an abandoned handler may still respond later. */
export function routeHttps(responseUrl: string): void {
  const { hostname, pathname, port } = new URL(responseUrl);
  // Not imported, because tests mock these modules.
  const https = process.getBuiltinModule('https');
  const hooked = [hook(https, 'request', rerouteRequest), hook(https.Agent.prototype, 'addRequest', rerouteConnection)];
  for (const routes of hooked) routes.set(`${hostname}${pathname}`, Number(port));
}

/** Sends a request to the local port. Returns undefined if the request has no route. */
type Reroute = (routes: Routes, args: readonly unknown[]) => object | undefined;

/** Uses a proxy, so that a method that the test has mocked is still recognized as a mock. */
function hook(owner: object, name: string, reroute: Reroute): Routes {
  const original = Reflect.get(owner, name);
  const installed: Routes | undefined = original[ROUTES];
  if (installed !== undefined) return installed;

  const routes: Routes = new Map();
  const hooked = new Proxy(original, {
    get: (target, key) => (key === ROUTES ? routes : Reflect.get(target, key)),
    apply: (target, self, args) => reroute(routes, args) ?? Reflect.apply(target, self, args),
  });

  Reflect.set(owner, name, hooked);
  // Updates `import { request } from 'node:https'`.
  process.getBuiltinModule('module').syncBuiltinESMExports();
  return routes;
}

/** https://nodejs.org/api/https.html#httpsrequesturl-options-callback */
const rerouteRequest: Reroute = (routes, args) => {
  const options: RequestOptions = Object.assign({}, ...args.map(toOptions));
  const local = findRoute(routes, options, options.path);
  if (local === undefined) return undefined;

  const http = process.getBuiltinModule('http');
  // The handler's own agent, or the global one, could send the response to a proxy.
  const request = http.request({ ...options, ...local, protocol: 'http:', agent: new http.Agent() });
  const onResponse = args.at(-1);
  return typeof onResponse === 'function'
    ? request.once('response', (reply) => onResponse.call(request, reply))
    : request;
};

/** For `const { request } = require('node:https')`, which keeps the function from before the hook. */
const rerouteConnection: Reroute = (routes, args) => {
  const request = toRecord(args[0]);
  const local = findRoute(routes, toRecord(args[1]), request.path);
  if (local === undefined) return undefined;
  const agent = new (process.getBuiltinModule('http').Agent)();
  Reflect.set(request, 'agent', agent);
  Reflect.get(agent, 'addRequest').call(agent, request, local);
  return request;
};

function toOptions(argument: unknown): object {
  if (typeof argument === 'string') return URL.canParse(argument) ? urlToHttpOptions(new URL(argument)) : {};
  // A `URL` has no `path`. The result of `url.parse` has one, and is used as options.
  const { href, path } = toRecord(argument);
  return typeof href === 'string' && path === undefined ? toOptions(href) : toRecord(argument);
}

function findRoute(routes: Routes, { hostname, host }: Partial<Record<'hostname' | 'host', unknown>>, path: unknown) {
  // On AWS, the `host` of the URL has no port, so handlers also pass it as the host name.
  const address = String(hostname ?? host).replace(/:\d+$/, '');
  const port = routes.get(`${address}${String(path).split('?')[0]}`);
  return port === undefined ? undefined : { host: address, hostname: address, port };
}
