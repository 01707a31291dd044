/**
 * `coerce` of version 6b3743b. Nothing in this package calls it, so a bundler leaves it out of a handler that
 * does not import it.
 *
 * @see https://json-schema.org/draft/2020-12/json-schema-core
 */
import { isPlain, toMembers } from '../values';

type Schema = Readonly<Record<string, unknown>>;

/** How well a value fits a schema. Among alternatives, the best fit decides. */
const NONE = 0;
const PARTLY = 1;
const FULLY = 2;

interface Coerced {
  readonly value: unknown;
  /** `NONE`, `PARTLY` or `FULLY`. */
  readonly fit: number;
}

interface Context {
  readonly root: unknown;
  readonly asSent: readonly string[];
  readonly path: readonly string[];
  /** The references that were followed at this path. Following one again would never end. */
  readonly references: readonly string[];
}

/**
 * Converts the strings that CloudFormation sends to the numbers and booleans that a JSON Schema declares.
 *
 * A string stays where the schema allows one. A value that does not fit stays, too. A required member that is
 * missing becomes null if the schema allows null, because CloudFormation cannot send null.
 *
 * @param schema JSON Schema, draft 2020-12 or 7
 * @param value what CloudFormation sent
 * @param asSent paths whose values are not converted, with `*` for any key or index: `rules.*.port`
 * @throws for a `$ref` that leads outside the schema
 * @deprecated handlers receive `properties` with their types, and a contract converts the remaining strings
 */
export function coerce(schema: unknown, value: unknown, asSent: readonly string[] = []): unknown {
  return apply(schema, value, { root: schema, asSent, path: [], references: [] }).value;
}

function apply(schema: unknown, value: unknown, context: Context): Coerced {
  if (context.asSent.includes(context.path.join('.'))) return { value, fit: FULLY };
  if (!isPlain(schema)) return { value, fit: schema === false ? NONE : FULLY };

  const { $ref, allOf, anyOf, oneOf } = schema;
  const branches = schema.if === undefined ? undefined : [{ allOf: [schema.if, schema.then] }, schema.else];
  const choices = [anyOf, oneOf, branches].filter(Array.isArray);
  return applyInTurn(value, [
    (given) => applyOwnKeywords(schema, given, context),
    ...(typeof $ref === 'string' ? [(given: unknown) => follow($ref, given, context)] : []),
    ...toList(allOf).map((part) => (given: unknown) => apply(part, given, context)),
    ...choices.map((alternatives) => (given: unknown) => choose(alternatives, given, context)),
  ]);
}

function applyInTurn(value: unknown, steps: readonly ((value: unknown) => Coerced)[]): Coerced {
  return steps.reduce<Coerced>(
    (before, step) => {
      const after = step(before.value);
      return { value: after.value, fit: Math.min(before.fit, after.fit) };
    },
    { value, fit: FULLY },
  );
}

function follow(reference: string, value: unknown, context: Context): Coerced {
  if (context.references.includes(reference)) return { value, fit: NONE };

  const [document, ...keys] = decodeURIComponent(reference).split('/');
  const target = keys
    .map((key) => key.replaceAll('~1', '/').replaceAll('~0', '~'))
    .reduce(getMember, document === '#' ? context.root : undefined);
  if (target === undefined) {
    throw new Error(`Cannot resolve $ref "${reference}". Refer only to parts of the same schema ("#/…").`);
  }

  return apply(target, value, { ...context, references: [...context.references, reference] });
}

function choose(alternatives: readonly unknown[], value: unknown, context: Context): Coerced {
  const results = alternatives.map((schema) => ({ schema, ...apply(schema, value, context) }));
  const fit = Math.max(NONE, ...results.map((result) => result.fit));
  const best = results.filter((result) => result.fit === fit);
  const [first, ...others] = best;
  if (first === undefined || fit === NONE) return { value, fit };
  if (others.length === 0) return first;

  // Each alternative may declare other members of an object.
  const merged = others.reduce((given, { schema }) => apply(schema, given, context).value, first.value);
  if (best.every(({ schema }) => apply(schema, merged, context).fit === fit)) return { value: merged, fit };
  // They disagree about a string, so prefer an alternative that converts nothing.
  return best.find((result) => JSON.stringify(result.value) === JSON.stringify(value)) ?? first;
}

function applyOwnKeywords(schema: Schema, value: unknown, context: Context): Coerced {
  const literals = listLiterals(schema);
  if (literals !== undefined) {
    const literal = literals.includes(value) ? value : literals.find((listed) => isSentAs(listed, value));
    return literal === undefined ? { value, fit: NONE } : { value: literal, fit: FULLY };
  }

  const readings = typeof value === 'string' ? [value, parseScalar(value) ?? value] : [value];
  const allowed = readings.find((reading) => allowsType(schema, reading));
  if (allowed === undefined) return { value, fit: NONE };
  if (Array.isArray(value)) return applyToList(schema, value, context);
  return isPlain(value) ? applyToObject(schema, value, context) : { value: allowed, fit: FULLY };
}

