/** Validation during synthesis, when tokens stand for values that are not yet known. */
import { Aws, IResolvable, Lazy, Token } from 'aws-cdk-lib';
import * as z from 'zod';
import { toRecord } from '../../../lambda/shared/values';
import { StandardSchema } from '../../../src/contract';
import { formatIssue } from '../../../src/contract/issues';
import { findIssuesAtSynth } from '../../../src/typed/issues-at-synth';
import { captureMessage } from '../support';

const schema = z
  .object({
    name: z.string().min(3),
    count: z.int().optional(),
    list: z.array(z.string()).max(1).optional(),
    nested: z.object({ a: z.boolean() }).optional(),
  })
  .refine(({ name, count }) => count !== name.length, { error: 'count must not be the length of name' });

const aToken: IResolvable = Lazy.any({ produce: () => 'x' });
const issues = (given: object, of: StandardSchema = schema) => findIssuesAtSynth(of, given).map(formatIssue);
/** A schema that consists of this function. */
const validating = (validate: StandardSchema['~standard']['validate']): StandardSchema => ({
  '~standard': { version: 1, vendor: 'test', validate },
});

test('issues of literal values are reported', () => {
  expect(issues({ name: 'bob', count: 1.5, nested: {} })).toEqual([
    'count: Invalid input: expected int, received number',
    'nested.a: Invalid input: expected boolean, received undefined',
  ]);
});

test.each<[string, object]>([
  ['a list', { name: 'bob', list: Token.asList(aToken) }],
  ['an object', { name: aToken }],
  ['a number', { name: 'bob', count: Token.asNumber(aToken) }],
  ['something above the path', { name: 'bob', nested: aToken }],
  ['something below the path', { name: 'bob', list: ['a', Aws.REGION] }],
])('an issue about a token is ignored: %s', (_name, given) => {
  expect(issues(given)).toEqual([]);
});

test('a token does not hide the issues of other properties', () => {
  expect(issues({ name: aToken, nested: { a: 'yes' } })).toEqual([
    'nested.a: Invalid input: expected boolean, received string',
  ]);
});

test('an issue about the whole object is reported unless it contains a token', () => {
  expect(issues({ name: 'bob', count: 3 })).toEqual(['count must not be the length of name']);
  expect(issues({ name: 'bob', count: 3, list: [Aws.REGION] })).toEqual([]);
});

test('undefined members are omitted', () => {
  expect(
    issues(
      { a: undefined, b: { c: undefined } },
      validating((value) => ({ issues: [{ message: JSON.stringify(Object.keys(toRecord(value))) }] })),
    ),
  ).toEqual(['["b"]']);
});

test('an asynchronous schema reports no issues, and its rejection is handled', async () => {
  expect(
    issues(
      { a: 'x' },
      validating(async () => Promise.reject(new Error('offline'))),
    ),
  ).toEqual([]);
  await new Promise((resolve) => setImmediate(resolve));
});

test('an error that the schema throws is ignored if there is a token, and rethrown otherwise', () => {
  const fragile = validating(() => {
    throw new Error('no');
  });

  expect(issues({ a: 'x', b: Aws.REGION }, fragile)).toEqual([]);
  expect(captureMessage(() => issues({ a: 'x' }, fragile))).toBe(
    'The schema threw an error instead of reporting an issue: no',
  );
});
