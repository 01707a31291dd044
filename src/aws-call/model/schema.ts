/**
 * Reads the schemas that the AWS SDK's commands carry for their input and output.
 *
 * This folder is shared: the construct checks calls with the app's SDK, and the function with Lambda's.
 *
 * @see https://github.com/smithy-lang/smithy-typescript/tree/main/packages/types/src/schema
 */
import { toMembers } from '../../contract/values';

/** The type of a value. `any` is a document, or whatever an SDK without schemas takes. */
export type Shape =
  | { readonly type: 'any' | 'string' | 'number' | 'boolean' | 'timestamp' | 'blob' }
  | { readonly type: 'list' | 'map'; readonly element: unknown }
  | { readonly type: 'structure'; readonly members: ReadonlyMap<string, unknown> };

/** A named schema is `[kind, namespace, name, traits, …]`. */
const [SIMPLE, LIST, MAP, STRUCTURE, UNION, OPERATION] = [0, 1, 2, 3, 4, 9];

/** An unnamed schema is a number: one of these, plus a bit for a list or a map of it. */
const SCALARS: Readonly<Record<number, 'string' | 'number' | 'boolean' | 'timestamp' | 'blob'>> = {
  0: 'string',
  1: 'number',
  2: 'boolean',
  4: 'timestamp',
  5: 'timestamp',
  6: 'timestamp',
  7: 'timestamp',
  21: 'blob',
  42: 'blob',
};
const [LIST_BIT, MAP_BIT] = [64, 128];

/** Returns the schemas of a command's input and output. */
export function readOperation(command: CallableFunction): { input?: unknown; output?: unknown } {
  const { schema } = Reflect.construct(command, [{}]);
  return Array.isArray(schema) && schema[0] === OPERATION ? { input: schema[4], output: schema[5] } : {};
}

export function readShape(schema: unknown): Shape {
  if (typeof schema === 'function') return readShape(schema());
  if (schema === 'unit') return { type: 'structure', members: new Map() };
  if (typeof schema === 'number') {
    if (schema >= MAP_BIT) return { type: 'map', element: schema - MAP_BIT };
    if (schema >= LIST_BIT) return { type: 'list', element: schema - LIST_BIT };
    return { type: SCALARS[schema] ?? 'any' };
  }
  if (!Array.isArray(schema)) return { type: 'any' };
  // A member with traits is `[schema, traits]`.
  if (typeof schema[1] !== 'string') return readShape(schema[0]);

  const [kind, , , traits, first, second] = schema;
  // The SDK serializes an object that it gets for a JSON string.
  if (kind === SIMPLE) return /json$/.test(String(toMembers(traits).mediaType)) ? { type: 'any' } : readShape(first);
  if (kind === LIST) return { type: 'list', element: first };
  if (kind === MAP) return { type: 'map', element: second };
  if (kind !== STRUCTURE && kind !== UNION) return { type: 'any' };
  const names: readonly string[] = first;
  return { type: 'structure', members: new Map(names.map((name, index) => [name, second[index]])) };
}

/** Returns the shape at a path. It is `any` where the schema shows nothing, such as inside a JSON string. */
export function findShape(schema: unknown, [name, ...rest]: readonly string[]): Shape {
  const shape = readShape(schema);
  if (name === undefined) return shape;
  if (shape.type === 'structure') return findShape(shape.members.get(name), rest);
  return findShape('element' in shape ? shape.element : undefined, rest);
}
