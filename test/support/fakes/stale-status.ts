/**
 * What `DescribeStacks` can still return after a stack's status has changed: https://github.com/aws/aws-cdk-cli/pull/1848
 *
 * None of these fits the requests that CloudFormation sends in the new status.
 */
const PREVIOUS_STATUSES: Readonly<Record<string, string>> = {
  CREATE_IN_PROGRESS: 'CREATE_FAILED',
  ROLLBACK_IN_PROGRESS: 'CREATE_IN_PROGRESS',
  UPDATE_IN_PROGRESS: 'UPDATE_COMPLETE',
  UPDATE_COMPLETE_CLEANUP_IN_PROGRESS: 'UPDATE_IN_PROGRESS',
  UPDATE_ROLLBACK_IN_PROGRESS: 'UPDATE_FAILED',
  UPDATE_ROLLBACK_COMPLETE_CLEANUP_IN_PROGRESS: 'UPDATE_ROLLBACK_IN_PROGRESS',
  DELETE_IN_PROGRESS: 'UPDATE_COMPLETE',
};

export const findStaleStatus = (status: string): string => PREVIOUS_STATUSES[status] ?? status;
