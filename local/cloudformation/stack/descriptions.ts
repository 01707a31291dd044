/** The public descriptions of a stack and of an operation's result. */
import { isPaused, ResourceState, StackState } from './stack-state';
import { StackEvent, StackStatus } from '../events/stack-event';
import { functionArn } from '../resources/names';
import { Value } from '../template/value';

/** The result of an operation on a stack. */
export interface StackResult {
  readonly stackName: string;
  readonly status: StackStatus;
  /** Whether the operation failed. This is true after a rollback, although the status then ends in `_COMPLETE`. */
  readonly failed: boolean;
  /**
   * The reason of the first resource that failed, or else the stack's own reason.
   *
   * @default - the operation did not fail
   */
  readonly reason?: string;
  /** The events of this operation, oldest first. The list is empty if the template changes nothing. */
  readonly events: readonly StackEvent[];
  readonly outputs: Readonly<Record<string, string>>;
}

/** The current state of a stack. */
export interface StackDescription {
  readonly stackName: string;
  readonly stackId: string;
  readonly status: StackStatus;
  readonly reason?: string;
  /** The stack's resources, by logical ID. */
  readonly resources: Readonly<Record<string, ResourceDescription>>;
  /** The ARN of each function by logical ID, for use with `lambda.invoke`. */
  readonly functions: Readonly<Record<string, string>>;
  readonly outputs: Readonly<Record<string, string>>;
}

export interface ResourceDescription {
  readonly logicalId: string;
  readonly type: string;
  readonly physicalId: string;
  /**
   * The values that `Fn::GetAtt` reads. They are masked if the provider responded with `NoEcho`, and empty for types
   * that do not run locally.
   */
  readonly attributes: Readonly<Record<string, Value>>;
}

/**
 * What CloudFormation shows instead of a `NoEcho` value.
 *
 * https://docs.aws.amazon.com/AWSCloudFormation/latest/UserGuide/crpg-ref-responses.html
 */
const MASK = '*****';

export function describe(stack: StackState): StackDescription {
  return {
    stackName: stack.stackName,
    stackId: stack.stackId,
    status: stack.status,
    reason: stack.statusReason,
    resources: Object.fromEntries([...stack.resources].map(([id, resource]) => [id, describeResource(resource)])),
    functions: Object.fromEntries(
      [...stack.resources.values()]
        .filter(({ type }) => type === 'AWS::Lambda::Function')
        .map(({ logicalId, physicalId }) => [logicalId, functionArn(physicalId, stack)]),
    ),
    outputs: describeOutputs(stack),
  };
}

export function toStackResult(
  stack: StackState,
  events: readonly StackEvent[],
  failure: string | undefined,
): StackResult {
  return {
    stackName: stack.stackName,
    status: stack.status,
    failed: failure !== undefined,
    reason: failure,
    events,
    outputs: describeOutputs(stack),
  };
}

/** @throws if the stack's status does not allow a deployment */
export function checkUpdate(stack: StackState, disableRollback: boolean): void {
  // The first sentence is CloudFormation's: https://github.com/aws/aws-cdk-cli/issues/1973
  if (isPaused(stack) && !disableRollback) {
    throw new Error(
      `${stack.stackName}: This stack is currently in a non-terminal [${stack.status}] state. ` +
        'Deploy it without rollback again (--no-rollback, or rollback: false), or roll it back first.',
    );
  }

  if (stack.status === 'UPDATE_ROLLBACK_FAILED' || stack.status === 'DELETE_FAILED') {
    const fix =
      stack.status === 'DELETE_FAILED'
        ? 'Delete it again, and retain the resources that fail.'
        : 'Continue its rollback, or delete it.';
    throw new Error(`Stack:${stack.stackId} is in ${stack.status} state and can not be updated. ${fix}`);
  }
}

function describeResource({ logicalId, type, physicalId, attributes, noEcho }: ResourceState): ResourceDescription {
  return { logicalId, type, physicalId, attributes: noEcho ? maskValues(attributes) : attributes };
}

export function maskValues(attributes: object): Readonly<Record<string, string>> {
  return Object.fromEntries(Object.keys(attributes).map((name) => [name, MASK]));
}

/** It is unknown whether CloudFormation applies `NoEcho` to them (docs/internals/open-assumptions.md). */
function describeOutputs({ outputs }: StackState): Readonly<Record<string, string>> {
  return Object.fromEntries([...outputs].map(([name, { value }]) => [name, value]));
}
