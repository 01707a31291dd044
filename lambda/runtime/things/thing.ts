/**
 * Ids that say what a thing was made of, and which thing it has replaced. A rollback needs both, and its
 * request has neither: its old properties are those of the Update that failed.
 *
 * Some ids say enough already: default ids, and the value of the property that names the thing. The others
 * get longer:
 *
 *     db-1~~51ab33cd
 *     db-2~~9c1eaa07~~07c4d1e2~~db-1~~51ab33cd
 *
 * The handler calls the first thing `db-1`. It was made of properties with the fingerprint `51ab33cd`. The
 * handler calls the second thing `db-2`. It has replaced the first one. Until then, all properties of the
 * resource had the digest `07c4d1e2`.
 *
 * The long id holds the old id without any change, because a rollback has to answer with it. With another id,
 * CloudFormation would delete the old thing.
 */
import type { Identity } from './identity';
import { ID_SEPARATOR, MAX_PHYSICAL_ID_BYTES, ID_WITH_HISTORY } from '../../../src/wire';
import { fingerprintIn, isDefaultId } from '../../../src/wire/default-id';

export interface Thing {
  /** The thing's id in CloudFormation. */
  readonly physicalId: string;
  /** The handler's id of the thing. */
  readonly id: string;
  /** The fingerprint of the properties that the thing was made of; undefined if the id does not hold it. */
  readonly fingerprint?: string;
  /** The thing that this one has replaced. */
  readonly replaced?: Thing;
  /**
   * Digest of all properties just before the replacement. If an Update sends these again, it is a rollback.
   */
  readonly digestBeforeReplacement?: string;
  /** CloudFormation has a longer id for the thing, and it is lost. */
  readonly isShortened: boolean;
}

/** Begins the id of a replaced thing that was too long to be kept whole. */
const SHORTENED = ID_SEPARATOR;

export function parsePhysicalId(physicalId: string): Thing {
  const isShortened = physicalId.startsWith(SHORTENED);
  const known = isShortened ? physicalId.slice(SHORTENED.length) : physicalId;
  const [, id, fingerprint, digestBeforeReplacement, replacedId] = ID_WITH_HISTORY.exec(known) ?? [];
  if (id !== undefined) {
    const replaced = replacedId === undefined ? undefined : parsePhysicalId(replacedId);
    return { physicalId, id, fingerprint, digestBeforeReplacement, replaced, isShortened };
  }
  return {
    physicalId,
    id: physicalId,
    fingerprint: isDefaultId(physicalId) ? fingerprintIn(physicalId) : undefined,
    isShortened,
  };
}

/** Whether a thing's id says that it was made of these properties. */
export function isMadeOf({ physicalId, id, fingerprint }: Thing, identity: Identity): boolean {
  // A name may look like a default id.
  const isNamedByProperty = id === physicalId && id === identity.name;
  return isNamedByProperty || fingerprint === identity.fingerprint;
}

/**
 * Whether a property in `replaceOn` has the thing's id as its value. Some services write names in small
 * letters.
 */
export function isNamedBy({ id }: Thing, { texts }: Identity): boolean {
  return texts.some((text) => text.toLowerCase() === id.toLowerCase());
}

/** The latest thing in an ID's history that had these `replaceOn` values, or exactly these properties. */
export function findEarlier(thing: Thing | undefined, identity: Identity): Thing | undefined {
  if (thing?.replaced === undefined) return undefined;
  const fits = thing.digestBeforeReplacement === identity.sentDigest || isMadeOf(thing.replaced, identity);
  return fits ? thing.replaced : findEarlier(thing.replaced, identity);
}

/**
 * Whether the ID seems to be built from a `replaceOn` value, as a name or an ARN is. Once such a thing is
 * deleted, another owner can create one with the same ID.
 */
export function containsValue({ id }: Thing, { texts }: Identity): boolean {
  const split = (text: string): readonly string[] =>
    text
      .toLowerCase()
      .replace(/^\w+:[/][/]/, '')
      .match(/[\p{L}\p{N}]+/gu) ?? [];
  const words = split(id);
  return texts.map(split).some((value) => value.length > 0 && value.every((word) => words.includes(word)));
}

/** The things that a new thing's physical ID may refer to. */
export interface History {
  /** The thing that it replaces. */
  readonly replaced?: Thing;
  /** The handler's ID of an earlier thing that no longer exists. */
  readonly goneId?: string;
}

interface NewThing extends History {
  /** The handler's id of the thing. */
  readonly id: string;
  /** What the properties tell of the thing. */
  readonly identity: Identity;
  readonly oldIdentity: Identity;
}

/** The id that CloudFormation gets for a new thing. */
export function physicalIdFor({ id, identity, replaced, goneId, oldIdentity }: NewThing): string {
  // CloudFormation may still hold an earlier thing's physical ID, for example while a deployment without
  // rollback is paused. If the same thing came back under another physical ID, it would be deleted.
  let earlier = replaced?.replaced;
  while (earlier !== undefined && earlier.id !== id) earlier = earlier.replaced;
  // A fingerprint of other values must not come back, because later Updates rely on it.
  const fits = earlier?.fingerprint === undefined || earlier === findEarlier(replaced, identity);
  if (earlier !== undefined && fits && !earlier.isShortened && id !== goneId) return earlier.physicalId;
  // The default id of the old properties can be computed again, so it is not stored. If the contract refuses
  // the old properties, their defaults are unknown, and the id has to be stored.
  const canBeComputed = replaced?.physicalId === oldIdentity.defaultId && !oldIdentity.isRefused;
  if (id === identity.defaultId && (replaced === undefined || canBeComputed)) return id;
  if (id === identity.name && replaced === undefined) return id;

  const remembered = [id, identity.fingerprint].join(ID_SEPARATOR);
  if (replaced === undefined) return remembered;
  const whole = [remembered, oldIdentity.sentDigest, replaced.physicalId].join(ID_SEPARATOR);
  if (Buffer.byteLength(whole) <= MAX_PHYSICAL_ID_BYTES) return whole;
  // After many replacements, only the last one is remembered.
  return [remembered, oldIdentity.sentDigest, SHORTENED + replaced.id, oldIdentity.fingerprint].join(ID_SEPARATOR);
}
