/** Runs a task in Amazon ECS. */
import type { Container, RunTaskRequest, RunTaskResponse, Task } from '@aws-sdk/client-ecs';
import { CLIENT_CONFIG, loadSdk, type Job } from './job';
import { findConsoleHost, linkLog, quoteJob, readRegion } from './reason';
import { classifyPlacement, classifyStoppedTask, Declined } from './transient-failures';
import type { SentContainer, SentLog } from '../../src/wire/deploy-task';
import type { Logger } from '../runtime';
import { formatError, joinSentences } from '../shared/reason';
import { isNonEmptyString, toRecord } from '../shared/values';

/** A role that the app cannot modify may not allow tags, and neither does an account with the old format of task ARNs. */
const UNTAGGABLE = /ecs:TagResource|ARN and resource ID format must be enabled/;

export function createContainerJob(job: SentContainer, essentialSidecars: readonly string[], logger: Logger): Job {
  const { cluster, log } = job.settings;
  const client = new (loadSdk('ecs').ECS)(CLIENT_CONFIG);

  /** CloudFormation puts the stack's tags on the task definition. */
  const runTagged = async (request: RunTaskRequest): Promise<RunTaskResponse> =>
    client.runTask({ ...request, propagateTags: 'TASK_DEFINITION' }).catch(async (error: unknown) => {
      if (!UNTAGGABLE.test(formatError(error))) throw error;
      logger.warn('The task starts without tags, because ECS does not allow them.', { error });
      return client.runTask(request);
    });

  return {
    name: 'The task',
    isStoppable: true,

    start: async (startedBy, clientToken) => {
      const { tasks = [], failures = [] } = await runTagged({ ...toRequest(job), startedBy, clientToken })
        .catch(findStarted)
        .catch(rethrowAsDenial);
      const taskArn = tasks[0]?.taskArn;
      if (taskArn !== undefined) return taskArn;

      // https://docs.aws.amazon.com/AmazonECS/latest/developerguide/api_failures_messages.html
      const reasons = new Set(failures.map(({ reason, detail }) => (detail ? `${reason} (${detail})` : reason)));
      const listed = [...reasons].join(', ');
      throw new Declined(`ECS could not place the task: ${listed}`, classifyPlacement(listed));
    },

    describe: async (taskArn) => {
      const { tasks: [task] = [] } = await client.describeTasks({ cluster, tasks: [taskArn] });
      if (task === undefined) return { status: 'missing' };

      const container = task.containers?.find(({ name }) => name === job.container) ?? {};
      // https://docs.aws.amazon.com/AmazonECS/latest/APIReference/API_LogConfiguration.html (awslogs-stream-prefix)
      const stream = `${log?.streamPrefix}/${job.container}/${readLastPart(taskArn)}`;
      const isStopped = task.lastStatus === 'STOPPED' || task.lastStatus === 'DELETED';
      const hasLog = log !== undefined && mayHaveRun(container, task);
      const link = hasLog ? linkLog(log.region, log.group, stream) : linkTask(cluster, taskArn);
      if (!isStopped) return { status: 'running', link };

      const cause = findCause(task, job.container, essentialSidecars);
      if (cause === undefined) return { status: 'succeeded', link };

      const lines = hasLog && log.lines ? await readLastLines(log, stream) : '';
      return {
        status: 'failed',
        link,
        cause: lines === '' ? cause : `${cause}: ${lines}`,
        transientFailure: classifyStoppedTask(task),
      };
    },

    listRunning: async (startedBy) => (await client.listTasks({ cluster, startedBy })).taskArns ?? [],

    stop: async (task, reason) => void (await client.stopTask({ cluster, task, reason })),
  };
}

/**
 * Another delivery of the request has used the token, with or without tags.
 *
 * @see https://docs.aws.amazon.com/AmazonECS/latest/developerguide/ECS_Idempotency.html
 */
function findStarted(error: unknown): RunTaskResponse {
  const { name, resourceIds } = toRecord(error);
  const [taskArn] = [resourceIds].flat();
  if (name === 'ConflictException' && isNonEmptyString(taskArn)) return { tasks: [{ taskArn }] };
  throw error;
}

/** While a new task role or its own service-linked role is propagating, ECS reports the denial under another name. */
function rethrowAsDenial(error: unknown): never {
  const isDenial = error instanceof Error && /unable to assume the (?:service linked )?role/i.test(error.message);
  throw isDenial ? Object.assign(error, { name: 'AssumeRoleDenied' }) : error;
}

function toRequest({ taskDefinition, container, command, environment, settings }: SentContainer): RunTaskRequest {
  const { cluster, launchType, platformVersion, capacityProviderStrategy, network } = settings;
  const variables = environment && Object.entries(environment).map(([name, value]) => ({ name, value }));
  return {
    cluster,
    taskDefinition,
    launchType,
    platformVersion,
    capacityProviderStrategy: capacityProviderStrategy && [...capacityProviderStrategy],
    networkConfiguration: network && {
      awsvpcConfiguration: { ...network, subnets: [...network.subnets], securityGroups: [...network.securityGroups] },
    },
    // ECS rejects an override for a container that does not exist, so a wrong name fails before anything runs.
    overrides: { containerOverrides: [{ name: container, command: command && [...command], environment: variables }] },
  };
}

