/** Each default or conversion of properties that the schema rejects is either recovered, or reported as lost. */
import * as fc from 'fast-check';
import * as v from 'valibot';
import * as z from 'zod';
import * as mini from 'zod/mini';
import * as z3 from 'zod/v3';
import type { StandardSchema } from '../../../src/contract/standard-schema';
import { readProperties } from '../../../src/contract/validate';
import { isPlain, toMembers } from '../../../src/contract/values';
import { anyProperties, LIBRARIES } from '../../lambda/contract/shapes';
import { type } from '../../support/arktype';
import { RUNS, SEED } from '../../support/fuzz';

// Each has gained `team`, which the deployed properties lack.
const ZOD = z.object({ name: z.string(), team: z.string(), keep: z.boolean().default(true) });
const ZOD_3 = z3.object({ name: z3.string(), team: z3.string(), keep: z3.boolean().default(true) });
const MINI = mini.object({ name: mini.string(), team: mini.string(), keep: mini._default(mini.boolean(), true) });
const VALIBOT = v.object({ name: v.string(), team: v.string(), keep: v.optional(v.boolean(), true) });
const ARK = type({ name: 'string', team: 'string', keep: 'boolean = true' });

const DEPLOYED = { name: 'orders' };
/** A default that the compiler would reject. */
const OUTDATED: any = DEPLOYED;

const isFine = (): boolean => true;
const rename = ({ keep }: z.infer<typeof ZOD>) => ({ keepData: keep });

async function listLost(schema: StandardSchema, given: object): Promise<string[]> {
  const { lost, issues } = await readProperties(schema, { ...given });
  expect(issues).not.toEqual([]);
  return lost.map((path) => path.join('.'));
}

describe.each<[string, StandardSchema]>([
  ['a union of zod 4', z.union([ZOD, z.object({ url: z.string() })])],
  ['a union of zod 3', z3.union([ZOD_3, z3.object({ url: z3.string() })])],
  ['a union of zod/mini', mini.union([MINI, mini.object({ url: mini.string() })])],
  ['a union of Valibot', v.union([VALIBOT, v.object({ url: v.string() })])],
  ['a union of ArkType', ARK.and({ kind: '"a"' }).or({ kind: '"b"' })],
  ['a union whose alternatives agree', z.union([ZOD, ZOD.extend({ url: z.string() })])],
  ['a discriminator that selects nothing', z.discriminatedUnion('kind', [ZOD.extend({ kind: z.literal('a') })])],
  ['an intersection of zod 4', z.object({}).and(ZOD)],
  ['an intersection of zod 3', z3.object({}).and(ZOD_3)],
  ['an intersection of zod/mini', mini.intersection(MINI, mini.object({}))],
  ['an intersection of Valibot', v.intersect([v.object({}), VALIBOT])],
])('in %s', (_name, schema) => {
  test('only the default is lost, and no other takes its place', async () => {
    expect(await listLost(schema, DEPLOYED)).toEqual(['keep']);
    expect((await readProperties(schema, DEPLOYED)).valid).toStrictEqual(DEPLOYED);
  });

  test('a stated value is not lost', async () => {
    expect(await listLost(schema, { ...DEPLOYED, keep: false })).toEqual([]);
  });

  test('"false" is converted or lost, because it would count as true', async () => {
    const { valid, lost } = await readProperties(schema, { ...DEPLOYED, keep: 'false' });

    expect(lost).toEqual(valid.keep === false ? [] : [['keep']]);
  });
});

test('a lost member is found at any depth, also in a list', async () => {
  const store = z.union([z.object({ tables: z.array(ZOD), drop: z.stringbool() }), z.object({ url: z.string() })]);
  const stores = [{ url: 'a' }, { tables: [{ ...DEPLOYED, keep: true }, DEPLOYED], drop: 'no' }];

  expect(await listLost(z.object({ stores: z.array(store) }), { stores })).toEqual([
    'stores.1.tables.1.keep',
    'stores.1.drop',
  ]);
});

test.each<[string, StandardSchema]>([
  ['transform of zod 4', ZOD.transform(rename)],
  ['transform of zod 3', ZOD_3.transform(rename)],
  ['transform of zod/mini', mini.pipe(MINI, mini.transform(rename))],
  ['transform of Valibot', v.pipe(VALIBOT, v.transform(rename))],
  ['a checked transform of Valibot', v.pipe(v.pipe(VALIBOT, v.transform(rename)), v.check(isFine))],
  ['pipe of ArkType', ARK.pipe(rename).narrow(isFine)],
  ['overwrite', ZOD.overwrite((value) => value)],
  ['a second schema of zod 3', z3.object({}).passthrough().pipe(ZOD_3)],
  ['a second schema of Valibot', v.pipe(v.any(), VALIBOT)],
  ['a second schema of ArkType', type({ name: 'string' }).pipe(ARK)],
  ['preprocess of zod 4', z.preprocess((value) => value, ZOD)],
  ['preprocess of zod 3', z3.preprocess((value) => value, ZOD_3)],
  ['brand of zod 3', ZOD_3.brand('table')],
  ['lazy', z.lazy(() => ZOD)],
  ['another library', { '~standard': ZOD['~standard'] }],
])('all properties are lost with %s', async (_name, schema) => {
  expect(await listLost(schema, DEPLOYED)).toEqual(['']);
});

