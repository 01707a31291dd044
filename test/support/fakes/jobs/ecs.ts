/** The tasks of Amazon ECS, and their streams in CloudWatch Logs. */
import { randomBytes } from 'node:crypto';
import type { GetLogEventsRequest, GetLogEventsResponse } from '@aws-sdk/client-cloudwatch-logs';
import type * as ecs from '@aws-sdk/client-ecs';
import { ServiceError, type FakeJob, type Ledger, type Place } from './ledger';

const readRequest = ({ start }: FakeJob): ecs.RunTaskRequest => JSON.parse(start.request);

export function createEcs(ledger: Ledger, { formatArn }: Place) {
  return {
    RunTask: (request: ecs.RunTaskRequest): ecs.RunTaskResponse => {
      const id = formatArn('ecs', `task/${request.cluster?.split('/').at(-1)}/${randomBytes(16).toString('hex')}`);
      const start = { action: 'RunTask', id, token: request.clientToken, request: JSON.stringify(request) } as const;
      const course = ledger.chooseCourse(start);
      // A token that was declined is declined again.
      const failures = ledger.declined.get(request.clientToken) ?? course.failures;
      if (failures) ledger.declined.set(request.clientToken, failures);
      if (failures) return { tasks: [], failures };
      const job = ledger.start(start, course);
      // https://docs.aws.amazon.com/AmazonECS/latest/developerguide/ECS_Idempotency.html
      if (job.start.request !== start.request) throw new ServiceError('ConflictException', 'The token is in use.');
      return { tasks: [{ taskArn: job.start.id, lastStatus: 'PROVISIONING' }], failures: [] };
    },

    DescribeTasks: ({ tasks: [arn] = [] }: ecs.DescribeTasksRequest): ecs.DescribeTasksResponse => {
      const job = ledger.find(arn);
      const state = job?.advance();
      if (job === undefined || state === 'missing') return { tasks: [], failures: [{ arn, reason: 'MISSING' }] };
      return { tasks: [describeTask(job, state)], failures: [] };
    },

    // By default, it lists the tasks whose desired status is RUNNING.
    ListTasks: ({ cluster, startedBy }: ecs.ListTasksRequest): ecs.ListTasksResponse => ({
      taskArns: ledger
        .list('RunTask')
        .filter((job) => job.state === 'running')
        .filter((job) => readRequest(job).cluster === cluster && readRequest(job).startedBy === startedBy)
        .map(({ start }) => start.id),
    }),

    StopTask: ({ task }: ecs.StopTaskRequest): ecs.StopTaskResponse => {
      const job = ledger.find(task);
      if (job === undefined) throw new ServiceError('InvalidParameterException', 'The referenced task was not found.');
      job.stop();
      return { task: describeTask(job, job.state) };
    },

    // The first page is empty, as it may be, and the token repeats at the start of the stream.
    GetLogEvents: ({ logStreamName = '', limit = 10_000, nextToken }: GetLogEventsRequest): GetLogEventsResponse => {
      const taskId = logStreamName.split('/').at(-1);
      const lines = ledger.list('RunTask').find(({ start }) => start.id.endsWith(`/${taskId}`))?.course.log;
      if (!lines) throw new ServiceError('ResourceNotFoundException', 'The specified log stream does not exist.');
      if (nextToken === undefined) return { events: [], nextBackwardToken: 'b/1' };
      const events = nextToken === 'b/1' ? lines.slice(-limit).map((message) => ({ message })) : [];
      return { events, nextBackwardToken: 'b/0' };
    },
  };
}

function describeTask(job: FakeJob, state: FakeJob['state'] | 'missing' | undefined): ecs.Task {
  const { cluster, taskDefinition, startedBy, overrides } = readRequest(job);
  const name = overrides?.containerOverrides?.[0]?.name;
  const task = { taskArn: job.start.id, clusterArn: cluster, taskDefinitionArn: taskDefinition, startedBy, overrides };
  const running = { ...task, startedAt: new Date(0), containers: [{ name }] };
  if (state === 'running') return { ...running, lastStatus: 'RUNNING', desiredStatus: 'RUNNING' };
  if (state === 'stopping') return { ...running, lastStatus: 'DEPROVISIONING', desiredStatus: 'STOPPED' };
  const stopped = { ...running, lastStatus: 'STOPPED', desiredStatus: 'STOPPED' };
  if (state === 'stopped') return { ...stopped, stopCode: 'UserInitiated', containers: [{ name, exitCode: 143 }] };
  return {
    ...stopped,
    stopCode: 'EssentialContainerExited',
    stoppedReason: 'Essential container in task exited',
    containers: [{ name, exitCode: 0 }],
    ...job.course.task,
  };
}
