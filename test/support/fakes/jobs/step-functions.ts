/** The executions of Standard workflows in Step Functions. */
import type * as sfn from '@aws-sdk/client-sfn';
import { ServiceError, type FakeJob, type Ledger, type Place } from './ledger';

const startDate = new Date(0);

const readRequest = ({ start }: FakeJob): sfn.StartExecutionInput => JSON.parse(start.request);

export function createStepFunctions(ledger: Ledger, { formatArn }: Place) {
  const find = (executionArn: string | undefined): FakeJob => ledger.find(executionArn) ?? rejectMissing(executionArn);

  return {
    // https://docs.aws.amazon.com/step-functions/latest/apireference/API_StartExecution.html
    StartExecution: (input: sfn.StartExecutionInput): sfn.StartExecutionOutput => {
      const { stateMachineArn = '', name = '' } = input;
      if (!/^[\w-]{1,80}$/.test(name)) throw new ServiceError('InvalidName', `Invalid Name: '${name}'`);
      const id = formatArn('states', `execution:${stateMachineArn.split(':')[6]}:${name}`);
      const request = JSON.stringify(input);
      const job = ledger.start({ action: 'StartExecution', id, token: id, request });
      if (job.isRunning && job.start.request === request) return { executionArn: id, startDate };
      throw new ServiceError('ExecutionAlreadyExists', `Execution Already Exists: '${id}'`);
    },

    DescribeExecution: ({ executionArn }: sfn.DescribeExecutionInput): sfn.DescribeExecutionOutput => {
      const job = find(executionArn);
      const state = job.advance();
      if (state === 'missing') return rejectMissing(executionArn);
      const execution = { ...readRequest(job), executionArn, startDate };
      if (state === 'ended') return { ...execution, status: 'SUCCEEDED', output: '{}', ...job.course.execution };
      return { ...execution, status: state === 'stopped' ? 'ABORTED' : 'RUNNING' };
    },

    // Each page has one execution, and the last page is empty.
    ListExecutions: (input: sfn.ListExecutionsInput): sfn.ListExecutionsOutput => {
      const { stateMachineArn, statusFilter, nextToken = '0' } = input;
      if (statusFilter !== 'RUNNING') throw new ServiceError('ValidationException', 'This fake lists running ones.');
      const all = ledger.list('StartExecution').filter((job) => readRequest(job).stateMachineArn === stateMachineArn);
      const job = all.filter(({ isRunning }) => isRunning)[Number(nextToken)];
      if (job === undefined) return { executions: [] };
      const { name } = readRequest(job);
      return {
        executions: [{ executionArn: job.start.id, stateMachineArn, name, status: 'RUNNING', startDate }],
        nextToken: String(Number(nextToken) + 1),
      };
    },

    StopExecution: ({ executionArn }: sfn.StopExecutionInput): sfn.StopExecutionOutput => {
      find(executionArn).stop();
      return { stopDate: startDate };
    },
  };
}

function rejectMissing(executionArn: string | undefined): never {
  throw new ServiceError('ExecutionDoesNotExist', `Execution Does Not Exist: '${executionArn}'`);
}
