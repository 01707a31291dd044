/** What the planner (plan.ts) knows about an Update, and what it can decide. */
import type { Rule as AnyRule } from '../../shared/rules';
import type { Stage } from '../process/last-updates';
import type { Difference, Identity } from '../things/identity';
import { formatPhysicalId, parsePhysicalId, type Thing } from '../things/thing';
import type { Properties } from '../types/requests';

export interface Facts {
  /** The thing that the request's physical ID names. Undefined for the placeholder ID of a failed Create. */
  readonly current: Thing | undefined;
  /** The default ID and fingerprint of the new properties. */
  readonly wanted: Identity;
  /** The same for the old properties. In a rollback, those are the properties of the failed deployment. */
  readonly before: Identity;
  /** The `replaceOn` properties whose old and new values differ. */
  readonly differences: readonly Difference[];
  /** The new properties. */
  readonly properties: Properties;
  /** Set if the contract rejects the new properties: the error message. */
  readonly validationError?: string;
  /**
   * Set if this Update reverses the last one that this execution environment saw (it has the resulting
   * physical ID, and the properties swapped): how far that one got.
   */
  readonly reverses?: Stage;
  readonly handler: {
    readonly hasRead: boolean;
    readonly recreateIfMissing: boolean;
    readonly updateCreates?: boolean;
    readonly hasOwnEvidence?: boolean;
    /** Whether it is a named handler with `hasMark: false`. */
    readonly lacksMark?: boolean;
  };
  /** Whether a ready-made resource or a named handler can be asked which values the current thing has. */
  readonly canAsk?: boolean;
  /** Its response, once the planner has asked. */
  readonly hasNewValues?: boolean;
  /** The results of the `read` calls that the planner has asked for so far. */
  readonly observed: { readonly [lookup in Lookup]?: Observation };
  /** True once `update` has thrown for the current thing. */
  readonly hasUpdateFailed: boolean;
}

/**
 * The `read` calls that the planner can ask for:
 *
 * | lookup         | `physicalResourceId`                        | `properties` |
 * |----------------|---------------------------------------------|--------------|
 * | `current`      | the current thing's ID                      | new          |
 * | `currentAsOld` | the current thing's ID                      | old          |
 * | `toBeReplaced` | the same, but an error is no failure        | old          |
 * | `previous`     | the ID of an earlier thing (`findEarlier`)  | new          |
 * | `defaultId`    | the default ID of the new properties        | new          |
 * | `unusedId`     | `<logical ID>-0000000000000000`, a control  | new          |
 */
export type Lookup = 'current' | 'currentAsOld' | 'toBeReplaced' | 'previous' | 'defaultId' | 'unusedId';

export interface Observation {
  readonly exists: boolean;
  /** The thing's actual `replaceOn` values, if `read` returned them. */
  readonly properties?: Properties;
  /** If so, `read` may have returned nothing for a thing that exists without the resource's ownership mark. */
  readonly hasCalledOwns?: boolean;
}

/** The next step of an Update. */
export type Step =
  /** Call `read`, and plan again with its result. */
  | { readonly action: 'read'; readonly lookup: Lookup }
  /** Ask the hook which values the current thing has, and plan again. */
  | { readonly action: 'ask' }
  /** Call `update` for the current thing, and respond with the request's physical ID. */
  | { readonly action: 'update' }
  /** Call `update` for another thing that this resource created earlier, and respond with its physical ID. */
  | { readonly action: 'reuse'; readonly thing: Thing }
  /**
   * Call `create`, and respond with a new physical ID. CloudFormation then deletes the current thing. If
   * `create` returns the ID of an earlier thing, other than `goneId`, respond with that one's physical ID.
   */
  | { readonly action: 'create'; readonly goneId?: string }
  /** Call `create` for a missing thing. If it returns the same ID, respond with the request's physical ID. */
  | { readonly action: 'recreate'; readonly allowsNewId: boolean }
  /** Respond with the request's physical ID and no outputs. */
  | { readonly action: 'skip' }
  /** Respond FAILED with the request's physical ID. The error of `update`, if any, comes first. */
  | { readonly action: 'fail'; readonly reason?: string };

/** The Update needs another thing. A second table of rules decides where that comes from. */
export interface Replace {
  readonly action: 'replace';
}

export type Rule<Decision = Step | Replace> = AnyRule<Facts, Decision>;

export const UPDATE: Step = { action: 'update' };
export const REPLACE: Replace = { action: 'replace' };

export function read(lookup: Lookup): Step {
  return { action: 'read', lookup };
}

/** The thing gets the physical ID that it would get if `create` had returned it. */
export function reuse(id: string, { current, wanted, before }: Facts): Step {
  const physicalId = formatPhysicalId({ id, identity: wanted, replaced: current, oldIdentity: before });
  return { action: 'reuse', thing: parsePhysicalId(physicalId) };
}

export function fail(reason?: string): Step {
  return { action: 'fail', reason };
}

/**
 * Returns `decision` only if a thing provably exists under an ID.
 *
 * Many `read` methods ignore the ID: they look up a name in the properties, which may be another owner's, or
 * always return a result. Such a method also "finds" an ID that was never used, and so proves nothing.
 */
export function ifFoundById<Decision>(
  { handler, observed }: Facts,
  lookup: 'current' | 'previous' | 'defaultId',
  decision: Decision,
): Decision | Step | undefined {
  const { [lookup]: thing, unusedId: control } = observed;
  // Without a mark, another owner may have taken the name since.
  if (!handler.hasRead || handler.lacksMark) return undefined;
  if (thing === undefined) return read(lookup);
  if (!thing.exists) return undefined;
  if (control === undefined) return read('unusedId');
  return control.exists ? undefined : decision;
}
