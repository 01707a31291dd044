/** Sends one PUT to the signed URL. */

export interface PutOptions {
  readonly body: string;
  readonly timeoutMs: number;
  readonly headers?: Readonly<Record<string, string>>;
}

/** Resolves to the HTTP status; rejects if none comes in time. */
export type Put = (url: string, options: PutOptions) => Promise<number>;

export const put: Put = async (url, { body, timeoutMs, headers }) => {
  // Loaded here, because a function that only starts up needs no HTTP client.
  const { Agent, request } = process.getBuiltinModule(/^https/i.test(url) ? 'https' : 'http');
  // No shared connections: Lambda freezes one that outlives its invocation, and it is dead afterwards.
  // `HTTPS_PROXY` and `NO_PROXY` work from Node.js 22.21 and 24.5 on:
  // https://nodejs.org/api/http.html#built-in-proxy-support
  const connections: object = { proxyEnv: process.env };
  return new Promise((resolve, reject) => {
    request(
      url,
      {
        method: 'PUT',
        // Cut out of the text, because a parsed URL has some characters rewritten, and the signature covers
        // them.
        path: url.replace(/^\w+:\/\/[^/?#]*\/?([^#]*).*/, '/$1'),
        agent: new Agent(connections),
        signal: AbortSignal.timeout(timeoutMs),
        // The signature is for an empty content type. S3 refuses chunked transfer.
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
