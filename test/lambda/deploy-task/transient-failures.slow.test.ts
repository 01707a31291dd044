/** Which failures are tried again. The errors and stop codes are those of the AWS SDK's models. */
import { readFileSync } from 'node:fs';
import * as path from 'node:path';
import * as codebuild from '@aws-sdk/client-codebuild';
import * as ecs from '@aws-sdk/client-ecs';
import * as sfn from '@aws-sdk/client-sfn';
import { aBuild, aContainer, anExecution, anInvocation, aResource, aTask, DENIED, useWorld } from './support';
import {
  classifyInvocation,
  classifyPlacement,
  classifyStartError,
  classifyStoppedTask,
  type TransientFailure,
} from '../../../lambda/deploy-task/transient-failures';
import type { SentJob } from '../../../src/wire/deploy-task';
import type { Course } from '../../support/fakes/jobs';
import {
  CLIENT_ERROR,
  DENIED_IN_QUEUE,
  failInPhase,
  failToStart,
  FAULT_OF_EC2,
  LOST_HOST,
  PROVISIONING_FAULT,
  STORAGE_TIMEOUT,
  THROTTLED_BY_EC2,
  THROTTLED_INTERFACE,
} from '../../support/fakes/jobs/faults';

const world = useWorld();

// The AWS SDK pauses between its attempts for a random share of its backoff.
beforeEach(() => void jest.spyOn(Math, 'random').mockReturnValue(0));
afterEach(() => jest.restoreAllMocks());

interface Verdicts {
  readonly retried: readonly string[];
  readonly final: readonly string[];
}

const TABLE = {
  RunTask: {
    retried: ['AccessDeniedException', 'ServerException'],
    final: [
      'BlockedException',
      'ClientException',
      'ClusterNotFoundException',
      'ConflictException',
      'InvalidParameterException',
      'PlatformTaskDefinitionIncompatibilityException',
      'PlatformUnknownException',
      'UnsupportedFeatureException',
    ],
  },
  StartBuild: {
    retried: ['AccountLimitExceededException'],
    final: ['InvalidInputException', 'ResourceNotFoundException'],
  },
  StartExecution: {
    retried: ['ExecutionLimitExceeded', 'KmsAccessDeniedException', 'KmsThrottlingException'],
    final: [
      // The execution of another delivery is watched instead. Here there is none.
      'ExecutionAlreadyExists',
      'InvalidArn',
      'InvalidExecutionInput',
      'InvalidName',
      'KmsInvalidStateException',
      'StateMachineDeleting',
      'StateMachineDoesNotExist',
      'ValidationException',
    ],
  },
  Invoke: {
    retried: [
      'CodeArtifactUserDeletedException',
      'CodeArtifactUserPendingException',
      'EC2AccessDeniedException',
      'EC2ThrottledException',
      'EC2UnexpectedException',
      'EFSMountConnectivityException',
      'EFSMountFailureException',
      'EFSMountTimeoutException',
      'ENINotReadyException',
      'KMSAccessDeniedException',
      'ResourceConflictException',
      'ResourceNotReadyException',
      'S3FilesMountConnectivityException',
      'S3FilesMountFailureException',
      'S3FilesMountTimeoutException',
      'SnapStartNotReadyException',
      'SnapStartRegenerationFailureException',
      'SnapStartTimeoutException',
      'TooManyRequestsException',
    ],
    final: [
      'CodeArtifactUserFailedException',
      'DurableExecutionAlreadyStartedException',
      'EFSIOException',
      'ENILimitReachedException',
      'InvalidParameterValueException',
      'InvalidRequestContentException',
      'InvalidRuntimeException',
      'InvalidSecurityGroupIDException',
      'InvalidSubnetIDException',
      'InvalidZipFileException',
      'KMSDisabledException',
      'KMSInvalidStateException',
      'KMSNotFoundException',
      'ModeNotSupportedException',
      'NoPublishedVersionException',
      'RecursiveInvocationException',
      'RequestTooLargeException',
      'ResourceNotFoundException',
      'SerializedRequestEntityTooLargeException',
      'ServiceException',
      'ServiceQuotaExceededException',
      'SnapStartException',
      'SubnetIPAddressLimitReachedException',
      'UnsupportedMediaTypeException',
    ],
  },
  /** If no container has started, and the reason is a fault of AWS. */
  stopCode: {
    retried: ['InfrastructureHealth', 'SpotInterruption', 'TaskFailedToStart', 'TerminationNotice'],
    final: ['EssentialContainerExited', 'ServiceSchedulerInitiated', 'UserInitiated'],
  },
} satisfies Record<string, Verdicts>;

