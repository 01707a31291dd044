/** The types of the members that a contract had in version 6b3743b. old-methods.ts implements them. */
import type { Issue } from '../issues';

/** @deprecated only deprecated methods return it */
export type Validated<Value> =
  { readonly valid: true; readonly value: Value } | { readonly valid: false; readonly issues: readonly Issue[] };

type Values = Readonly<Record<string, unknown>>;

/** Members of every contract that `defineResource` returns. */
export interface OldMembers<Properties> {
  /** @deprecated get the JSON Schema of `contract.properties` from your schema library */
  readonly propertiesSchema: Values;
  /**
   * Converts each string that the schema rejects to the number or boolean that it spells. An asynchronous
   * schema cannot be asked in time, so only `PropertyTypes` converts strings then.
   *
   * @deprecated handlers receive `properties` with their types
   */
  coerceProperties(sent: unknown): Values;
  /** @deprecated validate with the contract's schema, `contract.properties` */
  validateProperties(coerced: unknown): Promise<Validated<Properties>>;
  /** @deprecated the runtime checks the outputs that a handler returns */
  validateOutputs(returned: unknown): Promise<Validated<Values>>;
}
