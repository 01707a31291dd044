/** What the user does after a deployment. */
import { clock } from './clock';
import type { Step } from './story';
import type { ScriptedCloud } from '../../local/support/scripted-cloud';

/** Before the user's next command, unless a step is quick. */
export const USER_PAUSE_MS = 60_000;

export const SUCCEEDED = ['CREATE_COMPLETE', 'UPDATE_COMPLETE', 'DELETE_COMPLETE'];
const STUCK = ['UPDATE_ROLLBACK_FAILED', 'ROLLBACK_FAILED', 'DELETE_FAILED'];
const PAUSED = ['CREATE_FAILED', 'UPDATE_FAILED'];

/** Does what the manual advises for a stuck stack: try again, and then skip the resource. */
export async function recover(cloud: ScriptedCloud, first: string, step: Step, trace: string[], logicalId = 'User') {
  let status = PAUSED.includes(first) && step.isRolledBackLater ? (await cloud.rollback()).status : first;
  trace.push(`  => ${status}`);

  const wasStuck = STUCK.includes(status);
  if (wasStuck) {
    clock.wait(USER_PAUSE_MS);
    status = (await (status === 'UPDATE_ROLLBACK_FAILED' ? cloud.continueUpdateRollback() : cloud.destroy())).status;
    trace.push(`  => again: ${status}`);
  }

  const wasSkipped = status === 'UPDATE_ROLLBACK_FAILED';
  if (wasSkipped) {
    status = (await cloud.continueUpdateRollback([logicalId])).status;
    trace.push(`  => skipped: ${status}`);
  }
  return { wasStuck, wasSkipped, isStillStuck: STUCK.includes(status) };
}
