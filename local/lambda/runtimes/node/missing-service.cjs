/**
 * Loaded before a function's code. Warns if the emulator lacks a service that the function calls.
 *
 * ministack reports that in a form that the AWS SDK reads as "UnknownError", so only the response itself shows it.
 *
 * @see https://nodejs.org/api/diagnostics_channel.html#http
 */
const { subscribe } = require('node:diagnostics_channel');

const { unsupportedService, missingService } = JSON.parse(process.env.CUSTOM_RESOURCE_KIT_PHRASES);

subscribe('http.client.response.finish', ({ request, response }) => {
  if (response.statusCode !== 400) return;
  // The AWS SDK names the service's ID here, such as `api/service-catalog#3.900.0`.
  const [, service] = /\bapi\/([\w-]+)/.exec(request.getHeader('user-agent') ?? '') ?? [];
  if (service === undefined) return;
  // A listener for `data` would take the body away from the SDK.
  const { push } = response;
  response.push = function (chunk, ...others) {
    if (chunk?.includes(unsupportedService)) warn(service);
    return push.call(this, chunk, ...others);
  };
});

/** @see https://docs.aws.amazon.com/sdkref/latest/guide/ss-endpoints-table.html */
function warn(service) {
  const variable = `AWS_ENDPOINT_URL_${service.toUpperCase().replaceAll('-', '_')}`;
  console.warn(missingService.replace('{service}', service).replace('{variable}', variable));
}
