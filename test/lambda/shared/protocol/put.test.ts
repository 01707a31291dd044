import { createServer, type Server } from 'node:net';
import { put } from '../../../../lambda/shared/protocol/put';
import { startResponseServer, type ResponseServer } from '../../../support/fakes/response-server';
import { getPort } from '../../../support/port';
import { aSignedUrl } from '../../../support/requests';

let server: ResponseServer;
beforeAll(async () => {
  server = await startResponseServer();
});
afterAll(async () => server.close());
beforeEach(() => server.clear());

test('sends a PUT with an empty content type, the length in bytes, and no other custom headers', async () => {
  await put(server.url, { body: '{"a":"é😀—"}', timeoutMs: 30_000 });

  expect(server.puts[0]).toMatchObject({
    method: 'PUT',
    body: '{"a":"é😀—"}',
    headers: { 'content-type': '', 'content-length': '17' },
  });
  expect(Object.keys(server.puts[0]?.headers ?? {}).sort()).toEqual([
    'connection',
    'content-length',
    'content-type',
    'host',
  ]);
});

test.each([['/a%2Fb%7Cc/d?x=%2B&y=a+b&z=%e9'], ["/it's/..;/%2e%2e/a?q='x'&r={}|^"], ['/?only=query'], ['//double']])(
  'the path and query are sent verbatim: %s',
  async (path) => {
    await put(server.origin + path, { body: '{}', timeoutMs: 30_000 });

    expect(server.puts[0]?.path).toBe(path);
  },
);

test.each([
  ['', '/'],
  ['?a=b', '/?a=b'],
  ['/a#fragment', '/a'],
])('a URL that ends in %p requests %p', async (end, path) => {
  await put(server.origin + end, { body: '{}', timeoutMs: 30_000 });

  expect(server.puts[0]?.path).toBe(path);
});

test('resolves to the status', async () => {
  server.reply(403);

  expect(await put(server.url, { body: '{}', timeoutMs: 30_000 })).toBe(403);
});

test('does not wait for the body of the response', async () => {
  server.reply('headers-only');

  expect(await put(server.url, { body: '{}', timeoutMs: 30_000 })).toBe(200);
});

test('rejects if no response arrives in time', async () => {
  server.reply('hang');

  await expect(put(server.url, { body: '{}', timeoutMs: 100 })).rejects.toMatchObject({
    cause: { name: 'TimeoutError' },
  });
});

test('rejects if the connection is reset', async () => {
  server.reply('reset');

  await expect(put(server.url, { body: '{}', timeoutMs: 30_000 })).rejects.toMatchObject({ code: 'ECONNRESET' });
});

test('uses TLS for an https URL', async () => {
  const first = new Promise<number>((resolve) => {
    plain = createServer((socket) =>
      socket.once('data', (data) => {
        resolve(data[0] ?? 0);
        socket.destroy();
      }),
    );
  });
  const port = await new Promise<number>((resolve) => plain.listen(0, '127.0.0.1', () => resolve(getPort(plain))));

  await expect(put(aSignedUrl(`https://127.0.0.1:${port}`), { body: '{}', timeoutMs: 30_000 })).rejects.toThrow();

  expect(await first).toBe(0x16); // a TLS handshake
  plain.close();
});
let plain: Server;
