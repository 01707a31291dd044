/**
 * The Conditions section.
 *
 * https://docs.aws.amazon.com/AWSCloudFormation/latest/TemplateReference/intrinsic-function-reference-conditions.html
 */
import { evaluate } from './evaluate';
import { Scope } from './scope';
import { stringify } from './stringify';
import { isList, isObject, NO_VALUE, isSameValue, TemplateError, Value } from './value';

/** The minimum and maximum number of operands of `Fn::And` and `Fn::Or`. */
const MIN_OPERANDS = 2;
const MAX_OPERANDS = 10;

/**
 * Evaluates every condition.
 *
 * @param scope an object literal that resolves parameters, pseudo parameters and mappings. Its `condition` is not used.
 */
export function evaluateConditions(conditions: ReadonlyMap<string, Value>, scope: Scope): ReadonlyMap<string, boolean> {
  const results = new Map<string, boolean>();
  const inProgress = new Set<string>();

  const named = (name: string, path: string): boolean => {
    const known = results.get(name);
    if (known !== undefined) return known;

    const definition = getCondition(conditions, name, path);
    if (inProgress.has(name)) {
      throw new TemplateError(path, `Template error: Found circular condition dependency: ${name}`);
    }

    inProgress.add(name);
    const result = condition(definition, { ...scope, condition: named }, `/Conditions/${name}`);
    results.set(name, result);
    return result;
  };

  for (const name of conditions.keys()) named(name, `/Conditions/${name}`);
  return results;
}

/** Returns the result or the definition of the named condition. */
export function getCondition<T>(conditions: ReadonlyMap<string, T>, name: string, path: string): T {
  const found = conditions.get(name);
  if (found !== undefined) return found;
  throw new TemplateError(
    path,
    `Template format error: Unresolved condition dependency ${name} in the Conditions block of the template`,
  );
}

function condition(value: Value, scope: Scope, path: string): boolean {
  const [name, argument, ...more] = isObject(value) ? Object.entries(value).flat() : [];
  if (typeof name !== 'string' || argument === undefined || more.length > 0) {
    throw new TemplateError(
      path,
      'Template error: every Condition member must be an object with one condition function',
    );
  }

  const inside = `${path}/${name}`;
  const operands = (min: number, max: number): boolean[] => {
    if (!isList(argument) || argument.length < min || argument.length > max) {
      throw new TemplateError(
        path,
        `Template error: every ${name} object requires a list of ${min === max ? min : `${min} to ${max}`} conditions`,
      );
    }
    return argument.map((operand, index) => condition(operand, scope, `${inside}/${index}`));
  };

  switch (name) {
    case 'Condition':
      if (typeof argument !== 'string') {
        throw new TemplateError(path, 'Template error: Condition requires the name of a condition');
      }
      return scope.condition(argument, path);
    case 'Fn::Equals':
      return evaluateEquals(argument, scope, inside);
    case 'Fn::And':
      return operands(MIN_OPERANDS, MAX_OPERANDS).every(Boolean);
    case 'Fn::Or':
      return operands(MIN_OPERANDS, MAX_OPERANDS).some(Boolean);
    case 'Fn::Not':
      return operands(1, 1).every((operand) => !operand);
    default:
      throw new TemplateError(path, `Template error: ${name} is not a condition function`);
  }
}

function evaluateEquals(argument: Value, scope: Scope, path: string): boolean {
  const sides =
    isList(argument) && argument.length === 2
      ? argument.map((side, index) => evaluate(side, scope, `${path}/${index}`))
      : [];
  const [a, b] = sides;
  if (a === undefined || b === undefined) {
    throw new TemplateError(path, 'Template error: every Fn::Equals object requires a list of 2 string parameters.');
  }
  return a === NO_VALUE || b === NO_VALUE ? a === b : isSameValue(stringify(a), stringify(b));
}
