/** An `Account` whose requests reach a server of the test. */
import { once } from 'node:events';
import { createServer, type RequestListener } from 'node:http';
import { Account, useOnly } from './account';
import { getPort } from '../support/port';

export async function withServedAccount<Result>(
  respond: RequestListener,
  work: (account: Account) => Promise<Result>,
): Promise<Result> {
  const server = createServer(respond);
  await once(server.listen(0, '127.0.0.1'), 'listening');

  const environment = jest.replaceProperty(process, 'env', { ...process.env });
  useOnly(`http://127.0.0.1:${getPort(server)}`);
  try {
    return await work(Object.assign(new Account(new AbortController().signal), { pauseMs: 1 }));
  } finally {
    environment.restore();
    server.close().closeAllConnections();
  }
}
