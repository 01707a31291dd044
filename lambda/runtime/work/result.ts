/** Checks what a method returned: `{ physicalResourceId, outputs, noEcho, pending }`, or nothing. */
import { fixForMembers, OF_METHODS } from '../../shared/member-names';
import { refuse } from '../../shared/reason';
import { isRecord, isText, membersOf, typeName } from '../../shared/values';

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
  if (!isRecord(returned)) refuse(`${expected}, got ${typeName(returned)}`);
  const { physicalResourceId, outputs, noEcho = false, pending, ...others } = returned;
  const unknown = Object.keys(others);
  if (unknown.length > 0) {
    refuse(`${expected}, got ${unknown.join(', ')}; ${fixForMembers(unknown, OF_METHODS)}`);
  }
  if ('physicalResourceId' in returned && !isText(physicalResourceId)) {
    refuse(`physicalResourceId: expected a text, got ${typeName(physicalResourceId)}`);
  }
  if (typeof noEcho !== 'boolean') refuse(`noEcho: expected a boolean, got ${typeName(noEcho)}`);
  // `pending: undefined` is probably a status that could not be read. If the runtime took it for "done",
  // CloudFormation would delete the old thing too early.
  if ('pending' in returned && !isPending(returned)) {
    const fix = 'leave it out when all is done';
    refuse(`pending: expected what \`poll\` is to get, got ${typeName(pending)}; ${fix}`);
  }
  return { outputs, noEcho, pending };
}

/** Whether a method has begun something that is not done yet. */
export function isPending(returned: unknown): returned is { readonly pending: unknown } {
  const { pending } = membersOf(returned);
  return pending !== undefined && pending !== null;
}

/**
 * The id that a method returned, even if the rest of the result is wrong, because something exists under that
 * id.
 *
 * So a number counts, too, and so does `PhysicalResourceId`, the name of this member in aws-cdk-lib.
 */
export function idIn(returned: unknown): string | undefined {
  const { physicalResourceId, PhysicalResourceId } = membersOf(returned);
  const id = physicalResourceId ?? PhysicalResourceId;
  return isText(id) || typeof id === 'number' ? String(id) : undefined;
}
