/** Sends one PUT to the signed URL. */

export interface PutOptions {
  readonly body: string;
  readonly timeoutMs: number;
  readonly headers?: Readonly<Record<string, string>>;
}

/** Resolves to the HTTP status. Rejects if no response arrives in time. */
export type Put = (url: string, options: PutOptions) => Promise<number>;

export const put: Put = async (url, { body, timeoutMs, headers }) => {
  // The module is loaded lazily, to keep it out of the function's cold start.
  const { Agent, request } = process.getBuiltinModule(/^https/i.test(url) ? 'https' : 'http');
  // Connections are not reused, because one that outlives its invocation is frozen by Lambda and is dead afterwards.
  // `HTTPS_PROXY` and `NO_PROXY` work in Node.js 22.21, 24.5 and later:
  // https://nodejs.org/api/http.html#built-in-proxy-support
  const connections: object = { proxyEnv: process.env };

  return new Promise((resolve, reject) => {
    request(
      url,
      {
        method: 'PUT',
        // The path is taken from the raw string, because parsing rewrites some characters that the signature covers.
        path: url.replace(/^\w+:\/\/[^/?#]*\/?([^#]*).*/, '/$1'),
        agent: new Agent(connections),
        signal: AbortSignal.timeout(timeoutMs),
        // The URL is signed for an empty content type, and S3 rejects chunked transfer encoding.
        headers: { ...headers, 'content-type': '', 'content-length': Buffer.byteLength(body) },
      },
      (response) => {
        resolve(response.statusCode ?? 0);
        response.destroy();
      },
    )
      .on('error', reject)
      .end(body);
  });
};
