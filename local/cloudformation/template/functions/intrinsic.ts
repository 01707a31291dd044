/**
 * What an intrinsic function is, and how one is told from an ordinary object.
 *
 * Each has its page below
 * https://docs.aws.amazon.com/AWSCloudFormation/latest/TemplateReference/intrinsic-function-reference.html
 */
import { Scope } from '../scope';
import { scalarText } from '../stringify';
import { isList, isScalar, NO_VALUE, NoValue, TemplateError, Value, ValueObject } from '../value';

/** What a function may use: its place, and evaluation of what is nested in it. */
export interface Call {
  readonly scope: Scope;
  readonly path: string;
  evaluate(value: Value, below?: string): Value | NoValue;
}

export type Intrinsic = (argument: Value, call: Call) => Value | NoValue;

/**
 * The function that an object calls, if it calls one: `Ref`, or a key that starts with `Fn::`.
 *
 * @throws TemplateError if a function's key has neighbours
 */
export function intrinsicCall(value: ValueObject, path: string): { name: string; argument: Value } | undefined {
  const keys = Object.keys(value);
  const name =
    keys.find((key) => key.startsWith('Fn::')) ?? (keys.length === 1 && keys[0] === 'Ref' ? 'Ref' : undefined);
  const argument = name === undefined ? undefined : value[name];
  if (name === undefined || argument === undefined) return undefined;
  if (keys.length > 1)
    throw new TemplateError(
      path,
      `Template format error: ${name} must be the only key of its object, got [${keys.join(', ')}]`,
    );
  return { name, argument };
}

interface Expected {
  /** What the error says was expected, when the argument is something else. */
  readonly words: string;
  /** Where the argument stands in the call, such as `/0`. */
  readonly at?: string;
}

/** The text that an argument evaluates to. */
export function textArgument(value: Value | undefined, call: Call, { words, at = '' }: Expected): string {
  const result = value === undefined ? undefined : call.evaluate(value, at);
  if (!isScalar(result)) throw new TemplateError(call.path + at, words);
  return scalarText(result);
}

/** The list that an argument evaluates to. */
export function listArgument(value: Value | undefined, call: Call, { words, at = '' }: Expected): readonly Value[] {
  const result = value === undefined ? NO_VALUE : call.evaluate(value, at);
  if (result === NO_VALUE || !isList(result)) throw new TemplateError(call.path + at, words);
  return result;
}

/** A function's own list of arguments, of one of the expected lengths. */
export function argumentList(
  argument: Value,
  call: Call,
  { words, lengths }: { readonly words: string; readonly lengths: readonly number[] },
): readonly Value[] {
  if (!isList(argument) || !lengths.includes(argument.length)) throw new TemplateError(call.path, words);
  return argument;
}
