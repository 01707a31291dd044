/** Computes the contents of a report. They depend only on the operation's events. */
import { StatusCategory, classifyStatus, STACK_TYPE, StackEvent } from '../../cloudformation/events/stack-event';
import {
  CREATION_CANCELLED,
  RESOURCES_FAILED,
  UPDATE_CANCELLED,
  USER_INITIATED,
} from '../../cloudformation/protocol/messages';

/** One operation on one resource. */
export interface Bar {
  /** Milliseconds since the first event. */
  readonly from: number;
  readonly to: number;
  /** The last status that was reported for the operation. */
  readonly status: StackEvent['status'];
  /** `cancelled` means that the operation failed only because another one had failed. */
  readonly outcome: StatusCategory | 'cancelled';
}

/** One resource, or the stack itself. */
export interface Row {
  readonly logicalId: string;
  readonly type: string;
  /** There are several bars if a creation or an update was rolled back. */
  readonly bars: readonly Bar[];
}

/**
 * Builds one row per resource, in the order in which the operation reached them.
 *
 * @param events the events of one operation, oldest first
 */
export function buildTimeline(events: readonly StackEvent[]) {
  const start = events[0]?.timestamp ?? new Date(0);
  const durationMs = (events.at(-1)?.timestamp ?? start).getTime() - start.getTime();

  const resources = new Map<string, StackEvent[]>();
  for (const event of events) {
    resources.set(toResourceKey(event), [...(resources.get(toResourceKey(event)) ?? []), event]);
  }

  const rows = [...resources.values()].map((own): Row => {
    const { logicalId = '', type = '' } = own[0] ?? {};
    return { logicalId, type, bars: buildBars(own, start, durationMs) };
  });
  return { start, durationMs, rows };
}

/** Returns the events that explain a failure. */
export function listFailures(events: readonly StackEvent[]): readonly StackEvent[] {
  const failures = events.filter(
    (event) => ['failed', 'rolled-back'].includes(classifyStatus(event.status)) && explainsFailure(event),
  );
  // A deletion is attempted several times. Only its last failure is shown.
  return [...new Map(failures.map((event) => [`${toResourceKey(event)}|${event.status}`, event])).values()];
}

function explainsFailure({ type, reason }: StackEvent): boolean {
  if (reason === undefined || isCancellation(reason)) return false;
  // A stack's reason often just lists the failed resources, which have their own events.
  return type !== STACK_TYPE || (reason !== USER_INITIATED && !reason.includes(RESOURCES_FAILED));
}

function isCancellation(reason: string | undefined): boolean {
  return reason === CREATION_CANCELLED || reason === UPDATE_CANCELLED;
}

function toResourceKey({ stackId, type, logicalId }: StackEvent): string {
  return `${stackId}|${type}|${logicalId}`;
}

function buildBars(events: readonly StackEvent[], start: Date, durationMs: number): readonly Bar[] {
  const bars: Bar[] = [];
  let open: { from: number; status: StackEvent['status'] } | undefined;

  for (const { status, timestamp, reason } of events) {
    const now = timestamp.getTime() - start.getTime();
    if (status.endsWith('_IN_PROGRESS')) {
      if (open?.status === status) continue;
      if (open !== undefined) bars.push({ ...open, to: now, outcome: inferOutcome(open.status, status) });
      open = { from: now, status };
    } else {
      bars.push({
        from: open?.from ?? now,
        to: now,
        status,
        outcome: isCancellation(reason) ? 'cancelled' : classifyStatus(status),
      });
      open = undefined;
    }
  }

  if (open !== undefined) bars.push({ ...open, to: durationMs, outcome: 'unfinished' });
  return bars;
}

/** Infers the outcome of a stack's phase from the next one, such as a rollback or the cleanup after an update. */
function inferOutcome(status: StackEvent['status'], next: StackEvent['status']): StatusCategory {
  if (next.includes('ROLLBACK') && !status.includes('ROLLBACK')) return 'failed';
  if (next.includes('CLEANUP')) return status.includes('ROLLBACK') ? 'rolled-back' : 'complete';
  return 'unfinished';
}

/** Round intervals for the time axis, in seconds. */
const STEPS_SECONDS = [
  0.01, 0.02, 0.05, 0.1, 0.2, 0.5, 1, 2, 5, 10, 20, 30, 60, 120, 300, 600, 1200, 1800, 3600, 7200,
] as const;
/** The number of labels that fit on a phone. */
const MAX_TICKS = 5;
const MS_PER_SECOND = 1000;

/** Returns the interval of the time axis, and the label at the end of each interval. */
export function buildAxis(durationMs: number) {
  const stepMs =
    STEPS_SECONDS.map((step) => step * MS_PER_SECOND).find((step) => durationMs / step <= MAX_TICKS) ?? durationMs;
  const labels = Array.from(
    { length: Math.floor(durationMs / stepMs) },
    (_, index) => `${((index + 1) * stepMs) / MS_PER_SECOND} s`,
  );
  return { stepMs, labels };
}

/** Formats a duration as `2.30 s`. It always has two decimals, so that a column of durations is easy to compare. */
export function formatSeconds(ms: number): string {
  return `${(ms / MS_PER_SECOND).toFixed(2)} s`;
}
