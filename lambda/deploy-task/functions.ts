/**
 * Keeps a job from starting before its functions have their new code.
 *
 * While Lambda updates a function, it runs the previous code. CloudFormation waits for the update, but in express
 * mode it may not.
 *
 * @see https://docs.aws.amazon.com/lambda/latest/dg/functions-states.html#functions-states-updating
 */
import type { FunctionConfiguration } from '@aws-sdk/client-lambda';
import { CLIENT_CONFIG, loadSdk } from './job';
import { StillUpdating } from './transient-failures';
import type { SentTask } from '../../src/wire/deploy-task';
import { retryWhileDenied } from '../shared/denied';
import { isExpressMode, type StackQuery } from '../shared/stack-phase';

/** @throws unless each function runs its latest code, or CloudFormation has waited for that */
export async function expectNewCode({ job, functions = [] }: SentTask, query: StackQuery): Promise<void> {
  const functionArns = job.kind === 'execution' && job.functionArn !== undefined ? [job.functionArn] : functions;
  for (const arn of functionArns) {
    const configuration = await readConfiguration(arn, query);
    if (configuration === undefined) return;

    const { LastUpdateStatus: status, LastUpdateStatusReason: reason } = configuration;
    const describe = (state: string): string =>
      `The update of ${arn.split(':')[6]} ${state}, so Lambda would run the previous code`;
    if (status === 'InProgress') throw new StillUpdating(describe('is still in progress'));
    if (status === 'Failed') throw new Error(`${describe('has failed')}: ${reason}`);
  }
}

/** Earlier versions did not call Lambda, so a role or a VPC that the app manages itself may not allow it. */
async function readConfiguration(FunctionName: string, query: StackQuery): Promise<FunctionConfiguration | undefined> {
  try {
    const client = new (loadSdk('lambda').Lambda)(CLIENT_CONFIG);
    return await retryWhileDenied(async () => client.getFunctionConfiguration({ FunctionName }), query);
  } catch (cause) {
    const problem =
      'Cannot determine whether the function has its new code. The shared function needs ' +
      'lambda:GetFunctionConfiguration, and in a VPC a route to Lambda';
    if (await isExpressMode(query).catch(() => false)) throw new Error(problem, { cause });
    query.log.warn(`${problem}. The job starts, because only express mode does not wait for the update.`, { cause });
    return undefined;
  }
}
