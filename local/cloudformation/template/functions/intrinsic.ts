/**
 * The interface of intrinsic functions, and how a call is distinguished from an ordinary object.
 *
 * Each function is documented under
 * https://docs.aws.amazon.com/AWSCloudFormation/latest/TemplateReference/intrinsic-function-reference.html
 */
import { Scope } from '../scope';
import { stringifyScalar } from '../stringify';
import { isList, isScalar, NO_VALUE, NoValue, TemplateError, Value, ValueObject } from '../value';

/** The context of a function call: its path in the template, and a way to evaluate nested values. */
export interface Call {
  readonly scope: Scope;
  readonly path: string;
  evaluate(value: Value, below?: string): Value | NoValue;
}

export type Intrinsic = (argument: Value, call: Call) => Value | NoValue;

/**
 * Returns the function that an object calls, if any: `Ref`, or a key that starts with `Fn::`.
 *
 * @throws TemplateError if the object has other keys beside the function
 */
export function parseIntrinsicCall(value: ValueObject, path: string): { name: string; argument: Value } | undefined {
  const keys = Object.keys(value);
  const name =
    keys.find((key) => key.startsWith('Fn::')) ?? (keys.length === 1 && keys[0] === 'Ref' ? 'Ref' : undefined);
  const argument = name === undefined ? undefined : value[name];
  if (name === undefined || argument === undefined) return undefined;

  if (keys.length > 1) {
    throw new TemplateError(
      path,
      `Template format error: ${name} must be the only key of its object, got [${keys.join(', ')}]`,
    );
  }
  return { name, argument };
}

interface Expected {
  /** The error message for an invalid argument. */
  readonly message: string;
  /** The argument's path within the call, such as `/0`. */
  readonly at?: string;
}

/** Evaluates an argument that must be a string. */
export function evaluateString(value: Value | undefined, call: Call, { message, at = '' }: Expected): string {
  const result = value === undefined ? undefined : call.evaluate(value, at);
  if (!isScalar(result)) throw new TemplateError(call.path + at, message);
  return stringifyScalar(result);
}

/** Evaluates an argument that must be a list. */
export function evaluateList(value: Value | undefined, call: Call, { message, at = '' }: Expected): readonly Value[] {
  const result = value === undefined ? NO_VALUE : call.evaluate(value, at);
  if (result === NO_VALUE || !isList(result)) throw new TemplateError(call.path + at, message);
  return result;
}

/** Returns a function's list of arguments, which must have one of the expected lengths. */
export function parseArguments(
  argument: Value,
  call: Call,
  { message, lengths }: { readonly message: string; readonly lengths: readonly number[] },
): readonly Value[] {
  if (!isList(argument) || !lengths.includes(argument.length)) throw new TemplateError(call.path, message);
  return argument;
}
