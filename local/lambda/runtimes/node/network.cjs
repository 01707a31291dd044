/**
 * Loaded before a function's code. Routes its connections as `Network` in function-definition.ts describes, and rejects
 * those that would reach AWS by accident. network.py has the same rules.
 *
 * Every Node.js client, even a bundled one, connects through `Socket.connect`. Programs that the function starts are
 * not affected.
 */
const { Socket } = require('node:net');
const tls = require('node:tls');

const { routes, certificate, awsApis } = JSON.parse(process.env.CUSTOM_RESOURCE_KIT_NETWORK);
const { noEmulator, bypassedEmulator } = JSON.parse(process.env.CUSTOM_RESOURCE_KIT_PHRASES);

/** Linux abandons a connection attempt after six retransmissions, which takes 127 seconds. */
const CONNECT_TIMEOUT_MS = 127_000;

const { connect } = Socket.prototype;
Socket.prototype.connect = function (...given) {
  // Node.js itself passes all arguments as one array.
  const [first, second] = given.flat();
  const options =
    typeof first === 'object' ? first : { port: first, host: typeof second === 'string' ? second : undefined };
  const { host = 'localhost', port } = options;
  const route = routes[`${host}:${port}`];
  if (route === 'nowhere') {
    return fail(
      this,
      CONNECT_TIMEOUT_MS,
      Object.assign(new Error(`connect ETIMEDOUT ${host}:${port}`), {
        code: 'ETIMEDOUT',
        syscall: 'connect',
        address: host,
        port,
      }),
    );
  }
  if (route !== undefined) {
    const [address, localPort] = route.split(':');
    return connect.call(
      this,
      { ...options, host: address, port: Number(localPort) },
      given.flat().find((argument) => typeof argument === 'function'),
    );
  }
  if (isRejected(host, port)) {
    const message = describeRejection(host);
    return fail(this, 0, Object.assign(new Error(message), { stack: `Error: ${message}` }));
  }
  return connect.apply(this, given);
};

/**
 * The guard against calls to AWS. local/shared/aws-hosts.ts has the hosts and ports. The first row that fits applies:
 *
 * | case                                                         | the connection is |
 * |--------------------------------------------------------------|-------------------|
 * | the host has a route, is not AWS's, or is a function URL's   | allowed           |
 * | the function has the key `test`, or an emulator's role       | rejected          |
 * | it has no `AWS_ENDPOINT_URL`, or the port is not 80 or 443   | allowed           |
 * | an `AWS_ENDPOINT_URL…` variable names the host or its domain | allowed           |
 * | any other                                                    | rejected          |
 */
function isRejected(host, port) {
  const name = normalizeHost(host);
  const api = awsApis.find((candidate) => new RegExp(candidate.host).test(name));
  if (`${host}:${port}` in routes || api === undefined) return false;
  if (hasLocalKey()) return true;
  // The AWS SDKs ignore an empty variable, too.
  if (!process.env.AWS_ENDPOINT_URL || !api.ports.includes(Number(port))) return false;
  return !listEndpointHosts().some((allowed) => name === allowed || name.endsWith(`.${allowed}`));
}

function hasLocalKey() {
  return process.env.AWS_ACCESS_KEY_ID === 'test' || 'CUSTOM_RESOURCE_KIT_ROLE' in process.env;
}

function listEndpointHosts() {
  const variables = Object.keys(process.env).filter((name) => name.startsWith('AWS_ENDPOINT_URL'));
  const hosts = variables.map((name) => tryParseUrl(process.env[name])?.hostname);
  return hosts.filter(Boolean).map(normalizeHost);
}

/** DNS ignores case and a trailing dot: https://www.rfc-editor.org/rfc/rfc1034#section-3.1 */
function normalizeHost(host) {
  return String(host).toLowerCase().replace(/\.$/, '');
}

function tryParseUrl(value) {
  try {
    return new URL(value);
  } catch {
    return undefined;
  }
}

function describeRejection(host) {
  if (!process.env.AWS_ENDPOINT_URL) {
    return `The function called ${host}, but ${noEmulator}. Pass --endpoint URL, or set AWS_ENDPOINT_URL or AWS credentials in the function's environment.`;
  }
  const message = `The function called ${host} ${bypassedEmulator} its client ignores AWS_ENDPOINT_URL. Use the latest version 3 of the AWS SDK, or pass the endpoint to the client.`;
  if (hasLocalKey()) return message;
  return `${message} To allow this host, name it in any AWS_ENDPOINT_URL_ variable: --env AWS_ENDPOINT_URL_1=https://${host}`;
}

function fail(socket, afterMs, error) {
  socket.connecting = true;
  const timer = setTimeout(() => socket.destroy(error), afterMs);
  socket.once('close', () => clearTimeout(timer));
  return socket;
}

if (certificate !== undefined) {
  const { createSecureContext } = tls;
  tls.createSecureContext = (options = {}) =>
    createSecureContext(`${options.host}:${options.port}` in routes ? { ...options, ca: certificate } : options);
}

module.exports = { isRejected, tryParseUrl };
