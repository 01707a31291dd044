/** Compares the fields of a call's response, or of a job's result, with the values that the app expects. */
import { findEveryField, findFields } from './fields';
import { toOutput } from './response';
import type { SentCheck } from '../../../src/wire/aws-call';
import { isPlain } from '../values';

/** Turns a path or a value into a string. For an `AwsCall`, it also replaces references. */
export type Resolve = (value: unknown) => string;

/** @returns the first condition that is not met, as in `Status is "FAILED", expected SUCCESS.`, with its reason */
export function findUnmetCheck(
  checks: readonly SentCheck[],
  response: unknown,
  resolve: Resolve,
  { quote = quoteField, acceptsEmptyList = false } = {},
): string | undefined {
  for (const { path, values, empty, reasonPath } of checks) {
    const found = findFields(response, resolve(path));
    const atLeastOne = found.length === 0 ? [undefined] : found;
    const fields = acceptsEmptyList ? (findEveryField(response, resolve(path)) ?? [undefined]) : atLeastOne;

    const isMet = (field: unknown): boolean => {
      if (empty) return isEmpty(field);
      return values === undefined ? field !== undefined : matchesAny(field, values, resolve);
    };
    const unmet = fields.filter((field) => !isMet(field));
    if (unmet.length === 0) continue;

    const expected = empty ? 'nothing' : (values?.join(' or ') ?? 'a value');
    return `${path} is ${quote(unmet[0])}, expected ${expected}.${readReason(response, reasonPath, resolve)}`;
  }

  return undefined;
}

/** A list matches if it contains one of the values. */
export function matchesAny(field: unknown, values: readonly unknown[], resolve: Resolve): boolean {
  const wanted = values.map((value) => resolve(value));
  return field !== undefined && [field].flat().some((value) => wanted.includes(String(toOutput(value))));
}

export function isEmpty(field: unknown): boolean {
  if (Array.isArray(field) || isPlain(field)) return Object.keys(field).length === 0;
  return field === undefined || toOutput(field) === '';
}

export function readReason(response: unknown, path: string | undefined, resolve: Resolve): string {
  const fields = path === undefined ? [] : findFields(response, resolve(path));
  return fields
    .filter((field) => field !== undefined)
    .map((field) => ` ${toOutput(field)}`)
    .join('');
}

export function quoteField(field: unknown): string {
  if (field === undefined) return 'missing';
  return typeof field === 'object' ? String(toOutput(field)) : JSON.stringify(field);
}
