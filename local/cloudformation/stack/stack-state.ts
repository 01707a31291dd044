/** The state of a stack between operations. State files store these fields by name, so do not rename them. */
import { Plan, PlannedResource } from './plan';
import { StackEvent, StackStatus } from '../events/stack-event';
import { StackIdentity } from '../template/template-scope';
import { ValueObject } from '../template/value';

/** The physical thing behind a logical ID. Its properties are evaluated. */
export interface ResourceState extends PlannedResource {
  readonly physicalId: string;
  /** What `Fn::GetAtt` reads. */
  readonly attributes: ValueObject;
  /** Whether the provider asked to mask the attributes wherever the resource is shown. */
  readonly noEcho: boolean;
  /** The attributes that it had, and that the response to a rollback lacked. */
  readonly erased?: readonly string[];
  /** Its Create failed, so a retry creates it again. */
  readonly createFailed?: true;
  /** The thing is from an earlier deployment, and no deployment of this stack has succeeded since. See `takeovers.ts`. */
  readonly takenOver?: true;
  /** Properties of an Update that failed and was not rolled back. */
  readonly attempted?: ValueObject;
}

/** The progress of an update and of its rollback, kept until the cleanup is over. */
export interface UnfinishedUpdate {
  readonly plan: Plan;
  readonly oldPlan: Plan;
  /** The stack's resources before the update. */
  readonly before: ReadonlyMap<string, ResourceState>;
  /** The stack's outputs before the update. */
  readonly outputs: ReadonlyMap<string, StackOutput>;
  readonly created: Set<string>;
  /** The resources that received an update, whether or not it succeeded. */
  readonly changed: Set<string>;
  /** The resources whose update failed. */
  readonly failed: Set<string>;
  /** The resources that have been rolled back. */
  readonly restored: Set<string>;
  /** The things that have left the stack, which the cleanup deletes. */
  readonly surplus: ResourceState[];
  /** The update retries a creation that failed without rollback, so there is no stable state to return to. */
  readonly retriesCreation?: true;
}

/** The construct path and the `env` of a stack in the app. */
export interface AppStack {
  readonly path?: string;
  readonly accountId?: string;
  readonly region?: string;
}

export interface StackState extends StackIdentity {
  appAccountId?: string;
  /** That of the latest deployment. Nested stacks have none, and versions before 0.9.0 did not save it. */
  appStack?: AppStack;
  status: StackStatus;
  statusReason?: string;
  /** The plan that the resources were deployed from. */
  plan: Plan;
  readonly resources: Map<string, ResourceState>;
  /** The ID of the parent stack, or undefined for a root stack. */
  readonly parentId?: string;
  /** The update in progress. It is also kept in `UPDATE_ROLLBACK_FAILED` and `UPDATE_FAILED`. */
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

export function createStackState(identity: StackIdentity, plan: Plan, parentId?: string): StackState {
  return { ...identity, plan, parentId, status: 'CREATE_IN_PROGRESS', resources: new Map(), outputs: new Map() };
}

/** Whether a deployment without rollback has failed, and nothing has followed yet. */
export function isPaused({ status }: StackState): boolean {
  return status === 'CREATE_FAILED' || status === 'UPDATE_FAILED';
}

/** Returns the values of the exported outputs, by export name. */
export function listExports(outputs: ReadonlyMap<string, StackOutput>): ReadonlyMap<string, string> {
  const named = [...outputs.values()].flatMap(({ exportName, value }): [string, string][] =>
    exportName === undefined ? [] : [[exportName, value]],
  );
  return new Map(named);
}
