/**
 * Loaded before a function's code. Warns if the emulator lacks a service or an action that the function calls.
 *
 * The AWS SDK reads ministack's response for a service as "UnknownError", so only the response itself shows that. Its
 * error for an action reads as if the action were misspelled.
 *
 * @see https://nodejs.org/api/diagnostics_channel.html#http
 */
const { subscribe } = require('node:diagnostics_channel');

const { emulatorGaps } = JSON.parse(process.env.CUSTOM_RESOURCE_KIT_PHRASES);

subscribe('http.client.response.finish', ({ request, response }) => {
  if (![400, 404].includes(response.statusCode)) return;
  // The AWS SDK names the service's ID here, such as `api/service-catalog#3.900.0`.
  const [, service] = /\bapi\/([\w-]+)/.exec(request.getHeader('user-agent') ?? '') ?? [];
  if (service === undefined) return;
  // A listener for `data` would take the body away from the SDK.
  const { push } = response;
  response.push = function (chunk, ...others) {
    const gap = emulatorGaps.find(({ pattern }) => new RegExp(pattern).test(String(chunk)));
    if (gap !== undefined) warn(gap.message, service);
    return push.call(this, chunk, ...others);
  };
});

/** @see https://docs.aws.amazon.com/sdkref/latest/guide/ss-endpoints-table.html */
function warn(message, service) {
  const variable = `AWS_ENDPOINT_URL_${service.toUpperCase().replaceAll('-', '_')}`;
  console.warn(message.replace('{service}', service).replace('{variable}', variable));
}
