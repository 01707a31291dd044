/** S3's side of the signed URL: a real HTTP server that follows S3's rules, and otherwise the scenario's replies. */
import { createServer, type IncomingMessage, type ServerResponse } from 'node:http';
import type { Socket } from 'node:net';
import { listAccepted, type ObservedPut } from './observation';
import type { Reply } from './scenario';
import { listen } from '../../support/fakes/response-server';

const CREATED = 200;
const ALREADY_THERE = 412;
const NO_CHUNKS = 501;

export interface Store {
  readonly port: number;
  readonly puts: readonly ObservedPut[];
  /**
   * Clears the recorded PUTs, and restarts the clock.
   *
   * @param hasOldResponse whether a stale response already exists
   */
  expectPuts(replies: readonly Reply[], hasOldResponse?: boolean): void;
  close(): Promise<void>;
}

export async function startStore(): Promise<Store> {
  let puts: ObservedPut[] = [];
  let replies: readonly Reply[] = [CREATED];
  let since = Date.now();
  let hadResponse = false;
  const sockets = new Set<Socket>();

  /**
   * S3 rejects chunked transfer encoding, and a conditional PUT of an existing object. These rejections do not consume
   * a scenario's reply. This server stands in for HTTPS, over which S3 accepts a condition with either signature
   * version: https://docs.aws.amazon.com/AmazonS3/latest/userguide/conditional-writes.html
   */
  const ownReply = (request: IncomingMessage): number | undefined => {
    if (request.headers['transfer-encoding'] !== undefined) return NO_CHUNKS;
    const exists = hadResponse || listAccepted(puts).length > 0;
    return request.headers['if-none-match'] === '*' && exists ? ALREADY_THERE : undefined;
  };
  let used = 0;
  const nextReply = (): Reply => replies[Math.min(used++, replies.length - 1)] ?? CREATED;

  const server = createServer((request, response) => {
    const chunks: Buffer[] = [];
    request.on('data', (chunk: Buffer) => chunks.push(chunk));
    request.on('end', () => {
      const body = Buffer.concat(chunks);
      const reply = ownReply(request) ?? nextReply();
      puts.push({
        at: Date.now() - since,
        method: request.method ?? '',
        contentType: request.headers['content-type'],
        body: body.toString('utf8'),
        bytes: body.byteLength,
        reply,
      });
      send(request, response, reply);
    });
  });
  server.on('connection', (socket) => {
    sockets.add(socket);
    socket.on('close', () => sockets.delete(socket));
  });
  const port = await listen(server);
  return {
    port,
    get puts() {
      return puts;
    },
    expectPuts(next, hasOldResponse = false) {
      puts = [];
      hadResponse = hasOldResponse;
      replies = next;
      used = 0;
      since = Date.now();
    },
    async close() {
      sockets.forEach((socket) => socket.destroy());
      await new Promise((resolve) => server.close(resolve));
    },
  };
}

function send(request: IncomingMessage, response: ServerResponse, reply: Reply): void {
  if (reply === 'hang' || reply === 'stored-without-reply') return;
  if (reply === 'reset') return void request.socket.destroy();
  response.writeHead(reply);
  response.end();
}
