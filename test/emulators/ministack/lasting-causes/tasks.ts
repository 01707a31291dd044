/** The causes of `DeployTask`. Its job fails in every version, as it does if the database is down. */
import { join } from 'node:path';
import { CfnOutput } from 'aws-cdk-lib';
import type { Cause } from './cause';
import { ACCESS_DENIED } from './scene';
import { DeployTask, Job, OutputType, ProviderHandler, type DeployTaskProps } from '../../../../src';

type JobOptions = Parameters<typeof Job.fromHandler>[1];

/** @param failure the statement that the broken job runs */
function aTask(failure: string, props: DeployTaskProps = {}, options?: JobOptions): Pick<Cause, 'define' | 'begin'> {
  const code = `exports.handler = async ({ brokenJobFile }) => {
    if (require('node:fs').existsSync(brokenJobFile)) ${failure};
    return { statusCode: 200, id: 'u-1' };
  };`;

  return {
    define: (stack, version, scene) => {
      const entry = join(scene.writeFiles({ 'job.js': code }), 'job.js');
      const payload = { brokenJobFile: scene.brokenJobFile, version };
      const job = Job.fromHandler(ProviderHandler.fromEntry(entry), { payload, ...options });
      const task = new DeployTask(stack, 'Task', { job, ...props });
      if (props.outputs !== undefined) new CfnOutput(stack, 'Id', { value: task.getAttString('id') });
    },
    begin: (scene) => scene.setFaults({ isJobBroken: true }),
  };
}

const REASON = 'Migration 7 failed';
const THROW = `throw new Error('${REASON}.')`;
const RETURN_500 = 'return { statusCode: 500 }';

export const TASK_CAUSES: readonly Cause[] = [
  { name: 'task: throws', ...aTask(THROW), reason: REASON },
  { name: 'task: exits', ...aTask('process.exit(1)'), reason: 'Runtime.ExitError' },
  {
    name: 'task: expect',
    ...aTask(RETURN_500, {}, { expect: [{ path: 'statusCode', values: ['200'] }] }),
    reason: 'statusCode',
  },
  {
    name: 'task: missing output',
    ...aTask('return {}', { outputs: { id: OutputType.STRING } }),
    reason: 'has no "id"',
  },
  {
    name: 'task: throws, runOnRollback',
    ...aTask(THROW, { runOnRollback: true }),
    reason: REASON,
    sticks: { page: 'deploy-task.md', words: '`runOnRollback`' },
  },
  {
    name: 'task: throws, DescribeStacks denied',
    ...aTask(THROW),
    listVariables: (scene) => scene.stackVariables,
    begin: (scene) => scene.setFaults({ isJobBroken: true, aws: () => ACCESS_DENIED }),
    reason: "the stack's status cannot be read",
  },
];
