/** The default id for this suite's stack and resource, written out: it is a wire format. */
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
 * What stands in such ids for the properties that lead back to the thing before.
 *
 * @param properties with its keys in alphabetical order, at every depth
 */
export function wayBack(properties: object): string {
  return createHash('sha256').update(JSON.stringify(properties)).digest('hex').slice(0, 8);
}

/** What stands for the identity in ids that remember. */
export function fingerprint(identity: object): string {
  return defaultId(identity).slice(-16, -8);
}
