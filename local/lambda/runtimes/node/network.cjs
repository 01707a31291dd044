/**
 * Loaded before a function's own code: leads its connections as `local/lambda/function-definition.ts` says.
 *
 * Every client of Node.js connects by `Socket.connect`, those inside bundles too; programs that the function starts do not.
 */
const { Socket } = require('node:net');
const tls = require('node:tls');

const { routes, certificate } = JSON.parse(process.env.CUSTOM_RESOURCE_KIT_NETWORK);

/** Linux gives a connection up when its sixth repetition was not answered either, 127 seconds after the first. */
const CONNECT_TIMEOUT_MS = 127_000;

/** Hosts of AWS: https://docs.aws.amazon.com/general/latest/gr/rande.html */
const AWS_HOST = /\.(amazonaws\.com(\.cn)?|api\.aws)$/;

const { connect } = Socket.prototype;
Socket.prototype.connect = function (...given) {
  // Node.js itself passes all arguments as one list.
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
    const [address, portThere] = route.split(':');
    return connect.call(
      this,
      { ...options, host: address, port: Number(portThere) },
      given.flat().find((argument) => typeof argument === 'function'),
    );
  }
  // With credentials of its user's, a function may call AWS itself.
  if (AWS_HOST.test(host) && process.env.AWS_ACCESS_KEY_ID === 'test') {
    const message =
      process.env.AWS_ENDPOINT_URL === undefined
        ? `${host} was called, and nothing plays AWS here: name an emulator by --endpoint URL (AWS_ENDPOINT_URL), or give credentials to call AWS itself`
        : `${host} was called, and not the emulator: this client does not read AWS_ENDPOINT_URL, as version 3 of the AWS SDK does; give it the endpoint`;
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