function listModeledErrors(client: string, action: string): string[] {
  const folder = path.dirname(require.resolve(`@aws-sdk/client-${client}/package.json`));
  const types = readFileSync(path.join(folder, 'dist-types', 'commands', `${action}Command.d.ts`), 'utf8');
  return [...types.matchAll(/@throws \{@link (\w+)\} \((?:client|server) fault\)/g)].map(([, name = '']) => name);
}

/** Lets the first job take this course, and all others succeed. */
async function playFirst(job: SentJob, course: Course): Promise<keyof Verdicts> {
  let starts = 0;
  world.services.chooseCourse = () => ((starts += 1) === 1 ? course : {});
  const { status } = await aResource().create(aTask(job));
  expect(starts).toBe(status === 'SUCCESS' ? 2 : 1);
  return status === 'SUCCESS' ? 'retried' : 'final';
}

/** Rejects more calls than the AWS SDK itself sends. */
async function rejectStart(job: SentJob, action: string, response: object): Promise<keyof Verdicts> {
  let left = 7;
  world.intercept = (call) => (call.action === action && (left -= 1) >= 0 ? response : undefined);
  const { status } = await aResource().create(aTask(job));
  expect(world.states).toEqual(status === 'SUCCESS' ? ['ended'] : []);
  return status === 'SUCCESS' ? 'retried' : 'final';
}

const rejectInvocation = (error: string, cause: string): Course => ({ execution: { status: 'FAILED', error, cause } });
const stopEarly = (task: ecs.Task): Course => ({
  task: { startedAt: undefined, containers: [{ name: 'app' }], ...task },
});
const ENI_TIMEOUT = 'Timeout waiting for network interface provisioning to complete.';

const toVerdict = (transientFailure: TransientFailure | undefined): keyof Verdicts =>
  transientFailure === undefined ? 'final' : 'retried';
const judgeTask = ({ task, failures = [] }: Course): keyof Verdicts =>
  toVerdict(task ? classifyStoppedTask(task) : classifyPlacement(failures.map(({ reason }) => reason).join()));

/** `classifyStartError` never sees these. Denials are retried before it, and the other two lead to an existing job. */
const HANDLED_EARLIER = [
  'AccessDeniedException',
  'KmsAccessDeniedException',
  'ConflictException',
  'ExecutionAlreadyExists',
];

/** Classifies the AWS SDK's own error. One error of each verdict also goes through a whole deployment. */
function judgeStart(client: object, job: SentJob, action: 'RunTask' | 'StartBuild' | 'StartExecution') {
  const played = [TABLE[action].retried.at(-1), TABLE[action].final[0], ...HANDLED_EARLIER];
  return async (error: string): Promise<keyof Verdicts> =>
    played.includes(error)
      ? rejectStart(job, action, { error })
      : toVerdict(classifyStartError(Reflect.construct(Reflect.get(client, error), [{ message: '', $metadata: {} }])));
}

