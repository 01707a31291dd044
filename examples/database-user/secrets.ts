/** Secrets are read where they are needed: no template, property or environment holds them. */
import { GetSecretValueCommand, SecretsManagerClient } from '@aws-sdk/client-secrets-manager';
import * as z from 'zod';

/** The form that Amazon RDS gives to the secrets of its databases. */
const Credentials = z.object({ username: z.string(), password: z.string() });

/** @param id ARN or name of the secret */
export async function readSecret(id: string | undefined): Promise<z.infer<typeof Credentials>> {
  const { SecretString = '' } = await new SecretsManagerClient().send(new GetSecretValueCommand({ SecretId: id }));
  return Credentials.parse(JSON.parse(SecretString));
}
