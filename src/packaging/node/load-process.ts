/**
 * Has one process serve consecutive loads, because starting Node.js costs more than a load. Constructors cannot await,
 * so this thread blocks while another one talks to the process (load-relay.ts), as in esbuild's `buildSync`.
 */
import * as fs from 'fs';
import * as path from 'path';
import { MessageChannel, MessagePort, receiveMessageOnPort, Worker } from 'worker_threads';
import { Load, LoadRequest, UNFINISHED } from './findings';
import type { RelayData } from './load-relay';

/** The compiled programs are used even if this file runs from source. */
const PROGRAMS = path.join(__dirname, '..', '..', '..', 'lib', 'packaging', 'node');

/** Node.js needs `SystemRoot` to start on Windows. No other variable is passed, because some contain credentials. */
const ENVIRONMENT = { SystemRoot: process.env.SystemRoot };

/**
 * After this time, a load has failed. The limit is generous, because a slow machine must produce the
 * same template as a fast one.
 */
const MAX_LOAD_MS = 30_000;

interface Relay {
  readonly port: MessagePort;
  /** Counts the responses. */
  readonly signal: Int32Array;
}

let running: Relay | undefined;

export function loadInChildProcess(request: LoadRequest): Load {
  const { port, signal } = (running ??= startRelay());
  const responses = Atomics.load(signal, 0);
  port.postMessage(request);

  // The relay enforces the limit itself. The notification for the previous response may only arrive now.
  while (Atomics.wait(signal, 0, responses, 4 * MAX_LOAD_MS) === 'ok');
  const line: unknown = receiveMessageOnPort(port)?.message;
  if (typeof line === 'string') return line === '' ? UNFINISHED : JSON.parse(line);

  // A late response must not count for another handler.
  running = undefined;
  throw new Error('The thread that loads handlers during synthesis has failed. Synthesize again.', { cause: line });
}

function startRelay(): Relay {
  const { port1: port, port2 } = new MessageChannel();
  const signal = new Int32Array(new SharedArrayBuffer(Int32Array.BYTES_PER_ELEMENT));
  const program = path.join(PROGRAMS, 'load-bundle.js');
  const workerData: RelayData = { port: port2, signal, program, env: ENVIRONMENT, maxLoadMs: MAX_LOAD_MS };

  // The app's own options would make the thread load `ts-node`. Without them, it cannot read Yarn's archives itself.
  const code = fs.readFileSync(path.join(PROGRAMS, 'load-relay.js'), 'utf8');
  const worker = new Worker(code, { eval: true, env: {}, execArgv: [], workerData, transferList: [port2] });
  // The load that gets no response reports the failure.
  worker.on('error', () => {}).unref();

  // Both end as soon as the app's synchronous code has run.
  void Promise.resolve().then(() => {
    running = undefined;
    port.close();
  });
  return { port, signal };
}
