/**
 * Handles the signals that end a command which changes stacks. Their default action would lose the state, and leave
 * its lock.
 *
 * | signal                                      | the command                       |
 * |---------------------------------------------|-----------------------------------|
 * | the first SIGINT during a stack's operation | cancels that operation            |
 * | any other SIGINT, SIGTERM, SIGHUP           | saves the state and exits at once |
 *
 * SIGTERM does not roll back, because SIGKILL usually follows within seconds.
 */
import { PROGRAM } from './help';
import { Io } from './output/screen';
import { ExitCode } from './usage-error';
import { getErrorMessage } from '../shared/json';

const SIGNALS: readonly NodeJS.Signals[] = ['SIGINT', 'SIGTERM', 'SIGHUP'];

export class Interruptions {
  /** Whether Ctrl+C has cancelled an operation. */
  public hasCancelled = false;
  /** Saves the state. It is set while the stacks are open. */
  public save: (() => Promise<void>) | undefined;
  /** It is set while an operation runs. */
  private cancel: (() => void) | undefined;

  constructor(private readonly io: Io) {}

  /** Handles the signals until `command` ends. */
  async listenDuring(command: () => Promise<ExitCode>): Promise<ExitCode> {
    const listener = (signal: NodeJS.Signals): void => void this.handle(signal);
    for (const signal of SIGNALS) process.on(signal, listener);
    try {
      return await command();
    } finally {
      for (const signal of SIGNALS) process.off(signal, listener);
    }
  }

  /** Runs the operation of one stack, during which the first Ctrl+C calls `cancel`. */
  async runCancellable<T>(operation: () => Promise<T>, cancel: () => void): Promise<T> {
    this.cancel = cancel;
    try {
      return await operation();
    } finally {
      this.cancel = undefined;
    }
  }

  private async handle(signal: NodeJS.Signals): Promise<void> {
    if (this.cancel !== undefined && signal === 'SIGINT' && !this.hasCancelled) {
      this.hasCancelled = true;
      return this.cancel();
    }

    const { stderr } = this.io;
    if (this.cancel !== undefined && signal !== 'SIGINT')
      stderr.write(`Exiting on ${signal}. What is being created may be orphaned.\n`);
    await this.save?.().catch((error: unknown) => stderr.write(`${PROGRAM}: ${getErrorMessage(error)}\n`));
    process.exit(ExitCode.INTERRUPTED);
  }
}
