/** The REST API of the monitors in docs/write/assigned-ids.md. */
import { HttpService, type ServiceRequest, type ServiceResponse } from '../../support/fakes/http-service';

export class MonitorApi extends HttpService {
  readonly monitors = new Map<number, ServiceRequest['body']>();
  /** The responses to the next requests, whatever they are. */
  outage: ServiceResponse[] = [];
  storesNotes = true;
  private readonly idsByKey = new Map<unknown, number>();
  private lastId = 1000;
  private revision = 0;

  protected respond({ method, url, headers, body }: ServiceRequest): ServiceResponse {
    const failure = this.outage.shift();
    if (failure !== undefined) return failure;
    if (method === 'POST') return this.save(this.assignId(headers['idempotency-key']), body);
    if (url.pathname === '/monitors') return { status: 200, body: [...this.monitors.values()] };

    if (url.pathname === '/eu') return { status: 200, body: { name: 'Europe' } };

    const id = Number(url.pathname.replace(/^.*\/monitors\//, ''));
    const monitor = this.monitors.get(id);
    if (monitor === undefined) return { status: 404, body: { error: 'not found' } };
    if (method === 'GET') return { status: 200, body: monitor };
    if (method === 'PUT') return body.region === monitor.region ? this.save(id, body) : { status: 422 };

    this.monitors.delete(id);
    return { status: 204 };
  }

  private assignId(key: unknown): number {
    const id = this.idsByKey.get(key) ?? (this.lastId += 1);
    if (key !== undefined) this.idsByKey.set(key, id);
    return id;
  }

  private save(id: number, { note, ...settings }: ServiceRequest['body']): ServiceResponse {
    const monitor = {
      ...settings,
      ...(this.storesNotes && { note }),
      id,
      statusPage: `https://status.example.com/${id}`,
      revision: (this.revision += 1),
      updatedAt: new Date().toISOString(),
      lastIncident: null,
      links: [{ rel: 'self', href: `/monitors/${id}` }],
    };
    this.monitors.set(id, monitor);
    return { status: 200, body: monitor };
  }
}
