/** `coerce` of version 6b3743b. */
import * as z from 'zod';
import { coerce } from '../../../src/contract';

const number = { type: 'number' };
const shape = z.toJSONSchema(
  z.discriminatedUnion('kind', [
    z.object({ kind: z.literal('circle'), size: z.number(), filled: z.boolean().optional() }),
    z.object({ kind: z.literal('label'), size: z.string() }),
  ]),
);
const tree = { properties: { size: number, children: { items: { $ref: '#' } } } };

test.each<[string, unknown, unknown, unknown]>([
  ['false', { type: 'boolean' }, 'false', false],
  ['zero', number, '0', 0],
  ['an integer as Java prints it', { type: 'integer' }, '5.0E8', 500_000_000],
  ['a listed value', { enum: ['auto', 2.5] }, '2.5', 2.5],
  ['a constant object', { const: { a: [1], b: null } }, { a: ['1'] }, { a: [1], b: null }],
  ['a tuple', { prefixItems: [{ type: 'string' }], items: number }, ['1', '2'], ['1', 2]],
  ['a tuple of draft 7', { items: [{ type: 'string' }], additionalItems: number }, ['1', '2'], ['1', 2]],
  ['a record', { additionalProperties: number }, { a: '1' }, { a: 1 }],
  ['members by pattern', { patternProperties: { '^n\\-': number } }, { 'n-a': '1' }, { 'n-a': 1 }],
  ['a type that allOf narrows', { allOf: [{ type: ['string', 'number'] }, number] }, '5', 5],
  ['a reference', { $defs: { 'a/b': number }, $ref: '#/$defs/a~1b' }, '1', 1],
  ['a reference to itself', { anyOf: [{ $ref: '#' }, number] }, '1', 1],
  ['a tree', tree, { size: '1', children: [{ size: '2' }] }, { size: 1, children: [{ size: 2 }] }],
  ['by the discriminator', shape, { kind: 'circle', size: '1' }, { kind: 'circle', size: 1 }],
  [
    'the other members beside a wrong one',
    shape,
    { kind: 'circle', size: '1', filled: 'yes' },
    { kind: 'circle', size: 1, filled: 'yes' },
  ],
  [
    'the members of all alternatives that fit',
    { anyOf: [{ properties: { a: number } }, { properties: { b: number } }] },
    { a: '1', b: '2' },
    { a: 1, b: 2 },
  ],
  ['a missing null', z.toJSONSchema(z.object({ a: z.string().nullable(), b: z.any() })), {}, { a: null }],
])('converts %s, once', (_, schema, sent, expected) => {
  expect([coerce(schema, sent), coerce(schema, expected)]).toStrictEqual([expected, expected]);
});

test.each<[string, unknown, unknown]>([
  ['a string where one is allowed', { anyOf: [number, { type: 'string' }] }, '5'],
  [
    'a member that one alternative takes as a string',
    { anyOf: [{ properties: { a: number } }, { properties: { a: { type: 'string' } } }] },
    { a: '5' },
  ],
  ['a string of the chosen alternative', shape, { kind: 'label', size: '1' }],
  ['an object with an unknown discriminator', shape, { kind: 'square', size: '1' }],
  ['what the schema does not describe', {}, { a: ['1', 'true'] }],
  ['leading zeros', number, '007'],
  ['digits that a number cannot hold', number, '9007199254740993'],
  ['a fraction for an integer', { type: 'integer' }, '5.5'],
  ['another spelling of true', { type: 'boolean' }, 'TRUE'],
])('keeps %s', (_, schema, sent) => {
  expect(coerce(schema, sent)).toStrictEqual(sent);
});

test('keeps the paths in asSent', () => {
  const schema = { properties: { rules: { items: { properties: { raw: number, port: number } } } } };

  const coerced = coerce(schema, { rules: [{ raw: '1', port: '2' }] }, ['rules.*.raw']);

  expect(coerced).toStrictEqual({ rules: [{ raw: '1', port: 2 }] });
});

test('"__proto__" is a member like any other', () => {
  const coerced = coerce({ additionalProperties: number }, JSON.parse('{ "__proto__": "1" }'));

  expect(JSON.stringify(coerced)).toBe('{"__proto__":1}');
});

test('a reference to another document is an error', () => {
  expect(() => coerce({ $ref: 'other.json' }, '1')).toThrow(
    'Cannot resolve $ref "other.json". Refer only to parts of the same schema ("#/…").',
  );
});
