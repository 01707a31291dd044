/** Recognizes replacements in a stack's events. No single event has both physical IDs. */
import { StackEvent } from './stack-event';
import { stripIdSuffix } from '../../../src/wire';
import { hasRoutineIdChanges } from '../../../src/wire/routine-ids';

export class Replacements {
  /** The physical ID of each resource when its current update began. */
  private readonly idsBefore = new Map<string, string>();

  /**
   * Call it with every event, in order.
   *
   * @returns a sentence with both IDs, if the event completes a replacement
   */
  observe({ stackId, logicalId, type, status, physicalId }: StackEvent): string | undefined {
    const key = `${stackId}|${logicalId}`;
    const before = this.idsBefore.get(key);
    if (physicalId === undefined || hasRoutineIdChanges(type)) return undefined;

    if (status === 'UPDATE_IN_PROGRESS' || status === 'UPDATE_ROLLBACK_IN_PROGRESS') {
      if (before === undefined) this.idsBefore.set(key, physicalId);
      return undefined;
    }

    this.idsBefore.delete(key);
    if (before === undefined || before === physicalId || !status.endsWith('_COMPLETE')) return undefined;

    const [oldId, newId] = shortenIds(before, physicalId);
    return `replaced "${oldId}" with "${newId}"`;
  }
}

/** Removes the runtime's suffix from two physical IDs, unless nothing else distinguishes them. */
export function shortenIds(one: string, other: string): readonly string[] {
  return stripIdSuffix(one) === stripIdSuffix(other) ? [one, other] : [one, other].map(stripIdSuffix);
}
