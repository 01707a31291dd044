/** Tracks the resources that an operation is waiting for. */
import { LOCAL_PREFIX, STACK_TYPE, StackEvent } from '../../cloudformation/events/stack-event';
import { WAIT_PHRASES } from '../../shared/phrases';
import { PendingWork } from '../../step-functions/step-functions';

/** Shorter waits show no progress, because the line would only flash. */
const LONG_MS = 2000;

/** How long the output is silent before the first permanent line. Each line doubles this, up to the maximum. */
const FIRST_SILENCE_MS = 5000;
const MAX_SILENCE_MS = 25_000;

/** Advice that is shown after a wait of 15 seconds without news. */
const ADVICE = { afterMs: 15_000, message: '. If it is stuck, press Ctrl+C and rerun with --logs --timeout 20.' };

interface Waiting {
  readonly logicalId: string;
  readonly status: StackEvent['status'];
  readonly since: number;
  /** The latest news: the function's `pending` value, or an error. */
  news?: string;
}

export class Progress {
  /** The resources in progress, by stack and logical ID. A map keeps them in order, oldest first. */
  private readonly waiting = new Map<string, Waiting>();
  private silentSince = 0;
  private postponedAt = 0;
  private silenceMs = FIRST_SILENCE_MS;

  observe({ stackId, logicalId, type, status, timestamp, reason }: StackEvent): void {
    this.silentSince = timestamp.getTime();
    this.silenceMs = FIRST_SILENCE_MS;
    if (type === STACK_TYPE) return;
    const key = `${stackId}|${logicalId}`;
    const before = this.waiting.get(key);
    if (!status.endsWith('_IN_PROGRESS')) this.waiting.delete(key);
    else if (before?.status !== status) this.waiting.set(key, { logicalId, status, since: timestamp.getTime() });
    else if (reason !== undefined && explainsWait(reason)) before.news = reason.slice(LOCAL_PREFIX.length);
  }

  observePending({ stackId, logicalId, pending }: PendingWork): void {
    const waiting = this.waiting.get(`${stackId}|${logicalId}`);
    if (waiting !== undefined) waiting.news = `pending ${JSON.stringify(pending)}`;
  }

  /** Starts the wait for the advice again, because resources are waiting for the CLI itself. */
  postponeAdvice(now: number): void {
    this.postponedAt = now;
  }

  /**
   * Returns a line such as `Thing CREATE_IN_PROGRESS for 12 s, pending "restoring" (and 2 more)`, or an empty string if
   * nothing has taken long.
   */
  formatLine(now: number): string {
    const [oldest, ...others] = [...this.waiting.values()].filter(({ since }) => now - since >= LONG_MS);
    if (oldest === undefined) return '';
    const advice = now - Math.max(oldest.since, this.postponedAt) < ADVICE.afterMs ? '' : ADVICE.message;
    const more = others.length === 0 ? '' : ` (and ${others.length} more)`;
    const end = oldest.news === undefined ? more + advice : `, ${oldest.news}${more}`;
    return `${oldest.logicalId} ${oldest.status} for ${Math.floor((now - oldest.since) / 1000)} s${end}`;
  }

  /** Returns the same line for output that cannot be overwritten, but only after a silence. Otherwise it is empty. */
  formatLineAfterSilence(now: number): string {
    const line = this.formatLine(now);
    if (line === '' || now - this.silentSince < this.silenceMs) return '';
    this.silentSince = now;
    this.silenceMs = Math.min(this.silenceMs * 2, MAX_SILENCE_MS);
    return line;
  }
}

/** Other reports are about properties. */
function explainsWait(reason: string): boolean {
  return Object.values(WAIT_PHRASES).some((phrase) => reason.startsWith(LOCAL_PREFIX + phrase));
}
