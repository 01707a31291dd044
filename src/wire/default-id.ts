/**
 * Default physical ids: `<logical id>-<16 hexadecimal digits>`. They are the same for all requests about one
 * thing, so that a rollback can compute the old thing's id again.
 *
 * The format is frozen, like that of src/wire.ts.
 */
import { canonicalJson, sha256 } from './hash';

interface Place {
  readonly stackId: string;
  readonly logicalId: string;
}

/** @param identity the values that tell the thing from others of the same resource */
export function defaultIdOf({ stackId, logicalId }: Place, identity: unknown): string {
  const digits = sha256([stackId, logicalId, canonicalJson(identity)].join('|')).slice(0, 16);
  return `${logicalId}-${digits}`;
}

/** Logical ids hold letters and digits only. */
export function isDefaultId(physicalId: string): boolean {
  return /^[A-Za-z0-9]+-[0-9a-f]{16}$/.test(physicalId);
}

/** Hexadecimal digits that stand for properties in other ids. */
export const FINGERPRINT_LENGTH = 8;

/** The first half of the digits, which stands for the properties in other ids. */
export function fingerprintIn(defaultId: string): string {
  return defaultId.slice(-16, -16 + FINGERPRINT_LENGTH);
}