/** What a sidecar exits with when ECS stops it after the job: success, SIGKILL or SIGTERM. */
const ORDERLY_EXIT_CODES = [undefined, 0, 137, 143];

/**
 * Returns why a stopped task has failed, or undefined if it has succeeded.
 *
 * @see https://docs.aws.amazon.com/AmazonECS/latest/developerguide/stopped-task-error-codes.html
 */
function findCause(task: Task, watched: string, essentialSidecars: readonly string[]): string | undefined {
  const { containers = [], stopCode, stoppedReason } = task;
  const own = containers.find(({ name }) => name === watched) ?? {};
  const { exitCode } = own;
  const describe = (container: Container): string => describeContainer(container, task);

  // A program may handle SIGTERM and exit with 0, although it has not finished.
  const isInterrupted = isNonEmptyString(stopCode) && stopCode !== 'EssentialContainerExited';
  if (exitCode === 0 && !isInterrupted) {
    // So may one whose child has run out of memory: https://github.com/aws/amazon-ecs-agent/issues/2467
    if (hasCrashed(own)) return joinSentences([describe(own), PROCESS_KILLED]);

    // ECS does not report which container has ended first.
    const crashed = containers.find(
      (container) => essentialSidecars.includes(container.name ?? '') && hasCrashed(container),
    );
    return crashed && joinSentences([describe(crashed), SIDECAR_CRASHED]);
  }

  const isRelevant = ({ name, exitCode: code, reason }: Container): boolean =>
    name === watched ? code !== undefined || reason !== undefined : !ORDERLY_EXIT_CODES.includes(code) || !!reason;
  const relevant = containers
    .filter(isRelevant)
    .sort((a, b) => Number(a.name === watched) - Number(b.name === watched));

  const ending = `The task ${mayHaveRun(own, task) ? 'was stopped' : 'did not start'}: ${stoppedReason ?? stopCode}`;
  const hasEndedByItself = exitCode !== undefined && !isInterrupted;
  return joinSentences([...(hasEndedByItself ? [] : [ending]), ...relevant.map(describe)]);
}

/** A container whose host is lost has no exit code, although it was running. */
function mayHaveRun({ exitCode, runtimeId }: Container, { stopCode, startedAt }: Task): boolean {
  if (exitCode !== undefined) return true;
  return stopCode !== 'TaskFailedToStart' && (startedAt ?? runtimeId) !== undefined;
}

function hasCrashed({ exitCode, reason = '' }: Container): boolean {
  return !ORDERLY_EXIT_CODES.includes(exitCode) || reason.includes('OutOfMemory');
}

const PROCESS_KILLED = 'One of its processes was killed, so the job may be incomplete. Give the container more memory';

const SIDECAR_CRASHED =
  'It is essential, so ECS may have stopped the job before it was done. If the container always ends like this, set ' +
  'essential to false';

function describeContainer(container: Container, task: Task): string {
  const { name, exitCode, reason } = container;
  const withoutExitCode = mayHaveRun(container, task) ? 'has no exit code' : 'did not start';
  const ending = exitCode === undefined ? withoutExitCode : `exited with ${exitCode}`;
  return `Container "${name}" ${ending}${reason ? ` (${reason})` : ''}`;
}

/** Never rejects, because the exit code must reach the user in any case. */
async function readLastLines({ region, group, lines }: SentLog, logStreamName: string): Promise<string> {
  try {
    const client = new (loadSdk('cloudwatch-logs').CloudWatchLogs)({ ...CLIENT_CONFIG, region });
    const query = { logGroupName: group, logStreamName, limit: lines, startFromHead: false };

    // A page may be empty although there are earlier events. The end is reached when the token repeats.
    // https://docs.aws.amazon.com/AmazonCloudWatchLogs/latest/APIReference/API_GetLogEvents.html
    let nextToken: string | undefined;
    for (let page = 0; page < MAX_LOG_PAGES; page += 1) {
      const { events = [], nextBackwardToken } = await client.getLogEvents({ ...query, nextToken });
      if (events.length > 0) return quoteJob(events.map(({ message }) => message).join('\n'));
      if (nextBackwardToken === nextToken) break;
      nextToken = nextBackwardToken;
    }
    return '';
  } catch (error) {
    return `its log cannot be read (${formatError(error)})`;
  }
}

const MAX_LOG_PAGES = 5;

function linkTask(cluster: string, taskArn: string): string {
  const region = readRegion(taskArn);
  const page = `ecs/v2/clusters/${readLastPart(cluster)}/tasks/${readLastPart(taskArn)}`;
  return `https://${findConsoleHost(region)}/${page}?region=${region}`;
}

function readLastPart(arn: string): string {
  return arn.slice(arn.lastIndexOf('/') + 1);
}