function applyToList(schema: Schema, list: readonly unknown[], context: Context): Coerced {
  const { items, prefixItems, additionalItems, minItems = 0, maxItems = Infinity } = schema;
  const [tuple, rest] = Array.isArray(items) ? [items, additionalItems] : [toList(prefixItems), items];
  const results = list.map((element, index) => applyToChild([tuple[index] ?? rest], '*', element, context));
  const hasLength = list.length >= Number(minItems) && list.length <= Number(maxItems);
  return { value: results.map(({ value }) => value), fit: combineFits(results, hasLength) };
}

function applyToObject(schema: Schema, object: Schema, context: Context): Coerced {
  const applyToMember = (name: string, member: unknown): Coerced & { readonly name: string } => {
    const named = getMember(schema.properties, name);
    const matching = Object.entries(toMembers(schema.patternProperties))
      .filter(([pattern]) => matches(pattern, name))
      .map(([, part]) => part);
    const parts = named === undefined && matching.length === 0 ? [schema.additionalProperties] : matching;
    return { name, ...applyToChild([named, ...parts], named === undefined ? '*' : name, member, context) };
  };

  const sent = Object.entries(object).filter(([, member]) => member !== undefined);
  const missing = toList(schema.required)
    .map(String)
    .filter((name) => getMember(object, name) === undefined);
  const allows = (name: string, member: unknown): boolean => applyToMember(name, member).fit === FULLY;
  // A member that takes any value, even a symbol, was missing rather than null.
  const nulls = missing.filter((name) => allows(name, null) && !allows(name, Symbol()));

  const results = [
    ...sent.map(([name, member]) => applyToMember(name, member)),
    ...nulls.map((name) => applyToMember(name, null)),
  ];
  // Not by assignment, because a name may be "__proto__".
  const members = Object.fromEntries(results.map(({ name, value }) => [name, value]));
  return { value: members, fit: combineFits(results, nulls.length === missing.length) };
}

/** An invalid member leaves its parent a partial fit, unless the member discriminates between alternatives. */
function applyToChild(schemas: readonly unknown[], key: string, child: unknown, context: Context): Coerced {
  const inner = { ...context, path: [...context.path, key], references: [] };
  const { value, fit } = apply({ allOf: schemas }, child, inner);
  const isDiscriminator = schemas.some((schema) => isPlain(schema) && listLiterals(schema) !== undefined);
  return { value, fit: isDiscriminator ? fit : Math.max(fit, PARTLY) };
}

function combineFits(children: readonly Coerced[], hasShape: boolean): number {
  return children.reduce<number>((least, { fit }) => Math.min(least, fit), hasShape ? FULLY : PARTLY);
}

function allowsType({ type, properties, additionalProperties, items }: Schema, value: unknown): boolean {
  const implied = (properties ?? additionalProperties) ? 'object' : items && 'array';
  const types = [type ?? implied ?? []].flat();
  const actual = value === null ? 'null' : Array.isArray(value) ? 'array' : typeof value;
  if (types.length === 0 || types.includes(actual)) return true;
  return types.includes('integer') && Number.isInteger(value);
}

function listLiterals(schema: Schema): readonly unknown[] | undefined {
  if (Object.hasOwn(schema, 'const')) return [schema.const];
  return Array.isArray(schema.enum) ? schema.enum : undefined;
}

/** Whether CloudFormation sends a value of the schema in this form. */
function isSentAs(literal: unknown, sent: unknown): boolean {
  if (typeof literal !== 'object' || literal === null) {
    return literal === sent || literal === (typeof sent === 'string' ? parseScalar(sent) : (sent ?? null));
  }
  if (Array.isArray(literal) ? !Array.isArray(sent) : !isPlain(sent)) return false;
  return Object.keys({ ...literal, ...toMembers(sent) }).every((key) =>
    isSentAs(getMember(literal, key) ?? null, getMember(sent, key)),
  );
}

/**
 * The boolean or number that a string spells. `"007"` and `"9007199254740993"` spell none, because converting
 * them would change the digits.
 */
function parseScalar(sent: string): number | boolean | undefined {
  if (sent === 'true' || sent === 'false') return sent === 'true';
  if (!/^-?(?:0|[1-9]\d*)(?:\.\d+)?(?:e[+-]?\d+)?$/i.test(sent)) return undefined;
  const keepDigits = (printed: string): string => printed.replace(/e.*|\D/gi, '').replace(/^0+|0+$/g, '');
  const [number, digits] = [Number(sent), keepDigits(sent)];
  if (digits === '') return 0;
  // Java prints some doubles with more digits than JavaScript does. `toPrecision` prints at most 100.
  const printings = [String(number), number.toPrecision(Math.min(digits.length, 100))];
  return printings.map(keepDigits).includes(digits) ? number : undefined;
}

/** JSON Schema's patterns have the `u` flag, but libraries copy patterns that are invalid with it. */
function matches(pattern: string, name: string): boolean {
  try {
    return new RegExp(pattern, 'u').test(name);
  } catch {
    return new RegExp(pattern).test(name);
  }
}

function getMember(parent: unknown, key: string): unknown {
  return Object.getOwnPropertyDescriptor(toMembers(parent), key)?.value;
}

function toList(value: unknown): readonly unknown[] {
  return Array.isArray(value) ? value : [];
}
