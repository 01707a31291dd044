/** Keeps credentials in AWS Secrets Manager. Each client has its own secret, which is named after its ID. */
import { ResourceExistsException, ResourceNotFoundException, SecretsManager } from '@aws-sdk/client-secrets-manager';
import * as z from 'zod';
import { SECRET_PREFIX } from './contract';
import type { ResourceRequest } from 'cdk-custom-resource-kit/runtime';

const secrets = new SecretsManager();

const Credentials = z.object({ clientId: z.string(), clientSecret: z.string() });
export type Credentials = z.infer<typeof Credentials>;

/** What a call needs of the handler's request. */
export type Context = Required<Pick<ResourceRequest, 'mask' | 'retryWhileDenied' | 'signal'>>;

export function toSecretName(clientId: string): string {
  return SECRET_PREFIX + clientId;
}

export async function readCredentials(SecretId: string, context: Context): Promise<Credentials> {
  const { SecretString = '' } = await call(context, (options) => secrets.getSecretValue({ SecretId }, options));
  return Credentials.parse(JSON.parse(context.mask(SecretString)));
}

/** @throws if the secret is in its recovery window, because an application may still use that client secret */
export async function hasSecret(clientId: string, context: Context): Promise<boolean> {
  const SecretId = toSecretName(clientId);
  const secret = await call(context, (options) => secrets.describeSecret({ SecretId }, options)).catch(
    ignore(ResourceNotFoundException),
  );
  if (secret?.DeletedDate !== undefined) {
    throw new Error(`The secret ${SecretId} is scheduled for deletion. Restore it, or increase \`generation\`.`);
  }
  return secret !== undefined;
}

/**
 * Leaves an existing secret alone: a second delivery of the request has then rotated the client secret, and stored it.
 *
 * @returns whether the secret is new
 */
export async function createSecret(credentials: Credentials, context: Context): Promise<boolean> {
  const input = { Name: toSecretName(credentials.clientId), SecretString: JSON.stringify(credentials) };
  const created = await call(context, (options) => secrets.createSecret(input, options)).catch(
    ignore(ResourceExistsException),
  );
  return created !== undefined;
}

/** Stores a rotated client secret, even if the first delivery of the request has just stored the previous one. */
export async function overwriteSecret(credentials: Credentials, context: Context): Promise<void> {
  if (await createSecret(credentials, context)) return;
  const input = { SecretId: toSecretName(credentials.clientId), SecretString: JSON.stringify(credentials) };
  await call(context, (options) => secrets.putSecretValue(input, options));
}

/** Skips the recovery window, because the credentials of a deleted client are of no use. */
export async function deleteSecret(clientId: string, context: Context): Promise<void> {
  const input = { SecretId: toSecretName(clientId), ForceDeleteWithoutRecovery: true };
  await call(context, (options) => secrets.deleteSecret(input, options)).catch(ignore(ResourceNotFoundException));
}

/** A permission that the same deployment has granted may need a few seconds to take effect. */
async function call<T>(context: Context, send: (options: { abortSignal: AbortSignal }) => Promise<T>): Promise<T> {
  return context.retryWhileDenied(() => send({ abortSignal: context.signal }));
}

function ignore(expected: new (...args: never) => Error): (error: unknown) => undefined {
  return (error) => {
    if (error instanceof expected) return undefined;
    throw error;
  };
}
