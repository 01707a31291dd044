/** A server on the loopback interface stands in for AWS: each test adds it to the rule for hosts. */
import { once } from 'node:events';
import { Agent, createServer, get, type RequestOptions, type Server } from 'node:http';
import { connect as connectHttp2 } from 'node:http2';
import { Socket } from 'node:net';
import { setTimeout as delay } from 'node:timers/promises';
import { connect as connectTls } from 'node:tls';
import { SNS } from '@aws-sdk/client-sns';
import { defineHandler } from '../../../lambda/runtime';
import { checkHandler, LocalResource, succeeded } from '../../../local';
import { AWS_APIS } from '../../../local/shared/aws-hosts';
import { formatAddress, listenOnLoopback } from '../../../local/shared/loopback';
import { skipAllBut } from '../check/support/run';

const HOST = 'localhost';
const REJECTED = `The handler tried to call AWS at ${HOST}.`;

let aws: Server;
let other: Server;
let port: number;
let url: string;
let requests: number;
let connections: number;

const startServer = async (): Promise<Server> => {
  const server = createServer((_, response) => {
    requests += 1;
    response.end();
  });
  await listenOnLoopback(server);
  return server;
};

beforeEach(async () => {
  [requests, connections] = [0, 0];
  [aws, other] = [await startServer(), await startServer()];
  aws.on('connection', () => (connections += 1));
  port = Number(new URL(`http://${formatAddress(aws)}`).port);
  url = `http://${HOST}:${port}`;
  AWS_APIS.push({ host: '^localhost$', ports: [port] });
});

afterEach(() => {
  AWS_APIS.pop();
  for (const server of [aws, other]) server.close().closeAllConnections();
});

async function request(target: string, options: RequestOptions = {}): Promise<void> {
  const [response] = await once(get(target, options), 'response');
  await once(response.resume(), 'end');
}

const fetchAws = async (): Promise<unknown> => (await fetch(url)).text();
const calling = (call: () => Promise<unknown>) => defineHandler({ apply: async () => void (await call()) });
const createSns = (endpoint: string): SNS =>
  new SNS({ endpoint, region: 'us-east-1', credentials: { accessKeyId: 'test', secretAccessKey: 'test' } });

test.each<[string, () => Promise<unknown>]>([
  ['node:http', async () => request(url)],
  ['fetch', fetchAws],
  ['fetch with TLS', async () => fetch(url.replace('http:', 'https:'))],
  ['HTTP/2', async () => once(connectHttp2(url), 'connect')],
  ['a socket', async () => once(new Socket().connect(port, HOST), 'connect')],
  ['a TLS socket', async () => once(connectTls({ host: HOST, port }), 'secureConnect')],
  ['the AWS SDK', async () => createSns(url).listTopics({})],
])('a handler cannot connect to AWS with %s', async (_name, call) => {
  await expect(new LocalResource(calling(call)).create()).rejects.toThrow(REJECTED);

  expect(connections).toBe(0);
});

test('the error names the ways out, and the AWS SDK neither retries nor hides it', async () => {
  let caught: unknown;
  const list = async () => (caught = await createSns(url).listTopics({}).catch(Object));

  await new LocalResource(calling(list)).create().catch(String);

  expect(caught).toMatchObject({
    $metadata: { attempts: 1 },
    message: `${REJECTED} Mock its client, or set AWS_ENDPOINT_URL to an emulator. To use a real account with your shell's credentials, pass allowAwsCredentials: true.`,
  });
});

test('a handler that catches the error still fails the test, and can be deleted afterwards', async () => {
  const resource = new LocalResource(calling(async () => fetchAws().catch(String)));

  await expect(resource.create()).rejects.toThrow(REJECTED);
  succeeded(await resource.delete());
});

test('a handler that keeps waiting fails the test long before its timeout', async () => {
  const onEvent = async () => fetchAws().catch(async () => new Promise(() => undefined));

  await expect(new LocalResource({ onEvent }, { timeout: 900, rollback: false }).create()).rejects.toThrow(REJECTED);
});

test.each<[string, (agent: Agent) => Promise<unknown>]>([
  ['node:http', async (agent) => request(url, { agent })],
  ['fetch', fetchAws],
])('a handler cannot use a connection that the test has opened with %s', async (_name, call) => {
  const agent = new Agent({ keepAlive: true });
  await call(agent);
  await delay(10);

  await expect(new LocalResource(calling(async () => call(agent))).create()).rejects.toThrow(REJECTED);

  expect({ requests, connections }).toEqual({ requests: 1, connections: 1 });
  await call(agent);
  expect(requests).toBe(2);
});

