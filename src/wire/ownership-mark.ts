/**
 * The marks that handlers store on their things. Both forms are frozen, like everything in this folder.
 *
 * python/custom_resource_kit/_wire.py has the same formats.
 */
import type { ResourceAddress } from './default-id';
import { sha256 } from './hash';

const SHORT_MARK_LENGTH = 32;

export function formatMark({ stackId, logicalId }: ResourceAddress): string {
  return `${stackId}/${logicalId}`;
}

/** Returns hexadecimal digits, which are the same in an earlier stack with the same name. */
export function shortenMark(mark: string): string {
  return sha256(stripStackUuid(mark)).slice(0, SHORT_MARK_LENGTH);
}

/** Whether a stored value is this mark, in either form. */
export function matchesMark(stored: unknown, mark: string): boolean {
  if (typeof stored !== 'string') return false;
  return stripStackUuid(stored) === stripStackUuid(mark) || stored === shortenMark(mark);
}

/**
 * Converts `…stack/shop/<uuid>/User` to `…stack/shop/User`.
 *
 * Two stacks with the same name never exist at once, so the mark of an earlier stack belongs to this resource.
 */
function stripStackUuid(mark: string): string {
  return mark.replace(/[^/]+[/](?=[^/]+$)/, '');
}
