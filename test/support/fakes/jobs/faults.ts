/** Courses and errors that AWS documents, or that its users report. */
import type { Course } from './ledger';

/** The shell of `dump | upload` survives its first process: https://github.com/aws/amazon-ecs-agent/issues/2467 */
export const OUT_OF_MEMORY: Course = {
  task: {
    containers: [{ name: 'app', exitCode: 0, reason: 'OutOfMemoryError: Container killed due to memory usage' }],
  },
};

/** No agent reports an exit code: https://docs.aws.amazon.com/AmazonECS/latest/developerguide/stopped-task-errors.html */
export const LOST_HOST: Course = {
  task: {
    stopCode: 'TerminationNotice',
    stoppedReason: 'Host EC2 (instance i-1) terminated.',
    containers: [{ name: 'app', runtimeId: '1', lastStatus: 'RUNNING' }],
  },
};
