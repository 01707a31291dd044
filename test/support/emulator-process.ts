/** Runs an emulator as a child process, and reports its output if it exits before it is stopped. */
import { spawn } from 'node:child_process';
import { closeSync, mkdtempSync, openSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';

/** An emulator prints this once it has its port. A health check could reach another process that has taken the port. */
const LISTENING = /Running on (http:\/\/[\d.]+:\d+)\s/;
const PORT_TAKEN = /already in use/;

const MAX_ATTEMPTS = 3;
/** ministack imports fifty services, possibly on a busy machine. */
const MAX_START_MS = 120_000;
const POLL_MS = 50;
const SHOWN_LINES = 60;

export interface EmulatorCommand {
  /** What messages call the emulator. */
  readonly name: string;
  readonly program: string;
  readonly args?: readonly string[];
  /** In addition to those of this process. */
  readonly variables?: Readonly<Record<string, string>>;
}

export interface EmulatorProcess {
  readonly endpoint: string;
  /** Returns the last lines that it has printed. */
  readOutput(): string;
  stop(): Promise<void>;
}

type ExitListener = (report: string) => void;

/**
 * Starts an emulator, and waits until it listens.
 *
 * @param createCommand is called for each attempt, because another process can take a free port before the emulator
 * @param onExit is called if the emulator exits later, unless it was stopped
 */
export async function startEmulator(
  createCommand: () => EmulatorCommand | Promise<EmulatorCommand>,
  onExit: ExitListener = (report) => void process.stderr.write(`${report}\n`),
): Promise<EmulatorProcess> {
  for (let attempt = 1; ; attempt += 1) {
    try {
      return await startOnce(await createCommand(), onExit);
    } catch (error) {
      if (attempt === MAX_ATTEMPTS || !PORT_TAKEN.test(String(error))) throw error;
    }
  }
}

async function startOnce(command: EmulatorCommand, onExit: ExitListener): Promise<EmulatorProcess> {
  const child = new LoggedProcess(command);

  const end = Date.now() + MAX_START_MS;
  while (child.exitReport === undefined && Date.now() < end) {
    const endpoint = LISTENING.exec(child.readLog())?.[1];
    if (endpoint !== undefined) {
      child.onExit = onExit;
      return { endpoint, readOutput: () => child.readLastLines(), stop: async () => child.stop() };
    }
    await delay(POLL_MS);
  }

  const report = child.exitReport ?? child.describe(`did not listen within ${MAX_START_MS / 1000} seconds`);
  await child.stop();
  throw new Error(report);
}

/** Its output goes to a file, because a full pipe would block it while a test waits for a synchronous command. */
class LoggedProcess {
  /** How the process has ended, with its output. */
  exitReport?: string;
  onExit?: ExitListener;

  private readonly folder = mkdtempSync(join(tmpdir(), 'emulator-'));
  private readonly log = join(this.folder, 'output.log');
  private readonly kill: () => void;
  private readonly ended: Promise<void>;

  constructor(private readonly command: EmulatorCommand) {
    const { program, args = [], variables } = command;
    const output = openSync(this.log, 'a');
    const child = spawn(program, args, { env: { ...process.env, ...variables }, stdio: ['pipe', output, output] });
    closeSync(output);

    this.kill = () => child.kill();
    this.ended = new Promise<string>((resolve) => {
      child.on('error', ({ message }) => resolve(`could not be started (${message})`));
      child.on('exit', (code, signal) => resolve(`exited with ${code ?? signal}`));
    }).then((event) => {
      this.exitReport = this.describe(event);
      this.onExit?.(this.exitReport);
    });
  }

  readLog(): string {
    return readFileSync(this.log, 'utf8');
  }

  readLastLines(): string {
    return this.readLog().trimEnd().split('\n').slice(-SHOWN_LINES).join('\n');
  }

  describe(event: string): string {
    return `${this.command.name} ${event}. Its last output:\n${this.readLastLines()}`;
  }

  async stop(): Promise<void> {
    this.onExit = undefined;
    this.kill();
    await this.ended;
    rmSync(this.folder, { recursive: true, force: true });
  }
}
