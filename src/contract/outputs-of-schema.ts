/** Derives a table of outputs (outputs.ts) from a schema, which is how earlier versions declared outputs. */
import type { OutputKind, OutputTable, Plain } from './outputs';
import type { StandardSchema } from './standard-schema';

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
  const { jsonSchema } = Object(schema['~standard']);
  const { properties, required = [] } = Object(jsonSchema?.output({ target: 'draft-2020-12' }));
  if (properties === undefined) {
    throw new Error(
      'Cannot determine the names and types of outputs from this schema. ' +
        "Declare them as a table, such as { host: 'string', port: 'number' }.",
    );
  }
  return Object.fromEntries(
    Object.entries(properties).map(([name, property]) => {
      // A nullable property has a list of types, or a list of schemas.
      const { type, anyOf = [] } = Object(property);
      const types: unknown[] = [type, ...anyOf.map((one: unknown) => Object(one).type)].flat();
      const kind = types.map((one) => KINDS.get(one)).find((found) => found !== undefined) ?? 'string';
      return [name, required.includes(name) ? kind : (`${kind}?` as const)];
    }),
  );
}
