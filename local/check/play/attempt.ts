/**
 * Decides what an error in a scenario means. The first row that fits counts.
 *
 * | the scenario has ended                                   | means                         | the check                   |
 * |----------------------------------------------------------|-------------------------------|-----------------------------|
 * | with an error of `observe`, or an interruption           | nothing can be judged         | stops, by throwing          |
 * | badly after a failed request, which the control explains | the test service has failed   | has an obstacle, and stops  |
 * | with a `Violation`                                       | the rule is broken            | continues                   |
 * | `Blocked` by a gap of the emulator, after the survey     | the rule is skipped           | continues                   |
 * | `Blocked` in another way                                 | the test service lacks a part | has an obstacle             |
 * | `Inconclusive`, as for a name that it could not free     | the rule is skipped           | continues                   |
 *
 * control.ts describes the *control*. A missing response or `await` still counts, because no service explains it.
 */
import { CheckContext } from './context';
import { playControl } from './control';
import { Blocked, isStop } from '../failures/obstacles';
import { Inconclusive, RuleName, Violation } from '../model/rule-book';
import { Findings } from '../report/findings';

/** Why a scenario has not passed. */
export type Ending = Violation | Inconclusive;

/**
 * Runs a script that plays scenarios.
 *
 * @returns undefined if it has run to its end. Its cleanup may still have recorded a violation
 */
export async function attempt(context: CheckContext, script: () => Promise<void>): Promise<Ending | undefined> {
  const { findings, failedRequests, unclean } = context;
  const before = { violations: findings.countViolations(), failures: failedRequests.length, unclean: unclean.size };
  const ending = await catchEnding(script);

  const failed = failedRequests.slice(before.failures);
  const hasEndedBadly =
    ending !== undefined || findings.countViolations() > before.violations || unclean.size > before.unclean;
  if (failed.length === 0 || !hasEndedBadly) return ending;

  const violations = findings.countViolations();
  // The survey's obstacles name what is missing, and the other examples still get their turn.
  if (ending instanceof Blocked && !isStop(ending) && context.proven.size === 0) return ending;

  const stop = isStop(ending) ? ending : await tryOptionalStep(async () => playControl(context, failed));
  // The control's own cleanup is no scenario of a rule.
  findings.withdrawViolations(stop === undefined ? violations : before.violations);
  return stop ?? ending;
}

/**
 * @param label which examples the scenario has used
 * @returns why the rule is undecided, unless it is broken
 */
export function recordEnding(
  findings: Findings,
  rule: RuleName,
  ending: Ending,
  label?: string,
): Inconclusive | undefined {
  if (ending instanceof Violation) {
    findings.addViolation(rule, ending, label);
    return undefined;
  }
  // Every rule needs what the survey creates, so even a gap leaves too little to check there.
  if (ending instanceof Blocked && (rule === 'create' || !ending.lack.isGap)) findings.addObstacle(ending);
  return ending;
}

/** Runs a step that a scenario can do without, if the emulator lacks an action for it. */
export async function tryOptionalStep<T>(step: () => Promise<T>): Promise<T | undefined> {
  try {
    return await step();
  } catch (error) {
    if (error instanceof Blocked && error.lack.isGap) return undefined;
    throw error;
  }
}

async function catchEnding(script: () => Promise<void>): Promise<Ending | undefined> {
  try {
    await script();
    return undefined;
  } catch (error) {
    if (error instanceof Violation || error instanceof Inconclusive) return error;
    throw error;
  }
}
