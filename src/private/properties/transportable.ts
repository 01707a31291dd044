/** Finds values that CloudFormation cannot transport, and tells what to write instead. */
import { Duration, Size, Token } from 'aws-cdk-lib';
import { Construct, IConstruct } from 'constructs';
import { isIntrinsic, isSecret, SECRET_MESSAGE } from './secrets';
import { isPlain, typeName } from '../../contract/values';

/** Where a value is. */
export interface Place {
  /** The construct that the value is for, or the one around it. */
  readonly scope: IConstruct;
  /** For errors, such as `properties.rules[0]`. */
  readonly path: string;
  /**
   * Whether a token produced the value. Such a value may be undefined, because aws-cdk-lib leaves that out.
   * It must not be null, because aws-cdk-lib would lose that.
   */
  readonly isProduced?: boolean;
  /** The lists and objects around the value, to find cycles. */
  readonly around?: readonly object[];
}

/**
 * What is wrong with a value and with everything in it. Tokens pass, because produced.ts checks them during
 * synthesis.
 */
export function faultsOf(value: unknown, place: Place): string[] {
  const { scope, path, isProduced = false, around = [] } = place;
  // First, because a stack looks like a token: both have a method `resolve`.
  if (Construct.isConstruct(value)) return [refused(path, value)];
  if (isSecret(scope, value)) return [`${path} ${SECRET_MESSAGE}`];
  if (Token.isUnresolved(value)) return [];
  if (value === undefined && isProduced) return [];
  if (value === null && !isProduced) return [];
  if (!Array.isArray(value) && !isPlain(value)) return isScalar(value) ? [] : [refused(path, value)];
  if (around.includes(value)) {
    return [`${path} ${refusal('an object that contains itself', 'pass a copy without the cycle')}`];
  }

  const inside = { ...place, around: [...around, value] };
  if (Array.isArray(value)) {
    return Array.from(value).flatMap((element, index) => faultsOf(element, { ...inside, path: `${path}[${index}]` }));
  }
  // The template would not have the key that the handler expects.
  if (Object.keys(value).some((key) => Token.isUnresolved(key))) {
    return [`${path} must have literal keys, got a token as key; put the value in a member instead`];
  }
  const members = Object.entries(value).filter(([, member]) => member !== undefined);
  return members.flatMap(([key, member]) => faultsOf(member, { ...inside, path: `${path}.${key}` }));
}

/** Whether a value, or one in it, passes a test. */
export function holds(value: unknown, test: (value: unknown) => boolean): boolean {
  return (
    test(value) ||
    (typeof value === 'object' && value !== null && Object.values(value).some((member) => holds(member, test)))
  );
}

/** Whether a value, or one in it, is known at deployment only: a token, or an intrinsic function. */
export function isLate(value: unknown): boolean {
  return holds(value, (part) => Token.isUnresolved(part) || isIntrinsic(part));
}

function isScalar(value: unknown): boolean {
  if (typeof value !== 'number') return typeof value === 'string' || typeof value === 'boolean';
  return Number.isInteger(value) ? Number.isSafeInteger(value) : Number.isFinite(value);
}

function refused(path: string, value: unknown): string {
  return `${path} ${refusal(nameOf(value), fixFor(value))}`;
}

function refusal(got: string, fix: string): string {
  return `must be a string, number, boolean, list, plain object or token, got ${got}; ${fix}`;
}

function nameOf(value: unknown): string {
  if (typeof value === 'number' && Number.isInteger(value)) return `${value}, which has lost digits`;
  const type = typeName(value);
  const hasNoArticle = value === undefined || value === null || typeof value === 'number' || type.startsWith('a ');
  return hasNoArticle ? type : `a ${type}`;
}

/** What the author should write instead. */
function fixFor(value: unknown): string {
  if (value === undefined) return 'leave the element out of the list';
  if (value === null) return 'leave it out';
  if (typeof value === 'bigint' || Number.isInteger(value)) return 'pass it as a string';
  if (typeof value === 'number') return 'pass a finite number, or a string';
  if (typeof value !== 'object') return 'pass a string, number, boolean, list or plain object';
  if (value instanceof Duration) return 'pass .toSeconds()';
  if (value instanceof Size) return 'pass .toMebibytes()';
  if (value instanceof Date) return 'pass .toISOString(), and in a contract expect that string';
  if (value instanceof Map) return 'pass Object.fromEntries(map)';
  if (value instanceof Set) return 'pass [...set]';
  if (ArrayBuffer.isView(value)) return 'pass it as base64 text';
  if (Construct.isConstruct(value)) return 'pass an attribute of the construct, such as its name or ARN';
  return 'pass a plain object with the values that the handler needs';
}
