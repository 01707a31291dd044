/** The note by which an execution environment recognizes the rollback of its last Update. */
import { mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { LastUpdates, type UpdateNote } from '../../../../lambda/runtime/process/last-updates';
import { expectRequest, parseRequest } from '../../../../lambda/shared/protocol/request';
import { anUpdate, aSignedUrl } from '../../../support/requests';

let folder: string;
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'environment-'));
});

/** Each request arrives in a new process. */
function begin(from: string, to: string, fields: object = {}): UpdateNote {
  const request = parseRequest(
    anUpdate({
      ResponseURL: aSignedUrl('https://s3.example'),
      OldResourceProperties: { name: from },
      ResourceProperties: { name: to },
      ...fields,
    }),
  );
  expectRequest(request);
  return new LastUpdates(folder).begin(request);
}

test.each(['untouched', 'updating'] as const)(
  'every attempt at a rollback learns how far the Update got: %s',
  (stage) => {
    begin('a', 'b').record(stage);

    expect([begin('b', 'a').reverses, begin('b', 'a').reverses]).toEqual([stage, stage]);
  },
);

test.each(['creating', 'create-failed'] as const)('only the first rollback learns how create ended: %s', (stage) => {
  begin('a', 'b').record(stage);

  expect([begin('b', 'a').reverses, begin('b', 'a').reverses]).toEqual([stage, 'untouched']);
});

test.each(['untouched', 'updating'] as const)('the retry of a failed Update is not a rollback: %s', (stage) => {
  begin('a', 'b').record(stage);
  begin('b', 'a').record('untouched');

  expect(begin('a', 'b').reverses).toBeUndefined();
});

test('a deployment that reverts a successful Update can be rolled back itself', () => {
  begin('a', 'b').record('updated');
  begin('b', 'a');

  expect(begin('a', 'b').reverses).toBe('untouched');
});

test.each([
  ['replacement', 'replaced'],
  ['bob', 'untouched'],
])('after a replacement, the ID %s means %s', (id, stage) => {
  begin('a', 'b', { PhysicalResourceId: 'bob' }).record('replaced', 'replacement');

  expect(begin('b', 'a', { PhysicalResourceId: id }).reverses).toBe(stage);
});

test.each<[string, string, object]>([
  ['another resource', 'a', { LogicalResourceId: 'Other' }],
  ['another physical ID', 'a', { PhysicalResourceId: 'replacement' }],
  ['other properties', 'c', {}],
])('an Update with %s reverses nothing', (_case, to, fields) => {
  begin('a', 'b');

  expect(begin('b', to, fields).reverses).toBeUndefined();
});

test('nothing is remembered if the note cannot be written', () => {
  folder = join(folder, 'missing');

  expect([begin('a', 'b').reverses, begin('b', 'a').reverses]).toEqual([undefined, undefined]);
});
