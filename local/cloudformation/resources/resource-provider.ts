/** What stands behind a resource type: how its things are created, changed and deleted. */
import { AssemblyFolder } from '../assembly/cloud-assembly';
import { ResourceState } from '../stack/stack-state';
import { StackIdentity } from '../stack/template-scope';
import { Value, ValueObject } from '../template/value';

/** Why an operation runs: forward, back after a failure, or clearing up after either. */
export type Phase = 'forward' | 'rollback' | 'cleanup';

export interface ResourceRequest {
  readonly stack: StackIdentity;
  readonly logicalId: string;
  readonly type: string;
  readonly phase: Phase;
  /** That the resource's template came with. */
  readonly folder: AssemblyFolder;
  /** Evaluated. */
  readonly properties: ValueObject;
  /** Names of the attributes that the template reads of it. */
  readonly attributesRead: readonly string[];
  /** Another resource failed: nobody waits for this one any longer. A Delete is never cancelled. */
  readonly cancelled?: AbortSignal;
  /** Takes what goes wrong while the operation goes on. */
  readonly tell?: (news: string) => void;
}

export interface ResourceUpdate extends ResourceRequest {
  readonly physicalId: string;
  readonly oldProperties: ValueObject;
  readonly attributes: ValueObject;
  /** The deployment is one without rollback. */
  readonly disableRollback?: boolean;
}

export interface ResourceDeletion extends ResourceRequest {
  readonly physicalId: string;
}

export type Outcome = Success | Failure;

export interface Success {
  readonly ok: true;
  readonly physicalId: string;
  readonly attributes: ValueObject;
  readonly noEcho: boolean;
  /** Why the thing, or a part of it, is made up: told in the event, and a failure with `strict`. */
  readonly standIn?: string;
}

export interface Failure {
  readonly ok: false;
  readonly reason: string;
  /** What a Delete or a further Update must name; absent = nothing was made, or the id did not change. */
  readonly physicalId?: string;
  /** Refused before anything was asked of the thing: there is nothing to roll back. */
  readonly untouched?: true;
}

/** Before anything was asked of the thing. */
export function refused(reason: string): Failure {
  return { ok: false, reason, untouched: true };
}

export interface ResourceProvider {
  /**
   * How a rollback undoes an update that changed the physical ID: true = with another Update;
   * false = the old thing, which still exists, simply stands again.
   */
  readonly updatesBackFromReplacement: boolean;
  create(request: ResourceRequest): Promise<Outcome>;
  /** A different physical id in the outcome is a replacement: the old thing is deleted when the stack's update is over. */
  update(request: ResourceUpdate): Promise<Outcome>;
  delete(request: ResourceDeletion): Promise<Outcome>;
  /** Lets a thing of a loaded state exist again on this machine; absent = it does not exist here. */
  restore?(request: ResourceDeletion): void;
  /** Whether a nested stack went forward or back, and what is left over is still to be deleted. */
  awaitsCleanUp?(physicalId: string): boolean;
  cleanUp?(physicalId: string): Promise<void>;
  /** Stands for an attribute that the thing did not come with. @throws UnavailableValueError */
  missingAttribute(resource: ResourceState, name: string, stack: StackIdentity): Value;
}
