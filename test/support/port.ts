import type { Server } from 'node:net';

/** Returns the port that the system has chosen for a server. */
export function getPort(server: Server): number {
  const address = server.address();
  if (address === null || typeof address === 'string') throw new Error('The server is not listening on a TCP port.');
  return address.port;
}
