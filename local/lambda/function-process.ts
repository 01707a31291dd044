/** A child process that runs a function, with everything that it starts. */
import { ChildProcess, spawn } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { Socket } from 'node:net';
import { Readable } from 'node:stream';
import { setImmediate as turn } from 'node:timers/promises';
import { isRecord } from '../json';
import { LineCutter } from '../line-cutter';

/** What is started to run a function. */
export interface Program {
  /** Name or path of the executable. */
  readonly command: string;
  readonly args: readonly string[];

  /** Variables that the language wants; the function's own win over them. */
  readonly environment?: Readonly<Record<string, string>>;
}

export interface ProcessSettings {
  readonly program: Program;
  readonly folder: string;

  /** Wins over the program's own. */
  readonly environment: Readonly<Record<string, string>>;

  /** Told of every line that the process writes. */
  readonly onLine: (stream: 'stdout' | 'stderr', text: string) => void;
}

/** How a process ended that was started: one of the two is set. */
export interface ProcessExit {
  readonly status: number | null;
  readonly signal: NodeJS.Signals | null;
}

export type ProcessEnd =
  { readonly kind: 'exit'; readonly exit: ProcessExit } | { readonly kind: 'not-started'; readonly reason: string };

/** A process that was killed has closed its output by then; what it started may hold it open. */
const CLOSE_GRACE_MS = 250;

const KB_PER_MB = 1024;

/** Often enough that a runaway loop does not swamp this machine, seldom enough to cost nothing. */
const MEMORY_INTERVAL_MS = 20;

export class FunctionProcess {
  /** Whoever waits for anything of the process waits for this, too. It never rejects. */
  public readonly ended: Promise<ProcessEnd>;

  private readonly child: ChildProcess;
  private readonly outputClosed: Promise<void>;
  private readonly cutters: readonly LineCutter[];
  private killed = false;
  /** After the exit, another process may get the id. */
  private exited = false;

  public constructor({
    program: { command, args, environment: wanted },
    folder,
    environment,
    onLine,
  }: ProcessSettings) {
    this.child = spawn(command, args, {
      cwd: folder,
      env: { ...wanted, ...environment },
      // A process group of its own: frozen, resumed and killed with everything it starts, and not interrupted from the terminal.
      detached: true,
      stdio: ['ignore', 'pipe', 'pipe'],
    });
    this.child.unref();
    this.outputClosed = new Promise((resolve) => this.child.once('close', () => resolve()));
    this.ended = new Promise((resolve) => {
      this.child.once('error', (error) => resolve({ kind: 'not-started', reason: error.message }));
      this.child.once('exit', (status, signal) => {
        // What it started in the background ends with it.
        this.signal('SIGKILL');
        this.exited = true;
        resolve({ kind: 'exit', exit: { status, signal } });
      });
    });
    const { stdout, stderr } = this.child;
    this.cutters = [
      readLines(stdout, (text) => onLine('stdout', text)),
      readLines(stderr, (text) => onLine('stderr', text)),
    ];
  }

  /** Undefined when it could not be started. */
  public get pid(): number | undefined {
    return this.child.pid;
  }

  /** Whether it can still do anything. */
  public get alive(): boolean {
    return !this.killed && this.pid !== undefined && !this.exited;
  }

  /** Sends a signal to the process and everything it started. */
  public signal(signal: NodeJS.Signals): void {
    if (this.exited || this.pid === undefined) return;
    try {
      process.kill(-this.pid, signal);
    } catch (error) {
      // ESRCH: all are gone; EPERM is how macOS says that only the dead are left.
      if (!isRecord(error) || (error.code !== 'ESRCH' && error.code !== 'EPERM')) throw error;
    }
  }

  /** Ends the process with everything it started. Resolves when it is gone and its output was read. */
  public async kill(): Promise<void> {
    this.killed = true;
    this.signal('SIGKILL');
    const { kind } = await this.ended;
    if (kind === 'not-started') return;
    let timer: NodeJS.Timeout | undefined;
    await Promise.race([this.outputClosed, new Promise((resolve) => (timer = setTimeout(resolve, CLOSE_GRACE_MS)))]);
    clearTimeout(timer);
  }

  /**
   * Calls back while the process uses more memory than that. Only Linux tells; elsewhere the limit of the
   * language's own heap alone holds, which sees no buffers.
   *
   * @returns what ends the watch
   */
  public watchMemory(megabytes: number, exceeded: () => void): () => void {
    const timer = setInterval(() => {
      if (usedKilobytes(this.pid) > megabytes * KB_PER_MB) exceeded();
    }, MEMORY_INTERVAL_MS).unref();
    return () => clearInterval(timer);
  }

  /** What the process wrote before it was frozen is in the pipe: two turns of the event loop read it. */
  public async outputRead(): Promise<void> {
    await turn();
    await turn();
    for (const cutter of this.cutters) cutter.end();
  }
}

function readLines(output: Readable | null, onLine: (text: string) => void): LineCutter {
  const cutter = new LineCutter(onLine);
  output?.setEncoding('utf8').on('data', (text: string) => cutter.add(text));
  if (output instanceof Socket) output.unref();
  return cutter;
}

/** What the process allocated, without the files that it maps and shares with others; 0 = nothing tells. */
function usedKilobytes(pid: number | undefined): number {
  try {
    return Number(/^RssAnon:\s+(\d+) kB$/m.exec(readFileSync(`/proc/${pid}/status`, 'utf8'))?.[1] ?? 0);
  } catch {
    return 0;
  }
}
