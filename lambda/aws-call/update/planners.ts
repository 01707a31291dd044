/**
 * Chooses the planner of an Update.
 *
 * | the old and the new `identity`                                                   | planner                  |
 * |----------------------------------------------------------------------------------|--------------------------|
 * | have the same length                                                             | declared.ts              |
 * | have other lengths, `onDelete` changes, and the inference would keep the thing   | declared.ts, which fails |
 * | otherwise, or one is missing                                                     | ../inference/            |
 */
import type { Change } from './change';
import { DECLARED, isDeclared } from './declared';
import type { Planner } from './facts';
import { applyFirst } from '../../shared/rules';
import { hasNewFixedId, isSameRequest } from '../compare';
import { INFERRED } from '../inference/planner';

export const choosePlanner = (change: Change): Planner =>
  isDeclared(change) || mayOrphan(change) ? DECLARED : INFERRED;

/** Whether the new `onDelete` may name another thing, which would leave none that deletes the old one. */
function mayOrphan(change: Change): boolean {
  const { calls, before, stackId } = change;
  if ([calls, before].some((sent) => sent.identity === undefined || sent.delete === undefined)) return false;
  if (isSameRequest(calls.delete, before.delete, stackId)) return false;
  if (applyFirst(INFERRED.keepOrReplace, change).decision !== 'keep') return false;

  const newId = hasNewFixedId(calls.update, before.update) ? calls.update?.physicalResourceId : undefined;
  if (newId === undefined) return true;
  return applyFirst(INFERRED.keepOrChangeId, { ...change, newId, direction: 'deployment' }).decision !== 'change';
}
