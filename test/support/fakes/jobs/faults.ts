/** Courses and errors that AWS documents, or that its users report. */
import type { Build, BuildPhase, StatusType } from '@aws-sdk/client-codebuild';
import type { Task } from '@aws-sdk/client-ecs';
import type { Course } from './ledger';

/** A process was killed, and the container has survived it: https://github.com/aws/amazon-ecs-agent/issues/2467 */
export const OUT_OF_MEMORY: Course = {
  task: {
    containers: [{ name: 'app', exitCode: 0, reason: 'OutOfMemoryError: Container killed due to memory usage' }],
  },
};

/** No agent reports an exit code: https://github.com/apache/airflow/pull/4039 */
export const LOST_HOST: Course = {
  task: {
    stopCode: 'TerminationNotice',
    stoppedReason: 'Host EC2 (instance i-1) terminated.',
    containers: [{ name: 'app', runtimeId: '1', lastStatus: 'RUNNING' }],
  },
};

/** A task that stops before any container is created. */
export const failToStart = (stoppedReason: string, task: Task = {}): Course => ({
  task: { startedAt: undefined, containers: [{ name: 'app' }], stopCode: 'TaskFailedToStart', stoppedReason, ...task },
});

/** https://docs.aws.amazon.com/AmazonECS/latest/developerguide/operating-at-scale-dealing-with-throttles.html */
export const THROTTLED_INTERFACE = failToStart(
  'Rate limit exceeded while preparing network interface to be attached to instance',
);

/** https://github.com/dagster-io/dagster/blob/master/python_modules/libraries/dagster-aws/dagster_aws/ecs/utils.py */
export const STORAGE_TIMEOUT = failToStart('Timeout waiting for EphemeralStorage provisioning to complete.');

/** An error of `RunTask`: https://github.com/dask/dask-cloudprovider/issues/56 */
export const THROTTLED_BY_EC2 = {
  error: 'InvalidParameterException',
  message:
    'Error retrieving security group information for [sg-1]: Request limit exceeded. (ErrorCode: RequestLimitExceeded)',
};

/** An error of `RunTask`: https://github.com/reproio/wrapbox/issues/43 */
export const FAULT_OF_EC2 = {
  error: 'InvalidParameterException',
  message:
    'Error retrieving security group information for [sg-1]: An internal error has occurred (ErrorCode: InternalError)',
};

/** A build whose earlier phases have succeeded: https://docs.aws.amazon.com/codebuild/latest/userguide/view-build-details-phases.html */
export function failInPhase(failed: BuildPhase, build: Build = {}): Course {
  const order = ['SUBMITTED', 'QUEUED', 'PROVISIONING', 'DOWNLOAD_SOURCE', 'INSTALL', 'PRE_BUILD', 'BUILD'] as const;
  const earlier = order.slice(
    0,
    order.findIndex((type) => type === failed.phaseType),
  );
  const succeeded = earlier.map((phaseType): BuildPhase => ({ phaseType, phaseStatus: 'SUCCEEDED' }));
  const phases: BuildPhase[] = [...succeeded, failed, { phaseType: 'COMPLETED' }];
  return { build: { buildStatus: failed.phaseStatus === 'FAULT' ? 'FAULT' : 'FAILED', phases, ...build } };
}

/** CodeBuild reports this status of a phase, although its model lacks it. */
export const CLIENT_ERROR = 'CLIENT_ERROR' as StatusType;

/** The role's policy is still propagating: https://github.com/tmokmss/deploy-time-build/issues/72 */
export const DENIED_IN_QUEUE: BuildPhase = {
  phaseType: 'QUEUED',
  phaseStatus: CLIENT_ERROR,
  contexts: [
    {
      statusCode: 'ACCESS_DENIED',
      message: 'Service role does not allow AWS CodeBuild to create Amazon CloudWatch Logs log streams',
    },
  ],
};

/** https://docs.aws.amazon.com/codebuild/latest/APIReference/API_BuildPhase.html */
export const PROVISIONING_FAULT: BuildPhase = { phaseType: 'PROVISIONING', phaseStatus: 'FAULT' };
