/**
 * Recovers the defaults and conversions of properties that the schema rejects. Otherwise, after a contract gains a
 * required property, the Delete of an older resource would lack `keepData: true`, or get `"false"` for `false`.
 *
 * Standard Schema returns no value with its issues, and few libraries describe their defaults in JSON Schema. So this
 * file looks into the schemas of zod, Valibot and ArkType. What it does not recognize stays as it is.
 */
import { isStandardSchema } from './standard-schema';
import { isPlain, toMembers } from './values';

type Members = Readonly<Record<string, unknown>>;

/**
 * Adds the defaults of absent members, and converts valid strings, numbers and booleans, at any depth. It keeps the
 * members that the schema does not declare, and never throws.
 */
export async function recoverValues(schema: unknown, given: unknown): Promise<unknown> {
  if (!isStandardSchema(schema)) return given;
  // `z.coerce.string()` would turn a missing value into "undefined".
  if (given === undefined && readZodDefinition(schema).coerce) return given;

  try {
    const result = await schema['~standard'].validate(given);
    if (result.issues === undefined && hasAllMembers(result.value, given)) return result.value;
  } catch {
    // The schemas of the other members may still work.
  }

  // An inner schema could convert an invalid string halfway, into a value that the handler does not expect.
  if (given !== undefined && typeof given !== 'object') return given;
  return recoverParts(schema, given).catch(() => given);
}

async function recoverParts(schema: unknown, given: unknown): Promise<unknown> {
  const inner = findInnerSchema(schema);
  if (inner !== undefined) return recoverValues(inner, given);

  if (Array.isArray(given)) {
    const { element, item } = toMembers(schema);
    const elementSchema = element ?? item ?? readZodDefinition(schema).element;
    return Promise.all(given.map(async (value) => recoverValues(elementSchema, value)));
  }
  if (!isPlain(given)) return given;
  if (readDiscriminatedUnion(schema) === undefined) return recoverMembers(schema, given);

  const selected = await selectAlternatives(schema, given, []);
  return selected.length === 1 ? recoverValues(selected[0], given) : given;
}

async function recoverMembers(schema: unknown, given: Members): Promise<unknown> {
  const members = { ...given };
  for (const member of listMembers(schema)) {
    const { key } = member;
    const isGiven = Object.hasOwn(given, key);
    const value = isGiven ? await recoverValues(member.value, given[key]) : await findDefault(member);
    if (isGiven || value !== undefined) members[key] = value;
  }
  return members;
}

/**
 * Lists the alternatives that accept the given discriminators. No other member counts: after a schema was tightened,
 * another alternative may accept the thing's values, and have a default such as `dropData: true`.
 *
 * @param discriminators those of the enclosing unions
 */
async function selectAlternatives(schema: unknown, given: Members, discriminators: string[]): Promise<unknown[]> {
  const union = readDiscriminatedUnion(schema);
  if (union !== undefined) {
    const keys = [...discriminators, union.key];
    const selected = await Promise.all(union.options.map(async (option) => selectAlternatives(option, given, keys)));
    return selected.flat();
  }

  const inner = findInnerSchema(schema);
  if (inner !== undefined) return selectAlternatives(inner, given, discriminators);

  for (const key of discriminators) {
    const member = listMembers(schema).find((candidate) => candidate.key === key)?.value;
    if (!isStandardSchema(member)) return [];
    const { issues } = await member['~standard'].validate(given[key]);
    if (issues !== undefined) return [];
  }
  return [schema];
}

async function findDefault({ value: schema, default: fallback }: Member): Promise<unknown> {
  if (fallback === undefined || !isStandardSchema(schema)) return recoverValues(schema, undefined);

  // This default is an input, which the member's schema may still convert, as from "false" to false.
  const result = await schema['~standard'].validate(typeof fallback === 'function' ? await fallback() : fallback);
  return result.issues === undefined ? result.value : undefined;
}

/** An optional, refined or transformed schema wraps another: in Valibot, in zod (three ways), and in ArkType. */
function findInnerSchema(schema: unknown): unknown {
  const { wrapped, inner: ark } = toMembers(schema);
  const zod = readZodDefinition(schema);
  // The inner schema of zod 3's `preprocess` describes another value than the given one.
  if (toMembers(zod.effect).type === 'preprocess') return undefined;
  return wrapped ?? zod.innerType ?? zod.schema ?? zod.in ?? findArkInput(ark);
}

/** ArkType 2 keeps the input of `narrow` and `pipe` apart. In ArkType 3, it is the first of their steps. */
function findArkInput(definition: unknown): unknown {
  const { in: input, morphs } = toMembers(definition);
  return input ?? (Array.isArray(morphs) ? morphs[0] : undefined);
}

interface DiscriminatedUnion {
  readonly key: string;
  readonly options: readonly unknown[];
}

/** Recognizes `z.discriminatedUnion` and Valibot's `variant`. */
function readDiscriminatedUnion(schema: unknown): DiscriminatedUnion | undefined {
  const zod = readZodDefinition(schema);
  const { key = zod.discriminator, options = zod.options } = toMembers(schema);
  return typeof key === 'string' && Array.isArray(options) ? { key, options } : undefined;
}

function readZodDefinition(schema: unknown): Members {
  const { def, _def } = toMembers(schema);
  return toMembers(def ?? _def);
}

/** A member as ArkType lists it. Most schemas of the other libraries supply their own default for `undefined`. */
interface Member {
  readonly key: string;
  readonly value: unknown;
  readonly default?: unknown;
}

/** @throws for a union of ArkType */
function listMembers(schema: unknown): readonly Member[] {
  const { shape, entries, props } = toMembers(schema);
  if (Array.isArray(props)) return props;

  return Object.entries(toMembers(shape ?? entries)).map(([key, value]) => {
    // Valibot's `exactOptional` rejects `undefined`.
    const { type, default: fallback } = toMembers(value);
    return type === 'exact_optional' ? { key, value, default: fallback } : { key, value };
  });
}

/** Whether the schema's output has every given member and element, at any depth. */
function hasAllMembers(output: unknown, given: unknown): boolean {
  if (typeof given !== 'object' || given === null) return true;

  const isSameKind = Array.isArray(given) ? Array.isArray(output) : isPlain(output);
  const members = toMembers(output);
  const isKept = ([key, value]: [string, unknown]): boolean =>
    Object.hasOwn(members, key) && hasAllMembers(members[key], value);
  return isSameKind && Object.entries(given).every(isKept);
}
