/** Shortens long values for the report. Mask them first, because a shortened secret is no longer recognized. */

const MAX_VALUE_LENGTH = 300;

export function shorten(value: string, maxLength = MAX_VALUE_LENGTH): string {
  return value.length > maxLength ? `${value.slice(0, maxLength)}...` : value;
}

/** Keeps the first difference in sight, which in a policy often comes late. */
export function shortenPair(first: string, second: string): readonly string[] {
  let same = 0;
  while (same < first.length && first[same] === second[same]) same++;
  const start = Math.max(first.length, second.length) > MAX_VALUE_LENGTH ? same - MAX_VALUE_LENGTH / 2 : 0;
  return [first, second].map((value) => shorten(start > 0 ? `...${value.slice(start)}` : value));
}
