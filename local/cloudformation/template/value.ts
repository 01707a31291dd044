/**
 * The values of a template: JSON without null.
 *
 * They are parsed once from `unknown`, and all later code works on `Value`.
 */
import { canonicalJson } from '../../../src/wire/hash';
import { isRecord } from '../../shared/json';

export type Scalar = string | number | boolean;
export type Value = Scalar | readonly Value[] | ValueObject;
export interface ValueObject {
  readonly [key: string]: Value;
}

/** The result of `AWS::NoValue`. A key or list member with this value is omitted. */
export const NO_VALUE = Symbol('AWS::NoValue');
export type NoValue = typeof NO_VALUE;

/** https://github.com/aws-cloudformation/cloudformation-coverage-roadmap/issues/1378 */
const NULL_NOT_ALLOWED = "'null' values are not allowed in templates";

export function isScalar(value: unknown): value is Scalar {
  return typeof value === 'string' || typeof value === 'number' || typeof value === 'boolean';
}

export function isList(value: Value): value is readonly Value[] {
  return Array.isArray(value);
}

export function isObject(value: Value): value is ValueObject {
  return typeof value === 'object' && !Array.isArray(value);
}

/** Returns the value if it is an object, and otherwise an empty object. */
export function toMembers(value: Value | undefined): ValueObject {
  return value !== undefined && isObject(value) ? value : {};
}

/**
 * Parses `value` to a `Value`.
 *
 * Like CloudFormation, it rejects null at any depth.
 *
 * @throws TemplateError `[/Resources/Thing/Properties/Name] 'null' values are not allowed in templates`
 */
export function toValue(value: unknown, path = ''): Value {
  if (isScalar(value)) return value;
  if (Array.isArray(value)) return value.map((member: unknown, index) => toValue(member, `${path}/${index}`));
  if (isRecord(value)) return toValueObject(value, path);
  if (value === null) throw new TemplateError(path, NULL_NOT_ALLOWED);
  throw new TemplateError(path, `The value must be JSON, got ${typeof value}.`);
}

/** Parses an object. `undefined` becomes an empty one, so that absent sections of a template need no special case. */
export function toValueObject(value: unknown, path = ''): ValueObject {
  if (value === undefined) return {};
  if (value === null) throw new TemplateError(path, NULL_NOT_ALLOWED);
  if (!isRecord(value)) {
    throw new TemplateError(
      path,
      `The value must be an object, got ${Array.isArray(value) ? 'a list' : typeof value}.`,
    );
  }
  return Object.fromEntries(Object.entries(value).map(([key, member]) => [key, toValue(member, `${path}/${key}`)]));
}

/** Whether two values are equal, ignoring the order of keys. */
export function isSameValue(a: Value | undefined, b: Value | undefined): boolean {
  return canonicalJson(a) === canonicalJson(b);
}

/**
 * The error for a template that CloudFormation would reject before it changes the stack.
 *
 * The message starts with `[/path/in/the/template] `, followed by CloudFormation's own message where that is known.
 */
export class TemplateError extends Error {
  public override readonly name = 'TemplateError';

  /**
   * @param path the location in the template, such as `/Resources/Thing/Properties/Name`, or empty for the whole
   * template
   */
  constructor(
    public readonly path: string,
    words: string,
  ) {
    super(path === '' ? words : `[${path}] ${words}`);
  }
}

/**
 * A value is unavailable during an operation, such as an attribute that a custom resource did not return, or a missing
 * export.
 *
 * This fails the resource that refers to the value, and therefore the stack.
 */
export class UnavailableValueError extends Error {
  public override readonly name = 'UnavailableValueError';
}
