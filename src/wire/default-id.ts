/**
 * Default physical IDs, in the form `<logical id>-<16 hexadecimal digits>`. The ID is the same in every request for a
 * thing, so a rollback can recompute the old thing's ID.
 *
 * The format is frozen, like everything in this folder.
 */
import { canonicalJson, sha256 } from './hash';

export interface ResourceAddress {
  readonly stackId: string;
  readonly logicalId: string;
}

/** @param identity the values that distinguish the thing from other things of the same resource */
export function computeDefaultId({ stackId, logicalId }: ResourceAddress, identity: unknown): string {
  const digits = sha256([stackId, logicalId, canonicalJson(identity)].join('|')).slice(0, 16);
  return `${logicalId}-${digits}`;
}

/** Logical IDs contain only letters and digits. */
export function isDefaultId(physicalId: string): boolean {
  return /^[A-Za-z0-9]+-[0-9a-f]{16}$/.test(physicalId);
}

/** The number of hexadecimal digits that represent properties in a physical ID's suffix. */
export const FINGERPRINT_LENGTH = 8;

/** Returns the first half of a default ID's digits, which represents the `replaceOn` values in other IDs. */
export function extractFingerprint(defaultId: string): string {
  return defaultId.slice(-16, -16 + FINGERPRINT_LENGTH);
}
