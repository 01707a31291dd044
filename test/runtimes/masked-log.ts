/** What the tests of masked logs under Amazon's runtime clients share. */
import { readFileSync } from 'node:fs';

/** Each secret contains this, which no quoting changes. */
export const MARK = 'k7Qm';

export const PASSWORD = `${MARK}"é\\'${MARK}`;

/** A secret as RDS stores it. Other loggers must keep all but its password. */
export const LOGIN = JSON.stringify({ engine: 'postgres', dbname: 'orders', port: 5432, password: PASSWORD });

/** Parses what a client has written to its own descriptor. It throws if a header has the wrong length. */
export function readFrames(file: string): string[] {
  const lines = [];
  let rest = readFileSync(file);
  while (rest.length > 0) {
    const end = 16 + rest.readUInt32BE(4);
    if (rest.readUInt16BE(0) !== 0xa55a || end > rest.length) throw new Error(`This is no frame: ${rest.toString()}`);
    lines.push(rest.subarray(16, end).toString());
    rest = rest.subarray(end);
  }
  return lines;
}

/** Parses the JSON in the first line that has a word, after any prefix of Lambda's text format. */
export function findJson(lines: readonly string[], word: string): unknown {
  const line = lines.find((one) => one.includes(word)) ?? `{ No line has ${word} }`;
  return JSON.parse(line.slice(line.indexOf('{')));
}
