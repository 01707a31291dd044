/**
 * A fake of Auth0's API for clients, and of AWS Secrets Manager at the same address. It shows a client secret only when
 * it generates one, as Auth0 does without the scope `read:client_keys`.
 */
import { randomUUID } from 'node:crypto';
import { HttpService, type ServiceResponse, type ServiceRequest } from './http-service';
import { SecretStore } from './secret-store';

export const MANAGEMENT_CREDENTIALS = { clientId: 'management', clientSecret: randomUUID() };
const TOKEN = randomUUID();

export type Client = Readonly<Record<string, unknown>>;

/** Takes the place of one call. `proceed` carries the call out. */
export type Fault = (proceed: () => ServiceResponse) => ServiceResponse;

export class Auth0 extends HttpService {
  /** By `client_id`. */
  readonly clients = new Map<string, Client>();
  readonly secrets = new SecretStore();
  /** By call, such as `POST /api/v2/clients` or `CreateSecret`. Each strikes once. */
  readonly faults = new Map<string, Fault>();

  constructor(onResponse?: (line: string) => void) {
    super(onResponse);
    this.secrets.values.set('auth0/management', JSON.stringify(MANAGEMENT_CREDENTIALS));
  }

  /** Whether the secret with this name holds the current credentials of a client. */
  canLogIn(secretName: unknown): boolean {
    const { clientId, clientSecret } = JSON.parse(this.secrets.values.get(String(secretName)) ?? '{}');
    return this.clients.has(clientId) && this.clients.get(clientId)?.client_secret === clientSecret;
  }

  protected respond(request: ServiceRequest): ServiceResponse {
    const action = String(request.headers['x-amz-target']).split('secretsmanager.')[1];
    const proceed = () => (action === undefined ? this.route(request) : this.secrets.respond(action, request.body));
    const call = action ?? `${request.method} ${request.url.pathname}`;
    const fault = this.faults.get(call);
    this.faults.delete(call);
    return fault === undefined ? proceed() : fault(proceed);
  }

  private route(request: ServiceRequest): ServiceResponse {
    const { url, body, headers } = request;
    if (url.pathname === '/oauth/token') {
      return body.client_secret === MANAGEMENT_CREDENTIALS.clientSecret
        ? { status: 200, body: { access_token: TOKEN } }
        : { status: 401 };
    }
    if (headers.authorization !== `Bearer ${TOKEN}`) return { status: 401 };
    if (request.method === 'GET' && url.pathname === '/api/v2/clients') return this.list(url.searchParams);
    return this.manage(request, url.pathname.split('/')[4]);
  }

  private list(query: URLSearchParams): ServiceResponse {
    const [page, size] = [Number(query.get('page')), Number(query.get('per_page') ?? 50)];
    const clients = [...this.clients.values()].slice(page * size, (page + 1) * size);
    return { status: 200, body: clients.map(({ client_id, client_metadata }) => ({ client_id, client_metadata })) };
  }

  private manage({ method, body }: ServiceRequest, givenId: string | undefined): ServiceResponse {
    const id = givenId ?? randomUUID();
    const client = this.clients.get(id);
    if (givenId !== undefined && client === undefined) {
      return { status: 404, body: { message: 'The client does not exist' } };
    }
    if (method === 'DELETE') {
      this.clients.delete(id);
      return { status: 204 };
    }
    if (String(body.callbacks).includes('*')) {
      return {
        status: 400,
        body: { message: 'Payload validation error: callbacks must not hold wildcards' },
      };
    }
    // A POST creates the client, or rotates its secret.
    const generated = method === 'POST' ? randomUUID() : undefined;
    const changed = { ...client, ...body, client_id: id, client_secret: generated ?? client?.client_secret };
    this.clients.set(id, changed);
    return { status: givenId === undefined ? 201 : 200, body: { ...changed, client_secret: generated } };
  }
}
