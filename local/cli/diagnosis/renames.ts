/** Recognizes a renamed construct in a deployment's events, because its old resource may have deleted the thing. */
import { reportsConflict } from '../../../lambda/shared/conflict';
import { HAS_NO_MARK } from '../../../lambda/shared/phrases';
import { stripIdSuffix } from '../../../src/wire';
import { AWS_CALL_TYPE } from '../../../src/wire/aws-call';
import { hasRoutineIdChanges } from '../../../src/wire/routine-ids';
import { isCustomResource, StackEvent } from '../../cloudformation/events/stack-event';
import { StackResult } from '../../cloudformation/stack/descriptions';
import { LogLine } from '../../lambda/invocation';
import { toRecord, tryParseJson } from '../../shared/json';

/** One `AwsCall` has left its thing to another (lambda/aws-call/holders.ts). */
export interface Handover {
  readonly message: string;
  readonly logicalIds: readonly string[];
}

export function parseHandover(line: LogLine): Handover | undefined {
  const { message, holder, leaving } = toRecord(tryParseJson(line.message));
  if (typeof message !== 'string' || typeof holder !== 'string' || typeof leaving !== 'string') return undefined;
  return { message, logicalIds: [holder, leaving] };
}

/** A renamed construct is created while its old resource still has the thing. */
export function mayBeFailedRename({ status, events }: StackResult): boolean {
  if (status !== 'UPDATE_ROLLBACK_COMPLETE') return false;
  // The result's own reason lacks the cause if the resource is in a nested stack.
  const reasons = events.flatMap((event) => (event.status === 'CREATE_FAILED' ? [event.reason ?? ''] : []));
  // The thing of a renamed construct would have its old resource's mark.
  return reasons.some((reason) => reportsConflict(reason) && !reason.includes(HAS_NO_MARK));
}

/** @param settled the resources whose thing is known to have been handed over */
export function findRenameHint(events: readonly StackEvent[], settled: ReadonlySet<string>): string | undefined {
  const others = events.filter(({ logicalId }) => !settled.has(logicalId));
  return findSameIdHint(others) ?? findRenamedCallHint(others);
}

/** An `AwsCall` usually has a default ID, which does not show whether two resources name one thing. */
function findRenamedCallHint(events: readonly StackEvent[]): string | undefined {
  const listCalls = (wanted: StackEvent['status']): string[] =>
    events.filter(({ type, status }) => type === AWS_CALL_TYPE && status === wanted).map(({ logicalId }) => logicalId);

  const created = listCalls('CREATE_COMPLETE');
  // A resource that was replaced is deleted, too.
  const removed = listCalls('DELETE_COMPLETE').filter((id) => !listCalls('UPDATE_COMPLETE').includes(id));
  if (created.length === 0 || removed.length === 0) return undefined;

  return (
    `Created: ${created.join(', ')}. Deleted: ${removed.join(', ')}. If that is a renamed construct, any onDelete ` +
    'has deleted its thing. To keep the thing on AWS, call Things.of(construct).keepLogicalIds with its old path before ' +
    'you deploy there. Locally, start with a new state file.'
  );
}

/** A renamed construct is a new resource. If it has the same physical ID, the old resource's Delete may delete it. */
function findSameIdHint(events: readonly StackEvent[]): string | undefined {
  const things = events
    .filter(({ type }) => isCustomResource(type) && !hasRoutineIdChanges(type) && type !== AWS_CALL_TYPE)
    .map((event) => ({ ...event, id: stripIdSuffix(event.physicalId ?? '') }));

  for (const { logicalId, type, id } of things.filter(({ status }) => status === 'DELETE_COMPLETE')) {
    const successor = things.find(
      (other) =>
        other.status === 'CREATE_COMPLETE' && other.type === type && other.id === id && other.logicalId !== logicalId,
    );
    if (successor === undefined) continue;

    return (
      `${logicalId} was deleted, and ${successor.logicalId} has the same physical ID "${id}". Unless the handler ` +
      'uses ownership marks, that thing is gone. Keep the logical ID when you rename a construct.'
    );
  }
  return undefined;
}
