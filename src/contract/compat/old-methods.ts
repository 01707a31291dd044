/** The members that a contract had in version 6b3743b. They delegate to the current implementation. */
import type { OldMembers } from './old-members';
import { restoreProperties } from '../../wire/property-types';
import type { AnyContract } from '../contract';
import { toRedactedIssue } from '../issues';
import { findOutputIssues } from '../outputs';
import { toJsonSchema } from '../standard-schema';
import { convertScalars } from '../validate';
import { toMembers } from '../values';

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
