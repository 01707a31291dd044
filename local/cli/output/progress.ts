/** Knows what an operation waits for. */
import { HERE, STACK_TYPE, StackEvent } from '../../cloudformation/events/stack-event';
import { PendingWork } from '../../step-functions/step-functions';

/** Shorter waits show no progress: a line that flashes tells nothing. */
const LONG_MS = 2000;

/** Silence before the first line that stays. Each line doubles it, up to the longest silence. */
const FIRST_SILENCE_MS = 5000;
const LONGEST_SILENCE_MS = 25_000;

/** For a wait of 15 seconds without any news. */
const ADVICE = { afterMs: 15_000, text: '; stuck? Ctrl+C, then use --logs --timeout 20' };

interface Waiting {
  readonly logicalId: string;
  readonly status: StackEvent['status'];
  readonly since: number;
  /** What was told last: what its function calls pending, or what went wrong. */
  news?: string;
}

export class Progress {
  /** What is waited for, by stack and logical id; a map keeps the oldest first. */
  private readonly waiting = new Map<string, Waiting>();
  private silentSince = 0;
  private silenceMs = FIRST_SILENCE_MS;

  observe({ stackId, logicalId, type, status, timestamp, reason }: StackEvent): void {
    this.silentSince = timestamp.getTime();
    this.silenceMs = FIRST_SILENCE_MS;
    if (type === STACK_TYPE) return;
    const key = `${stackId}|${logicalId}`;
    const before = this.waiting.get(key);
    if (!status.endsWith('_IN_PROGRESS')) this.waiting.delete(key);
    else if (before?.status !== status) this.waiting.set(key, { logicalId, status, since: timestamp.getTime() });
    else if (reason?.startsWith(HERE) === true) before.news = reason.slice(HERE.length);
  }

  observePending({ stackId, logicalId, pending }: PendingWork): void {
    const waiting = this.waiting.get(`${stackId}|${logicalId}`);
    if (waiting !== undefined) waiting.news = `pending ${JSON.stringify(pending)}`;
  }

  /** Such as `Thing CREATE_IN_PROGRESS for 12 s, pending "restoring" (and 2 more)`; empty = nothing has taken long. */
  text(now: number): string {
    const [oldest, ...others] = [...this.waiting.values()].filter(({ since }) => now - since >= LONG_MS);
    if (oldest === undefined) return '';
    const advice = now - oldest.since < ADVICE.afterMs ? '' : ADVICE.text;
    const more = others.length === 0 ? '' : ` (and ${others.length} more)`;
    const end = oldest.news === undefined ? more + advice : `, ${oldest.news}${more}`;
    return `${oldest.logicalId} ${oldest.status} for ${Math.floor((now - oldest.since) / 1000)} s${end}`;
  }

  /** The same for outputs where a line stays: empty most of the time. */
  textAfterSilence(now: number): string {
    const text = this.text(now);
    if (text === '' || now - this.silentSince < this.silenceMs) return '';
    this.silentSince = now;
    this.silenceMs = Math.min(this.silenceMs * 2, LONGEST_SILENCE_MS);
    return text;
  }
}
