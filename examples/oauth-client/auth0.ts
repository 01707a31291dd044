/** Manages clients with Auth0's Management API: https://auth0.com/docs/api/management/v2/clients/post-clients */
import type { Options } from 'ky';
import * as z from 'zod';
import { http, ONLY_IF_THROTTLED } from './http';
import { readCredentials, type Context, type Credentials } from './secrets';

const { AUTH0_URL = '', AUTH0_SECRET = '' } = process.env;
const PAGE_SIZE = 100;

const Token = z.object({ access_token: z.string() });
const NewCredentials = z.object({ client_id: z.string(), client_secret: z.string() });
/** Metadata holds only strings. Other owners' clients may have any metadata, or none. */
const Mark = z.object({ owner: z.string().optional(), generation: z.coerce.number().catch(1) });
const Client = z.object({ client_id: z.string(), client_metadata: Mark.catch({ generation: 1 }) });

/** The resource that a client belongs to, and which of that resource's clients it is. */
export type Mark = z.infer<typeof Mark>;

export interface ClientSettings {
  readonly name: string;
  readonly callbacks: readonly string[];
  readonly generation: number;
}

export class Auth0 {
  /** Reads the credentials at run time, so that they appear in neither the template nor the function's environment. */
  static async connect(context: Context): Promise<Auth0> {
    const { clientId, clientSecret } = await readCredentials(AUTH0_SECRET, context);
    const response = await http.post(`${AUTH0_URL}/oauth/token`, {
      signal: context.signal,
      json: {
        grant_type: 'client_credentials',
        client_id: clientId,
        client_secret: clientSecret,
        audience: `${AUTH0_URL}/api/v2/`,
      },
    });
    if (!response.ok) {
      throw new Error(
        `Auth0 rejected the token request with status ${response.status}. Check that the secret ${AUTH0_SECRET} ` +
          'contains the credentials of an application that may manage clients.',
      );
    }
    return new Auth0(context.mask(Token.parse(await response.json()).access_token), context);
  }

  private constructor(
    private readonly token: string,
    private readonly context: Context,
  ) {}

  /** @param owner the ownership mark, which is stored in the client's metadata */
  async createClient({ name, callbacks, generation }: ClientSettings, owner: string): Promise<Credentials> {
    const mark = { owner, generation: String(generation) };
    // Otherwise ID tokens are signed with HS256, which libraries that use the tenant's public keys reject.
    const json = { name, callbacks, client_metadata: mark, jwt_configuration: { alg: 'RS256' } };
    return this.parseCredentials(await this.send('POST', 'clients', { json, retry: ONLY_IF_THROTTLED }));
  }

  /** Generates a new client secret. The previous one stops working. */
  async rotateSecret(id: string): Promise<Credentials> {
    return this.parseCredentials(await this.send('POST', `clients/${id}/rotate-secret`, { retry: ONLY_IF_THROTTLED }));
  }

  /** @returns the ID of the first client whose mark matches, if there is one */
  async findClient(matches: (mark: Mark) => boolean): Promise<string | undefined> {
    for (let page = 0; ; page += 1) {
      const searchParams = { fields: 'client_id,client_metadata', per_page: PAGE_SIZE, page };
      const clients = z.array(Client).parse(await this.send('GET', 'clients', { searchParams }));
      const found = clients.find((client) => matches(client.client_metadata));
      if (found !== undefined || clients.length < PAGE_SIZE) return found?.client_id;
    }
  }

  /** @returns undefined if the client does not exist */
  async readMark(id: string): Promise<Mark | undefined> {
    return Client.optional().parse(await this.send('GET', `clients/${id}`))?.client_metadata;
  }

  async updateClient(id: string, { name, callbacks }: ClientSettings): Promise<void> {
    const client = await this.send('PATCH', `clients/${id}`, { json: { name, callbacks } });
    if (client === undefined) {
      throw new Error(`The client ${id} no longer exists. Increase \`generation\` to get a new one.`);
    }
  }

  /** Deletes the client. A client that does not exist counts as deleted. */
  async deleteClient(id: string): Promise<void> {
    await this.send('DELETE', `clients/${id}`);
  }

  private parseCredentials(body: unknown): Credentials {
    const client = NewCredentials.parse(body);
    return { clientId: client.client_id, clientSecret: this.context.mask(client.client_secret) };
  }

  /** @returns the response body, or undefined if there is none or the client does not exist */
  private async send(method: string, path: string, options: Options = {}): Promise<unknown> {
    const response = await http(`${AUTH0_URL}/api/v2/${path}`, {
      ...options,
      method,
      signal: this.context.signal,
      headers: { authorization: `Bearer ${this.token}` },
    });
    if (response.status === 404 || response.status === 204) return undefined;
    if (!response.ok) {
      throw new Error(`Auth0 rejected ${method} ${path} with status ${response.status}: ${await response.text()}`);
    }
    return response.json();
  }
}
