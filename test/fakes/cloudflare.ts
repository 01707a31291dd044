/**
 * As much of Cloudflare as DNS records need, in memory, and the secret in AWS Secrets Manager that holds its
 * token.
 */
import { randomUUID } from 'node:crypto';
import { HttpService, type Answer, type Asked } from './http-service';

const TOKEN = randomUUID();

interface DnsRecord {
  readonly name?: unknown;
  readonly content?: unknown;
  readonly comment?: unknown;
}

export class Cloudflare extends HttpService {
  /** By id. */
  readonly records = new Map<string, DnsRecord>();

  protected answer({ headers, method, url, body }: Asked): Answer {
    if (headers['x-amz-target'] === 'secretsmanager.GetSecretValue') {
      return { status: 200, body: { SecretString: TOKEN } };
    }
    if (headers.authorization !== `Bearer ${TOKEN}`) return refusal(403, 'Authentication error');
    const id = url.pathname.split('/dns_records/')[1];
    if (id !== undefined) return this.change(method, id, body);
    if (method === 'GET') {
      return result(
        [...this.records].flatMap(([key, record]) =>
          record.comment === url.searchParams.get('comment.exact') ? [{ id: key, ...record }] : [],
        ),
      );
    }
    if ([...this.records.values()].some(({ name }) => name === body.name)) {
      return refusal(400, 'A CNAME record with that host already exists.');
    }
    const made = randomUUID();
    this.records.set(made, body);
    return result({ id: made, ...body });
  }

  private change(method: string, id: string, body: DnsRecord): Answer {
    const record = this.records.get(id);
    if (record === undefined) return refusal(404, 'Record does not exist.');
    if (method === 'DELETE') this.records.delete(id);
    if (method === 'PATCH') this.records.set(id, { ...record, ...body });
    return result({ id, ...this.records.get(id) });
  }
}

function result(value: unknown): Answer {
  return { status: 200, body: { success: true, result: value } };
}

function refusal(status: number, message: string): Answer {
  return { status, body: { success: false, errors: [{ message }] } };
}
