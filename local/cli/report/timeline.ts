/** What a report shows, read off an operation's events alone: the same events are the same report. */
import { Outcome, outcomeOf, STACK_TYPE, StackEvent } from '../../cloudformation/events/stack-event';
import { CREATION_CANCELLED, UPDATE_CANCELLED } from '../../cloudformation/protocol/texts';

/** One operation on one thing. */
export interface Bar {
  /** Milliseconds since the first event. */
  readonly from: number;
  readonly to: number;
  /** The last that was told of the operation. */
  readonly status: StackEvent['status'];
  /** `cancelled` = it failed only because something else had failed. */
  readonly outcome: Outcome | 'cancelled';
}

/** One resource, or the stack itself. */
export interface Row {
  readonly logicalId: string;
  readonly type: string;
  /** More than one when what was created, or changed, was changed back or deleted. */
  readonly bars: readonly Bar[];
}

/** Rows stand in the order in which the operation came to them. @param events of one operation, oldest first */
export function timelineOf(events: readonly StackEvent[]) {
  const start = events[0]?.timestamp ?? new Date(0);
  const durationMs = (events.at(-1)?.timestamp ?? start).getTime() - start.getTime();
  const things = new Map<string, StackEvent[]>();
  for (const event of events) things.set(keyOf(event), [...(things.get(keyOf(event)) ?? []), event]);
  const rows = [...things.values()].map((own): Row => {
    const { logicalId = '', type = '' } = own[0] ?? {};
    return { logicalId, type, bars: barsOf(own, start, durationMs) };
  });
  return { start, durationMs, rows };
}

/** The events that tell why something failed. */
export function failuresOf(events: readonly StackEvent[]): readonly StackEvent[] {
  const failures = events.filter(
    (event) => ['failed', 'rolled-back'].includes(outcomeOf(event.status)) && tellsWhy(event),
  );
  // A deletion is tried several times: its last failure stands for all.
  return [...new Map(failures.map((event) => [`${keyOf(event)}|${event.status}`, event])).values()];
}

function tellsWhy({ type, reason }: StackEvent): boolean {
  if (reason === undefined || isCancellation(reason)) return false;
  // A stack's own reason often only lists the resources that failed, each of which has told why.
  return type !== STACK_TYPE || !/^User Initiated$|The following resource\(s\) failed to /.test(reason);
}

function isCancellation(reason: string | undefined): boolean {
  return reason === CREATION_CANCELLED || reason === UPDATE_CANCELLED;
}

function keyOf({ stackId, type, logicalId }: StackEvent): string {
  return `${stackId}|${type}|${logicalId}`;
}

function barsOf(events: readonly StackEvent[], start: Date, durationMs: number): readonly Bar[] {
  const bars: Bar[] = [];
  let open: { from: number; status: StackEvent['status'] } | undefined;
  for (const { status, timestamp, reason } of events) {
    const now = timestamp.getTime() - start.getTime();
    if (status.endsWith('_IN_PROGRESS')) {
      if (open?.status === status) continue;
      if (open !== undefined) bars.push({ ...open, to: now, outcome: turned(open.status, status) });
      open = { from: now, status };
    } else {
      bars.push({
        from: open?.from ?? now,
        to: now,
        status,
        outcome: isCancellation(reason) ? 'cancelled' : outcomeOf(status),
      });
      open = undefined;
    }
  }
  if (open !== undefined) bars.push({ ...open, to: durationMs, outcome: 'unfinished' });
  return bars;
}

/** How a stack's operation ended that turned into another: `UPDATE_IN_PROGRESS` into a rollback, or into the clean-up. */
function turned(status: StackEvent['status'], next: StackEvent['status']): Outcome {
  if (next.includes('ROLLBACK') && !status.includes('ROLLBACK')) return 'failed';
  if (next.includes('CLEANUP')) return status.includes('ROLLBACK') ? 'rolled-back' : 'complete';
  return 'unfinished';
}

/** Steps that people count in, in seconds. */
const STEPS_SECONDS = [
  0.01, 0.02, 0.05, 0.1, 0.2, 0.5, 1, 2, 5, 10, 20, 30, 60, 120, 300, 600, 1200, 1800, 3600, 7200,
] as const;
/** A phone has room for so many labels. */
const MOST_TICKS = 5;
const MS_PER_SECOND = 1000;

/** @returns how long a step is, and what stands at the end of each */
export function axisOf(durationMs: number) {
  const stepMs =
    STEPS_SECONDS.map((step) => step * MS_PER_SECOND).find((step) => durationMs / step <= MOST_TICKS) ?? durationMs;
  const labels = Array.from(
    { length: Math.floor(durationMs / stepMs) },
    (_, index) => `${((index + 1) * stepMs) / MS_PER_SECOND} s`,
  );
  return { stepMs, labels };
}

/** `2.30 s`: as many digits as any other duration, so that a column of them can be compared. */
export function seconds(ms: number): string {
  return `${(ms / MS_PER_SECOND).toFixed(2)} s`;
}
