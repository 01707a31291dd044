/** Suggestions for misspelled names. */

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
    .map((name) => ({ name, distance: distance(plain(given), plain(name)) }))
    .filter(({ distance: letters }) => letters <= farthest)
    .sort((one, other) => one.distance - other.distance)
    .slice(0, MOST)
    .map(({ name }) => name);
}

const plain = (name: string): string => name.toLowerCase().replaceAll('-', '');

/** Letters to add, remove or change. @see https://en.wikipedia.org/wiki/Levenshtein_distance */
function distance(one: string, other: string): number {
  let row = Array.from({ length: other.length + 1 }, (_, index) => index);
  for (const [index, letter] of [...one].entries()) {
    const next = [index + 1];
    for (const [column, otherLetter] of [...other].entries()) {
      const changed = (row[column] ?? 0) + (letter === otherLetter ? 0 : 1);
      next.push(Math.min(changed, (row[column + 1] ?? 0) + 1, (next[column] ?? 0) + 1));
    }
    row = next;
  }
  return row[other.length] ?? 0;
}
