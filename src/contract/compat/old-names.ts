/** Names of types from earlier versions. */
import { AnyContract, ContractOutputs } from '../contract';
import { Issue } from '../issues';
import { OutputKind, OutputTable } from '../outputs';
import { StandardSchema } from '../standard-schema';

/** @deprecated use `ContractOutputs` */
export type ContractAttributes<C extends AnyContract> = ContractOutputs<C>;

/** @deprecated use `StandardSchema` */
export type ContractSchema<Input = unknown, Output = Input> = StandardSchema<Input, Output>;

/** @deprecated leave `outputs` out */
export interface NoOutputs {
  readonly [name: string]: never;
}

/** @deprecated an output is declared by its type: `OutputTable` */
export interface OutputDeclaration {
  readonly kind: OutputKind;
  readonly required: boolean;
  readonly secret: boolean;
}

/** @deprecated use `OutputTable` */
export type OutputMap = OutputTable;

/** @deprecated only deprecated methods return it */
export type Validated<Value> =
  { readonly valid: true; readonly value: Value } | { readonly valid: false; readonly issues: readonly Issue[] };
