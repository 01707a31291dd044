/** Reads the database's credentials from Secrets Manager, with the SDK of the Lambda runtime. */
import { createRequire } from 'node:module';
import { keepTrying } from './keep-trying';
import { mayBeAllowedLater, PROPAGATION_MS } from '../shared/denied';
import { isNonEmptyString, parseJson, toRecord } from '../shared/values';

export interface Credentials {
  readonly username: string;
  readonly password: string;
  readonly dbname?: string;
}

export async function readCredentials(secretId: string, deadline: number): Promise<Credentials> {
  const json = await fetchSecret(secretId, deadline).catch((cause: unknown) => {
    const problem = isUnreachable(cause)
      ? 'Secrets Manager did not respond. The job needs a NAT gateway, or an endpoint for that service.'
      : String(cause);
    throw new Error(`Cannot read the database's secret ${secretId}: ${problem}`);
  });

  const { username, password, dbname } = toRecord(parseJson(json));
  if (isNonEmptyString(username) && isNonEmptyString(password)) {
    return { username, password, dbname: isNonEmptyString(dbname) ? dbname : undefined };
  }
  throw new Error(`The database's secret ${secretId} must be JSON with "username" and "password". Add them to it.`);
}

/** The job's permission, or the endpoint of its VPC, may be only seconds old. */
async function fetchSecret(SecretId: string, deadline: number): Promise<string> {
  const sdk: typeof import('@aws-sdk/client-secrets-manager') = createRequire(__filename)(
    '@aws-sdk/client-secrets-manager',
  );
  const client = new sdk.SecretsManagerClient();

  const { SecretString = '' } = await keepTrying(
    async (abortSignal) => client.send(new sdk.GetSecretValueCommand({ SecretId }), { abortSignal }),
    { longestMs: PROPAGATION_MS, deadline, shouldRetry: (error) => mayBeAllowedLater(error) || isUnreachable(error) },
  );
  return SecretString;
}

function isUnreachable(error: unknown): boolean {
  const { name, code } = toRecord(error);
  return name === 'AbortError' || name === 'TimeoutError' || /^E(?:AI_)?[A-Z]+$/.test(String(code));
}