describe.each<[keyof typeof TABLE, string[], (name: string) => Promise<keyof Verdicts>]>([
  ['RunTask', listModeledErrors('ecs', 'RunTask'), judgeStart(ecs, aContainer(), 'RunTask')],
  ['StartBuild', listModeledErrors('codebuild', 'StartBuild'), judgeStart(codebuild, aBuild(), 'StartBuild')],
  ['StartExecution', listModeledErrors('sfn', 'StartExecution'), judgeStart(sfn, anExecution(), 'StartExecution')],
  [
    'Invoke',
    listModeledErrors('lambda', 'Invoke'),
    async (name) => toVerdict(classifyInvocation(`Lambda.${name}`, 'A message')),
  ],
  [
    'stopCode',
    Object.values(ecs.TaskStopCode),
    async (name) => {
      const stopCode = Object.values(ecs.TaskStopCode).find((code) => code === name);
      return judgeTask(stopEarly({ stopCode, stoppedReason: ENI_TIMEOUT }));
    },
  ],
])('%s', (kind, modeled, play) => {
  const { retried, final } = TABLE[kind];

  test('the table has every name of the model', () => {
    expect([...retried, ...final].sort()).toEqual(modeled.sort());
  });

  test.each([...retried.map((name) => [name, 'retried']), ...final.map((name) => [name, 'final'])])(
    '%s is %s',
    async (name, verdict) => {
      expect(await play(name)).toBe(verdict);
    },
  );
});

const NO_CAPACITY = 'Capacity is unavailable at this time. Please try again later or in a different availability zone';
const NOT_ALLOWED = 'User: app is not authorized to perform: secretsmanager:GetSecretValue';

test.each<[string, Course, keyof Verdicts]>([
  ['Fargate has no capacity', { failures: [{ reason: NO_CAPACITY }] }, 'retried'],
  ['the instances are full', { failures: [{ reason: 'ATTRIBUTE' }, { reason: 'RESOURCE:MEMORY' }] }, 'retried'],
  ['an agent is disconnected', { failures: [{ reason: 'AGENT' }] }, 'retried'],
  ['no instance has an attribute', { failures: [{ reason: 'ATTRIBUTE' }] }, 'final'],
  ['a new policy denies a secret', failToStart(`ResourceInitializationError: ${NOT_ALLOWED}`), 'retried'],
  ['a policy denies a secret explicitly', failToStart(`${NOT_ALLOWED} with an explicit deny`), 'final'],
  ['a registry limits its rate', failToStart('CannotPullContainerError: 429 Too Many Requests'), 'retried'],
  ['its storage is not provisioned in time', STORAGE_TIMEOUT, 'retried'],
  ['an image is missing', failToStart('CannotPullContainerError: shop:2: not found'), 'final'],
  ['another container has run', failToStart(ENI_TIMEOUT, { containers: [{ name: 'init', exitCode: 0 }] }), 'final'],
  ['a running task is interrupted', stopEarly({ stopCode: 'SpotInterruption', startedAt: new Date(0) }), 'final'],
  [
    'a host is lost while a container may be running',
    stopEarly({ stopCode: 'InfrastructureHealth', containers: [{ name: 'app', runtimeId: '1' }] }),
    'final',
  ],
])('a task, if %s', (_, course, verdict) => {
  expect(judgeTask(course)).toBe(verdict);
});

const UNNAMED = 'The cause could not be determined because Lambda did not return an error type.';
const formatCause = (status: number, code: string): string =>
  `A message (Service: AWSLambda; Status Code: ${status}; Error Code: ${code}; Request ID: 1; Proxy: null)`;

test.each<[string, string, keyof Verdicts]>([
  ['Lambda.AWSLambdaException', formatCause(403, 'AccessDeniedException'), 'retried'],
  ['Lambda.AWSLambdaException', formatCause(409, 'CodeArtifactUserPendingException'), 'retried'],
  ['Lambda.AWSLambdaException', formatCause(504, 'null'), 'final'],
  ['States.TaskFailed', 'The principal states.amazonaws.com is not authorized to assume the provided role.', 'retried'],
  ['States.TaskFailed', JSON.stringify({ errorMessage: NOT_ALLOWED }), 'final'],
  ['Lambda.SdkClientException', 'Unable to execute HTTP request: Read timed out', 'final'],
  ['Lambda.Unknown', `${UNNAMED} Returned payload: ${JSON.stringify({ errorMessage: NOT_ALLOWED })}`, 'final'],
  ['Lambda.AccessDeniedException', JSON.stringify({ errorMessage: NOT_ALLOWED }), 'final'],
  ['TooManyRequestsException', JSON.stringify({ errorMessage: 'Rate exceeded' }), 'final'],
])('a function, after %s: %s', (error, cause, verdict) => {
  expect(toVerdict(classifyInvocation(error, cause))).toBe(verdict);
});

