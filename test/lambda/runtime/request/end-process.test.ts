/** Ending an invocation through Lambda's Runtime API, and then ending the process. */
import { createServer } from 'node:http';
import { text } from 'node:stream/consumers';
import { endProcess } from '../../../../lambda/runtime/request/end-process';
import { ENDED_ERROR } from '../../../../src/wire';
import { listen } from '../../../support/fakes/response-server';

const API = 'AWS_LAMBDA_RUNTIME_API';

afterEach(() => {
  delete process.env[API];
  jest.restoreAllMocks();
});

/** Resolves to the status that the process would have exited with. */
async function exit(): Promise<unknown> {
  // When Jest runs without workers, its own `write` never calls back.
  jest.spyOn(process.stdout, 'write').mockImplementation((...given: readonly unknown[]) => {
    const written = given.at(-1);
    if (typeof written === 'function') written();
    return true;
  });
  return new Promise(
    (resolve) =>
      void jest.spyOn(process, 'exit').mockImplementation((status) => {
        resolve(status);
        return undefined as never;
      }),
  );
}

test('reports the result as an invocation error, and exits', async () => {
  const requests: string[][] = [];
  const server = createServer(async (request, response) => {
    requests.push([request.method ?? '', request.url ?? '', await text(request)]);
    response.writeHead(202).end('{}');
  });
  process.env[API] = `127.0.0.1:${await listen(server)}`;
  const status = exit();

  void endProcess({ answer: { Status: 'FAILED' } }, { awsRequestId: 'inv-1' }, () => {});

  expect(await status).toBe(1);
  const [method, path, body = ''] = requests[0] ?? [];
  expect([method, path]).toEqual(['POST', '/2018-06-01/runtime/invocation/inv-1/error']);
  expect(JSON.parse(body)).toEqual({
    errorType: ENDED_ERROR,
    errorMessage: 'The runtime is ending the process, because the handler crashed or kept running after the response.',
    answer: { Status: 'FAILED' },
  });
  server.closeAllConnections();
  server.close();
});

test('exits even if the report fails, which leaves the failure to the responder', async () => {
  const server = createServer((request) => request.socket.destroy());
  process.env[API] = `127.0.0.1:${await listen(server)}`;
  const status = exit();

  void endProcess({ answered: true }, {}, () => {});

  expect(await status).toBe(1);
  server.close();
});

test('does nothing outside Lambda', async () => {
  await expect(endProcess({ answered: true }, {}, () => {})).resolves.toBeUndefined();
});
