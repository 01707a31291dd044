/**
 * Notices that the thing of a named handler lacks its ownership mark. The runtime then skips its Delete and fails its
 * Update, which would look like bugs of `delete` and of every rule that follows.
 */
import { STAYS_UNMARKED } from './clean-up';
import { CheckContext } from './context';
import { Result, Scenario } from './scenario';
import { MARK_NOT_SHOWN, THING_NOT_SHOWN } from '../../../lambda/shared/phrases';
import { IF_NO_PLACE, Inconclusive, Violation } from '../model/rule-book';
import { quote } from '../model/subject';
import { describeExample } from '../values/example-values';

export const NEEDS_MARK = new Inconclusive('They need a thing that has its ownership mark.', 'fix the mark');
export const NEEDS_FIND = new Inconclusive('They need a thing that `find` returns.', 'fix `find`');

const UNSEEN_FIX =
  'In `apply`, store {the mark} on the thing. If it is there, let `find` return the thing with that value as `mark`. ' +
  `Do not hide an error of \`find\`. ${IF_NO_PLACE}`;
const UNFOUND_FIX =
  'In `find`, look the thing up as `apply` names it, and do not hide an error. If the service needs more time to show ' +
  'it, increase the timeout.';

/** @param created the result of the scenario's last request, which is an example's first Create */
export async function expectMarked({ findings }: CheckContext, scenario: Scenario, created: Result): Promise<void> {
  if (!scenario.hasLogged(MARK_NOT_SHOWN)) return;

  // A service may only be slow to show the mark. Then an Update finds it.
  const updated = created.ok ? await scenario.update(created, created.example) : created;
  if (updated.ok && !scenario.hasLogged(MARK_NOT_SHOWN)) return;

  const problem =
    "After `apply`, `find` does not show this resource's mark, so the runtime cannot change or delete the thing.";
  findings.addViolation('create', new Violation('unmarked', problem, [...scenario.steps], UNSEEN_FIX));
  findings.addLeftover(nameThing(created), STAYS_UNMARKED);
  throw NEEDS_MARK;
}

/**
 * The same for a handler without marks. Its runtime would take every name for free, and skip every Delete.
 *
 * An Update is no second chance here, because it would call `apply` as if to create the thing.
 */
export function expectFound({ findings }: CheckContext, scenario: Scenario, created: Result): void {
  if (!scenario.hasLogged(THING_NOT_SHOWN)) return;

  const problem = 'After `apply`, `find` does not return the thing, so a Create can take over any thing with its name.';
  findings.addViolation('create', new Violation('unfound', problem, [...scenario.steps], UNFOUND_FIX));
  findings.addLeftover(nameThing(created), 'The runtime deletes only what `find` returns.');
  throw NEEDS_FIND;
}

function nameThing(created: Result): string {
  return created.ok ? quote(created) : `The thing of ${describeExample(created.example)}`;
}
