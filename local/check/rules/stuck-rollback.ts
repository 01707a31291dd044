/**
 * Plays the rollback of an Update that has failed because its thing was deleted manually.
 *
 * A stuck stack loses nothing, so this only warns. It runs after every rule, with findings of its own, so that neither
 * its requests nor what they leave can change the verdict.
 */
import { Inconclusive } from '../model/rule-book';
import { play } from '../play/scenario';
import { Survey } from '../play/survey';
import { Findings } from '../report/findings';

const STUCK_AFTER_LOSS =
  'If someone deletes the thing manually, the next Update fails, and so does its rollback. ' +
  'The stack is then stuck in UPDATE_ROLLBACK_FAILED. {notice the loss}.';

export async function warnOfStuckRollback(survey: Survey): Promise<void> {
  const { findings, examples, failedWithoutThing } = survey;
  const [change] = failedWithoutThing;
  // If the rollback also fails while the thing exists, that has its own finding.
  if (change === undefined || findings.isBroken('failed-update')) return;

  const [from, to] = change;
  const own = new Findings(examples, findings.api);
  try {
    await play({ ...survey, findings: own }, async (scenario) => {
      const created = await scenario.given(from);
      await scenario.givenDeleted(created, 'stands in for a manual deletion');
      // The runtime recognizes a rollback by the Update that has failed before it.
      const updated = await scenario.update(created, to);
      if (updated.ok) return;

      const restored = await scenario.update(created, from, 'rollback', to);
      if (!restored.ok) findings.advise(STUCK_AFTER_LOSS);
    });
  } catch (error) {
    if (!(error instanceof Inconclusive)) throw error;
  } finally {
    for (const leftover of own.toResult('').leftovers) findings.warn(`Not deleted: ${leftover}`);
  }
}
