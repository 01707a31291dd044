/** Prints stack events as the CDK's command line and CloudFormation's console list them. */
import { HERE, isCustomResource, Outcome, outcomeOf, StackEvent } from './stack-event';
import { ownWords } from '../protocol/texts';

/** ANSI's foreground colours; Node's own `styleText` looks at the standard output instead of where events go. */
const [RED, GREEN, YELLOW, BLUE] = [31, 32, 33, 34];
const COLOURS: Readonly<Record<Outcome, number>> = {
  complete: GREEN,
  deleted: GREEN,
  failed: RED,
  'rolled-back': YELLOW,
  kept: YELLOW,
  unfinished: BLUE,
};

/** Where lines go: `process.stdout`, or anything with a `write`. */
export interface EventOutput {
  readonly isTTY?: boolean;
  write(text: string): unknown;
}

/** Widths of the columns; longer texts push the next column to the right. */
const STATUS_WIDTH = 28;
const TYPE_WIDTH = 28;
const INDENT = ' '.repeat(11);

export interface StackEventPrinterOptions {
  /**
   * Whether every event is printed, with its whole reason, as CloudFormation's console does.
   *
   * @default false: what became of each custom resource, whatever failed, and the beginning of a rollback; a handler's own words as the reason
   */
  readonly verbose?: boolean;

  /**
   * Whether statuses are coloured.
   *
   * @default - yes on a terminal, unless the environment holds `NO_COLOR` (https://no-color.org)
   */
  readonly color?: boolean;
}

/**
 * Prints one event at a time: time, status, type, logical id, how long it took, and the reason below.
 *
 *     new LocalCloudFormation(assembly, { onEvent: (event) => printer.print(event) })
 */
export class StackEventPrinter {
  private readonly color: boolean;
  /** When the operation that is under way on each resource began. */
  private readonly begun = new Map<string, Date>();

  constructor(
    private readonly output: EventOutput,
    private readonly options: StackEventPrinterOptions = {},
  ) {
    this.color = options.color ?? (output.isTTY === true && process.env.NO_COLOR === undefined);
  }

  print(event: StackEvent): void {
    const line = this.line(event);
    if (this.options.verbose === true || isNews(event)) this.output.write(`${line}\n`);
  }

  private line(event: StackEvent): string {
    const time = event.timestamp.toISOString().slice(11, 19);
    const status = this.paint(event.status, event.status.padEnd(STATUS_WIDTH));
    const head = `${time} | ${status} | ${event.type.padEnd(TYPE_WIDTH)} | ${event.logicalId}${this.duration(event)}`;
    if (event.reason === undefined) return head;
    const reason = this.options.verbose === true ? event.reason : ownWords(event.reason);
    return `${head}\n${reason
      .split('\n')
      .map((line) => INDENT + this.paint(event.status, line))
      .join('\n')}`;
  }

  /** Time since the resource's own `…_IN_PROGRESS`, in seconds. */
  private duration({ stackId, logicalId, status, timestamp }: StackEvent): string {
    const key = `${stackId}|${logicalId}`;
    const start = this.begun.get(key);
    if (status.endsWith('_IN_PROGRESS')) {
      if (start === undefined) this.begun.set(key, timestamp);
      return '';
    }
    this.begun.delete(key);
    return start === undefined ? '' : ` (${((timestamp.getTime() - start.getTime()) / 1000).toFixed(1)} s)`;
  }

  private paint(status: StackEvent['status'], text: string): string {
    return this.color ? `\u001b[${COLOURS[outcomeOf(status)]}m${text}\u001b[39m` : text;
  }
}

function isNews({ type, status, reason = '' }: StackEvent): boolean {
  if (reason.startsWith(HERE) || status.endsWith('_FAILED') || status.endsWith('ROLLBACK_IN_PROGRESS')) return true;
  return isCustomResource(type) && !status.endsWith('_IN_PROGRESS');
}

/** Every event, for several at once; without colours, unless they are asked for. */
export function renderEvents(events: readonly StackEvent[], options: StackEventPrinterOptions = {}): string {
  const lines: string[] = [];
  const printer = new StackEventPrinter({ write: (text) => lines.push(text) }, { verbose: true, ...options });
  for (const event of events) printer.print(event);
  return lines.join('');
}
