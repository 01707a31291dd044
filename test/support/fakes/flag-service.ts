/** The HTTP service whose feature flags an example declares. */
import { HttpService, type ServiceResponse, type ServiceRequest } from './http-service';

export class FlagService extends HttpService {
  /** By name: what was PUT. */
  readonly flags = new Map<string, Readonly<Record<string, unknown>>>();

  protected respond({ method, url, body }: ServiceRequest): ServiceResponse {
    const name = decodeURIComponent(url.pathname.replace('/flags/', ''));
    const flag = this.flags.get(name);
    if (method === 'PUT') this.flags.set(name, body);
    else if (flag === undefined) return { status: 404 };
    if (method === 'DELETE') this.flags.delete(name);
    return { status: 200, body: method === 'GET' ? flag : undefined };
  }
}