test.each<[string, SentJob, Course, keyof Verdicts]>([
  ['a task that is not placed', aContainer(), { failures: [{ reason: 'ATTRIBUTE' }, { reason: 'AGENT' }] }, 'retried'],
  ['a task that is not placed', aContainer(), { failures: [{ reason: 'ATTRIBUTE' }] }, 'final'],
  ['a task that stops', aContainer(), failToStart(ENI_TIMEOUT), 'retried'],
  ['a task that stops', aContainer(), failToStart('CannotPullContainerError: shop:2: not found'), 'final'],
  ['a task that Fargate throttles', aContainer(), THROTTLED_INTERFACE, 'retried'],
  ['a task whose host is lost', aContainer(), LOST_HOST, 'final'],
  [
    'a function',
    anInvocation(),
    rejectInvocation('Lambda.AWSLambdaException', formatCause(403, 'AccessDenied')),
    'retried',
  ],
  ['a function', anInvocation(), rejectInvocation('Lambda.ServiceException', 'A message'), 'final'],
])('a deployment follows the verdict for %s (%#)', async (_, job, course, verdict) => {
  expect(await playFirst(job, course)).toBe(verdict);
});

test.each([
  [THROTTLED_BY_EC2, 'retried'],
  [FAULT_OF_EC2, 'retried'],
  [{ ...FAULT_OF_EC2, message: 'The security group does not exist (ErrorCode: InvalidGroup.NotFound)' }, 'final'],
])('RunTask, after %j, is %s', async (response, verdict) => {
  expect(await rejectStart(aContainer(), 'RunTask', response)).toBe(verdict);
});

describe('a build', () => {
  const reject = (phaseType: codebuild.BuildPhaseType, message: string): Course =>
    failInPhase({ phaseType, phaseStatus: CLIENT_ERROR, contexts: [{ statusCode: 'CLIENT_ERROR', message }] });
  const withRetries = (autoRetryNumber: number): Course =>
    failInPhase(PROVISIONING_FAULT, { autoRetryConfig: { autoRetryLimit: 1, autoRetryNumber } });

  test.each<[string, keyof Verdicts, Course]>([
    ['is denied in its queue', 'retried', failInPhase(DENIED_IN_QUEUE)],
    ['faults while it is provisioned', 'retried', failInPhase(PROVISIONING_FAULT)],
    ['may not read its source yet', 'retried', reject('DOWNLOAD_SOURCE', 'AccessDenied: Access Denied')],
    ['is denied explicitly', 'final', reject('QUEUED', `${NOT_ALLOWED} with an explicit deny`)],
    ['lacks its image', 'final', reject('PROVISIONING', 'pull access denied for shop, repository does not exist')],
    [
      'faults because its image cannot run',
      'final',
      failInPhase({ ...PROVISIONING_FAULT, contexts: [{ statusCode: 'SINGLE_BUILD_CONTAINER_DEAD' }] }),
    ],
    ['may not join its VPC yet', 'retried', reject('PROVISIONING', 'Unexpected EC2 error: UnauthorizedOperation')],
    [
      'has run commands after an early fault',
      'final',
      { build: { buildStatus: 'FAULT', phases: [PROVISIONING_FAULT, { phaseType: 'POST_BUILD' }] } },
    ],
    ['is denied in its first commands', 'final', reject('INSTALL', NOT_ALLOWED)],
    ['faults in its commands', 'final', failInPhase({ phaseType: 'BUILD', phaseStatus: 'FAULT' })],
    ['faults in no known phase', 'final', { build: { buildStatus: 'FAULT' } }],
    ['CodeBuild may still retry', 'final', withRetries(0)],
    ['CodeBuild has retried', 'final', withRetries(1)],
  ])('that %s is %s', async (_, verdict, course) => {
    expect(await playFirst(aBuild(), course)).toBe(verdict);
  });

  test('starts again only once if every request is delivered twice', async () => {
    world.services.chooseCourse = () => (world.services.jobs.length === 0 ? failInPhase(DENIED_IN_QUEUE) : {});

    const { status } = await aResource({ deliverTwice: true }).create(aTask(aBuild()));

    expect([status, world.states]).toEqual(['SUCCESS', ['ended', 'ended']]);
  });

  test('whose permission never arrives fails with the denial', async () => {
    world.play(failInPhase(DENIED_IN_QUEUE));

    expect((await aResource().create(aTask(aBuild()))).reason).toContain(
      'in phase QUEUED: Service role does not allow',
    );
  });
});

