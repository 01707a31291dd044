/** A contract: plain data that the construct and the runtime read. */
import { OldMembers } from './compat/old-methods';
import { Omittable } from './compat/omittable';
import { OutputsOf, OutputTable } from './outputs';
import { isStandardSchema, StandardSchema } from './standard-schema';

/**
 * A custom resource, declared once with `defineResource`.
 *
 * @typeParam Input      what the stack gives as properties
 * @typeParam Properties the valid properties that the handler gets, with defaults
 * @typeParam Outputs    names and types of the outputs
 * @typeParam ReplaceOn  names of the properties whose change replaces the thing
 */
export interface Contract<Input, Properties, Outputs extends OutputTable, ReplaceOn extends string = string>
  extends Omittable<OldMembers<Properties>> {
  /** The resource's type in the template. */
  readonly resourceType: string;
  /** Validates the properties. */
  readonly properties: StandardSchema<Input, Properties>;
  /** Names and types of the outputs; empty when the resource has none. */
  readonly outputs: Outputs;
  /** Names of the properties whose change replaces the thing; empty when every Update is in place. */
  readonly replaceOn: readonly ReplaceOn[];
  /** Outputs that must not be shown. */
  readonly secretOutputs: readonly string[];
}

/** Any contract. */
export type AnyContract = Contract<unknown, unknown, OutputTable>;

/** Whether `defineResource` made a value. */
export function isContract(value: unknown): value is AnyContract {
  const { resourceType, properties } = Object(value);
  return typeof resourceType === 'string' && isStandardSchema(properties);
}

/** What the stack gives as properties of a contract. */
export type ContractInput<C> = C extends Contract<infer Input, unknown, OutputTable> ? Input : never;
/** What the handler gets as properties of a contract. */
export type ContractProperties<C> = C extends Contract<unknown, infer Properties, OutputTable> ? Properties : never;
/** What the handler of a contract returns as outputs. */
export type ContractOutputs<C> = C extends Contract<unknown, unknown, infer Outputs> ? OutputsOf<Outputs> : never;
