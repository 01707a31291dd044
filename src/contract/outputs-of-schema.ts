/** Derives a table of outputs (outputs.ts) from a schema, which is how earlier versions declared outputs. */
import type { OutputKind, OutputTable, Plain } from './outputs';
import { type StandardSchema, toJsonSchema } from './standard-schema';
import { toMembers } from './values';

/** The types of outputs, by their names in JSON Schema. */
const KINDS = new Map<unknown, OutputKind>([
  ['string', 'string'],
  ['number', 'number'],
  ['integer', 'number'],
  ['boolean', 'boolean'],
  ['array', 'string[]'],
]);

type KindOf<Value> = [Value] extends [string]
  ? 'string'
  : [Value] extends [number]
    ? 'number'
    : [Value] extends [boolean]
      ? 'boolean'
      : 'string[]';

/** The table of outputs that a schema describes. */
type TableOf<Outputs> = Plain<{
  readonly [Name in keyof Outputs]-?: undefined extends Outputs[Name]
    ? `${KindOf<NonNullable<Outputs[Name]>>}?`
    : KindOf<Outputs[Name]>;
}>;

/** The table of outputs, whether they are declared as a table or as a schema. */
export type TableIn<Outputs> =
  Outputs extends StandardSchema<unknown, infer Declared>
    ? TableOf<Declared>
    : Outputs extends OutputTable
      ? Outputs
      : never;

/** @throws if the library cannot describe the schema as JSON Schema */
export function toOutputTable(schema: StandardSchema): OutputTable {
  const { properties, required } = toMembers(toJsonSchema(schema, 'output'));
  if (properties === undefined) {
    throw new Error(
      'Cannot determine the names and types of outputs from this schema. ' +
        "Declare them as a table, such as { host: 'string', port: 'number' }.",
    );
  }

  return Object.fromEntries(
    Object.entries(toMembers(properties)).map(([name, property]) => {
      // A nullable property has a list of types, or a list of schemas.
      const { type, anyOf = [] } = toMembers(property);
      const types = [type, ...[anyOf].flat().map((alternative) => toMembers(alternative).type)].flat();
      const kind = types.map((typeName) => KINDS.get(typeName)).find((found) => found !== undefined) ?? 'string';
      return [name, [required].flat().includes(name) ? kind : (`${kind}?` as const)];
    }),
  );
}