test("the app's state machine is not started again, because its earlier states have run", async () => {
  expect(await playFirst(anExecution(), rejectInvocation('Lambda.TooManyRequestsException', 'Rate'))).toBe('final');
});

test('a quota of no builds is final', async () => {
  const response = { error: 'AccountLimitExceededException', message: 'Cannot have more than 0 builds in queue' };

  expect(await rejectStart(aBuild(), 'StartBuild', response)).toBe('final');
});

test('an idle function may take minutes to wake', async () => {
  const idle = { ...rejectInvocation('Lambda.ResourceNotReadyException', 'Resources are being restored'), polls: 0 };
  // The pauses between 35 polls add up to about eight minutes.
  world.services.chooseCourse = () => (world.services.jobs.length < 35 ? idle : { missing: 2 });

  expect(await aResource().create(aTask(anInvocation()))).toMatchObject({ status: 'SUCCESS' });
});

test.each([60, 3540])('a shortage that lasts fails with its cause, with a timeout of %d s', async (timeoutSeconds) => {
  world.play({ failures: [{ reason: NO_CAPACITY }] });

  expect((await aResource().create(aTask(aContainer(), { timeoutSeconds }))).reason).toContain(NO_CAPACITY);
});

test('a retry starts one job if every request is delivered twice', async () => {
  world.services.chooseCourse = () => (world.services.declined.size < 2 ? { failures: [{ reason: 'AGENT' }] } : {});

  const { status } = await aResource({ deliverTwice: true }).create(aTask(aContainer()));

  expect([status, world.states]).toEqual(['SUCCESS', ['ended']]);
});

test('a retry does not start after its deployment was cancelled', async () => {
  world.readStackStatus = () => 'ROLLBACK_IN_PROGRESS';

  expect(await playFirst(aContainer(), failToStart(ENI_TIMEOUT))).toBe('final');
});

test.each([
  { ...DENIED, message: 'User: task is not authorized to perform: ecs:TagResource' },
  {
    error: 'InvalidParameterException',
    message: 'The new ARN and resource ID format must be enabled to propagate tags.',
  },
])('a task starts without tags if they are not allowed: $message', async (denial) => {
  world.intercept = ({ parameters }) => (parameters.propagateTags ? denial : undefined);

  const { status } = await aResource().create(aTask(aContainer()));

  expect([status, world.states]).toEqual(['SUCCESS', ['ended']]);
});

test('the task that another delivery has started with the same token is watched', async () => {
  world.intercept = (call) => {
    if (call.action !== 'RunTask') return undefined;
    world.services.respond(call);
    const resourceIds = world.services.jobs.map(({ start }) => start.id);
    return { status: 400, raw: JSON.stringify({ __type: 'ConflictException', resourceIds }) };
  };

  const { status } = await aResource().create(aTask(aContainer()));

  expect([status, world.states]).toEqual(['SUCCESS', ['ended']]);
});
