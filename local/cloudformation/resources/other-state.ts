/** Each state is another owner (stack-simulator.ts). The runtime cannot know that, so its reason lacks that cause. */
import { Outcome } from './resource-provider';
import { HAS_OTHER_MARK } from '../../../lambda/shared/phrases';

/** A short mark names no resource, and a long one names an account only if its stack is not in this state. */
const OF_OTHER_STATE = new RegExp(`${HAS_OTHER_MARK}(, that of [^.]+ of the account [^.]+)?[.] `);

const CAUSE =
  'Locally, each state file is another owner, and so is each run without one. To update a stack, deploy it with the ' +
  'same --state each time. ';

export function explainOtherState(outcome: Outcome): Outcome {
  return outcome.ok ? outcome : { ...outcome, reason: outcome.reason.replace(OF_OTHER_STATE, `$&${CAUSE}`) };
}
