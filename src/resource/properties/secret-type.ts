/** Finds the secret tokens in a string, for its type in `PropertyTypes`. */
import { Reference } from 'aws-cdk-lib';
import { IConstruct } from 'constructs';
import { toMembers } from '../../contract/values';
import { isSecret } from '../../private/secret-attributes';
import { resolveKeepingReferences } from '../../private/template-graph';
import { encodeSecretType, StringPart } from '../../wire/secret-type';

/** @param value contains a secret */
export function inferSecretType(value: unknown, scope: IConstruct): string {
  const references = new Map<string, Reference>();
  const pieces = typeof value === 'string' ? splitJoins(resolveKeepingReferences(value, scope, references)) : [];
  const secretKeys = [...references].flatMap(([key, reference]) => (isSecret(reference) ? JSON.stringify(key) : []));

  let prefix = '';
  const parts: StringPart[] = [];
  for (const piece of pieces) {
    const last = parts.at(-1);
    if (typeof piece === 'string') {
      if (last === undefined) prefix += piece;
      else parts.splice(-1, 1, { ...last, suffix: last.suffix + piece });
      continue;
    }

    // Nothing shows where one token ends and the next begins, so they count as one.
    const joined = last?.suffix === '' ? parts.pop() : undefined;
    const hasSecret = secretKeys.some((key) => JSON.stringify(piece).includes(key));
    parts.push({ isSecret: hasSecret || joined?.isSecret === true, suffix: '' });
  }
  return encodeSecretType(prefix, parts);
}

/** Returns the literal strings and the other expressions of a resolved string, in their order. */
function splitJoins(resolved: unknown): unknown[] {
  const { 'Fn::Join': join } = toMembers(resolved);
  const [delimiter, parts]: unknown[] = Array.isArray(join) ? join : [];
  if (!Array.isArray(parts)) return [resolved];
  return parts.flatMap((part, index) => [...(index === 0 ? [] : [delimiter]), ...splitJoins(part)]);
}
