/** Random schemas with defaults and conversions, in each library, before and after they gain a required property. */
import * as fc from 'fast-check';
import * as v from 'valibot';
import * as z from 'zod';
import * as mini from 'zod/mini';
import * as z3 from 'zod/v3';
import { type } from '../../support/arktype';

/** What a stack may pass for each kind of scalar. An untyped token arrives as a string. */
const VALUES = {
  lowerCase: ['Bob', 'WWW'],
  flag: ['false', 'true'],
  numeric: ['007', '5'],
  split: ['a,b', 'c'],
  blankAsMissing: ['', 'a'],
  number: [0, 5, '5'],
  boolean: [false, true, 'false'],
} as const;

type Scalar = keyof typeof VALUES;

/** The libraries have no type in common. */
type Schema = any;

export interface Library {
  readonly scalars: Record<Scalar, Schema>;
  readonly string: Schema;
  /** Undefined for ArkType, whose unions and lists of objects are a limit. */
  readonly variant?: { literal(value: string): Schema; union(key: string, options: Schema): Schema };
  /** @param value an input of the schema */
  withDefault(schema: Schema, value: unknown): Schema;
  optional(schema: Schema): Schema;
  refined(schema: Schema): Schema;
  object(members: Record<string, Schema>): Schema;
  list(element: Schema): Schema;
}

const isFine = (): boolean => true;
const isTrue = (value: string): boolean => value === 'true';
const split = (value: string): string[] => value.split(',');
const omitBlank = (value: string): string | undefined => value || undefined;

export const LIBRARIES: Record<string, Library> = {
  'zod 4': {
    scalars: {
      lowerCase: z.string().toLowerCase(),
      flag: z.stringbool(),
      numeric: z.coerce.number(),
      split: z.string().transform(split),
      blankAsMissing: z.string().transform(omitBlank),
      number: z.number(),
      boolean: z.boolean(),
    },
    string: z.string(),
    withDefault: (schema, value) => schema.prefault(value),
    optional: z.optional,
    refined: (schema) => schema.refine(isFine),
    object: z.object,
    list: z.array,
    variant: { literal: z.literal, union: z.discriminatedUnion },
  },
  'zod 3': {
    scalars: {
      lowerCase: z3.string().toLowerCase(),
      flag: z3.enum(['true', 'false']).transform(isTrue),
      numeric: z3.coerce.number(),
      split: z3.string().transform(split),
      blankAsMissing: z3.string().transform(omitBlank),
      number: z3.number(),
      boolean: z3.boolean(),
    },
    string: z3.string(),
    withDefault: (schema, value) => schema.default(value),
    optional: z3.optional,
    refined: (schema) => schema.refine(isFine),
    object: z3.object,
    list: z3.array,
    variant: { literal: z3.literal, union: z3.discriminatedUnion },
  },
  'zod/mini': {
    scalars: {
      lowerCase: mini.string().check(mini.toLowerCase()),
      flag: mini.stringbool(),
      numeric: mini.coerce.number(),
      split: mini.pipe(mini.string(), mini.transform(split)),
      blankAsMissing: mini.pipe(mini.string(), mini.transform(omitBlank)),
      number: mini.number(),
      boolean: mini.boolean(),
    },
    string: mini.string(),
    withDefault: mini.prefault,
    optional: mini.optional,
    refined: (schema) => schema.check(mini.refine(isFine)),
    object: mini.object,
    list: mini.array,
    variant: { literal: mini.literal, union: mini.discriminatedUnion },
  },
  Valibot: {
    scalars: {
      lowerCase: v.pipe(v.string(), v.toLowerCase()),
      flag: v.pipe(v.string(), v.transform(isTrue)),
      numeric: v.pipe(v.string(), v.toNumber()),
      split: v.pipe(v.string(), v.transform(split)),
      blankAsMissing: v.pipe(v.string(), v.transform(omitBlank)),
      number: v.number(),
      boolean: v.boolean(),
    },
    string: v.string(),
    withDefault: v.optional,
    optional: v.optional,
    refined: (schema) => v.pipe(schema, v.check(isFine)),
    object: v.object,
    list: v.array,
    variant: { literal: v.literal, union: v.variant },
  },
  ArkType: {
    scalars: {
      lowerCase: type('string.lower'),
      flag: type('string').pipe(isTrue),
      numeric: type('string').pipe((value) => Number(value)),
      split: type('string').pipe(split),
      blankAsMissing: type('string').pipe(omitBlank),
      number: type('number'),
      boolean: type('boolean'),
    },
    string: type('string'),
    withDefault: (schema, value) => schema.default(value),
    optional: (schema) => schema.optional(),
    refined: (schema) => schema.narrow(isFine),
    object: (members) => type.raw(members),
    list: (element) => element.array(),
  },
};

