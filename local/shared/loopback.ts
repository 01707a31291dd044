/** Helpers for servers that only local processes can reach. */
import { Server } from 'node:net';

const LOOPBACK = '127.0.0.1';

/** Listens on a free port. Neither the server nor its connections keep the process alive. */
export async function listenOnLoopback(server: Server): Promise<void> {
  await new Promise<void>((resolve, reject) => {
    server.once('error', reject);
    server.listen(0, LOOPBACK, resolve);
  });
  server.unref();
  server.on('connection', (socket) => socket.unref());
}

/** Returns the `host:port` of a listening server. */
export function formatAddress(server: Server): string {
  const address = server.address();
  if (address === null || typeof address === 'string') {
    throw new Error(`The server is not listening on a TCP port. Its address is ${String(address)}.`);
  }
  return `${LOOPBACK}:${address.port}`;
}
