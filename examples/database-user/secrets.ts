/** Reads secrets at run time, so that they never appear in a template, property or environment variable. */
import { GetSecretValueCommand, SecretsManagerClient } from '@aws-sdk/client-secrets-manager';
import * as z from 'zod';

/** The format of a database secret in Amazon RDS. */
const Credentials = z.object({ username: z.string(), password: z.string() });

/** @param id the ARN or name of the secret */
export async function readSecret(id: string | undefined): Promise<z.infer<typeof Credentials>> {
  const { SecretString = '' } = await new SecretsManagerClient().send(new GetSecretValueCommand({ SecretId: id }));
  return Credentials.parse(JSON.parse(SecretString));
}
