/** The check makes one Update really fail, with invalid values. */
import { z } from 'zod';
import type { CustomResourceRequest } from '../../../../local';
import { toLambdaFunction } from '../../../../local/in-process/provider-framework';
import { toRecord } from '../../../../local/shared/json';
import { check, skipAllBut } from '../support/run';

const NOTES = [
  { Name: 'todo', Text: 'milk' },
  { Name: 'todo', Text: 'bread' },
  { Name: 'later', Text: 'tea' },
];

interface Traits {
  /** The physical ID of a failed Update. */
  readonly failedId?: (event: CustomResourceRequest) => unknown;
  /** What the handler does with a text that is no string. */
  readonly onInvalid?: 'fail' | 'crash' | 'store' | 'replace' | 'store for good';
  readonly rejectsInvalidDelete?: boolean;
  readonly deletesBy?: 'name' | 'ID';
}

async function checkNotes(traits: Traits, examples: readonly object[] = NOTES) {
  const { failedId, onInvalid = 'fail', deletesBy = 'name' } = traits;
  const notes = new Map<string, unknown>([['inbox', 'mine']]);
  const invalid: CustomResourceRequest[] = [];

  const work = (event: CustomResourceRequest): string => {
    const { Name = 'inbox', Text } = event.ResourceProperties;
    if (event.RequestType === 'Delete') {
      if (traits.rejectsInvalidDelete && typeof Text !== 'string') throw new Error('Text must be a string.');
      notes.delete(deletesBy === 'name' ? String(Name) : event.PhysicalResourceId);
      return event.PhysicalResourceId;
    }

    const isInvalid = typeof Text !== 'string';
    if (isInvalid) invalid.push(event);
    if (isInvalid && (onInvalid === 'fail' || onInvalid === 'crash')) throw new Error('Text must be a string.');
    if (onInvalid === 'store for good' && typeof notes.get(String(Name)) === 'object') throw new Error('Unreadable.');
    const id = isInvalid && onInvalid === 'replace' ? `${Name}-2` : String(Name);
    notes.set(id, Text);
    return id;
  };

  const handler = async (event: CustomResourceRequest) => {
    const { StackId, RequestId, LogicalResourceId, PhysicalResourceId: id } = toRecord(event);
    let result: object;
    try {
      result = { Status: 'SUCCESS', PhysicalResourceId: work(event) };
    } catch (error) {
      if (onInvalid === 'crash') throw error;
      result = { Status: 'FAILED', Reason: String(error), PhysicalResourceId: failedId?.(event) ?? id };
    }
    const body = Buffer.from(JSON.stringify({ StackId, RequestId, LogicalResourceId, ...result }));
    await fetch(event.ResponseURL, { method: 'PUT', body });
  };

  const observe = (id: string) => notes.has(id) && { text: notes.get(id) };
  const result = await check(handler, { examples, observe, skip: skipAllBut('update', 'failed-update') });
  expect([...notes]).toEqual([['inbox', 'mine']]);
  return { ...result, invalid };
}

test('a failed Update with another ID, whose rollback deletes the thing, is a bug', async () => {
  const { findings } = await checkNotes({ failedId: ({ LogicalResourceId }) => LogicalResourceId });

  expect(findings).toMatchObject([
    { harm: 'loses data', rules: ['failed-update'], fix: expect.stringContaining("the request's physical ID") },
  ]);
  expect(findings[0]?.steps.slice(-2)).toEqual([
    'Update "todo" to invalid values -> FAILED: with the ID "Resource"',
    'Delete "Resource" (rollback, because the ID has changed) -> SUCCESS',
  ]);
});

test.each<[string, Traits]>([
  ["fails with the request's ID", {}],
  ['fails with the name as its ID', { failedId: ({ ResourceProperties }) => String(ResourceProperties.Name) }],
  ['fails with another ID, but deletes by ID', { failedId: () => 'failed', deletesBy: 'ID' }],
  ['does not respond to invalid values', { onInvalid: 'crash' }],
  ['cannot undo invalid values', { onInvalid: 'store for good' }],
  ['stores invalid values', { onInvalid: 'store' }],
  ['creates another thing from invalid values', { onInvalid: 'replace', deletesBy: 'ID' }],
])('a handler that %s passes, and leaves nothing', async (_name, traits) => {
  const { verdict, passed, caveat, warnings, invalid } = await checkNotes(traits);

  expect({ verdict, caveat, warnings }).toEqual({ verdict: 'no-bug', caveat: undefined, warnings: [] });
  expect(passed).toContain('failed-update');
  expect(invalid).toHaveLength(1);
});

test('a success that can be neither undone nor deleted is reported', async () => {
  expect(await checkNotes({ onInvalid: 'store for good', rejectsInvalidDelete: true })).toMatchObject({
    verdict: 'no-bug',
    caveat: expect.stringContaining('accepted invalid values for "todo"'),
  });
});

test('a handler that cannot undo invalid values is not blamed for what they have created', async () => {
  const members = new Set<string>();
  const onEvent = async (event: CustomResourceRequest) => {
    const { Group, Member } = event.ResourceProperties;
    if (event.RequestType === 'Update') members.delete(z.string().parse(event.OldResourceProperties.Member));
    members[event.RequestType === 'Delete' ? 'delete' : 'add'](String(Member));
    return { PhysicalResourceId: String(Group) };
  };
  const examples = ['a', 'b'].map((Member) => ({ Group: 'g', Member }));
  const observe = () => members.size > 0 && [...members];

  const { verdict } = await check(toLambdaFunction({ onEvent }, 'checkHandler'), {
    examples,
    observe,
    skip: skipAllBut('update', 'failed-update'),
  });

  expect([verdict, [...members]]).toEqual(['no-bug', []]);
});

test('only changed values become invalid, and no property or flag is lost', async () => {
  const { invalid } = await checkNotes({}, [
    { Name: 'todo', Text: 'milk', DryRun: false, Place: { Folder: 'a', Tags: ['x'] } },
    { Name: 'todo', Text: 'bread', DryRun: true, Place: { Folder: 'a', Tags: ['x', 7] } },
  ]);

  const value = { Invalid: expect.any(String) };
  expect(invalid.map(({ ResourceProperties }) => ResourceProperties)).toEqual([
    {
      Name: 'todo',
      Text: value,
      DryRun: 'true',
      Place: { Folder: 'a', Tags: ['x', value] },
      PropertyTypes: expect.any(String),
      ServiceToken: expect.any(String),
    },
  ]);
});

test('a change that replaces the thing gets no invalid values', async () => {
  expect(await checkNotes({}, NOTES.slice(1))).toMatchObject({ verdict: 'no-bug', invalid: [] });
});
