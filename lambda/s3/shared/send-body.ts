import { Readable } from 'node:stream';

/**
 * Sends a request whose body may be a stream, and fails with the stream's error if the stream breaks. The SDK
 * does not listen for that error: the process would crash, or the request would wait forever.
 */
export async function sendBody<T>(
  body: Buffer | Readable,
  signal: AbortSignal,
  send: (abortSignal: AbortSignal) => Promise<T>,
): Promise<T> {
  if (!(body instanceof Readable)) return send(signal);

  const broken = new AbortController();
  body.on('error', (error) => broken.abort(error));

  try {
    return await send(AbortSignal.any([signal, broken.signal]));
  } catch (error) {
    throw broken.signal.aborted ? broken.signal.reason : error;
  } finally {
    body.destroy();
  }
}
