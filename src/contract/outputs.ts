/** The outputs of a contract: a table of names and types for the compiler, the construct and the runtime. */
import { Issue } from './issues';
import { typeName } from './values';

/** What the handler returns for each type of output. */
export interface OutputValues {
  string: string;
  number: number;
  boolean: boolean;
  'string[]': readonly string[];
}

/** The types that an output can have, because `Fn::GetAtt` can return them. */
export type OutputKind = keyof OutputValues;

/** Outputs by name. An output may be missing if its type ends in `?`. */
export interface OutputTable {
  readonly [name: string]: OutputKind | `${OutputKind}?`;
}

/** Names of the outputs that are always there. */
export type RequiredOutput<Table> = {
  [Name in keyof Table]: Table[Name] extends OutputKind ? Name : never;
}[keyof Table];

type ValueOf<Type> = Type extends OutputKind
  ? OutputValues[Type]
  : Type extends `${infer Kind extends OutputKind}?`
    ? OutputValues[Kind]
    : never;

/** What the handler returns as outputs. */
export type OutputsOf<Table> = [keyof Table] extends [never]
  ? { readonly [name: string]: never }
  : Plain<
      { readonly [Name in RequiredOutput<Table>]: ValueOf<Table[Name]> } & {
        readonly [Name in Exclude<keyof Table, RequiredOutput<Table>>]?: ValueOf<Table[Name]> | null;
      }
    >;

/** An object type as its members, without the names of the types that made it. */
export type Plain<T> = T extends unknown ? { [Key in keyof T]: T[Key] } : never;

/** One output of a table. */
export interface OutputDeclaration {
  readonly name: string;
  readonly kind: OutputKind;
  readonly optional: boolean;
}

const KINDS: readonly OutputKind[] = ['string', 'number', 'boolean', 'string[]'];

/** @throws for a type that an output cannot have */
export function declarationsOf(table: OutputTable): readonly OutputDeclaration[] {
  return Object.entries(table).map(([name, type]) => {
    const kind = KINDS.find((known) => type === known || type === `${known}?`);
    if (kind === undefined) {
      throw new Error(
        `output "${name}": expected ${KINDS.join(', ')}, or one of these with "?", got ` + `${JSON.stringify(type)}`,
      );
    }
    return { name, kind, optional: type !== kind };
  });
}

/**
 * What is wrong with the outputs that a handler returned. Never shows their values, because they may be
 * secret.
 */
export function outputFaults(table: OutputTable, returned: Readonly<Record<string, unknown>>): readonly string[] {
  return findOutputIssues(table, returned).map(({ path, message }) => `${path}: ${message}`);
}

/** The same, as issues. */
export function findOutputIssues(table: OutputTable, returned: Readonly<Record<string, unknown>>): readonly Issue[] {
  const wrong = declarationsOf(table).filter(({ name, kind, optional }) => !fits(returned[name], kind, optional));
  const undeclared = Object.keys(returned).filter(
    (name) => !Object.hasOwn(table, name) && returned[name] !== undefined,
  );
  return [
    ...wrong.map(({ name, kind }) => ({
      path: name,
      message: `expected ${kind}, got ${given(returned[name])}`,
    })),
    ...undeclared.map((path) => ({
      path,
      message: 'not an output of the contract; declare it or leave it out',
    })),
  ];
}

function fits(value: unknown, kind: OutputKind, optional: boolean): boolean {
  if (value === undefined || value === null) return optional;
  if (kind === 'string[]') {
    return Array.isArray(value) && value.every((element) => typeof element === 'string');
  }
  return typeof value === kind;
}

function given(value: unknown): string {
  if (value === undefined || value === null) return 'nothing';
  if (!Array.isArray(value)) return typeName(value);
  return `a list of ${[...new Set(value.map(typeName))].join(' and ')}`;
}
