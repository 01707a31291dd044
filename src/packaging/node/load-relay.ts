/**
 * A thread that passes requests to the process of load-bundle.ts, and replaces that process if a bundle crashes or
 * blocks it. load-process.ts evaluates this file, so it can only import modules of Node.js.
 */
import { ChildProcess, spawn } from 'child_process';
import { createInterface } from 'readline';
import { setTimeout } from 'timers/promises';
import { MessagePort, workerData } from 'worker_threads';

export interface RelayData {
  readonly port: MessagePort;
  readonly signal: Int32Array;
  readonly program: string;
  readonly env: NodeJS.ProcessEnv;
  readonly maxLoadMs: number;
}

/** How long the code may keep running after its load. A shorter time only starts more processes. */
const MAX_PENDING_MS = 500;

interface Loader {
  readonly child: ChildProcess;
  readonly lines: AsyncIterator<string>;
}

const { port, signal, program, env, maxLoadMs }: RelayData = workerData;
let loader: Loader | undefined;

function start(): Loader {
  const child = spawn(process.execPath, [program], { env, stdio: ['ignore', 'pipe', 'ignore', 'ipc'] });
  // A process that has failed prints no line.
  child.on('error', () => {});
  if (!child.stdout) throw new Error('Cannot start a process, probably because too many files are open.');
  return { child, lines: createInterface(child.stdout)[Symbol.asyncIterator]() };
}

function stop(): void {
  loader?.child.kill('SIGKILL');
  loader = undefined;
}

/** Returns undefined if the process ends, or takes too long. */
async function readLine({ lines }: Loader, ms: number): Promise<string | undefined> {
  const next = await Promise.race([lines.next(), setTimeout(ms, undefined, { ref: false })]);
  return next?.value;
}

/** Returns the findings as JSON, or an empty string if there are none. */
async function load(request: object): Promise<string> {
  const current = (loader ??= start());
  current.child.send(request);

  const found = await readLine(current, maxLoadMs);
  const isReady = found !== undefined && (await readLine(current, MAX_PENDING_MS)) === '';
  if (!isReady) stop();
  return decodeURIComponent(found ?? '');
}

function respond(response: unknown): void {
  port.postMessage(response);
  Atomics.add(signal, 0, 1);
  Atomics.notify(signal, 0);
}

port.on('message', (request: object) => void load(request).then(respond, respond));
port.on('close', stop);
