import { once } from 'node:events';
import { createServer, type Server } from 'node:net';

/** Returns the port that the system has chosen for a server. */
export function getPort(server: Server): number {
  const address = server.address();
  if (address === null || typeof address === 'string') throw new Error('The server is not listening on a TCP port.');
  return address.port;
}

/** Returns a port that is free now. Another process can take it before the caller does. */
export async function findFreePort(): Promise<number> {
  const server = createServer().listen(0, '127.0.0.1');
  await once(server, 'listening');
  const port = getPort(server);
  await once(server.close(), 'close');
  return port;
}
