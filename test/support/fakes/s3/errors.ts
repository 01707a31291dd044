/** The error responses of Amazon S3. */
import type { ServerResponse } from 'node:http';

export interface S3Error {
  readonly status: number;
  readonly code: string;
  readonly message?: string;
  readonly headers?: Readonly<Record<string, string>>;
}

export const rejectNothing = (): undefined => undefined;

export function sendError(response: ServerResponse, { status, code, message = code, headers }: S3Error): void {
  const body = `<?xml version="1.0" encoding="UTF-8"?><Error><Code>${code}</Code><Message>${message}</Message></Error>`;
  response.writeHead(status, { 'content-type': 'application/xml', ...headers });
  response.end(response.req.method === 'HEAD' ? undefined : body);
}

export function sendXml(response: ServerResponse, body = ''): void {
  response.writeHead(200, { 'content-type': 'application/xml' }).end(body);
}
