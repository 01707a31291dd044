/**
 * Evaluates the rules of a Choice state.
 *
 * https://states-language.net/#choice-state
 */
import { toRecord } from '../shared/json';

/** A `Variable` with one operator, or `And`, `Or` or `Not` with further rules. */
export interface ChoiceRule {
  readonly Variable?: string;
  readonly And?: readonly ChoiceRule[];
  readonly Or?: readonly ChoiceRule[];
  readonly Not?: ChoiceRule;
  /** Only in a rule at the top level. */
  readonly Next?: string;
  readonly [operator: string]: unknown;
}

type Operator = (value: unknown, operand: unknown) => boolean;

/** The profile of RFC 3339 that the language requires. */
const TIMESTAMP = /^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d+)?(Z|[+-]\d\d:\d\d)$/;

/** Each converts a value of its type to one that can be ordered, and any other value to undefined. */
const TYPES = {
  String: (value: unknown) => (typeof value === 'string' ? value : undefined),
  Numeric: (value: unknown) => (typeof value === 'number' ? value : undefined),
  Boolean: (value: unknown) => (typeof value === 'boolean' ? Number(value) : undefined),
  Timestamp: (value: unknown) => {
    const time = typeof value === 'string' && TIMESTAMP.test(value) ? Date.parse(value) : NaN;
    return Number.isNaN(time) ? undefined : time;
  },
};

const RELATIONS: Readonly<Record<string, (left: string | number, right: string | number) => boolean>> = {
  Equals: (left, right) => left === right,
  LessThan: (left, right) => left < right,
  LessThanEquals: (left, right) => left <= right,
  GreaterThan: (left, right) => left > right,
  GreaterThanEquals: (left, right) => left >= right,
};

const OPERATORS = createOperators();

/** The fields of a rule that are implemented. */
export const CHOICE_FIELDS: readonly string[] = [
  'Variable',
  'And',
  'Or',
  'Not',
  'Next',
  'Comment',
  ...OPERATORS.keys(),
];

function createOperators(): ReadonlyMap<string, Operator> {
  const operators = new Map<string, Operator>([
    ['IsPresent', (value, expected) => (value !== undefined) === expected],
    ['IsNull', (value, expected) => (value === null) === expected],
    ['StringMatches', (value, pattern) => typeof value === 'string' && compilePattern(String(pattern)).test(value)],
  ]);

  for (const [type, convert] of Object.entries(TYPES)) {
    operators.set(`Is${type}`, (value, expected) => (convert(value) !== undefined) === expected);
    for (const [relation, holds] of Object.entries(RELATIONS)) {
      if (type === 'Boolean' && relation !== 'Equals') continue;
      const compare: Operator = (value, operand) => {
        const [left, right] = [convert(value), convert(operand)];
        return left !== undefined && right !== undefined && holds(left, right);
      };
      operators.set(type + relation, compare).set(`${type}${relation}Path`, compare);
    }
  }

  return operators;
}

/** `*` matches any text. A backslash escapes `*` or another backslash. */
function compilePattern(pattern: string): RegExp {
  const source = pattern.replace(/\\[*\\]|[*\\^$.+?()[\]{}|]/g, (part) => {
    if (part === '*') return '.*';
    return part.length === 2 ? part : `\\${part}`;
  });
  return new RegExp(`^${source}$`, 's');
}

/**
 * `And` and `Or` stop at the first rule that decides, so `IsPresent` can guard a comparison.
 *
 * @param read returns the value at a path of the state's input
 * @throws if an operator other than `IsPresent` reads a missing value, which fails the execution on AWS too
 */
export function matchesRule(rule: ChoiceRule, read: (path: string) => unknown): boolean {
  if (rule.And !== undefined) return rule.And.every((part) => matchesRule(part, read));
  if (rule.Or !== undefined) return rule.Or.some((part) => matchesRule(part, read));
  if (rule.Not !== undefined) return !matchesRule(rule.Not, read);

  const found = [...OPERATORS].find(([field]) => field in rule);
  if (found === undefined) throw new Error(`The Choice rule ${JSON.stringify(rule)} cannot run locally.`);

  const [name, operator] = found;
  const readValue = (path: unknown): unknown => {
    const value = read(String(path));
    if (value !== undefined || name === 'IsPresent') return value;
    throw new Error(`Invalid path '${path}': The input of the Choice state has no such value. Test it with IsPresent.`);
  };

  return operator(readValue(rule.Variable), name.endsWith('Path') ? readValue(rule[name]) : rule[name]);
}

/** @returns the rules, and all rules that are nested in them */
export function flattenRules(rules: unknown): readonly unknown[] {
  return [rules ?? []].flat().flatMap((rule) => {
    const { And, Or, Not } = toRecord(rule);
    return [rule, ...[And, Or, Not].flatMap(flattenRules)];
  });
}
