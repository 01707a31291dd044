/** Names of types from earlier versions. */
import type { AnyContract, ContractOutputs } from '../contract';
import type { OutputKind, OutputTable } from '../outputs';
import type { StandardSchema } from '../standard-schema';

/** @deprecated use `ContractOutputs` */
export type ContractAttributes<C extends AnyContract> = ContractOutputs<C>;

/** @deprecated use `StandardSchema` */
export type ContractSchema<Input = unknown, Output = Input> = StandardSchema<Input, Output>;

/** @deprecated omit `outputs` */
export interface NoOutputs {
  readonly [name: string]: never;
}

/** @deprecated declare an output by its type, as in `OutputTable` */
export interface OutputDeclaration {
  readonly kind: OutputKind;
  readonly required: boolean;
  readonly secret: boolean;
}

/** @deprecated use `OutputTable` */
export type OutputMap = OutputTable;
