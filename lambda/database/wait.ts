/**
 * Waits until PostgreSQL responds. An open port is not enough: an Aurora cluster that resumes accepts connections, and
 * holds them for longer than most migration tools wait.
 *
 * @see https://docs.aws.amazon.com/AmazonRDS/latest/AuroraUserGuide/aurora-serverless-v2-auto-pause.html
 */
import { once } from 'node:events';
import { connect } from 'node:net';
import { keepTrying } from './keep-trying';
import { toRecord } from '../shared/values';

export interface Address {
  readonly host: string;
  readonly port: number;
}

/** The database of a local deployment is a stand-in. */
export const LOCAL_ADVICE = 'In a local deployment, pass --env DATABASE_URL=postgresql://…';

const LONGEST_WAIT_MS = 300_000;

/**
 * The server responds to it with one byte, before any login.
 *
 * @see https://www.postgresql.org/docs/current/protocol-message-formats.html#PROTOCOL-MESSAGE-FORMATS-SSLREQUEST
 */
const SSL_REQUEST = Buffer.from('0000000804d2162f', 'hex');

export async function waitForDatabase(address: Address, deadline: number): Promise<void> {
  // The errors of the network have a code, and so has a timeout.
  const hasCode = (error: unknown): boolean => toRecord(error).code !== undefined;
  const policy = { longestMs: LONGEST_WAIT_MS, deadline, shouldRetry: hasCode };

  await keepTrying(async (signal) => probe(address, signal), policy).catch((cause: unknown) => {
    const { name, message } = toRecord(cause);
    throw new Error(
      `Cannot connect to the database at ${address.host}:${address.port} (${name === 'AbortError' ? 'timed out' : message}). ` +
        `Check that it is running, and that the job's subnets and security groups can reach it. ${LOCAL_ADVICE}`,
    );
  });
}

async function probe(address: Address, signal: AbortSignal): Promise<void> {
  const rejection = Object.assign(new Error('it closed the connection'), { code: 'ECONNRESET' });
  const socket = connect(address);
  try {
    socket.once('end', () => socket.destroy(rejection)).write(SSL_REQUEST);
    const response = String(await once(socket, 'data', { signal }));
    // A server that cannot start another process sends an error message instead.
    if (response.startsWith('E')) throw rejection;
    if (response !== 'S' && response !== 'N') throw new Error('it is not PostgreSQL');
  } finally {
    socket.destroy();
  }
}
