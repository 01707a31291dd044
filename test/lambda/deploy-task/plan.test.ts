import { aContainer, aTask } from './support';
import { chooseIdAfterUpdate, choosePhysicalId, computeRunId, planRun } from '../../../lambda/deploy-task/plan';
import type { SentTask } from '../../../src/wire/deploy-task';

const owner = 'stack/Migrate';
const [V1, V2] = [aTask(aContainer({}, 'v1')), aTask(aContainer({}, 'v2'))];
const ONCE: Partial<SentTask> = { runs: 'once' };
const TIME = new Date(2030, 0).toISOString();
const ON_ROLLBACK: Partial<SentTask> = { runOnRollback: true };

test('a job that has failed runs again, even if the retry has the properties of that attempt as its old ones', () => {
  const physicalId = computeRunId(owner, V1);

  expect(planRun({ owner, physicalId, before: V2, task: { ...V2, timeoutSeconds: 600 } })).not.toBe('skip');
});

describe('after a success, the job', () => {
  const planAfter = (before: SentTask, task: SentTask): string =>
    planRun({ owner, physicalId: choosePhysicalId(owner, before), before, task });

  test.each<[string, Partial<SentTask>, Partial<SentTask>]>([
    ['its timeout', {}, { timeoutSeconds: 600 }],
    ['its settings', {}, { job: aContainer({ cluster: 'other' }) }],
    ['its timeout, with runOnRollback', ON_ROLLBACK, { ...ON_ROLLBACK, timeoutSeconds: 600 }],
    ['runOnRollback', {}, ON_ROLLBACK],
    ['its trigger, to once', {}, ONCE],
    ['its trigger, from every deployment to once', { rerunOn: [TIME] }, ONCE],
    ['the same, with a database', { rerunOn: [TIME, 'db-1'] }, { ...ONCE, rerunOn: ['db-1'] }],
    ['the same, with runOnRollback', { ...ON_ROLLBACK, rerunOn: [TIME] }, { ...ON_ROLLBACK, ...ONCE }],
    ["its trigger, to once, with the app's own time in rerunOn", { rerunOn: [TIME] }, { ...ONCE, rerunOn: [TIME] }],
    ['its code, if it runs once', ONCE, { ...V2, ...ONCE, version: '2' }],
    [
      'the order of its outputs',
      { outputTypes: { a: 'string', b: 'string' } },
      { outputTypes: { b: 'string', a: 'string' } },
    ],
  ])('does not run for a change of %s', (_change, before, task) => {
    expect(planAfter({ ...V1, ...before }, { ...V1, ...task })).toBe('skip');
  });

  test.each<[string, Partial<SentTask>, Partial<SentTask>]>([
    ['its command', {}, V2],
    ['its version', { version: '1' }, { version: '2' }],
    ['the names of its outputs', {}, { outputTypes: { a: 'string' } }],
    ['its trigger, from once', ONCE, {}],
    ['its database, during a switch to once', { rerunOn: [TIME, 'db-1'] }, { ...ONCE, rerunOn: ['db-2'] }],
    ['rerunOn, during a switch to once', { rerunOn: [TIME] }, { ...ONCE, rerunOn: ['1'] }],
    ['a time in rerunOn, if it runs once', { ...ONCE, rerunOn: [TIME] }, ONCE],
    ['rerunOn, even if it runs once', { ...ONCE, rerunOn: ['1'] }, { ...ONCE, rerunOn: ['2'] }],
  ])('runs for a change of %s, unless the stack is rolling back', (_change, before, task) => {
    expect(planAfter({ ...V1, ...before }, { ...V1, ...task })).toBe('run-unless-rollback');
  });

  test('runs for a change with runOnRollback, even if the stack is rolling back', () => {
    expect(planAfter({ ...V1, ...ON_ROLLBACK }, { ...V2, ...ON_ROLLBACK })).toBe('run');
  });
});

test('the rollback of a failed Update does not run the job', () => {
  expect(planRun({ owner, physicalId: choosePhysicalId(owner, V1), before: V2, task: V1 })).toBe('skip');
});

test('with runOnRollback, the physical ID never changes, so that a rollback sends an Update', () => {
  const ids = [V1, V2].map((task) => choosePhysicalId(owner, { ...task, ...ON_ROLLBACK }));

  expect(ids).toEqual(['DeployTask', 'DeployTask']);
});

test('the run ID stays the same in every version, because another one would run the jobs of deployed stacks', () => {
  const ids = [V1, { ...V1, ...ONCE }].map((task) => computeRunId(owner, task));

  expect(ids).toEqual(['DeployTask-189e76e11d05335888d7', 'DeployTask-f23723f517c7afccdc3d']);
});

describe('a version that hides its secrets', () => {
  const HIDDEN = 'hash <secret>1 key</secret> bob <secret>2</secret>';
  const anUpdate = (deployed: string, change: Partial<SentTask> = {}) => {
    const before = { ...V1, runOnRollback: change.runOnRollback, version: deployed };
    return { owner, physicalId: choosePhysicalId(owner, before), before, task: { ...V1, version: HIDDEN, ...change } };
  };

  test.each(['hash walnut bob ferry', 'hash a\n b bob '])('runs no job that has succeeded with %j', (deployed) => {
    expect(planRun(anUpdate(deployed))).toBe('skip');
  });

  test.each<[string, string, Partial<SentTask>]>([
    ['the code', 'other walnut bob ferry', {}],
    ['another value', 'hash walnut eve ferry', {}],
    ['the last value', 'hash walnut bob', { version: 'hash <secret>1</secret> eve' }],
    ['a placeholder', HIDDEN.replace('key', 'old'), {}],
    ['rerunOn', 'hash walnut bob ferry', { rerunOn: ['again'] }],
  ])('runs the job if %s changes', (_, deployed, change) => {
    expect(planRun(anUpdate(deployed, change))).toBe('run-unless-rollback');
  });

  test('runs the job if the deployed version has failed', () => {
    expect(planRun({ ...anUpdate('hash walnut bob ferry'), physicalId: computeRunId(owner, V2) })).not.toBe('skip');
  });

  test('changes the physical ID of a task with runOnRollback once, and only if nothing else changes', () => {
    const hiding = anUpdate('hash walnut bob ferry', ON_ROLLBACK);
    const physicalId = chooseIdAfterUpdate(hiding);
    const next = { owner, physicalId, before: hiding.task, task: { ...hiding.task, version: 'other' } };

    expect(physicalId).not.toBe(hiding.physicalId);
    expect(chooseIdAfterUpdate(next)).toBe(physicalId);
    expect(planRun({ ...next, task: hiding.task })).toBe('skip');
    expect(chooseIdAfterUpdate(anUpdate('other walnut bob ferry', ON_ROLLBACK))).toBe(hiding.physicalId);
  });
});
