/**
 * Runs an execution of a state machine.
 *
 * A function runs as an execution, too (src/deploy-task/private/execution-job.ts).
 */
import type { DescribeExecutionOutput } from '@aws-sdk/client-sfn';
import { CLIENT_CONFIG, loadSdk, type Job, type JobState } from './job';
import { linkConsole, linkLog, quoteJob, readRegion } from './reason';
import { classifyInvocation } from './transient-failures';
import type { SentExecution } from '../../src/wire/deploy-task';
import { appendCauses } from '../shared/lambda-error';
import { appendPackagingFix } from '../shared/packaging-fixes';
import { isNonEmptyString, parseJson, toRecord } from '../shared/values';

export function createExecutionJob({ stateMachineArn, functionArn, input = {}, settings = {} }: SentExecution): Job {
  const region = readRegion(stateMachineArn);
  const client = new (loadSdk('sfn').SFN)(CLIENT_CONFIG);
  const { logGroup } = settings;
  const name = functionArn === undefined ? 'The execution' : 'The function';

  const link = (executionArn: string): string => {
    if (functionArn === undefined) return linkConsole(region, 'states', `/v2/executions/details/${executionArn}`);
    if (logGroup !== undefined) return linkLog(region, logGroup);
    return linkConsole(region, 'lambda', `/functions/${functionArn.split(':')[6]}?tab=monitoring`);
  };

  return {
    name,
    isStoppable: functionArn === undefined,

    // Starting an execution with the same name and input is idempotent while it runs, and an error after that.
    // https://docs.aws.amazon.com/step-functions/latest/apireference/API_StartExecution.html
    start: async (runId, token) => {
      const json = JSON.stringify(functionArn === undefined ? input : { functionArn, payload: encodePayload(input) });
      const execution = { stateMachineArn, name: `${runId}-${token}`, input: json };
      const started = await client.startExecution(execution).catch((error: unknown) => {
        if (toRecord(error).name !== 'ExecutionAlreadyExists') throw error;
      });
      return started?.executionArn ?? toExecutionArn(stateMachineArn, execution.name);
    },

    describe: async (executionArn) => {
      if (executionArn.split(':')[5] === 'express') {
        return {
          status: 'failed',
          link: linkConsole(region, 'states', `/statemachines/view/${stateMachineArn}`),
          cause: EXPRESS,
        };
      }

      try {
        const execution = await client.describeExecution({ executionArn });
        const state = toState(name, execution, link(executionArn));
        // The app's own state machine may have done anything before one of its invocations was rejected.
        if (functionArn === undefined) return state;
        if (state.status === 'failed') {
          const transientFailure = classifyInvocation(execution.error, execution.cause);
          return { ...state, cause: appendPackagingFix(state.cause), transientFailure };
        }
        return state.status === 'succeeded' ? { ...state, result: toRecord(state.result).Payload } : state;
      } catch (error) {
        if (toRecord(error).name === 'ExecutionDoesNotExist') return { status: 'missing' };
        throw error;
      }
    },

    listRunning: async (runId) => {
      const found: string[] = [];
      let nextToken: string | undefined;
      do {
        const query = { stateMachineArn, statusFilter: 'RUNNING', maxResults: 1000, nextToken } as const;
        const page = await client.listExecutions(query);
        const marked = page.executions?.filter((execution) => execution.name?.startsWith(runId)) ?? [];
        found.push(...marked.flatMap(({ executionArn }) => executionArn ?? []));
        nextToken = page.nextToken;
      } while (nextToken !== undefined);
      return found;
    },

    stop: async (executionArn, cause) => void (await client.stopExecution({ executionArn, cause })),
  };
}

/**
 * Step Functions rejects a number as the `Payload` of `lambda:invoke`, but decodes a string of JSON.
 * docs/internals/open-assumptions.md#a-string-as-a-payload has the evidence.
 */
function encodePayload(payload: unknown): unknown {
  return typeof payload === 'number' || typeof payload === 'boolean' ? JSON.stringify(payload) : payload;
}

const EXPRESS =
  'The execution has started, but Step Functions does not report the result of an Express workflow. ' +
  'Use a Standard workflow, which can start the Express one and wait for it.';

/** The ARN of an execution does not name the version or alias that it was started with. */
function toExecutionArn(stateMachineArn: string, name: string): string {
  const parts = stateMachineArn.split(':');
  return [...parts.slice(0, 5), 'execution', parts[6], name].join(':');
}

/** Some libraries put a stack trace into the message of an error. */
const STACK_FRAMES = /\n[ \t]+at .*/g;

/** @see https://docs.aws.amazon.com/step-functions/latest/apireference/API_DescribeExecution.html */
function toState(name: string, { status, output, error, cause }: DescribeExecutionOutput, link: string): JobState {
  if (status === 'SUCCEEDED') return { status: 'succeeded', link, result: parseJson(output ?? '') };
  if (status === 'RUNNING' || status === 'PENDING_REDRIVE') return { status: 'running', link };
  const ending = status === 'TIMED_OUT' ? 'timed out' : status === 'ABORTED' ? 'was stopped' : 'failed';
  const details = [error, summarizeCause(cause)?.replace(STACK_FRAMES, '')].filter(isNonEmptyString).map(quoteJob);
  return { status: 'failed', link, cause: [`${name} ${ending}`, ...details].join(': ') };
}

/**
 * The cause of a failed task is the JSON of its service's response, with the job's input, environment or stack trace.
 * Only the message is taken from it: that of a function with its causes, an ECS task, or a nested execution.
 */
function summarizeCause(cause: unknown): string | undefined {
  if (!isNonEmptyString(cause)) return undefined;
  const parsed = parseJson(cause);
  // The errors of Step Functions itself end with the state's input.
  if (typeof parsed !== 'object') return cause.replace(/ '?[[{]+\\?".*|(?<= input) '.*/s, ' …');
  const { errorMessage, StoppedReason, Cause, message } = toRecord(parsed);
  const summary = [errorMessage, StoppedReason, message].find(isNonEmptyString) ?? summarizeCause(Cause);
  return appendCauses(summary ?? '', parsed);
}
