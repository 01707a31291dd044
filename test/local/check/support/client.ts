import type { HttpService } from '../../../support/fakes/http-service';

type Body = Readonly<Record<string, unknown>>;

/** `call` throws for any error, and `find` returns undefined for 404. */
export function createClient(service: HttpService) {
  const send = async (method: string, path: string, body?: object) => {
    const response = await fetch(`${service.url}/${path}`, { method, body: JSON.stringify(body) });
    return { status: response.status, text: await response.text() };
  };
  const parse = ({ status, text }: { status: number; text: string }): Body => {
    if (status >= 400) throw new Error(`${status} ${text}`);
    return text === '' ? {} : JSON.parse(text);
  };
  return {
    call: async (method: string, path: string, body?: object) => parse(await send(method, path, body)),
    find: async (path: string, method = 'GET', body?: object) => {
      const response = await send(method, path, body);
      return response.status === 404 ? undefined : parse(response);
    },
  };
}
