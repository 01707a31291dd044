/** Deployed things have these IDs and marks, so never change a vector. The Python module's tests read the same file. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { ADOPT, MOVED_FROM, OLD_IS_RETAINED, parseOutputNames, TAKES_ID } from '../../../src/wire/declarations';
import { formatNamedId } from '../../../src/wire/named-id';
import {
  ADOPTED,
  bindMark,
  isMark,
  isPlainMark,
  matchesMark,
  SHARED,
  shortenMark,
} from '../../../src/wire/ownership-mark';

interface Vectors {
  readonly mark: string;
  readonly ids: readonly { readonly values: unknown[]; readonly id: string | null }[];
  readonly marks: readonly Readonly<Record<'id' | 'owner' | 'shortOwner', string>>[];
  readonly constants: Readonly<Record<string, string>>;
  readonly outputNames: readonly { readonly sent: string; readonly outputs: string[]; readonly declared: string[] }[];
  /** What a person may have stored in the mark's place. */
  readonly comments: readonly string[];
}

const { mark, ids, marks, constants, outputNames, comments }: Vectors = JSON.parse(
  readFileSync(join(__dirname, 'named-formats.json'), 'utf8'),
);

test.each(ids)('the values $values have the ID $id', ({ values, id }) => {
  expect(formatNamedId(values) ?? null).toBe(id);
});

test.each(marks)('the marks for $id are frozen, and belong to this resource alone', ({ id, owner, shortOwner }) => {
  expect([bindMark(mark, id), bindMark(shortenMark(mark), id)]).toEqual([owner, shortOwner]);

  for (const bound of [owner, shortOwner]) {
    expect(matchesMark(bound, mark)).toBe(true);
    expect(matchesMark(bound, `${mark}2`)).toBe(false);
    expect(isMark(bound)).toBe(true);
    expect(isPlainMark(bound, mark)).toBe(false);
  }
});

test('the marks of defineHandler are plain, also those of an earlier stack with the same name', () => {
  const stored = [mark, shortenMark(mark), mark.replace('0f1e', '1111'), mark.replace('shop', 'blog')];

  expect(stored.map((one) => isPlainMark(one, mark))).toEqual([true, true, true, false]);
});

test('the bindings and entries of moves and adoptions are frozen', () => {
  expect({ SHARED, ADOPTED, ADOPT, MOVED_FROM, OLD_IS_RETAINED, TAKES_ID }).toEqual(constants);
});

test.each(outputNames)('the OutputNames $sent declare $declared', ({ sent, ...parsed }) => {
  expect(parseOutputNames(sent)).toEqual(parsed);
});

test("a person's comment is no resource's mark", () => {
  expect(comments.filter(isMark)).toEqual([]);
});
