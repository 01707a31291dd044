/** Escapes object keys for IAM policies, which interpret wildcards and variables, and reject some characters. */
import { Token } from 'aws-cdk-lib';
import { NOT_IN_POLICIES } from '../../private/quotas';

/**
 * The characters that IAM reads as a wildcard or as the start of a policy variable. `${*}` is a literal `*`.
 *
 * @see https://docs.aws.amazon.com/IAM/latest/UserGuide/reference_policies_variables.html#policy-vars-specialchars
 */
const SPECIAL = /\*|\?|\$(?=\{)/g;

/**
 * The ways to count how many "?" match one character. AWS does not document whether IAM counts characters, UTF-16 code
 * units or UTF-8 bytes.
 */
const COUNTS = [() => 1, (character: string) => character.length, (character: string) => Buffer.byteLength(character)];

/** Whether IAM would read a wildcard or a variable in this key. */
export function hasPolicySyntax(key: string): boolean {
  return !Token.isUnresolved(key) && key.search(SPECIAL) >= 0;
}

/**
 * Converts a key to patterns for the `Resource` of a statement. If the key has characters that a policy cannot
 * contain, there are several patterns with "?" in their place.
 *
 *     a*.txt       a${*}.txt
 *     報告書.txt   ???.txt  ?????????.txt
 *
 * Tokens are left unchanged. If one resolves to a key with wildcards, the handler rejects it.
 */
export function toPolicyPatterns(key: string): string[] {
  const escaped = Token.isUnresolved(key) ? key : key.replace(SPECIAL, '${$&}');
  return [
    ...new Set(COUNTS.map((count) => escaped.replace(NOT_IN_POLICIES, (character) => '?'.repeat(count(character))))),
  ];
}

/** Returns a condition that `name` equals this key. `StringEquals` has no wildcards, so they need no escaping. */
export function equalsKey(name: string, key: string): Record<string, Record<string, unknown>> {
  if (key.search(NOT_IN_POLICIES) >= 0) return { StringLike: { [name]: toPolicyPatterns(key) } };
  return { StringEquals: { [name]: Token.isUnresolved(key) ? key : key.replace(/\$(?=\{)/g, '${$}') } };
}
