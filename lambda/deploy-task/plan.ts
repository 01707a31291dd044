/**
 * Decides whether an Update runs the job. Nothing here has an effect.
 *
 * A *run ID* is a hash of everything that makes the job run again. The physical ID is the run ID of the last job that
 * succeeded, because a failed Update keeps the physical ID. So it shows most rollbacks, without any other state.
 *
 * | the Update                                                        | the job                                    |
 * |-------------------------------------------------------------------|--------------------------------------------|
 * | follows a success, and changes nothing or only switches to `once` | does not run                               |
 * | follows a success, and only hides the secrets in its version      | runs only in a rollback (`runOnRollback`)  |
 * | has `runOnRollback`, and valid old properties                     | runs                                       |
 * | returns to the run in the physical ID: it undoes a failed Update  | does not run                               |
 * | changes the job                                                   | runs, unless the stack is rolling back     |
 */
import { onlyHidesSecrets } from './earlier-formats/plain-secrets';
import type { SentTask } from '../../src/wire/deploy-task';
import { canonicalJson, sha256 } from '../../src/wire/hash';

/**
 * The physical ID with `runOnRollback`. It never changes, because CloudFormation sends no Update to roll back a
 * resource whose ID has changed (docs/operate/rollbacks.md).
 */
const IN_PLACE_ID = 'DeployTask';

/**
 * The same, after the Update that has hidden the version's secrets. The older bundle would take the rollback of that
 * Update for a change, and run the job. With a new ID, CloudFormation sends it only a Delete.
 */
const SECOND_IN_PLACE_ID = 'DeployTask-2';

/** `Runs.EVERY_DEPLOYMENT` is sent as `change`, with this at the start of `rerunOn`. Deployed tasks have no other sign. */
const TIME_OF_SYNTHESIS = /^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d\.\d{3}Z$/;

export interface TaskUpdate {
  /** Identifies the resource. */
  readonly owner: string;
  readonly physicalId: string;
  readonly task: SentTask;
  /** Undefined if the old properties are invalid, as in the rollback of an Update that has failed for that reason. */
  readonly before: SentTask | undefined;
}

export function planRun(update: TaskUpdate): 'skip' | 'run' | 'run-unless-rollback' | 'run-if-rollback' {
  const { owner, physicalId, task, before } = update;
  const runId = computeRunId(owner, task);
  const isUnchanged =
    before !== undefined && listUnchangedTasks(before).some((unchanged) => runId === computeRunId(owner, unchanged));

  if (followsSuccess(update) && isUnchanged) return 'skip';
  // The rollback of a change from a secret to another value looks the same.
  if (followsSuccess(update) && isHiding(update)) return task.runOnRollback ? 'run-if-rollback' : 'skip';
  // Invalid properties have started no job, so their rollback has nothing to undo.
  if (task.runOnRollback && before !== undefined) return 'run';
  return physicalId === runId ? 'skip' : 'run-unless-rollback';
}

/** Without a rollback, the old properties may be those of an attempt that failed. */
function followsSuccess({ owner, physicalId, before }: TaskUpdate): boolean {
  return before !== undefined && physicalId === choosePhysicalId(owner, before, physicalId);
}

function isHiding({ owner, task, before }: TaskUpdate): boolean {
  if (before === undefined || !onlyHidesSecrets(task.version, before.version)) return false;
  return computeRunId(owner, task) === computeRunId(owner, { ...before, version: task.version });
}

/** Lists a task, and what it can look like after a mere switch to `once`. */
function listUnchangedTasks(task: SentTask): SentTask[] {
  const once: SentTask = { ...task, runs: 'once' };
  const [first, ...others] = task.rerunOn ?? [];
  const mayRunAlways = task.runs === 'change' && typeof first === 'string' && TIME_OF_SYNTHESIS.test(first);

  return mayRunAlways ? [task, once, { ...once, rerunOn: others }] : [task, once];
}

/** Every job is marked with its run ID, which fits into ECS's `startedBy` and the name of an execution. */
export function computeRunId(owner: string, { job, runs, version, rerunOn = [], outputTypes = {} }: SentTask): string {
  const work = runs === 'once' ? [] : [{ ...job, settings: null }, version ?? null, Object.keys(outputTypes).sort()];
  return `DeployTask-${sha256(canonicalJson([owner, runs, rerunOn, work])).slice(0, 20)}`;
}

export function choosePhysicalId(owner: string, task: SentTask, currentId?: string): string {
  if (!task.runOnRollback) return computeRunId(owner, task);
  return currentId === SECOND_IN_PLACE_ID ? currentId : IN_PLACE_ID;
}

export function chooseIdAfterUpdate(update: TaskUpdate): string {
  const { owner, physicalId, task } = update;
  return task.runOnRollback && isHiding(update) ? SECOND_IN_PLACE_ID : choosePhysicalId(owner, task, physicalId);
}
