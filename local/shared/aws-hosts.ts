/** The hosts that the guards against calls to AWS reject, in a function's process and in a test's. */

/**
 * A function URL is a web service like any other, and not an API of AWS.
 *
 * @see https://docs.aws.amazon.com/lambda/latest/dg/urls-configuration.html
 */
const NO_FUNCTION_URL = String.raw`^(?!.*\.lambda-url\.[a-z0-9-]+\.on\.aws$)`;

/** @see https://docs.aws.amazon.com/general/latest/gr/rande.html */
const AWS_DOMAIN = String.raw`.*\.(amazonaws\.(com|com\.cn|eu)|api\.amazonwebservices\.(com\.cn|eu)|(api|on)\.aws)$`;

/** Matches a name in lower case, in JavaScript and in Python. _aws_guard.py in the Python module has a copy. */
export const AWS_HOST = `${NO_FUNCTION_URL}${AWS_DOMAIN}`;

/** AWS's APIs use ports 80 and 443. Others belong to servers such as a database, which the user has named on purpose. */
export const AWS_APIS = [{ host: AWS_HOST, ports: [80, 443] }];

export function isAwsApi(host: string, port: number): boolean {
  // DNS ignores case and a trailing dot: https://www.rfc-editor.org/rfc/rfc1034#section-3.1
  const name = host.toLowerCase().replace(/\.$/, '');
  return AWS_APIS.some((api) => new RegExp(api.host).test(name) && api.ports.includes(port));
}
