/** Computes the IDs for the tests' stack and resource independently of the runtime, because they are a wire format. */
import { createHash } from 'node:crypto';
import { LOGICAL_ID, STACK_ID } from '../../support/requests';

/** @param identity with its keys in alphabetical order, at every depth */
export function defaultId(identity: object): string {
  return `${LOGICAL_ID}-${createHash('sha256')
    .update(`${STACK_ID}|${LOGICAL_ID}|${JSON.stringify(identity)}`)
    .digest('hex')
    .slice(0, 16)}`;
}

/**
 * The digest of the properties before a replacement, as it appears in an ID with history.
 *
 * @param properties with its keys in alphabetical order, at every depth
 */
export function digest(properties: object): string {
  return createHash('sha256').update(JSON.stringify(properties)).digest('hex').slice(0, 8);
}

/** The fingerprint of the `replaceOn` values, as it appears in an ID's suffix. */
export function fingerprint(identity: object): string {
  return defaultId(identity).slice(-16, -8);
}
