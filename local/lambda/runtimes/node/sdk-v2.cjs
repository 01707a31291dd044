/**
 * Loaded before a function's code. Sends a call of version 2 of the AWS SDK to the emulator, if the guard in network.cjs
 * would reject it. That version ignores `AWS_ENDPOINT_URL`.
 *
 * It changes the request instead of the SDK's configuration, so that a bundled copy is covered, too.
 *
 * @see https://docs.aws.amazon.com/sdkref/latest/guide/feature-ss-endpoints.html (support by AWS SDKs)
 */
const http = require('node:http');
const https = require('node:https');
const { isIP } = require('node:net');
const { isRejected, tryParseUrl } = require('./network.cjs');

const USER_AGENT = /^aws-sdk-nodejs\/2\./;

/** https://docs.aws.amazon.com/IAM/latest/UserGuide/reference_sigv-signing-elements.html */
const SIGNING_NAME = /\/([\w-]+)\/aws4_request/;

/**
 * A request has only its service's signing name. For these common services, the variable has another name.
 *
 * @see https://docs.aws.amazon.com/sdkref/latest/guide/ss-endpoints-table.html
 */
const SERVICE_IDS = {
  'cognito-idp': 'COGNITO_IDENTITY_PROVIDER',
  events: 'EVENTBRIDGE',
  logs: 'CLOUDWATCH_LOGS',
  monitoring: 'CLOUDWATCH',
  states: 'SFN',
};

const SENDERS = { 'http:': http.request, 'https:': https.request };

for (const client of [http, https]) {
  const { request } = client;
  client.request = function (...given) {
    const [options, callback] = given;
    const endpoint = needsRedirect(options) ? findEndpoint(options.headers.Authorization) : undefined;
    return endpoint === undefined ? request.apply(this, given) : redirect(options, endpoint, callback);
  };
}

function needsRedirect(options) {
  const isVersion2 = USER_AGENT.test(options?.headers?.['User-Agent']);
  return isVersion2 && Boolean(process.env.AWS_ENDPOINT_URL) && isRejected(options.host, options.port);
}

/** @returns undefined if the variable is no URL, so that the guard rejects the call */
function findEndpoint(authorization) {
  const url = tryParseUrl(findServiceUrl(authorization) || process.env.AWS_ENDPOINT_URL);
  return url !== undefined && url.protocol in SENDERS ? url : undefined;
}

function findServiceUrl(authorization) {
  const [, signingName] = SIGNING_NAME.exec(authorization) ?? [];
  if (signingName === undefined) return undefined;
  // `secretsmanager` has AWS_ENDPOINT_URL_SECRETS_MANAGER.
  const simplify = (name) => name.toUpperCase().replace(/[-_]/g, '');
  const wanted = simplify(`AWS_ENDPOINT_URL_${SERVICE_IDS[signingName] ?? signingName}`);
  const [, url] = Object.entries(process.env).find(([name]) => simplify(name) === wanted) ?? [];
  return url;
}

/** The request keeps its `Host` header, which is signed, and may name a bucket. */
function redirect({ method, headers, path }, endpoint, callback) {
  const prefix = endpoint.pathname.replace(/\/$/, '');
  // Node.js would expect a certificate for the `Host` header.
  const servername = isIP(endpoint.hostname) ? '' : endpoint.hostname;
  const send = SENDERS[endpoint.protocol];
  return send(endpoint, { method, headers, path: `${prefix}${path}`, servername }, callback);
}