/** The first version of a contract, or the next one, in which some objects require `team`. */
export type Version = 'first' | 'next';

/** A schema, and what a stack passes for it. An omitted member is undefined. */
export interface Shape {
  /** Describes the shape in the report of a failure. */
  readonly name: string;
  schema(version: Version): Schema;
  value(version: Version): unknown;
}

export function anyProperties(library: Library): fc.Arbitrary<Shape> {
  const properties = library.variant ? fc.oneof(anObject(library, 2), aUnion(library, 2)) : anObject(library, 2);
  return properties.filter(({ value }) => JSON.stringify(value('first')) !== JSON.stringify(value('next')));
}

function aScalar({ scalars }: Library): fc.Arbitrary<Shape & { readonly fallback: unknown }> {
  const samples = Object.entries(scalars).flatMap(([name, schema]) => {
    const values: readonly unknown[] = Reflect.get(VALUES, name);
    return values.map((value) => ({ name, schema: () => schema, value: () => value, fallback: values[0] }));
  });
  return fc.constantFrom(...samples);
}

function aMember(library: Library, depth: number): fc.Arbitrary<Shape> {
  const withDefault = fc.tuple(aScalar(library), fc.boolean()).map(([{ name, schema, value, fallback }, isGiven]) => ({
    name: `${name} = ${JSON.stringify(fallback)}`,
    schema: (version: Version) => library.withDefault(schema(version), fallback),
    value: isGiven ? value : () => undefined,
  }));
  const scalars = [aScalar(library), withDefault, aList(library, aScalar(library))];
  if (depth === 0) return fc.oneof(...scalars);

  const object = anObject(library, depth - 1);
  const optional = object.map((inner) => wrap('optional', library.optional, inner));
  const others = library.variant ? [aList(library, object), aUnion(library, depth - 1)] : [];
  return fc.oneof(...scalars, object, optional, ...others);
}

function aList(library: Library, element: fc.Arbitrary<Shape>): fc.Arbitrary<Shape> {
  return element.map((inner) => ({
    ...wrap('list', library.list, inner),
    value: (version) => [inner.value(version), inner.value(version)],
  }));
}

function anObject(library: Library, depth: number): fc.Arbitrary<Shape> {
  return fc
    .tuple(aPlainObject(library, depth, {}), fc.boolean())
    .map(([inner, isRefined]) => (isRefined ? wrap('refined', library.refined, inner) : inner));
}

/** All objects have the same keys, so the alternatives of a union have other defaults for one member. */
function aPlainObject(library: Library, depth: number, more: Record<string, Shape>): fc.Arbitrary<Shape> {
  const anyMembers = fc.dictionary(fc.constantFrom('a', 'b', 'c'), aMember(library, depth), { minKeys: 1 });

  return fc.tuple(anyMembers, fc.boolean()).map(([own, gainsTeam]) => {
    const team: Shape = { name: 'new', schema: () => library.string, value: () => 'sales' };
    const listMembers = (version: Version) =>
      Object.entries({ ...own, ...more, ...(gainsTeam && version === 'next' && { team }) });
    const collect = (version: Version, part: 'schema' | 'value') =>
      Object.fromEntries(listMembers(version).map(([key, member]) => [key, member[part](version)]));
    const names = listMembers('next').map(([key, { name }]) => `${key}: ${name}`);
    return {
      name: `{ ${names.join(', ')} }`,
      schema: (version) => library.object(collect(version, 'schema')),
      value: (version) => collect(version, 'value'),
    };
  });
}

function aUnion(library: Library, depth: number): fc.Arbitrary<Shape> {
  const anAlternative = (name: string) =>
    aPlainObject(library, depth, { kind: { name, schema: () => library.variant?.literal(name), value: () => name } });

  return fc.tuple(anAlternative('x'), anAlternative('y'), fc.boolean()).map(([x, y, isFirst]) => ({
    name: `${x.name} | ${y.name}`,
    schema: (version) => library.variant?.union('kind', [x.schema(version), y.schema(version)]),
    value: (isFirst ? x : y).value,
  }));
}

function wrap(name: string, wrapSchema: (schema: Schema) => Schema, inner: Shape): Shape {
  return { name: `${name}(${inner.name})`, schema: (version) => wrapSchema(inner.schema(version)), value: inner.value };
}
