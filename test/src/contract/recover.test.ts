/** Properties that the schema rejects keep their defaults and conversions, with each schema library. */
import * as v from 'valibot';
import * as z from 'zod';
import * as mini from 'zod/mini';
import * as z3 from 'zod/v3';
import type { StandardSchema } from '../../../src/contract/standard-schema';
import { readProperties } from '../../../src/contract/validate';
import { type } from '../../support/arktype';

const ZOD = z.object({ team: z.string(), keep: z.boolean().default(true) });
const ZOD_3 = z3.object({ team: z3.string(), keep: z3.boolean().default(true) });
const MINI = mini.object({ team: mini.string(), keep: mini._default(mini.boolean(), true) });
const VALIBOT = v.object({ team: v.string(), keep: v.optional(v.boolean(), true) });
const ARK = type({ team: 'string', keep: 'boolean = true' });

const isFine = (): boolean => true;
const read = async (schema: StandardSchema, given: object) => (await readProperties(schema, { ...given })).valid;

describe.each<[string, StandardSchema]>([
  ['zod 4', ZOD.extend({ one: ZOD.optional(), list: z.array(ZOD), at: z.coerce.date() }).refine(isFine)],
  ['zod 3', ZOD_3.extend({ one: ZOD_3.optional(), list: z3.array(ZOD_3) }).refine(isFine)],
  ['zod/mini', mini.extend(MINI, { one: mini.optional(MINI), list: mini.array(MINI) })],
  ['Valibot', v.pipe(v.object({ ...VALIBOT.entries, one: v.optional(VALIBOT), list: v.array(VALIBOT) }), v.readonly())],
  ['ArkType', ARK.and({ 'one?': ARK, list: ARK.array() }).narrow(isFine)],
])('%s', (library, schema) => {
  test('only the handler gets the defaults, so no ID changes', async () => {
    const { given, valid, lasting } = await readProperties(schema, { old: 1 });

    expect({ given, valid, lasting }).toEqual({
      given: { old: 1 },
      valid: { old: 1, keep: true },
      lasting: { old: 1 },
    });
  });

  test.each([false, null, 'no'])('no default takes the place of %s', async (keep) => {
    expect(await read(schema, { keep })).toEqual({ keep });
  });

  test('a valid member gets its own defaults, and keeps what the schema would strip', async () => {
    expect(await read(schema, { one: { team: 'a', old: 1 }, list: [{ team: 'b' }] })).toEqual({
      keep: true,
      one: { team: 'a', old: 1, keep: true },
      list: [{ team: 'b', keep: true }],
    });
  });

  test('so does an invalid one, except in a list of ArkType', async () => {
    expect(await read(schema, { one: {}, list: [{}] })).toEqual({
      keep: true,
      one: { keep: true },
      list: [library === 'ArkType' ? {} : { keep: true }],
    });
  });
});

test('only the handler gets a converted value, so no ID changes', async () => {
  const stack = { name: 'Bob', drop: 'false' };
  const schema = ZOD.extend({ name: z.string().toLowerCase(), drop: z.stringbool() });

  const { given, valid, lasting } = await readProperties(schema, stack);

  expect({ given, valid, lasting }).toEqual({
    given: stack,
    valid: { name: 'bob', drop: false, keep: true },
    lasting: stack,
  });
});

test('an invalid value is not converted halfway', async () => {
  const port = z.string().transform(Number).pipe(z.number().max(99));

  expect(await read(ZOD.extend({ port }), { port: '0443' })).toEqual({ port: '0443', keep: true });
});

test('an invalid list has its valid elements converted', async () => {
  const hosts = z.array(z.string().toLowerCase().min(2)).min(3);

  expect(await read(z.object({ hosts }), { hosts: ['WWW', 'X'] })).toEqual({ hosts: ['www', 'X'] });
});

