// Every function loads this first. It turns HTTPS requests into HTTP requests to the fake S3, because some peers ignore
// the port and protocol of the response URL.
const http = require('node:http');
const https = require('node:https');
const { syncBuiltinESMExports } = require('node:module');
const { urlToHttpOptions } = require('node:url');

function request(...args) {
  const callback = typeof args.at(-1) === 'function' ? args.pop() : undefined;
  const [target, options] = args;
  const requested =
    typeof target === 'string' || target instanceof URL ? { ...urlToHttpOptions(new URL(target)), ...options } : target;
  const { agent: _, port: __, host: ___, ...rest } = requested;
  return http.request(
    { ...rest, agent: false, protocol: 'http:', hostname: '127.0.0.1', port: Number(process.env.STORE_PORT) },
    callback,
  );
}

https.request = request;
syncBuiltinESMExports();
