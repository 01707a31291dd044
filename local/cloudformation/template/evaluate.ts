/**
 * Evaluates a value of a template: intrinsic functions at any depth.
 *
 * https://docs.aws.amazon.com/AWSCloudFormation/latest/TemplateReference/intrinsic-function-reference.html
 */
import { Intrinsic, intrinsicCall } from './functions/intrinsic';
import { listFunctions } from './functions/lists';
import { lookupFunctions } from './functions/lookups';
import { textFunctions } from './functions/texts';
import { Scope } from './scope';
import { isList, isObject, NO_VALUE, NoValue, TemplateError, Value, ValueObject } from './value';

const FUNCTIONS: ReadonlyMap<string, Intrinsic> = new Map([...lookupFunctions, ...textFunctions, ...listFunctions]);

/** Functions that stand in the Conditions section only. */
const CONDITION_FUNCTIONS = ['Fn::Equals', 'Fn::And', 'Fn::Or', 'Fn::Not'];

/** Every function that this engine evaluates, the Conditions section's among them. */
export const SUPPORTED_FUNCTIONS: readonly string[] = [...FUNCTIONS.keys(), ...CONDITION_FUNCTIONS];

export function unsupported(name: string, path: string): never {
  throw new TemplateError(
    path,
    `Template error: Encountered unsupported function: ${name} ` +
      `Supported functions are: [${SUPPORTED_FUNCTIONS.join(', ')}]`,
  );
}

/**
 * The value with every function replaced by its result.
 *
 * @returns `NO_VALUE` if the whole value is `AWS::NoValue`; inside objects and lists such members are left out
 * @throws TemplateError for a function that CloudFormation would refuse, naming its path
 * @throws UnavailableValueError for an attribute or export that is not there
 */
export function evaluate(value: Value, scope: Scope, path: string): Value | NoValue {
  if (isList(value)) {
    return value
      .map((member, index) => evaluate(member, scope, `${path}/${index}`))
      .filter((member) => member !== NO_VALUE);
  }
  if (!isObject(value)) return value;
  const call = intrinsicCall(value, path);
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
    // A stand-in's attribute is a text, where the template may expect a list or a text of a certain form: the text stands for the result, too.
    const madeUp = error instanceof TemplateError && scope.standIn?.(call.argument, inside);
    if (madeUp === undefined || madeUp === false) throw error;
    return madeUp;
  }
}

/** The same for an object that is no function itself, such as a resource's `Properties`. */
export function evaluateMembers(value: ValueObject, scope: Scope, path: string): ValueObject {
  return Object.fromEntries(
    Object.entries(value).flatMap(([key, member]) => {
      const result = evaluate(member, scope, `${path}/${key}`);
      return result === NO_VALUE ? [] : [[key, result]];
    }),
  );
}
