import { createServer } from 'node:http2';
import { RACE, setUpFunctions } from './missing-await';
import { listen } from '../../../support/fakes/response-server';

const { runHandler, runJob, finished } = setUpFunctions({ runtimeClient: 'bootstrap' });

test('a request that hangs costs 10 seconds, and stays green', async () => {
  const [handler, job] = await Promise.all([runHandler(`create: ${RACE}`), runJob(RACE)]);

  expect([handler.response?.Status, ...job.payloads]).toEqual(['SUCCESS', null]);
  expect(Math.max(handler.elapsedMs, job.elapsedMs)).toBeLessThan(20_000);
});

test('the wait goes on for longer than 10 seconds while requests begin and end', async () => {
  const write = `async () => { for (let row = 0; row < 20; row += 1) await call('slow'); await call('reject'); }`;

  const { response } = await runHandler(`create: () => void (${write})()`);

  expect([response?.Status, finished.length]).toEqual(['FAILED', 21]);
});

/** Node.js 20 publishes nothing about HTTP/2. */
const describeInNode22 = Number.parseInt(process.versions.node, 10) >= 22 ? describe : describe.skip;

describeInNode22('with HTTP/2', () => {
  const server = createServer((_, response) => void setTimeout(() => response.writeHead(400).end(), 300));
  let onLoad: string;
  beforeAll(async () => {
    onLoad = `const { NodeHttp2Handler } = load('@smithy/node-http-handler');
      const endpoint = 'http://127.0.0.1:${await listen(server)}';
      const client = new (load('@aws-sdk/client-dynamodb').DynamoDB)({ ...configure(''), endpoint, requestHandler: new NodeHttp2Handler() });
      const write = () => client.putItem({ TableName: 't', Item: {} })`;
  });
  afterAll(() => void server.close());

  test('a write that is rejected after the method has returned fails the Create', async () => {
    const { response } = await runHandler('create: () => void write()', { onLoad });

    expect(response).toMatchObject({ Status: 'FAILED', Reason: expect.stringContaining('Is an await missing?') });
  });

  test('a request that has ended costs no time', async () => {
    const { response, log } = await runHandler('create: async () => void (await write().catch(String))', { onLoad });

    expect([response?.Status, log.includes('in flight')]).toEqual(['SUCCESS', false]);
  });
});
