/** Clients of Auth0's Management API: https://auth0.com/docs/api/management/v2/clients/post-clients */
import { GetSecretValueCommand, SecretsManagerClient } from '@aws-sdk/client-secrets-manager';
import * as z from 'zod';

const { AUTH0_URL = '', AUTH0_SECRET = '' } = process.env;
const JSON_BODY = { 'content-type': 'application/json' };

/** What the secret holds: of an application that may manage clients. */
const Credentials = z.object({ clientId: z.string(), clientSecret: z.string() });
const Token = z.object({ access_token: z.string() });
const Client = z.object({ client_id: z.string(), client_secret: z.string() });

export type Client = z.infer<typeof Client>;

export interface ClientSettings {
  readonly name: string;
  readonly callbacks: readonly string[];
}

export async function createClient(settings: ClientSettings, signal: AbortSignal): Promise<Client> {
  return Client.parse(await manage('POST', 'clients', signal, settings));
}

export async function changeClient(id: string, settings: ClientSettings, signal: AbortSignal): Promise<Client> {
  return Client.parse(await manage('PATCH', `clients/${id}`, signal, settings));
}

/** A client that is not there counts as deleted. */
export async function deleteClient(id: string, signal: AbortSignal): Promise<void> {
  await manage('DELETE', `clients/${id}`, signal);
}

/** @returns undefined for what is not there */
async function manage(method: string, path: string, signal: AbortSignal, body?: object): Promise<unknown> {
  const response = await fetch(`${AUTH0_URL}/api/v2/${path}`, {
    method,
    signal,
    body: JSON.stringify(body),
    headers: { ...JSON_BODY, authorization: `Bearer ${await accessToken(signal)}` },
  });
  if (response.status === 404 || response.status === 204) return undefined;
  if (!response.ok) throw new Error(`Auth0: ${method} ${path}: ${response.status} ${await response.text()}`);
  return response.json();
}

/**
 * The credentials are read when they are needed: neither the template nor the function's environment holds
 * them.
 */
async function accessToken(signal: AbortSignal): Promise<string> {
  const { SecretString = '' } = await new SecretsManagerClient().send(
    new GetSecretValueCommand({ SecretId: AUTH0_SECRET }),
    { abortSignal: signal },
  );
  const { clientId, clientSecret } = Credentials.parse(JSON.parse(SecretString));
  const asked = {
    grant_type: 'client_credentials',
    client_id: clientId,
    client_secret: clientSecret,
    audience: `${AUTH0_URL}/api/v2/`,
  };
  const response = await fetch(`${AUTH0_URL}/oauth/token`, {
    method: 'POST',
    signal,
    body: JSON.stringify(asked),
    headers: JSON_BODY,
  });
  if (!response.ok) {
    throw new Error(
      `Auth0 gives no token: ${response.status}; does the secret ${AUTH0_SECRET} hold the credentials of an ` +
        'application that may manage clients?',
    );
  }
  return Token.parse(await response.json()).access_token;
}
