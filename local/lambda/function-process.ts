/** Manages the child process that runs a function, and every process that it starts. */
import { ChildProcess, spawn } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { Socket } from 'node:net';
import { Readable } from 'node:stream';
import { setImmediate as turn } from 'node:timers/promises';
import { getOperatingSystem } from '../operating-system';
import { LineSplitter } from '../shared/line-splitter';

/** The program that runs a function. */
export interface Program {
  /** The name or path of the executable. */
  readonly command: string;
  readonly args: readonly string[];

  /** Environment variables that the language needs. The function's variables take precedence. */
  readonly environment?: Readonly<Record<string, string>>;
}

export interface ProcessSettings {
  readonly program: Program;
  readonly folder: string;

  /** These variables take precedence over the program's. */
  readonly environment: Readonly<Record<string, string>>;

  /** Called for every line that the process writes. */
  readonly onLine: (stream: 'stdout' | 'stderr', line: string) => void;
}

/** How a process exited. Exactly one of the two fields is set. */
export interface ProcessExit {
  readonly status: number | null;
  readonly signal: NodeJS.Signals | null;
}

export type ProcessEnd =
  { readonly kind: 'exit'; readonly exit: ProcessExit } | { readonly kind: 'not-started'; readonly reason: string };

/** How long to wait for a killed process's output to close. Its own children may keep the output open. */
const CLOSE_GRACE_MS = 250;

const KB_PER_MB = 1024;

/** This is often enough to stop a runaway loop before it exhausts the machine's memory, and still cheap. */
const MEMORY_INTERVAL_MS = 20;

export class FunctionProcess {
  /** Resolves when the process ends, and never rejects. Any wait for the process must also wait for this. */
  public readonly ended: Promise<ProcessEnd>;

  private readonly system = getOperatingSystem();
  private readonly child: ChildProcess;
  private readonly outputClosed: Promise<void>;
  private readonly splitters: readonly LineSplitter[];
  private killed = false;
  /** After the exit, the PID may be reused by another process. */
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
      ...this.system.functionOptions,
    });
    this.child.unref();
    for (const pipe of this.child.stdio) if (pipe instanceof Socket) pipe.unref();

    this.outputClosed = new Promise((resolve) => this.child.once('close', () => resolve()));
    this.ended = new Promise((resolve) => {
      this.child.once('error', (error) => resolve({ kind: 'not-started', reason: error.message }));
      this.child.once('exit', (status, signal) => {
        // Kill any processes that it started in the background.
        this.system.kill(this.child);
        this.exited = true;
        resolve({ kind: 'exit', exit: { status, signal } });
      });
    });

    const { stdout, stderr } = this.child;
    this.splitters = [
      readLines(stdout, (line) => onLine('stdout', line)),
      readLines(stderr, (line) => onLine('stderr', line)),
    ];
  }

  /** The PID, or undefined if the process could not be started. */
  public get pid(): number | undefined {
    return this.child.pid;
  }

  /** Whether the process has started, and has neither exited nor been killed. */
  public get alive(): boolean {
    return !this.killed && this.pid !== undefined && !this.exited;
  }

  /** Pauses the process and everything it started, as far as the operating system can. */
  public freeze(): void {
    if (!this.exited) this.system.freeze(this.child);
  }

  public thaw(): void {
    if (!this.exited) this.system.thaw(this.child);
  }

  /** Kills the process and its children. Resolves when it has exited and its output has been read. */
  public async kill(): Promise<void> {
    this.killed = true;
    if (!this.exited) this.system.kill(this.child);
    const { kind } = await this.ended;
    if (kind === 'not-started') return;
    let timer: NodeJS.Timeout | undefined;
    await Promise.race([this.outputClosed, new Promise((resolve) => (timer = setTimeout(resolve, CLOSE_GRACE_MS)))]);
    clearTimeout(timer);
  }

  /**
   * Calls `exceeded` while the process uses more memory than the limit. This works only on Linux. Elsewhere, only the
   * language's heap limit applies, which does not count buffers.
   *
   * @returns a function that stops watching
   */
  public watchMemory(megabytes: number, exceeded: () => void): () => void {
    const timer = setInterval(() => {
      if (usedKilobytes(this.pid) > megabytes * KB_PER_MB) exceeded();
    }, MEMORY_INTERVAL_MS).unref();
    return () => clearInterval(timer);
  }

  /** Reads what the process wrote before it was frozen. That output is in the pipe, and takes two event loop turns. */
  public async outputRead(): Promise<void> {
    await turn();
    await turn();
    for (const splitter of this.splitters) splitter.end();
  }
}

function readLines(output: Readable | null, onLine: (line: string) => void): LineSplitter {
  const splitter = new LineSplitter(onLine);
  output?.setEncoding('utf8').on('data', (line: string) => splitter.add(line));
  return splitter;
}

/** Returns the memory that the process has allocated, without shared file mappings, or 0 if it is unknown. */
function usedKilobytes(pid: number | undefined): number {
  try {
    return Number(/^RssAnon:\s+(\d+) kB$/m.exec(readFileSync(`/proc/${pid}/status`, 'utf8'))?.[1] ?? 0);
  } catch {
    return 0;
  }
}
