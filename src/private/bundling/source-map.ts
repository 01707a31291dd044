/**
 * The source map beside a bundle, for the author's own files alone: so small that no function starts later
 * for it. The runtime reads it when it logs an error.
 *
 * @see https://tc39.es/ecma426/
 */
import * as path from 'path';

const DIGITS = 'ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/';
/** Each digit holds five bits, and whether another one follows. */
const MORE = 32;

/** This package's part of a bundle; a linked package is in no `node_modules`. */
const RUNTIME = path.join(__dirname, '..', '..', '..', 'assets', path.sep);

/** @param folder where the map's sources are seen from @param root where they are told from */
export function ownSourceMap(text: string, folder: string, root: string): string {
  const { sources, mappings }: { sources: string[]; mappings: string } = JSON.parse(text);
  const fileOf = (source: string): string => path.resolve(folder, decodeURI(source));
  const isOwn = (source: string): boolean =>
    !/^%3C|(^|[/])node_modules[/]/.test(source) && !fileOf(source).startsWith(RUNTIME);
  const own = sources.filter(isOwn);
  const places = sources.map((source) => own.indexOf(source));
  // A segment tells its numbers as differences to those before: in the old map, and in the new one.
  const given: number[] = [];
  const written: number[] = [];
  const lines = mappings.split(';').map((line) => {
    given[0] = 0;
    written[0] = 0;
    let isInOwn = false;
    return line
      .split(',')
      .filter((segment) => segment !== '')
      .flatMap((segment) => {
        decoded(segment).forEach((difference, index) => {
          given[index] = (given[index] ?? 0) + difference;
        });
        const [column = 0, source = 0, originalLine = 0, originalColumn = 0] = given;
        const wasInOwn = isInOwn;
        const place = places[source] ?? -1;
        isInOwn = place >= 0;
        if (!isInOwn && !wasInOwn) return [];
        // A column alone ends what is the author's.
        const numbers = isInOwn ? [column, place, originalLine, originalColumn] : [column];
        return numbers
          .map((number, index) => {
            const difference = number - (written[index] ?? 0);
            written[index] = number;
            return encoded(difference);
          })
          .join('');
      })
      .join(',');
  });
  const files = own.map((source) => path.relative(root, fileOf(source)));
  const map = { version: 3, sources: files.map((file) => file.split(path.sep).join('/')), names: [] };
  return JSON.stringify({ ...map, mappings: lines.join(';').replace(/;+$/, '') });
}

/** The numbers of a segment: digits of five bits, the lowest first; the lowest bit of all is the sign. */
function decoded(segment: string): number[] {
  const numbers: number[] = [];
  let value = 0;
  let weight = 1;
  for (const character of segment) {
    const digit = DIGITS.indexOf(character);
    value += (digit % MORE) * weight;
    weight *= MORE;
    if (digit >= MORE) continue;
    numbers.push(value % 2 === 1 ? -(value - 1) / 2 : value / 2);
    value = 0;
    weight = 1;
  }
  return numbers;
}

function encoded(number: number): string {
  let left = number < 0 ? -number * 2 + 1 : number * 2;
  let text = '';
  do {
    const digit = left % MORE;
    left = Math.floor(left / MORE);
    text += DIGITS.charAt(left > 0 ? digit + MORE : digit);
  } while (left > 0);
  return text;
}
