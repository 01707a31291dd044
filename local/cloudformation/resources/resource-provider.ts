/** The interface that creates, updates and deletes the things of a resource type. */
import { AssemblyFolder } from '../assembly/cloud-assembly';
import { ResourceState, StackState } from '../stack/stack-state';
import { StackIdentity } from '../template/template-scope';
import { Value, ValueObject } from '../template/value';

/** Why an operation runs: to apply the template (`forward`), to roll back a failure, or to clean up after either. */
export type Phase = 'forward' | 'rollback' | 'cleanup';

export interface ResourceRequest {
  readonly stack: StackIdentity & Partial<Pick<StackState, 'resources' | 'plan' | 'update'>>;
  readonly logicalId: string;
  readonly type: string;
  /** The logical IDs of the resources that it depends on or refers to. */
  readonly dependsOn?: ReadonlySet<string>;
  readonly phase: Phase;
  /** The assembly folder of the resource's template. */
  readonly folder: AssemblyFolder;
  /** The evaluated properties. */
  readonly properties: ValueObject;
  /** The names of the resource's attributes that the template reads. */
  readonly attributesRead: readonly string[];
  readonly updateReplacePolicy?: ResourceState['updateReplacePolicy'];
  /** Aborted when another resource fails and CloudFormation stops waiting. A Delete is never cancelled. */
  readonly cancelled?: AbortSignal;
  /** Whether the request fails without a package that Lambda provides, even if the CLI could install that. */
  readonly installsNothing?: boolean;
  /** Reports a problem while the operation is still running. */
  readonly report?: (message: string) => void;
}

export interface ResourceUpdate extends ResourceRequest {
  readonly physicalId: string;
  readonly oldProperties: ValueObject;
  readonly attributes: ValueObject;
  /** Whether the deployment runs without rollback. */
  readonly disableRollback?: boolean;
}

export interface ResourceDeletion extends ResourceRequest, Pick<ResourceState, 'createFailed'> {
  readonly physicalId: string;
}

export type Outcome = Success | Failure;

export interface Success extends Pick<ResourceState, 'takenOver'> {
  readonly ok: true;
  readonly physicalId: string;
  readonly attributes: ValueObject;
  readonly noEcho: boolean;
  /** Why the thing, or part of it, is a stand-in. The event reports this, and with `strict` the resource fails. */
  readonly standIn?: string;
  /** What has happened differently than on AWS. The event reports this, but the resource never fails for it. */
  readonly note?: string;
  /** The CLI's `check` has created the thing for itself, so no policy retains it. */
  readonly isTemporary?: boolean;
}

export interface Failure extends Pick<Success, 'takenOver' | 'isTemporary'> {
  readonly ok: false;
  readonly reason: string;
  /** The ID for a Delete or a later Update. It is absent if nothing was created, or if the ID did not change. */
  readonly physicalId?: string;
  /** The operation was rejected before it reached the thing, so there is nothing to roll back. */
  readonly untouched?: true;
}

/** Returns the failure of an operation that was rejected before it reached the thing. */
export function rejectOperation(reason: string): Failure {
  return { ok: false, reason, untouched: true };
}

export interface ResourceProvider {
  /**
   * Whether a rollback needs another Update to undo a replacement. Otherwise, the stack returns to the old thing, which
   * still exists.
   */
  readonly updatesBackFromReplacement: boolean;
  /** Whether it returns only the attributes that the template reads, so that reading another one needs an update. */
  readonly returnsOnlyAttributesRead?: boolean;
  create(request: ResourceRequest): Promise<Outcome>;
  /** A different physical ID in the outcome means a replacement. The old thing is deleted in the stack's cleanup. */
  update(request: ResourceUpdate): Promise<Outcome>;
  delete(request: ResourceDeletion): Promise<Outcome>;
  /** Restores a thing from a loaded state. Only types that run locally need this. */
  restore?(request: ResourceDeletion): void;
  /** Whether a nested stack has finished its update or rollback, and still has resources to clean up. */
  awaitsCleanUp?(physicalId: string): boolean;
  cleanUp?(physicalId: string): Promise<void>;
  /**
   * Returns a stand-in for an attribute that the thing does not have.
   *
   * @throws UnavailableValueError if the type has no stand-ins
   */
  missingAttribute(resource: ResourceState, name: string, stack: StackIdentity): Value;
}
