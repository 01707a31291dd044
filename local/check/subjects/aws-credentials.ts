/** Finds out whether a handler in this process would call a real AWS account. It never reads a credential. */
import { existsSync } from 'node:fs';
import { homedir } from 'node:os';
import { join } from 'node:path';

/** https://docs.aws.amazon.com/sdkref/latest/guide/standardized-credentials.html */
const CREDENTIAL_VARIABLES = [
  'AWS_PROFILE',
  'AWS_ACCESS_KEY_ID',
  'AWS_WEB_IDENTITY_TOKEN_FILE',
  'AWS_CONTAINER_CREDENTIALS_RELATIVE_URI',
  'AWS_CONTAINER_CREDENTIALS_FULL_URI',
];

/** @returns the warning, or undefined if there are no credentials, or if an endpoint is set */
export function describeAwsRisk(environment: NodeJS.ProcessEnv): string | undefined {
  // https://docs.aws.amazon.com/sdkref/latest/guide/feature-ss-endpoints.html
  const hasEndpoint = Object.entries(environment).some(([name, url]) => name.startsWith('AWS_ENDPOINT_URL') && url);
  if (hasEndpoint && environment.AWS_IGNORE_CONFIGURED_ENDPOINT_URLS !== 'true') return undefined;

  const folder = join(environment.HOME || homedir(), '.aws');
  // The config file is enough for a profile with single sign-on.
  const files = [
    environment.AWS_SHARED_CREDENTIALS_FILE || join(folder, 'credentials'),
    environment.AWS_CONFIG_FILE || join(folder, 'config'),
  ];
  const source = CREDENTIAL_VARIABLES.find((name) => environment[name]) ?? files.find((file) => existsSync(file));
  if (source === undefined) return undefined;

  return (
    `This shell has AWS credentials (${source}) and no endpoint. If the handler calls AWS, the check creates and ` +
    'deletes real things in that account. Set AWS_ENDPOINT_URL to an emulator, or pass allowAwsCredentials: true.'
  );
}