test.each(['GET', 'CONNECT'])("a handler cannot reach AWS through a proxy's %s", async (method) => {
  other.on('connect', (_, socket) => socket.end(String((requests += 1))));
  const host = `${HOST}:${port}`;
  const options = { method, path: method === 'GET' ? url : host, headers: { host } };
  const handler = calling(async () => request(`http://${formatAddress(other)}`, options));

  await expect(new LocalResource(handler).create()).rejects.toThrow(REJECTED);

  expect(requests).toBe(0);
});

test('a handler that has timed out cannot connect later', async () => {
  let late: Promise<unknown> = Promise.resolve();
  const handler = () => (late = delay(200).then(async () => request(url).catch(String)));

  await new LocalResource(handler, { timeout: 0.02, rollback: false }).create();

  expect(await late).toContain(REJECTED);
});

test('a socket that a mock has taken over, as nock and msw do, is not rejected', async () => {
  const _writeGeneric = jest.fn();
  const socket = Object.assign(new Socket(), { _writeGeneric });
  const write = async () => socket.write(`GET / HTTP/1.1\r\nHost: ${HOST}:${port}\r\n\r\n`);

  succeeded(await new LocalResource(calling(write)).create());

  expect([_writeGeneric.mock.calls.length, connections]).toEqual([1, 0]);
});

test('a handler reaches any other server', async () => {
  succeeded(await new LocalResource(calling(async () => request(`http://${formatAddress(other)}`))).create());

  expect(requests).toBe(1);
});

test('the test and a handler with allowAwsCredentials reach AWS, even during a guarded call', async () => {
  const [started, done] = [new AbortController(), new AbortController()];
  const wait = async () => {
    started.abort();
    await once(done.signal, 'abort');
  };
  const guarded = new LocalResource(calling(wait)).create();
  await once(started.signal, 'abort');

  await fetchAws();
  succeeded(await new LocalResource(calling(fetchAws), { allowAwsCredentials: true }).create());
  done.abort();

  succeeded(await guarded);
  expect(requests).toBe(2);
});

test('the string "false" does not pass for a permission', () => {
  const options = JSON.parse('{ "allowAwsCredentials": "false" }');

  expect(() => new LocalResource(calling(fetchAws), options)).toThrow('allowAwsCredentials must be true or false');
});

test('another copy of the package uses the same hooks, with its own rule', async () => {
  succeeded(await new LocalResource(calling(async () => undefined)).create());
  const { connect } = Socket.prototype;

  await jest.isolateModulesAsync(async () => {
    jest.requireActual('../../../local/shared/aws-hosts').AWS_APIS.push(AWS_APIS.at(-1));
    const { rejectAwsCalls } = jest.requireActual('../../../local/in-process/aws-guard');

    await expect(rejectAwsCalls(async () => request(url), jest.fn())).rejects.toThrow(REJECTED);
  });

  expect(Socket.prototype.connect).toBe(connect);
});

describe('checkHandler', () => {
  const things = new Set<string>();
  const options = {
    examples: [{ name: 'a' }],
    observe: (id: string) => things.has(id),
    skip: skipAllBut(),
    onReport: () => undefined,
  };
  const createHandler = (method: 'create' | 'delete', call: () => Promise<unknown>) =>
    defineHandler({
      create: async ({ defaultPhysicalResourceId }) => {
        things.add(defaultPhysicalResourceId);
        if (method === 'create') await call();
      },
      update: async () => undefined,
      delete: async ({ physicalResourceId }) => {
        if (method === 'delete') await call();
        things.delete(physicalResourceId);
      },
    });
  beforeEach(() => things.clear());

  test('stops at a call to AWS that the handler hides, and cleans up', async () => {
    const handler = createHandler('create', async () => fetchAws().catch(String));

    await expect(checkHandler(handler, options)).rejects.toThrow(REJECTED);

    expect({ connections, things: things.size }).toEqual({ connections: 0, things: 0 });
  });

  test('names what a rejected Delete has left', async () => {
    const checked = checkHandler(createHandler('delete', fetchAws), options);

    await expect(checked).rejects.toThrow(/tried to call AWS.*\nNot deleted: /);
  });

  test('lets observe reach AWS', async () => {
    const observe = async (id: string) => fetchAws().then(() => things.has(id));

    await checkHandler(
      createHandler('create', async () => undefined),
      { ...options, observe },
    );

    expect(requests).toBeGreaterThan(0);
  });

  test('lets the handler reach AWS with allowAwsCredentials', async () => {
    await checkHandler(createHandler('create', fetchAws), { ...options, allowAwsCredentials: true });

    expect(requests).toBeGreaterThan(0);
  });
});
