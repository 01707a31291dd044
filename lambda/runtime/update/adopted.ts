/**
 * Keeps a resource with `adopt({ id })` or `movedFrom` to its thing. The Delete for that thing would be skipped, so any
 * other would orphan it. python/custom_resource_kit/_adopt.py has the same rules.
 *
 * | the Update                                  | fails if the call is in       |
 * |---------------------------------------------|-------------------------------|
 * | declares another ID than the resource has   | the new properties            |
 * | would replace the thing, or create it again | the new or the old properties |
 * | gets another ID from `update`               | the same                      |
 * | leaves the mark of the move or the adoption | only the old properties       |
 *
 * So a resource with the call always has that ID, and the rollback of each failure is an Update in place.
 */
import type { Step } from './facts';
import { readThing } from './lookups';
import { START_OVER } from './reasons';
import { RejectedResult } from './rejected-result';
import type { Update } from './update';
import { matchesMark } from '../../../src/wire/ownership-mark';
import { IN_A_ROLLBACK } from '../../shared/phrases';
import { failWith } from '../../shared/reason';
import { toRecord } from '../../shared/values';
import { UNCHANGED } from '../methods/adopt';
import { parseAdoption } from '../things/adoption';
import type { PhysicalResourceRequest } from '../types/requests';

const REMOVE_THE_CALL = 'Remove the call of adopt or movedFrom, and deploy that before this change.';

export function expectDeclaredId({ context, current, undoesFailure }: Update): void {
  const { id } = parseAdoption(context.request);
  // A bundle from before 0.14.0 ignores the ID, and creates another thing. A rollback must be able to go back to that.
  if (id === undefined || id === current?.id || undoesFailure) return;

  failWith(
    `The resource already has "${current?.id}", so it cannot take "${id}". ${UNCHANGED} ` +
      `To keep its thing, remove the call of adopt or movedFrom. To take the other, ${START_OVER}. ` +
      'That deletes its thing, unless the resource is retained.',
  );
}

export function expectSameThing({ context, current }: Update, step: Step): void {
  if (!parseAdoption(context.request).keepsThing) return;

  if (step.action === 'create' || step.action === 'reuse') {
    failWith(`"${current?.id}" cannot be replaced while it is being adopted or moved. ${UNCHANGED} ${REMOVE_THE_CALL}`);
  }
  if (step.action === 'recreate' && step.allowsNewId) {
    failWith(
      `"${current?.id}" seems to be gone, and is not created again while it is being adopted or moved. ${UNCHANGED} ` +
        `For a new, empty thing, ${START_OVER} without adopt or movedFrom. ${IN_A_ROLLBACK}`,
    );
  }
}

/** @throws a `RejectedResult`, which does not fail the rollback */
export function expectKeptId({ context, current }: Update, id: string): void {
  if (id === current?.id || !parseAdoption(context.request).keepsThing) return;
  throw new RejectedResult(`The handler returned the new ID "${id}", which may be orphaned. ${REMOVE_THE_CALL}`);
}

/** With the old mark, a later `create` could take the thing. This throws a `RejectedResult`, too. */
export async function expectOwnMark(update: Update, request: PhysicalResourceRequest): Promise<void> {
  const { id, keepsThing, owner, owns } = parseAdoption(update.context.request);
  if (!keepsThing || id !== undefined) return;

  const { mark } = toRecord(await readThing(update, request));
  if (!owns(mark) || matchesMark(mark, owner)) return;
  throw new RejectedResult(
    `read still shows the mark that "${request.physicalResourceId}" had during its move or adoption. Let update ` +
      'store owner, and if the service is slow to show that, wait for it.',
  );
}
