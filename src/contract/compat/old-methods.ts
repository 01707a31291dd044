/** The members that a contract had in version 6b3743b. They delegate to the current implementation. */
import type { Validated } from './old-names';
import { restoreProperties } from '../../wire/property-types';
import type { AnyContract } from '../contract';
import { toRedactedIssue } from '../issues';
import { findOutputIssues } from '../outputs';
import { toJsonSchema } from '../standard-schema';
import { convertScalars } from '../validate';
import { toMembers } from '../values';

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

/** Adds the members. They are not enumerable, so that a contract still compares and prints as plain data. */
export function addOldMembers(contract: AnyContract): AnyContract {
  const standard = contract.properties['~standard'];
  const methods: Omit<OldMembers<unknown>, 'propertiesSchema'> = {
    coerceProperties(sent) {
      const properties = restoreProperties(sent);
      const result = standard.validate(properties);
      if (!('then' in result)) return convertScalars(properties, result.issues ?? []);
      // An unhandled rejection would end the process.
      result.catch(() => undefined);
      return properties;
    },
    async validateProperties(coerced) {
      const result = await standard.validate(coerced);
      if (result.issues === undefined) return { valid: true, value: result.value };
      return { valid: false, issues: result.issues.map((issue) => toRedactedIssue(issue, coerced)) };
    },
    async validateOutputs(returned) {
      const value = toMembers(returned);
      const issues = findOutputIssues(contract.outputs, value);
      return issues.length === 0 ? { valid: true, value } : { valid: false, issues };
    },
  };
  for (const [name, value] of Object.entries(methods)) Object.defineProperty(contract, name, { value });
  return Object.defineProperty(contract, 'propertiesSchema', {
    get: () => toJsonSchema(contract.properties, 'input'),
  });
}
