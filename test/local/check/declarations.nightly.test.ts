/** The rule `ownership` tests `failsIfExists`, and the check's advice leads to a declaration that is true. */
import * as z from 'zod';
import type { Things } from './support/in-memory';
import { check } from './support/run';
import { defineHandler } from '../../../lambda/runtime';
import { defineResource } from '../../../src/contract';

const examples = [
  { name: 'reader', days: 1 },
  { name: 'reader', days: 2 },
  { name: 'writer', days: 2 },
];
const WITHOUT_MARK = { 'late-delete': 'the service has no place for a mark' };

let things: Things;
beforeEach(() => {
  things = new Map();
});

const observe = (_id: string, { name }: { name: string }) => things.get(name);

function createHandler(declared: 'failsIfExists' | 'overwrite', ifTaken: 'fails' | 'takes over') {
  const contract = defineResource({
    resourceType: 'Custom::Role',
    properties: z.object({ name: z.string(), days: z.number() }),
    replaceOn: ['name'],
    [declared]: true,
  });
  return defineHandler(contract, {
    create: async ({ properties: { name, days } }) => {
      if (things.has(name) && ifTaken === 'fails') throw new Error('The name is taken.');
      things.set(name, { days });
      return { physicalResourceId: name };
    },
    update: async ({ physicalResourceId: name, properties: { days } }) => void things.set(name, { days }),
    read: async ({ physicalResourceId: name }) => things.get(name) && { properties: { name } },
    delete: async ({ physicalResourceId: name }) => void things.delete(name),
  });
}

describe.each([
  ['with observe', { examples, observe }],
  ['with only read', { examples }],
])('%s', (_, options) => {
  test('a true failsIfExists without a mark passes with the advised opt-out, which keeps ownership', async () => {
    const handler = createHandler('failsIfExists', 'fails');

    const advised = await check(handler, options);
    const followed = await check(handler, { ...options, skip: WITHOUT_MARK });

    expect(advised.report).toContain('declare `failsIfExists`, and opt out of "late-delete"');
    expect(advised.report).toContain("opt out: skip: { 'late-delete': 'the reason' }");
    expect(followed).toMatchObject({ verdict: 'no-bug', passed: expect.arrayContaining(['ownership']) });
    expect(things.size).toBe(0);
  });

  test.each([{}, WITHOUT_MARK])('a false failsIfExists breaks ownership, with skip: %j', async (skip) => {
    const { verdict, rules } = await check(createHandler('failsIfExists', 'takes over'), { ...options, skip });

    expect(verdict).toBe('bug');
    expect(rules).toContain('ownership');
  });

  test('a setting that a Delete removes passes with overwrite and the advised opt-out', async () => {
    const handler = createHandler('overwrite', 'takes over');

    const advised = await check(handler, options);
    const followed = await check(handler, { ...options, skip: { ownership: 'it is a setting' } });

    expect(advised.report).toContain('Only for a setting, declare `overwrite` instead, and opt out of "ownership"');
    expect(followed.verdict).toBe('no-bug');
  });
});

test('ownership cannot be skipped beside failsIfExists', async () => {
  const result = check(createHandler('failsIfExists', 'takes over'), { examples, skip: { ownership: 'no tags' } });

  await expect(result).rejects.toThrow(
    'checkHandler: Only "ownership" tests failsIfExists. If the thing has no mark, skip "late-delete" instead.',
  );
  expect(things.size).toBe(0);
});
