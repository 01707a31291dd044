/** The part of a request's strategy (../update/strategy.ts) that applies after a method has failed. */

export interface FailurePolicy {
  /** Whether a `create` that fails or is interrupted can orphan a thing. */
  readonly mayOrphan: boolean;
  /** Whether the user can call `checkpoint`, so that a warning may suggest it. */
  readonly suggestsCheckpoint: boolean;
  /** Whether `create` records a new thing before it creates it. Then any other thing is adopted, and none is unknown. */
  readonly recordsFirst?: boolean;
  /** How the user can have the new thing of a failed request deleted. */
  readonly cleanupFix?: string;
  /** Completes the reason of a FAILED response. */
  appendFix(reason: string): string;
}

/** A request has failed, and the runtime does not know that it has created this thing (../update/retained.ts). */
export function describeSparedThing(id: string, fix: string | undefined): string {
  return [
    `"${id}" was not deleted, because it may have existed before this request.`,
    'If it is new and unused after the rollback, delete it yourself.',
    ...(fix === undefined ? [] : [`To have that done next time, ${fix}.`]),
  ].join(' ');
}
