/**
 * The marks that handlers store on their things. All forms are frozen, like everything in this folder.
 *
 * | mark  | long                               | short                                 |
 * |-------|------------------------------------|---------------------------------------|
 * | plain | `…:stack/shop/<stack's UUID>/User` | 32 digits for the resource            |
 * | bound | `…:stack/shop/<8 digits>/User`     | the first 24 of those, and 8 digits   |
 *
 * A named handler binds its marks to the thing's ID, with the first 8 hexadecimal digits of that ID's SHA-256 hash.
 * python/custom_resource_kit/_wire.py has the same formats.
 */
import type { ResourceAddress } from './default-id';
import { sha256 } from './hash';

const SHORT_MARK = /^[0-9a-f]{32}$/;
const SHORT_MARK_LENGTH = 32;
/** The digits of a short mark that show the resource, whether or not the mark is bound. */
const RESOURCE_LENGTH = 24;
const BINDING_LENGTH = 8;

/** Appended to the ID, which cannot contain `~~`, these bind the mark of a thing that is being moved or adopted. */
export const SHARED = '~~shared';
export const ADOPTED = '~~adopted';

export function formatMark({ stackId, logicalId }: ResourceAddress): string {
  return `${stackId}/${logicalId}`;
}

/** Returns hexadecimal digits, which are the same in an earlier stack with the same name. */
export function shortenMark(mark: string): string {
  return sha256(stripStackUuid(mark)).slice(0, SHORT_MARK_LENGTH);
}

/** Whether a stored value is this mark, in any form. */
export function matchesMark(stored: unknown, mark: string): boolean {
  if (typeof stored !== 'string') return false;
  if (SHORT_MARK.test(stored)) return shortenMark(mark).startsWith(stored.slice(0, RESOURCE_LENGTH));
  return stripStackUuid(stored) === stripStackUuid(mark);
}

/** Binds a long or a short mark to the handler's ID of a thing. A field that holds the plain mark holds this one, too. */
export function bindMark(mark: string, id: string): string {
  const binding = sha256(id).slice(0, BINDING_LENGTH);
  if (SHORT_MARK.test(mark)) return mark.slice(0, RESOURCE_LENGTH) + binding;
  return mark.replace(/[^/]+(?=[/][^/]+$)/, binding);
}

/** Whether a stored value is this mark, long or short, and bound to no ID. */
export function isPlainMark(stored: unknown, mark: string): boolean {
  if (typeof stored !== 'string' || !matchesMark(stored, mark)) return false;
  if (SHORT_MARK.test(stored)) return stored === shortenMark(mark);
  return !/[/][0-9a-f]{8}[/][^/]+$/.test(stored);
}

/** Whether a stored value is the mark of any resource, rather than a person's comment. */
export function isMark(stored = ''): boolean {
  return SHORT_MARK.test(stored) || stored.includes(':cloudformation:');
}

/**
 * Converts `…stack/shop/<uuid>/User` to `…stack/shop/User`.
 *
 * Two stacks with the same name never exist at once, so the mark of an earlier stack belongs to this resource.
 */
function stripStackUuid(mark: string): string {
  return mark.replace(/[^/]+[/](?=[^/]+$)/, '');
}
