/**
 * Reduces a bundle's source map to the author's own files, so that it is too small to slow down a cold start. The
 * runtime reads the map when it logs an error.
 *
 * @see https://tc39.es/ecma426/
 */
import * as path from 'path';

const DIGITS = 'ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/';
/** The continuation bit. Each Base64 digit has five bits of data, and this bit if another digit follows. */
const CONTINUATION = 32;

/** The location of this library's runtime. If the library is linked, that is not under `node_modules`. */
const RUNTIME = path.join(__dirname, '..', '..', '..', 'assets', path.sep);

/**
 * Removes all mappings except those of the author's files.
 *
 * @param folder the folder that the original map's sources are relative to
 * @param root the folder that the new map's sources are relative to
 */
export function keepOwnSources(json: string, folder: string, root: string): string {
  const { sources, mappings }: { sources: string[]; mappings: string } = JSON.parse(json);
  const resolveSource = (source: string): string => path.resolve(folder, decodeURI(source));
  const isOwn = (source: string): boolean =>
    !/^%3C|(^|[/])node_modules[/]/.test(source) && !resolveSource(source).startsWith(RUNTIME);
  const own = sources.filter(isOwn);
  const ownIndexes = new Map(own.map((source, index) => [source, index]));
  const newIndexes = sources.map((source) => ownIndexes.get(source) ?? -1);

  // A segment stores each number as a delta from the previous one. Track the totals for both the old and new maps.
  const given: number[] = [];
  const written: number[] = [];
  const lines = mappings.split(';').map((line) => {
    given[0] = 0;
    written[0] = 0;
    let isInOwn = false;
    const kept: string[] = [];

    // An SDK client has some hundred thousand segments, so the loop does little for those that it drops.
    for (const segment of line === '' ? [] : line.split(',')) {
      addSegment(given, segment);
      const wasInOwn = isInOwn;
      const newIndex = newIndexes[given[1] ?? 0] ?? -1;
      isInOwn = newIndex >= 0;
      if (!isInOwn && !wasInOwn) continue;

      const [column = 0, , originalLine = 0, originalColumn = 0] = given;
      // A segment with only a column marks the end of the author's code.
      const numbers = isInOwn ? [column, newIndex, originalLine, originalColumn] : [column];
      kept.push(numbers.map((number, index) => encodeNumber(number - (written[index] ?? 0))).join(''));
      Object.assign(written, numbers);
    }
    return kept.join(',');
  });

  const files = own.map((source) => path.relative(root, resolveSource(source)));
  const map = { version: 3, sources: files.map((file) => file.split(path.sep).join('/')), names: [] };
  return JSON.stringify({ ...map, mappings: lines.join(';').replace(/(?<!;);+$/, '') });
}

/** Adds a segment's numbers to the totals. Digits are least significant first, and a number's lowest bit is its sign. */
function addSegment(totals: number[], segment: string): void {
  let field = 0;
  let value = 0;
  let weight = 1;

  for (let index = 0; index < segment.length; index += 1) {
    const digit = DIGITS.indexOf(segment.charAt(index));
    value += (digit % CONTINUATION) * weight;
    weight *= CONTINUATION;
    if (digit >= CONTINUATION) continue;

    totals[field] = (totals[field] ?? 0) + (value % 2 === 1 ? -(value - 1) / 2 : value / 2);
    field += 1;
    value = 0;
    weight = 1;
  }
}

function encodeNumber(number: number): string {
  let left = number < 0 ? -number * 2 + 1 : number * 2;
  let digits = '';
  do {
    const digit = left % CONTINUATION;
    left = Math.floor(left / CONTINUATION);
    digits += DIGITS.charAt(left > 0 ? digit + CONTINUATION : digit);
  } while (left > 0);
  return digits;
}