test('the transformation of a list or an object is skipped, but its members are converted', async () => {
  const hosts = z.array(z.string().toLowerCase()).transform((list) => new Set(list));
  const schema = ZOD.extend({ hosts }).transform(({ keep }) => ({ drop: !keep }));

  expect(await read(schema, { hosts: ['WWW'] })).toEqual({ hosts: ['www'], keep: true });
});

test("Valibot's exactOptional keeps its default", async () => {
  const optional = { keep: v.exactOptional(v.boolean(), true), note: v.exactOptional(v.string()) };

  expect(await read(v.object({ team: v.string(), ...optional }), {})).toEqual({ keep: true });
});

describe('a discriminated union', () => {
  const DATABASE = z.object({
    engine: z.literal('postgres'),
    name: z.string().min(5),
    drop: z.boolean().default(false),
  });
  const CACHE = z.object({ engine: z.literal('redis'), name: z.string(), drop: z.boolean().default(true) });
  const STORE = z.discriminatedUnion('engine', [DATABASE, CACHE]);
  const toVariant = (engine: v.GenericSchema<string | undefined>, drop: boolean) =>
    v.object({ engine, team: v.string(), drop: v.optional(v.boolean(), drop) });

  test('has the defaults of its alternative, even if that now rejects a value', async () => {
    expect(await read(STORE, { engine: 'postgres', name: 'a' })).toEqual({
      engine: 'postgres',
      name: 'a',
      drop: false,
    });
  });

  test.each([{ name: 'a' }, { engine: 'mysql', name: 'a' }])('has no defaults for %j', async (given) => {
    expect(await read(STORE, given)).toEqual(given);
  });

  test('has no defaults if several alternatives accept the discriminator', async () => {
    const schema = v.variant('engine', [toVariant(v.string(), true), toVariant(v.literal('postgres'), false)]);

    expect(await read(schema, { engine: 'postgres' })).toEqual({ engine: 'postgres' });
  });

  test('selects the alternative that declares its discriminator optional, if that is omitted', async () => {
    const postgres = v.object({ ...VALIBOT.entries, engine: v.optional(v.literal('postgres'), 'postgres') });
    const schema = v.variant('engine', [toVariant(v.literal('redis'), true), postgres]);

    expect(await read(schema, {})).toEqual({ engine: 'postgres', keep: true });
  });

  test('is selected by each discriminator if it is nested', async () => {
    const toTier = (tier: string, days: number) =>
      DATABASE.extend({ tier: z.literal(tier), days: z.number().default(days) }).transform((value) => value);
    const tiers = z.discriminatedUnion('tier', [toTier('test', 1), toTier('live', 30)]);
    const given = { engine: 'postgres', tier: 'live' };

    expect(await read(z.discriminatedUnion('engine', [CACHE, tiers]), given)).toEqual({
      ...given,
      drop: false,
      days: 30,
    });
  });
});

test("ArkType's default is converted as in a Create", async () => {
  expect(await read(type({ team: 'string', days: type('string.numeric.parse').default('5') }), {})).toEqual({
    days: 5,
  });
});

test('a narrowed object keeps its defaults in the form that ArkType 3 gives it', async () => {
  const narrowed = { '~standard': ARK['~standard'], inner: { morphs: [ARK, isFine] } };

  expect(await read(narrowed, {})).toEqual({ keep: true });
});

test('a missing value is not coerced', async () => {
  expect(await read(ZOD.extend({ name: z.coerce.string() }), {})).toEqual({ keep: true });
});

test.each<[string, StandardSchema]>([
  ['a union of zod', z.union([ZOD, z.object({ other: z.string() })])],
  ['a union of ArkType', ARK.and({ kind: '"a"' }).or({ kind: '"b"' })],
  ['preprocess of zod 4', z.preprocess((value) => value, ZOD)],
  ['preprocess of zod 3', z3.preprocess((value) => value, ZOD_3)],
  ['another library', { '~standard': ZOD['~standard'] }],
])('the properties stay as they are with %s', async (_name, schema) => {
  expect(await read(schema, { old: 1 })).toEqual({ old: 1 });
});
