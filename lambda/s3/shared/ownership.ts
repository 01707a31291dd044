/**
 * Which resource owns an object, according to its user metadata.
 *
 * | the resource                   | `physical-resource-id` | other field                            |
 * |--------------------------------|------------------------|----------------------------------------|
 * | wrote the object               | the resource           |                                        |
 * | took it over with `overwrite`  | the resource           | `former-resource-id`: the former owner |
 * | took it over within its stack  | the former owner       | `successor-resource-id`: the resource  |
 *
 * The last row keeps the former mark because a failed upgrade is rolled back by the older bundle. That bundle
 * deletes every object with the new resource's mark, which would empty the site of a renamed folder.
 */
import { computeDefaultId } from '../../../src/wire/default-id';
import {
  BACKUP_METADATA,
  FORMER_ID_METADATA,
  ID_METADATA,
  NO_OWNER,
  SUCCESSOR_ID_METADATA,
  TAKEN_AT_METADATA,
} from '../../../src/wire/s3';

export type Metadata = Readonly<Record<string, string>>;

export interface Ownership {
  /** A physical ID, or `NO_OWNER` if no resource wrote the object. */
  readonly owner: string;
  readonly takeover?: Takeover;
}

export interface Takeover {
  /** The former owner: a physical ID or `NO_OWNER`. */
  readonly from: string;
  /** The new owner has `overwrite: true`. Otherwise, the former owner may take the object back. */
  readonly isForced: boolean;
  readonly hasBackup: boolean;
  /** In milliseconds. Older bundles did not record it. */
  readonly at?: number;
}

export function parseOwnership(metadata: Metadata = {}): Ownership {
  const { [ID_METADATA]: mark = NO_OWNER, [FORMER_ID_METADATA]: former } = metadata;
  const successor = metadata[SUCCESSOR_ID_METADATA];
  const hasBackup = BACKUP_METADATA in metadata;
  const at = TAKEN_AT_METADATA in metadata ? Number(metadata[TAKEN_AT_METADATA]) : undefined;

  if (successor !== undefined) {
    return { owner: successor, takeover: { from: mark, isForced: false, hasBackup, at } };
  }
  if (former !== undefined) return { owner: mark, takeover: { from: former, isForced: true, hasBackup, at } };
  return { owner: mark };
}

export function formatOwnership({ owner, takeover }: Ownership): Metadata {
  if (takeover === undefined) return { [ID_METADATA]: owner };

  const { from, isForced, hasBackup, at } = takeover;
  return {
    ...(isForced
      ? { [ID_METADATA]: owner, [FORMER_ID_METADATA]: from }
      : { [ID_METADATA]: from, [SUCCESSOR_ID_METADATA]: owner }),
    ...(hasBackup && { [BACKUP_METADATA]: 'true' }),
    ...(at !== undefined && { [TAKEN_AT_METADATA]: String(at) }),
  };
}

/** The same metadata with another owner, and without a takeover. */
export function replaceOwner(metadata: Metadata, owner: string): Metadata {
  const dropped = [FORMER_ID_METADATA, SUCCESSOR_ID_METADATA, BACKUP_METADATA, TAKEN_AT_METADATA];
  const kept = Object.entries(metadata).filter(([name]) => !dropped.includes(name));
  return { ...Object.fromEntries(kept), [ID_METADATA]: owner };
}

/**
 * Finds out whether the owner of an object is a resource of this stack. A default ID is a hash of the stack's
 * ID, the logical ID and the `replaceOn` values, so computing it again is proof.
 *
 * @returns undefined for any other owner
 */
export function findOwnerInStack(
  owner: string,
  stackId: string,
  { bucket: bucketName, key }: { bucket: string; key: string },
): 'BucketFolder' | 'BucketObject' | undefined {
  const resource = { stackId, logicalId: owner.slice(0, owner.lastIndexOf('-')) };
  if (owner === computeDefaultId(resource, { bucketName, key })) return 'BucketObject';
  const prefixes = ['', ...[...key.matchAll(/\//g)].map(({ index }) => key.slice(0, index + 1))];
  const isFolder = prefixes.some((prefix) => owner === computeDefaultId(resource, { bucketName, prefix }));
  return isFolder ? 'BucketFolder' : undefined;
}
