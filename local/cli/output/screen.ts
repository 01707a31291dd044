/** Wraps standard output. It masks signed URLs and, on a terminal, keeps a progress line at the bottom. */
import { mask } from './mask';
import { EventOutput } from '../../cloudformation/events/stack-event-printer';

export interface TerminalStream extends EventOutput {
  readonly columns?: number;
}

/** The width to assume if the terminal does not report one. */
const DEFAULT_COLUMNS = 80;
/** Moves the cursor to the start of the line, and clears the line. */
const CLEAR_LINE = '\r\u001b[2K';

export class Screen implements EventOutput {
  private status = '';
  /** What is written while a question waits for its reply. */
  private held: string[] | undefined;

  constructor(private readonly stream: TerminalStream) {}

  get isTTY(): boolean {
    return this.stream.isTTY === true;
  }

  write(text: string): void {
    if (this.held !== undefined) return void this.held.push(text);
    const { status } = this;
    this.showStatus('');
    this.stream.write(mask(text));
    this.showStatus(status);
  }

  /** Holds back all output during `ask`, so that its question stays the last line while other resources continue. */
  async holdWhile(ask: () => Promise<string>): Promise<string> {
    this.showStatus('');
    const held: string[] = [];
    this.held = held;

    try {
      return await ask();
    } finally {
      this.held = undefined;
      for (const text of held) this.write(text);
    }
  }

  /** Replaces the progress line on a terminal. An empty string removes the line. */
  showStatus(text: string): void {
    if (!this.isTTY || text === this.status || this.held !== undefined) return;

    // Some terminals report 0 if their width is unknown.
    const { columns = 0 } = this.stream;
    const width = (columns > 0 ? columns : DEFAULT_COLUMNS) - 1;
    // A line that wraps could not be cleared.
    const line = mask(text)
      .replaceAll(/[^\x20-\x7e]/g, '?')
      .slice(0, width);

    this.stream.write(`${CLEAR_LINE}${line}`);
    this.status = text;
  }
}

/** The standard streams of the process that runs a command. */
export interface Io {
  readonly stdout: TerminalStream;
  readonly stderr: { write(text: string): unknown };
  /** Asks the user, and returns the reply. It is absent unless the command runs on a terminal. */
  readonly ask?: (question: string, signal: AbortSignal) => Promise<string>;
  /** Reads all of standard input. */
  readStdin(): Promise<string>;
}
