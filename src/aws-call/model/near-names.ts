/** Suggestions for misspelled names. */
import { countEdits } from '../../private/count-edits';

const MOST = 3;

/** Returns " Did you mean …?" for the end of a message, or an empty string. */
export function suggest(given: string, names: readonly string[]): string {
  const near = findNearNames(given, names);
  return near.length === 0 ? '' : ` Did you mean ${near.join(' or ')}?`;
}

/** @returns the nearest first; none that differ in more than a quarter of their letters */
function findNearNames(given: string, names: readonly string[]): string[] {
  const farthest = Math.max(1, Math.floor(given.length / 4));
  return names
    .map((name) => ({ name, distance: countEdits(plain(given), plain(name)) }))
    .filter(({ distance: letters }) => letters <= farthest)
    .sort((one, other) => one.distance - other.distance)
    .slice(0, MOST)
    .map(({ name }) => name);
}

const plain = (name: string): string => name.toLowerCase().replaceAll('-', '');
