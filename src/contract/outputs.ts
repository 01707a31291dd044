/** The outputs of a contract: a table of names and types for the compiler, the construct and the runtime. */
import type { Issue } from './issues';
import { describeType } from './values';

/** What the handler returns for each type of output. */
export interface OutputValues {
  string: string;
  number: number;
  boolean: boolean;
  'string[]': readonly string[];
}

/** The types that an output can have, because `Fn::GetAtt` can return them. */
export type OutputKind = keyof OutputValues;

/** The types of outputs, by name. An output is optional if its type ends in `?`. */
export interface OutputTable {
  readonly [name: string]: OutputKind | `${OutputKind}?`;
}

/** The names of the required outputs. */
export type RequiredOutput<Table> = {
  [Name in keyof Table]: Table[Name] extends OutputKind ? Name : never;
}[keyof Table];

type ValueOf<Type> = Type extends OutputKind
  ? OutputValues[Type]
  : Type extends `${infer Kind extends OutputKind}?`
    ? OutputValues[Kind]
    : never;

/** The outputs that the handler returns. */
export type OutputsOf<Table> = [keyof Table] extends [never]
  ? { readonly [name: string]: never }
  : Plain<
      { readonly [Name in RequiredOutput<Table>]: ValueOf<Table[Name]> } & {
        readonly [Name in Exclude<keyof Table, RequiredOutput<Table>>]?: ValueOf<Table[Name]> | null;
      }
    >;

/** Flattens an object type, so that editors show its members instead of the types that it was built from. */
export type Plain<T> = T extends unknown ? { [Key in keyof T]: T[Key] } : never;

/** One output of a table. */
interface OutputDeclaration {
  readonly name: string;
  readonly kind: OutputKind;
  readonly optional: boolean;
}

const KINDS: readonly OutputKind[] = ['string', 'number', 'boolean', 'string[]'];

/** @throws if an output has an unsupported type */
export function listOutputs(table: OutputTable): readonly OutputDeclaration[] {
  return Object.entries(table).map(([name, type]) => {
    const kind = KINDS.find((known) => type === known || type === `${known}?`);
    if (kind === undefined) {
      throw new Error(
        `The output "${name}" has the unsupported type ${JSON.stringify(type)}. ` +
          `Use one of ${KINDS.join(', ')}, followed by "?" if the output is optional.`,
      );
    }
    return { name, kind, optional: type !== kind };
  });
}

/**
 * Describes the issues of the outputs that a handler returned. Values are never included, because they may be secret.
 */
export function describeOutputIssues(
  table: OutputTable,
  returned: Readonly<Record<string, unknown>>,
): readonly string[] {
  return findOutputIssues(table, returned).map(({ path, message }) => `${path}: ${message}`);
}

/** Compares the outputs that a handler returned with those that its contract declares. */
function findOutputIssues(table: OutputTable, returned: Readonly<Record<string, unknown>>): readonly Issue[] {
  const invalid = listOutputs(table).filter(({ name, kind, optional }) => !hasKind(returned[name], kind, optional));
  const undeclared = listUndeclaredOutputs(table, returned);

  return [
    ...invalid.map(({ name, kind }) => ({
      path: name,
      message: `expected ${kind}, got ${describeValue(returned[name])}`,
    })),
    ...undeclared.map((path) => ({
      path,
      message: 'the contract does not declare this output, so declare or omit it',
    })),
  ];
}

export function listUndeclaredOutputs(
  table: OutputTable,
  returned: Readonly<Record<string, unknown>>,
): readonly string[] {
  return Object.keys(returned).filter((name) => !Object.hasOwn(table, name) && returned[name] !== undefined);
}

function hasKind(value: unknown, kind: OutputKind, optional: boolean): boolean {
  if (value === undefined || value === null) return optional;
  if (kind === 'string[]') {
    return Array.isArray(value) && value.every((element) => typeof element === 'string');
  }
  return typeof value === kind;
}

function describeValue(value: unknown): string {
  if (value === undefined || value === null) return 'nothing';
  if (!Array.isArray(value)) return describeType(value);
  return `a list of ${[...new Set(value.map(describeType))].join(' and ')}`;
}
