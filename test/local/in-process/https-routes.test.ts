/**
 * Handlers that respond as they must on AWS: with node:https, and without looking at the URL's protocol or port.
 * test/runtimes/bun has those that copy `request` before the first hook, which needs a new process.
 */
import type { ClientRequest, IncomingMessage } from 'node:http';
import { createServer } from 'node:net';
import type { UrlWithStringQuery } from 'node:url';
import { bodyFor, Event } from './plain-handler';
import { LocalResource } from '../../../local';
import { formatAddress, listenOnLoopback } from '../../../local/shared/loopback';

const https = process.getBuiltinModule('https');
const method = 'PUT';

type Send = (url: string, onResponse: (response: IncomingMessage) => void) => ClientRequest;

const respondWith = (send: Send) => async (event: Event) =>
  new Promise((resolve, reject) => {
    send(event.ResponseURL, (response) => resolve(response.resume().statusCode))
      .on('error', reject)
      .end(bodyFor(event));
  });

/** The result of `url.parse`, without its deprecation warning. */
const parse = (url: string): UrlWithStringQuery => new (jest.requireActual('node:url').Url)().parse(url);

const split = (url: string) => ({ hostname: parse(url).hostname, port: 443, path: parse(url).path, method });

test.each<[string, Send]>([
  ['the URL as a string', (url, done) => https.request(url, { method }, done)],
  ['a URL object', (url, done) => https.request(new URL(url), { method }, done)],
  ['the result of url.parse', (url, done) => https.request({ ...parse(url), method }, done)],
  ['port 443, as in cfn-response', (url, done) => https.request(split(url), done)],
  [
    'host instead of hostname',
    (url, done) => https.request({ host: parse(url).host, path: parse(url).path, method }, done),
  ],
  ['a listener', (url, done) => https.request(split(url)).on('response', done)],
])('a response arrives with %s', async (_, send) => {
  const resource = new LocalResource(respondWith(send));

  expect(await resource.create()).toMatchObject({ status: 'SUCCESS', physicalResourceId: 'thing' });
  expect(await resource.delete()).toMatchObject({ status: 'SUCCESS' });
});

test("a response does not pass through the handler's agent, which may lead to a proxy", async () => {
  const agent = Object.assign(new https.Agent(), { addRequest: jest.fn() });

  const result = await new LocalResource(
    respondWith((url, done) => https.request(url, { method, agent }, done)),
  ).create();

  expect([result.status, agent.addRequest.mock.calls]).toEqual(['SUCCESS', []]);
});

test("a handler's other requests still use TLS", async () => {
  const TLS_HANDSHAKE = 0x16;
  let firstByte: number | undefined;
  const server = createServer((socket) =>
    socket.once('data', (data: Buffer) => {
      [firstByte] = data;
      socket.destroy();
    }),
  );
  await listenOnLoopback(server);
  const handler = respondWith((_, done) => https.request(`https://${formatAddress(server)}/api`, done));

  await new LocalResource(handler, { rollback: false }).create();
  server.close();

  expect(firstByte).toBe(TLS_HANDSHAKE);
});

test('a handler with cfn-response may return its timer', async () => {
  const response = jest.requireActual('../../../local/cloudformation/assembly/inline/cfn-response.cjs');
  jest.spyOn(console, 'log').mockImplementationOnce(() => {});
  const handler = (event: Event, context: unknown) =>
    setTimeout(() => response.send(event, context, response.SUCCESS, { Port: 1 }, 'id'));

  expect(await new LocalResource(handler).create()).toMatchObject({ physicalResourceId: 'id', outputs: { Port: '1' } });
});

test('a mock of https.request stays a mock', async () => {
  const mock = jest.spyOn(https, 'request');
  try {
    await new LocalResource(respondWith((url, done) => https.request(url, { method }, done))).create();

    expect(jest.isMockFunction(https.request)).toBe(true);
  } finally {
    mock.mockRestore();
  }
});