test.each<[string, StandardSchema, unknown, string]>([
  ['a record of zod', z.object({ at: z.record(z.string(), ZOD) }), { a: DEPLOYED }, 'at'],
  ['a record of Valibot', v.object({ at: v.record(v.string(), VALIBOT) }), { a: DEPLOYED }, 'at'],
  ['a record of ArkType', type({ at: { '[string]': ARK } }), { a: DEPLOYED }, 'at.a'],
  ['a tuple', z.object({ at: z.tuple([ZOD]) }), [DEPLOYED], 'at'],
  ['a list of ArkType', type({ at: ARK.array() }), [DEPLOYED], 'at'],
])('%s is lost', async (_name, schema, at, path) => {
  expect(await listLost(schema, { at })).toEqual([path]);
});

test.each<[string, StandardSchema]>([
  ['zod 4', z.object({ at: ZOD.prefault(OUTDATED).refine(isFine) })],
  ['zod 3', z3.object({ at: ZOD_3.default(OUTDATED) })],
  ['zod 3, for a number', z3.object({ at: z3.number().min(7).default(1) })],
  ['preprocess', z3.object({ at: z3.preprocess((value) => value ?? DEPLOYED, ZOD_3) })],
  ['Valibot', v.object({ at: v.optional(VALIBOT, OUTDATED) })],
  ["Valibot's exactOptional", v.object({ at: v.exactOptional(VALIBOT, OUTDATED) })],
])('an omitted value is lost if its default is rejected, with %s', async (_name, schema) => {
  expect(await listLost(schema, {})).toEqual(['at']);
  expect((await readProperties(schema, {})).valid).toStrictEqual({});
});

test.each<[string, StandardSchema]>([
  [
    'zod 4',
    ZOD.extend({ size: z.enum(['s']), port: z.string().transform(Number) })
      .strict()
      .readonly(),
  ],
  ['zod 3', ZOD_3.extend({ size: z3.enum(['s']), port: z3.union([z3.string(), z3.number()]) }).refine(isFine)],
  ['zod/mini', mini.looseObject(MINI.shape)],
  ['Valibot', v.pipe(VALIBOT, v.check(isFine), v.description('A table'), v.brand('table'), v.readonly())],
  ['ArkType', ARK.and({ size: '"s" | "m"', port: 'string.numeric.parse' }).narrow(isFine)],
])('a missing or undeclared member of a plain object is not lost, with %s', async (_name, schema) => {
  expect(await listLost(schema, { ...DEPLOYED, old: { a: 1 } })).toEqual([]);
});

test.each<[string, StandardSchema]>([
  ['zod 4', z.object({}).catchall(ZOD)],
  ['zod 3', z3.object({}).catchall(ZOD_3)],
  ['Valibot', v.objectWithRest({}, VALIBOT)],
])('the rest of an object gets its defaults, with %s', async (_name, schema) => {
  const { valid, lost } = await readProperties(schema, { a: DEPLOYED });

  expect({ valid, lost }).toEqual({ valid: { a: { ...DEPLOYED, keep: true } }, lost: [] });
});

/** Leaves out the members at these paths. */
function omit(value: unknown, paths: readonly (readonly string[])[]): unknown {
  if (paths.some((path) => path.length === 0)) return undefined;
  if (!isPlain(value) && !Array.isArray(value)) return value;

  const enter = (key: string) => paths.filter(([first]) => first === key).map((path) => path.slice(1));
  return Object.fromEntries(Object.entries(value).map(([key, member]) => [key, omit(member, enter(key))]));
}

test.each<[string, string, (schema: any) => StandardSchema]>([
  ['a union', 'zod 4', (schema) => z.union([schema, z.object({ url: z.string() })])],
  ['a union', 'zod 3', (schema) => z3.union([schema, z3.object({ url: z3.string() })])],
  ['a union', 'Valibot', (schema) => v.union([schema, v.object({ url: v.string() })])],
  ['an intersection', 'zod/mini', (schema) => mini.intersection(schema, mini.object({}))],
  ['an intersection', 'Valibot', (schema) => v.intersect([schema, v.object({})])],
])('in %s of %s, a member that is not lost equals that of the Create', async (_kind, library, wrap) => {
  const rule = fc.asyncProperty(anyProperties(LIBRARIES[library]!), async (shape) => {
    const given = toMembers(JSON.parse(JSON.stringify(shape.value('first'))));
    const created = await readProperties(wrap(shape.schema('first')), given);
    fc.pre(created.issues.length === 0);

    const { valid, lost } = await readProperties(wrap(shape.schema('next')), given);

    expect(omit(valid, lost)).toEqual(omit(created.valid, lost));
  });

  await fc.assert(rule, { seed: SEED, numRuns: RUNS / 50 });
});

test.each<[string, StandardSchema]>([
  ['zod 4', z.object({ drop: z.enum(['keep', 'drop']).transform(isFine).optional() })],
  ['zod 3', z3.object({ drop: z3.enum(['keep', 'drop']).transform(isFine).optional() })],
  ['Valibot', v.object({ drop: v.optional(v.pipe(v.picklist(['keep', 'drop']), v.transform(isFine))) })],
])('a rejected string that %s would have converted is lost', async (_name, schema) => {
  expect(await listLost(schema, { drop: 'retain' })).toEqual(['drop']);
});
