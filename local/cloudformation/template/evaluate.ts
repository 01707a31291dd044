/**
 * Evaluates a value in a template, with intrinsic functions at any depth.
 *
 * https://docs.aws.amazon.com/AWSCloudFormation/latest/TemplateReference/intrinsic-function-reference.html
 */
import { Intrinsic, parseIntrinsicCall } from './functions/intrinsic';
import { listFunctions } from './functions/lists';
import { lookupFunctions } from './functions/lookups';
import { stringFunctions } from './functions/strings';
import { Scope } from './scope';
import { isList, isObject, NO_VALUE, NoValue, TemplateError, Value, ValueObject } from './value';

const FUNCTIONS: ReadonlyMap<string, Intrinsic> = new Map([...lookupFunctions, ...stringFunctions, ...listFunctions]);

/** The functions that are allowed only in the Conditions section. */
const CONDITION_FUNCTIONS = ['Fn::Equals', 'Fn::And', 'Fn::Or', 'Fn::Not'];

/** Every function that this simulator evaluates, including the condition functions. */
export const SUPPORTED_FUNCTIONS: readonly string[] = [...FUNCTIONS.keys(), ...CONDITION_FUNCTIONS];

export function unsupported(name: string, path: string): never {
  throw new TemplateError(
    path,
    `Template error: Encountered unsupported function: ${name} ` +
      `Supported functions are: [${SUPPORTED_FUNCTIONS.join(', ')}]`,
  );
}

/**
 * Returns the value with every function replaced by its result.
 *
 * @returns `NO_VALUE` if the whole value is `AWS::NoValue`. In objects and lists, such members are omitted.
 * @throws TemplateError with the path of a function that CloudFormation would reject
 * @throws UnavailableValueError for a missing attribute or export
 */
export function evaluate(value: Value, scope: Scope, path: string): Value | NoValue {
  if (isList(value)) {
    return value
      .map((member, index) => evaluate(member, scope, `${path}/${index}`))
      .filter((member) => member !== NO_VALUE);
  }
  if (!isObject(value)) return value;

  const call = parseIntrinsicCall(value, path);
  if (call === undefined) return evaluateMembers(value, scope, path);

  const intrinsic = FUNCTIONS.get(call.name) ?? unsupported(call.name, path);
  const inside = `${path}/${call.name}`;
  try {
    return intrinsic(call.argument, {
      scope,
      path: inside,
      evaluate: (nested, below = '') => evaluate(nested, scope, inside + below),
    });
  } catch (error) {
    // A stand-in's attribute is an arbitrary string, but the template may expect a list or a certain format. In that
    // case, the string also stands in for the function's result.
    const standIn = error instanceof TemplateError && scope.standIn?.(call.argument, inside);
    if (standIn === undefined || standIn === false) throw error;
    return standIn;
  }
}

/** Evaluates an object that is not a function call itself, such as a resource's `Properties`. */
export function evaluateMembers(value: ValueObject, scope: Scope, path: string): ValueObject {
  return Object.fromEntries(
    Object.entries(value).flatMap(([key, member]) => {
      const result = evaluate(member, scope, `${path}/${key}`);
      return result === NO_VALUE ? [] : [[key, result]];
    }),
  );
}
