/** Finds values that CloudFormation cannot transport, and suggests what to pass instead. */
import { Duration, Size, Token } from 'aws-cdk-lib';
import { Construct, IConstruct } from 'constructs';
import { isPlain, describeType, MAX_DEPTH } from '../../contract/values';
import { isGoApp, isPythonApp, spellCall } from '../../private/checks';
import { isIntrinsic, isSecret, SECRET_MESSAGE } from '../../private/secrets';

/** The location of a value. */
export interface ValueLocation {
  /** The construct that the value is for, or its parent. */
  readonly scope: IConstruct;
  /** The path to show in errors, such as `properties.rules[0]`. */
  readonly path: string;
  /**
   * Whether a token produced the value. Such a value can be undefined, which aws-cdk-lib omits. It cannot be null,
   * which aws-cdk-lib would silently drop.
   */
  readonly isProduced?: boolean;
  /** The lists and objects that contain the value, for detecting cycles. */
  readonly ancestors?: readonly object[];
}

/**
 * Returns an error for each unsupported part of a value. Tokens are accepted here, because produced.ts checks them
 * during synthesis.
 */
export function validateValue(value: unknown, location: ValueLocation): string[] {
  const { scope, path, isProduced = false, ancestors = [] } = location;
  // Check this first, because a stack looks like a token: both have a `resolve` method.
  if (Construct.isConstruct(value)) return [describeUnsupported(path, value)];
  if (isSecret(scope, value)) return [`${path} ${SECRET_MESSAGE}`];
  if (Token.isUnresolved(value)) return [];
  if (value === undefined && isProduced) return [];
  if (value === null && !isProduced) return [];
  if (!Array.isArray(value) && !isPlain(value)) return isScalar(value) ? [] : [describeUnsupported(path, value)];
  if (ancestors.includes(value)) {
    return [formatRejection(path, 'an object that contains itself', 'Pass a copy without the cycle.')];
  }
  if (ancestors.length === MAX_DEPTH) {
    return [`${path.slice(0, 60)}… is nested more than ${MAX_DEPTH} levels deep. Pass it as a string of JSON.`];
  }

  const inside = { ...location, ancestors: [...ancestors, value] };
  if (Array.isArray(value)) {
    return Array.from(value).flatMap((element, index) =>
      validateValue(element, { ...inside, path: `${path}[${index}]` }),
    );
  }
  // The template would not contain the key that the handler expects.
  if (Object.keys(value).some((key) => Token.isUnresolved(key))) {
    return [`${path} must have literal keys, but one of its keys is a token. Pass the token as a value instead.`];
  }
  const members = Object.entries(value).filter(([, member]) => member !== undefined);
  return members.flatMap(([key, member]) => validateValue(member, { ...inside, path: `${path}.${key}` }));
}

/** Whether a value, or any value nested in it, passes a test. */
export function containsMatch(value: unknown, test: (value: unknown) => boolean): boolean {
  return (
    test(value) ||
    (typeof value === 'object' && value !== null && Object.values(value).some((member) => containsMatch(member, test)))
  );
}

/** Whether a value is or contains something that is only known at deployment: a token or an intrinsic function. */
export function hasUnresolved(value: unknown): boolean {
  return containsMatch(value, (part) => Token.isUnresolved(part) || isIntrinsic(part));
}

function isScalar(value: unknown): boolean {
  if (typeof value !== 'number') return typeof value === 'string' || typeof value === 'boolean';
  return Number.isInteger(value) ? Number.isSafeInteger(value) : Number.isFinite(value);
}

function describeUnsupported(path: string, value: unknown): string {
  return formatRejection(path, describeRejectedType(value), suggestFix(value));
}

function formatRejection(path: string, actual: string, fix: string): string {
  return `${path} must be a string, number, boolean, list, plain object or token, but it is ${actual}. ${fix}`;
}

function describeRejectedType(value: unknown): string {
  if (value === undefined && isPythonApp()) return 'None';
  if (value === undefined && isGoApp()) return 'nil';
  if (typeof value === 'number' && Number.isInteger(value)) return `${value}, which has lost precision`;
  const type = describeType(value);
  const hasNoArticle = value === undefined || value === null || typeof value === 'number' || type.startsWith('a ');
  return hasNoArticle ? type : `a ${type}`;
}

/** Suggests what the author should pass instead. */
function suggestFix(value: unknown): string {
  if (value === undefined) return 'Remove the element from the list.';
  if (value === null) return 'Omit it.';
  // That is an overflowed int, or a multiple of a token's placeholder.
  if (Number.isInteger(value) && Number(value) <= -(2 ** 63)) return 'Do not convert or compute with a token.';
  if (typeof value === 'bigint' || Number.isInteger(value)) return 'Pass it as a string.';
  if (typeof value === 'number') return 'Pass a finite number or a string.';
  if (typeof value !== 'object') return 'Pass data instead.';
  if (value instanceof Duration) return `Pass .${spellCall('toSeconds')}.`;
  if (value instanceof Size) return `Pass .${spellCall('toMebibytes')}.`;
  if (value instanceof Date && isPythonApp()) return 'Pass .isoformat().';
  if (value instanceof Date && isGoApp()) return 'Pass .Format(time.RFC3339).';
  if (value instanceof Date) return 'Pass .toISOString(), and declare it as a string in any contract.';
  if (value instanceof Map) return 'Pass Object.fromEntries(map).';
  if (value instanceof Set) return 'Pass [...set].';
  if (ArrayBuffer.isView(value)) return 'Pass it as a Base64 string.';
  if (Construct.isConstruct(value)) return 'Pass an attribute of the construct, such as its name or ARN.';
  return 'Pass a plain object with the values that the handler needs.';
}
