/** Replaces the socket layer. Only `Socket.connect` would resolve a host name, so no DNS query leaves either. */
const { Socket } = require('node:net');

const { connect } = Socket.prototype;
Socket.prototype.connect = function (...given) {
  const [first, second] = given.flat();
  const { host, port } = typeof first === 'object' ? first : { port: first, host: second };
  if (host === '127.0.0.1') return connect.apply(this, given);
  this.connecting = true;
  setImmediate(() => this.destroy(new Error(`The sealed network has stopped a call to ${host}:${port}.`)));
  return this;
};

process.env.IS_NETWORK_SEALED = 'true';
