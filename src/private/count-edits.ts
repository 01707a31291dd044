/** The function of `AwsCall` contains this file, so it imports nothing. */

/**
 * Counts the characters to add, remove or change for `given` to become `name`.
 *
 * @param wildcard a character of `given` that stands for any characters, at no cost
 * @see https://en.wikipedia.org/wiki/Levenshtein_distance
 */
export function countEdits(given: string, name: string, wildcard?: string): number {
  let row = Array.from({ length: name.length + 1 }, (_, column) => column);
  for (const character of given) {
    const isWildcard = character === wildcard;
    const next = [(row[0] ?? 0) + (isWildcard ? 0 : 1)];
    for (let column = 1; column <= name.length; column += 1) {
      const [above = 0, before = 0, diagonal = 0] = [row[column], next[column - 1], row[column - 1]];
      next.push(
        isWildcard
          ? Math.min(above, before)
          : Math.min(above + 1, before + 1, diagonal + (character === name[column - 1] ? 0 : 1)),
      );
    }
    row = next;
  }

  return row[name.length] ?? 0;
}
