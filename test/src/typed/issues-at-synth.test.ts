/** Validation during synthesis, when tokens stand for values that are not yet known. */
import { Aws, IResolvable, Lazy, Token } from 'aws-cdk-lib';
import * as v from 'valibot';
import * as z from 'zod';
import * as z3 from 'zod/v3';
import { toRecord } from '../../../lambda/shared/values';
import { StandardSchema } from '../../../src/contract';
import { formatIssue } from '../../../src/contract/issues';
import { findIssuesAtSynth } from '../../../src/typed/issues-at-synth';
import { type } from '../../support/arktype';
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

const isEven = (value: number): boolean => value % 2 === 0;
const isOrdered = ({ min, max }: { min: number; max: number }): boolean => min <= max;
const atMin = () => ({ path: ['min'], message: 'exceeds max' });
const RANGE = z.object({ min: z.number().refine(isEven, 'is odd'), max: z.number() }).refine(isOrdered, atMin());

describe.each<[string, StandardSchema]>([
  ['zod 4', RANGE],
  ['zod 3', z3.object({ min: z3.number().refine(isEven, 'is odd'), max: z3.number() }).refine(isOrdered, atMin())],
  [
    'Valibot',
    v.pipe(
      v.object({ min: v.pipe(v.number(), v.check(isEven, 'is odd')), max: v.number() }),
      v.forward(v.check(isOrdered, 'exceeds max'), ['min']),
    ),
  ],
  [
    'ArkType',
    type({
      min: type('number').narrow((min, context) => isEven(min) || context.reject({ message: 'is odd' })),
      max: 'number',
    }).narrow((range, context) => isOrdered(range) || context.reject(atMin())),
  ],
])('with %s', (_library, range) => {
  const max = Token.asNumber(aToken);

  test("an object's refinement waits for the deployment if the object has a token", () => {
    expect(issues({ min: 2, max }, range)).toEqual([]);
  });

  test("an object's refinement is reported if the object has no token", () => {
    expect(issues({ min: 2, max: 1 }, range)).toEqual(['min: exceeds max']);
  });

  test("a literal property's refinement is reported beside a token", () => {
    expect(issues({ min: 3, max }, range)).toEqual(['min: is odd']);
  });
});

test('a token defers only the refinements of the objects that contain it', () => {
  const ranges = [
    { min: 2, max: Token.asNumber(aToken) },
    { min: 2, max: 1 },
  ];

  expect(issues({ ranges }, z.object({ ranges: z.array(RANGE) }))).toEqual(['ranges.1.min: exceeds max']);
});

test('the issue of a literal is reported if the schema throws for a token that is no string', () => {
  const trimming = z.object({ name: z.preprocess((name: string) => name.trim(), z.string()), range: RANGE });

  expect(issues({ name: Aws.REGION, range: { min: 3, max: 4 } }, trimming)).toEqual(['range.min: is odd']);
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
