/** What `DeployTask` assumes about deployments without rollback. Each question deploys two versions of a real task. */
import type { Case } from './acceptance/case';
import { CaseStack } from './acceptance/case-stack';
import { FUNCTION_JOB } from './acceptance/job-cases';
import type { ProbeStack } from './probe';
import { type Answer, GAPS, type Question } from './question';

/** Each version writes below another prefix, so it needs the permission that its own deployment grants. */
export const NEW_PERMISSION: Case = {
  ...FUNCTION_JOB,
  define: (stack, place) => FUNCTION_JOB.define(stack, { ...place, prefix: `${place.prefix}${place.version}/` }),
};

const NEW_ID = {
  readings: { accepted: 'yes', rejected: 'no' },
  refutedBy: ['rejected'],
  local: 'accepted',
  usesLibrary: true,
} as const;

export const TASK_QUESTIONS: readonly Question[] = [
  {
    id: 'task-new-id',
    question: 'May a DeployTask return a new physical ID in a deployment without rollback?',
    ...NEW_ID,
    emulatorLacks: GAPS.destinations,
    ask: async (stack, workspace) => readNewId(await deployTwice(stack, { workspace, express: false })),
  },
  {
    id: 'task-new-id-express',
    question: 'In express mode: May a DeployTask return a new physical ID?',
    ...NEW_ID,
    emulatorLacks: GAPS.express,
    ask: async (stack, workspace) => readNewId(await deployTwice(stack, { workspace, express: true })),
  },
  {
    id: 'task-code-express',
    question: "In express mode: A deployment changes a job's function. Which code does the DeployTask run?",
    readings: { new: 'the new code', old: 'the old code', none: 'none' },
    refutedBy: ['old', 'none'],
    local: 'new',
    usesLibrary: true,
    emulatorLacks: GAPS.express,
    ask: async (stack, workspace) => {
      const { isCreated, runs, did } = await deployTwice(stack, { workspace, express: true });
      if (!isCreated) return { did };
      return { did, reading: runs.includes('2') ? 'new' : runs.length > 1 ? 'old' : 'none' };
    },
  },
  {
    id: 'task-permission-express',
    question: 'In express mode: Can a job use a permission that the same deployment grants?',
    readings: { ready: 'yes', denied: 'no' },
    // The task does not run a job again that was denied.
    refutedBy: ['denied'],
    local: 'ready',
    usesLibrary: true,
    emulatorLacks: GAPS.express,
    ask: async (stack, workspace) => {
      const { runs, did } = await deployTwice(stack, { workspace, express: true, tested: NEW_PERMISSION });
      return { did, reading: runs.includes('2') ? 'ready' : /s3:PutObject/.test(did) ? 'denied' : undefined };
    },
  },
];

interface Deployments {
  readonly isCreated: boolean;
  readonly isUpdated: boolean;
  /** The version of each run of the job. */
  readonly runs: readonly string[];
  readonly did: string;
}

/** The job's code changes, so the task returns a new physical ID. */
async function deployTwice(
  probe: ProbeStack,
  { workspace, express, tested = FUNCTION_JOB }: { workspace: string; express: boolean; tested?: Case },
): Promise<Deployments> {
  const { account, run, name: stackName } = express ? await probe.inExpressMode() : probe;
  const stack = new CaseStack(account, tested, { run, stackName, workspace });
  if (stack.gap !== undefined) throw new Error('A task cannot finish.');
  const options = { rollback: false, express };
  const first = await stack.deploy(stack.synth('1'), options);
  const isCreated = first.status === 'CREATE_COMPLETE';
  const { status, reason = '' } = isCreated ? await stack.deploy(stack.synth('2'), options) : first;
  const runs = (await stack.observe()) ?? [];
  const did = `ran ${runs.join(', ') || 'nothing'}: ${status} ${reason}`;
  return { isCreated, isUpdated: status === 'UPDATE_COMPLETE', runs, did };
}

/** If the job has not run, the deployment failed before the task could return an ID. */
function readNewId({ isUpdated, runs, did }: Deployments): Answer {
  return { did, reading: isUpdated ? 'accepted' : runs.includes('2') ? 'rejected' : undefined };
}
