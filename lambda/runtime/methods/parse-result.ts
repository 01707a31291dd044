/** Validates what a method returned: `{ physicalResourceId, outputs, noEcho, pending }`, or nothing. */
import { suggestFields, METHOD_RESULT_FIELDS } from '../../shared/member-names';
import { failWith } from '../../shared/reason';
import { isRecord, isNonEmptyString, toRecord, describeType } from '../../shared/values';

export interface Result {
  readonly outputs?: unknown;
  readonly noEcho: boolean;
  /** The state of unfinished work. Undefined if the work has finished. */
  readonly pending?: unknown;
}

/** @throws an error that names the invalid field */
export function parseResult(returned: unknown): Result {
  if (returned === undefined || returned === null) return { noEcho: false };
  const expected = 'The method must return { physicalResourceId, outputs, noEcho }';
  if (!isRecord(returned)) failWith(`${expected}, but got ${describeType(returned)}.`);

  const { physicalResourceId, outputs, noEcho = false, pending, ...others } = returned;
  const unknown = Object.keys(others);
  if (unknown.length > 0) {
    failWith(`${expected}, but got ${unknown.join(', ')}. ${suggestFields(unknown, METHOD_RESULT_FIELDS)}`);
  }

  if ('physicalResourceId' in returned && !isNonEmptyString(physicalResourceId)) {
    failWith(`physicalResourceId must be a non-empty string, but got ${describeType(physicalResourceId)}.`);
  }
  if (typeof noEcho !== 'boolean') failWith(`noEcho must be a boolean, but got ${describeType(noEcho)}.`);
  // `pending: undefined` is probably a status that could not be read. If the runtime treated it as finished,
  // CloudFormation would delete the old thing too early.
  if ('pending' in returned && !isPending(returned)) {
    failWith(`pending must be a state for poll, but got ${describeType(pending)}. Omit it when the work has finished.`);
  }

  return { outputs, noEcho, pending };
}

/** Whether a method has returned the state of unfinished work. */
export function isPending(returned: unknown): returned is { readonly pending: unknown } {
  const { pending } = toRecord(returned);
  return pending !== undefined && pending !== null;
}

/** Whether a result, which may be invalid, tries to report that the work is pending or has failed. */
export function mayBeUnfinished(returned: unknown): boolean {
  const fields = toRecord(returned);
  return 'pending' in fields || 'Pending' in fields || fields.IsComplete === false || fields.Status === 'FAILED';
}

/**
 * Finds the ID in a method's result, even if the result is invalid, because a thing exists under that ID.
 *
 * It therefore also accepts a number, and `PhysicalResourceId`, which is the field's name in aws-cdk-lib.
 */
export function findId(returned: unknown): string | undefined {
  const { physicalResourceId, PhysicalResourceId } = toRecord(returned);
  const id = physicalResourceId ?? PhysicalResourceId;
  return isNonEmptyString(id) || typeof id === 'number' ? String(id) : undefined;
}
