/**
 * Writes keys into policies. IAM must not read wildcards or variables in them, and must accept all
 * characters.
 */
import { Token } from 'aws-cdk-lib';
import { NOT_IN_POLICIES } from '../../private/quotas';

/**
 * What IAM reads as a wildcard or as the start of a policy variable. `${*}` stands for the character `*`
 * itself.
 *
 * @see
 * https://docs.aws.amazon.com/IAM/latest/UserGuide/reference_policies_variables.html#policy-vars-specialchars
 */
const SPECIAL = /\*|\?|\$(?=\{)/g;

/**
 * How many "?" stand for one character. No page of AWS tells whether IAM counts characters, UTF-16 units or
 * bytes of UTF-8.
 */
const COUNTS = [() => 1, (character: string) => character.length, (character: string) => Buffer.byteLength(character)];

/** Whether IAM would read a wildcard or a variable in this key. */
export function hasSpecials(key: string): boolean {
  return !Token.isUnresolved(key) && key.search(SPECIAL) >= 0;
}

/**
 * A key for the resources of a statement. If the key has characters that a policy cannot hold, there are
 * several texts with "?" in their place.
 *
 *     a*.txt       a${*}.txt
 *     報告書.txt   ???.txt  ?????????.txt
 *
 * Tokens stay as they are. If one becomes a key with wildcards, the handler refuses it.
 */
export function patternsOf(key: string): string[] {
  const escaped = Token.isUnresolved(key) ? key : key.replace(SPECIAL, '${$&}');
  return [
    ...new Set(COUNTS.map((count) => escaped.replace(NOT_IN_POLICIES, (character) => '?'.repeat(count(character))))),
  ];
}

/** The condition that a text is this key. `StringEquals` reads no wildcards, so that they need no escape. */
export function equalsKey(name: string, key: string): Record<string, Record<string, unknown>> {
  if (key.search(NOT_IN_POLICIES) >= 0) return { StringLike: { [name]: patternsOf(key) } };
  return { StringEquals: { [name]: Token.isUnresolved(key) ? key : key.replace(/\$(?=\{)/g, '${$}') } };
}
