/** Type that a stack's own events carry. */
export const STACK_TYPE = 'AWS::CloudFormation::Stack';

/** Begins a reason that CloudFormation would not give: what is made up on this machine, and what goes wrong while it waits. */
export const HERE = 'here: ';

export function isCustomResource(type: string): boolean {
  return type.startsWith('Custom::') || type === 'AWS::CloudFormation::CustomResource';
}

/**
 * One line of a stack's history, as `DescribeStackEvents` tells it. It never holds a `ResponseURL`.
 *
 * https://docs.aws.amazon.com/AWSCloudFormation/latest/APIReference/API_StackEvent.html
 */
export interface StackEvent {
  readonly timestamp: Date;
  readonly stackName: string;
  readonly stackId: string;
  /** Logical id of the resource; the stack's name for the stack's own events. */
  readonly logicalId: string;
  /** Type of the resource; `AWS::CloudFormation::Stack` for the stack's own events. */
  readonly type: string;
  readonly status: ResourceStatus | StackStatus;
  /** @default - the resource has none yet */
  readonly physicalId?: string;
  /** Why, in CloudFormation's words. */
  readonly reason?: string;
}

/** `unfinished` = it goes on, or no event tells its end. */
export type Outcome = 'complete' | 'deleted' | 'failed' | 'rolled-back' | 'kept' | 'unfinished';

/** A rollback counts as one from its beginning. */
export function outcomeOf(status: StackStatus | ResourceStatus): Outcome {
  if (status.endsWith('_FAILED')) return 'failed';
  if (status.endsWith('_SKIPPED')) return 'kept';
  if (status.includes('ROLLBACK')) return 'rolled-back';
  if (status === 'DELETE_COMPLETE') return 'deleted';
  return status.endsWith('_COMPLETE') ? 'complete' : 'unfinished';
}

/**
 * Statuses of stacks and resources.
 *
 * https://docs.aws.amazon.com/AWSCloudFormation/latest/UserGuide/view-stack-events.html
 */
export type StackStatus =
  | 'CREATE_IN_PROGRESS'
  | 'CREATE_COMPLETE'
  | 'CREATE_FAILED'
  | 'ROLLBACK_IN_PROGRESS'
  | 'ROLLBACK_COMPLETE'
  | 'ROLLBACK_FAILED'
  | 'UPDATE_IN_PROGRESS'
  | 'UPDATE_COMPLETE_CLEANUP_IN_PROGRESS'
  | 'UPDATE_COMPLETE'
  | 'UPDATE_FAILED'
  | 'UPDATE_ROLLBACK_IN_PROGRESS'
  | 'UPDATE_ROLLBACK_COMPLETE_CLEANUP_IN_PROGRESS'
  | 'UPDATE_ROLLBACK_COMPLETE'
  | 'UPDATE_ROLLBACK_FAILED'
  | 'DELETE_IN_PROGRESS'
  | 'DELETE_COMPLETE'
  | 'DELETE_FAILED';

export type ResourceStatus =
  | 'CREATE_IN_PROGRESS'
  | 'CREATE_COMPLETE'
  | 'CREATE_FAILED'
  | 'UPDATE_IN_PROGRESS'
  | 'UPDATE_COMPLETE'
  | 'UPDATE_FAILED'
  | 'UPDATE_ROLLBACK_IN_PROGRESS'
  | 'UPDATE_ROLLBACK_COMPLETE'
  | 'UPDATE_ROLLBACK_FAILED'
  | 'DELETE_IN_PROGRESS'
  | 'DELETE_COMPLETE'
  | 'DELETE_FAILED'
  | 'DELETE_SKIPPED';
