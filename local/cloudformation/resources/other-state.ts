/** Each state is another owner (stack-simulator.ts). The runtime cannot know that, so its reason lacks that cause. */
import { Outcome } from './resource-provider';
import { HAS_OTHER_MARK } from '../../../lambda/shared/phrases';

/** A short mark names no resource, and a long one names an account only if its stack is not in this state. */
const OF_OTHER_STATE = new RegExp(`${HAS_OTHER_MARK}(, that of [^.]+ of the account [^.]+)?[.] `);

const CAUSE =
  'Locally, each state file is another owner, and so is each run without one. Pass the --state that has created the ' +
  'thing. If there is none, reset your test service, and always pass --state. ';

export function explainOtherState(outcome: Outcome, stackId: string): Outcome {
  if (outcome.ok || stackId.includes(':stack/')) return outcome;
  return { ...outcome, reason: outcome.reason.replace(OF_OTHER_STATE, `$&${CAUSE}`) };
}
