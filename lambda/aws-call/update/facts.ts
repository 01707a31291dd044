/** What a planner knows about the Update of an `AwsCall`, and what it decides. */
import type { Change } from './change';
import type { SentCalls, SentCreate } from '../../../src/wire/aws-call';
import type { Properties } from '../../runtime';
import type { Table } from '../../shared/rules';

/** Nothing in a planner has an effect: apply.ts carries out its decisions. */
export interface Planner {
  /** Do the new calls describe another thing? */
  readonly keepOrReplace: Table<Change, 'keep' | 'replace' | Failure>;
  /**
   * The rollback of a failed replacement looks like another replacement. The runtime tells them apart by the
   * fingerprint in the physical ID. This table decides if there is none that fits.
   */
  readonly createOrUpdate: Table<Facts, 'create' | 'update' | Failure | Ask>;
  /** The thing stays: what does the Update send? */
  readonly chooseCall: Table<CallFacts, CallStep>;
  /** `onUpdate` has run, and has a new ID. If the resource takes it, CloudFormation sends `onDelete` for the old one. */
  readonly keepOrChangeId: Table<IdFacts, 'keep' | 'change' | Ask>;
  /** Returns the values that identify the thing of one side of a replacement. Physical IDs hold their fingerprint. */
  identify(calls: SentCalls, change: Change): Properties;
}

/** CloudFormation does not label a rollback. The stack's status shows it, if the function can read that. */
export type Direction = 'deployment' | 'rollback' | 'unknown';

export interface Facts extends Change {
  /** Undefined until a rule has asked for it. */
  readonly direction?: Direction;
  /** The Update reverses one that has failed in this execution environment. */
  readonly undoesFailure?: boolean;
}

export interface CallFacts extends Facts {
  /** The calls ask for a replacement, but `createOrUpdate` or the runtime has decided against `create`. */
  readonly skipsReplacement: boolean;
  /** The runtime has found an earlier thing of this resource that the new calls describe, and uses that instead. */
  readonly isReused: boolean;
  /** What the SDK's model finds wrong with the new calls. */
  readonly problem?: string;
  /** Whether the old calls are valid, and all calls of the resource have been checked when they were deployed. */
  readonly wasAlwaysValid: boolean;
  /** The outputs that the physical ID supplies. */
  readonly outputsInId: readonly string[];
}

export interface IdFacts extends Facts {
  /** The fixed ID of `onUpdate`, or the one in its response. It is not the current one. */
  readonly newId: string;
}

/** Asks for the direction, and then for another decision. */
export const ASK = 'ask';
export type Ask = typeof ASK;

/** Fails the Update before any call. */
export interface Failure {
  readonly fail: string;
}

export type CallStep = Failure | { readonly send?: SentCreate } | Ask;

export const NO_CALL: CallStep = {};

/** Whether CloudFormation reports a rollback, or cannot be asked while the execution environment suggests one. */
export const isProbableRollback = ({ direction, undoesFailure = false }: Facts): boolean =>
  direction === 'rollback' || (direction === 'unknown' && undoesFailure);

/** The decision of a rule that applies only if CloudFormation reports a deployment. */
export function inDeployment<Decision>({ direction }: Facts, decision: Decision): Decision | Ask | undefined {
  if (direction === undefined) return ASK;
  return direction === 'deployment' ? decision : undefined;
}

/** The rollback of a rejected Update has the same obstacle, and must succeed. So only a deployment is rejected. */
export function reject(facts: CallFacts, reason: string): CallStep | undefined {
  return facts.skipsReplacement ? undefined : inDeployment(facts, { fail: reason });
}
