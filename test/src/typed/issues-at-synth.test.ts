/** What a contract says of properties in a stack, where tokens stand for values that nobody knows yet. */
import { Aws, IResolvable, Lazy, Token } from 'aws-cdk-lib';
import * as z from 'zod';
import { StandardSchema } from '../../../src/contract';
import { formatIssue } from '../../../src/contract/issues';
import { issuesAtSynth } from '../../../src/typed/issues-at-synth';
import { messageOf } from '../support';

const schema = z
  .object({
    name: z.string().min(3),
    count: z.int().optional(),
    list: z.array(z.string()).max(1).optional(),
    nested: z.object({ a: z.boolean() }).optional(),
  })
  .refine(({ name, count }) => count !== name.length, { error: 'count must not be the length of name' });

const aToken: IResolvable = Lazy.any({ produce: () => 'x' });
const issues = (given: object, of: StandardSchema = schema) => issuesAtSynth(of, given).map(formatIssue);
/** A schema that does nothing but this. */
const validating = (validate: StandardSchema['~standard']['validate']): StandardSchema => ({
  '~standard': { version: 1, vendor: 'test', validate },
});

test('issues of literals count', () => {
  expect(issues({ name: 'bob', count: 1.5, nested: {} })).toEqual([
    'count: Invalid input: expected int, received number',
    'nested.a: Invalid input: expected boolean, received undefined',
  ]);
});

test.each<[string, object]>([
  ['text', { name: 'bob', list: Token.asList(aToken) }],
  ['an object', { name: aToken }],
  ['a number', { name: 'bob', count: Token.asNumber(aToken) }],
  ['something above the path', { name: 'bob', nested: aToken }],
  ['something below the path', { name: 'bob', list: ['a', Aws.REGION] }],
])('an issue about a token does not: %s', (_name, given) => {
  expect(issues(given)).toEqual([]);
});

test('a token does not hide the faults of others', () => {
  expect(issues({ name: aToken, nested: { a: 'yes' } })).toEqual([
    'nested.a: Invalid input: expected boolean, received string',
  ]);
});

test('an issue of the whole counts unless there is a token anywhere', () => {
  expect(issues({ name: 'bob', count: 3 })).toEqual(['count must not be the length of name']);
  expect(issues({ name: 'bob', count: 3, list: [Aws.REGION] })).toEqual([]);
});

test('members that are undefined are not there', () => {
  expect(
    issues(
      { a: undefined, b: { c: undefined } },
      validating((value) => ({ issues: [{ message: JSON.stringify(Object.keys(Object(value))) }] })),
    ),
  ).toEqual(['["b"]']);
});

test('a schema that waits says nothing, and its failure is none', async () => {
  expect(
    issues(
      { a: 'x' },
      validating(async () => Promise.reject(new Error('offline'))),
    ),
  ).toEqual([]);
  await new Promise((resolve) => setImmediate(resolve));
});

test('a throw is ignored while there is a token, and told otherwise', () => {
  const fragile = validating(() => {
    throw new Error('no');
  });

  expect(issues({ a: 'x', b: Aws.REGION }, fragile)).toEqual([]);
  expect(messageOf(() => issues({ a: 'x' }, fragile))).toBe('the schema threw instead of reporting an issue: no');
});
