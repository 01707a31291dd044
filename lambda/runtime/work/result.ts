/** Checks what a method returned: `{ physicalResourceId, outputs, noEcho, pending }`, or nothing. */
import { fixForMembers, OF_METHODS } from '../../shared/member-names';
import { failWith } from '../../shared/reason';
import { isRecord, isNonEmptyString, toRecord, typeName } from '../../shared/values';

export interface Result {
  readonly outputs?: unknown;
  readonly noEcho: boolean;
  /** What the method has begun and not done; undefined if all is done. */
  readonly pending?: unknown;
}

/** @throws an error that names what is wrong */
export function resultOf(returned: unknown): Result {
  if (returned === undefined || returned === null) return { noEcho: false };
  const expected = 'expected { physicalResourceId, outputs, noEcho }';
  if (!isRecord(returned)) failWith(`${expected}, got ${typeName(returned)}`);
  const { physicalResourceId, outputs, noEcho = false, pending, ...others } = returned;
  const unknown = Object.keys(others);
  if (unknown.length > 0) {
    failWith(`${expected}, got ${unknown.join(', ')}; ${fixForMembers(unknown, OF_METHODS)}`);
  }
  if ('physicalResourceId' in returned && !isNonEmptyString(physicalResourceId)) {
    failWith(`physicalResourceId: expected a text, got ${typeName(physicalResourceId)}`);
  }
  if (typeof noEcho !== 'boolean') failWith(`noEcho: expected a boolean, got ${typeName(noEcho)}`);
  // `pending: undefined` is probably a status that could not be read. If the runtime took it for "done",
  // CloudFormation would delete the old thing too early.
  if ('pending' in returned && !isPending(returned)) {
    const fix = 'leave it out when all is done';
    failWith(`pending: expected what \`poll\` is to get, got ${typeName(pending)}; ${fix}`);
  }
  return { outputs, noEcho, pending };
}

/** Whether a method has begun something that is not done yet. */
export function isPending(returned: unknown): returned is { readonly pending: unknown } {
  const { pending } = toRecord(returned);
  return pending !== undefined && pending !== null;
}

/**
 * The id that a method returned, even if the rest of the result is wrong, because something exists under that
 * id.
 *
 * So a number counts, too, and so does `PhysicalResourceId`, the name of this member in aws-cdk-lib.
 */
export function idIn(returned: unknown): string | undefined {
  const { physicalResourceId, PhysicalResourceId } = toRecord(returned);
  const id = physicalResourceId ?? PhysicalResourceId;
  return isNonEmptyString(id) || typeof id === 'number' ? String(id) : undefined;
}
