/** What a stack is between two operations. */
import { Plan, PlannedResource } from './plan';
import { StackIdentity } from './template-scope';
import { StackEvent, StackStatus } from '../events/stack-event';
import { ValueObject } from '../template/value';

/** One physical thing that the stack holds under a logical id. Its properties are evaluated. */
export interface ResourceState extends PlannedResource {
  readonly physicalId: string;
  /** What `Fn::GetAtt` reads. */
  readonly attributes: ValueObject;
  /** The provider asked that attributes be masked wherever the resource is shown. */
  readonly noEcho: boolean;
  /** Its Create failed, so a retry creates it again. */
  readonly createFailed?: true;
  /** Properties of an Update that failed and was not rolled back. */
  readonly attempted?: ValueObject;
}

/** An update until its clean-up is over: what it did so far, and how far the way back went. */
export interface UnfinishedUpdate {
  readonly plan: Plan;
  readonly oldPlan: Plan;
  /** The stack's resources before the update. */
  readonly before: ReadonlyMap<string, ResourceState>;
  /** The stack's outputs before the update. */
  readonly outputs: ReadonlyMap<string, StackOutput>;
  readonly created: Set<string>;
  /** Asked to change, whether or not that went well. */
  readonly changed: Set<string>;
  /** Asked to change, and failed. */
  readonly failed: Set<string>;
  /** Logical ids that are as they were before the update. */
  readonly restored: Set<string>;
  /** Things that the stack does not hold any more, to be deleted at the end. */
  readonly surplus: ResourceState[];
  /** It retries a creation that failed without rollback: there is no stable state to return to. */
  readonly retriesCreation?: true;
}

export interface StackState extends StackIdentity {
  status: StackStatus;
  statusReason?: string;
  /** What the resources stand for. */
  plan: Plan;
  readonly resources: Map<string, ResourceState>;
  /** Id of the stack that this one is nested in; undefined = it is a root. */
  readonly parentId?: string;
  /** Also in `UPDATE_ROLLBACK_FAILED` and `UPDATE_FAILED`. */
  update?: UnfinishedUpdate;
  outputs: ReadonlyMap<string, StackOutput>;
  /** Oldest first, from the event of the last stable state on. Earlier versions did not save them. */
  recentEvents?: RecentEvent[];
}

export interface RecentEvent extends Pick<StackEvent, 'logicalId' | 'physicalId' | 'type' | 'status'> {
  /** By the clock of the functions, which a test's own clock does not replace. In milliseconds. */
  readonly time: number;
}

export interface StackOutput {
  readonly value: string;
  readonly exportName?: string;
}

export function newStack(identity: StackIdentity, plan: Plan, parentId?: string): StackState {
  return { ...identity, plan, parentId, status: 'CREATE_IN_PROGRESS', resources: new Map(), outputs: new Map() };
}

/** Whether a deployment without rollback has failed, and nothing has followed yet. */
export function isPaused({ status }: StackState): boolean {
  return status === 'CREATE_FAILED' || status === 'UPDATE_FAILED';
}
