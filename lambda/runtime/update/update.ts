/** What the steps of an Update share. */
import type { Lookup, Observation } from './facts';
import type { Strategy } from './strategy';
import type { Work } from '../methods/create';
import type { UpdateNote } from '../process/last-updates';
import type { Thing } from '../things/thing';

export interface Update extends Work {
  readonly strategy: Strategy;
  /** The resource's thing. Undefined after a failed Create. */
  readonly current: Thing | undefined;
  readonly note: UpdateNote;
  /** Whether this Update reverses one that has failed in this execution environment. */
  readonly undoesFailure: boolean;
  /** The results of the lookups so far. */
  readonly observed: { [lookup in Lookup]?: Observation };
}

/** What `update` threw. It is wrapped because a method can throw `undefined`. */
export interface Failure {
  readonly error: unknown;
}
