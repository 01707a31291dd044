/**
 * Loaded before a function's code. Routes its connections as `Network` in function-definition.ts describes.
 *
 * Every Node.js client, even a bundled one, connects through `Socket.connect`. Programs that the function starts are
 * not affected.
 */
const { Socket } = require('node:net');
const tls = require('node:tls');

const { routes, certificate } = JSON.parse(process.env.CUSTOM_RESOURCE_KIT_NETWORK);
const { noEmulator, bypassedEmulator } = JSON.parse(process.env.CUSTOM_RESOURCE_KIT_PHRASES);

/** Linux abandons a connection attempt after six retransmissions, which takes 127 seconds. */
const CONNECT_TIMEOUT_MS = 127_000;

/**
 * Matches AWS endpoints.
 *
 * @see https://docs.aws.amazon.com/general/latest/gr/rande.html
 */
const AWS_HOST = /\.(amazonaws\.com(\.cn)?|api\.aws)$/;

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
  // A function may call the real AWS if the user has supplied credentials.
  const hasLocalKey = process.env.AWS_ACCESS_KEY_ID === 'test' || 'CUSTOM_RESOURCE_KIT_ROLE' in process.env;
  if (AWS_HOST.test(host) && hasLocalKey) {
    const message =
      process.env.AWS_ENDPOINT_URL === undefined
        ? `The function called ${host}, but ${noEmulator}. Pass --endpoint URL, or set AWS_ENDPOINT_URL or AWS credentials in the function's environment.`
        : `The function called ${host} ${bypassedEmulator} its client ignores AWS_ENDPOINT_URL. Use version 3 of the AWS SDK, or pass the endpoint to the client.`;
    return fail(this, 0, Object.assign(new Error(message), { stack: `Error: ${message}` }));
  }
  return connect.apply(this, given);
};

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
