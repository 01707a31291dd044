/** A fake of Cloudflare's API for DNS records, and of the secret in AWS Secrets Manager that holds its token. */
import { randomUUID } from 'node:crypto';
import { HttpService, type ServiceResponse, type ServiceRequest } from './http-service';

const TOKEN = randomUUID();

interface DnsRecord {
  readonly name?: unknown;
  readonly content?: unknown;
  readonly comment?: unknown;
}

export class Cloudflare extends HttpService {
  /** By ID. */
  readonly records = new Map<string, DnsRecord>();

  protected respond({ headers, method, url, body }: ServiceRequest): ServiceResponse {
    if (headers['x-amz-target'] === 'secretsmanager.GetSecretValue') {
      return { status: 200, body: { SecretString: TOKEN } };
    }
    if (headers.authorization !== `Bearer ${TOKEN}`) return toError(403, 'Authentication error');
    const id = url.pathname.split('/dns_records/')[1];
    if (id !== undefined) return this.change(method, id, body);
    if (method === 'GET') {
      return toSuccess(
        [...this.records].flatMap(([key, record]) =>
          record.comment === url.searchParams.get('comment.exact') ? [{ id: key, ...record }] : [],
        ),
      );
    }
    if ([...this.records.values()].some(({ name }) => name === body.name)) {
      return toError(400, 'A CNAME record with that host already exists.');
    }
    const created = randomUUID();
    this.records.set(created, body);
    return toSuccess({ id: created, ...body });
  }

  private change(method: string, id: string, body: DnsRecord): ServiceResponse {
    const record = this.records.get(id);
    if (record === undefined) return toError(404, 'Record does not exist.');
    if (method === 'DELETE') this.records.delete(id);
    if (method === 'PATCH') this.records.set(id, { ...record, ...body });
    return toSuccess({ id, ...this.records.get(id) });
  }
}

function toSuccess(value: unknown): ServiceResponse {
  return { status: 200, body: { success: true, result: value } };
}

function toError(status: number, message: string): ServiceResponse {
  return { status, body: { success: false, errors: [{ message }] } };
}
